import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { describe, expect, test } from 'vitest'
import { type Catalog, chartMinorsNewestFirst } from '../../core/chart/catalog/catalog.ts'
import { loadCatalog } from '../../core/chart/catalog/load-catalog.ts'
import type { RecordedHelmCase } from '../../core/chart/corpus/compare-case.ts'
import { loadChartOfMinor } from '../../core/chart/load-version.ts'
import { getEffectGroup } from '../../core/cluster/changes/effect.ts'
import { listChangeEffects } from '../../core/cluster/changes/effects.ts'
import type { RenderedRelease } from '../../core/cluster/changes/rendered-release.ts'
import { migrateOlderOverrides } from '../../core/cluster/changes/intermediate.ts'
import { defaultConfig } from '../../core/config.ts'
import { derive } from '../../core/derive.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { readValues } from '../../core/text/values/yaml.ts'
import { planBetween } from './plan-between.fixture.ts'
import { endsOf, isExhaustive, oneIn, seed } from '../../testing/test-depth.setup.ts'

/** Most recorded values take the same steps. Each seed has its own share of them. */
const every = isExhaustive ? 10 : 50

function recordedValues(minor: string): readonly (readonly [string, JsonObject])[] {
  const file = join(import.meta.dirname, `../../core/chart/corpus/cases/${minor}.jsonl.gz`)
  const lines = gunzipSync(readFileSync(file)).toString('utf8').split('\n').filter(Boolean)
  return lines.flatMap((line) => {
    const { id, values } = JSON.parse(line) as RecordedHelmCase
    const read = typeof values === 'string' ? readValues(values) : { ok: true, values }
    return read.ok ? [[id, read.values] as const] : []
  })
}

async function errorsOf(chart: string, overrides: JsonObject): Promise<readonly string[]> {
  const version = await loadChartOfMinor(chart)
  if (!version) throw new Error(`no chart ${chart}`)
  const { findings, helmRejections } = derive({ ...defaultConfig, chart, overrides }, version)
  return [
    ...findings.flatMap(({ rule, severity }) => (severity === 'error' ? [`${chart} ${rule}`] : [])),
    ...helmRejections.map(({ message }) => message),
  ]
}

/** Errors that no step of the upgrade takes care of. */
const faultsOf = (from: RenderedRelease, to: RenderedRelease): readonly string[] =>
  listChangeEffects(from, to)
    .filter(
      ({ severity, remedySteps }) =>
        severity === 'error' && !remedySteps.some((step) => /^(?:upgrade|finish-)/.test(step)),
    )
    .map(({ name }) => `${to.catalog.minor} ${name}`)

const isDamaging = (from: RenderedRelease, to: RenderedRelease): boolean =>
  listChangeEffects(from, to).some(
    ({ name, severity }) => severity === 'error' && getEffectGroup(name) === 'take-back',
  )

/** Recorded values that pass lint, each with a later version: every second one goes to the newest. */
async function casesOf(minor: string) {
  const later = chartMinorsNewestFirst.slice(0, chartMinorsNewestFirst.indexOf(minor))
  const recorded = oneIn(recordedValues(minor), every, seed - 1)
  const errors = await Promise.all(recorded.map(([, values]) => errorsOf(minor, values)))
  return recorded
    .filter((_, index) => errors[index]?.length === 0)
    .map(([id, values], index) => ({
      id,
      minor,
      values,
      target: later[index % 2 === 0 ? 0 : index % later.length] ?? minor,
    }))
}

describe('recorded values', async () => {
  const cases = (await Promise.all(endsOf(chartMinorsNewestFirst.slice(1)).map(casesOf))).flat()

  test.each(cases)(
    '$id from $minor to $target: each state passes lint, and each upgrade is safe',
    async ({ minor, values, target }) => {
      const catalog = (await loadCatalog(target)) as Catalog
      const { upgrades, steps } = await planBetween(
        [minor, values],
        [target, migrateOlderOverrides(values, catalog).values],
      )
      const commands = steps.flatMap(({ blocks }) => blocks.filter(({ kind }) => kind === 'command'))
      // Without a way, there is a reason and no command.
      expect(
        upgrades.length > 0 || (commands.length === 0 && steps.at(-1)?.title.startsWith('Do not ')),
      ).toBe(true)
      const errors = await Promise.all(upgrades.map(({ to }) => errorsOf(to.catalog.minor, to.overrides)))
      expect(errors.flat()).toEqual([])
      expect(upgrades.flatMap(({ from, to }) => faultsOf(from, to))).toEqual([])
      const ids = steps.map(({ id }) => id)
      expect(new Set(ids).size).toBe(ids.length)
      for (const { id, from, to } of upgrades.filter((upgrade) => isDamaging(upgrade.to, upgrade.from))) {
        const index = ids.indexOf(id)
        expect(
          JSON.stringify(steps[index]?.blocks[0]),
          `${from.catalog.minor} to ${to.catalog.minor}`,
        ).toContain('Point of no return')
        expect(
          ids.slice(0, index).findLast((candidate) => /^(?:to-|back-up|snapshot)/.test(candidate)),
        ).not.toMatch(/^to-/)
      }
      expect(JSON.stringify(steps)).not.toMatch(/runbook describes|"Verify|"Connect/)
    },
  )
})
