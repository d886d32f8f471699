import { t } from '../../../../i18n/index.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { formatPath, getAtPath, splitDottedPath, read, unsetAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { buildAddHostManifestEdit, editValue, fix } from '../../engine/fixes.ts'

// These rules check that the control plane has the permissions (RBAC) that it needs in the host cluster. They
// render the chart with its own Role and ClusterRole, and compare that with what the user's values grant. A
// "section" is the path `rbac.role` or `rbac.clusterRole`.

const sections = [splitDottedPath('rbac.role'), splitDottedPath('rbac.clusterRole')]
const clusterRoleTemplate = 'loft-sh/vcluster chart/templates/clusterrole.yaml@v0.36.1'
const roleTemplate = 'loft-sh/vcluster chart/templates/role.yaml@v0.36.1'
const coreApiGroup = ''
const maxListedResources = 5

/** People who name a service account usually bind it themselves. */
const hasCustomServiceAccount = ({ values }: RuleContext): boolean =>
  read.string(values, splitDottedPath('controlPlane.advanced.serviceAccount.name')) !== ''

/** A rule of a Role or ClusterRole. */
interface Grant {
  readonly rule: JsonObject
  /** The namespace of a Role; null for a ClusterRole. */
  readonly namespace: string | null
}

/** Lists the rules of all Roles and ClusterRoles that the chart renders with these overrides. */
const renderGrants = ({ renderObjectsForOverrides }: RuleContext, overrides: JsonObject): readonly Grant[] =>
  (renderObjectsForOverrides?.(overrides) ?? []).flatMap((object) => {
    const kind = read.string(object, ['kind'])
    if (kind !== 'Role' && kind !== 'ClusterRole') return []
    const namespace = kind === 'Role' ? read.string(object, ['metadata', 'namespace']) : null
    return read.objectList(object, ['rules']).map((rule) => ({ rule, namespace }))
  })

const readStrings = (rule: JsonObject, key: string): readonly string[] =>
  read.list(rule, [key]).filter((item) => typeof item === 'string')

const ruleIncludes = (rule: JsonObject, key: string, value: string): boolean =>
  readStrings(rule, key).some((item) => item === '*' || item === value)

/**
 * Checks whether a grant allows a verb on a resource. Rules that are limited to certain names count as well.
 */
const grantAllows = (grant: Grant, namespace: string | null, group: string, resource: string, verb: string) =>
  (grant.namespace === null || grant.namespace === namespace) &&
  ruleIncludes(grant.rule, 'apiGroups', group) &&
  ruleIncludes(grant.rule, 'resources', resource) &&
  ruleIncludes(grant.rule, 'verbs', verb)

/**
 * Lists the rules that the chart's own Role or ClusterRole would have, but that these overrides do not grant.
 */
function findMissingRules(context: RuleContext, section: Path, overrides: JsonObject): readonly JsonObject[] {
  // The cluster-wide rules of the chart defaults count as granted: they are only for volume snapshots, and
  // nothing else needs them.
  const grants = [
    ...renderGrants(context, overrides),
    ...renderGrants(context, {}).filter(({ namespace }) => namespace === null),
  ]
  // Without these two settings, the chart renders its own rules.
  const overridesWithChartRules = unsetAtPath(unsetAtPath(overrides, [...section, 'enabled']), [
    ...section,
    'overwriteRules',
  ])
  return renderGrants(context, overridesWithChartRules).flatMap(({ rule, namespace }) =>
    readStrings(rule, 'apiGroups').flatMap((group) =>
      readStrings(rule, 'resources').flatMap((resource) => {
        const verbs = readStrings(rule, 'verbs').filter(
          (verb) => !grants.some((grant) => grantAllows(grant, namespace, group, resource, verb)),
        )
        return verbs.length === 0 ? [] : [{ ...rule, apiGroups: [group], resources: [resource], verbs }]
      }),
    ),
  )
}

function formatResourceNames(rules: readonly JsonObject[]): string {
  const names = [...new Set(rules.flatMap((rule) => readStrings(rule, 'resources')))]
  return names.length > maxListedResources
    ? t`${names.slice(0, maxListedResources).join(', ')} and more`
    : names.join(', ')
}

