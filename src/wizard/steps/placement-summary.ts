import { buildInstallationModel, packWorkloadTightly } from '../../core/cluster/failures/index.ts'
import {
  type Config,
  asMap,
  type DerivedView,
  deriveTopology,
  type Json,
  type JsonObject,
  poolLabels,
} from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { describeNodeSpread, podComponentPaths } from '../form/pod-components.ts'
import { getDottedValue } from '../form/conditions.ts'
import { toNonEmptyTextOr } from '../form/format-values.ts'

// Writes the short summary of the Scheduling step, which says on which nodes the pods of vCluster run.

type MainComponent = 'controlPlane' | 'etcd'

/** How the pods are spread across nodes. */
interface Spread {
  /** The spread of the control plane in translated words, such as "one per node if possible". */
  readonly text: string
  readonly isOnePerNode: boolean
  readonly isUnrestricted: boolean
  /** Whether etcd has pods of its own that are spread differently. */
  readonly differsForEtcd: boolean
  /** Whether CoreDNS pods may share a node, although those of the control plane do not. */
  readonly mayDnsShareNode: boolean
  /** Whether any component has more than one pod. */
  readonly hasReplicatedComponent: boolean
}

/** Describes the node selectors and how the pods are spread, such as `disk=ssd, one per node`. */
export function summarisePodPlacement(view: DerivedView, config: Config): string {
  const { hasEtcdStatefulSet } = deriveTopology(view.effectiveValues, config.chart)
  const components: readonly MainComponent[] = hasEtcdStatefulSet
    ? ['controlPlane', 'etcd']
    : ['controlPlane']
  const selectorTexts = listNodeSelectorTexts(view.effectiveValues, components)
  const spread = analyseSpread(view, config, components)
  if (selectorTexts.length === 0) return summariseWithoutNodeSelector(spread, view)

  // `spread.text` describes only the control plane. It would mislead if etcd or CoreDNS is spread
  // differently.
  const isSpreadUniform = !spread.differsForEtcd && !spread.mayDnsShareNode
  const shouldMentionSpread = isSpreadUniform && !spread.isUnrestricted
  const parts = shouldMentionSpread ? [...selectorTexts, spread.text] : selectorTexts
  return parts.join(', ')
}

/** Describes each label in the node selectors of the components and of CoreDNS, without duplicates. */
function listNodeSelectorTexts(
  effectiveValues: JsonObject,
  components: readonly MainComponent[],
): readonly string[] {
  const schedulingPaths = components.map((component) => `${podComponentPaths[component]}.scheduling`)
  const texts = new Set<string>()
  for (const sectionPath of [...schedulingPaths, podComponentPaths.coredns]) {
    const nodeSelector = asMap(getDottedValue(effectiveValues, `${sectionPath}.nodeSelector`))
    for (const [key, value] of Object.entries(nodeSelector)) {
      texts.add(describeNodeLabel(key, value))
    }
  }
  return [...texts]
}

function describeNodeLabel(key: string, value: Json): string {
  const valueText = toNonEmptyTextOr(value, '')
  const isNodePoolLabel = poolLabels.includes(key)
  if (!isNodePoolLabel) return `${key}=${valueText}`
  return valueText === '' ? t`A node pool` : t`Pool ${valueText}`
}

function analyseSpread(view: DerivedView, config: Config, components: readonly MainComponent[]): Spread {
  const replicatedComponents = findReplicatedComponents(view, config)
  const controlPlaneText = describeComponentSpread(view, 'controlPlane', replicatedComponents)
  // A spread is only available as a translated text, so the texts are compared.
  const isOnePerNode = controlPlaneText === t`one per node`
  const isUnrestricted = controlPlaneText === t`any node`
  const differsForEtcd =
    components.includes('etcd') &&
    describeComponentSpread(view, 'etcd', replicatedComponents) !== controlPlaneText
  const dns = replicatedComponents.get('coredns')
  return {
    text: controlPlaneText,
    isOnePerNode,
    isUnrestricted,
    differsForEtcd,
    mayDnsShareNode: isOnePerNode && dns !== undefined && dns.maxPodsOnOneNode > 1,
    hasReplicatedComponent: replicatedComponents.size > 0,
  }
}

/** The components that have more than one pod, by ID. `maxPodsOnOneNode` is for the worst placement. */
type ReplicatedComponents = ReadonlyMap<string, { readonly maxPodsOnOneNode: number }>

/** Returns an empty map if no manifests are rendered. */
function findReplicatedComponents(view: DerivedView, config: Config): ReplicatedComponents {
  const { workloads = [], nodes = [] } = buildInstallationModel(config, view) ?? {}
  const replicatedWorkloads = workloads.filter(({ replicaCount }) => replicaCount > 1)
  return new Map(
    replicatedWorkloads.map((workload) => [workload.component, packWorkloadTightly(workload, nodes)]),
  )
}

/**
 * Returns "one per node" if the replicas can never share a node. Otherwise, describes the affinity setting.
 */
function describeComponentSpread(
  view: DerivedView,
  component: MainComponent,
  replicatedComponents: ReplicatedComponents,
): string {
  const placement = replicatedComponents.get(component)
  const areReplicasAlwaysApart = placement !== undefined && placement.maxPodsOnOneNode <= 1
  return areReplicasAlwaysApart ? t`one per node` : describeNodeSpread(view.effectiveValues, component)
}

function summariseWithoutNodeSelector(spread: Spread, view: DerivedView): string {
  if (spread.differsForEtcd) {
    const areReplicaCountsKnown = view.manifests.length > 0
    const hasOnlySinglePods = areReplicaCountsKnown && !spread.hasReplicatedComponent
    // A spread only keeps replicas apart. With one pod for each component, the difference has no effect.
    return hasOnlySinglePods ? t`Any node` : t`Varies by component`
  }
  if (spread.mayDnsShareNode) return t`DNS may share a node`
  if (spread.isOnePerNode) return t`One replica per node`
  return spread.text.charAt(0).toUpperCase() + spread.text.slice(1)
}
