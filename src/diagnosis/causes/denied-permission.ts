import type { Manifest } from '../../core/chart/render/chart.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { read } from '../../core/text/values/tree.ts'

// An API server's "forbidden" error names the permission that it denies. This file checks whether the RBAC
// roles that the chart renders for the user's values have that permission.

/**
 * Matches `User "system:serviceaccount:team-a:vc-team-a" cannot list resource "pods" in API group "" in the
 * namespace "shop"`. Logs may escape the quotes.
 */
const denialPattern = new RegExp(
  [
    // The control plane's account can have any name, but `vc-workload-` is that of the workloads.
    /User \\*"system:serviceaccount:(?<accountNamespace>[\w-]{1,63}):(?!vc-workload-)[\w.-]{1,253}\\*"/,
    /cannot (?<verb>\w{1,20}) resource \\*"(?<resource>[\w./-]{1,253})\\*"/,
    /in API group \\*"(?<apiGroup>[\w.-]{0,253})\\*"/,
    /(?:at the cluster scope|in the namespace \\*"(?<objectNamespace>[\w-]{1,63}))/,
  ]
    .map(({ source }) => source)
    .join(' '),
)

/** Matches the chart's templates for the Role and the ClusterRole of the control plane. */
const roleTemplatePattern = /^templates\/(?:cluster)?role\.yaml$/

/**
 * Checks whether the rendered roles of the control plane have the permission that an error line denies; null
 * if that is unknown.
 */
export function doRolesGrantDeniedPermission(
  manifests: readonly Manifest[],
  errorLine: string,
): boolean | null {
  const denial = denialPattern.exec(errorLine)?.groups
  if (!denial || manifests.length === 0) return null
  const { accountNamespace, verb, resource, apiGroup, objectNamespace } = denial
  const rules = listApplicableRules(manifests, {
    isInControlPlaneNamespace: objectNamespace === accountNamespace,
  })
  const grantingRules = rules.filter(
    (rule) =>
      ruleAllows(rule, 'verbs', verb) &&
      ruleAllows(rule, 'apiGroups', apiGroup) &&
      ruleAllows(rule, 'resources', resource),
  )
  if (grantingRules.length === 0) return false
  // A rule with `resourceNames` applies only to the named objects, which may not include the denied one.
  const isGrantedForAllNames = grantingRules.some((rule) => read.list(rule, ['resourceNames']).length === 0)
  return isGrantedForAllNames ? true : null
}

/** The ClusterRole applies everywhere, and the Role only in the namespace of the control plane. */
function listApplicableRules(
  manifests: readonly Manifest[],
  { isInControlPlaneNamespace }: { readonly isInControlPlaneNamespace: boolean },
): readonly JsonObject[] {
  const rules: JsonObject[] = []
  for (const { source, object } of manifests) {
    if (!object || !roleTemplatePattern.test(source)) continue
    const isApplicable = object['kind'] === 'ClusterRole' || isInControlPlaneNamespace
    if (isApplicable) rules.push(...read.objectList(object, ['rules']))
  }
  return rules
}

function ruleAllows(rule: JsonObject, listName: string, value: string | undefined): boolean {
  return read.list(rule, [listName]).some((item) => item === value || item === '*')
}
