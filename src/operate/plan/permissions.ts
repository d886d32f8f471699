import { t } from '../../i18n/index.ts'
import type { RenderedRelease } from '../../core/cluster/changes/rendered-release.ts'
import { buildShellCommand, type CommandPart, type PrintedCommand } from '../../core/text/shell/command.ts'
import { read, unsetAtPath } from '../../core/text/values/tree.ts'
import type { RunbookContext } from '../runbook/runbook-context.ts'
import { type RunbookBlock, runbookBlock } from '../runbook/write.ts'
import {
  buildRunbookContextOfState,
  type PlanInput,
  type PlannedUpgrade,
  type PlanStep,
  rerenderWithValues,
} from './input.ts'

// Users can maintain the RBAC rules of the control plane themselves. If a new version or setting needs more
// permissions, the upgrade plan tells them which ones to add.

/** One of the two roles that the chart creates for the control plane. */
interface ChartRole {
  readonly kind: 'Role' | 'ClusterRole'
  /** The key of its settings below `rbac`. */
  readonly valuesKey: string
}

/** Resources are written as for kubectl, such as `endpointslices.discovery.k8s.io`. */
type VerbsByResource = ReadonlyMap<string, readonly string[]>

const chartRoles: readonly ChartRole[] = [
  { kind: 'Role', valuesKey: 'role' },
  { kind: 'ClusterRole', valuesKey: 'clusterRole' },
]

const allResources = '*.*'
const allVerbs = '*'

/**
 * Returns the steps that extend the roles which the user maintains, before a version that needs more
 * permissions starts.
 */
export function buildPermissionSteps(
  input: PlanInput,
  upgrades: readonly PlannedUpgrade[],
): readonly PlanStep[] {
  // Standalone and the Docker driver have no host cluster, and so no roles in one.
  if (input.runningRelease.deploymentMode) return []
  const upgradedReleases = upgrades.map((upgrade) => upgrade.to)
  const steps: PlanStep[] = []
  for (const role of chartRoles) {
    const missingPermissions = findMissingPermissions(input, upgradedReleases, role)
    if (missingPermissions.size === 0) continue
    const finalRelease = upgradedReleases.at(-1) ?? input.newRelease
    const runbookContext = buildRunbookContextOfState(input, finalRelease)
    if (!runbookContext) continue
    steps.push({
      id: `permissions-${role.kind.toLowerCase()}`,
      title: t`Add permissions to your ${role.kind}`,
      blocks: buildPermissionBlocks(runbookContext, role, missingPermissions),
    })
  }
  return steps
}

function buildPermissionBlocks(
  runbookContext: RunbookContext,
  role: ChartRole,
  permissions: VerbsByResource,
): readonly RunbookBlock[] {
  const permissionList = runbookBlock.list(
    [...permissions].map(([resource, verbs]) => `${resource}: ${verbs.join(', ')}`),
  )
  // The user's rules are either in the values, or in a role of their own if the chart's role is disabled.
  const areRulesInValues = !isRoleDisabled(runbookContext.view.effectiveValues, role)
  if (areRulesInValues) {
    const rulesPath = `rbac.${role.valuesKey}.overwriteRules`
    return [
      runbookBlock.introduction(
        t`The control plane needs these as well. Add them to ${rulesPath}, but only in values that already have this list, because it replaces all rules of the chart:`,
      ),
      ...permissionList,
    ]
  }
  const checkCommands = [...permissions].map(([resource, verbs]) =>
    buildCheckCommand(runbookContext, role, { resource, verbs }),
  )
  return [
    runbookBlock.introduction(t`The control plane needs these as well, and the chart does not add them:`),
    ...permissionList,
    runbookBlock.titledCommand(
      t`Check the permissions`,
      checkCommands,
      t`You should see "yes" on every line.`,
    ),
  ]
}

