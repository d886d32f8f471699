import { t } from '../../../../i18n/index.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { formatPath, splitDottedPath, read, unsetAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RawFinding, RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { buildAddHostManifestEdit, editValue, fix, buildManifestReplacementEdit } from '../../engine/fixes.ts'
import { findBlockedSync, findMissingRbacRules } from './missing-permissions.ts'
import { readRbacRuleList } from '../../../cluster/topology/rbac-grants.ts'
import {
  listMissingExportRoles,
  type MissingExportRole,
  formatExportRole,
} from '../../../cluster/needs/kubeconfig-export.ts'
import type { Edit } from '../../../config.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'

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
    severity: 'warning',
    title: 'A kubeconfig in another namespace needs a Role there',
    why: 'The control plane watches that namespace for all kinds that it syncs, and the Role of the chart does not cover it. Permission to write Secrets is not enough.',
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
                extraRules: allPermissions,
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
  const lack =
    featurePaths.length > 0
      ? t`Without the ${role.kind}, the control plane has no access to ${resources} for ${featurePaths.map(formatPath).join(', ')}.`
      : t`Without the ${role.kind}, the control plane has no access to ${resources}.`
  const enabledPath = [...role.path, 'enabled']
  const paths = [enabledPath, ...featurePaths]
  const enableFix = fix.toConfirm(t`Create the ${role.kind}`, editValue.unset(enabledPath))
  if (isProbablyCreatedElsewhere(context, role))
    return [{ paths, severity: 'info', message: lack, fix: enableFix }]
  const stopsSync = missingRbacRules.some((rbacRule) => findBlockedSync(context.values, role.path, rbacRule))
  const message = stopsSync ? `${lack} ${describeStoppedSync()}` : lack
  return [{ paths, subject: listGaps(context, role, missingRbacRules), message, fix: enableFix }]
}

function isRoleDisabled({ values }: RuleContext, role: ChartRole): boolean {
  return read.switchAsString(values, [...role.path, 'enabled']) === 'false'
}

function isProbablyCreatedElsewhere(context: RuleContext, role: ChartRole): boolean {
  // Every control plane needs the Role, so a user who disables it must be creating it elsewhere.
  return role.kind === 'Role' || hasOwnAccount(context)
}

/** People who name a service account usually bind it themselves. */
function hasOwnAccount({ values }: RuleContext): boolean {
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
  const finding = {
    paths: [overwritePath],
    subject: listGaps(context, role, missingRbacRules),
    fix: fix.toConfirm(
      t`Add the missing rules`,
      editValue.set(overwritePath, [...userRbacRules, ...missingRbacRules]),
    ),
  }
  const findDirection = (rbacRule: JsonObject) => findBlockedSync(context.values, role.path, rbacRule)
  const blockingRules = missingRbacRules.filter(findDirection)
  if (blockingRules.length === 0) {
    const message = t`${formatPath(overwritePath)} does not grant all permissions of the control plane for ${formatResourceNames(missingRbacRules)}.`
    return [{ ...finding, message }]
  }
  const lack = t`${formatPath(overwritePath)} does not let the control plane list ${formatResourceNames(blockingRules)}.`
  const startsNoSyncer = blockingRules.map(findDirection).includes('toHost') && !hasOwnAccount(context)
  // This is no error, because a binding outside the values may grant the permissions.
  return [
    {
      ...finding,
      title: t`Syncing stops without these permissions`,
      message: `${lack} ${describeStoppedSync()}`,
      ...(startsNoSyncer && { stops: 'workloads' as const }),
    },
  ]
}

/** An old gap counts as another one once it stops the sync. */
function listGaps({ values }: RuleContext, role: ChartRole, rules: readonly JsonObject[]): readonly string[] {
  return rules.flatMap((rule) => {
    const gaps = [...readRbacRuleList(rule, 'verbs')]
    if (findBlockedSync(values, role.path, rule)) gaps.push('sync')
    return gaps.map((gap) => JSON.stringify([role.kind, rule['apiGroups'], rule['resources'], gap]))
  })
}

const describeStoppedSync = (): string =>
  t`Unless another role grants this, syncing stops: the control plane hangs or keeps restarting.`

function formatResourceNames(rbacRules: readonly JsonObject[]): string {
  const names = [...new Set(rbacRules.flatMap((rbacRule) => readRbacRuleList(rbacRule, 'resources')))]
  if (names.length <= maxListedResources) return names.join(', ')
  return t`${names.slice(0, maxListedResources).join(', ')} and more`
}

function checkKubeconfigSecretAccess({
  values,
  release,
  renderedChart,
  isInWebPage,
}: RuleContext): readonly RawFinding[] {
  return listMissingExportRoles(values, release, renderedChart?.manifests ?? []).map((missingRole) => ({
    paths: [missingRole.path],
    clearedByCheckId: missingRole.check.id,
    // The remedy may exist already, and only the page lets the user say so.
    ...(isInWebPage && { stops: 'api' as const }),
    message: t`The control plane will not become ready without a Role in ${missingRole.namespace}. That Role also lets it read and change all Secrets there.`,
    fix: fix.toConfirm(
      t`Create a Role in ${missingRole.namespace}`,
      buildExportRoleEdit(values, missingRole),
    ),
  }))
}

/** Releases of the same name can export to one namespace. The suffix avoids the Role that Install offers. */
const exportRoleName = 'vc-{{ .Release.Name }}-v-{{ .Release.Namespace }}-kubeconfig'
/** Written up to 1.8.0. Such a Role keeps its name, because the roleRef of its binding cannot change. */
const oldExportRoleName = 'vc-{{ .Release.Name }}-kubeconfig'

function buildExportRoleEdit(values: JsonObject, missingRole: MissingExportRole): Edit {
  const customAccountName = read.string(values, serviceAccountNamePath)
  const formatWithName = (name: string) =>
    formatExportRole(missingRole, {
      name,
      account: customAccountName === '' ? 'vc-{{ .Release.Name }}' : JSON.stringify(customAccountName),
      accountNamespace: '{{ .Release.Namespace }}',
    })
  const manifests = read.string(values, valuePaths.hostManifestsTemplate).split(/^---$/m)
  // This fix may have added the Role before, for fewer kinds.
  for (const { role } of [exportRoleName, oldExportRoleName].map(formatWithName)) {
    const head = role.slice(0, role.indexOf('\nrules:') + 1)
    const oldRole = manifests.find((text) => text.includes(head))
    if (oldRole !== undefined) return buildManifestReplacementEdit(values, oldRole, role)
  }
  const { role, binding } = formatWithName(exportRoleName)
  return buildAddHostManifestEdit(values, `${role}---\n${binding}`)
}

function rbacExample(rbac: JsonObject, otherOverrides: JsonObject = {}): RuleExample {
  return { overrides: { rbac, ...otherOverrides } }
}
