import type { Json, JsonObject } from '../../../../core/text/json.ts'
import {
  concatShellWords,
  type PrintedCommand,
  type ShellOption,
  type ShellWord,
  wordWithShellVariables,
} from '../../../../core/text/shell/command.ts'
import { assignShellVariable, buildShellAssertion, shellCode } from '../../../../core/text/shell/compose.ts'
import type { RunbookContext } from '../../runbook-context.ts'
import { kubectl } from '../../write.ts'
import { dryRunOption } from '../dry-run/dry-run.ts'
import { restoreGate, restoringAnnotation, unfinishedRestoreMessage } from '../restoring-mark.ts'

// On an empty etcd, the control plane deletes all workloads. During a rebuild, it therefore has a scheduling
// gate: Helm resets the replicas with each deployment, but leaves a gate alone that is not in the chart.
// Each run has an ID in `$run`. A later run takes the lock over, and the earlier one stops at its next check.

const gates = [{ name: restoringAnnotation }]
const gatesPath = '/spec/template/spec/schedulingGates'
const gateNames = '{.spec.template.spec.schedulingGates[*].name}'

/**
 * The ID is in a label, because `kubectl rollout undo` can bring back the gate and the annotations of a
 * finished rebuild, whose snapshot is out of date.
 */
const runLabel = 'vcluster-wizard/rebuild'

/**
 * Stays after the unlock, with the short hash of the values for which etcd's volumes and members were made.
 * The StatefulSet cannot tell that: a plain upgrade changes it too, and a rollback changes it back.
 */
const builtForLabel = 'vcluster-wizard/etcd-built-for'

/**
 * A run leaves these shell variables to the next, in one annotation and separated by commas. `snapshot` is
 * the name of a file without its folder, because the next run may have another home.
 */
const savedVariables = [
  'old_etcd_version',
  'old_replicas',
  'was_suspended',
  'old_volumes',
  'expected',
  'snapshot',
]
const stateAnnotation = 'vcluster-wizard/rebuild-state'

const toPointer = (field: string, key: string): string => `/metadata/${field}/${key.replace('/', '~1')}`
const runPath = toPointer('labels', runLabel)
const markPath = toPointer('annotations', restoringAnnotation)
const statePath = toPointer('annotations', stateAnnotation)
const toOperation = (op: 'add' | 'test', path: string, value: Json): JsonObject => ({ op, path, value })
const saveVariables = toOperation('add', statePath, savedVariables.map((name) => `$${name}`).join())
const claimLock = [toOperation('add', runPath, '$run'), toOperation('add', markPath, 'true')]
const testGeneration = toOperation('test', '/metadata/generation', '#$generation')
const testLock = (run: string) => [toOperation('test', runPath, run), toOperation('test', gatesPath, gates)]

/** In the operations, `$name` is a shell variable as a string, and `#$name` one as a number. */
function buildPatch(
  context: RunbookContext,
  operations: readonly JsonObject[],
  ...options: readonly ShellOption[]
): PrintedCommand {
  const parts = JSON.stringify(operations)
    .replaceAll(/"#(\$\w+)"/g, '$1')
    .split(/(\$\w+)/)
    .map((part) => (part.startsWith('$') ? wordWithShellVariables(part) : part))
  const patch: ShellOption = ['--patch', concatShellWords(...parts)]
  return kubectl(context, 'patch', context.controlPlane.kindAndName, ['--type', 'json'], ...options, patch)
}

/** Sets a variable to fields of an object, by default of the control plane. */
export const readFields = (
  context: RunbookContext,
  variable: string,
  jsonPath: string,
  object: ShellWord = context.controlPlane.kindAndName,
): PrintedCommand =>
  assignShellVariable(variable, kubectl(context, 'get', object, ['--output', `jsonpath=${jsonPath}`]))

const readLock = (context: RunbookContext): PrintedCommand =>
  readFields(context, 'lock', `{.metadata.labels.${runLabel}},${gateNames}`)

