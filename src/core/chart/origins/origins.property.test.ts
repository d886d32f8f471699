import { type Arbitrary, array, assert, constant, constantFrom, property, record, subarray } from 'fast-check'
import { expect, test } from 'vitest'
import { endsOf, runsOf } from '../../../testing/test-depth.setup.ts'
import { isObject, type Json, type JsonObject, type Path } from '../../text/json.ts'
import {
  isSameJson,
  formatPath,
  getAtPath,
  setAtPath,
  splitDottedPath,
  unsetAtPath,
} from '../../text/values/tree.ts'
import { chartMinorsNewestFirst } from '../catalog/catalog.ts'
import { loadChartOfMinor } from '../load-version.ts'
import { createValuesMerger, type LoadedChart } from '../render-config.ts'
import type { Manifest } from '../render/chart.ts'
import { createTraceFinder, traceSettings } from './index.ts'
import { listTracedSettings, listTrialValueGroups } from './trial-values.ts'

// Checks the origins of random values by changing the named settings. It does not use the comparison of
// manifests that found them.

const target = { release: { name: 'shop', namespace: 'team', isUpgrade: false }, kubeVersion: '1.35' }

/** Short lists of few different items, so that many items are equal. */
const listOf = (...items: Json[]): Arbitrary<Json> =>
  array(constantFrom(...items), { minLength: 1, maxLength: 3 })
const utc = { name: 'TZ', value: 'UTC' }
const namespaceRule = { apiGroups: [''], resources: ['namespaces'], verbs: ['get'] }
const replicatedService = { from: 'db/pg', to: 'default/pg' }
const variables = listOf(utc, { name: 'TZ', value: 'CET' })
const rules = listOf(namespaceRule, {
  apiGroups: ['metrics.k8s.io'],
  resources: ['nodes'],
  verbs: ['get', 'list'],
})

/** Settings that share lines with others or hide them. */
const entangledSettings: Readonly<Record<string, Arbitrary<Json>>> = {
  'controlPlane.statefulSet.env': variables,
  'controlPlane.distro.k8s.env': variables,
  'controlPlane.statefulSet.highAvailability.replicas': constantFrom(2, 3),
  'controlPlane.backingStore.etcd.embedded.enabled': constant(true),
  'integrations.metricsServer.enabled': constant(true),
  'integrations.metricsServer.nodes': constant(false),
  'networking.replicateServices.fromHost': listOf(replicatedService),
  'rbac.clusterRole.extraRules': rules,
  'rbac.role.extraRules': rules,
}

/** Has equal items, two causes each of the ClusterRole and of a rule, and a switch without effect on them. */
const example: JsonObject = {
  controlPlane: { statefulSet: { env: [utc] }, distro: { k8s: { env: [utc] } } },
  integrations: { metricsServer: { enabled: true, nodes: false } },
  networking: { replicateServices: { fromHost: [replicatedService] } },
  rbac: { clusterRole: { extraRules: [namespaceRule] } },
  sync: { fromHost: { priorityClasses: { enabled: true } }, toHost: { priorityClasses: { enabled: true } } },
}

/** Some of the entangled settings, and some switches of the chart turned the other way. */
function generateOverrides(defaults: JsonObject): Arbitrary<JsonObject> {
  const switches = [...listTracedSettings(defaults, defaults)].filter(
    ({ value }) => typeof value === 'boolean' || value === 'auto',
  )
  return record({
    values: record(entangledSettings),
    names: subarray(Object.keys(entangledSettings)),
    flipped: subarray(switches, { maxLength: 12 }),
  }).map(({ values, names, flipped }) =>
    [
      ...names.map((name) => ({ path: splitDottedPath(name), value: values[name] ?? null })),
      ...flipped.map(({ path, value }) => ({ path, value: value !== true })),
    ].reduce<JsonObject>((overrides, { path, value }) => setAtPath(overrides, path, value), {}),
  )
}

const isIndex = (key: string): boolean => /^\d+$/.test(key)

/** The nodes at a path. With `isAnyIndex`, an index stands for all items of a list or lines of a string. */
function listNodes(node: Json | undefined, [key, ...rest]: Path, isAnyIndex: boolean): readonly Json[] {
  if (node === undefined) return []
  if (key === undefined) return [node]
  if (isObject(node)) return listNodes(node[key], rest, isAnyIndex)
  const items: Json = typeof node === 'string' ? node.split('\n') : node
  if (!Array.isArray(items)) return []
  return (isAnyIndex ? items : [items[Number(key)]]).flatMap((item) => listNodes(item, rest, isAnyIndex))
}