/** Returns the command that asks whether the control plane may use the first of the verbs on the resource. */
function buildCheckCommand(
  { config, controlPlane }: RunbookContext,
  role: ChartRole,
  { resource, verbs }: { readonly resource: string; readonly verbs: readonly string[] },
): PrintedCommand {
  const { namespace } = config.release
  const serviceAccountName = read.scalarAsString(controlPlane.podSpec, ['serviceAccountName'])
  const [firstVerb = ''] = verbs
  const [mainResource = '', subresource] = resource.split('/')
  const commandParts: CommandPart[] = [firstVerb, mainResource]
  if (subresource !== undefined) commandParts.push(['--subresource', subresource])
  commandParts.push(['--as', `system:serviceaccount:${namespace}:${serviceAccountName}`])
  commandParts.push(role.kind === 'Role' ? ['--namespace', namespace] : ['--all-namespaces'])
  return buildShellCommand('kubectl auth can-i', ...commandParts)
}

/**
 * Returns the permissions that an upgraded release needs, and that the user's rules do not grant. A
 * permission that the running release already needs is not new, and is left out.
 */
function findMissingPermissions(
  input: PlanInput,
  upgradedReleases: readonly RenderedRelease[],
  role: ChartRole,
): VerbsByResource {
  const releasesWithUserRules = upgradedReleases.filter((release) => isMaintainedByUser(release, role))
  const missingPermissions = new Map<string, readonly string[]>()
  if (releasesWithUserRules.length === 0) return missingPermissions
  const runningPermissions = readChartPermissions(input, input.runningRelease, role)
  for (const release of releasesWithUserRules) {
    const userPermissions = readPermissions(release, role)
    for (const [resource, verbs] of readChartPermissions(input, release, role)) {
      const missingVerbs = verbs.filter(
        (verb) =>
          !isAllowed(runningPermissions, resource, verb) && !isAllowed(userPermissions, resource, verb),
      )
      if (missingVerbs.length === 0) continue
      const earlierVerbs = missingPermissions.get(resource) ?? []
      missingPermissions.set(resource, [...new Set([...earlierVerbs, ...missingVerbs])])
    }
  }
  return missingPermissions
}

function isAllowed(permissions: VerbsByResource, resource: string, verb: string): boolean {
  const allowedVerbs = [...(permissions.get(resource) ?? []), ...(permissions.get(allResources) ?? [])]
  return allowedVerbs.includes(verb) || allowedVerbs.includes(allVerbs)
}

/** Checks whether the user maintains the rules of a role, instead of the chart. */
function isMaintainedByUser({ effectiveValues }: RenderedRelease, role: ChartRole): boolean {
  return (
    isRoleDisabled(effectiveValues, role) ||
    read.list(effectiveValues, ['rbac', role.valuesKey, 'overwriteRules']).length > 0
  )
}

function isRoleDisabled(values: RenderedRelease['overrides'], { valuesKey }: ChartRole): boolean {
  return read.switchAsString(values, ['rbac', valuesKey, 'enabled']) === 'false'
}

/** Returns the permissions that the chart would grant without the user's rules. */
function readChartPermissions(input: PlanInput, release: RenderedRelease, role: ChartRole): VerbsByResource {
  let overrides = unsetAtPath(release.overrides, ['rbac', role.valuesKey, 'enabled'])
  overrides = unsetAtPath(overrides, ['rbac', role.valuesKey, 'overwriteRules'])
  return readPermissions(rerenderWithValues(input, release, overrides), role)
}

/** Returns the permissions that the rendered objects of the role's kind grant. */
function readPermissions({ manifests }: RenderedRelease, { kind }: ChartRole): VerbsByResource {
  const rules = manifests.flatMap(({ object }) =>
    object?.['kind'] === kind ? read.objectList(object, ['rules']) : [],
  )
  const verbsByResource = new Map<string, readonly string[]>()
  for (const rule of rules) {
    const readStrings = (key: string): readonly string[] =>
      read.list(rule, [key]).filter((item) => typeof item === 'string')
    const resources = readStrings('apiGroups').flatMap((apiGroup) =>
      readStrings('resources').map((resource) => addApiGroup(resource, apiGroup)),
    )
    for (const resource of resources) {
      const earlierVerbs = verbsByResource.get(resource) ?? []
      verbsByResource.set(resource, [...earlierVerbs, ...readStrings('verbs')])
    }
  }
  return verbsByResource
}

/** The group goes before a subresource: `deployments/scale` in `apps` becomes `deployments.apps/scale`. */
function addApiGroup(resource: string, apiGroup: string): string {
  if (apiGroup === '') return resource
  const [mainResource = '', ...subresources] = resource.split('/')
  return [`${mainResource}.${apiGroup}`, ...subresources].join('/')
}
