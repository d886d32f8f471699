import { type Manifest, findRenderedObject } from '../../chart/render/chart.ts'
import type { Json, JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import { valuePaths, hasPrivateNodes } from './paths.ts'
import { memoizePerObject } from '../../text/memoize-per-object.ts'

// Reads the workloads of a virtual cluster itself (control plane, etcd and CoreDNS) into one common shape,
// `Workload`, and looks up their images and volumes.

export type Labels = Readonly<Record<string, string>>

/** An object with a pod template, as the host cluster gets it. */
export interface Workload {
  readonly kind: string
  readonly name: string
  readonly replicas: number
  /** The rendered object. It is empty for CoreDNS, which the chart does not render. */
  readonly object: JsonObject
  /** Labels that select its pods. */
  readonly matchLabels: JsonObject
  /** Labels of its pods. */
  readonly podLabels: Labels
  readonly podSpec: JsonObject
  readonly initContainers: readonly JsonObject[]
  readonly containers: readonly JsonObject[]
  /** Each pod gets its own claim from each template. */
  readonly claimTemplates: readonly JsonObject[]
}

/** Reads an object with a pod template, or a single Pod. Its pod spec is empty if it has none. */
export const readAsWorkload = memoizePerObject(readWorkload)

function readWorkload(object: JsonObject): Workload {
  const { kind } = object
  const isPod = kind === 'Pod'
  // A CronJob wraps a Job, which in turn has the pod template.
  const templateHolder = kind === 'CronJob' ? read.object(object, ['spec', 'jobTemplate']) : object
  const podTemplate = isPod ? object : read.object(templateHolder, ['spec', 'template'])
  const podSpec = read.object(podTemplate, ['spec'])
  const countKey = kind === 'Job' || kind === 'CronJob' ? 'parallelism' : 'replicas'
  return {
    kind: read.string(object, ['kind']),
    // A name that the chart does not quote can be a number.
    name: read.scalarAsString(object, ['metadata', 'name']),
    // The default of Kubernetes is 1.
    replicas: isPod ? 1 : (read.number(templateHolder, ['spec', countKey]) ?? 1),
    object,
    matchLabels: read.object(object, ['spec', 'selector', 'matchLabels']),
    podLabels: pickStringLabels(read.object(podTemplate, ['metadata', 'labels'])),
    podSpec,
    initContainers: read.objectList(podSpec, ['initContainers']),
    containers: read.objectList(podSpec, ['containers']),
    claimTemplates: read.objectList(object, ['spec', 'volumeClaimTemplates']),
  }
}

/** The containers and init containers of a workload. */
export const listAllContainers = ({ containers, initContainers }: Workload): readonly JsonObject[] => [
  ...containers,
  ...initContainers,
]

/** The labels with text values; others are invalid. */
const pickStringLabels = (map: JsonObject): Labels =>
  Object.fromEntries(
    Object.entries(map).filter((entry): entry is [string, string] => typeof entry[1] === 'string'),
  )

export const listObjectsOfManifests = (manifests: readonly Manifest[]): readonly JsonObject[] =>
  manifests.map(({ object }) => object).filter((object) => object !== null)

function findRenderedWorkload(manifests: readonly Manifest[], chartFileName: string): Workload | null {
  const object = findRenderedObject(manifests, chartFileName)
  return object && readAsWorkload(object)
}

/** The StatefulSet or Deployment that serves the API; null if the chart does not render. */
export const findControlPlaneWorkload = (manifests: readonly Manifest[]): Workload | null =>
  findRenderedWorkload(manifests, 'statefulset.yaml')

/** The StatefulSet of deployed etcd; null without it. */
export const findEtcdWorkload = (manifests: readonly Manifest[]): Workload | null =>
  findRenderedWorkload(manifests, 'etcd-statefulset.yaml')

/** Whether the values give CoreDNS its own pods. With private nodes, these do not run on the host cluster. */
export const hasSeparateCorednsPods = (values: JsonObject): boolean =>
  read.isTrue(values, [...valuePaths.coredns, 'enabled']) &&
  !read.isTrue(values, [...valuePaths.coredns, 'embedded'])

/**
 * Tells where CoreDNS runs on the host cluster: in its own `pods`, or `embedded` in the control plane. The
 * result is `none` if it is disabled or runs on private nodes.
 */
export function getDnsLocation(values: JsonObject): 'pods' | 'embedded' | 'none' {
  const isEnabled = read.isTrue(values, [...valuePaths.coredns, 'enabled'])
  if (!isEnabled || hasPrivateNodes(values)) return 'none'
  return hasSeparateCorednsPods(values) ? 'pods' : 'embedded'
}

/**
 * Returns the label of the CoreDNS pods, which changed in chart 0.22. `chartMinor` is only the number after
 * the dot, such as 36 for chart 0.36.
 */
export const getCorednsLabels = (chartMinor: number): Labels => ({
  'k8s-app': chartMinor < 22 ? 'kube-dns' : 'vcluster-kube-dns',
})

/**
 * Returns CoreDNS as the host cluster gets it, or null if it has no pods there. Without `chartMinor`, it has
 * the labels of the newest chart.
 */
export const findCorednsSyncedToHost = (values: JsonObject, chartMinor = Infinity): Workload | null =>
  getDnsLocation(values) === 'pods' ? buildSyncedCoredns(values, chartMinor) : null

/** The node selector that vCluster adds to every pod that it syncs to the host cluster. */
export const tenantNodeSelectorPath = ['sync', 'fromHost', 'nodes', 'selector', 'labels']

/** Matches `dedicated=db:NoSchedule`, in which the value and the effect are optional. */
const enforcedTolerationPattern = /^(?<key>[^=:]*)(?:=(?<value>[^:]*))?(?::(?<effect>.*))?/

/**
 * Turns an entry of `enforceTolerations` into a toleration. The entry `*` tolerates everything. An entry that
 * is not a string is treated like `*`.
 */
function parseEnforcedToleration(entry: Json): JsonObject {
  if (typeof entry !== 'string' || entry === '*') return { key: '', effect: '', operator: 'Exists' }
  const { key = '', value, effect = '' } = enforcedTolerationPattern.exec(entry)?.groups ?? {}
  return value === undefined ? { key, effect, operator: 'Exists' } : { key, effect, value }
}

/**
 * The chart does not render CoreDNS. The control plane creates it in the virtual cluster, and syncs it like
 * any pod of a tenant: it gets the tenants' tolerations, and their node selector wins over its own
 * (loft-sh/vcluster pkg/controllers/resources/pods/syncer.go@v0.36.1).
 */
export function buildSyncedCoredns(values: JsonObject, chartMinor: number): Workload {
  const settings = read.object(values, [...valuePaths.coredns, 'deployment'])
  const enforcedTolerations = read.list(values, ['sync', 'toHost', 'pods', 'enforceTolerations'])
  // The settings use the keys of a pod spec for scheduling, such as `affinity`, so they can stand in for one.
  const podSpec = {
    ...settings,
    nodeSelector: {
      ...read.object(settings, ['nodeSelector']),
      ...read.object(values, tenantNodeSelectorPath),
    },
    tolerations: [
      ...read.list(settings, ['tolerations']),
      ...enforcedTolerations.map(parseEnforcedToleration),
    ],
  }
  return {
    kind: 'Deployment',
    name: 'coredns',
    replicas: read.number(settings, ['replicas']) ?? 1,
    object: {},
    matchLabels: getCorednsLabels(chartMinor),
    podLabels: {
      ...pickStringLabels(read.object(settings, ['pods', 'labels'])),
      ...getCorednsLabels(chartMinor),
    },
    podSpec,
    initContainers: [],
    containers: [{ name: 'coredns', resources: read.object(settings, ['resources']) }],
    claimTemplates: [],
  }
}

/**
 * Returns the image of the first container with one of the names, or an empty string. Init containers are
 * searched first.
 */
export function findImageByContainerNames(
  workload: Workload | null,
  containerNames: readonly string[],
): string {
  if (!workload) return ''
  const containers = [...workload.initContainers, ...workload.containers]
  const container = containers.find((candidate) => containerNames.includes(read.string(candidate, ['name'])))
  return read.string(container, ['image'])
}

/** Where a volume keeps its files. */
export type VolumeStorage =
  /** Each pod gets its own claim from a claim template. */
  | { readonly kind: 'claims'; readonly templateName: string }
  /** All pods use one existing claim. */
  | { readonly kind: 'claim'; readonly name: string }
  /** The files are deleted with the pod. This also covers Secrets, ConfigMaps and other ephemeral sources. */
  | { readonly kind: 'emptyDir' }
  /** The volume has another source, such as a hostPath. */
  | { readonly kind: 'other'; readonly volume: JsonObject }

const ephemeralVolumeSources = ['emptyDir', 'ephemeral', 'secret', 'configMap', 'projected', 'downwardAPI']

/**
 * Whether the files of a volume are deleted with the pod. A volume without a source is an emptyDir, and a
 * source that is null counts as missing.
 */
export function isEphemeralVolume(volume: JsonObject): boolean {
  const sourceKeys = Object.keys(volume).filter((key) => key !== 'name' && volume[key] !== null)
  return sourceKeys.every((key) => ephemeralVolumeSources.includes(key))
}

/** Finds a volume by name, in the claim templates or in the pod; null if there is none. */
export function findVolumeStorage({ claimTemplates, podSpec }: Workload, name: string): VolumeStorage | null {
  if (claimTemplates.some((template) => read.scalarAsString(template, ['metadata', 'name']) === name))
    return { kind: 'claims', templateName: name }
  const volume = read.objectList(podSpec, ['volumes']).find((podVolume) => podVolume['name'] === name)
  if (!volume) return null
  if (isEphemeralVolume(volume)) return { kind: 'emptyDir' }
  const claimName = read.scalarAsString(volume, ['persistentVolumeClaim', 'claimName'])
  return claimName === '' ? { kind: 'other', volume } : { kind: 'claim', name: claimName }
}

/** Whether Kubernetes deletes the StatefulSet's volume claims when the StatefulSet is deleted. */
export const deletesClaimsWithStatefulSet = (object: JsonObject): boolean =>
  read.string(object, ['spec', 'persistentVolumeClaimRetentionPolicy', 'whenDeleted']) === 'Delete'
