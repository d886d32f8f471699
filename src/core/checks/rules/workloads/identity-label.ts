import { t } from '../../../../i18n/index.ts'
import { mayUseCloudIdentity } from '../../../cluster/topology/cloud-use.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { editList, fix } from '../../engine/fixes.ts'
import type { RuleExample, Rule } from '../../engine/rule.ts'

// AKS gives a workload identity only to pods with a certain label. This rule warns that vCluster 0.20 renames
// that label when it syncs pods to the host cluster.

const syncLabelsPath = splitDottedPath('experimental.syncSettings.syncLabels')
const identityLabelKey = 'azure.workload.identity/use'

export const identityLabelRule: Rule = {
  id: 'identity-label-rewritten',
  severity: 'warning',
  versions: { to: '0.20' },
  title: 'Pods get no workload identity on AKS',
  why: 'AKS gives an identity only to pods with a certain label. vCluster 0.20 renames all labels of synced pods, except those in syncLabels.',
  docs: ['loft-sh/vcluster pkg/util/translate/single_namespace.go@v0.20.0'],
  check(context) {
    const { values, cluster } = context
    if (cluster.platform !== 'aks' || !mayUseCloudIdentity(values)) return []
    // In the multi-namespace mode, vCluster does not rename labels.
    const isMultiNamespace = read.isTrue(values, splitDottedPath('experimental.multiNamespaceMode.enabled'))
    if (isMultiNamespace) return []
    const syncLabels = read.list(values, syncLabelsPath)
    const keepsLabel =
      syncLabels.includes(identityLabelKey) || syncLabels.includes('azure.workload.identity/*')
    if (keepsLabel) return []
    return [
      {
        paths: [splitDottedPath('sync.toHost.serviceAccounts.enabled'), syncLabelsPath],
        message: t`vCluster 0.20 renames the pod label ${identityLabelKey}, so AKS ignores it.`,
        fix: fix.toConfirm(t`Keep the label`, editList.append(context, syncLabelsPath, identityLabelKey)),
      },
    ]
  },
  examples: {
    bad: [aksExample(), aksExample({ syncLabels: ['team'] })],
    good: [
      aksExample({ syncLabels: [identityLabelKey] }),
      aksExample({ syncLabels: ['azure.workload.identity/*'] }),
      { ...aksExample(), cluster: { platform: 'eks' } },
    ],
  },
}

/** Builds an example on AKS that syncs service accounts, as a workload identity requires. */
function aksExample(syncSettings?: { readonly syncLabels: readonly string[] }): RuleExample {
  const sync = { toHost: { serviceAccounts: { enabled: true } } }
  const overrides = syncSettings ? { sync, experimental: { syncSettings } } : { sync }
  return { cluster: { platform: 'aks' }, overrides }
}
