import type { Release } from '../../config.ts'
import type { Manifest } from '../../chart/render/chart.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import { formatCommandText } from '../../text/shell/command.ts'
import { dumpYamlFragment } from '../../text/values/write-yaml.ts'
import { findControlPlaneWorkload } from '../topology/workloads.ts'
import { type HostCheck, buildClusterObjectCheck } from './check.ts'
import { listGrants, isPermissionGranted, readRbacRuleList } from '../topology/rbac-grants.ts'
import { t } from '../../../i18n/index.ts'
import { parseDnsLabel } from '../../text/formats/names.ts'
import { addAccountToCheckId } from '../topology/cloud-use.ts'

// The control plane watches every namespace to which it exports a kubeconfig, for all kinds that it syncs.
// Without a Role there, it never becomes ready. Source: getLocalCacheOptions in loft-sh/vcluster 0.36.1.

type RbacRule = {
  readonly apiGroups: readonly [string]
  readonly resources: readonly string[]
  readonly verbs: readonly string[]
}

/** A namespace for a kubeconfig, with the setting that names it. */
interface ExportTarget {
  readonly path: Path
  readonly namespace: string
}

export interface MissingExportRole extends ExportTarget {
  readonly rules: readonly RbacRule[]
  readonly check: HostCheck
}

const readVerbs = ['get', 'list', 'watch']
const writeSecretsRule: RbacRule = {
  apiGroups: [''],
  resources: ['secrets'],
  verbs: ['create', 'patch', 'update'],
}
/** These apply if the values turn off the chart's Role, or give it a wildcard. */
const basicResources = [
  'configmaps',
  'secrets',
  'services',
  'pods',
  'persistentvolumeclaims',
  'endpoints',
  'events',
]
/** The chart's Role covers these groups, but nothing in them is synced. A user's Role may lack them. */
const unsyncedGroups = new Set(['apps', 'coordination.k8s.io', 'events.k8s.io'])

export function listExportNamespaces(values: JsonObject): readonly ExportTarget[] {
  const listPath = ['exportKubeConfig', 'additionalSecrets']
  const paths = [
    ['exportKubeConfig', 'secret', 'namespace'],
    ...read.list(values, listPath).map((_, index) => [...listPath, String(index), 'namespace']),
  ]
  // Another rule reports an invalid name.
  return paths
    .map((path) => ({ path, namespace: read.string(values, path) }))
    .filter(({ namespace }) => parseDnsLabel(namespace).ok)
}

/** Lists each namespace once, except that of the release. */
function listExportTargets(values: JsonObject, release: Release): readonly ExportTarget[] {
  const targets = new Map<string, ExportTarget>()
  for (const { path, namespace } of listExportNamespaces(values)) {
    if (namespace !== release.namespace && !targets.has(namespace))
      targets.set(namespace, { path, namespace })
  }
  return [...targets.values()]
}

export function listExportChecks(
  values: JsonObject,
  release: Release,
  manifests: readonly Manifest[],
): readonly HostCheck[] {
  return [
    ...listExportTargets(values, release).map(({ namespace }) =>
      buildClusterObjectCheck('Namespace', namespace),
    ),
    ...listMissingExportRoles(values, release, manifests).map(({ check }) => check),
  ]
}

/** Lists the Roles that the exported kubeconfigs need, and that the release itself does not create. */
export function listMissingExportRoles(
  values: JsonObject,
  release: Release,
  manifests: readonly Manifest[],
): readonly MissingExportRole[] {
  const targets = listExportTargets(values, release)
  if (targets.length === 0 || manifests.length === 0) return []
  const grants = listGrants(manifests.flatMap(({ object }) => (object ? [object] : [])))
  const rules = [...listWatchRules(manifests), writeSecretsRule]
  const isGranted = (namespace: string, { apiGroups: [apiGroup], resources, verbs }: RbacRule): boolean =>
    unsyncedGroups.has(apiGroup) ||
    resources.every((resource) =>
      verbs.every((verb) => isPermissionGranted(grants, { namespace, apiGroup, resource, verb })),
    )
  const account = read.scalarAsString(findControlPlaneWorkload(manifests)?.podSpec, ['serviceAccountName'])
  return targets
    .filter(({ namespace }) => !rules.every((rule) => isGranted(namespace, rule)))
    .map((target) => ({ ...target, rules, check: buildRoleCheck(target.namespace, rules, account, release) }))
}

