import { t } from '../../../../i18n/index.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { formatPath, getAtPath, splitDottedPath, read, unsetAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RawFinding, RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { buildAddHostManifestEdit, editValue, fix } from '../../engine/fixes.ts'
import {
  findMissingRbacRules,
  isPermissionGranted,
  readRbacRuleList,
  renderRbacGrants,
} from './missing-permissions.ts'

// These rules check that the control plane has the permissions (RBAC) that it needs in the host cluster.

/** The Role or the ClusterRole of the chart, and the path of its settings. */
interface ChartRole {
  readonly kind: 'Role' | 'ClusterRole'
  readonly path: Path
}

const chartRoles: readonly ChartRole[] = [
  { kind: 'Role', path: splitDottedPath('rbac.role') },
  { kind: 'ClusterRole', path: splitDottedPath('rbac.clusterRole') },
]
/** The settings directly below these sections enable features that may need further permissions. */
const featureSections = [
  'sync.fromHost',
  'sync.toHost',
  'integrations',
  'networking',
  'controlPlane.distro.k8s',
]
const serviceAccountNamePath = splitDottedPath('controlPlane.advanced.serviceAccount.name')
const coreApiGroup = ''
const maxListedResources = 5

const clusterRoleTemplateSource = 'loft-sh/vcluster chart/templates/clusterrole.yaml@v0.36.1'
const roleTemplateSource = 'loft-sh/vcluster chart/templates/role.yaml@v0.36.1'

// The examples share these settings.
const nodeSync = { sync: { fromHost: { nodes: { enabled: true } } } }
const replicatedService = {
  networking: { replicateServices: { fromHost: [{ from: 'a/db', to: 'default/db' }] } },
}
const configMapsOnly = [{ apiGroups: [''], resources: ['configmaps'], verbs: ['*'] }]
const allPermissions = [{ apiGroups: ['*'], resources: ['*'], verbs: ['*'] }]

