import { t } from '../../../../i18n/index.ts'
import { isPolicyRendered, policyEnabledPaths } from '../../../cluster/topology/resources/resources.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RawFinding, RuleExample, Fix, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { skipWithPrivateNodes } from '../workloads/skip-with-private-nodes.ts'

// The host cluster is shared with other users. These rules report sync settings that let tenants see or
// affect too much of it, or that defeat the limits of the virtual cluster.

const secretsFromHostEnabledPath = splitDottedPath('sync.fromHost.secrets.enabled')
const secretMappingsPath = splitDottedPath('sync.fromHost.secrets.mappings.byName')
const volumesToHostEnabledPath = splitDottedPath('sync.toHost.persistentVolumes.enabled')
const prioritiesToHostEnabledPath = splitDottedPath('sync.toHost.priorityClasses.enabled')
const prioritiesFromHostPath = splitDottedPath('sync.fromHost.priorityClasses')
const networkPoliciesToHostEnabledPath = splitDottedPath('sync.toHost.networkPolicies.enabled')
const nodesFromHostPath = splitDottedPath('sync.fromHost.nodes')
const nodesFromHostEnabledPath = [...nodesFromHostPath, 'enabled']
const nodeLabelsPath = [...nodesFromHostPath, 'selector', 'labels']
/** Each of these features spreads the workloads over several namespaces of the host cluster. */
const multiNamespaceFeaturePaths = ['sync.toHost.namespaces', 'experimental.multiNamespaceMode'].map(
  splitDottedPath,
)

const syncDocsFolder = 'loft-sh/vcluster-docs configure/vcluster-yaml/sync'

// The examples share these settings.
const enabled = { enabled: true }
const baselinePodSecurity = { policies: { podSecurityStandard: 'baseline' } }
const enabledQuota = { policies: { resourceQuota: enabled } }
const namespaceSyncSettings = { ...enabled, mappings: { byName: { 'team-*': 'host-*' } } }
const multiNamespace = { experimental: { multiNamespaceMode: enabled } }
const poolLabels = { pool: 'a' }

