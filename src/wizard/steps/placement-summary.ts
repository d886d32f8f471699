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
  if (selectorTexts.length === 0) return summariseSpread(spread, view)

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
  const maxPodsByComponent = countMaxPodsOnOneNode(view, config)
  // `describeNodeSpread` returns only translated words, so a kind of spread is recognised by its text.
  const onePerNodeText = t`one per node`
  const anyNodeText = t`any node`
  const describeComponent = (component: MainComponent): string => {
    const maxPods = maxPodsByComponent.get(component)
    const arePodsAlwaysApart = maxPods !== undefined && maxPods <= 1
    return arePodsAlwaysApart ? onePerNodeText : describeNodeSpread(view.effectiveValues, component)
  }
  const controlPlaneText = describeComponent('controlPlane')
  const isOnePerNode = controlPlaneText === onePerNodeText
  const maxDnsPods = maxPodsByComponent.get('coredns') ?? 1
  return {
    text: controlPlaneText,
    isOnePerNode,
    isUnrestricted: controlPlaneText === anyNodeText,
    differsForEtcd: components.includes('etcd') && describeComponent('etcd') !== controlPlaneText,
    mayDnsShareNode: isOnePerNode && maxDnsPods > 1,
    hasReplicatedComponent: maxPodsByComponent.size > 0,
  }
}

/**
 * Returns, for each component with several pods, how many of them share a node in the worst placement. The
 * map is empty if no manifests are rendered.
 */
function countMaxPodsOnOneNode(view: DerivedView, config: Config): ReadonlyMap<string, number> {
  const { workloads = [], nodes = [] } = buildInstallationModel(config, view) ?? {}
  const replicatedWorkloads = workloads.filter(({ replicaCount }) => replicaCount > 1)
  return new Map(
    replicatedWorkloads.map((workload) => [
      workload.component,
      packWorkloadTightly(workload, nodes).maxPodsOnOneNode,
    ]),
  )
}

function summariseSpread(spread: Spread, view: DerivedView): string {
  const areReplicaCountsKnown = view.manifests.length > 0
  const hasOnlySinglePods = areReplicaCountsKnown && !spread.hasReplicatedComponent
  // With one pod each, etcd and the control plane may run on any node even if their rules differ, because the
  // rules only keep replicas apart.
  if (spread.differsForEtcd && hasOnlySinglePods) return t`Any node`
  if (spread.differsForEtcd) return t`Varies by component`
  if (spread.mayDnsShareNode) return t`DNS may share a node`
  if (spread.isOnePerNode) return t`One replica per node`
  return spread.text.charAt(0).toUpperCase() + spread.text.slice(1)
}