export const permissionRules: readonly Rule[] = [
  {
    id: 'permissions-off',
    severity: 'warning',
    title: 'The control plane lacks permissions',
    why: 'With the Role or ClusterRole disabled, you must create it and its binding yourself. Until then, the control plane cannot sync these resources, and may not start.',
    docs: [clusterRoleTemplateSource, roleTemplateSource, 'loft-sh/vcluster issue 951'],
    check: (context) => chartRoles.flatMap((role) => checkDisabledRole(context, role)),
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
    docs: [roleTemplateSource, clusterRoleTemplateSource, 'loft-sh/vcluster issue 2550'],
    check: (context) => chartRoles.flatMap((role) => checkOverwrittenRole(context, role)),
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
    // The user may have created a Role in the other namespace by other means, which we cannot see.
    severity: 'info',
    title: 'No permission to write the kubeconfig Secret',
    why: 'The Role of the chart covers only the namespace of the release. The control plane needs a Role in each other namespace to which it exports a kubeconfig.',
    docs: ['loft-sh/vcluster-docs manage/accessing-vcluster.mdx'],
    check: checkKubeconfigSecretAccess,
    examples: {
      bad: [
        ruleExample.exportKubeConfig({ secret: { name: 'team-a', namespace: 'argocd' } }),
        {
          chart: '0.36',
          ...ruleExample.exportKubeConfig({ additionalSecrets: [{ name: 'team-a', namespace: 'argocd' }] }),
        },
        {
          overrides: {
            controlPlane: { advanced: { serviceAccount: { name: 'syncer' } } },
            exportKubeConfig: { secret: { name: 'team-a', namespace: 'argocd' } },
          },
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

function checkDisabledRole(context: RuleContext, role: ChartRole): readonly RawFinding[] {
  if (!isRoleDisabled(context, role)) return []
  const missingRbacRules = findMissingRbacRules(context, role.path, context.overrides)
  if (missingRbacRules.length === 0) return []

  // Every control plane needs the Role. Only the ClusterRole is needed because of particular features.
  const featurePaths =
    role.kind === 'ClusterRole' ? findFeaturesLackingAccess(context, role, missingRbacRules.length) : []
  const resources = formatResourceNames(missingRbacRules)
  const message =
    featurePaths.length > 0
      ? t`Without the ${role.kind}, the control plane has no access to ${resources} for ${featurePaths.map(formatPath).join(', ')}.`
      : t`Without the ${role.kind}, the control plane has no access to ${resources}.`
  const enabledPath = [...role.path, 'enabled']
  const paths = [enabledPath, ...featurePaths]
  const enableFix = fix.toConfirm(t`Create the ${role.kind}`, editValue.unset(enabledPath))
  if (isProbablyCreatedElsewhere(context, role)) return [{ paths, severity: 'info', message, fix: enableFix }]
  return [{ paths, message, fix: enableFix }]
}

function isRoleDisabled({ values }: RuleContext, role: ChartRole): boolean {
  return read.switchAsString(values, [...role.path, 'enabled']) === 'false'
}

function isProbablyCreatedElsewhere({ values }: RuleContext, role: ChartRole): boolean {
  // Every control plane needs the Role, so a user who disables it must be creating it elsewhere.
  if (role.kind === 'Role') return true
  // People who name a service account usually bind it themselves.
  return read.string(values, serviceAccountNamePath) !== ''
}

/**
 * Finds the user's settings that need the missing permissions: without such a setting, fewer RBAC rules would
 * be missing.
 */
function findFeaturesLackingAccess(
  context: RuleContext,
  role: ChartRole,
  missingRuleCount: number,
): readonly Path[] {
  const { overrides } = context
  const featurePaths = featureSections
    .map(splitDottedPath)
    .flatMap((section) => Object.keys(read.object(overrides, section)).map((key) => [...section, key]))
  return featurePaths.filter((featurePath) => {
    const overridesWithoutFeature = unsetAtPath(overrides, featurePath)
    return findMissingRbacRules(context, role.path, overridesWithoutFeature).length < missingRuleCount
  })
}

function checkOverwrittenRole(context: RuleContext, role: ChartRole): readonly RawFinding[] {
  const overwritePath = [...role.path, 'overwriteRules']
  const userRbacRules = read.list(context.values, overwritePath)
  if (userRbacRules.length === 0 || isRoleDisabled(context, role)) return []
  const missingRbacRules = findMissingRbacRules(context, role.path, context.overrides)
  if (missingRbacRules.length === 0) return []
  const addRulesEdit = editValue.set(overwritePath, [...userRbacRules, ...missingRbacRules])
  return [
    {
      paths: [overwritePath],
      message: t`${formatPath(overwritePath)} does not grant all permissions of the control plane for ${formatResourceNames(missingRbacRules)}.`,
      fix: fix.toConfirm(t`Add the missing rules`, addRulesEdit),
    },
  ]
}

function formatResourceNames(rbacRules: readonly JsonObject[]): string {
  const names = [...new Set(rbacRules.flatMap((rbacRule) => readRbacRuleList(rbacRule, 'resources')))]
  if (names.length <= maxListedResources) return names.join(', ')
  return t`${names.slice(0, maxListedResources).join(', ')} and more`
}

/**
 * Reports each kubeconfig that is exported to a namespace in which the control plane may not create Secrets.
 */
function checkKubeconfigSecretAccess(context: RuleContext): readonly RawFinding[] {
  const { values, release } = context
  const otherNamespacePaths = listSecretNamespacePaths(values).filter((path) => {
    const namespace = read.string(values, path)
    return namespace !== '' && namespace !== release.namespace
  })
  // Only the rendered objects show the permissions, so the rule is skipped if the chart cannot be rendered.
  if (otherNamespacePaths.length === 0 || !context.renderObjectsForOverrides) return []

  const grants = renderRbacGrants(context, context.overrides)
  const findings: RawFinding[] = []
  for (const path of otherNamespacePaths) {
    const namespace = read.string(values, path)
    const createSecrets = { namespace, apiGroup: coreApiGroup, resource: 'secrets', verb: 'create' }
    if (isPermissionGranted(grants, createSecrets)) continue
    const addRoleEdit = buildAddHostManifestEdit(values, buildSecretRoleManifest(values, namespace))
    findings.push({
      paths: [path],
      message: t`The control plane may not write Secrets in the namespace ${namespace}: grant it with a Role there.`,
      fix: fix.toConfirm(t`Create a Role in ${namespace}`, addRoleEdit),
    })
  }
  return findings
}

/** Lists the paths of the namespace settings of all exported kubeconfig Secrets. */
function listSecretNamespacePaths(values: JsonObject): readonly Path[] {
  const additionalSecretsPath = splitDottedPath('exportKubeConfig.additionalSecrets')
  const namespacePaths = [splitDottedPath('exportKubeConfig.secret.namespace')]
  for (const index of read.list(values, additionalSecretsPath).keys()) {
    namespacePaths.push([...additionalSecretsPath, String(index), 'namespace'])
  }
  return namespacePaths.filter((path) => typeof getAtPath(values, path) === 'string')
}

function buildSecretRoleManifest(values: JsonObject, namespace: string): string {
  const customAccountName = read.string(values, serviceAccountNamePath)
  const accountName = customAccountName === '' ? 'vc-{{ .Release.Name }}' : JSON.stringify(customAccountName)
  return `apiVersion: rbac.authorization.k8s.io/v1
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
    name: ${accountName}
    namespace: {{ .Release.Namespace }}
roleRef:
  kind: Role
  name: vc-{{ .Release.Name }}-kubeconfig
  apiGroup: rbac.authorization.k8s.io
`
}

function rbacExample(rbac: JsonObject, otherOverrides: JsonObject = {}): RuleExample {
  return { overrides: { rbac, ...otherOverrides } }
}
