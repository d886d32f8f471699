import { asMap, resolveDeploymentMode, type DerivedView } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import {
  allOf,
  always,
  beforeVersion,
  buildSetOrUnsetEdit,
  sinceVersion,
  getDottedValue,
} from '../../form/conditions.ts'
import { defineField, syncsWorkloadsToHost } from '../../form/field.ts'
import { buildNamespacesLens, networkPolicyPath } from './network.ts'
import { computeControlPlaneShare, buildQuotaAmountLens, quotaAmountsPath, type QuotaKey } from './quota.ts'
import {
  hasLimits,
  hasNetworkIsolation,
  hasQuota,
  limitRangePath,
  limitsSwitch,
  networkSwitch,
  podSecurityPath,
  quotaSwitch,
  readPodSecurityLevel,
} from './policies.ts'
import type { ConfigCondition, FieldEntry, FormRow, QuestionEntry, Step } from '../../form/step.ts'
import { whenInValuesFile, type SwitchEntry } from '../../form/switch.ts'
import { internetSwitch, kubeletSwitch, tokenSwitch } from './hardening.ts'
import { isolationFolds } from './folds.ts'
import { nodeSwitch } from '../workloads/features.ts'
import type { Config } from '../../../core/config.ts'

// The form of the Isolation step, which restricts tenants: quota, default limits, Pod Security, network
// isolation and a node pool.

/**
 * Returns the condition for showing a policy. With private nodes, a policy affects only the control plane, so
 * it is shown only while it is on.
 */
const showPolicyIfRelevant =
  (isPolicyOn: ConfigCondition): ConfigCondition =>
  (config, view) =>
    syncsWorkloadsToHost(config, view) || (resolveDeploymentMode(config) === null && isPolicyOn(config, view))

