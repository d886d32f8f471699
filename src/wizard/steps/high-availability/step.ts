import { computeFootprint, computeQuorum, bytesPerGibibyte, type JsonObject } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { countComponentReplicas } from '../../form/pod-components.ts'
import { always, hasDnsPods, hasEtcdPods, whenSettingIsTrue, getDottedValue } from '../../form/conditions.ts'
import type {
  FormTableRow,
  ConfigCondition,
  FieldEntry,
  FormRow,
  CollapsibleSection,
  Step,
} from '../../form/step.ts'
import { toNonEmptyTextOr } from '../../form/format-values.ts'
import { yamlExamples } from '../../form/yaml-examples.ts'
import { alertsSection } from './alerts.ts'
import { describePartialBudgets, disruptionBudgetsSwitch, hasDisruptionBudgets } from './budgets.ts'
import { deadMemberSwitch } from './dead-member.ts'
import { leaderElectionSection } from './leader-election.ts'
import { describeOwnZoneRules, zoneSwitch } from './zones.ts'
import { toRow, syncsWorkloadsToHost } from '../../form/field.ts'
import { describeSize } from './size-texts.ts'
import { sizeQuestion } from './size-question.ts'

// The form of the High availability step: how many nodes or zones may fail, the replica counts, the size, and
// collapsible sections for resources, leader election, disruption budgets, DNS and alerts.

const statefulSetPath = 'controlPlane.statefulSet'
const etcdStatefulSetPath = 'controlPlane.backingStore.etcd.deploy.statefulSet'
const corednsPath = 'controlPlane.coredns'
const chartBudgetPath = 'controlPlane.advanced.podDisruptionBudget'

/** Defines a row with a whole number and buttons to change it. The default format, `natural`, allows 0. */
function defineCounterRow(field: FieldEntry, note?: FormRow['note']): FormRow {
  const row: FormRow = { title: field.title, entries: [{ format: 'natural', hasStepper: true, ...field }] }
  return note ? { ...row, note } : row
}

const describeQuorum = (members: number): string | null =>
  members > 1 ? t`${computeQuorum(members)} of ${members} members must run.` : null

const describeControlPlaneReplicas: NonNullable<FormRow['note']> = ({ cluster }, { topology }) => {
  const { store, controlPlaneReplicas } = topology
  // EKS Auto Mode and AKS Automatic run Karpenter. Source: karpenter.sh/docs/concepts/disruption.
  const canPlatformRunKarpenter = cluster.platform === 'eks' || cluster.platform === 'aks'
  if (controlPlaneReplicas === 1 && canPlatformRunKarpenter) {
    return t`Karpenter may evict a single pod to consolidate nodes, which interrupts the API.`
  }
  if (store === 'embedded-etcd') return describeQuorum(controlPlaneReplicas)
  return store === 'sqlite' ? t`SQLite supports only one.` : t`One is enough to keep it up.`
}

const replicaRows: readonly FormRow[] = [
  defineCounterRow(
    {
      path: `${statefulSetPath}.highAvailability.replicas`,
      title: 'Control-plane replicas',
      help: 'All replicas serve the API.',
    },
    describeControlPlaneReplicas,
  ),
  defineCounterRow(
    {
      path: `${etcdStatefulSetPath}.highAvailability.replicas`,
      title: 'etcd members',
      help: 'No upgrade can change this later.',
      format: 'positive',
      when: hasEtcdPods,
    },
    (_, { effectiveValues }) => describeQuorum(countComponentReplicas(effectiveValues, 'etcd')),
  ),
  defineCounterRow({
    path: `${corednsPath}.deployment.replicas`,
    title: 'CoreDNS replicas',
    help: 'One is enough to resolve names.',
    when: hasDnsPods,
  }),
  {
    ...toRow(deadMemberSwitch),
    note: () => t`In return, the controllers fail over in 1 minute, not 15 seconds.`,
  },
]

const defineQuantityField = (path: string, title: string, help: string): FieldEntry => ({
  path,
  title,
  help,
  format: 'quantity',
})

