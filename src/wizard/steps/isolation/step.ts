import {
  asMap,
  isMinorAtLeast,
  resolveDeploymentMode,
  type FormView,
  type Config,
  describePrivilegedLevel,
  bytesPerGibibyte,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import {
  allOf,
  always,
  beforeVersion,
  buildSetOrUnsetEdit,
  sinceVersion,
  getDottedValue,
} from '../../form/conditions.ts'
import { syncsWorkloadsToHost } from '../../form/field.ts'
import { buildNamespacesLens } from './namespace-rules.ts'
import { networkPolicyPath } from './network.ts'
import { computeOwnQuotaUsage, buildQuotaAmountLens, quotaAmountsPath, type QuotaKey } from './quota.ts'
import {
  hasLimitRangePolicy,
  hasNetworkIsolation,
  hasQuota,
  limitRangePath,
  limitRangeSwitch,
  networkIsolationSwitch,
  podSecurityPath,
  quotaSwitch,
  readPodSecurityLevel,
} from './policies.ts'
import type { ConfigCondition, FieldEntry, FormRow, QuestionEntry, Step } from '../../form/step.ts'
import { whenInValuesFile, type SwitchEntry } from '../../form/switch.ts'
import { internetAccessSwitch, kubeletMetricsSwitch, tokensInSecretsSwitch } from './hardening.ts'
import { isolationPolicySections } from './policy-sections.ts'
import { syncRealNodesSwitch } from '../workloads/features.ts'
import { describeSmallerQuota } from '../high-availability/size-texts.ts'
import { whenSyncedOrSet } from '../../form/synced-workloads.ts'
import { isLevelOnlyForCoredns } from '../pods/non-root.ts'

// The form of the Isolation step, which restricts tenants: quota, default limits, Pod Security, network
// isolation and a node pool.

/** Builds the row of a policy: its switch, and the fields that are shown side by side while that is on. */
const buildPolicyRow = (policySwitch: SwitchEntry, fields: readonly FieldEntry[]): FormRow => ({
  title: policySwitch.title,
  when: (config, view) => {
    if (syncsWorkloadsToHost(config, view)) return true
    // Without synced workloads, the virtual cluster either has no host cluster, or uses private nodes. With
    // private nodes, a policy affects only the control plane, so the row is shown only while the policy is
    // on.
    const hasHostCluster = resolveDeploymentMode(config) === null
    return hasHostCluster && policySwitch.isActive(config, view)
  },
  entries: [policySwitch],
  followUpEntries: fields.map((field) => ({
    ...field,
    when: allOf(policySwitch.isActive, field.when ?? always),
  })),
  hasInlineFollowUps: true,
})

const defineQuotaField = (key: QuotaKey, title: string, format: 'quantity' | 'natural'): FieldEntry => ({
  path: quotaAmountsPath,
  title,
  help: '',
  format,
  lens: buildQuotaAmountLens(key),
  // Hide an amount that was removed with null: an empty field would suggest that the chart default applies.
  when: (_, { effectiveValues }) => {
    const amount = asMap(getDottedValue(effectiveValues, quotaAmountsPath))[key]
    return amount !== undefined && amount !== null
  },
})

const roundToTenths = (value: number): number => Math.round(value * 10) / 10

const quotaRow: FormRow = {
  ...buildPolicyRow(quotaSwitch, [
    defineQuotaField('requests.cpu', 'CPU', 'quantity'),
    defineQuotaField('requests.memory', 'Memory', 'quantity'),
    defineQuotaField('requests.storage', 'Storage', 'quantity'),
    defineQuotaField('count/pods', 'Pods', 'natural'),
    defineQuotaField('services.loadbalancers', 'Load balancers', 'natural'),
  ]),
  note: (config, view) => {
    if (!hasQuota(config, view) || view.manifests.length === 0) return null
    const controlPlaneUsage = computeOwnQuotaUsage({ config, view })
    const cpu = roundToTenths(controlPlaneUsage.get('requests.cpu') ?? 0)
    const memory = roundToTenths((controlPlaneUsage.get('requests.memory') ?? 0) / bytesPerGibibyte)
    const podCount = controlPlaneUsage.get('count/pods') ?? 0
    const usageText = t`The control plane uses ${cpu} CPU, ${memory} Gi and ${podCount} pods of this quota.`
    return [usageText, describeSmallerQuota({ config, view })].filter(Boolean).join(' ')
  },
}

const defineDefaultLimitField = (key: string, title: string): FieldEntry => ({
  path: `${limitRangePath}.${key}`,
  title,
  help: '',
  format: 'quantity',
})

const limitRangeRow: FormRow = {
  ...buildPolicyRow(limitRangeSwitch, [
    defineDefaultLimitField('defaultRequest.cpu', 'Default CPU request'),
    defineDefaultLimitField('default.cpu', 'Default CPU limit'),
    defineDefaultLimitField('defaultRequest.memory', 'Default memory request'),
    defineDefaultLimitField('default.memory', 'Default memory limit'),
  ]),
  note: (config, view) =>
    hasLimitRangePolicy(config, view)
      ? t`A container that requests more than a default limit must set its own limit.`
      : null,
}

/** The answer "None", which leaves the Pod Security level unset. */
const unsetLevelAnswer = ''

const notesByPodSecurityLevel = {
  unrestricted: () => t`Privileged pods can take over a node.`,
  baseline: () => t`No privileged pods, no host paths.`,
  restricted: () =>
    t`Pods must run as non-root, drop all capabilities and set seccomp. Many charts need changes for that.`,
}

export const podSecurityQuestion: QuestionEntry = {
  questionId: 'pod-security',
  paths: [podSecurityPath],
  title: 'Pod Security level',
  help: '',
  answers: () => [
    { value: unsetLevelAnswer, title: t`None` },
    // "Privileged" restricts no more than "None". `isUserDefined` hides this answer unless the values use it.
    { value: 'privileged', title: 'Privileged', isUserDefined: true },
    { value: 'baseline', title: 'Baseline' },
    { value: 'restricted', title: 'Restricted' },
  ],
  read: ({ config, view }) => {
    if (isLevelOnlyForCoredns({ config, view })) return unsetLevelAnswer
    const level = getDottedValue(view.effectiveValues, podSecurityPath) ?? unsetLevelAnswer
    const isOfferedLevel =
      level === unsetLevelAnswer || level === 'privileged' || level === 'baseline' || level === 'restricted'
    // An invalid level, such as a typo, selects no answer.
    return isOfferedLevel ? level : null
  },
  applyAnswer: (_, level) => [
    buildSetOrUnsetEdit(podSecurityPath, level === unsetLevelAnswer ? undefined : level),
  ],
}

const podSecurityRow: FormRow = {
  title: 'Pod Security level',
  note: (config, view) =>
    isLevelOnlyForCoredns({ config, view })
      ? describePrivilegedLevel()
      : notesByPodSecurityLevel[readPodSecurityLevel(view) ?? 'unrestricted'](),
  entries: [podSecurityQuestion],
}

const defineAllowToField = (key: string, when: ConfigCondition): FieldEntry => ({
  path: `${networkPolicyPath}.${key}`,
  title: 'Allow to',
  help: 'Host namespaces, separated by commas.',
  example: 'databases',
  when,
  lens: buildNamespacesLens('to'),
})

const networkRow: FormRow = {
  ...buildPolicyRow(networkIsolationSwitch, [
    {
      path: `${networkPolicyPath}.workload.ingress`,
      title: 'Allow from',
      help: 'Host namespaces, separated by commas.',
      example: 'ingress-nginx',
      lens: buildNamespacesLens('from'),
      when: syncsWorkloadsToHost,
    },
    // The setting for the egress rules of workloads was renamed in chart 0.31, so only one of these fields is
    // shown.
    defineAllowToField('workload.egress', allOf(syncsWorkloadsToHost, sinceVersion('0.31'))),
    defineAllowToField('extraWorkloadRules', allOf(syncsWorkloadsToHost, beforeVersion('0.31'))),
  ]),
  note: ({ chart }) =>
    isMinorAtLeast(chart, '0.31')
      ? t`The host’s CNI must enforce it.`
      : t`Before vCluster 0.31, only for outgoing traffic.`,
}

/** Explains what fails and what stays reachable while internet access is off. */
function getInternetNote(config: Config, view: FormView): string | null {
  if (internetAccessSwitch.isActive(config, view)) return null
  if (!isMinorAtLeast(config.chart, '0.31'))
    return t`Without it, downloads and cloud APIs fail. Before vCluster 0.31, port 53 stays open to every address.`
  const { platform } = config.cluster
  if (platform === 'aks')
    return t`Without it, downloads and cloud APIs fail. Port 53 stays open to every address, because Cilium cannot select LocalDNS by its address.`
  return platform === 'eks' || platform === 'gke'
    ? t`Without it, downloads and cloud APIs fail. DNS (port 53) stays open to all private addresses, because the DNS server’s address differs between clusters.`
    : t`Without it, downloads and cloud APIs fail. Nodes still pull images, and public names still resolve.`
}

const buildSwitchRow = (rowSwitch: SwitchEntry, note: NonNullable<FormRow['note']>): FormRow => ({
  title: rowSwitch.title,
  when: rowSwitch.when ?? whenSyncedOrSet(rowSwitch.paths),
  entries: [rowSwitch],
  note,
})

const sharedNodeSwitchRows: readonly FormRow[] = [
  buildSwitchRow(internetAccessSwitch, getInternetNote),
  buildSwitchRow(kubeletMetricsSwitch, (config, view) =>
    kubeletMetricsSwitch.isActive(config, view)
      ? null
      : t`Without it, a tenant’s own Prometheus or metrics server cannot scrape nodes. For kubectl top, turn on Metrics in Workloads.`,
  ),
  buildSwitchRow(tokensInSecretsSwitch, (config, view) =>
    tokensInSecretsSwitch.isActive(config, view) && hasQuota(config, view)
      ? t`Each pod uses one Secret of the quota.`
      : null,
  ),
]

const poolLabelsPath = 'sync.fromHost.nodes.selector.labels'
const poolTolerationsPath = 'sync.toHost.pods.enforceTolerations'

const nodePoolRow: FormRow = {
  title: 'Node pool',
  when: whenSyncedOrSet([poolLabelsPath, poolTolerationsPath]),
  note: (config, view) => {
    const syncsRealNodes = syncRealNodesSwitch.isActive(config, view)
    return syncsRealNodes
      ? null
      : t`A tenant can leave this pool by setting nodeName. To prevent that, sync real nodes in Workloads.`
  },
  entries: [
    {
      path: poolLabelsPath,
      title: 'Node pool',
      help: 'Tenant pods are scheduled on nodes with these labels.',
      example: 'pool: team-a',
    },
  ],
  followUpEntries: [
    {
      path: poolTolerationsPath,
      title: 'Enforced tolerations',
      help: 'Added to every pod, to tolerate the pool’s taints.',
      example: '- pool=team-a:NoSchedule',
    },
  ],
}

export const isolationStep: Step = {
  id: 'isolation',
  groups: [
    // The custom component of this group is one switch that sets all the rows below to their strict values.
    {
      title: 'Harden shared nodes',
      isTitleHidden: true,
      customComponent: 'hardening',
      when: syncsWorkloadsToHost,
    },
    {
      title: 'Limits',
      isTitleHidden: true,
      rows: [quotaRow, limitRangeRow, podSecurityRow, networkRow, ...sharedNodeSwitchRows, nodePoolRow],
      collapsibleSections: isolationPolicySections,
    },
  ],
}

/** Names the enabled policies for the list of steps: `Quota, baseline, network`. */
export function summariseIsolation(view: FormView, config: Config): string {
  const syncsToHost = syncsWorkloadsToHost(config, view)
  const policyNames: string[] = []
  // A quota normally brings the default limits with it, so the limits are named only if there is no quota.
  if (syncsToHost && hasQuota(config, view)) policyNames.push(t`quota`)
  else if (syncsToHost && hasLimitRangePolicy(config, view)) policyNames.push(t`default limits`)
  const podSecurityLevel = readPodSecurityLevel(view)
  if (podSecurityLevel) policyNames.push(podSecurityLevel)
  if (syncsToHost && hasNetworkIsolation(config, view)) {
    policyNames.push(t`network`)
    if (!internetAccessSwitch.isActive(config, view)) policyNames.push(t`no internet`)
  }
  const hasNodePool = whenInValuesFile(poolLabelsPath)
  if (syncsToHost && hasNodePool(config, view)) policyNames.push(t`node pool`)
  const text = policyNames.join(', ')
  return text === '' ? t`None` : text.charAt(0).toUpperCase() + text.slice(1)
}