const rules: readonly Rule[] = [
  {
    id: 'host-secrets-of-control-plane',
    severity: 'warning',
    versions: { from: '0.23' },
    hidesSameSettingFindingsOf: ['sync-mapping-name-ignored'],
    title: 'The mapping exposes Secrets of a control plane',
    why: 'A mapping for a whole namespace copies every Secret in it into the virtual cluster, without exceptions.',
    docs: ['loft-sh/vcluster pkg/controllers/resources/secrets/from_host_syncer.go@v0.36.1'],
    check: checkSecretMappings,
    examples: {
      bad: [
        secretMappingExample({ '': 'shared' }),
        secretMappingExample({ '': 'shared/login' }),
        secretMappingExample({ 'team/*': 'shared/*', 'kube-system/*': 'host/*' }),
      ],
      good: [secretMappingExample({ '/login': 'default/login', 'shared/*': 'shared/*' })],
    },
  },
  {
    id: 'volumes-bypass-pod-security',
    severity: 'warning',
    title: 'Synced volumes bypass Pod Security',
    why: 'Pod Security checks pods, not the PersistentVolumes behind them. Volumes from a storage class work without this sync.',
    docs: [`${syncDocsFolder}/to-host/storage/persistent-volumes.mdx`],
    check({ values }) {
      if (!read.isTrue(values, volumesToHostEnabledPath) || !enforcesPodSecurity(values)) return []
      const message = t`Tenants can mount any path of a node through a PersistentVolume with hostPath.`
      return [{ paths: [volumesToHostEnabledPath], message, fix: buildDisableFix(volumesToHostEnabledPath) }]
    },
    examples: {
      bad: [ruleExample.syncToHost({ persistentVolumes: enabled }, baselinePodSecurity)],
      good: [
        ruleExample.syncToHost(
          { persistentVolumes: enabled },
          { policies: { podSecurityStandard: 'privileged' } },
        ),
      ],
    },
  },
  {
    id: 'nodes-writable',
    severity: 'warning',
    title: 'Tenants can modify host nodes',
    why: 'The control plane applies changes to a node in the virtual cluster to the real node.',
    docs: ['loft-sh/vcluster pkg/server/server.go@v0.36.1'],
    check({ values }) {
      const syncBackPath = [...nodesFromHostPath, 'syncBackChanges']
      if (!read.isTrue(values, nodesFromHostEnabledPath) || !read.isTrue(values, syncBackPath)) return []
      const message = t`Tenants can change the labels and taints of nodes, which affects everyone on the host cluster.`
      return [{ paths: [syncBackPath], message, fix: buildDisableFix(syncBackPath) }]
    },
    examples: {
      bad: [nodeSyncExample({ ...enabled, syncBackChanges: true })],
      good: [nodeSyncExample(enabled), nodeSyncExample({ syncBackChanges: true })],
    },
  },
  {
    id: 'priority-over-other-tenants',
    severity: 'warning',
    title: 'Workloads can preempt other pods on the host cluster',
    why: 'Priority classes keep their value on the host cluster, up to one billion. Without synced classes, vCluster removes the priority of each pod.',
    docs: ['loft-sh/vcluster pkg/controllers/resources/priorityclasses/translate.go@v0.36.1'],
    check(context) {
      const syncsPrioritiesToHost = read.isTrue(context.values, prioritiesToHostEnabledPath)
      if (!syncsPrioritiesToHost || !areTenantsRestricted(context)) return []
      const message = t`Tenants can choose a priority that evicts other pods of the host cluster.`
      return [
        { paths: [prioritiesToHostEnabledPath], message, fix: buildDisableFix(prioritiesToHostEnabledPath) },
      ]
    },
    examples: {
      bad: [
        ruleExample.syncToHost({ priorityClasses: enabled }, baselinePodSecurity),
        ruleExample.syncToHost({ priorityClasses: enabled }, enabledQuota),
      ],
      good: [ruleExample.syncToHost({ priorityClasses: enabled })],
    },
  },
  {
    id: 'priority-system-classes',
    severity: 'info',
    versions: { from: '0.21' },
    title: 'Tenants can use the system priority classes',
    why: 'vCluster always accepts system-node-critical and system-cluster-critical, whatever the selector says. A ResourceQuota for these classes in the host cluster can limit their use.',
    docs: ['loft-sh/vcluster pkg/controllers/resources/pods/syncer.go@v0.36.1'],
    check: checkSystemPriorityClasses,
    examples: {
      bad: [
        {
          chart: '0.36',
          ...hostPriorityExample({ selector: { matchLabels: poolLabels } }, baselinePodSecurity),
        },
        hostPriorityExample({}, enabledQuota),
      ],
      good: [hostPriorityExample({}), { overrides: baselinePodSecurity }],
    },
  },
  {
    id: 'policies-miss-synced-namespaces',
    severity: 'warning',
    title: 'Limits do not cover the synced namespaces',
    why: 'The chart creates its quota, LimitRange and network policies only in the namespace of the release.',
    docs: [
      'loft-sh/vcluster chart/templates/resourcequota.yaml@v0.36.1',
      'loft-sh/vcluster-docs security/shared-nodes-hardening.mdx',
    ],
    check(context) {
      const featurePath = findMultiNamespaceFeaturePath(context.values)
      const limitKinds = listLimitKinds(context)
      if (!featurePath || limitKinds.length === 0) return []
      return [
        {
          paths: [[...featurePath, 'enabled']],
          message: t`Workloads in synced namespaces are outside of your limits (${limitKinds.join(', ')}). Create these in each namespace of the host cluster.`,
          fix: fix.toConfirm(t`Keep workloads in one namespace`, editValue.unset(featurePath)),
        },
      ]
    },
    examples: {
      bad: [
        { chart: '0.36', ...ruleExample.syncToHost({ namespaces: namespaceSyncSettings }, enabledQuota) },
        { chart: '0.25', overrides: { ...multiNamespace, policies: { networkPolicy: enabled } } },
      ],
      good: [
        {
          chart: '0.36',
          ...ruleExample.syncToHost({ namespaces: namespaceSyncSettings }, baselinePodSecurity),
        },
        { overrides: enabledQuota },
      ],
    },
  },
  {
    id: 'node-labels-overruled',
    severity: 'warning',
    title: 'The node labels do not limit the visible nodes',
    why: 'selector.all takes precedence over selector.labels, and a pod that already has a node gets no node selector.',
    docs: ['nodes', 'pods'].map(
      (kind) => `loft-sh/vcluster pkg/controllers/resources/${kind}/syncer.go@v0.36.1`,
    ),
    check({ values }) {
      const allNodesPath = [...nodesFromHostPath, 'selector', 'all']
      const showsAllNodes = read.isTrue(values, nodesFromHostEnabledPath) && read.isTrue(values, allNodesPath)
      if (!showsAllNodes || !hasNodeLabels(values)) return []
      return [
        {
          paths: [allNodesPath],
          message: t`All nodes are visible. Pods that name a node, or that the virtual cluster schedules, can run on any of them.`,
          fix: fix.toConfirm(t`Show only nodes with these labels`, editValue.unset(allNodesPath)),
        },
      ]
    },
    examples: {
      bad: [nodeSyncExample({ ...enabled, selector: { all: true, labels: poolLabels } })],
      good: [
        nodeSyncExample({ ...enabled, selector: { labels: poolLabels } }),
        nodeSyncExample({ ...enabled, selector: { all: true } }),
      ],
    },
  },
  {
    // The pool is the set of nodes that `selector.labels` selects. Real nodes are copies of the host
    // cluster's nodes. If nodes are not synced, tenants see only placeholders.
    id: 'node-pool-open',
    severity: 'info',
    title: 'Pods can leave the node pool',
    why: 'A pod that names its node gets no node selector. With real nodes, vCluster accepts only nodes of the pool, and deletes pods that already run elsewhere.',
    docs: ['loft-sh/vcluster pkg/controllers/resources/pods/syncer.go@v0.36.1'],
    check({ values }) {
      if (!hasNodeLabels(values) || read.isTrue(values, nodesFromHostEnabledPath)) return []
      const edits = [
        editValue.set(nodesFromHostEnabledPath, true),
        editValue.set([...nodesFromHostPath, 'clearImageStatus'], true),
      ]
      return [
        {
          paths: [nodeLabelsPath, nodesFromHostEnabledPath],
          message: t`A pod with nodeName can run on any node of the host cluster. Sync real nodes to prevent that; pods outside the pool are then deleted.`,
          fix: fix.toConfirm(t`Sync real nodes`, ...edits),
        },
      ]
    },
    examples: {
      bad: [nodeSyncExample({ selector: { labels: poolLabels } })],
      good: [nodeSyncExample({ ...enabled, selector: { labels: poolLabels } }), {}],
    },
  },
  {
    id: 'tenant-policies-with-namespaces',
    severity: 'error',
    title: 'NetworkPolicies cannot be synced with namespaces',
    why: 'vCluster can translate a NetworkPolicy only if all workloads share one namespace of the host cluster.',
    docs: [
      'loft-sh/vcluster pkg/controllers/resources/networkpolicies/translate.go@v0.36.1',
      `${syncDocsFolder}/to-host/advanced/namespaces.mdx`,
    ],
    check({ values }) {
      const featurePath = findMultiNamespaceFeaturePath(values)
      if (!featurePath || !read.isTrue(values, networkPoliciesToHostEnabledPath)) return []
      return [
        {
          paths: [networkPoliciesToHostEnabledPath, [...featurePath, 'enabled']],
          message: t`NetworkPolicies cannot be synced to several namespaces. The first one that a tenant creates may stop the control plane.`,
          fix: fix.toConfirm(
            t`Stop syncing NetworkPolicies`,
            editValue.set(networkPoliciesToHostEnabledPath, false),
          ),
        },
      ]
    },
    examples: {
      bad: [
        {
          chart: '0.36',
          ...ruleExample.syncToHost({ namespaces: namespaceSyncSettings, networkPolicies: enabled }),
        },
        { chart: '0.20', ...ruleExample.syncToHost({ networkPolicies: enabled }, multiNamespace) },
      ],
      good: [
        ruleExample.syncToHost({ networkPolicies: enabled }),
        { chart: '0.36', ...ruleExample.syncToHost({ namespaces: namespaceSyncSettings }) },
      ],
    },
  },
]

