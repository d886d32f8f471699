import { expect, test } from 'vitest'
import { derive, type LoadedChart } from '../../../core/derive.ts'
import {
  applyPatch,
  defaultConfig,
  computeFootprint,
  getAtPath,
  isMinorAtLeast,
  isStartingPointHeading,
  type JsonObject,
  chartMinorsNewestFirst,
  readValues,
  type DerivedView,
  resolveDeploymentMode,
  type Config,
  type Platform,
} from '../../../core/index.ts'
import { loadChartOfMinor } from '../../../core/chart/load-version.ts'
import { dropOutdatedHeadingName } from '../../../core/exchange/values-file/file-heading.ts'
import { unwrapComments } from '../../../core/text/values/comments/wrap-comment.ts'
import { redactText } from '../../../core/cluster/secrets/redact.ts'
import { allPresets, allPresetOptions, type Preset, mainPresets, hostlessPresets } from './presets.ts'
import { generateStartingPointFile } from './write.ts'
import { presetLayers } from './preset-layers.ts'
import { endsOf, sampleOf } from '../../../testing/test-depth.setup.ts'

const versions = new Map<string, LoadedChart | null>()
for (const minor of chartMinorsNewestFirst) versions.set(minor, await loadChartOfMinor(minor))

const everyPlatform: readonly (Platform | null)[] = [
  null,
  'eks',
  'gke',
  'aks',
  'openshift',
  'bare-metal',
  'k3s',
  'rke2',
  'talos',
  'kind',
  'other',
]
/** Every combination of preset options. */
const optionCombinations = Array.from({ length: 2 ** allPresetOptions.length }, (_, bits) =>
  allPresetOptions.filter((_box, index) => (bits >> index) & 1).map(({ id }) => id),
)

/** A host cluster with all facts that rules need. */
const known = { nodes: 3, zones: 3, licence: 'paid', kubeVersion: '1.35' } as const

interface Written {
  readonly text: string
  readonly values: JsonObject
  readonly view: DerivedView
}

function start(point: Preset, chart: string, ids: readonly string[], platform: Platform | null): Written {
  const version = versions.get(chart)
  if (!version) throw new Error(`No chart ${chart}`)
  const config: Config = applyPatch(defaultConfig, { chart, cluster: { ...known, platform } })
  const { text, values } = generateStartingPointFile({ presetId: point.id, presetOptions: ids }, config)
  return { text, values, view: derive(applyPatch(config, { text, overrides: values }), version) }
}

const chartsOf = ({ minChartMinor = '0.20' }: Preset): readonly string[] =>
  endsOf(chartMinorsNewestFirst.filter((minor) => isMinorAtLeast(minor, minChartMinor)))
const asPods = allPresets.filter(({ deploymentMode }) => deploymentMode === undefined)
const cases = asPods.flatMap((point) => chartsOf(point).map((chart) => ({ id: point.id, chart, point })))

/** Whether the file has other values than those that it was written from. */
function misread({ text, values }: Written): boolean {
  const read = readValues(text)
  return !read.ok || JSON.stringify(read.values) !== JSON.stringify(values)
}

test.each(cases)('$id needs the resources on its card with $chart', ({ point, chart }) => {
  const all = allPresetOptions.map(({ id }) => id)
  const written = start(point, chart, all, 'eks')
  const { manifests, effectiveValues, helmRejections } = written.view
  const { storage, requiredNodeCount } = computeFootprint(manifests, effectiveValues)
  expect([helmRejections, misread(written)]).toEqual([[], false])
  expect(point.requiredResources).toMatchObject({ diskGi: storage / 2 ** 30, nodeCount: requiredNodeCount })
})

function problems({ view }: Written): readonly string[] {
  return [
    ...view.helmRejections.map(({ message }) => message),
    ...view.findings
      // No value can make the host cluster enforce network policies.
      .filter(
        ({ severity, isValueToFill, rule }) => severity !== 'info' && !isValueToFill && rule !== 'netpol-cni',
      )
      .map(({ message }) => message),
  ]
}

/**
 * All platforms in the latest chart, all options for its presets on EKS, and a selection for everything else.
 */
const combinations = allPresets.flatMap((point) =>
  chartMinorsNewestFirst.slice(0, 2).flatMap((chart, age) => {
    const isCommon = mainPresets.includes(point) && age === 0
    return (age === 0 ? everyPlatform : [null, 'openshift' as const]).map((platform) => {
      const sets =
        isCommon && platform === 'eks' ? optionCombinations : [[], allPresetOptions.map(({ id }) => id)]
      return { id: point.id, point, chart, platform, sets }
    })
  }),
)

test.each(sampleOf(combinations, 5))(
  '$id has no findings on $platform with $chart',
  ({ point, chart, platform, sets }) => {
    for (const ids of sets) {
      const written = start(point, chart, ids, platform)
      expect([ids, misread(written), ...problems(written)]).toEqual([ids, false])
    }
  },
)

test.each(allPresets)('$id has only comments that are true for some version', (point) => {
  const written = chartsOf(point).map((chart) => start(point, chart, [], 'eks'))
  const unused = presetLayers[point.id].comments.filter(({ keyPath, getText }) =>
    written.every(({ text, values }) => {
      const comment = getText(values)
      return (
        comment === null ||
        getAtPath(values, keyPath) === undefined ||
        !unwrapComments(text).includes(` ${comment}\n`)
      )
    }),
  )
  expect(unused).toEqual([])
})

