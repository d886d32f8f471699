import { describe, expect, it } from 'vitest'
import { loadChartOfMinor } from '../../chart/load-version.ts'
import { renderConfig } from '../../chart/render-config.ts'
import { defaultConfig } from '../../config.ts'
import { isObject, type Json, type JsonObject, type Path } from '../../text/json.ts'
import { formatPath, getAtPath, splitDottedPath, setAtPath } from '../../text/values/tree.ts'
import { editValue } from './fixes.ts'
import { findDisabledSection, findDisabledMoveTarget } from './switched-sections.ts'

async function chartOf(chart: string) {
  const version = await loadChartOfMinor(chart)
  if (!version) throw new Error(`no chart ${chart}`)
  const render = (overrides: JsonObject) => renderConfig({ ...defaultConfig, chart, overrides }, version)
  const contextOf = (overrides: JsonObject) => ({
    values: render(overrides).effectiveValues,
    catalog: version.catalog,
    chartMinor: Number(chart.slice(2)),
  })
  /** The objects without the config Secret and its hash, which contain every value. */
  function objectsOf(overrides: JsonObject): string | null {
    const { renderResult } = render(overrides)
    if (!renderResult?.ok) return null
    const objects = renderResult.manifests.filter(({ source }) => !source.endsWith('config-secret.yaml'))
    return JSON.stringify(objects).replace(/"vClusterConfigHash":"\w+"/, '')
  }
  return { defaults: version.catalog.defaults, contextOf, objectsOf }
}

const leavesOf = (value: Json, path: Path): readonly Path[] =>
  isObject(value) && Object.keys(value).length > 0
    ? Object.entries(value).flatMap(([key, inner]) => leavesOf(inner, [...path, key]))
    : [path]

function another(value: Json | undefined): Json {
  if (typeof value === 'boolean') return !value
  if (typeof value === 'number') return value + 1
  if (Array.isArray(value)) return [typeof value[0] === 'string' ? 'other' : { name: 'other' }]
  return isObject(value) ? { other: 'other' } : 'other'
}

/**
 * The templates of the default store read these only with their switch, but the control plane or embedded
 * etcd does so without it.
 */
const readElsewhere =
  /(?:workloadServiceAccount\.name|ingress\.host|fallbackDns|volumeClaim\.retentionPolicy)$/

describe.each(['0.24', '0.36'])('the table of switches and the templates of %s', (chart) => {
  it('agree on which settings a switch leaves without effect', { timeout: 120_000 }, async () => {
    const { defaults, contextOf, objectsOf } = await chartOf(chart)
    const leaves = leavesOf(defaults, [])
    const wrong: string[] = []
    let confirmed = 0
    for (const toggle of leaves.filter((path) => path.at(-1) === 'enabled')) {
      const section = `${formatPath(toggle.slice(0, -1))}.`
      const inside = leaves.filter((path) => path !== toggle && formatPath(path).startsWith(section))
      if (inside.length === 0) continue
      const [off, on] = [setAtPath({}, toggle, false), setAtPath({}, toggle, true)]
      const [context, whenOff, whenOn] = [contextOf(off), objectsOf(off), objectsOf(on)]
      for (const path of inside) {
        const changes = (base: JsonObject, before: string | null): boolean =>
          ![null, before].includes(objectsOf(setAtPath(base, path, another(getAtPath(defaults, path)))))
        const isListed = findDisabledSection(context, path) !== undefined
        if (changes(off, whenOff)) {
          if (isListed) wrong.push(`${formatPath(path)} applies without ${formatPath(toggle)}`)
        } else if (isListed) confirmed++
        else if (!readElsewhere.test(formatPath(path)) && changes(on, whenOn))
          wrong.push(`${formatPath(path)} needs ${formatPath(toggle)}`)
      }
    }
    expect(wrong.join('\n')).toBe('')
    expect(confirmed).toBeGreaterThan(100)
  })
})

describe('a move into a part that is switched off', () => {
  const etcd = 'controlPlane.backingStore.etcd'
  const migrating = setAtPath({}, splitDottedPath(`${etcd}.embedded`), {
    enabled: true,
    migrateFromDeployedEtcd: true,
  })

  it.each<[from: string, to: string, overrides: JsonObject, part: string | undefined]>([
    ['controlPlane.env', `${etcd}.deploy.statefulSet.env`, {}, `${etcd}.deploy`],
    ['controlPlane.env', `${etcd}.deploy.statefulSet.env`, migrating, undefined],
    ['policies.quota', 'policies.resourceQuota.quota', {}, 'policies.resourceQuota'],
    ['policies.resourceQuota.qouta', 'policies.resourceQuota.quota', {}, undefined],
    ['controlPlane.host', 'controlPlane.ingress.host', {}, undefined],
    ['controlPlane.ingres', 'controlPlane.ingress', {}, undefined],
  ])('from %s to %s', async (from, to, overrides, part) => {
    const { contextOf } = await chartOf('0.36')
    const edits = [
      editValue.unset(splitDottedPath(from)),
      editValue.set(splitDottedPath(to), { labels: 'a' }),
    ]
    expect(findDisabledMoveTarget(contextOf(overrides), edits)?.dottedPath).toBe(part)
  })
})
