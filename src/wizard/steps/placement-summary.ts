import { packWorkloadTightly } from '../../core/cluster/failures/index.ts'
import { asMap, type FormView, type Json, type JsonObject, poolLabels } from '../../core/index.ts'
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
  /** Whether each component is known to have at most one pod. */
  readonly hasOnlySinglePods: boolean
}

/** Describes the node selectors and how the pods are spread, such as `disk=ssd, one per node`. */
export function summarisePodPlacement(view: FormView): string {
  const { hasEtcdStatefulSet } = view.topology
  const components: readonly MainComponent[] = hasEtcdStatefulSet
    ? ['controlPlane', 'etcd']
    : ['controlPlane']
  const selectorTexts = listNodeSelectorTexts(view.effectiveValues, components)
  const spread = analyseSpread(view, components)
  if (selectorTexts.length === 0) return summariseWithoutNodeSelector(spread)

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

/** For each component with more than one pod: the most pods that the scheduler may put on one node. */
type MaxPodsPerNode = ReadonlyMap<string, number>

function countMaxPodsPerNode(view: FormView): MaxPodsPerNode {
  // There is no model if no manifests are rendered.
  const { workloads = [], nodes = [] } = view.installation ?? {}
  const maxPodsPerNode = new Map<string, number>()
  for (const workload of workloads) {
    if (workload.replicaCount > 1) {
      // In the worst case, the scheduler puts the pods on as few nodes as it may.
      const worstPlacement = packWorkloadTightly(workload, nodes)
      maxPodsPerNode.set(workload.component, worstPlacement.maxPodsOnOneNode)
    }
  }
  return maxPodsPerNode
}

/**
 * Returns one of the translated texts "one per node", "one per node if possible", "any node" and "custom
 * rules".
 */
function describeComponentSpread(
  view: FormView,
  component: MainComponent,
  maxPodsPerNode: MaxPodsPerNode,
): string {
  const maxPods = maxPodsPerNode.get(component)
  const areReplicasAlwaysApart = maxPods !== undefined && maxPods <= 1
  if (areReplicasAlwaysApart) return t`one per node`
  // Otherwise, the text follows from the affinity setting of the component.
  return describeNodeSpread(view.effectiveValues, component)
}

function analyseSpread(view: FormView, components: readonly MainComponent[]): Spread {
  const maxPodsPerNode = countMaxPodsPerNode(view)
  const hasReplicatedComponent = maxPodsPerNode.size > 0
  // The numbers of pods are read from the rendered manifests.
  const arePodCountsKnown = view.manifests.length > 0

  // Each kind of spread has its own text, so the text identifies the kind.
  const controlPlaneText = describeComponentSpread(view, 'controlPlane', maxPodsPerNode)
  const isOnePerNode = controlPlaneText === t`one per node`
  const isUnrestricted = controlPlaneText === t`any node`
  const differsForEtcd =
    components.includes('etcd') && describeComponentSpread(view, 'etcd', maxPodsPerNode) !== controlPlaneText
  const maxDnsPods = maxPodsPerNode.get('coredns')
  return {
    text: controlPlaneText,
    isOnePerNode,
    isUnrestricted,
    differsForEtcd,
    mayDnsShareNode: isOnePerNode && maxDnsPods !== undefined && maxDnsPods > 1,
    hasOnlySinglePods: arePodCountsKnown && !hasReplicatedComponent,
  }
}

function summariseWithoutNodeSelector(spread: Spread): string {
  if (spread.differsForEtcd) {
    // A spread only keeps replicas apart. With one pod for each component, the difference has no effect.
    return spread.hasOnlySinglePods ? t`Any node` : t`Varies by component`
  }
  if (spread.mayDnsShareNode) return t`DNS may share a node`
  if (spread.isOnePerNode) return t`One replica per node`
  return spread.text.charAt(0).toUpperCase() + spread.text.slice(1)
}