const defineResourceRow = (id: string, title: string, path: string, when: ConfigCondition): FormTableRow => ({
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

const resourcesSection: CollapsibleSection = {
  title: 'CPU and memory',
  summarise: (_, { manifests, effectiveValues }) => {
    const { cpu, memory } = computeFootprint(manifests, effectiveValues)
    return manifests.length === 0
      ? ''
      : t`${roundToHundredths(cpu)} CPU and ${roundToHundredths(memory / bytesPerGibibyte)} Gi requested`
  },
  table: {
    rowTitle: 'Component',
    columns: [
      { id: 'cpu', title: 'CPU', note: 'request, limit' },
      { id: 'memory', title: 'Memory', note: 'request, limit' },
    ],
    rows: [
      defineResourceRow('controlPlane', 'Control plane', `${statefulSetPath}.resources`, always),
      defineResourceRow('etcd', 'etcd', `${etcdStatefulSetPath}.resources`, hasEtcdPods),
      defineResourceRow('coredns', 'CoreDNS', `${corednsPath}.deployment.resources`, hasDnsPods),
    ],
  },
  entries: [
    defineQuantityField(
      `${statefulSetPath}.resources.requests.ephemeral-storage`,
      'Ephemeral storage request',
      'If too low, the pod is evicted when the disk fills up.',
    ),
    defineQuantityField(
      `${statefulSetPath}.resources.limits.ephemeral-storage`,
      'Ephemeral storage limit',
      'The pod is evicted if it exceeds this limit.',
    ),
  ],
}

/** Holds if the chart's own setting for a disruption budget is on. Other budgets are host manifests. */
const usesChartBudget = whenSettingIsTrue(`${chartBudgetPath}.enabled`)

/** Returns null if the chart's budget allows one unavailable pod, as usual. */
function describeOwnThreshold(values: JsonObject): string | null {
  const readThreshold = (key: string) =>
    toNonEmptyTextOr(getDottedValue(values, `${chartBudgetPath}.${key}`), '')
  const minAvailable = readThreshold('minAvailable')
  if (minAvailable !== '') return t`at least ${minAvailable} available`
  const maxUnavailable = readThreshold('maxUnavailable')
  const allowsOnePod = maxUnavailable === '' || maxUnavailable === '1'
  return allowsOnePod ? null : t`at most ${maxUnavailable} unavailable`
}

const budgetsSection: CollapsibleSection = {
  title: 'Pod disruption budgets',
  summarise: (config, view) => {
    // The budgets that the wizard writes as manifests always allow one unavailable pod.
    const threshold = usesChartBudget(config, view) ? describeOwnThreshold(view.effectiveValues) : null
    const text = [describePartialBudgets({ config, view }), threshold].filter(Boolean).join(', ')
    if (text !== '') return text
    return hasDisruptionBudgets(view.effectiveValues) ? t`one pod at a time` : t`none`
  },
  entries: [
    disruptionBudgetsSwitch,
    {
      path: `${chartBudgetPath}.maxUnavailable`,
      title: 'Maximum unavailable',
      help: 'Use 1. A value of 0 blocks every drain.',
      example: '1',
      when: usesChartBudget,
    },
    {
      path: `${chartBudgetPath}.minAvailable`,
      title: 'Minimum available',
      help: 'Keep it below the replica count, or drains are blocked.',
      example: '2',
      when: usesChartBudget,
    },
    {
      path: `${chartBudgetPath}.unhealthyPodEvictionPolicy`,
      title: 'Evict unhealthy pods',
      help: 'Always: a crashing pod does not block a drain.',
      options: ['', 'IfHealthyBudget', 'AlwaysAllow'],
      optionLabels: { '': 'within budget', IfHealthyBudget: 'within budget', AlwaysAllow: 'always' },
      when: usesChartBudget,
    },
  ],
}

const hostManifestsSection: CollapsibleSection = {
  title: 'Host manifests as YAML',
  summarise: (_, { manifests }) => {
    // This template of the chart renders the host manifests.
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
      isGoTemplateWhen: always,
    },
  ],
}

const dnsSection: CollapsibleSection = {
  title: 'Where CoreDNS runs',
  summarise: (config, view) => {
    if (hasDnsPods(config, view)) return t`in its own pods`
    const isCorednsEnabled = whenSettingIsTrue(`${corednsPath}.enabled`)(config, view)
    return isCorednsEnabled ? t`in the control plane` : t`not deployed`
  },
  entries: [
    { path: `${corednsPath}.enabled`, title: 'CoreDNS', help: 'Resolves names inside the virtual cluster.' },
    {
      path: `${corednsPath}.embedded`,
      title: 'CoreDNS inside the control plane',
      help: 'No separate pods. Needs vCluster Platform.',
      when: whenSettingIsTrue(`${corednsPath}.enabled`),
    },
    {
      path: `${corednsPath}.overwriteConfig`,
      title: 'Custom Corefile',
      help: 'Replaces the default. Keep port 1053, ready and health.',
      when: whenSettingIsTrue(`${corednsPath}.enabled`),
    },
  ],
}

export const highAvailabilityStep: Step = {
  id: 'high-availability',
  groups: [
    { title: 'Failed nodes', customComponent: 'failures' },
    {
      title: 'Zones',
      isTitleHidden: true,
      customComponent: 'zones',
      rows: [{ ...toRow(zoneSwitch), note: describeOwnZoneRules }],
    },
    { title: 'Replicas', rows: replicaRows },
    { title: 'Available nodes', customComponent: 'nodes' },
    {
      title: 'Size',
      isTitleHidden: true,
      when: syncsWorkloadsToHost,
      rows: [{ ...toRow(sizeQuestion), note: (config, view) => describeSize({ config, view }) }],
    },
    {
      title: 'Details',
      isTitleHidden: true,
      collapsibleSections: [
        resourcesSection,
        leaderElectionSection,
        budgetsSection,
        dnsSection,
        alertsSection,
        hostManifestsSection,
      ],
    },
  ],
}
