import { t } from '../../../../i18n/index.ts'
import {
  type PrintedCommand,
  buildShellCommand,
  wordWithShellVariables,
  type ShellWord,
} from '../../../text/shell/command.ts'
import {
  assignShellVariable,
  buildLoopOverWords,
  buildExitTrap,
  buildShellAssertion,
  pipeCommands,
  buildFailFastSubshell,
  shellCode,
} from '../../../text/shell/compose.ts'
import { read } from '../../../text/values/tree.ts'
import { readObjectName, type RunbookContext } from '../runbook-context.ts'
import { kubectl, runbookBlock } from '../write.ts'
import {
  type BackupProcedures,
  buildBackupNamePrompt,
  jsonVariableSlot,
  toJsonWordWithVariables,
  buildSetBackupNameCommand,
  printBackupNameCommand,
  buildManualRestoreBlocks,
  restoringAnnotation,
  formatRestoreRetryNote,
  buildScaleWorkloadCommand,
  buildStartControlPlaneAfterRestore,
  buildStartWorkloadCommands,
  buildStopControlPlaneForRestore,
  buildStopWorkloadCommands,
} from './procedure.ts'

// The runbook's commands to back up and restore with VolumeSnapshots. They are for a backing store on volume
// claims that `vcluster snapshot` cannot save.

const apiGroup = 'snapshot.storage.k8s.io'
const claim = wordWithShellVariables('$claim')

/** Lists the volume claims that have the files of the backing store. */
export function listStoreClaims({ controlPlane, dataVolume }: RunbookContext): readonly string[] {
  // `claim` is one claim that the user has created. `claims` means that the StatefulSet creates one for each
  // pod.
  if (dataVolume?.kind === 'claim') return [dataVolume.name]
  return dataVolume?.kind === 'claims'
    ? controlPlane.pods.map((pod) => `${dataVolume.templateName}-${pod}`)
    : []
}

const createObject = (facts: RunbookContext, object: ShellWord): PrintedCommand =>
  pipeCommands(buildShellCommand('printf', '%s', object), kubectl(facts, 'create', ['--filename', '-']))

/**
 * Waits for the snapshot of `$claim`. `backup` is `$backup` for a new backup, and `$BACKUP` for the one that
 * the user restores.
 */
const waitUntilReady = (facts: RunbookContext, backup: string): PrintedCommand =>
  kubectl(
    facts,
    'wait',
    wordWithShellVariables(`volumesnapshot/$claim-${backup}`),
    ['--for', 'jsonpath={.status.readyToUse}=true'],
    ['--timeout', '10m'],
  )

const buildVolumeSnapshot = (): ShellWord =>
  toJsonWordWithVariables(
    {
      apiVersion: `${apiGroup}/v1`,
      kind: 'VolumeSnapshot',
      metadata: { name: jsonVariableSlot },
      spec: { source: { persistentVolumeClaimName: jsonVariableSlot } },
    },
    wordWithShellVariables('$claim-$backup'),
    claim,
  )

/** Returns the claim that the StatefulSet would create, with its snapshot as the data source. */
function buildRestoredClaim({ controlPlane }: RunbookContext, template: string): ShellWord {
  const claimTemplate = controlPlane.claimTemplates.find(
    (candidate) => readObjectName(candidate) === template,
  )
  return toJsonWordWithVariables(
    {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: jsonVariableSlot, labels: controlPlane.matchLabels },
      spec: {
        ...read.object(claimTemplate ?? {}, ['spec']),
        dataSource: { apiGroup, kind: 'VolumeSnapshot', name: jsonVariableSlot },
      },
    },
    claim,
    wordWithShellVariables('$claim-$BACKUP'),
  )
}

/** The backup always ends by starting the control plane, which must not happen on a half-restored volume. */
function requireNoUnfinishedRestore(facts: RunbookContext): readonly PrintedCommand[] {
  const fields = `jsonpath={.spec.replicas},{.metadata.annotations.${restoringAnnotation}}`
  return [
    // `0,true` means that the control plane has no replicas, and is marked as being restored.
    assignShellVariable('state', kubectl(facts, 'get', facts.controlPlane.kindAndName, ['--output', fields])),
    buildShellAssertion(
      shellCode`test "$state" != 0,true`,
      'a restore has not finished. Run it again first.',
    ),
  ]
}

/**
 * Both procedures are empty if the data is not on volume claims. Source: Kubernetes documentation, "Volume
 * Snapshots".
 */
export const volumeProcedures: BackupProcedures = {
  backUp(facts, extraCommands) {
    const claims = listStoreClaims(facts)
    if (claims.length === 0) return []
    const { controlPlane } = facts
    return [
      runbookBlock.text(
        t`Take a snapshot of the volume while nothing writes to it. The storage driver must support VolumeSnapshots. The API is unavailable meanwhile; workloads keep running.`,
      ),
      runbookBlock.titledCommand(
        t`Stop the control plane, and take a snapshot of its volume`,
        buildFailFastSubshell(
          kubectl(facts, 'get', `volumesnapshots.${apiGroup}`),
          ...requireNoUnfinishedRestore(facts),
          buildSetBackupNameCommand('backup-'),
          buildExitTrap(buildScaleWorkloadCommand(facts, controlPlane, controlPlane.replicas)),
          ...buildStopWorkloadCommands(facts, controlPlane),
          buildLoopOverWords(
            'claim',
            claims,
            createObject(facts, buildVolumeSnapshot()),
            waitUntilReady(facts, '$backup'),
          ),
          printBackupNameCommand,
          ...buildStartWorkloadCommands(facts, controlPlane),
          ...extraCommands,
        ),
        t`If "Backup:" and its name appear, the storage driver reports the snapshot as ready; its data was not read. If the cluster has no VolumeSnapshots, copy the volume with the tools of your storage.`,
      ),
    ]
  },
  restore(facts) {
    const { dataVolume } = facts
    const claims = listStoreClaims(facts)
    const requireSnapshots = buildLoopOverWords('claim', claims, waitUntilReady(facts, '$BACKUP'))
    // The user created this claim, so its size and class are not known here.
    if (dataVolume?.kind === 'claim')
      return buildManualRestoreBlocks(
        facts,
        runbookBlock.text(
          t`Delete the PersistentVolumeClaim ${dataVolume.name}, and create one with the same name, size and class that has the VolumeSnapshot of the backup as its dataSource.`,
        ),
        [requireSnapshots],
      )
    if (dataVolume?.kind !== 'claims' || claims.length === 0) return []
    return [
      runbookBlock.warning(t`This deletes the volumes with the current data.`),
      buildBackupNamePrompt(),
      runbookBlock.titledCommand(
        t`Replace the volumes with their snapshots`,
        buildFailFastSubshell(
          requireSnapshots,
          ...buildStopControlPlaneForRestore(facts),
          buildLoopOverWords(
            'claim',
            claims,
            kubectl(facts, 'delete', wordWithShellVariables('pvc/$claim'), ['--ignore-not-found']),
            createObject(facts, buildRestoredClaim(facts, dataVolume.templateName)),
          ),
          ...buildStartControlPlaneAfterRestore(facts),
        ),
        formatRestoreRetryNote(),
      ),
    ]
  },
}
