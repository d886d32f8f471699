import { t } from '../../../i18n/index.ts'
import { helmDriverOption } from '../../../core/exchange/installers/shared/commands.ts'
import {
  type PrintedCommand,
  buildShellCommand,
  type ShellOption,
  type ShellWord,
} from '../../../core/text/shell/command.ts'
import {
  assignShellVariable,
  buildExitTrap,
  buildFailFastSubshell,
  buildShellAssertion,
  pipeCommands,
  shellCode,
} from '../../../core/text/shell/compose.ts'
import { isEffectiveSettingTrue, readObjectName, type RunbookContext } from '../runbook-context.ts'
import { kubectl, type RunbookBlock, runbookBlock, withSummary, buildGetIfExistsCommand } from '../write.ts'
import {
  type BackupProcedures,
  backupToRestoreVariable,
  buildCreateObjectCommand,
  buildScaleWorkloadCommand,
} from './procedure.ts'
import { buildUnfinishedRestoreCheck } from './restoring-mark.ts'
import { buildStartControlPlaneAfterRestore, buildStopForRestore } from './stop-for-restore.ts'
import {
  buildArchiveCheckBlocks,
  buildSnapshotAddressPrompt,
  buildArchiveCheckCommands,
} from './snapshot-archive.ts'
import { buildTakeSnapshotBlocks, buildSnapshotExistsCheck, type SnapshotCli } from './snapshot-cli.ts'
import { hasPrivateNodes } from '../../../core/cluster/topology/paths.ts'
import {
  type DryRun,
  buildDryRunRequest,
  dryRunOption,
  pipeToDryRun,
  prependDryRun,
} from './dry-run/dry-run.ts'
import { buildPrintSecretUsageCommand } from './dry-run/freed-quota.ts'
import {
  buildPrintSnapshotPodCommand,
  firstMinorWithOptionsSecret,
  snapshotPodLabel,
} from './dry-run/pod-models.ts'
import { buildFirstClaim, buildLostClaimDryRun, listStoreClaims } from './volumes.ts'

// The runbook's commands to back up and restore with `vcluster snapshot` and `vcluster restore`. They apply
// to SQLite and embedded etcd, whose data is in the pods of the control plane.

/** Minor versions of the chart: 30 stands for vCluster 0.30. */
const firstMinorWithSnapshotStatus = 30
const firstMinorWithDriverOption = 34
const firstMinorWithoutPausedAnnotation = 34

const snapshotSelector = `app=${snapshotPodLabel}`

export const snapshotProcedures: BackupProcedures = {
  backUp: (context, saveValuesCommands) => [
    runbookBlock.text(t`Use a vCluster CLI of the same minor version as the chart.`),
    ...buildTakeSnapshotBlocks(
      getSnapshotCli(context),
      [buildUnfinishedRestoreCheck(context)],
      saveValuesCommands,
    ),
    ...buildArchiveCheckBlocks({ expectsSyncerMappings: hasSyncerMappingsInSnapshot(context) }),
  ],
  restore: (context) => [
    runbookBlock.text(describeSnapshotRestore(context)),
    runbookBlock.warning(describeCheckLimits(context)),
    ...buildBlockedPortsWarning(context),
    buildSnapshotAddressPrompt(),
    withSummary(
      t`Stops the control plane, restores the snapshot, and starts the control plane.`,
      runbookBlock.titledCommand(
        t`Replace all data with the snapshot`,
        buildRestoreScript(context),
        describeCliRestoreResult(),
      ),
    ),
    ...runbookBlock.list(explainRestoreErrors(context)),
  ],
}

function getSnapshotCli(context: RunbookContext): SnapshotCli {
  const { config, minor, context: kubectlContextName } = context
  const { name, namespace } = config.release
  return {
    releaseName: name,
    canQuerySnapshotStatus: minor >= firstMinorWithSnapshotStatus,
    showFailureCommand: kubectl(context, 'get', 'events', [
      '--field-selector',
      'reason=SnapshotRequestFailed',
    ]),
    buildCommand: (verb, url, ...options) => {
      const allOptions: ShellOption[] = [...options, ['--namespace', namespace]]
      // Without `--driver`, the CLI would use the driver that "vcluster use driver" chose. `snapshot get`
      // does not have this option. Source: loft-sh/vcluster cmd/vclusterctl/cmd.
      const needsDriver = minor >= firstMinorWithDriverOption && verb !== 'snapshot get'
      if (needsDriver) allOptions.push(helmDriverOption)
      if (kubectlContextName !== undefined) allOptions.push(['--context', kubectlContextName])
      return buildShellCommand(`vcluster ${verb}`, name, url, ...allOptions)
    },
  }
}

/**
 * Checks whether an intact snapshot lists the syncer's mappings: the keys in the backing store that record
 * the synced objects. A snapshot of embedded etcd lists no keys, because it is one file. Private nodes have
 * no syncer.
 */
