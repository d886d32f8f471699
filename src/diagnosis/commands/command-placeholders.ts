import type { JsonObject } from '../../core/text/json.ts'
import { getAtPath } from '../../core/text/values/tree.ts'
import { keepIfValidWord } from './command-words.ts'
import type { VirtualCluster } from '../evidence/clusters.ts'
import type { ParsedOutput } from '../evidence/evidence.ts'
import type { SubjectOfLine } from '../evidence/subject.ts'
import { replicaCountPaths } from '../adapt-setting.ts'
import { findControlPlaneOrEtcdPod, findSubjectPodName } from './subject-pods.ts'

// The texts and commands that explain a symptom have placeholders such as `$NS` and `$POD`. This file works
// out their values, and fills them in. The values come from the user's values file, and from the output that
// the user has pasted, such as that of kubectl.

const placeholderNames = [
  // The namespace on the host cluster.
  'NS',
  // The name of the release.
  'VC',
  // The pod with the fault, whichever component it belongs to.
  'POD',
  // The pod to repair, which always belongs to the control plane or to etcd: `team-a-0` or `team-a-etcd-1`.
  // If the fault is in another component, this is the first pod of the control plane.
  'MEMBER',
  // The StatefulSet of the pod to repair: `team-a` or `team-a-etcd`.
  'STS',
  // The volume claim of the pod to repair.
  'PVC',
  // The StatefulSet that runs etcd: `team-a-etcd` for deployed etcd, or `team-a` for embedded etcd.
  'ETCD',
  // The value for `--endpoints` of etcdctl: the URLs of all pods of etcd, separated by commas.
  'MEMBERS',
  // The node with the fault, or the node of the pod with the fault.
  'NODE',
  // A DNS name that could not be resolved.
  'HOST',
  // An object such as `Service/web`.
  'OBJECT',
  // The value of the setting that causes the fault, if that value is a size such as `5Gi`.
  'SIZE',
  // The chart version.
  'VERSION',
  // The path of the setting that the error message names. A different setting may cause the fault.
  'SETTING',
] as const
type PlaceholderName = (typeof placeholderNames)[number]

/** The value of each placeholder, and further facts about the pods that they name. */
export interface PlaceholderValues extends Readonly<Record<PlaceholderName, string>> {
  /** The component that `$POD` belongs to; null if that is unknown. */
  readonly podComponent: FaultyComponent | null
  /** The volume claims of all pods of `$STS`. */
  readonly volumeClaims: readonly string[]
  /** A broken and a healthy pod of etcd. Each is null if the output does not show one. */
  readonly etcdPods: { readonly broken: string | null; readonly healthy: string | null }
  /** The user's values, which decide how `vcluster connect` reaches `$VC`; empty if they are unknown. */
  readonly values: JsonObject
}

export type FaultyComponent = 'control-plane' | 'etcd' | 'coredns' | 'workload'

/** The information from which the values of the placeholders are worked out. */
export interface PlaceholderSources {
  /** The Kubernetes object that the error is about. Its `role` is the component to which it belongs. */
  readonly subject: SubjectOfLine
  readonly cluster: VirtualCluster | null
  readonly namespace: string | undefined
  readonly errorLine?: string
  /** The parsed output. It is missing if the output is about several virtual clusters. */
  readonly evidence?: ParsedOutput | undefined
  /** The user's Helm values. */
  readonly values?: JsonObject | null
  readonly areValuesOfOtherCluster?: boolean
  readonly chartVersion?: string | undefined
  /** The release uses another chart, so a chart version in the output may not be that of vCluster. */
  readonly usesOtherChart?: boolean
  /** The path of the setting that the error message names. */
  readonly settingPathInMessage?: string | undefined
  /** The value of the setting that causes the fault. That need not be the setting in the error message. */
  readonly valueOfCausingSetting?: string | null
  readonly unresolvedHostname?: string | undefined
  /** Nothing in the output belongs to a virtual cluster. */
  readonly isPossiblyUnrelatedToVcluster?: boolean
  /** etcd runs within the pods of the control plane. */
  readonly hasEmbeddedEtcd?: boolean
}

/**
 * Returns the value of each placeholder. An unknown or malformed name becomes a word in capitals, such as
 * `NAMESPACE`. No object can have such a name, so a command that is run unedited changes nothing.
 */
