import { t } from '../../../../i18n/index.ts'
import type { InstallerDetails, ReleaseOwner } from '../../../config.ts'
import { type PrintedCommand, buildShellCommand, type CommandPart } from '../../../text/shell/command.ts'
import { assignShellVariable, chainCommands, shellCode } from '../../../text/shell/compose.ts'
import type { InstallerStep } from '../shared/operations.ts'
import {
  buildApplicationSetKubectlCommand,
  buildReconcileOwnersCommands,
  buildRefreshApplicationSetCommands,
  findDirectOwner,
  findOwningApplicationSet,
} from './owners.ts'

// Builds the steps that pause an Argo CD Application, which means to turn off its automatic syncs, and that
// check the pause.
//
// An Application may have an owner, such as an ApplicationSet or a parent Application, which resets its sync
// policy. So the user pauses it in the owner's files, the owner is reconciled once, and only then is the
// Application checked.

/**
 * Builds the step that pauses an Application. An Application with an owner gets an instruction that names the
 * owner, instead of `textWithoutOwner`.
 */
export function buildArgoPauseStep(application: InstallerDetails, textWithoutOwner: string): InstallerStep {
  const owner = findDirectOwner(application)
  // We print no command that reconciles a ResourceSet of the Flux Operator, so it is treated like an unknown
  // owner.
  if (!owner || owner.kind === 'ResourceSet') return buildDirectPauseStep(application, textWithoutOwner)
  if (owner.kind === 'ApplicationSet') return buildPauseInApplicationSetStep(application, owner)
  return buildPauseInGitStep(application, owner)
}

export function buildArgoPauseCheckStep(application: InstallerDetails): InstallerStep {
  const notes = [t`You should see "paused". Continue only then.`]
  if (findOwningApplicationSet(application)) notes.push(explainRollingSync())
  return {
    text: t`Your file has no automatic syncs, but the Application in the cluster may differ.`,
    title: t`Ask whether automatic syncs are off`,
    commands: [chainCommands(...buildArgoPauseCheckCommands(application))],
    note: notes.join(' '),
  }
}

/** Since Argo CD 3.1, a policy such as {"enabled":false,"prune":true} is off as well. */
export const dropDisabledPolicy = assignShellVariable(
  'found',
  shellCode`echo "$found" | sed 's/^{[^{}]*"enabled":false[^{}]*}//'`,
)

/**
 * Builds commands that print "paused" and succeed, or else print the obstacles and fail. Obstacles are
 * automatic syncs, a running sync, and a value at one of the `extraObstacleJsonPaths`.
 *
 * The commands collect the obstacles in the shell variable `found`. In short, they are:
 *
 *     found=$(kubectl get application … --output jsonpath=…)
 *     found=$(echo "$found" | sed …)
 *     echo "${found:-paused}" && test -z "$found"
 */
export function buildArgoPauseCheckCommands(
  application: InstallerDetails,
  extraObstacleJsonPaths: readonly string[] = [],
): readonly PrintedCommand[] {
  // An Application has the field `operation` while a sync is running.
  const obstaclesJsonPath = `jsonpath={.spec.syncPolicy.automated}{.operation}${extraObstacleJsonPaths.join('')}`
  const printObstacles = buildApplicationKubectlCommand(application, 'get', ['--output', obstaclesJsonPath])
  const applicationSet = findOwningApplicationSet(application)
  const rollingSyncCommands = applicationSet ? buildRollingSyncCheckCommands(applicationSet) : []
  // `shellText` is printed as it is. This text cannot stand in a template string, where JavaScript would
  // evaluate `${…}`.
  const obstaclesOrPaused = { shellText: '"${found:-paused}"' }
  return [
    assignShellVariable('found', printObstacles),
    dropDisabledPolicy,
    ...rollingSyncCommands,
    shellCode`echo ${obstaclesOrPaused} && test -z "$found"`,
  ]
}

/**
 * Builds commands that append the strategy of an ApplicationSet to `found`, because RollingSync syncs
 * Applications even without automatic syncs. The other strategy, AllAtOnce, is harmless.
 */
function buildRollingSyncCheckCommands(applicationSet: ReleaseOwner): readonly PrintedCommand[] {
  const printStrategy = buildApplicationSetKubectlCommand(applicationSet, 'get', [
    '--output',
    'jsonpath={.spec.strategy.type}',
  ])
  // In the shell, `${strategy#AllAtOnce}` is empty for the strategy AllAtOnce, and is the strategy otherwise.
  return [
    assignShellVariable('strategy', printStrategy),
    assignShellVariable('found', { shellText: '"$found${strategy#AllAtOnce}"' }),
  ]
}

/**
 * The metadata fields that reveal an owner of an Application: an ApplicationSet, another Application, Flux or
 * Helm.
 */