/** Sets `$built_for` to that label, or to `locked` while a rebuild or a restore is unfinished. */
export const buildReadBuiltForLabelCommands = (context: RunbookContext): readonly PrintedCommand[] => [
  readFields(
    context,
    'built_for',
    `{.metadata.labels.${builtForLabel}},{.metadata.labels.${runLabel}}${gateNames}`,
  ),
  shellCode`case "$built_for" in *,) built_for=${{ shellText: '${built_for%,}' }} ;; *) built_for=locked ;; esac`,
]

const testLockOf = (run: string): PrintedCommand =>
  shellCode`test "$lock" = ${wordWithShellVariables(`${run},${restoringAnnotation}`)}`

export const buildCheckLockCommands = (context: RunbookContext): readonly PrintedCommand[] => [
  readLock(context),
  buildShellAssertion(testLockOf('$run'), 'another run has taken over, or the gate is gone.'),
]

/** Sets `$last_run`, which is empty unless a rebuild is unfinished. */
export const buildFindLastRunCommands = (context: RunbookContext): readonly PrintedCommand[] => [
  readLock(context),
  buildShellAssertion(shellCode`case "$lock" in *${restoreGate}*) false ;; esac`, unfinishedRestoreMessage),
  assignShellVariable('last_run', wordWithShellVariables('${lock%%,*}')),
  buildShellAssertion(
    shellCode`test -n "$last_run" || test "$lock" = ,`,
    'the control plane has a scheduling gate, but no rebuild is unfinished.',
  ),
  buildShellAssertion(
    shellCode`test -z "$last_run" || ${testLockOf('$last_run')}`,
    `the gate is gone, so the control plane may have run on other data. Only if objects are missing, restore the file at the end of its annotation ${stateAnnotation} from ~/vcluster-backups, as the runbook describes. Then remove its label ${runLabel}.`,
  ),
]

export const buildLoadVariablesCommands = (context: RunbookContext): readonly PrintedCommand[] => [
  readFields(context, 'state', `{.metadata.annotations.${stateAnnotation}}`),
  ...savedVariables.map((name) => shellCode`${name}=${{ shellText: '${state%%,*}; state=${state#*,}' }}`),
]

/** Before Kubernetes 1.27, the API server accepts the patch, but drops the gate. */
export const buildTryGateCommands = (context: RunbookContext): readonly PrintedCommand[] => [
  assignShellVariable(
    'gate',
    buildPatch(context, [toOperation('add', gatesPath, gates)], dryRunOption, [
      '--output',
      `jsonpath=${gateNames}`,
    ]),
  ),
  buildShellAssertion(
    shellCode`test "$gate" = ${restoringAnnotation}`,
    'the host cluster drops scheduling gates. They need Kubernetes 1.27 or later.',
  ),
]

/** Fails if a deployment or another run has changed the control plane since `$generation` was read. */
export const buildLockCommand = (context: RunbookContext): PrintedCommand =>
  buildPatch(context, [testGeneration, toOperation('add', gatesPath, gates), ...claimLock, saveVariables])

/** Every deployment raises the generation, because it resets the replicas of the stopped control plane. */
export const buildNoteGenerationCommand = (context: RunbookContext): PrintedCommand =>
  readFields(context, 'generation', '{.metadata.generation}')

export const buildCheckNoDeploymentCommands = (context: RunbookContext): readonly PrintedCommand[] => [
  readFields(context, 'found', '{.metadata.generation},{.spec.replicas}'),
  buildShellAssertion(
    shellCode`test "$found" = "$generation,0"`,
    'something else has deployed meanwhile. Run the block again.',
  ),
]

export const buildTakeOverCommand = (context: RunbookContext): PrintedCommand =>
  buildPatch(context, [...testLock('$last_run'), ...claimLock])

export const buildRecordSnapshotCommand = (context: RunbookContext): PrintedCommand =>
  buildPatch(context, [...testLock('$run'), saveVariables])

/** One patch does it all, so that no error leaves the control plane stopped without a lock. */
export const buildUnlockCommand = (context: RunbookContext, shortHash: string): PrintedCommand =>
  buildPatch(context, [
    ...testLock('$run'),
    testGeneration,
    toOperation('add', '/spec/replicas', '#$old_replicas'),
    toOperation('add', toPointer('labels', builtForLabel), shortHash),
    ...[gatesPath, runPath, markPath, statePath].map((path) => ({ op: 'remove', path })),
  ])
