import type { Manifest } from '../../chart/render/chart.ts'
import { findClusterComponentsInView } from '../topology/components.ts'
import { isStoreInsideControlPlane } from '../topology/data-location.ts'
import { valuePaths, hasPrivateNodes } from '../topology/paths.ts'
import { findDisruptionBudget } from '../topology/scheduling/disruption-budgets.ts'
import {
  avoidsHostControlPlaneNodes,
  findPinnedNodeName,
  type PlacementRule,
  readPlacementRules,
  readUnreachableTolerationSeconds,
} from '../topology/scheduling/placement.ts'
import { deriveTopology } from '../topology/topology.ts'
import {
  findControlPlaneWorkload,
  getDnsLocation,
  type Workload,
  listObjectsOfManifests,
} from '../topology/workloads.ts'
import { type Config, defaultKubeVersion } from '../../config.ts'
import { takesLease } from '../topology/leader-election.ts'
import { recoverySecondsRanges, releasesLeaseOnStop } from '../../chart/facts/failure-times.ts'
import { parseMinorNumber } from '../../text/formats/minor.ts'
import type { JsonObject } from '../../text/json.ts'
import { isNodeAffinityTooLarge } from '../needs/label-requirements.ts'
import { read } from '../../text/values/tree.ts'
import type { InstallationOnHost } from './losses.ts'
import type { SimulatedComponent, SimulatedWorkload } from './placement.ts'
import {
  findAllowedNodes,
  capSimulatedReplicas,
  type HostModel,
  type HostModelOptions,
  modelHostCluster,
} from './planned-host.ts'
import { findPersistentVolumeScope } from './volume-scope.ts'
import { sumPodRequests } from '../footprint/footprint.ts'
import type { Outage } from './outage.ts'
import { hasAutomaticNodeProvisioning, restsOnGuessedTaints } from '../host/host-cluster.ts'
import { selectsUnreadLabels } from '../needs/node-fit.ts'
import { findEmptyPool } from '../needs/node-labels.ts'
import { addDefaultResources } from '../topology/resources/pod-resources.ts'
import { resolveNamespaceLimits } from '../topology/resources/namespace-limits.ts'

// Builds the model on which failures are simulated: the nodes of the host cluster, and the workloads of the
// virtual cluster (control plane, etcd, CoreDNS) with their scheduling rules, volumes and disruption budgets.

/**
 * A virtual cluster's workloads and the host nodes for them: the known nodes, or as many as the workloads
 * need.
 */
export interface InstallationModel extends InstallationOnHost, HostModel {
  /** The pods of tenants run on private nodes, so a failure in the host cluster does not affect them. */
  readonly hasPrivateNodes: boolean
  /** A node affinity is too large to compare with the nodes, so pods are placed as if they had none. */
  readonly hasOversizedNodeAffinity: boolean
  /** Nodes are left out because their roles usually come with taints, which were not read. */
  readonly hasGuessedTaints: boolean
  /** Some pods wait for an autoscaler to fill their pool, with nodes of which nothing is known. */
  readonly hasEmptyPool: boolean
  /** The pods select nodes by labels that were not read, and are assumed to match. */
  readonly hasUnreadLabels: boolean
  /** The host cluster creates the nodes that the pods need. */
  readonly addsNodes: boolean
  /** What the findings say does not run, even without a failure. */
  readonly outage?: Outage | null | undefined
}

interface ModelOptions extends HostModelOptions {
  /**
   * The number of host nodes whose taints keep the pods of the virtual cluster off; null if unknown. These
   * nodes are not among the nodes of the model.
   */
  readonly taintedNodeCount?: number | null
}

/** What is needed to model each of the workloads. */
interface WorkloadContext {
  /** The parts of the config that describe the host cluster. */
  readonly hostConfig: Pick<Config, 'cluster' | 'host'>
  /** The nodes of the simulation. */
  readonly hostModel: HostModel
  readonly manifests: readonly Manifest[]
  readonly store: InstallationOnHost['store']
  /** As in `ModelOptions`; null if unknown. */
  readonly taintedNodeCount: number | null
}