export function resolvePlaceholderValues(sources: PlaceholderSources): PlaceholderValues {
  const { subject, cluster } = sources
  const releaseInSubject = subject.kind === 'release' ? subject.name : undefined
  const releaseName = keepIfValidWord('name', cluster?.name ?? releaseInSubject) ?? 'NAME'
  const namespace = keepIfValidWord('namespace', sources.namespace) ?? 'NAMESPACE'
  const nodeName = subject.kind === 'node' ? subject.name : subject.node
  const podToRepair = findControlPlaneOrEtcdPod(subject, releaseName)
  const statefulSetToRepair = getStatefulSetName(podToRepair)
  const volumeClaims = listVolumeClaims(statefulSetToRepair, sources)
  const etcdStatefulSet = sources.hasEmbeddedEtcd ? releaseName : `${releaseName}-etcd`
  return {
    NS: namespace,
    VC: releaseName,
    POD: findSubjectPodName(subject, releaseName) ?? 'POD',
    MEMBER: podToRepair,
    MEMBERS: formatEtcdUrls(etcdStatefulSet, namespace, volumeClaims),
    ETCD: etcdStatefulSet,
    STS: statefulSetToRepair,
    PVC: getClaimName(podToRepair),
    NODE: keepIfValidWord('name', nodeName) ?? 'NODE',
    HOST: keepIfValidWord('host', sources.unresolvedHostname) ?? 'ADDRESS',
    OBJECT: findMentionedObject(sources.errorLine ?? '') ?? 'KIND/OBJECT',
    SIZE: keepIfValidWord('size', sources.valueOfCausingSetting) ?? 'SIZE',
    VERSION: findChartVersion(sources) ?? 'VERSION',
    SETTING: sources.settingPathInMessage ?? 'a setting',
    podComponent: findPodComponent(sources),
    values: sources.areValuesOfOtherCluster ? {} : (sources.values ?? {}),
    volumeClaims,
    etcdPods: findEtcdPodsByHealth(etcdStatefulSet, podToRepair, sources),
  }
}

const placeholderPattern = new RegExp(`\\$(${placeholderNames.join('|')})\\b`, 'g')

/** Replaces placeholders such as `$NS` in a text. */
export const fillNamePlaceholders = (text: string, placeholderValues: PlaceholderValues): string =>
  text.replaceAll(placeholderPattern, (_, name: PlaceholderName) => placeholderValues[name])

/**
 * Replaces the placeholders in a regular expression. Their values, which may contain dots, are matched
 * literally.
 */
export function fillPlaceholdersInPattern(pattern: string, placeholderValues: PlaceholderValues): RegExp {
  const source = pattern.replaceAll(placeholderPattern, (_, name: PlaceholderName) =>
    escapeForRegExp(placeholderValues[name]),
  )
  return new RegExp(source, 'm')
}

function escapeForRegExp(text: string): string {
  return text.replaceAll(/[^\w-]/g, String.raw`\$&`)
}

/** Matches the `-0` of `team-a-0`. */
const podOrdinalPattern = /-\d+$/

function getStatefulSetName(podName: string): string {
  return podName.replace(podOrdinalPattern, '')
}

function getClaimName(podName: string): string {
  return `data-${podName}`
}

/** The size of the smallest highly available etcd. */
const minEtcdPodCount = 3

/**
 * Returns the value of `$MEMBERS`. Only a command for a fault of etcd uses it. So we can assume that the
 * volume claims are those of etcd, which has one claim for each pod.
 */
function formatEtcdUrls(statefulSet: string, namespace: string, volumeClaims: readonly string[]): string {
  const podCount = Math.max(minEtcdPodCount, volumeClaims.length)
  const urls = Array.from(
    { length: podCount },
    (_, ordinal) => `https://${statefulSet}-${ordinal}.${statefulSet}-headless.${namespace}:2379`,
  )
  return urls.join(',')
}

/** Matches `Service "a" in namespace "b"`. */
const objectMentionPattern = /\b(?<kind>[A-Z]\w+) "(?<name>[^"]+)" in namespace "/

/** Returns the object that a line mentions, such as `Service/web`. */
function findMentionedObject(line: string): string | undefined {
  const mention = objectMentionPattern.exec(line)?.groups
  if (!mention) return undefined
  return keepIfValidWord('object', `${mention['kind']}/${mention['name']}`)
}

/** Matches `vcluster-0.36.1` and `vcluster@0.36.1-rc.1`, but not `acme-vcluster-1.0.0`. */
const chartVersionPattern =
  /(?<![\w-])vcluster[@-]v?(?<version>\d+\.\d+\.\d+(?:-(?:alpha|beta|rc|next)\.\d+)?)(?![\w-]|\.\d)/g

/**
 * Returns the chart version that the user gave, or else the one in the output, if all mentions there agree.
 */
function findChartVersion({
  chartVersion,
  evidence,
  usesOtherChart,
}: PlaceholderSources): string | undefined {
  const givenVersion = keepIfValidWord('version', chartVersion)
  if (givenVersion !== undefined || usesOtherChart) return givenVersion
  const versions = new Set<string | undefined>()
  for (const line of evidence?.allLines ?? []) {
    for (const match of line.matchAll(chartVersionPattern)) versions.add(match.groups?.['version'])
  }
  return versions.size === 1 ? [...versions][0] : undefined
}

