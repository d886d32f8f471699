import { t } from '../../../../i18n/index.ts'
import { listExportNamespaces } from '../../../cluster/needs/kubeconfig-export.ts'
import { formatPath } from '../../../text/values/tree.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import type { Rule } from '../../engine/rule.ts'
import { findMultiNamespaceFeaturePath } from './shared-host.ts'

const sync = { toHost: { namespaces: { enabled: true, mappings: { byName: { 'team-*': 'host-team-*' } } } } }
const secret = { name: 'team-a', namespace: 'argocd' }

export const exportNamespaceSyncRule: Rule = {
  id: 'export-namespace-sync',
  severity: 'warning',
  title: 'An exported kubeconfig may stop namespace sync',
  why: 'The control plane watches all host namespaces only if no exported Secret has a namespace, not even that of the release. This follows from the open-source code; the Pro image may differ.',
  docs: ['loft-sh/vcluster pkg/setup/controller_context.go@v0.36.1'],
  offersOnlyCleanFixes: true,
  check({ values }) {
    const featurePath = findMultiNamespaceFeaturePath(values)
    const targets = listExportNamespaces(values)
    if (!featurePath || targets.length === 0) return []
    const paths = targets.map(({ path }) => path)
    const namespaces = [...new Set(targets.map(({ namespace }) => namespace))].join(', ')
    return [
      {
        paths: [...paths, [...featurePath, 'enabled']],
        message: t`With ${formatPath(featurePath)}, the control plane may watch only ${namespaces}, so workloads in other namespaces may not sync. Export the kubeconfig without a namespace, and copy its Secret.`,
        fix: fix.toConfirm(t`Export without a namespace`, ...paths.map((path) => editValue.unset(path))),
      },
    ]
  },
  examples: {
    bad: [
      { chart: '0.36', overrides: { sync, exportKubeConfig: { additionalSecrets: [secret] } } },
      {
        chart: '0.25',
        release: { namespace: 'argocd' },
        overrides: { experimental: { multiNamespaceMode: { enabled: true } }, exportKubeConfig: { secret } },
      },
    ],
    good: [
      { overrides: { exportKubeConfig: { secret } } },
      { chart: '0.36', overrides: { sync, exportKubeConfig: { additionalSecrets: [{ name: 'team-a' }] } } },
    ],
  },
}
