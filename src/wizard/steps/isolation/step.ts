import { asMap, type Config, deploymentModeOf, type View } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { allOf, always, before, editAt, since, valueAt } from '../../form/conditions.ts'
import { field, isSyncing } from '../../form/field.ts'
import { namespacesLens, networkPolicy } from './network.ts'
import { ownShare, quotaAmount, quotaAmounts, type QuotaKey } from './quota.ts'
import {
  hasLimits,
  hasNetworkIsolation,
  hasQuota,
  limitsPolicy,
  limitsSwitch,
  networkSwitch,
  podSecurity,
  quotaSwitch,
  securityLevel,
} from './policies.ts'
import type { ConfigTest, FieldEntry, FieldSet, QuestionEntry, Step } from '../../form/step.ts'
import { isInFile, type SwitchEntry } from '../../form/switch.ts'
import { internetSwitch, kubeletSwitch, tokenSwitch } from './hardening.ts'
import { morePolicies } from './folds.ts'
import { nodeSwitch } from '../workloads/features.ts'

/** Whether to show a policy. With private nodes, it affects only the control plane, so it is shown only while it is on. */
const applies =
  (isOn: ConfigTest): ConfigTest =>
  (config, view) =>
    isSyncing(config, view) || (deploymentModeOf(config) === null && isOn(config, view))

/** A switch, and the fields that are shown beside each other while it is on. */
const policyRow = (entry: SwitchEntry, more: readonly FieldEntry[]): FieldSet => ({
  title: entry.title,
  when: applies(entry.isActive),
  entries: [entry],
  more: more.map((one) => ({ ...one, when: allOf(entry.isActive, one.when ?? always) })),
  isInline: true,
})

const amount = (key: QuotaKey, title: string, format: 'quantity' | 'natural'): FieldEntry => ({
  path: quotaAmounts,
  title,
  help: '',
  format,
  lens: quotaAmount(key),
  // Hide an amount that was removed with null: an empty field would suggest that the chart default applies.
  when: (_, { effective }) => (asMap(valueAt(effective, quotaAmounts))[key] ?? null) !== null,
})

const rounded = (value: number): number => Math.round(value * 10) / 10

const quota: FieldSet = {
  ...policyRow(quotaSwitch, [
    amount('requests.cpu', 'CPU', 'quantity'),
    amount('requests.memory', 'Memory', 'quantity'),
    amount('requests.storage', 'Storage', 'quantity'),
    amount('count/pods', 'Pods', 'natural'),
    amount('services.loadbalancers', 'Load balancers', 'natural'),
  ]),
  note: (config, view) => {
    if (!hasQuota(config, view) || view.manifests.length === 0) return null
    const share = ownShare({ config, view })
    const cpu = rounded(share.get('requests.cpu') ?? 0)
    const memory = rounded((share.get('requests.memory') ?? 0) / 2 ** 30)
    return t`The control plane uses ${cpu} CPU, ${memory} Gi and ${share.get('count/pods') ?? 0} pods of this quota.`
  },
}

const preset = (key: string, title: string): FieldEntry => ({
  path: `${limitsPolicy}.${key}`,
  title,
  help: '',
  format: 'quantity',
})

const limits = policyRow(limitsSwitch, [
  preset('defaultRequest.cpu', 'Default CPU request'),
  preset('default.cpu', 'Default CPU limit'),
  preset('defaultRequest.memory', 'Default memory request'),
  preset('default.memory', 'Default memory limit'),
])

const limitsNote = (config: Config, view: View): string | null =>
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
  choice: 'pod-security',
  paths: [podSecurity],
  title: 'Pod Security level',
  help: '',
  answers: () => [
    { value: '', title: t`None` },
    { value: 'privileged', title: 'Privileged', isOwn: true },
    { value: 'baseline', title: 'Baseline' },
    { value: 'restricted', title: 'Restricted' },
  ],
  read: ({ view }) => {
    const level = valueAt(view.effective, podSecurity) ?? ''
    return level === '' || level === 'privileged' ? level : securityLevel(view)
  },
  write: (_, level) => [editAt(podSecurity, level || undefined)],
}

const security: FieldSet = {
  title: 'Pod Security level',
  note: (_, view) => levelNotes[securityLevel(view) ?? 'none'](),
  entries: [securityQuestion],
}

