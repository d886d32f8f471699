import type { JsonObject } from '../../../core/text/json.ts'
import type { PrintedCommand } from '../../../core/text/shell/command.ts'
import {
  assignShellVariable,
  buildExitTrap,
  buildRetryLoop,
  defineShellFunction,
  shellCode,
} from '../../../core/text/shell/compose.ts'
import type { NamedWorkload, RunbookContext } from '../runbook-context.ts'
import { kubectl } from '../write.ts'
import { buildScaleWorkloadCommand, buildStartWorkloadCommands } from './procedure.ts'
import {
  buildReadLastRunCommand,
  buildReadRestoreStateCommand,
  buildRemoveRestoringMarkCommands,
  buildSetRestoringMarkCommands,
  nameRun,
  restoreGate,
  restoreGateField,
  type RestoringMark,
} from './restoring-mark.ts'
import { buildRetainVolumesCommands } from './workload-volumes.ts'

// Stops the control plane and deployed etcd for a restore, and starts them again. Every deployment resets
// their replicas, but leaves a scheduling gate alone that is not in the chart. So the gate is what keeps them
// from starting on half-restored data. Hosts before Kubernetes 1.27 accept the gate, and drop it.

/** Must come before the first command that may change the data. After it, an error starts nothing. */
export const beginDataChange = shellCode`unchanged=`

interface StopOptions {
  /** Deployed etcd, if the restore replaces its files. */
  readonly etcd?: NamedWorkload | null
  /** The volume claims with the data of the store. */
  readonly claims?: readonly string[]
  /** Replaces an earlier trap of the script, and so must repeat its commands. */
  readonly onExit?: readonly PrintedCommand[]
  /** Runs before an error undoes the stop. */
  readonly beforeUndo?: readonly PrintedCommand[]
  readonly mark?: RestoringMark
}

const listStoppedWorkloads = ({ controlPlane }: RunbookContext, { etcd }: StopOptions) =>
  etcd ? [controlPlane, etcd] : [controlPlane]

/** Retains the volumes of workloads, marks the control plane as restoring, and gates and stops its pods. */
export function buildStopForRestore(
  context: RunbookContext,
  options: StopOptions = {},
): readonly PrintedCommand[] {
  return [
    ...buildRetainVolumesCommands(context),
    ...buildUndoTrapCommands(context, options),
    ...buildSetRestoringMarkCommands(context, options.mark ?? 'true'),
    ...listStoppedWorkloads(context, options).flatMap((workload) => [
      buildPatchGateCommand(context, workload),
      buildScaleWorkloadCommand(context, workload, 0),
      buildWaitForNoScheduledPods(context, workload),
    ]),
  ]
}

export const buildStartEtcdAfterRestore = (
  context: RunbookContext,
  etcd: NamedWorkload,
): readonly PrintedCommand[] => [
  ...buildRemoveGateCommands(context, etcd),
  ...buildStartWorkloadCommands(context, etcd),
]

/** Ends a restore: removes the gate and the mark, and starts the control plane. */
export const buildStartControlPlaneAfterRestore = (context: RunbookContext): readonly PrintedCommand[] => [
  ...buildRemoveGateCommands(context, context.controlPlane),
  ...buildRemoveRestoringMarkCommands(context),
  ...buildStartWorkloadCommands(context, context.controlPlane),
]

/**
 * A missing image or a full volume shows only once everything has stopped. This trap then removes the gates,
 * and starts a control plane that was ready. It does neither if an earlier restore is unfinished, or if a
 * claim is being deleted: that data goes with the stopped pod.
 */
function buildUndoTrapCommands(context: RunbookContext, options: StopOptions): readonly PrintedCommand[] {
  const { claims = [], onExit = [], beforeUndo = [] } = options
  const workloads = listStoppedWorkloads(context, options).toReversed()
  const readDeletionTimes = kubectl(
    context,
    'get',
    ...claims.map((claim) => `pvc/${claim}`),
    ['--ignore-not-found'],
    ['--output', 'jsonpath={..deletionTimestamp}'],
  )
  return [
    nameRun,
    defineShellFunction(
      'undo_stop',
      // A restore in another terminal may have begun to change the data since.
      buildReadLastRunCommand(context),
      shellCode`test "$last_run" = "$run" || return 0`,
      ...beforeUndo,
      ...workloads.flatMap((workload) => buildRemoveGateCommands(context, workload)),
      shellCode`test "$state" != ,, || return 0`,
      ...buildRemoveRestoringMarkCommands(context),
      ...workloads.map((workload) => buildScaleWorkloadCommand(context, workload, workload.replicas)),
      shellCode`echo 'The restore has failed, and the control plane starts again.' >&2`,
    ),
    buildReadRestoreStateCommand(context, '.status.readyReplicas'),
    shellCode`case "$state" in *,,) unchanged=yes ;; *) unchanged= ;; esac`,
    ...(claims.length > 0
      ? [
          assignShellVariable('deleted', readDeletionTimes),
          shellCode`test -z "$deleted" || ${beginDataChange}`,
        ]
      : []),
    buildExitTrap(...onExit, shellCode`test -z "$unchanged" || undo_stop`),
  ]
}

/** Kubernetes merges this list by name, so other gates stay. */
function buildPatchGateCommand(
  context: RunbookContext,
  { kindAndName }: NamedWorkload,
  directive: JsonObject = {},
): PrintedCommand {
  const patch = { spec: { template: { spec: { schedulingGates: [{ name: restoreGate, ...directive }] } } } }
  return kubectl(context, 'patch', kindAndName, ['--patch', JSON.stringify(patch)])
}

function buildRemoveGateCommands(
  context: RunbookContext,
  workload: NamedWorkload,
): readonly PrintedCommand[] {
  return [
    // If a workload has no gates, older API servers take the patch for one that adds the gate.
    assignShellVariable(
      'gate',
      kubectl(context, 'get', workload.kindAndName, ['--output', `jsonpath=${restoreGateField}`]),
    ),
    shellCode`test -z "$gate" || ${buildPatchGateCommand(context, workload, { $patch: 'delete' })}`,
    // A StatefulSet does not replace the gated pods that a deployment has created.
    kubectl(
      context,
      'delete',
      'pod',
      ['--selector', workload.selector],
      ['--field-selector', 'spec.nodeName='],
    ),
  ]
}

/** `kubectl wait --for=delete` would also wait for gated pods. Scaling down leaves evicted pods. */
function buildWaitForNoScheduledPods(context: RunbookContext, { selector }: NamedWorkload): PrintedCommand {
  const listPods = kubectl(
    context,
    'get',
    'pod',
    ['--selector', selector],
    ['--field-selector', 'spec.nodeName!=,status.phase!=Failed,status.phase!=Succeeded'],
    ['--output', 'name'],
  )
  return buildRetryLoop(shellCode`${assignShellVariable('pods', listPods)} && test -z "$pods"`, {
    pauseSeconds: 2,
  })
}