/** The key that a comment must be above, by its words. */
const explained: readonly (readonly [words: RegExp, key: string])[] = [
  [/At most one of these pods/, 'requiredDuringSchedulingIgnoredDuringExecution'],
  [/DNS keeps working|install with 1 replica/, 'replicas'],
  [/A drain evicts/, 'podDisruptionBudget'],
  [/Disruption budgets/, 'manifestsTemplate'],
  [/etcd stores the state/, 'deploy'],
  [/etcd runs in/, 'embedded'],
  [/default storage class/, 'storageClass'],
  [/No volume/, 'volumeClaim'],
  [/garbage/, 'env'],
  [/Notices a dead/, 'sysctls'],
  [/controllers keep running/, 'extraArgs'],
  [/concurrent requests/, 'extraArgs'],
  [/Nodes join/, 'privateNodes'],
  [/Nodes reach the API/, 'type'],
  [/Must not overlap/, 'serviceCIDR'],
  [/needs its own/, 'external'],
  [/Create this Secret/, 'addVolumes'],
  [/Scale to zero/, 'dataVolume'],
  [/Keeps local volumes/, 'volumes'],
  [/registry credentials/, 'imagePullSecrets'],
  [/fsGroup/, 'podSecurityContext'],
  [/must not run as root/, 'podSecurityStandard'],
  [/Limits what tenants/, 'resourceQuota'],
  [/can reach the internet/, 'networkPolicy'],
  [/assigns the user ID/, 'runAsUser'],
  [/permission for endpoints/, 'extraRules'],
]

test.each(allPresets)('$id has its name at the top, and each comment directly above its key', (point) => {
  for (const platform of ['eks', 'openshift'] as const) {
    const { text, view } = start(
      point,
      chartMinorsNewestFirst[0] ?? '',
      allPresetOptions.map(({ id }) => id),
      platform,
    )
    const [first = '', ...lines] = text.split('\n')
    expect(first.startsWith(`# ${point.title}`) && isStartingPointHeading(first)).toBe(true)
    expect(dropOutdatedHeadingName(first, view.effectiveValues)).toBeNull()
    const rest = lines
      .join('\n')
      .replace(/^(?:#.*\n)*/, '')
      .replaceAll(/^ *#(?:.*TO FILL IN| {3}).*\n/gm, '')
    for (const [, wrapped = '', below] of rest.matchAll(/^((?: *#.*\n)+)([^:]*)/gm)) {
      const comment = unwrapComments(wrapped).trimEnd()
      const key = explained.find(([words]) => words.test(comment))?.[1]
      expect([comment, below]).toEqual([comment, comment.replace(/#.*/, key ?? '?')])
    }
  }
})

test.each<readonly [name: string, path: string]>([
  ['SQLite', 'controlPlane.backingStore'],
  ['one replica', 'controlPlane.statefulSet.highAvailability'],
  ['one etcd member', 'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability'],
])('with %s, the file is not called highly available', (_, path) => {
  const version = versions.get(defaultConfig.chart)
  const { text, values } = generateStartingPointFile({ presetId: 'ha', presetOptions: [] }, defaultConfig)
  const edits = [{ op: 'unset', path: path.split('.') }] as const
  const file =
    version && derive(applyPatch(defaultConfig, { text, overrides: values, edits }), version).valuesYaml
  expect(file).toMatch(/^# For vCluster /)
  expect(file?.match(/# At most one/g)).toHaveLength(path === 'controlPlane.backingStore' ? 1 : 2)
})

const open: Readonly<Record<string, string>> = {
  'own-database': 'dataSource',
  'own-etcd': 'endpoint',
  'own-volume': 'claimName',
}

test.each(asPods)('$id contains nothing that only the user knows', (point) => {
  const { text, view } = start(point, chartMinorsNewestFirst[0] ?? '', ['offline'], 'eks')
  const missing = view.valuesToFill.map(({ path }) => path.at(-1))
  expect(missing).toEqual([...(open[point.id] ? [open[point.id]] : []), 'defaultImageRegistry'])
  expect(text.match(/TO FILL IN/g)).toHaveLength(missing.length)
  expect(text).not.toMatch(/example|CHANGE_ME|my-existing/)
  expect(redactText(text)).toBe(text)
})

test('the file starts with the number of replicas', () => {
  const ha = allPresets.find(({ id }) => id === 'ha')
  const text = ha ? start(ha, '0.36', [], 'eks').text : ''
  const keys = text.split('\n').filter((line) => !/^ *#/.test(line))
  expect(keys.slice(0, 4)).toEqual([
    'controlPlane:',
    '  statefulSet:',
    '    highAvailability:',
    '      replicas: 3',
  ])
})

test.each(hostlessPresets)(
  '$id runs in its way with all its charts, whatever boxes were ticked before',
  (point) => {
    for (const chart of chartsOf(point)) {
      const { values, view } = start(point, chart, ['offline', 'untrusted'], 'bare-metal')
      expect(resolveDeploymentMode({ ...defaultConfig, overrides: values })).toBe(point.deploymentMode)
      const rules = view.findings.filter(({ severity }) => severity !== 'info').map(({ rule }) => rule)
      expect(
        rules.filter((rule) => !/^(?:version-|certificates-not-renewed|value-to-fill-in)/.test(rule)),
      ).toEqual([])
    }
  },
)

test.each(['Own nodes', 'Own database', 'Own etcd', 'Own volume'])(
  'recognises the earlier title %s',
  (title) => {
    const first = `# ${title} on Amazon EKS, vCluster 0.38`
    expect([isStartingPointHeading(first), dropOutdatedHeadingName(first, {})]).toEqual([
      true,
      '# For vCluster 0.38',
    ])
  },
)