/** The result of rendering the chart. */
interface RenderedChart extends Pick<InstallationModel, 'outage'> {
  readonly manifests: readonly Manifest[]
  readonly effectiveValues: JsonObject
}

/** The rendered workloads. etcd and CoreDNS are null unless they run in pods of their own. */
interface RenderedWorkloads {
  readonly controlPlane: Workload
  readonly etcd: Workload | null
  readonly coredns: Workload | null
}

/** A Kubernetes version that cannot be parsed counts as older than every real one. */
const unparsableKubeMinor = 0

/**
 * Builds the model from the rendered workloads, the effective values and what is known about the host
 * cluster. Returns null if no control plane is rendered.
 */
export function buildInstallationModel(
  config: Pick<Config, 'chart' | 'cluster'> & Partial<Pick<Config, 'host'>>,
  { manifests, effectiveValues, outage }: RenderedChart,
  options: ModelOptions = {},
): InstallationModel | null {
  if (!findControlPlaneWorkload(manifests)) return null
  const minor = config.chart
  const { store } = deriveTopology(effectiveValues, minor)
  const dnsLocation = getDnsLocation(effectiveValues)
  const components = findClusterComponentsInView(minor, { effectiveValues, manifests })
  const { limitRanges } = resolveNamespaceLimits(listObjectsOfManifests(manifests), config.host)
  const controlPlane = addDefaultResources(components.controlPlane, limitRanges)
  const chartVersion = readChartVersion(controlPlane) ?? minor
  const etcd = components.etcd && addDefaultResources(components.etcd, limitRanges)
  const coredns =
    dnsLocation === 'pods' && components.coredns ? addDefaultResources(components.coredns, limitRanges) : null
  const presentWorkloads = [controlPlane, etcd, coredns].filter((workload) => workload !== null)

  // `cluster` is what the user has stated about the host cluster, and `host` is what was read from kubectl.
  const hostConfig = { cluster: config.cluster, host: config.host ?? null }
  const hostModel = modelHostCluster(hostConfig, presentWorkloads, options)
  const context = {
    hostConfig,
    hostModel,
    manifests,
    store,
    taintedNodeCount: options.taintedNodeCount ?? null,
  }
  return {
    ...hostModel,
    kubeMinor: parseMinorNumber(config.cluster.kubeVersion ?? defaultKubeVersion) ?? unparsableKubeMinor,
    store,
    workloads: modelWorkloads({ controlPlane, etcd, coredns }, context),
    outage,
    hasGuessedTaints: restsOnGuessedTaints(config.cluster, hostConfig.host),
    hasEmptyPool: presentWorkloads.some((workload) => findEmptyPool(hostConfig, workload)),
    hasUnreadLabels: presentWorkloads.some((workload) => selectsUnreadLabels(hostConfig.host, workload)),
    addsNodes: hasAutomaticNodeProvisioning(hostConfig.host),
    dns: dnsLocation,
    lease: readLeaseSettings(effectiveValues),
    doesSinglePodElect: takesLease(1, chartVersion, manifests),
    isLeaseReleased: releasesLeaseOnStop(chartVersion),
    hasPrivateNodes: hasPrivateNodes(effectiveValues),
    hasOversizedNodeAffinity: presentWorkloads.some(({ podSpec }) => isNodeAffinityTooLarge(podSpec)),
  }
}

/** A config need not name its patch release, but the label `chart` does: `vcluster-0.37.7`. */
function readChartVersion({ object }: Workload): string | undefined {
  return /\d+\.\d+\.\d+/.exec(read.string(object, ['metadata', 'labels', 'chart']))?.[0]
}

/** Reads the timing of the leader election among the replicas of the control plane. */
export function readLeaseSettings(effectiveValues: JsonObject): InstallationOnHost['lease'] {
  return {
    duration: read.number(effectiveValues, valuePaths.leaseDuration) ?? 0,
    retry: read.number(effectiveValues, valuePaths.retryPeriod) ?? 0,
  }
}

