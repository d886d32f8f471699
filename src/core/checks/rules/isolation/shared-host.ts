import { t } from '../../../../i18n/index.ts'
import { isPolicyRendered, policyEnabledPaths } from '../../../cluster/topology/resources.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Fix, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { skipWithPrivateNodes } from '../workloads/synced-only.ts'

// The host cluster is shared with other users. These rules report sync settings that let tenants see or
// affect too much of it, or that defeat the limits of the virtual cluster.

const secretSyncPath = splitDottedPath('sync.fromHost.secrets.enabled')
const secretMappingsPath = splitDottedPath('sync.fromHost.secrets.mappings.byName')
const volumeSyncPath = splitDottedPath('sync.toHost.persistentVolumes.enabled')
const priorityClassSyncPath = splitDottedPath('sync.toHost.priorityClasses.enabled')
const hostPriorityClassesPath = splitDottedPath('sync.fromHost.priorityClasses')
const policySyncPath = splitDottedPath('sync.toHost.networkPolicies.enabled')
const nodeSyncPath = splitDottedPath('sync.fromHost.nodes')
const namespaceSwitches = ['sync.toHost.namespaces.enabled', 'experimental.multiNamespaceMode.enabled'].map(
  splitDottedPath,
)
const syncManual = 'loft-sh/vcluster-docs configure/vcluster-yaml/sync'

const buildDisableFix = (path: Path): Fix => fix.toConfirm(t`Disable it`, editValue.set(path, false))

const enforcesPodSecurity = (values: JsonObject): boolean =>
  ['baseline', 'restricted'].includes(read.string(values, splitDottedPath('policies.podSecurityStandard')))

/** Lists the kinds of limits that the chart creates in the namespace of the release. */
const listLimitKinds = (context: RuleContext): readonly string[] => [
  ...(isPolicyRendered(context, policyEnabledPaths.resourceQuota) ? ['ResourceQuota'] : []),
  ...(isPolicyRendered(context, policyEnabledPaths.limitRange) ? ['LimitRange'] : []),
  ...(read.isTrue(context.values, splitDottedPath('policies.networkPolicy.enabled'))
    ? ['NetworkPolicy']
    : []),
]

/** Checks whether the values restrict tenants, which shows that they are not fully trusted. */
const limitsTenants = (context: RuleContext): boolean =>
  enforcesPodSecurity(context.values) || listLimitKinds(context).some((kind) => kind !== 'LimitRange')

/**
 * Returns the path of the enabled setting that spreads workloads over several namespaces of the host cluster,
 * if any.
 */
const findMultiNamespaceSwitch = (values: JsonObject): Path | undefined =>
  namespaceSwitches.find((path) => read.isTrue(values, path))

/**
 * Builds a fix that narrows a mapping to the one Secret that its target names, or else removes the mapping. A
 * mapping is `source: target`, and the empty source stands for the whole namespace of the release.
 */