/**
 * Finds the user's settings that need the missing rules: without such a setting, fewer rules would be
 * missing.
 */
function findSettingsNeedingRules(
  context: RuleContext,
  section: Path,
  missingRules: readonly JsonObject[],
): readonly Path[] {
  const { overrides } = context
  const groups = ['sync.fromHost', 'sync.toHost', 'integrations', 'networking', 'controlPlane.distro.k8s']
  const candidates = groups
    .map(splitDottedPath)
    .flatMap((group) => Object.keys(read.object(overrides, group)).map((key) => [...group, key]))
  return candidates.filter(
    (path) => findMissingRules(context, section, unsetAtPath(overrides, path)).length < missingRules.length,
  )
}

const isDisabled = ({ values }: RuleContext, section: Path): boolean =>
  read.switchAsString(values, [...section, 'enabled']) === 'false'

const rbacExample = (rbac: JsonObject, otherOverrides: JsonObject = {}): RuleExample => ({
  overrides: { rbac, ...otherOverrides },
})
const nodeSync = { sync: { fromHost: { nodes: { enabled: true } } } }
const replicatedService = {
  networking: { replicateServices: { fromHost: [{ from: 'a/db', to: 'default/db' }] } },
}
const configMapsOnly = [{ apiGroups: [''], resources: ['configmaps'], verbs: ['*'] }]
const allPermissions = [{ apiGroups: ['*'], resources: ['*'], verbs: ['*'] }]

