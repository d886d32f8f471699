import {
  type Config,
  type DeploymentMode,
  type FileComment,
  fileComments,
  fragmentYaml,
  hasUsableDefault,
  isObject,
  type JsonObject,
  keepLast,
  markValuesToFill,
  mergeAll,
  type Path,
  type Platform,
  revisedHeading,
  startingClass,
  type Store,
  unset,
  type ValuesStart,
  wrapComment,
} from '../../../core/index.ts'
import { distroIn } from '../../form/conditions.ts'
import { withDnsBudget } from '../high-availability/budgets.ts'
import { openshift, presetOptionLayers } from './boxes.ts'
import { type Layer, memberComments, type PresetInput } from './parts.ts'
import { allPresets, hostlessPresets, type PointId, presetOptions } from './presets.ts'
import { recipes } from './starting-points.ts'
import { withStore } from '../backing-store/with-store.ts'

/** IDs of the choices in the first step. There is no preset if the values came from a file. */
export type StartChoice = Pick<ValuesStart, 'presetId' | 'presetOptions'>

/** The merged values of several layers, with their comments and the values to ask for. */
interface Composed {
  readonly values: JsonObject
  readonly comments: readonly FileComment[]
  readonly asks: readonly Path[]
}

/** The facts of a config that generated values depend on. */
export function presetInputOf({ release, chart, cluster, host }: Config): PresetInput {
  const known = { cluster, host: host?.isVirtual ? null : host }
  return {
    name: release.name,
    namespace: release.namespace,
    chart,
    platform: cluster.platform,
    zones: cluster.zones,
    storageClass: startingClass(known),
    hasUsableDefault: hasUsableDefault(known),
  }
}

const hasHost = ({ presetId }: StartChoice): boolean => !hostlessPresets.some(({ id }) => id === presetId)

/** All options are about a host cluster. */
const chosenOptions = (choice: StartChoice): typeof presetOptions =>
  hasHost(choice) ? presetOptions.filter(({ id }) => choice.presetOptions.includes(id)) : []

/** Null for unknown presets, and for values from a file. */
const recipeOf = ({ presetId }: StartChoice): Layer | null =>
  presetId !== null && Object.hasOwn(recipes, presetId) ? recipes[presetId as PointId] : null

/** What the later steps have decided. */
interface Decided {
  /** The settings of the user, which layers take into account. */
  readonly own?: JsonObject
  /** Replaces the store of the preset. */
  readonly store?: Store
}

const storeComments = [
  ...memberComments,
  fileComments.etcd,
  fileComments.oneMemberPerNode,
  fileComments.ownDatabase,
  fileComments.ownEtcd,
  fileComments.etcdSecret,
]

/** A preset with the store and the distribution of the user. */
const adapted = (recipe: Layer, { own = {}, store }: Decided): Layer => ({
  ...recipe,
  values: (ground, below) => {
    const usual = withDnsBudget(recipe.values(ground, below), ground.chart)
    const values = store ? withStore(usual, store, ground) : usual
    return distroIn(own) === 'k8s' ? values : unset(values, ['controlPlane', 'distro', 'k8s'])
  },
  comments: [...storeComments, ...recipe.comments],
})

function compose(choice: StartChoice, ground: PresetInput, decided: Decided): Composed {
  const recipe = recipeOf(choice)
  const layers: readonly Layer[] = [
    ...(recipe ? [adapted(recipe, decided), ...(ground.platform === 'openshift' ? [openshift] : [])] : []),
    ...chosenOptions(choice).map(({ id }) => presetOptionLayers[id]),
  ]
  return layers.reduce<Composed>(
    ({ values, comments, asks }, layer) => ({
      values: mergeAll([values, layer.values(ground, mergeAll([values, decided.own ?? {}]))]),
      comments: [...comments, ...layer.comments, ...(layer.commentsOn?.[ground.platform ?? 'other'] ?? [])],
      asks: [...asks, ...(layer.asks ?? [])],
    }),
    { values: {}, comments: [], asks: [] },
  )
}

export const platformNames: Readonly<Record<Platform, string>> = {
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

/** The comment lines at the top of the file. */
function heading(choice: StartChoice, { chart, platform }: PresetInput): string {
  const preset = allPresets.find(({ id }) => id === choice.presetId)
  const where = preset?.deploymentMode
    ? deploymentModeNames[preset.deploymentMode]
    : platformNames[platform ?? 'other']
  const lines = [
    preset ? `${preset.title}${where}, vCluster ${chart}` : '',
    chosenOptions(choice)
      .map(({ title }) => title)
      .join('. '),
  ]
  return lines
    .filter((line) => line !== '')
    .map((line) => commentText(line, 0))
    .join('')
}

const indented = (text: string, depth: number): string => text.replaceAll(/^(?=.)/gm, '  '.repeat(depth))

const commentText = (text: string, depth: number): string =>
  indented(`${wrapComment(text, 2 * depth).join('\n')}\n`, depth)

/** The comments that are true for these values, by the dotted path of their key. */
const commentsFor = ({ values, comments }: Composed): Readonly<Record<string, string>> =>
  Object.fromEntries(
    comments.flatMap(({ above, textFor }) => {
      const text = textFor(values)
      return text === null ? [] : [[above.join('.'), text]]
    }),
  )

/** YAML in key order, with comments above their keys. */
function yamlOf(values: JsonObject, comments: Readonly<Record<string, string>>, at = '', depth = 0): string {
  return Object.entries(values)
    .map(([key, value]) => {
      const path = `${at}${key}`
      const comment = Object.hasOwn(comments, path) ? commentText(comments[path] ?? '', depth) : ''
      const hasMore = Object.keys(comments).some((other) => other.startsWith(`${path}.`))
      const text =
        hasMore && isObject(value)
          ? `${indented(key, depth)}:\n${yamlOf(value, comments, `${path}.`, depth + 1)}`
          : `${indented(fragmentYaml({ [key]: value }), depth)}\n`
      return comment + text
    })
    .join('')
}

/** In a file without values. It stays true whatever is added below. */
const aboutDefaults =
  '# Chart defaults: 1 replica, SQLite, a 5 Gi volume.\n# What you change appears below.\n'

/** The values of a choice. Writing their file takes much longer. */
export const startingValues = (choice: StartChoice, config: Config, decided: Decided = {}): JsonObject =>
  compose(choice, presetInputOf(config), decided).values

/** The values of a choice and their file. */
export function writeStartingPoint(
  choice: StartChoice,
  config: Config,
  decided: Decided = {},
): { text: string; values: JsonObject } {
  const ground = presetInputOf(config)
  const composed = compose(choice, ground, decided)
  const { values, asks } = composed
  const head = heading(choice, ground).replace(/^.+/, (line) => revisedHeading(line, values) ?? line)
  if (Object.keys(values).length === 0) return { values, text: head && head + aboutDefaults }
  return { values, text: fileOf(JSON.stringify({ head, values, comments: commentsFor(composed), asks })) }
}

interface FileParts extends Pick<Composed, 'values' | 'asks'> {
  readonly head: string
  readonly comments: Readonly<Record<string, string>>
}

/** Takes `FileParts` as JSON, by which the cache compares them: a click tries several answers, which lead to the same few files. */
const fileOf = keepLast((parts: string): string => {
  const { head, values, comments, asks } = JSON.parse(parts) as FileParts
  return markValuesToFill(head + yamlOf(values, comments), values, asks)
}, 8)