function buildNarrowMappingFix(mappings: JsonObject, key: string): Fix {
  const target = read.string(mappings, [key])
  // Takes `login` from `shared/login`, but nothing from `shared/*`.
  const name = /^[^/]+\/([^/*]+)$/.exec(target)?.[1]
  const removeEdit = editValue.unset([...secretMappingsPath, key])
  if (key === '' && name !== undefined)
    return fix.toConfirm(
      t`Sync only ${name}`,
      removeEdit,
      editValue.set([...secretMappingsPath, `/${name}`], target),
    )
  // The control plane exits if the sync has no mapping.
  const disableEdits = Object.keys(mappings).length === 1 ? [editValue.set(secretSyncPath, false)] : []
  return fix.toConfirm(t`Remove this entry`, removeEdit, ...disableEdits)
}

const enabled = { enabled: true }
const secretMappingExample = (map: JsonObject): RuleExample => ({
  release: { namespace: 'team' },
  ...ruleExample.syncFromHost({ secrets: { ...enabled, mappings: { byName: map } } }),
})
const nodeSyncExample = (settings: JsonObject): RuleExample => ruleExample.syncFromHost({ nodes: settings })
const hostPriorityExample = (settings: JsonObject, otherOverrides: JsonObject = {}): RuleExample =>
  ruleExample.syncFromHost({ priorityClasses: { ...enabled, ...settings } }, otherOverrides)
const baselinePolicy = { policies: { podSecurityStandard: 'baseline' } }
const quotaPolicy = { policies: { resourceQuota: enabled } }
const namespaceSync = { ...enabled, mappings: { byName: { 'team-*': 'host-*' } } }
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
    check({ values, release }) {
      const mappings = read.isTrue(values, secretSyncPath) ? read.object(values, secretMappingsPath) : {}
      const releaseNamespaceKeys = ['', `${release.namespace}/*`]
      return Object.keys(mappings)
        .filter((key) => releaseNamespaceKeys.includes(key) || key === 'kube-system/*')
        .map((key) => ({
          paths: [[...secretMappingsPath, key]],
          message: releaseNamespaceKeys.includes(key)
            ? t`Tenants get every Secret in the namespace of the release, including the CA keys, the admin kubeconfig and your values. Map each Secret by name.`
            : t`Tenants get every Secret in kube-system of the host cluster. Map each Secret by name.`,
          fix: buildNarrowMappingFix(mappings, key),
        }))
    },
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
    docs: [`${syncManual}/to-host/storage/persistent-volumes.mdx`],
    check: ({ values }) =>
      read.isTrue(values, volumeSyncPath) && enforcesPodSecurity(values)
        ? [
            {
              paths: [volumeSyncPath],
              message: t`Tenants can mount any path of a node through a PersistentVolume with hostPath.`,
              fix: buildDisableFix(volumeSyncPath),
            },
          ]
        : [],
    examples: {
      bad: [ruleExample.syncToHost({ persistentVolumes: enabled }, baselinePolicy)],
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
      const path = [...nodeSyncPath, 'syncBackChanges']
      if (!read.isTrue(values, [...nodeSyncPath, 'enabled']) || !read.isTrue(values, path)) return []
      const message = t`Tenants can change the labels and taints of nodes, which affects everyone on the host cluster.`
      return [{ paths: [path], message, fix: buildDisableFix(path) }]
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
    check: (context) =>
      read.isTrue(context.values, priorityClassSyncPath) && limitsTenants(context)
        ? [
            {
              paths: [priorityClassSyncPath],
              message: t`Tenants can choose a priority that evicts other pods of the host cluster.`,
              fix: buildDisableFix(priorityClassSyncPath),
            },
          ]
        : [],
    examples: {
      bad: [
        ruleExample.syncToHost({ priorityClasses: enabled }, baselinePolicy),
        ruleExample.syncToHost({ priorityClasses: enabled }, quotaPolicy),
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
    check(context) {
      const { values } = context
      const enabledPath = [...hostPriorityClassesPath, 'enabled']
      const selectorPath = [...hostPriorityClassesPath, 'selector']
      const hasSelector =
        Object.keys(read.object(values, [...selectorPath, 'matchLabels'])).length > 0 ||
        read.list(values, [...selectorPath, 'matchExpressions']).length > 0
      if (!read.isTrue(values, enabledPath) || !(hasSelector || limitsTenants(context))) return []
      return [
        {
          paths: [hasSelector ? selectorPath : enabledPath],
          // A selector together with restricted tenants shows that the user relies on the selector.
          ...(hasSelector && limitsTenants(context) && { severity: 'warning' }),
          message: t`A pod of class system-node-critical can evict other pods of the host cluster, and no selector prevents that.`,
          fix: fix.toConfirm(t`Stop syncing these classes`, editValue.unset(hostPriorityClassesPath)),
        },
      ]
    },
    examples: {
      bad: [
        { chart: '0.36', ...hostPriorityExample({ selector: { matchLabels: poolLabels } }, baselinePolicy) },
        hostPriorityExample({}, quotaPolicy),
      ],
      good: [hostPriorityExample({}), { overrides: baselinePolicy }],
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
      const path = findMultiNamespaceSwitch(context.values)
      const kinds = listLimitKinds(context).join(', ')
      if (!path || kinds === '') return []
      const message = t`Workloads in synced namespaces are outside of your limits (${kinds}). Create these in each namespace of the host cluster.`
      return [
        {
          paths: [path],
          message,
          fix: fix.toConfirm(t`Keep workloads in one namespace`, editValue.unset(path.slice(0, -1))),
        },
      ]
    },
    examples: {
      bad: [
        { chart: '0.36', ...ruleExample.syncToHost({ namespaces: namespaceSync }, quotaPolicy) },
        { chart: '0.25', overrides: { ...multiNamespace, policies: { networkPolicy: enabled } } },
      ],
      good: [
        { chart: '0.36', ...ruleExample.syncToHost({ namespaces: namespaceSync }, baselinePolicy) },
        { overrides: quotaPolicy },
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
      const allNodesPath = [...nodeSyncPath, 'selector', 'all']
      const hasLabels = Object.keys(read.object(values, [...nodeSyncPath, 'selector', 'labels'])).length > 0
      if (
        !hasLabels ||
        !read.isTrue(values, allNodesPath) ||
        !read.isTrue(values, [...nodeSyncPath, 'enabled'])
      )
        return []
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
    id: 'node-pool-open',
    severity: 'info',
    title: 'Pods can leave the node pool',
    why: 'A pod that names its node gets no node selector. With real nodes, vCluster accepts only nodes of the pool, and deletes pods that already run elsewhere.',
    docs: ['loft-sh/vcluster pkg/controllers/resources/pods/syncer.go@v0.36.1'],
    check({ values }) {
      const poolLabelsPath = [...nodeSyncPath, 'selector', 'labels']
      const enabledPath = [...nodeSyncPath, 'enabled']
      if (Object.keys(read.object(values, poolLabelsPath)).length === 0 || read.isTrue(values, enabledPath))
        return []
      const edits = [
        editValue.set(enabledPath, true),
        editValue.set([...nodeSyncPath, 'clearImageStatus'], true),
      ]
      return [
        {
          paths: [poolLabelsPath, enabledPath],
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
      `${syncManual}/to-host/advanced/namespaces.mdx`,
    ],
    check({ values }) {
      const path = findMultiNamespaceSwitch(values)
      if (!path || !read.isTrue(values, policySyncPath)) return []
      return [
        {
          paths: [policySyncPath, path],
          message: t`NetworkPolicies cannot be synced to several namespaces. The first one that a tenant creates may stop the control plane.`,
          fix: fix.toConfirm(t`Stop syncing NetworkPolicies`, editValue.set(policySyncPath, false)),
        },
      ]
    },
    examples: {
      bad: [
        { chart: '0.36', ...ruleExample.syncToHost({ namespaces: namespaceSync, networkPolicies: enabled }) },
        { chart: '0.20', ...ruleExample.syncToHost({ networkPolicies: enabled }, multiNamespace) },
      ],
      good: [
        ruleExample.syncToHost({ networkPolicies: enabled }),
        { chart: '0.36', ...ruleExample.syncToHost({ namespaces: namespaceSync }) },
      ],
    },
  },
]

export const sharedHostRules = rules.map(skipWithPrivateNodes)
