import type { JsonObject, Path } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { listEnabledDistros } from '../distro.ts'
import { valuePaths } from '../paths.ts'
import {
  type ReleasePart,
  findContainerSetting,
  findPartSetting,
  identifyReleasePart,
} from '../resources/part-settings.ts'
import type { ValuesContext } from '../topology.ts'
import { type Workload, getDnsLocation, listAllContainers, readAsWorkload } from '../workloads.ts'
import { buildCorednsPod, hasCustomCorednsManifests, hasOwnCorednsContext } from './coredns-pod.ts'

// The pods that a release brings to the host cluster, and the settings behind them. Whatever judges pods
// reads this list instead of the rendered objects, which lack CoreDNS.

export interface HostPod {
  readonly part: ReleasePart
  readonly workload: Workload
  /** CoreDNS comes from the user's own manifests, so `workload` only estimates it. */
  readonly isEstimated: boolean
}

const workloadKinds: ReadonlySet<unknown> = new Set([
  'StatefulSet',
  'Deployment',
  'ReplicaSet',
  'DaemonSet',
  'Job',
  'CronJob',
  'Pod',
])

export function listHostPods(renderedObjects: readonly JsonObject[], values: JsonObject): readonly HostPod[] {
  const pods = renderedObjects
    .filter(({ kind }) => workloadKinds.has(kind))
    .map(readAsWorkload)
    .map((workload) => ({ part: identifyReleasePart(workload), workload, isEstimated: false }))
  const coredns = buildCorednsPod(values)
  if (!coredns) return pods
  return [...pods, { part: 'coredns', workload: coredns, isEstimated: hasCustomCorednsManifests(values) }]
}

/** Lists the containers of a pod, each with the setting that decides its security context. */
export function listContainersWithSettings(
  { part, workload }: HostPod,
  values: JsonObject,
): readonly { readonly container: JsonObject; readonly contextPath: Path }[] {
  return listAllContainers(workload).map((container) => ({
    container,
    contextPath: findContextSetting(values, part, read.string(container, ['name'])),
  }))
}

/** @param name null for the main container */
export function findContextSetting(values: JsonObject, part: ReleasePart, name: string | null): Path {
  const isMain =
    part === 'etcd' || part === 'coredns' || (part === 'control-plane' && (name ?? 'syncer') === 'syncer')
  return isMain
    ? getContextPaths(part).container
    : findContainerSetting(values, part, name, 'securityContext')
}

/** The parts whose pods have settings. The backup job is a manifest. */
export type ConfigurablePart = Exclude<ReleasePart, 'backup' | 'other'>

export interface PodSettings {
  readonly part: ConfigurablePart
  readonly podContextPath: Path
  /**
   * The main container comes first. Empty while CoreDNS has its default context, which passes the usual
   * policies, and which a single field would replace as a whole.
   */
  readonly containerContextPaths: readonly Path[]
  /** The labels of the pod and its workload, as far as they reach the host cluster. */
  readonly labelPaths: readonly Path[]
}

export type PodValues = Omit<ValuesContext, 'release'>

/** Before, vCluster hashes the label keys of all pods that it syncs. */
export const firstMinorWithPlainLabels = 21

/** Needs no rendered chart, because the form answers before the templates have loaded. */
export function listPodSettings({ values, topology, chartMinor }: PodValues): readonly PodSettings[] {
  const describeStatefulSet = (part: ConfigurablePart, ...initContextPaths: Path[]): PodSettings => ({
    part,
    podContextPath: getContextPaths(part).pod,
    containerContextPaths: [getContextPaths(part).container, ...initContextPaths],
    labelPaths: [findPartSetting(values, part, 'pods', 'labels'), findPartSetting(values, part, 'labels')],
  })
  const pods = [describeStatefulSet('control-plane', findInitSecurityContextPath(values))]
  if (topology.hasEtcdStatefulSet) pods.push(describeStatefulSet('etcd'))
  if (getDnsLocation(values) !== 'pods' || hasCustomCorednsManifests(values)) return pods
  const { pod, container } = getContextPaths('coredns')
  const podLabelsPath = findPartSetting(values, 'coredns', 'pods', 'labels')
  return pods.concat({
    part: 'coredns',
    podContextPath: pod,
    containerContextPaths: hasOwnCorednsContext(values, 'containerSecurityContext') ? [container] : [],
    // Its Deployment exists only in the virtual cluster.
    labelPaths: chartMinor >= firstMinorWithPlainLabels ? [podLabelsPath] : [],
  })
}

/** Returns the paths of the security contexts of a pod and its main container. */
export function getContextPaths(part: ConfigurablePart): { readonly pod: Path; readonly container: Path } {
  const section = part === 'coredns' ? valuePaths.coredns : findPartSetting({}, part)
  return {
    pod: [...section, 'security', 'podSecurityContext'],
    container: [...section, 'security', 'containerSecurityContext'],
  }
}

/** Returns the path of the init containers' security context, which is a setting of the distribution. */
export function findInitSecurityContextPath(values: JsonObject): Path {
  const distro = listEnabledDistros(values).find((name) => name !== 'k8s')
  return ['controlPlane', 'distro', distro ?? 'k8s', 'securityContext']
}
