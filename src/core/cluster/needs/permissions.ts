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

/** A RoleBinding or ClusterRoleBinding may have any name, which a check expresses with an empty one. */
const anyName = ''

interface RenderedRbac {
  readonly manifests: readonly Manifest[]
  readonly effectiveValues: JsonObject
  /** Whether the control plane needs a ClusterRole that the values disable. */
  readonly lacksClusterRole?: boolean
}

/**
 * Lists a check for each binding that the user must create, because the values disable the chart's binding.
 *
 * Each check has a `kubectl get` command that shows the existing bindings with their service accounts.
 * `kubectl auth can-i` would mislead before an upgrade, because it still sees the bindings that the upgrade
 * deletes.
 */
export function listRbacBindingChecks(rendered: RenderedRbac, { namespace }: Release): readonly HostCheck[] {
  const { manifests, effectiveValues } = rendered
  const serviceAccount = read.scalarAsString(findControlPlaneWorkload(manifests)?.podSpec, [
    'serviceAccountName',
  ])
  if (serviceAccount === '') return []
  const checks: HostCheck[] = []
  const isRoleDisabled = read.switchAsString(effectiveValues, ['rbac', 'role', 'enabled']) === 'false'
  if (isRoleDisabled && !hasUserBinding(manifests, 'RoleBinding', serviceAccount)) {
    checks.push(buildRoleBindingCheck(serviceAccount, namespace))
  }
  const lacksClusterRole = rendered.lacksClusterRole === true
  if (lacksClusterRole && !hasUserBinding(manifests, 'ClusterRoleBinding', serviceAccount)) {
    checks.push(buildClusterRoleBindingCheck(serviceAccount))
  }
  return checks
}

/**
 * Whether the control plane needs a ClusterRole that the values disable. Only the chart knows for which
 * settings it creates one, so the chart is rendered again without the override that disables it.
 */
export function needsDisabledClusterRole(
  { effectiveValues, overrides }: { readonly effectiveValues: JsonObject; readonly overrides: JsonObject },
  renderObjects: (overrides: JsonObject) => readonly JsonObject[],
  namespace: string,
): boolean {
  const isDisabled = read.switchAsString(effectiveValues, clusterRoleEnabledPath) === 'false'
  if (!isDisabled) return false
  const objectsByDefault = renderObjects(
    unsetAtPath(omitLocalMappings(overrides, namespace), clusterRoleEnabledPath),
  )
  return objectsByDefault.some(({ kind }) => kind === 'ClusterRole')
}

/**
 * Removes the sync of Secrets or ConfigMaps if all come from the release's namespace. The chart renders a
 * ClusterRole for them, but the Role is enough. Source: ConfigureNewLocalManager in loft-sh/vcluster 0.36.1.
 */
export function omitLocalMappings(overrides: JsonObject, namespace: string): JsonObject {
  return ['secrets', 'configMaps'].reduce((remaining, kind) => {
    const path = ['sync', 'fromHost', kind]
    const sources = Object.keys(read.object(overrides, [...path, 'mappings', 'byName']))
    const areAllLocal = sources.every((source) => ['', namespace].includes(source.split('/')[0] ?? ''))
    return sources.length > 0 && areAllLocal ? unsetAtPath(remaining, path) : remaining
  }, overrides)
}

/** Whether the user's own manifests in the values contain a binding for the service account. */
function hasUserBinding(
  manifests: readonly Manifest[],
  bindingKind: string,
  serviceAccount: string,
): boolean {
  return manifests.some(({ source, object }) => {
    // The chart renders the user's own manifests through this template.
    const isUserManifest = source === 'templates/manifests.yaml'
    if (!isUserManifest || object?.['kind'] !== bindingKind) return false
    const subjects = read.objectList(object, ['subjects'])
    return subjects.some((subject) => read.scalarAsString(subject, ['name']) === serviceAccount)
  })
}

function buildRoleBindingCheck(serviceAccount: string, namespace: string): HostCheck {
  return {
    id: `rolebinding/${serviceAccount}`,
    requiredObject: { kind: 'RoleBinding', namespace, name: anyName, subject: serviceAccount },
    title: t`A RoleBinding of your own gives the service account ${serviceAccount} its permissions in ${namespace}`,
    command: formatCommandText(
      'kubectl get',
      'rolebindings',
      ['--output', 'wide'],
      ['--namespace', namespace],
    ),
  }
}

function buildClusterRoleBindingCheck(serviceAccount: string): HostCheck {
  return {
    id: `clusterrolebinding/${serviceAccount}`,
    requiredObject: { kind: 'ClusterRoleBinding', namespace: null, name: anyName, subject: serviceAccount },
    title: t`A ClusterRoleBinding of your own gives the service account ${serviceAccount} its permissions`,
    command: formatCommandText('kubectl get', 'clusterrolebindings', ['--output', 'wide']),
  }
}