function hasSyncerMappingsInSnapshot(context: RunbookContext): boolean {
  return context.topology.store === 'sqlite' && !hasPrivateNodes(context.view.effectiveValues)
}

/**
 * Commands for the annotation `loft.sh/paused`. Before 0.34, the CLI finds a stopped StatefulSet only if the
 * StatefulSet has this annotation. A restore leaves the annotation behind, so we must also remove it.
 *
 * Sources: loft-sh/vcluster pkg/cli/find/find.go, pkg/lifecycle/lifecycle.go@v0.24.0,v0.33.0.
 */
interface PausedAnnotationCommands {
  readonly add: readonly PrintedCommand[]
  /** Adds the annotation only if the control plane has 0 replicas. */
  readonly addIfStopped: readonly PrintedCommand[]
  readonly remove: readonly PrintedCommand[]
}

function buildPausedAnnotationCommands(context: RunbookContext): PausedAnnotationCommands {
  if (context.minor >= firstMinorWithoutPausedAnnotation) return { add: [], addIfStopped: [], remove: [] }
  const { kindAndName } = context.controlPlane
  const addCommand = kubectl(context, 'annotate', kindAndName, 'loft.sh/paused=true', ['--overwrite'])
  const readReplicasCommand = kubectl(context, 'get', kindAndName, ['--output', 'jsonpath={.spec.replicas}'])
  return {
    add: [addCommand],
    addIfStopped: [
      assignShellVariable('replicas', readReplicasCommand),
      shellCode`test "$replicas" != 0 || ${addCommand}`,
    ],
    remove: [kubectl(context, 'annotate', kindAndName, 'loft.sh/paused-')],
  }
}

/** Builds the script that verifies a snapshot, and restores it. */
function buildRestoreScript(context: RunbookContext): PrintedCommand {
  const script = buildFailFastSubshell(
    // The archive is the copy of the snapshot that the user has downloaded.
    ...buildArchiveCheckCommands({ expectsSyncerMappings: hasSyncerMappingsInSnapshot(context) }),
    ...buildAddressCheckCommands(context),
    ...buildLabelFirstClaimCommands(context),
    // We cannot rely on the CLI to stop the control plane. After an interrupted restore, the CLI skips that
    // step, and replaces the data while the pod still runs (measured with 0.36.1).
    ...buildStopForRestore(context, { claims: listStoreClaims(context) }),
    buildDeleteEarlierRestoreCommand(context),
    ...buildCliRestoreCommands(context, backupToRestoreVariable),
    ...buildStartControlPlaneAfterRestore(context),
  )
  const claim = buildFirstClaim(context)
  const unlabelledClaim = claim && { ...claim, metadata: { name: readObjectName(claim) } }
  return prependDryRun(context, script, [
    buildLostClaimDryRun(context, unlabelledClaim),
    buildCliRestoreDryRun(context),
  ])
}

/**
 * The CLI also deletes the pods of workloads, but does not wait for them. So they free no part of a quota in
 * time.
 */
export function buildCliRestoreDryRun(context: RunbookContext): DryRun {
  const commands = [buildDryRunRequest(pipeToDryRun(context, buildPrintSnapshotPodCommand(context)))]
  if (context.minor >= firstMinorWithOptionsSecret) {
    const metadata = { name: 'vcluster-snapshot-options-dryrun', labels: { app: snapshotPodLabel } }
    const secretJson = JSON.stringify({ apiVersion: 'v1', kind: 'Secret', metadata })
    commands.push(
      buildDryRunRequest(
        buildCreateObjectCommand(context, secretJson, dryRunOption),
        buildPrintSecretUsageCommand(context, snapshotSelector),
      ),
    )
  }
  return { commands, leftoverSelector: snapshotSelector }
}

/** Builds commands that ask the CLI whether the snapshot exists at its address. An old CLI cannot tell. */
function buildAddressCheckCommands(context: RunbookContext): readonly PrintedCommand[] {
  const cli = getSnapshotCli(context)
  if (!cli.canQuerySnapshotStatus) return []
  // To answer, the CLI must find the control plane, even if an earlier run of the script has stopped it.
  const pausedAnnotation = buildPausedAnnotationCommands(context)
  return [...pausedAnnotation.addIfStopped, buildSnapshotExistsCheck(cli)]
}

/**
 * Builds commands that label the first volume claim, if it exists. The CLI recreates a lost claim without
 * labels, but later searches for the claim by its labels. Each further restore would then fail with "already
 * exists".
 */
