import { t } from '../../../i18n/index.ts'
import type { RenderedRelease } from '../../cluster/changes/rendered-release.ts'
import { buildShellCommand } from '../../text/shell/command.ts'
import { read, unsetAtPath } from '../../text/values/tree.ts'
import { runbookBlock } from '../runbook/write.ts'
import {
  findRunbookContextOfState,
  type PlanInput,
  type PlannedUpgrade,
  type PlanStep,
  renderWithOverrides,
} from './input.ts'

// Users can maintain the RBAC rules of the control plane themselves. If a new version or setting needs more
// permissions, the upgrade plan tells them which ones to add.

const roles = [
  { kind: 'Role', key: 'role' },
  { kind: 'ClusterRole', key: 'clusterRole' },
] as const

type RoleKind = (typeof roles)[number]

/**
 * Returns the verbs that the rendered roles allow on each resource. Resources are written as for kubectl:
 * `endpointslices.discovery.k8s.io`.
 */
function readPermissions(
  { manifests }: RenderedRelease,
  kind: string,
): ReadonlyMap<string, readonly string[]> {
  const rules = manifests.flatMap(({ object }) =>
    object?.['kind'] === kind ? read.objectList(object, ['rules']) : [],
  )
  const verbsByResource = new Map<string, readonly string[]>()
  for (const rule of rules) {
    const readStrings = (key: string): readonly string[] =>
      read.list(rule, [key]).filter((item) => typeof item === 'string')
    for (const group of readStrings('apiGroups'))
      for (const resource of readStrings('resources')) {
        // The group goes before a subresource: `deployments/scale` becomes `deployments.apps/scale`.
        const name = group === '' ? resource : resource.replace(/\/|$/, (end) => `.${group}${end}`)
        verbsByResource.set(name, [...(verbsByResource.get(name) ?? []), ...readStrings('verbs')])
      }
  }
  return verbsByResource
}

/** Checks whether the user maintains the rules of a role, instead of the chart. */
const isMaintainedByUser = ({ effective }: RenderedRelease, { key }: RoleKind): boolean =>
  read.switchAsString(effective, ['rbac', key, 'enabled']) === 'false' ||
  read.list(effective, ['rbac', key, 'overwriteRules']).length > 0

/** Returns the verbs for each resource that the chart would allow without the user's rules. */
function readChartPermissions(
  input: PlanInput,
  state: RenderedRelease,
  { kind, key }: RoleKind,
): ReadonlyMap<string, readonly string[]> {
  const overrides = unsetAtPath(unsetAtPath(state.overrides, ['rbac', key, 'enabled']), [
    'rbac',
    key,
    'overwriteRules',
  ])
  return readPermissions(renderWithOverrides(input, state, overrides), kind)
}

/**
 * Returns the permissions that one of `states` needs, except those that the running state needed too or that
 * the user's rules grant.
 */
function findMissingPermissions(
  input: PlanInput,
  states: readonly RenderedRelease[],
  role: RoleKind,
): ReadonlyMap<string, readonly string[]> {
  const statesWithUserRules = states.filter((state) => isMaintainedByUser(state, role))
  const missingPermissions = new Map<string, readonly string[]>()
  if (statesWithUserRules.length === 0) return missingPermissions
  const neededBefore = readChartPermissions(input, input.runningRelease, role)
  for (const state of statesWithUserRules) {
    const grantedByUser = readPermissions(state, role.kind)
    for (const [resource, verbs] of readChartPermissions(input, state, role)) {
      // `*.*` stands for all resources of all API groups, and `*` for all verbs.
      const coveredVerbs = [neededBefore, grantedByUser].flatMap((permissions) =>
        [resource, '*.*'].flatMap((name) => permissions.get(name) ?? []),
      )
      const missingVerbs = coveredVerbs.includes('*')
        ? []
        : verbs.filter((verb) => !coveredVerbs.includes(verb))
      if (missingVerbs.length > 0)
        missingPermissions.set(resource, [
          ...new Set([...(missingPermissions.get(resource) ?? []), ...missingVerbs]),
        ])
    }
  }
  return missingPermissions
}

/**
 * Returns the steps that extend the roles which the user maintains, before a version that needs more
 * permissions starts.
 */
export function buildPermissionSteps(
  input: PlanInput,
  upgrades: readonly PlannedUpgrade[],
): readonly PlanStep[] {
  const states = upgrades.map(({ to }) => to)
  return roles.flatMap((role) => {
    // Standalone and the Docker driver have no host cluster, and so no roles in one.
    const missingPermissions = input.runningRelease.deploymentMode
      ? []
      : [...findMissingPermissions(input, states, role)]
    const facts =
      missingPermissions.length > 0
        ? findRunbookContextOfState(input, states.at(-1) ?? input.newRelease)
        : null
    if (!facts) return []
    const { namespace } = facts.config.release
    const account = `system:serviceaccount:${namespace}:${read.scalarAsString(facts.controlPlane.podSpec, ['serviceAccountName'])}`
    // Each resource is checked with its first missing verb.
    const checks = missingPermissions.map(([name, [verb = '']]) => {
      const [resource = '', subresource] = name.split('/')
      return buildShellCommand(
        'kubectl auth can-i',
        verb,
        resource,
        ...(subresource === undefined ? [] : [['--subresource', subresource] as const]),
        ['--as', account],
        role.kind === 'Role' ? ['--namespace', namespace] : ['--all-namespaces'],
      )
    })
    // The user's rules are either in the values (`overwriteRules`), or in a role of their own if the chart's
    // is disabled.
    const isInValues = read.switchAsString(facts.view.effective, ['rbac', role.key, 'enabled']) !== 'false'
    const blocks = [
      runbookBlock.introduction(
        isInValues
          ? t`The control plane needs these as well. Add them to ${`rbac.${role.key}.overwriteRules`} in all values that you apply:`
          : t`The control plane needs these as well, and the chart does not add them:`,
      ),
      ...runbookBlock.list(missingPermissions.map(([resource, verbs]) => `${resource}: ${verbs.join(', ')}`)),
      ...(isInValues
        ? []
        : [
            runbookBlock.titledCommand(
              t`Check the permissions`,
              checks,
              t`You should see "yes" on every line.`,
            ),
          ]),
    ]
    return [
      {
        id: `permissions-${role.kind.toLowerCase()}`,
        title: t`Add permissions to your ${role.kind}`,
        blocks,
      },
    ]
  })
}