/** Returns the origins that changing the settings does not confirm, and counts those that it does. */
function checkOrigins(version: LoadedChart, overrides: JsonObject, counts: Record<string, number>): string[] {
  const merge = createValuesMerger(version)
  const rendered = new Map<string, readonly Manifest[] | null>()
  const render = (values: JsonObject): readonly Manifest[] | null => {
    const key = JSON.stringify(values)
    if (!rendered.has(key)) {
      const { chartVersion } = version.catalog
      const result = version.chart.render({
        ...target,
        chartVersion,
        values: merge(values),
        canSkipConfigYaml: true,
      })
      rendered.set(key, result.ok ? result.manifests : null)
    }
    return rendered.get(key) ?? null
  }
  const manifests = render(overrides) ?? []
  const reset = (settings: readonly Path[]) =>
    render(settings.reduce((all, path) => unsetAtPath(all, path), overrides))
  const change = (setting: Path) =>
    listTrialValueGroups(getAtPath(overrides, setting) ?? null)
      .flat()
      .map((value) => render(setAtPath(overrides, setting, value)))

  const traces = [...(traceSettings(version, { ...target, overrides })?.yours ?? [])].flat()
  const findOrigins = createTraceFinder(traces)
  return traces.flatMap(({ manifestPath, settingPath }) => {
    const named = findOrigins(manifestPath).filter((trace) => isSameJson(trace.manifestPath, manifestPath))
    if (!named.some((trace) => isSameJson(trace.settingPath, settingPath))) return []
    const [index, ...field] = manifestPath
    const { source, object } = manifests[Number(index)] ?? {}
    const isFewer = (trial: readonly Manifest[], part: Path, isAnyIndex: boolean): boolean => {
      const [node] = listNodes(object, part, false)
      // A whole object stays as long as its file has as many objects.
      const count = (all: readonly Manifest[]): number =>
        all
          .flatMap((manifest) =>
            manifest.source === source ? listNodes(manifest.object, part, isAnyIndex) : [],
          )
          .filter((other) => part.length === 0 || isSameJson(other, node)).length
      return count(trial) < count(manifests)
    }
    const isOutOfPlace = (trial: readonly Manifest[] | null) => trial !== null && isFewer(trial, field, false)
    // A line that has only moved is not altered. But `get` can leave one rule and appear in another, so a
    // line also counts if it has left its place and a list item around it is no longer the same.
    const enclosingItems = field.flatMap((key, depth) => (isIndex(key) ? [field.slice(0, depth + 1)] : []))
    const isAltered = (trial: readonly Manifest[] | null) =>
      trial !== null &&
      (isFewer(trial, field, true) ||
        (isOutOfPlace(trial) && enclosingItems.slice(-2).some((item) => isFewer(trial, item, true))))

    const findProof = (): string | undefined => {
      // Changing a value in a list moves nothing, so it must alter this very item and not an equal one.
      if (settingPath.some(isIndex)) return change(settingPath).some(isOutOfPlace) ? 'item' : undefined
      if ([reset([settingPath]), ...change(settingPath)].some(isAltered)) return 'alone'
      const settings = named.map((trace) => trace.settingPath)
      const withoutOthers = reset(settings.filter((other) => !isSameJson(other, settingPath)))
      const isNeeded = withoutOthers !== null && !isAltered(withoutOthers)
      return isNeeded && isAltered(reset(settings)) ? 'together' : undefined
    }
    const proof = findProof()
    if (!proof) return [`${formatPath(settingPath)} for ${source} ${formatPath(field)}`]
    counts[proof] = (counts[proof] ?? 0) + 1
    return []
  })
}

test.each(endsOf(chartMinorsNewestFirst))(
  'in %s, a named setting alters its line, alone or together with the other named settings',
  async (minor) => {
    const version = await loadChartOfMinor(minor)
    if (!version) throw new Error(`no chart ${minor}`)
    const counts: Record<string, number> = {}
    await assert(
      property(generateOverrides(createValuesMerger(version)({})), (overrides) => {
        expect(checkOrigins(version, overrides, counts)).toEqual([])
      }),
      { numRuns: runsOf(100), examples: [[example]] },
    )
    expect(Object.keys(counts).toSorted()).toEqual(['alone', 'item', 'together'])
  },
)