export function buildLabelFirstClaimCommands(context: RunbookContext): readonly PrintedCommand[] {
  const { claimNamesPerPod, matchLabels } = context.controlPlane
  const [claimName] = claimNamesPerPod.flat()
  if (claimName === undefined) return []
  const claimRef = `pvc/${claimName}`
  const findCommand = buildGetIfExistsCommand(context, claimRef, 'name')
  const labelPatch = JSON.stringify({ metadata: { labels: matchLabels } })
  const labelCommand = kubectl(context, 'patch', claimRef, ['--patch', labelPatch])
  return [assignShellVariable('claim', findCommand), shellCode`test -z "$claim" || ${labelCommand}`]
}

/**
 * Deletes the pod of an interrupted `vcluster restore`, which may still write to the volume, and waits until
 * it is gone. After a closed terminal, nothing else deletes it or its Secret.
 */
export function buildDeleteEarlierRestoreCommand(context: RunbookContext): PrintedCommand {
  return kubectl(context, 'delete', 'pod', ['--selector', snapshotSelector], ['--timeout', '5m'])
}

/**
 * Builds the commands that run `vcluster restore`, and stop the control plane if the restore fails.
 * Otherwise, the control plane might run with an empty store, because the CLI starts it even after an error
 * (measured with 0.36.1).
 */
export function buildCliRestoreCommands(
  context: RunbookContext,
  address: ShellWord,
): readonly PrintedCommand[] {
  const pausedAnnotation = buildPausedAnnotationCommands(context)
  const stopCommand = buildScaleWorkloadCommand(context, context.controlPlane, 0)
  // A failing command exits the script, and the shell then runs the commands of this trap. It replaces the
  // one that undoes the stop.
  const setFailureTrap = buildExitTrap(stopCommand, ...pausedAnnotation.remove)
  const clearFailureTrap = shellCode`trap - EXIT`
  return [
    setFailureTrap,
    ...pausedAnnotation.add,
    // The CLI also exits with 0 if its pod is stopped halfway (measured with 0.37.0-rc.1).
    buildShellAssertion(
      pipeCommands(
        getSnapshotCli(context).buildCommand('restore', address),
        shellCode`tee -a /dev/stderr`,
        buildShellCommand('grep -c', 'Successfully restored snapshot'),
      ),
      'the restore has not finished. Do not start the control plane.',
    ),
    ...pausedAnnotation.remove,
    clearFailureTrap,
  ]
}

export const describeCliRestoreResult = (): string =>
  t`You should see "Successfully restored snapshot". If the restore fails or is interrupted, the block stops the control plane. Do not start it, because an empty store deletes all workloads: remove the cause, and run the block again.`

export function describeSnapshotRestore({ topology, controlPlane }: RunbookContext): string {
  const hasSeveralEtcdMembers = topology.store === 'embedded-etcd' && controlPlane.replicas > 1
  return hasSeveralEtcdMembers
    ? t`The block stops the control plane, restores the snapshot in a separate pod and starts the control plane again. It deletes the volumes of the etcd members: the first member gets the restored data, and the others join it with empty volumes. All workload pods are recreated.`
    : t`The block stops the control plane, restores the snapshot in a separate pod and starts the control plane again. All workload pods are recreated.`
}

function describeCheckLimits(context: RunbookContext): string {
  return getSnapshotCli(context).canQuerySnapshotStatus
    ? t`The block checks that the snapshot exists, and that your copy of it is not empty or truncated. It cannot detect a corrupt object.`
    : t`The block checks that your copy of the snapshot is not empty or truncated, but cannot detect a corrupt object. This version cannot verify the address: check it in the registry or bucket.`
}

/**
 * Returns a warning if the chart's NetworkPolicy limits the ports of a restore. Source: loft-sh/vcluster
 * chart/templates/networkpolicy.yaml@v0.31.0,v0.36.1.
 */
function buildBlockedPortsWarning(context: RunbookContext): readonly RunbookBlock[] {
  if (!isEffectiveSettingTrue(context, ['policies', 'networkPolicy', 'enabled'])) return []
  const policyName = `vc-snapshot-${context.config.release.name}`
  return [
    runbookBlock.warning(
      t`From 0.31, the NetworkPolicy ${policyName} allows the restore only the ports 443, 6443 and 8443. For another port, such as 9000 of MinIO, first add an egress policy for pods with the label app=vcluster-snapshot.`,
    ),
  ]
}

function explainRestoreErrors({ topology }: RunbookContext): readonly string[] {
  const truncatedSnapshotHelp = t`"unexpected EOF": the snapshot is truncated, so choose another one. vCluster has put the previous data back. Scale the control plane up again only if it worked before, and no restore was interrupted.`
  if (topology.store !== 'sqlite') return [truncatedSnapshotHelp]
  return [
    truncatedSnapshotHelp,
    t`"failed to get latest revision": the database is damaged. Move state.db, state.db-wal and state.db-shm into another folder of the volume, and run the block again.`,
  ]
}