export const sharedHostRules = rules.map(skipWithPrivateNodes)

/**
 * Reports mappings that copy all Secrets of the release's namespace or of kube-system. A mapping has the form
 * `source: target`. The source names Secrets of the host cluster:
 * - `team/*` is every Secret in the namespace `team`.
 * - `/login` is the Secret `login` in the namespace of the release.
 * - The empty source is every Secret in the namespace of the release.
 */
function checkSecretMappings({ values, release }: RuleContext): readonly RawFinding[] {
  if (!read.isTrue(values, secretsFromHostEnabledPath)) return []
  const mappings = read.object(values, secretMappingsPath)
  const findings: RawFinding[] = []
  for (const source of Object.keys(mappings)) {
    const isReleaseNamespace = source === '' || source === `${release.namespace}/*`
    if (!isReleaseNamespace && source !== 'kube-system/*') continue
    const message = isReleaseNamespace
      ? t`Tenants get every Secret in the namespace of the release, including the CA keys, the admin kubeconfig and your values. Map each Secret by name.`
      : t`Tenants get every Secret in kube-system of the host cluster. Map each Secret by name.`
    findings.push({
      paths: [[...secretMappingsPath, source]],
      message,
      fix: buildSecretMappingFix(mappings, source),
    })
  }
  return findings
}

