import { computeFootprint, computeQuorum, deriveTopology } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { countComponentReplicas } from '../../form/components.ts'
import { allOf, always, hasEtcdPods, whenSettingIsTrue, not, getDottedValue } from '../../form/conditions.ts'
import type {
  FormTableRow,
  ConfigCondition,
  FieldEntry,
  FormRow,
  CollapsibleSection,
  Step,
} from '../../form/step.ts'
import { toTextOrFallback } from '../../form/words.ts'
import { yamlExamples } from '../../form/yaml-examples.ts'
import { alertsFold } from './alerts.ts'
import { budgetSwitch, hasBudgets } from './budgets.ts'
import { leaderElectionFold } from './leader-election.ts'
import { zoneSwitch } from './zones.ts'

// The form of the High availability step: how many nodes or zones may fail, the replica counts, and
// collapsible sections ("folds") for resources, leader election, disruption budgets, DNS and alerts.

const statefulSet = 'controlPlane.statefulSet'
const etcd = 'controlPlane.backingStore.etcd.deploy.statefulSet'
const coredns = 'controlPlane.coredns'
const budgetPath = 'controlPlane.advanced.podDisruptionBudget'

/** Holds if CoreDNS runs in its own pods. */
export const runsDnsPods: ConfigCondition = allOf(
  whenSettingIsTrue(`${coredns}.enabled`),
  not(whenSettingIsTrue(`${coredns}.embedded`)),
)

const buildCounterRow = (field: FieldEntry, note?: FormRow['note']): FormRow => ({
  title: field.title,
  entries: [{ format: 'natural', hasStepper: true, ...field }],
  ...(note && { note }),
})

const describeQuorum = (members: number): string | null =>
  members > 1 ? t`${computeQuorum(members)} of ${members} members must run.` : null

const replicaRows: readonly FormRow[] = [
  buildCounterRow(
    {
      path: `${statefulSet}.highAvailability.replicas`,
      title: 'Control-plane replicas',
      help: 'All replicas serve the API.',
    },
    ({ chart, cluster }, { effective }) => {
      const { store, controlPlaneReplicas: count } = deriveTopology(effective, chart)
      // EKS Auto Mode and AKS Automatic run Karpenter. Source: karpenter.sh/docs/concepts/disruption.
      if (count === 1 && (cluster.platform === 'eks' || cluster.platform === 'aks'))
        return t`Karpenter may evict a single pod to consolidate nodes, which interrupts the API.`
      if (store === 'embedded-etcd') return describeQuorum(count)
      return store === 'sqlite' ? t`SQLite supports only one.` : t`One is enough to keep it up.`
    },
  ),
  buildCounterRow(
    {
      path: `${etcd}.highAvailability.replicas`,
      title: 'etcd members',
      help: 'Cannot be changed later.',
      format: 'positive',
      when: hasEtcdPods,
    },
    (_, { effective }) => describeQuorum(countComponentReplicas(effective, 'etcd')),
  ),
  buildCounterRow({
    path: `${coredns}.deployment.replicas`,
    title: 'CoreDNS replicas',
    help: 'One is enough to resolve names.',
    when: runsDnsPods,
  }),
]

const defineQuantityField = (path: string, title: string, help: string): FieldEntry => ({
  path,
  title,
  help,
  format: 'quantity',
})

const buildResourceRow = (id: string, title: string, path: string, when: ConfigCondition): FormTableRow => ({
  id,
  title,
  when,
  cells: {
    cpu: {
      entries: [
        defineQuantityField(`${path}.requests.cpu`, 'CPU request', 'Guaranteed to each pod.'),
        defineQuantityField(`${path}.limits.cpu`, 'CPU limit', 'The pod is throttled above this limit.'),
      ],
    },
    memory: {
      entries: [
        defineQuantityField(
          `${path}.requests.memory`,
          'Memory request',
          'If too low, the pod is evicted first on full nodes.',
        ),
        defineQuantityField(
          `${path}.limits.memory`,
          'Memory limit',
          'The container is killed if it exceeds this limit.',
        ),
      ],
    },
  },
})

const roundToHundredths = (amount: number): number => Math.round(amount * 100) / 100

const bytesPerGi = 2 ** 30