const ownerJsonPaths = [
  'ownerReferences[*].name',
  String.raw`annotations.argocd\.argoproj\.io/tracking-id`,
  String.raw`labels.app\.kubernetes\.io/instance`,
  String.raw`labels.argocd\.argoproj\.io/instance`,
  String.raw`labels.kustomize\.toolkit\.fluxcd\.io/name`,
  String.raw`annotations.meta\.helm\.sh/release-name`,
].map((field) => `{.metadata.${field}}`)

/**
 * Without an owner that we can reconcile, the Application is only patched. The check waits a little, in case
 * an unknown owner resets the patch, and fails if the metadata reveals any owner.
 */
function buildDirectPauseStep(application: InstallerDetails, text: string): InstallerStep {
  const command = chainCommands(
    buildDisableAutoSyncCommand(application),
    shellCode`sleep 10`,
    ...buildArgoPauseCheckCommands(application, ownerJsonPaths),
  )
  // The name of an owner always counts as an obstacle, so an Application with an owner never prints "paused".
  // Such an Application is paused once the name is the only obstacle left.
  const notes = [
    t`You should see "paused". Continue only then. If it prints the name of an owner, such as an ApplicationSet, turn off automatic syncs in that owner's files and sync it. Then repeat this until only the name is printed.`,
    explainRollingSync(),
  ]
  return { text, title: getPauseTitle(), commands: [command], note: notes.join(' ') }
}

/** Builds the step for an owner that applies the Application from Git, such as a parent Application. */
function buildPauseInGitStep(application: InstallerDetails, owner: ReleaseOwner): InstallerStep {
  // The owner is synced before the patch: the patch would trigger a self-healing owner, whose own sync would
  // then block ours.
  const command = chainCommands(
    ...buildReconcileOwnersCommands(application),
    buildDisableAutoSyncCommand(application),
    ...buildArgoPauseCheckCommands(application),
  )
  return {
    text: t`Pause Argo CD in Git, or the ${owner.kind} ${owner.name} undoes the pause. Remove spec.syncPolicy.automated from the Application, commit only that, then run`,
    title: getPauseTitle(),
    commands: [command],
    note: explainRepeatingCheck(),
  }
}

function buildPauseInApplicationSetStep(
  application: InstallerDetails,
  applicationSet: ReleaseOwner,
): InstallerStep {
  const ignoreEntry = `{name: ${application.name}, jsonPointers: [/spec/syncPolicy]}`
  const command = chainCommands(
    ...buildReconcileOwnersCommands(application),
    buildDisableAutoSyncCommand(application),
    ...buildRefreshApplicationSetCommands(applicationSet),
    ...buildArgoPauseCheckCommands(application),
  )
  const notes = [
    explainRepeatingCheck(),
    t`Also pause each other Application that the change reaches.`,
    explainRollingSync(),
  ]
  return {
    text: t`Pause Argo CD in the ApplicationSet ${applicationSet.name}, or it undoes the pause. If it syncs automatically, add ${ignoreEntry} to its list spec.ignoreApplicationDifferences, and commit and apply only that. Then run`,
    title: getPauseTitle(),
    commands: [command],
    note: notes.join(' '),
  }
}

function buildDisableAutoSyncCommand(application: InstallerDetails): PrintedCommand {
  const patch = '{"spec":{"syncPolicy":{"automated":null}}}'
  return buildApplicationKubectlCommand(application, 'patch', ['--type', 'merge'], ['--patch', patch])
}

/** Builds `kubectl VERB application.argoproj.io/NAME … --namespace NAMESPACE`. */
export function buildApplicationKubectlCommand(
  { name, namespace }: InstallerDetails,
  verb: string,
  ...parts: readonly CommandPart[]
): PrintedCommand {
  return buildShellCommand(`kubectl ${verb}`, `application.argoproj.io/${name}`, ...parts, [
    '--namespace',
    namespace,
  ])
}

/** The title is complete: "check that" means to verify that the syncs are off. */
function getPauseTitle(): string {
  return t`Turn off automatic syncs, and check that`
}

/**
 * Returns the note that tells the user to repeat the check after each commit.
 *
 * The reason is that a commit can end the pause. For example, a commit puts a null into the Helm values. An
 * ApplicationSet then resets the sync policy of its Application, even though it was told to ignore that
 * field. Source: Argo CD, applicationset/utils/createOrUpdate.go.
 */
function explainRepeatingCheck(): string {
  return t`You should see "paused". Continue only then. Repeat it after each commit.`
}

function explainRollingSync(): string {
  return t`An ApplicationSet with RollingSync syncs anyway: remove its spec.strategy and the automatic syncs of its template until you have finished.`
}
