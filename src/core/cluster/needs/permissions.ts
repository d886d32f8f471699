import { t } from '../../../i18n/index.ts'
import type { Manifest } from '../../chart/render/chart.ts'
import { findControlPlaneWorkload } from '../topology/workloads.ts'
import type { Release } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import { formatCommandText } from '../../text/shell/command.ts'
import { splitDottedPath, read, unsetAtPath } from '../../text/values/tree.ts'
import type { HostCheck } from './check.ts'

// If the values turn off the chart's Role or ClusterRole, the user must give the control plane its
// permissions in the host cluster. This file builds the checks for that.

const clusterRoleEnabledPath = splitDottedPath('rbac.clusterRole.enabled')

/**
 * Whether the control plane needs a ClusterRole that the values disable. Only the chart knows for which
 * settings it creates one.
 * @param render returns the objects for other overrides
 */
export const lacksClusterRole = (
  { effective, overrides }: { readonly effective: JsonObject; readonly overrides: JsonObject },
  render: (overrides: JsonObject) => readonly JsonObject[],
): boolean =>
  read.switchAsString(effective, clusterRoleEnabledPath) === 'false' &&
  render(unsetAtPath(overrides, clusterRoleEnabledPath)).some(({ kind }) => kind === 'ClusterRole')

interface RenderedRbac {
  readonly manifests: readonly Manifest[]
  readonly effective: JsonObject
  readonly lacksClusterRole?: boolean
}

/**
 * The bindings that the user must create, because the values disable those of the chart. The commands list
 * the service accounts of all bindings. `kubectl auth can-i` would mislead before an upgrade, because it
 * still sees the bindings that the upgrade deletes.
 */
export function listRbacBindingChecks(rendered: RenderedRbac, { namespace }: Release): readonly HostCheck[] {
  const { manifests, effective } = rendered
  const account = read.scalarAsString(findControlPlaneWorkload(manifests)?.podSpec, ['serviceAccountName'])
  if (account === '') return []
  // The user may create the binding among their own manifests in the values.
  const hasUserBinding = (kind: string): boolean =>
    manifests.some(
      ({ source, object }) =>
        source === 'templates/manifests.yaml' &&
        object?.['kind'] === kind &&
        read
          .objectList(object, ['subjects'])
          .some((subject) => read.scalarAsString(subject, ['name']) === account),
    )
  const hasRole = read.switchAsString(effective, ['rbac', 'role', 'enabled']) !== 'false'
  const checks: HostCheck[] = []
  if (!hasRole && !hasUserBinding('RoleBinding'))
    checks.push({
      id: `rolebinding/${account}`,
      requiredObject: { kind: 'RoleBinding', namespace, name: '', subject: account },
      title: t`A RoleBinding of your own gives the service account ${account} its permissions in ${namespace}`,
      command: formatCommandText(
        'kubectl get',
        'rolebindings',
        ['--output', 'wide'],
        ['--namespace', namespace],
      ),
    })
  if (rendered.lacksClusterRole === true && !hasUserBinding('ClusterRoleBinding'))
    checks.push({
      id: `clusterrolebinding/${account}`,
      requiredObject: { kind: 'ClusterRoleBinding', namespace: null, name: '', subject: account },
      title: t`A ClusterRoleBinding of your own gives the service account ${account} its permissions`,
      command: formatCommandText('kubectl get', 'clusterrolebindings', ['--output', 'wide']),
    })
  return checks
}