/** Returns read-only rules for all that the control plane may watch in its own namespace. */
function listWatchRules(manifests: readonly Manifest[]): readonly RbacRule[] {
  const role = manifests.find(({ source }) => source === 'templates/role.yaml')?.object
  const watched = read
    .objectList(role ?? {}, ['rules'])
    .filter((rule) => readRbacRuleList(rule, 'verbs').some((verb) => verb === 'watch' || verb === '*'))
    .flatMap((rule) =>
      readRbacRuleList(rule, 'apiGroups').flatMap((group) =>
        readRbacRuleList(rule, 'resources').map((resource) => ({ group, resource })),
      ),
    )
  const resourcesByGroup = new Map<string, Set<string>>()
  if (!role || watched.some(isCoreWildcard))
    resourcesByGroup.set('', new Set(basicResources)).set('discovery.k8s.io', new Set(['endpointslices']))
  for (const { group, resource } of watched) {
    // "get" on a subresource such as pods/exec would allow far more than reading.
    if (resource.includes('/') || isCoreWildcard({ group, resource })) continue
    resourcesByGroup.set(group, (resourcesByGroup.get(group) ?? new Set<string>()).add(resource))
  }
  return [...resourcesByGroup].map(([group, resources]) => ({
    apiGroups: [group],
    resources: [...resources],
    verbs: readVerbs,
  }))
}

const isCoreWildcard = ({ group, resource }: Readonly<Record<'group' | 'resource', string>>): boolean =>
  resource === '*' && (group === '' || group === '*')

function buildRoleCheck(
  namespace: string,
  rules: readonly RbacRule[],
  account: string,
  release: Release,
): HostCheck {
  const { role, binding } = formatExportRole(
    { namespace, rules },
    {
      name: JSON.stringify(`vc-${release.name}-v-${release.namespace}`),
      account: JSON.stringify(account),
      accountNamespace: JSON.stringify(release.namespace),
    },
  )
  const user = `system:serviceaccount:${release.namespace}:${account}`
  const resourceCount = rules.flatMap(({ resources }) => resources).length
  return {
    // A further synced kind needs a wider Role, and another account a new binding. Both end the confirmation.
    id: addAccountToCheckId(`export-role/${namespace}/${release.namespace}/${resourceCount}`, account),
    requiredObject: { kind: 'Software', namespace: null, name: 'export-role' },
    title: t`The control plane has a Role in ${namespace}`,
    command: formatCommandText('kubectl auth can-i', ['--list'], ['--as', user], ['--namespace', namespace]),
    expectedOutput: t`You should see every resource of the Role below. It lets the control plane read and change all Secrets in ${namespace}.`,
    help: {
      kind: 'manifest',
      title: t`Create the Role`,
      label: t`Copy its manifest`,
      text: `${role}---\n${binding}`,
    },
    ruleId: 'export-secret-access',
  }
}

/** The names are YAML text, so that they can be templates. */
export function formatExportRole(
  { namespace, rules }: Pick<MissingExportRole, 'namespace' | 'rules'>,
  names: { readonly name: string; readonly account: string; readonly accountNamespace: string },
): { readonly role: string; readonly binding: string } {
  const formatHead = (kind: string): string => `apiVersion: rbac.authorization.k8s.io/v1
kind: ${kind}
metadata:
  name: ${names.name}
  ${dumpYamlFragment({ namespace })}`
  const ruleLines = rules.map(
    ({ apiGroups, resources, verbs }) => `  - apiGroups: ${formatList(apiGroups)}
    resources: ${formatList(resources)}
    verbs: ${formatList(verbs)}\n`,
  )
  return {
    role: `${formatHead('Role')}\nrules:\n${ruleLines.join('')}`,
    binding: `${formatHead('RoleBinding')}
subjects:
  - kind: ServiceAccount
    name: ${names.account}
    namespace: ${names.accountNamespace}
roleRef:
  kind: Role
  name: ${names.name}
  apiGroup: rbac.authorization.k8s.io
`,
  }
}

const formatList = (items: readonly string[]): string =>
  `[${items.map((item) => JSON.stringify(item)).join(', ')}]`
