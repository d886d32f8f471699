import type { ObjectMeta } from 'kubernetes-types/meta/v1'
import type { ClusterRole, Role, ClusterRoleBinding, RoleBinding } from 'kubernetes-types/rbac/v1'
import { isTruthyInGo } from '../../../text/go/print.ts'
import type { TemplateContext, Template } from '../context.ts'
import { emulateUnquotedValue } from './helm-idioms.ts'
import { buildRbacMetadata, rbacNames, buildControlPlaneSubject } from './rbac.ts'
import { collectPolicyRules } from './shared-rules.ts'

// The Role and RoleBinding that give vCluster's control plane its permissions in its namespace, ported from
// the Helm chart. If the virtual cluster spans several namespaces of the host cluster, they become a
// ClusterRole and a ClusterRoleBinding.

/** Ports templates/role.yaml. */
export const roleTemplate: Template = (context) => {
  if (!isTruthyInGo(context.getValue('rbac.role.enabled'))) return []
  const isClusterWide = context.versionSpecific.spansNamespaces(context)
  const role = {
    kind: isClusterWide ? 'ClusterRole' : 'Role',
    apiVersion: 'rbac.authorization.k8s.io/v1',
    metadata: buildMetadata(context, isClusterWide),
    rules: collectPolicyRules(context, 'rbac.role.overwriteRules', context.versionSpecific.roleRules),
  } satisfies Role | ClusterRole
  return [role]
}

/** Ports templates/rolebinding.yaml. */
export const roleBindingTemplate: Template = (context) => {
  if (!isTruthyInGo(context.getValue('rbac.role.enabled'))) return []
  const isClusterWide = context.versionSpecific.spansNamespaces(context)
  const binding = {
    kind: isClusterWide ? 'ClusterRoleBinding' : 'RoleBinding',
    apiVersion: 'rbac.authorization.k8s.io/v1',
    metadata: buildMetadata(context, isClusterWide),
    subjects: [buildControlPlaneSubject(context)],
    roleRef: {
      kind: isClusterWide ? 'ClusterRole' : 'Role',
      name: emulateUnquotedValue(formatRoleName(context, isClusterWide)),
      apiGroup: 'rbac.authorization.k8s.io',
    },
  } satisfies RoleBinding | ClusterRoleBinding
  return [binding]
}

/** The role and its binding have the same metadata. */
function buildMetadata(context: TemplateContext, isClusterWide: boolean): ObjectMeta {
  const namespace = isClusterWide ? undefined : context.release.namespace
  return buildRbacMetadata(context, formatRoleName(context, isClusterWide), namespace)
}

function formatRoleName(context: TemplateContext, isClusterWide: boolean): string {
  return isClusterWide ? rbacNames.multiNamespaceRole(context) : `vc-${context.release.name}`
}
