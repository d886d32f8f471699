import {
  type DeploymentMode,
  type FileComment,
  fileComments,
  dumpYamlFragment,
  hasUsableDefaultClass,
  isObject,
  type JsonObject,
  memoizeRecent,
  markValuesToFill,
  mergeValuesFiles,
  type Path,
  reviseHeading,
  choosePresetStorageClass,
  type Store,
  unsetAtPath,
  wrapComment,
} from '../../../core/index.ts'
import { readDistroId } from '../../form/conditions.ts'
import { withDnsBudget } from '../high-availability/budgets.ts'
import { openshiftLayer, presetOptionLayers } from './option-layers.ts'
import { type PresetValuesLayer, embeddedEtcdComments, type PresetInput } from './preset-values.ts'
import { allPresets, hostlessPresets, type PresetId, availablePresetOptions } from './presets.ts'
import { presetLayers } from './starting-points.ts'
import { withBackingStore } from '../backing-store/with-store.ts'
import type { AppliedStartingPoint, Config } from '../../../core/config.ts'
import type { Platform } from '../../../core/chart/facts/platform.ts'

// Generates the values and the commented values file of a starting point: a ready-made configuration, or
// preset, such as "Highly available". The file is merged from layers: the preset, then OpenShift's settings
// if needed, then the selected options.

/**
 * The IDs of the preset and options that are selected on the Start step. There is no preset if the values
 * came from a file.
 */
export type StartChoice = Pick<AppliedStartingPoint, 'presetId' | 'presetOptions'>

/** The merged values of several layers, with their comments and the values to ask for. */
interface MergedLayers {
  readonly values: JsonObject
  readonly comments: readonly FileComment[]
  readonly asks: readonly Path[]
}

/** Collects the facts of a config that generated values depend on. */
export function buildPresetInput({ release, chart, cluster, host }: Config): PresetInput {
  const clusterFacts = { cluster, host: host?.isVirtual ? null : host }
  return {
    releaseName: release.name,
    namespace: release.namespace,
    chartMinor: chart,
    platform: cluster.platform,
    zoneCount: cluster.zones,
    storageClass: choosePresetStorageClass(clusterFacts),
    hasUsableDefaultStorageClass: hasUsableDefaultClass(clusterFacts),
  }
}

const hasHost = ({ presetId }: StartChoice): boolean => !hostlessPresets.some(({ id }) => id === presetId)

/** Lists the selected options. They all concern a host cluster, so Standalone and Docker have none. */
const listChosenOptions = (choice: StartChoice): typeof availablePresetOptions =>
  hasHost(choice) ? availablePresetOptions.filter(({ id }) => choice.presetOptions.includes(id)) : []

/** Returns null for unknown presets, and for values from a file. */
const findPresetLayer = ({ presetId }: StartChoice): PresetValuesLayer | null =>
  presetId !== null && Object.hasOwn(presetLayers, presetId) ? presetLayers[presetId as PresetId] : null

/** What the user has chosen in later steps. */
interface UserChoices {
  /** The settings of the user, which layers take into account. */
  readonly own?: JsonObject
  /** Replaces the store of the preset. */
  readonly store?: Store
}

const storeComments = [
  ...embeddedEtcdComments,
  fileComments.etcd,
  fileComments.oneMemberPerNode,
  fileComments.ownDatabase,
  fileComments.ownEtcd,
  fileComments.etcdSecret,
]

/** Adapts a preset to the user's store and distribution. */
const adaptPresetLayer = (
  presetLayer: PresetValuesLayer,
  { own: userValues = {}, store }: UserChoices,
): PresetValuesLayer => ({
  ...presetLayer,
  buildValues: (presetInput, baseValues) => {
    const presetValues = withDnsBudget(
      presetLayer.buildValues(presetInput, baseValues),
      presetInput.chartMinor,
    )
    const values = store ? withBackingStore(presetValues, store, presetInput) : presetValues
    return readDistroId(userValues) === 'k8s'
      ? values
      : unsetAtPath(values, ['controlPlane', 'distro', 'k8s'])
  },
  comments: [...storeComments, ...presetLayer.comments],
})

function mergeLayers(choice: StartChoice, presetInput: PresetInput, userChoices: UserChoices): MergedLayers {
  const presetLayer = findPresetLayer(choice)
  const layers: PresetValuesLayer[] = []
  if (presetLayer) layers.push(adaptPresetLayer(presetLayer, userChoices))
  if (presetLayer && presetInput.platform === 'openshift') layers.push(openshiftLayer)
  for (const { id } of listChosenOptions(choice)) layers.push(presetOptionLayers[id])

  let values: JsonObject = {}
  const comments: FileComment[] = []
  const asks: Path[] = []
  for (const layer of layers) {
    // Each layer sees the values of the earlier layers, and those of the user.
    const baseValues = mergeValuesFiles([values, userChoices.own ?? {}])
    values = mergeValuesFiles([values, layer.buildValues(presetInput, baseValues)])
    const platformComments = layer.commentsByPlatform?.[presetInput.platform ?? 'other'] ?? []
    comments.push(...layer.comments, ...platformComments)
    asks.push(...(layer.pathsToFillIn ?? []))
  }
  return { values, comments, asks }
}