const allowTo = (key: string, when: ConfigTest): FieldEntry => ({
  ...field(`${networkPolicy}.${key}`, 'Allow to', 'Host namespaces, separated by commas.', 'databases', when),
  lens: namespacesLens('to'),
})

const network = policyRow(networkSwitch, [
  {
    path: `${networkPolicy}.workload.ingress`,
    title: 'Allow from',
    help: 'Host namespaces, separated by commas.',
    example: 'ingress-nginx',
    lens: namespacesLens('from'),
    when: isSyncing,
  },
  allowTo('workload.egress', allOf(isSyncing, since('0.31'))),
  allowTo('extraWorkloadRules', allOf(isSyncing, before('0.31'))),
])

const networkNote = (config: Config, view: View): string =>
  since('0.31')(config, view)
    ? t`The host’s CNI must enforce it.`
    : t`Before vCluster 0.31, only for outgoing traffic.`

/** Explains what fails and what stays reachable while internet access is off. */
function internetNote(config: Config, view: View): string | null {
  if (internetSwitch.isActive(config, view)) return null
  if (before('0.31')(config, view))
    return t`Without it, downloads and cloud APIs fail. Before vCluster 0.31, port 53 stays open to every address.`
  const { platform } = config.cluster
  if (platform === 'aks')
    return t`Without it, downloads and cloud APIs fail. Port 53 stays open to every address, because Cilium cannot select LocalDNS by its address.`
  return platform === 'eks' || platform === 'gke'
    ? t`Without it, downloads and cloud APIs fail. Port 53 stays open to private addresses, because that of the resolver depends on the cluster.`
    : t`Without it, downloads and cloud APIs fail. Nodes still pull images, and public names still resolve.`
}

const switchRow = (entry: SwitchEntry, note: NonNullable<FieldSet['note']>): FieldSet => ({
  title: entry.title,
  when: entry.when ?? isSyncing,
  entries: [entry],
  note,
})

const hardening: readonly FieldSet[] = [
  switchRow(internetSwitch, internetNote),
  switchRow(kubeletSwitch, (config, view) =>
    kubeletSwitch.isActive(config, view)
      ? null
      : t`Without it, a tenant’s own Prometheus or metrics server cannot scrape nodes. For kubectl top, turn on Metrics in Workloads.`,
  ),
  switchRow(tokenSwitch, (config, view) =>
    tokenSwitch.isActive(config, view) && hasQuota(config, view)
      ? t`Each pod uses one Secret of the quota.`
      : null,
  ),
]

const poolLabels = 'sync.fromHost.nodes.selector.labels'
const poolTolerations = 'sync.toHost.pods.enforceTolerations'

const pool: FieldSet = {
  title: 'Node pool',
  when: isSyncing,
  note: (config, view) =>
    nodeSwitch.isActive(config, view) ? null : t`Without real nodes, a pod can name any other node.`,
  entries: [
    field(poolLabels, 'Node pool', 'Tenant pods are scheduled on nodes with these labels.', 'pool: team-a'),
  ],
  more: [
    field(
      poolTolerations,
      'Enforced tolerations',
      'Added to every pod, to tolerate the pool’s taints.',
      '- pool=team-a:NoSchedule',
    ),
  ],
}

export const isolationStep: Step = {
  id: 'isolation',
  groups: [
    { title: 'Harden shared nodes', isPlain: true, block: 'hardening', when: isSyncing },
    {
      title: 'Limits',
      isPlain: true,
      rows: [
        quota,
        { ...limits, note: limitsNote },
        security,
        { ...network, note: networkNote },
        ...hardening,
        pool,
      ],
      folds: morePolicies,
    },
  ],
}

/** The enabled policies, for the step list: `Quota, baseline, network`. */
export function isolationSummary(view: View, config: Config): string {
  const onHost = isSyncing(config, view)
  const words = [
    onHost && (hasQuota(config, view) ? t`quota` : hasLimits(config, view) && t`default limits`),
    securityLevel(view),
    onHost && hasNetworkIsolation(config, view) && t`network`,
    onHost && hasNetworkIsolation(config, view) && !internetSwitch.isActive(config, view) && t`no internet`,
    onHost && isInFile(poolLabels)(config, view) && t`node pool`,
  ]
    .filter(Boolean)
    .join(', ')
  return words === '' ? t`None` : words.charAt(0).toUpperCase() + words.slice(1)
}