/** Builds a row with a switch, and the fields that are shown side by side while it is on. */
const buildPolicyRow = (entry: SwitchEntry, more: readonly FieldEntry[]): FormRow => ({
  title: entry.title,
  when: showPolicyIfRelevant(entry.isActive),
  entries: [entry],
  followUpEntries: more.map((extraField) => ({
    ...extraField,
    when: allOf(entry.isActive, extraField.when ?? always),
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
  when: (_, { effective }) => (asMap(getDottedValue(effective, quotaAmountsPath))[key] ?? null) !== null,
})

const bytesPerGi = 2 ** 30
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
    const share = computeControlPlaneShare({ config, view })
    const cpu = roundToTenths(share.get('requests.cpu') ?? 0)
    const memory = roundToTenths((share.get('requests.memory') ?? 0) / bytesPerGi)
    return t`The control plane uses ${cpu} CPU, ${memory} Gi and ${share.get('count/pods') ?? 0} pods of this quota.`
  },
}

const defineDefaultLimitField = (key: string, title: string): FieldEntry => ({
  path: `${limitRangePath}.${key}`,
  title,
  help: '',
  format: 'quantity',
})

const limitsRow = buildPolicyRow(limitsSwitch, [
  defineDefaultLimitField('defaultRequest.cpu', 'Default CPU request'),
  defineDefaultLimitField('default.cpu', 'Default CPU limit'),
  defineDefaultLimitField('defaultRequest.memory', 'Default memory request'),
  defineDefaultLimitField('default.memory', 'Default memory limit'),
])

const getLimitsNote = (config: Config, view: DerivedView): string | null =>
  hasLimits(config, view)
    ? t`A container that requests more than a default limit must set its own limit.`
    : null

const levelNotes = {
  none: () => t`Privileged pods can take over a node.`,
  baseline: () => t`No privileged pods, no host paths.`,
  restricted: () =>
    t`Pods must run as non-root, drop all capabilities and set seccomp. Many charts need changes for that.`,
}

export const securityQuestion: QuestionEntry = {
  questionId: 'pod-security',
  paths: [podSecurityPath],
  title: 'Pod Security level',
  help: '',
  answers: () => [
    { value: '', title: t`None` },
    { value: 'privileged', title: 'Privileged', isUserDefined: true },
    { value: 'baseline', title: 'Baseline' },
    { value: 'restricted', title: 'Restricted' },
  ],
  read: ({ view }) => {
    const level = getDottedValue(view.effective, podSecurityPath) ?? ''
    return level === '' || level === 'privileged' ? level : readPodSecurityLevel(view)
  },
  applyAnswer: (_, level) => [buildSetOrUnsetEdit(podSecurityPath, level || undefined)],
}

const podSecurityRow: FormRow = {
  title: 'Pod Security level',
  note: (_, view) => levelNotes[readPodSecurityLevel(view) ?? 'none'](),
  entries: [securityQuestion],
}

const defineAllowToField = (key: string, when: ConfigCondition): FieldEntry => ({
  ...defineField(
    `${networkPolicyPath}.${key}`,
    'Allow to',
    'Host namespaces, separated by commas.',
    'databases',
    when,
  ),
  lens: buildNamespacesLens('to'),
})

const networkRow = buildPolicyRow(networkSwitch, [
  {
    path: `${networkPolicyPath}.workload.ingress`,
    title: 'Allow from',
    help: 'Host namespaces, separated by commas.',
    example: 'ingress-nginx',
    lens: buildNamespacesLens('from'),
    when: syncsWorkloadsToHost,
  },
  defineAllowToField('workload.egress', allOf(syncsWorkloadsToHost, sinceVersion('0.31'))),
  defineAllowToField('extraWorkloadRules', allOf(syncsWorkloadsToHost, beforeVersion('0.31'))),
])

const getNetworkNote = (config: Config, view: DerivedView): string =>
  sinceVersion('0.31')(config, view)
    ? t`The host’s CNI must enforce it.`
    : t`Before vCluster 0.31, only for outgoing traffic.`

/** Explains what fails and what stays reachable while internet access is off. */
function getInternetNote(config: Config, view: DerivedView): string | null {
  if (internetSwitch.isActive(config, view)) return null
  if (beforeVersion('0.31')(config, view))
    return t`Without it, downloads and cloud APIs fail. Before vCluster 0.31, port 53 stays open to every address.`
  const { platform } = config.cluster
  if (platform === 'aks')
    return t`Without it, downloads and cloud APIs fail. Port 53 stays open to every address, because Cilium cannot select LocalDNS by its address.`
  return platform === 'eks' || platform === 'gke'
    ? t`Without it, downloads and cloud APIs fail. Port 53 stays open to private addresses, because that of the resolver depends on the cluster.`
    : t`Without it, downloads and cloud APIs fail. Nodes still pull images, and public names still resolve.`
}

const buildSwitchRow = (entry: SwitchEntry, note: NonNullable<FormRow['note']>): FormRow => ({
  title: entry.title,
  when: entry.when ?? syncsWorkloadsToHost,
  entries: [entry],
  note,
})

const hardeningRows: readonly FormRow[] = [
  buildSwitchRow(internetSwitch, getInternetNote),
  buildSwitchRow(kubeletSwitch, (config, view) =>
    kubeletSwitch.isActive(config, view)
      ? null
      : t`Without it, a tenant’s own Prometheus or metrics server cannot scrape nodes. For kubectl top, turn on Metrics in Workloads.`,
  ),
  buildSwitchRow(tokenSwitch, (config, view) =>
    tokenSwitch.isActive(config, view) && hasQuota(config, view)
      ? t`Each pod uses one Secret of the quota.`
      : null,
  ),
]

const poolLabelsPath = 'sync.fromHost.nodes.selector.labels'
const poolTolerationsPath = 'sync.toHost.pods.enforceTolerations'

const nodePoolRow: FormRow = {
  title: 'Node pool',
  when: syncsWorkloadsToHost,
  note: (config, view) =>
    nodeSwitch.isActive(config, view) ? null : t`Without real nodes, a pod can name any other node.`,
  entries: [
    defineField(
      poolLabelsPath,
      'Node pool',
      'Tenant pods are scheduled on nodes with these labels.',
      'pool: team-a',
    ),
  ],
  followUpEntries: [
    defineField(
      poolTolerationsPath,
      'Enforced tolerations',
      'Added to every pod, to tolerate the pool’s taints.',
      '- pool=team-a:NoSchedule',
    ),
  ],
}

export const isolationStep: Step = {
  id: 'isolation',
  groups: [
    {
      title: 'Harden shared nodes',
      isTitleHidden: true,
      customComponent: 'hardening',
      when: syncsWorkloadsToHost,
    },
    {
      title: 'Limits',
      isTitleHidden: true,
      rows: [
        quotaRow,
        { ...limitsRow, note: getLimitsNote },
        podSecurityRow,
        { ...networkRow, note: getNetworkNote },
        ...hardeningRows,
        nodePoolRow,
      ],
      collapsibleSections: isolationFolds,
    },
  ],
}

/** Names the enabled policies for the list of steps: `Quota, baseline, network`. */
export function summariseIsolation(view: DerivedView, config: Config): string {
  const onHost = syncsWorkloadsToHost(config, view)
  const policyNames: string[] = []
  if (onHost && hasQuota(config, view)) policyNames.push(t`quota`)
  else if (onHost && hasLimits(config, view)) policyNames.push(t`default limits`)
  const podSecurityLevel = readPodSecurityLevel(view)
  if (podSecurityLevel) policyNames.push(podSecurityLevel)
  if (onHost && hasNetworkIsolation(config, view)) {
    policyNames.push(t`network`)
    if (!internetSwitch.isActive(config, view)) policyNames.push(t`no internet`)
  }
  if (onHost && whenInValuesFile(poolLabelsPath)(config, view)) policyNames.push(t`node pool`)
  const text = policyNames.join(', ')
  return text === '' ? t`None` : text.charAt(0).toUpperCase() + text.slice(1)
}