const resourcesFold: CollapsibleSection = {
  title: 'CPU and memory',
  summarise: (_, { manifests, effective }) => {
    const { cpu, memory } = computeFootprint(manifests, effective)
    return manifests.length === 0
      ? ''
      : t`${roundToHundredths(cpu)} CPU and ${roundToHundredths(memory / bytesPerGi)} Gi requested`
  },
  table: {
    rowTitle: 'Component',
    columns: [
      { id: 'cpu', title: 'CPU', note: 'request, limit' },
      { id: 'memory', title: 'Memory', note: 'request, limit' },
    ],
    rows: [
      buildResourceRow('controlPlane', 'Control plane', `${statefulSet}.resources`, always),
      buildResourceRow('etcd', 'etcd', `${etcd}.resources`, hasEtcdPods),
      buildResourceRow('coredns', 'CoreDNS', `${coredns}.deployment.resources`, runsDnsPods),
    ],
  },
  entries: [
    defineQuantityField(
      `${statefulSet}.resources.requests.ephemeral-storage`,
      'Ephemeral storage request',
      'If too low, the pod is evicted when the disk fills up.',
    ),
    defineQuantityField(
      `${statefulSet}.resources.limits.ephemeral-storage`,
      'Ephemeral storage limit',
      'The pod is evicted if it exceeds this limit.',
    ),
  ],
}

const usesChartBudget = whenSettingIsTrue(`${budgetPath}.enabled`)

const budgetsFold: CollapsibleSection = {
  title: 'Pod disruption budgets',
  summarise: (config, view) => {
    if (!hasBudgets(view.effective)) return t`none`
    const [minAvailable = '', maxUnavailable = ''] = ['minAvailable', 'maxUnavailable'].map((key) =>
      usesChartBudget(config, view)
        ? toTextOrFallback(getDottedValue(view.effective, `${budgetPath}.${key}`), '')
        : '',
    )
    if (minAvailable !== '') return t`at least ${minAvailable} available`
    return maxUnavailable === '' || maxUnavailable === '1'
      ? t`one pod at a time`
      : t`at most ${maxUnavailable} unavailable`
  },
  entries: [
    budgetSwitch,
    {
      path: `${budgetPath}.maxUnavailable`,
      title: 'Maximum unavailable',
      help: 'Use 1. A value of 0 blocks every drain.',
      example: '1',
      when: usesChartBudget,
    },
    {
      path: `${budgetPath}.minAvailable`,
      title: 'Minimum available',
      help: 'Keep it below the replica count, or drains are blocked.',
      example: '2',
      when: usesChartBudget,
    },
    {
      path: `${budgetPath}.unhealthyPodEvictionPolicy`,
      title: 'Evict unhealthy pods',
      help: 'Always: a crashing pod does not block a drain.',
      options: ['', 'IfHealthyBudget', 'AlwaysAllow'],
      optionLabels: { '': 'within budget', IfHealthyBudget: 'within budget', AlwaysAllow: 'always' },
      when: usesChartBudget,
    },
  ],
}

const hostManifestsFold: CollapsibleSection = {
  title: 'Host manifests as YAML',
  summarise: (_, { manifests }) => {
    const count = manifests.filter(
      ({ source, object }) => object && source === 'templates/manifests.yaml',
    ).length
    if (count === 0) return t`none`
    return count === 1 ? t`1 object` : t`${count} objects`
  },
  entries: [
    {
      path: 'experimental.deploy.host.manifestsTemplate',
      title: 'Extra host manifests',
      help: 'Has the disruption budgets that the chart cannot create.',
      example: yamlExamples.etcdBudget,
      isTemplateWhen: always,
    },
  ],
}

const dnsFold: CollapsibleSection = {
  title: 'Where CoreDNS runs',
  summarise: (config, view) => {
    if (runsDnsPods(config, view)) return t`in its own pods`
    return whenSettingIsTrue(`${coredns}.enabled`)(config, view) ? t`in the control plane` : t`not deployed`
  },
  entries: [
    { path: `${coredns}.enabled`, title: 'CoreDNS', help: 'Resolves names inside the virtual cluster.' },
    {
      path: `${coredns}.embedded`,
      title: 'CoreDNS inside the control plane',
      help: 'No separate pods. Needs vCluster Platform.',
      when: whenSettingIsTrue(`${coredns}.enabled`),
    },
    {
      path: `${coredns}.overwriteConfig`,
      title: 'Custom Corefile',
      help: 'Replaces the generated Corefile. Keep port 1053.',
      when: whenSettingIsTrue(`${coredns}.enabled`),
    },
  ],
}

export const highAvailabilityStep: Step = {
  id: 'high-availability',
  groups: [
    { title: 'Failed nodes', customComponent: 'failures' },
    { title: 'Zones', isTitleHidden: true, rows: [{ title: zoneSwitch.title, entries: [zoneSwitch] }] },
    { title: 'Replicas', rows: replicaRows },
    { title: 'Available nodes', customComponent: 'nodes' },
    {
      title: 'Details',
      isTitleHidden: true,
      collapsibleSections: [
        resourcesFold,
        leaderElectionFold,
        budgetsFold,
        dnsFold,
        alertsFold,
        hostManifestsFold,
      ],
    },
  ],
}