/** No real cluster has more replicas of the control plane or of etcd. */
const maxReplicas = 15

/**
 * Lists the volume claims of a StatefulSet, one for each replica. A further claim is included if the output
 * shows that claim or its pod.
 */
function listVolumeClaims(statefulSet: string, sources: PlaceholderSources): readonly string[] {
  const replicaCount = findExpectedReplicaCount(statefulSet, sources)
  const isInOutput = (name: string): boolean => (sources.evidence?.findObjectsByName(name).length ?? 0) > 0
  const claimNames: string[] = []
  for (let ordinal = 0; ordinal < maxReplicas; ordinal++) {
    const podName = `${statefulSet}-${ordinal}`
    const claimName = getClaimName(podName)
    // A StatefulSet that is scaled to 0 keeps its claims, so at least the first claim exists.
    const isExpected = ordinal === 0 || ordinal < replicaCount
    if (isExpected || isInOutput(podName) || isInOutput(claimName)) claimNames.push(claimName)
  }
  return claimNames
}

/** Returns the replica count of a StatefulSet from the pasted output, or else from the Helm values. */
function findExpectedReplicaCount(statefulSetName: string, sources: PlaceholderSources): number {
  const objectsInOutput = sources.evidence?.findObjectsByName(statefulSetName)
  const latestObjectWithReplicas = objectsInOutput?.findLast(({ replicas }) => replicas)
  return latestObjectWithReplicas?.replicas?.desired ?? readReplicaCountFromValues(sources)
}

/**
 * Reads the replica count of deployed etcd if the error is about deployed etcd, and else that of the control
 * plane.
 */
function readReplicaCountFromValues({ values, subject, hasEmbeddedEtcd }: PlaceholderSources): number {
  const isAboutDeployedEtcd = subject.role === 'etcd' && !hasEmbeddedEtcd
  const path = replicaCountPaths[isAboutDeployedEtcd ? 'etcd' : 'control-plane']
  return Number(getAtPath(values ?? {}, path) ?? 1)
}

/** Finds a broken and a healthy pod of etcd, from the error and from the health that etcdctl reports. */
function findEtcdPodsByHealth(
  etcdStatefulSet: string,
  podToRepair: string,
  { evidence, subject }: PlaceholderSources,
): PlaceholderValues['etcdPods'] {
  const healthByPod = readEndpointHealth(evidence?.allLines ?? [], etcdStatefulSet)
  const pods = [...healthByPod.keys()]
  const healthyPod = pods.find((pod) => healthByPod.get(pod) === 'healthy') ?? null

  // The pod to repair is the broken pod if the error names it or its claim, unless etcdctl calls it healthy.
  const isEtcdPod = getStatefulSetName(podToRepair) === etcdStatefulSet
  const isNamedInError = subject.name === podToRepair || subject.name === getClaimName(podToRepair)
  if (isEtcdPod && isNamedInError && healthByPod.get(podToRepair) !== 'healthy') {
    return { broken: podToRepair, healthy: healthyPod }
  }

  // Otherwise, the broken pod is known only if etcdctl calls exactly one pod unhealthy.
  const unhealthyPods = pods.filter((pod) => healthByPod.get(pod) === 'unhealthy')
  const onlyUnhealthyPod = unhealthyPods.length === 1 ? unhealthyPods[0] : undefined
  return { broken: onlyUnhealthyPod ?? null, healthy: healthyPod }
}

/** Matches `https://a-etcd-0.a-etcd-headless:2379 is healthy`, from `etcdctl endpoint health`. */
const endpointHealthPattern =
  /\/\/(?<statefulSet>[\w-]+)-(?<ordinal>\d{1,2})\.\S+ is (?<health>healthy|unhealthy)\b/

/**
 * Returns `healthy` or `unhealthy` for each pod of etcd in the output of etcdctl. The last line about a pod
 * counts.
 */
function readEndpointHealth(lines: readonly string[], etcdStatefulSet: string): ReadonlyMap<string, string> {
  const healthByPod = new Map<string, string>()
  for (const line of lines) {
    const { statefulSet, ordinal, health = '' } = endpointHealthPattern.exec(line)?.groups ?? {}
    if (statefulSet === etcdStatefulSet) healthByPod.set(`${statefulSet}-${ordinal}`, health)
  }
  return healthByPod
}

function findPodComponent({
  subject: { role },
  isPossiblyUnrelatedToVcluster = false,
}: PlaceholderSources): FaultyComponent | null {
  const isOutsideVcluster = role === 'other'
  if (isPossiblyUnrelatedToVcluster || isOutsideVcluster) return null
  // If nothing proves the role of the pod, it is taken for the control plane.
  return role === 'unknown' ? 'control-plane' : role
}
