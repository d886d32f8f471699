import { provisionerLabels } from '../../chart/facts/node-labels.ts'

// The wizard learns about the host cluster from two `kubectl get -o custom-columns` commands whose output the
// user pastes. These tables define their columns, both for printing the commands and for parsing the output.

/** The titles are those of `kubectl get --label-columns`, so that both outputs are read alike. */
export const labelsByColumnTitle: ReadonlyMap<string, string> = new Map(
  provisionerLabels.map((key) => [key.replace(/.*\//, '').toUpperCase(), key]),
)

const labelColumns: Readonly<Record<string, string>> = Object.fromEntries(
  [...labelsByColumnTitle].map(([title, key]) => [title, `.metadata.labels.${key.replaceAll('.', '\\.')}`]),
)

/** The columns of the command that describes the host cluster, each with its JSONPath. */
export const hostColumns = {
  KIND: '.kind',
  NAMESPACE: '.metadata.namespace',
  NAME: '.metadata.name',
  ZONE: String.raw`.metadata.labels.topology\.kubernetes\.io/zone`,
  READY: ".status.conditions[?(@.type=='Ready')].status",
  OS: '.status.nodeInfo.operatingSystem',
  ARCH: '.status.nodeInfo.architecture',
  VERSION: '.status.nodeInfo.kubeletVersion',
  MACHINE: String.raw`.metadata.labels.node\.kubernetes\.io/instance-type`,
  CPU: '.status.allocatable.cpu',
  MEMORY: '.status.allocatable.memory',
  TAINTS: '.spec.taints[*].key',
  'TAINT-VALUES': '.spec.taints[*].value',
  EFFECTS: '.spec.taints[*].effect',
  ...labelColumns,
  KARPENTER: String.raw`.metadata.labels.karpenter\.sh/controller`,
  DEFAULT: String.raw`.metadata.annotations.storageclass\.kubernetes\.io/is-default-class`,
  PROVISIONER: '.provisioner',
  BINDING: '.volumeBindingMode',
  EXPANSION: '.allowVolumeExpansion',
  ENFORCE: String.raw`.metadata.labels.pod-security\.kubernetes\.io/enforce`,
  QUOTA: '.status.hard',
  USED: '.status.used',
  SCOPES: '.spec.scopes[*]',
  SELECTOR: '.spec.scopeSelector.matchExpressions[*].scopeName',
  LIMITS: '.spec.limits',
  PARAMETERS: '.parameters',
} as const

/** The columns of the command that lists the running virtual clusters. */
export const virtualClusterColumns = {
  KIND: '.kind',
  NAMESPACE: '.metadata.namespace',
  NAME: '.metadata.name',
  RELEASE: '.metadata.labels.release',
  CHART: '.metadata.labels.chart',
  REPLICAS: '.spec.replicas',
  READY: '.status.readyReplicas',
  NODE: '.spec.nodeName',
  PHASE: '.status.phase',
  'POD-READY': ".status.conditions[?(@.type=='Ready')].status",
  RESTARTS: '.status.containerStatuses[*].restartCount',
  REASON: '.status.containerStatuses[*].state.waiting.reason',
  DELETED: '.metadata.deletionTimestamp',
  CLASS: '.spec.storageClassName',
  SIZE: '.spec.resources.requests.storage',
  FLUX: String.raw`.metadata.labels.helm\.toolkit\.fluxcd\.io/name`,
  ARGOCD: String.raw`.metadata.annotations.argocd\.argoproj\.io/tracking-id`,
  INIT: '.spec.template.spec.initContainers[*].image',
  IMAGES: '.spec.template.spec.containers[*].image',
} as const

/** What follows `kubectl get` in the command that describes the host cluster. */
export const hostKindsArgument =
  'nodes,storageclasses,csidrivers,priorityclasses,ingressclasses,runtimeclasses,namespaces,resourcequotas,limitranges'

/** What follows `kubectl get` in the command that lists the running virtual clusters. */
export const virtualClusterKindsArgument = 'statefulsets,deployments,pods,persistentvolumeclaims'

/**
 * Outputs of earlier releases lack these columns. Add each new column here, and never as the last one of its
 * table, which shows that the lines are complete.
 */
const optionalColumns = new Set([
  ...labelsByColumnTitle.keys(),
  'TAINT-VALUES',
  'KARPENTER',
  'SCOPES',
  'SELECTOR',
])

const { KIND, NAMESPACE, NAME, ENFORCE, QUOTA, USED, SCOPES, SELECTOR, LIMITS } = hostColumns

export const columnsByWizardTable = {
  host: hostColumns,
  virtualClusters: virtualClusterColumns,
  namespaceLimits: { KIND, NAMESPACE, NAME, QUOTA, USED, SCOPES, SELECTOR, LIMITS },
  namespace: { KIND, NAMESPACE, NAME, ENFORCE },
} as const

export type WizardTableId = keyof typeof columnsByWizardTable

/** Finds the command of the wizard whose required columns a table has. */
export function identifyWizardTable(columns: ReadonlySet<string>): WizardTableId | null {
  const hasColumnsOf = (id: WizardTableId): boolean =>
    Object.keys(columnsByWizardTable[id]).every((name) => columns.has(name) || optionalColumns.has(name))
  if (hasColumnsOf('virtualClusters')) return 'virtualClusters'
  // A host table that has lost its last column still has all those for one namespace.
  const ids: readonly WizardTableId[] = columns.has('ZONE') ? ['host'] : ['namespaceLimits', 'namespace']
  return ids.find(hasColumnsOf) ?? null
}