/** Matches a mapping target that names one Secret, such as `shared/login`, but not `shared/*`. */
const singleSecretPattern = /^[^/]+\/(?<secretName>[^/*]+)$/

/**
 * Builds a fix for a mapping that copies a whole namespace. If the source is empty and the target names one
 * Secret, the fix narrows the source: `'': shared/login` becomes `/login: shared/login`. Any other mapping is
 * removed.
 */
function buildSecretMappingFix(mappings: JsonObject, source: string): Fix {
  const target = read.string(mappings, [source])
  const secretName = singleSecretPattern.exec(target)?.groups?.['secretName']
  const edits = [editValue.unset([...secretMappingsPath, source])]
  if (source === '' && secretName !== undefined) {
    edits.push(editValue.set([...secretMappingsPath, `/${secretName}`], target))
    return fix.toConfirm(t`Sync only ${secretName}`, ...edits)
  }
  // The control plane exits if the sync is enabled without a mapping.
  const isLastMapping = Object.keys(mappings).length === 1
  if (isLastMapping) edits.push(editValue.set(secretsFromHostEnabledPath, false))
  return fix.toConfirm(t`Remove this entry`, ...edits)
}

/**
 * Reports that tenants get the system priority classes. This matters only if the user limits the synced
 * classes with a selector, or restricts tenants in another way.
 */
function checkSystemPriorityClasses(context: RuleContext): readonly RawFinding[] {
  const { values } = context
  const enabledPath = [...prioritiesFromHostPath, 'enabled']
  if (!read.isTrue(values, enabledPath)) return []
  const selectorPath = [...prioritiesFromHostPath, 'selector']
  const hasSelector =
    Object.keys(read.object(values, [...selectorPath, 'matchLabels'])).length > 0 ||
    read.list(values, [...selectorPath, 'matchExpressions']).length > 0
  const hasRestrictions = areTenantsRestricted(context)
  if (!hasSelector && !hasRestrictions) return []

  const paths = [hasSelector ? selectorPath : enabledPath]
  const message = t`A pod of class system-node-critical can evict other pods of the host cluster, and no selector prevents that.`
  const stopSyncFix = fix.toConfirm(t`Stop syncing these classes`, editValue.unset(prioritiesFromHostPath))
  // A user who restricts tenants and also sets a selector probably expects the selector to keep tenants from
  // the system classes. That mistake deserves a warning.
  if (hasSelector && hasRestrictions) return [{ paths, severity: 'warning', message, fix: stopSyncFix }]
  return [{ paths, message, fix: stopSyncFix }]
}

/**
 * Checks whether the values restrict tenants, which shows that they are not fully trusted. A LimitRange alone
 * does not show that, because it mainly provides default requests and limits.
 */
function areTenantsRestricted(context: RuleContext): boolean {
  return enforcesPodSecurity(context.values) || listLimitKinds(context).some((kind) => kind !== 'LimitRange')
}

function enforcesPodSecurity(values: JsonObject): boolean {
  const level = read.string(values, splitDottedPath('policies.podSecurityStandard'))
  return level === 'baseline' || level === 'restricted'
}

/** Lists the kinds of limiting objects that the chart creates in the namespace of the release. */
function listLimitKinds(context: RuleContext): readonly string[] {
  const kinds: string[] = []
  if (isPolicyRendered(context, policyEnabledPaths.resourceQuota)) kinds.push('ResourceQuota')
  if (isPolicyRendered(context, policyEnabledPaths.limitRange)) kinds.push('LimitRange')
  if (read.isTrue(context.values, splitDottedPath('policies.networkPolicy.enabled')))
    kinds.push('NetworkPolicy')
  return kinds
}

export function findMultiNamespaceFeaturePath(values: JsonObject): Path | undefined {
  return multiNamespaceFeaturePaths.find((featurePath) => read.isTrue(values, [...featurePath, 'enabled']))
}

/** Checks whether labels select the nodes of the host cluster that tenants may use. */
function hasNodeLabels(values: JsonObject): boolean {
  return Object.keys(read.object(values, nodeLabelsPath)).length > 0
}

function buildDisableFix(path: Path): Fix {
  return fix.toConfirm(t`Disable it`, editValue.set(path, false))
}

function secretMappingExample(mappings: JsonObject): RuleExample {
  return {
    release: { namespace: 'team' },
    ...ruleExample.syncFromHost({ secrets: { ...enabled, mappings: { byName: mappings } } }),
  }
}

function nodeSyncExample(settings: JsonObject): RuleExample {
  return ruleExample.syncFromHost({ nodes: settings })
}

function hostPriorityExample(settings: JsonObject, otherOverrides: JsonObject = {}): RuleExample {
  return ruleExample.syncFromHost({ priorityClasses: { ...enabled, ...settings } }, otherOverrides)
}