export const platformHeadingSuffixes: Readonly<Record<Platform, string>> = {
  eks: ' on Amazon EKS',
  gke: ' on Google GKE',
  aks: ' on Azure AKS',
  openshift: ' on OpenShift',
  'bare-metal': ' on premises',
  k3s: ' on k3s',
  rke2: ' on RKE2',
  talos: ' on Talos',
  kind: ' on kind',
  other: '',
}

const deploymentModeNames: Readonly<Record<DeploymentMode, string>> = {
  standalone: ', Standalone',
  docker: ' in Docker',
}

/** Builds the comment lines at the top of the file. */
function buildHeading(choice: StartChoice, { chartMinor, platform }: PresetInput): string {
  const preset = allPresets.find(({ id }) => id === choice.presetId)
  const platformSuffix = preset?.deploymentMode
    ? deploymentModeNames[preset.deploymentMode]
    : platformHeadingSuffixes[platform ?? 'other']
  const lines = [
    preset ? `${preset.title}${platformSuffix}, vCluster ${chartMinor}` : '',
    listChosenOptions(choice)
      .map(({ title }) => title)
      .join('. '),
  ]
  return lines
    .filter((line) => line !== '')
    .map((line) => formatComment(line, 0))
    .join('')
}

const indent = (text: string, depth: number): string => text.replaceAll(/^(?=.)/gm, '  '.repeat(depth))

const formatComment = (text: string, depth: number): string =>
  indent(`${wrapComment(text, 2 * depth).join('\n')}\n`, depth)

/** Returns the comments that are true for these values, by the dotted path of their key. */
const collectComments = ({ values, comments }: MergedLayers): Readonly<Record<string, string>> =>
  Object.fromEntries(
    comments.flatMap(({ above, getText }) => {
      const text = getText(values)
      return text === null ? [] : [[above.join('.'), text]]
    }),
  )

/** Formats values as YAML in key order, with comments above their keys. */
function formatYaml(
  values: JsonObject,
  comments: Readonly<Record<string, string>>,
  pathPrefix = '',
  depth = 0,
): string {
  return Object.entries(values)
    .map(([key, value]) => {
      const path = `${pathPrefix}${key}`
      const comment = Object.hasOwn(comments, path) ? formatComment(comments[path] ?? '', depth) : ''
      const hasNestedComments = Object.keys(comments).some((other) => other.startsWith(`${path}.`))
      const text =
        hasNestedComments && isObject(value)
          ? `${indent(key, depth)}:\n${formatYaml(value, comments, `${path}.`, depth + 1)}`
          : `${indent(dumpYamlFragment({ [key]: value }), depth)}\n`
      return comment + text
    })
    .join('')
}

/** The comment for a file without values. It stays true whatever is added below. */
const defaultsComment =
  '# Chart defaults: 1 replica, SQLite, a 5 Gi volume.\n# What you change appears below.\n'

/** Returns only the values of a starting point, which is much faster than writing its file. */
export const buildStartingValues = (
  choice: StartChoice,
  config: Config,
  userChoices: UserChoices = {},
): JsonObject => mergeLayers(choice, buildPresetInput(config), userChoices).values

/** Returns the values of a starting point and the text of its file. */
export function writeStartingPoint(
  choice: StartChoice,
  config: Config,
  userChoices: UserChoices = {},
): { text: string; values: JsonObject } {
  const presetInput = buildPresetInput(config)
  const mergedLayers = mergeLayers(choice, presetInput, userChoices)
  const { values, asks } = mergedLayers
  // The first line is revised if its claims do not fit these values.
  const head = buildHeading(choice, presetInput).replace(/^.+/, (line) => reviseHeading(line, values) ?? line)
  if (Object.keys(values).length === 0) return { values, text: head === '' ? '' : head + defaultsComment }
  return {
    values,
    text: formatFileCached(JSON.stringify({ head, values, comments: collectComments(mergedLayers), asks })),
  }
}

interface FileParts extends Pick<MergedLayers, 'values' | 'asks'> {
  readonly head: string
  readonly comments: Readonly<Record<string, string>>
}

const cachedFileCount = 8

/**
 * Formats the file, and caches the last results, because one click tries several answers that lead to the
 * same few files. It takes `FileParts` as JSON, so that the cache can compare them.
 */
const formatFileCached = memoizeRecent((partsJson: string): string => {
  const { head, values, comments, asks } = JSON.parse(partsJson) as FileParts
  return markValuesToFill(head + formatYaml(values, comments), values, asks)
}, cachedFileCount)