function modelWorkloads(
  { controlPlane, etcd, coredns }: RenderedWorkloads,
  context: WorkloadContext,
): readonly SimulatedWorkload[] {
  const workloads: SimulatedWorkload[] = []
  if (etcd) workloads.push(modelWorkload('etcd', etcd, context))
  workloads.push(modelWorkload('controlPlane', controlPlane, context))
  if (coredns) {
    // The syncer adds this label to the pods that it creates on the host cluster.
    const podLabels = { ...coredns.podLabels, 'vcluster.loft.sh/managed-by': controlPlane.name }
    workloads.push(modelWorkload('coredns', { ...coredns, podLabels }, context))
  }
  return workloads
}

/** Reads what decides where the pods of a workload run, and how soon they recover. */
function modelWorkload(
  component: SimulatedComponent,
  workload: Workload,
  context: WorkloadContext,
): SimulatedWorkload {
  const { hostConfig, hostModel, manifests, store, taintedNodeCount } = context
  const taintEffect = judgeTaintEffect(workload, taintedNodeCount)
  const placementRules = readPlacementRules(workload)
  const simulatedWorkload: SimulatedWorkload = {
    component,
    name: workload.name,
    replicaCount: capSimulatedReplicas(workload.replicas),
    requests: sumPodRequests(workload),
    isStateful: workload.kind === 'StatefulSet',
    persistentVolumeScope: findPersistentVolumeScope(workload, hostConfig),
    tolerationSeconds: readUnreachableTolerationSeconds(workload),
    startSeconds: recoverySecondsRanges.start[component],
    placementRules: taintEffect === 'certain' ? placementRules.map(accountForTaintedNodes) : placementRules,
    // Kubernetes spreads pods by default only if they have no spread constraint of their own.
    usesDefaultSpreading: read.list(workload.podSpec, ['topologySpreadConstraints']).length === 0,
    mayBeAffectedByTaintedNodes: taintEffect !== 'none',
    ...findAllowedNodes(hostConfig, hostModel, workload),
    storesClusterData: isDataStoredInComponent(component, store),
    disruptionBudget: findDisruptionBudget(workload, manifests),
  }
  const isPinnedToNode = findPinnedNodeName(workload) !== null
  return isPinnedToNode ? { ...simulatedWorkload, isPinnedToNode: true } : simulatedWorkload
}

/** Judges whether tainted nodes of the host cluster affect where the pods of a workload can run. */
function judgeTaintEffect(
  workload: Workload,
  taintedNodeCount: number | null,
): 'none' | 'possible' | 'certain' {
  if (taintedNodeCount === 0) return 'none'
  // The tainted nodes are assumed to be the control-plane nodes of the host cluster. If the node affinity of
  // the pods excludes those nodes, their taints make no difference.
  if (avoidsHostControlPlaneNodes(workload)) return 'none'
  const isCountUnknown = taintedNodeCount === null
  return isCountUnknown ? 'possible' : 'certain'
}

function isDataStoredInComponent(component: SimulatedComponent, store: InstallationOnHost['store']): boolean {
  if (component === 'etcd') return store === 'deployed-etcd'
  return component === 'controlPlane' && isStoreInsideControlPlane(store)
}

/**
 * Changes a spread constraint so that it acts as if the model had tainted nodes.
 *
 * A spread constraint compares each node with the emptiest node. If the constraint ignores taints, the
 * emptiest node is a tainted one, which always has 0 pods. With `maxSkew: 1`, every other node can then take
 * only 1 pod.
 *
 * The model has no tainted nodes, so we get this effect in another way. Kubernetes also compares with 0 pods
 * if there are fewer nodes than `minDomains`. With an infinite `minDomains`, that is always the case.
 */
function accountForTaintedNodes(rule: PlacementRule): PlacementRule {
  const isTaintedNodeCounted = rule.kind === 'spread' && rule.domainKind === 'node' && !rule.honorsTaints
  return isTaintedNodeCounted ? { ...rule, minDomains: Infinity } : rule
}