/** Permissions of the control plane on the host cluster. */
export const permissionRules: readonly Rule[] = [
  {
    id: 'permissions-off',
    severity: 'warning',
    title: 'The control plane lacks permissions',
    why: 'With the Role or ClusterRole disabled, you must create it and its binding yourself. Until then, the control plane cannot sync these resources, and may not start.',
    docs: [clusterRoleTemplate, roleTemplate, 'loft-sh/vcluster issue 951'],
    check: (context) =>
      sections
        .filter((section) => isDisabled(context, section))
        .flatMap((section) => {
          const missingRules = findMissingRules(context, section, context.overrides)
          if (missingRules.length === 0) return []
          const isCluster = section.includes('clusterRole')
          const causes = isCluster ? findSettingsNeedingRules(context, section, missingRules) : []
          const kind = isCluster ? 'ClusterRole' : 'Role'
          const resources = formatResourceNames(missingRules)
          const enabledPath = [...section, 'enabled']
          return [
            {
              paths: [enabledPath, ...causes],
              // Every control plane needs the Role, so a user who disables it must be creating it elsewhere.
              ...((!isCluster || hasCustomServiceAccount(context)) && { severity: 'info' as const }),
              message:
                causes.length > 0
                  ? t`Without the ${kind}, the control plane has no access to ${resources} for ${causes.map(formatPath).join(', ')}.`
                  : t`Without the ${kind}, the control plane has no access to ${resources}.`,
              fix: fix.toConfirm(t`Create the ${kind}`, editValue.unset(enabledPath)),
            },
          ]
        }),
    examples: {
      bad: [
        rbacExample({ clusterRole: { enabled: false } }, nodeSync),
        rbacExample({ clusterRole: { enabled: false } }, replicatedService),
        rbacExample({ role: { enabled: false } }),
      ],
      good: [{}, rbacExample({ clusterRole: { enabled: false } }), rbacExample({}, nodeSync)],
    },
  },
  {
    id: 'permissions-overwritten',
    severity: 'warning',
    title: 'Your rules grant fewer permissions than needed',
    why: 'overwriteRules replaces all rules of the chart, including those for features that you enable later. Use extraRules to add permissions.',
    docs: [roleTemplate, clusterRoleTemplate, 'loft-sh/vcluster issue 2550'],
    check: (context) =>
      sections
        .map((section) => [...section, 'overwriteRules'])
        .flatMap((path) => {
          const rules = read.list(context.values, path)
          const section = path.slice(0, -1)
          if (rules.length === 0 || isDisabled(context, section)) return []
          const missingRules = findMissingRules(context, section, context.overrides)
          if (missingRules.length === 0) return []
          return [
            {
              paths: [path],
              message: t`${formatPath(path)} does not grant all permissions of the control plane for ${formatResourceNames(missingRules)}.`,
              fix: fix.toConfirm(t`Add the missing rules`, editValue.set(path, [...rules, ...missingRules])),
            },
          ]
        }),
    examples: {
      bad: [
        rbacExample({ role: { overwriteRules: configMapsOnly } }),
        rbacExample({ clusterRole: { overwriteRules: configMapsOnly } }, nodeSync),
      ],
      good: [
        {},
        rbacExample({ role: { overwriteRules: allPermissions } }),
        rbacExample({ clusterRole: { overwriteRules: configMapsOnly } }),
      ],
    },
  },
  {
    id: 'export-secret-access',
    // Such a Role is not part of the values, so we cannot tell whether it is missing.
    severity: 'info',
    title: 'No permission to write the kubeconfig Secret',
    why: 'The Role of the chart covers only the namespace of the release. The control plane needs a Role in each other namespace to which it exports a kubeconfig.',
    docs: ['loft-sh/vcluster-docs manage/accessing-vcluster.mdx'],
    check(context) {
      const { values, release } = context
      const otherNamespacePaths = listSecretNamespacePaths(values).filter(
        (path) => !['', release.namespace].includes(read.string(values, path)),
      )
      // Only a render shows the permissions.
      if (otherNamespacePaths.length === 0 || !context.renderObjectsForOverrides) return []
      const grants = renderGrants(context, context.overrides)
      const forbiddenPaths = otherNamespacePaths.filter(
        (path) =>
          !grants.some((grant) =>
            grantAllows(grant, read.string(values, path), coreApiGroup, 'secrets', 'create'),
          ),
      )
      return forbiddenPaths.map((path) => {
        const namespace = read.string(values, path)
        return {
          paths: [path],
          message: t`The control plane may not write Secrets in the namespace ${namespace}: grant it with a Role there.`,
          fix: fix.toConfirm(
            t`Create a Role in ${namespace}`,
            buildAddHostManifestEdit(values, buildSecretRoleManifest(namespace)),
          ),
        }
      })
    },
    examples: {
      bad: [
        ruleExample.exportKubeConfig({ secret: { name: 'team-a', namespace: 'argocd' } }),
        {
          chart: '0.36',
          ...ruleExample.exportKubeConfig({ additionalSecrets: [{ name: 'team-a', namespace: 'argocd' }] }),
        },
      ],
      good: [
        {},
        ruleExample.exportKubeConfig({ secret: { name: 'team-a' } }),
        {
          release: { namespace: 'argocd' },
          ...ruleExample.exportKubeConfig({ secret: { name: 'team-a', namespace: 'argocd' } }),
        },
        {
          overrides: {
            exportKubeConfig: { secret: { name: 'team-a', namespace: 'argocd' } },
            rbac: {
              clusterRole: {
                extraRules: [{ apiGroups: [''], resources: ['secrets'], verbs: ['create', 'get', 'update'] }],
              },
            },
          },
        },
      ],
    },
  },
]

/** Lists the paths of the namespace settings of all exported kubeconfig Secrets. */
function listSecretNamespacePaths(values: JsonObject): readonly Path[] {
  const additionalSecretsPath = splitDottedPath('exportKubeConfig.additionalSecrets')
  return [
    splitDottedPath('exportKubeConfig.secret.namespace'),
    ...read
      .list(values, additionalSecretsPath)
      .map((_, index) => [...additionalSecretsPath, String(index), 'namespace']),
  ].filter((path) => typeof getAtPath(values, path) === 'string')
}

const buildSecretRoleManifest = (namespace: string): string => `apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: vc-{{ .Release.Name }}-kubeconfig
  namespace: ${namespace}
rules:
  - apiGroups: [""]
    resources: ["secrets"]
    verbs: ["create", "delete", "get", "list", "patch", "update", "watch"]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: vc-{{ .Release.Name }}-kubeconfig
  namespace: ${namespace}
subjects:
  - kind: ServiceAccount
    name: vc-{{ .Release.Name }}
    namespace: {{ .Release.Namespace }}
roleRef:
  kind: Role
  name: vc-{{ .Release.Name }}-kubeconfig
  apiGroup: rbac.authorization.k8s.io
`
