import {
  type PrintedCommand,
  type ShellOption,
  wordWithShellVariables,
} from '../../../core/text/shell/command.ts'
import {
  assignShellVariable,
  buildShellAssertion,
  joinCommandLines,
  shellCode,
} from '../../../core/text/shell/compose.ts'
import type { RunbookContext } from '../runbook-context.ts'
import { kubectl } from '../write.ts'

/**
 * This annotation marks a control plane whose restore has not finished, so that nobody starts it on
 * half-restored data. While it is set, the backup script fails, and `diagnose` does not advise starting the
 * control plane.
 *
 * vCluster's own annotation `loft.sh/restoring` is no substitute: it is missing after an error, and in a
 * restore without the vcluster CLI.
 */
export const restoringAnnotation = 'vcluster-wizard/restoring'

/** The value of that annotation. `volumes` means that the recovery gives the store its old volumes. */
export type RestoringMark = 'true' | 'volumes'

/**
 * The scheduling gate of the workloads that a restore has stopped. A rebuild of etcd has a gate with another
 * name, so that a restore cannot unlock it.
 */
export const restoreGate = 'vcluster-wizard/restore'

/** A JSONPath that prints the name of that gate, if a workload has it. */
export const restoreGateField = `{.spec.template.spec.schedulingGates[?(@.name=="${restoreGate}")].name}`

/** Sets `$state` to the replicas, the mark and the gate of the control plane: `1,,` if it just runs. */
export function buildReadRestoreStateCommand(
  context: RunbookContext,
  replicasField = '.spec.replicas',
  ...options: readonly ShellOption[]
): PrintedCommand {
  const output = `jsonpath={${replicasField}},{.metadata.annotations.${restoringAnnotation}},${restoreGateField}`
  return assignShellVariable(
    'state',
    kubectl(context, 'get', context.controlPlane.kindAndName, ...options, ['--output', output]),
  )
}

/**
 * Tests `$state`. A deployment resets the replicas, but not the gate. A mark alone is left over if the
 * control plane runs.
 */
export const noUnfinishedRestoreTest = shellCode`case "$state" in 0,[a-z]* | *,${restoreGate}) false ;; esac`

export const unfinishedRestoreMessage = 'a restore has not finished. Run it again first.'

/** Stops a backup, which would otherwise save half-restored data as verified. */
export function buildUnfinishedRestoreCheck(context: RunbookContext): PrintedCommand {
  const readState = buildReadRestoreStateCommand(context, '.spec.replicas', ['--ignore-not-found'])
  const { store } = context.topology
  // The machine that reaches an external store may lack kubectl.
  const isExternal = store === 'external-database' || store === 'external-etcd'
  return joinCommandLines(
    isExternal
      ? shellCode`${readState} ||
  echo 'Not checked: whether a restore is unfinished.' >&2`
      : readState,
    buildShellAssertion(noUnfinishedRestoreTest, unfinishedRestoreMessage),
  )
}

/**
 * Names the run that has set the mark last. It is a label, because a Deployment copies its annotations to
 * ReplicaSets that outlive the restore.
 */
const runLabel = 'vcluster-wizard/stopped-by'

/** Gives this run an ID, from the time and the process of the user's shell. */
export const nameRun = assignShellVariable('run', wordWithShellVariables('$(date +%s)-$$'))

/** Sets `$last_run`. */
export const buildReadLastRunCommand = (context: RunbookContext): PrintedCommand =>
  assignShellVariable(
    'last_run',
    kubectl(context, 'get', context.controlPlane.kindAndName, [
      '--output',
      `jsonpath={.metadata.labels.${runLabel}}`,
    ]),
  )

export const buildSetRestoringMarkCommands = (
  context: RunbookContext,
  mark: RestoringMark,
): readonly PrintedCommand[] => [
  kubectl(context, 'label', context.controlPlane.kindAndName, wordWithShellVariables(`${runLabel}=$run`), [
    '--overwrite',
  ]),
  kubectl(context, 'annotate', context.controlPlane.kindAndName, `${restoringAnnotation}=${mark}`, [
    '--overwrite',
  ]),
]

// A trailing hyphen makes kubectl remove the key.
export const buildRemoveRestoringMarkCommands = (context: RunbookContext): readonly PrintedCommand[] => [
  kubectl(context, 'label', context.controlPlane.kindAndName, `${runLabel}-`),
  kubectl(context, 'annotate', context.controlPlane.kindAndName, `${restoringAnnotation}-`),
]
