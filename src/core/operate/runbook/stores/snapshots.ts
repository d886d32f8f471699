import { t } from '../../../../i18n/index.ts'
import { buildImageCommand } from '../../../chart/facts/image-programs.ts'
import { helmDriverOption } from '../../../exchange/installers/shared/commands.ts'
import {
  type PrintedCommand,
  buildShellCommand,
  wordWithShellVariables,
  concatShellWords,
  type ShellOption,
  type ShellWord,
} from '../../../text/shell/command.ts'
import {
  assignShellVariable,
  declarePlaceholderVariable,
  buildExitTrap,
  buildShellAssertion,
  pipeCommands,
  buildFailFastSubshell,
  shellCode,
  buildRetryLoop,
} from '../../../text/shell/compose.ts'
import { isEffectiveSettingTrue, type RunbookContext } from '../runbook-context.ts'
import { kubectl, type RunbookBlock, runbookBlock } from '../write.ts'
import { buildHelperPod } from './helper-pod.ts'
import {
  type BackupProcedures,
  backupToRestoreVariable,
  buildSetBackupNameCommand,
  newBackupVariable,
  printBackupNameCommand,
  buildScaleWorkloadCommand,
  buildStartControlPlaneAfterRestore,
  buildStopControlPlaneForRestore,
  buildWaitForNoPodsCommand,
} from './procedure.ts'
import { buildArchiveCheckBlocks, askForSnapshot, requireCompleteArchive } from './snapshot-archive.ts'
import { listStoreClaims } from './volumes.ts'
import { retainWorkloadVolumes } from './workload-volumes.ts'

// The runbook's commands to back up and restore with `vcluster snapshot` and `vcluster restore`. They apply
// to SQLite and embedded etcd, whose data is in the pods of the control plane. `minor` is the second number
// of the chart version: 34 means vCluster 0.34.

/** Builds a command of the vCluster CLI for a snapshot. */
type SnapshotCommand = (
  verb: 'snapshot' | 'snapshot create' | 'snapshot get' | 'restore',
  url: ShellWord,
  ...options: readonly ShellOption[]
) => PrintedCommand

/** The snapshot commands of one virtual cluster. */
export interface SnapshotCommands {
  readonly run: SnapshotCommand
  /**
   * Whether the control plane takes snapshots in the background, and the CLI can read their status: true
   * since 0.30.
   */
  readonly hasStatus: boolean
  readonly name: string
  /** Prints why a snapshot failed. */
  readonly showFailure: PrintedCommand
}

/**
 * `snapshot get` does not wait, and succeeds even if there is no snapshot (loft-sh/vcluster
 * pkg/snapshot/request.go@v0.36.1).
 */
const checkCompleted = ({ run }: SnapshotCommands, url: ShellWord): PrintedCommand =>
  pipeCommands(run('snapshot get', url), buildShellCommand('grep', 'Completed'))

/**
 * Ends a restore whose snapshot cannot be found. Only `--debug` shows the reason, such as a denied access.
 */
export const requireSnapshot = (snapshots: SnapshotCommands): PrintedCommand =>
  buildShellAssertion(
    checkCompleted(snapshots, backupToRestoreVariable),
    'no completed snapshot was found. Check its address and your login.',
    snapshots.run('snapshot get', backupToRestoreVariable, ['--debug']),
  )

/** Waits until the snapshot has completed or failed. The CLI reports a failed one as "No snapshot found". */
function waitForSnapshot(snapshots: SnapshotCommands): readonly PrintedCommand[] {
  const grepForEnd = buildShellCommand('grep -E', 'Completed|No snapshot found')
  return [
    buildRetryLoop(pipeCommands(snapshots.run('snapshot get', newBackupVariable), grepForEnd)),
    buildShellAssertion(
      checkCompleted(snapshots, newBackupVariable),
      'the snapshot has failed.',
      snapshots.showFailure,
    ),
  ]
}

/**
 * Builds the URL of a new snapshot from `$SNAPSHOTS`. The name goes before the query:
 * `s3://bucket/key:NAME-TIME?region=eu-west-1`.
 */
const nameSnapshot = (name: string): readonly PrintedCommand[] => [
  // `$base` is the address up to `?`, and the suffix is the rest: the query.
  assignShellVariable('base', { shellText: '${SNAPSHOTS%%[?]*}' }),
  buildSetBackupNameCommand(concatShellWords(wordWithShellVariables('$base'), `:${name}-`), {
    shellText: '${SNAPSHOTS#"$base"}',
  }),
]

export function buildTakeSnapshotBlocks(
  snapshots: SnapshotCommands,
  extraCommands: readonly PrintedCommand[] = [],
): readonly RunbookBlock[] {
  const { run, hasStatus, name } = snapshots
  const snapshotCommands = hasStatus
    ? [run('snapshot create', newBackupVariable), ...waitForSnapshot(snapshots)]
    : [run('snapshot', newBackupVariable)]
  return [
    runbookBlock.command(
      declarePlaceholderVariable('SNAPSHOTS', 'oci://REGISTRY/REPOSITORY'),
      t`Replace the address, and log in to it; s3://BUCKET/KEY works as well. Each backup adds its name after a colon.`,
    ),
    runbookBlock.titledCommand(
      t`Take a snapshot, and upload it`,
      buildFailFastSubshell(
        ...nameSnapshot(name),
        ...snapshotCommands,
        printBackupNameCommand,
        ...extraCommands,
      ),
      t`If "Backup:" and its address appear, vCluster has uploaded a snapshot; its content was not checked. Otherwise, check the log of the control plane.`,
    ),
  ]
}

/**
 * Since 0.34, all verbs except `snapshot get` need `--driver`, or they use the one that "vcluster use driver"
 * chose. Source: loft-sh/vcluster cmd/vclusterctl/cmd.
 */
function createSnapshotCommands(facts: RunbookContext): SnapshotCommands {
  const { config, minor, context } = facts
  const { name, namespace } = config.release
  return {
    name,
    hasStatus: minor >= 30,
    showFailure: kubectl(facts, 'get', 'events', ['--field-selector', 'reason=SnapshotRequestFailed']),
    run: (verb, url, ...options) =>
      buildShellCommand(
        `vcluster ${verb}`,
        name,
        url,
        ...options,
        ['--namespace', namespace],
        ...(minor < 34 || verb === 'snapshot get' ? [] : [helmDriverOption]),
        ...(context === undefined ? [] : [['--context', context] as const]),
      ),
  }
}

/**
 * Checks whether a snapshot lists the keys of the syncer: embedded etcd is saved as one file, and private
 * nodes have no syncer.
 */
const hasMappings = (facts: RunbookContext): boolean =>
  facts.topology.store === 'sqlite' && !isEffectiveSettingTrue(facts, ['privateNodes', 'enabled'])

/**
 * Labels the first volume claim, if it exists. The CLI recreates a lost claim without the labels that it
 * later searches by, so each further restore would fail with "already exists".
 */
function labelFirstClaim(facts: RunbookContext): readonly PrintedCommand[] {
  const { claimNamesPerPod, matchLabels: labels } = facts.controlPlane
  const [claim] = claimNamesPerPod.flat()
  if (claim === undefined) return []
  const addLabels = kubectl(facts, 'patch', `pvc/${claim}`, [
    '--patch',
    JSON.stringify({ metadata: { labels } }),
  ])
  return [
    assignShellVariable(
      'claim',
      kubectl(facts, 'get', `pvc/${claim}`, ['--ignore-not-found'], ['--output', 'name']),
    ),
    shellCode`test -z "$claim" || ${addLabels}`,
  ]
}

/**
 * Returns commands that add and remove the annotation `loft.sh/paused`. Before 0.34, the CLI finds a stopped
 * StatefulSet only with it, and a restore leaves it behind. Sources: loft-sh/vcluster pkg/cli/find/find.go,
 * pkg/lifecycle/lifecycle.go@v0.24.0,v0.33.0.
 */
function buildPausedAnnotationCommands(
  facts: RunbookContext,
): Record<'add' | 'addIfStopped' | 'remove', readonly PrintedCommand[]> {
  if (facts.minor >= 34) return { add: [], addIfStopped: [], remove: [] }
  const { kindAndName } = facts.controlPlane
  const add = kubectl(facts, 'annotate', kindAndName, 'loft.sh/paused=true', ['--overwrite'])
  return {
    add: [add],
    addIfStopped: [
      assignShellVariable(
        'replicas',
        kubectl(facts, 'get', kindAndName, ['--output', 'jsonpath={.spec.replicas}']),
      ),
      shellCode`test "$replicas" != 0 || ${add}`,
    ],
    remove: [kubectl(facts, 'annotate', kindAndName, 'loft.sh/paused-')],
  }
}

/** The pod of an interrupted `vcluster restore` may still write to the volume. */
const waitForEarlierRestore = (facts: RunbookContext): PrintedCommand =>
  kubectl(
    facts,
    'wait',
    'pod',
    ['--for', 'delete'],
    ['--selector', 'app=vcluster-snapshot'],
    ['--field-selector', 'status.phase!=Succeeded,status.phase!=Failed'],
    ['--timeout', '5m'],
  )

/**
 * Returns the block that restores a snapshot. It stops the control plane itself: after an interrupted
 * restore, the CLI considers it paused, and restores beneath the running pod. The CLI also starts it after an
 * error, perhaps with an empty store, so an exit trap stops it again. Both were measured with 0.36.1.
 */
function restoreSnapshot(facts: RunbookContext): PrintedCommand {
  const snapshots = createSnapshotCommands(facts)
  const pausedAnnotation = buildPausedAnnotationCommands(facts)
  return buildFailFastSubshell(
    ...requireCompleteArchive(hasMappings(facts)),
    ...(snapshots.hasStatus ? [...pausedAnnotation.addIfStopped, requireSnapshot(snapshots)] : []),
    ...labelFirstClaim(facts),
    ...buildStopControlPlaneForRestore(facts),
    waitForEarlierRestore(facts),
    buildExitTrap(buildScaleWorkloadCommand(facts, facts.controlPlane, 0), ...pausedAnnotation.remove),
    ...pausedAnnotation.add,
    snapshots.run('restore', backupToRestoreVariable),
    ...pausedAnnotation.remove,
    shellCode`trap - EXIT`,
    ...buildStartControlPlaneAfterRestore(facts),
  )
}

/**
 * Moves state.db last: if the script is interrupted, the next restore fails again instead of reading the
 * leftover WAL files.
 */
const moveFilesScript =
  'cd "$0"; to=damaged-$(date +%s); mkdir -p "$to"; for file in state.db-wal state.db-shm state.db; do test ! -e "$file" || mv "$file" "$to"; done'

/**
 * Moves the SQLite files into another folder of their volume. Fails unless the control plane is stopped. Null
 * for other stores or distributions.
 */
export function moveDatabaseAside(facts: RunbookContext): PrintedCommand | null {
  const { controlPlane, topology, distro } = facts
  const [claim] = listStoreClaims(facts)
  if (topology.store !== 'sqlite' || distro !== 'k8s' || claim === undefined) return null
  const { ref, start, remove } = buildHelperPod(facts, controlPlane, claim, '/data')
  return buildFailFastSubshell(
    buildShellAssertion(
      kubectl(
        facts,
        'wait',
        controlPlane.kindAndName,
        ['--for', 'jsonpath={.spec.replicas}=0'],
        ['--timeout', '5s'],
      ),
      'the control plane is running. Try the restore first.',
    ),
    ...retainWorkloadVolumes(facts),
    buildWaitForNoPodsCommand(facts, controlPlane),
    ...start,
    kubectl(facts, 'exec', ref, buildImageCommand('busybox', 'sh', '-ec', moveFilesScript, '/data')),
    remove,
  )
}

/**
 * Warns that the chart's NetworkPolicy limits the ports of a restore. Source: loft-sh/vcluster
 * chart/templates/networkpolicy.yaml@v0.31.0,v0.36.1.
 */
function warnOfBlockedPorts(facts: RunbookContext): readonly RunbookBlock[] {
  if (!isEffectiveSettingTrue(facts, ['policies', 'networkPolicy', 'enabled'])) return []
  const policy = `vc-snapshot-${facts.config.release.name}`
  return [
    runbookBlock.warning(
      t`From 0.31, the NetworkPolicy ${policy} allows the restore only the ports 443, 6443 and 8443. For another port, such as 9000 of MinIO, first add an egress policy for pods with the label app=vcluster-snapshot.`,
    ),
  ]
}

export const snapshotProcedures: BackupProcedures = {
  backUp: (facts, extraCommands) => [
    runbookBlock.text(t`Use a vCluster CLI of the same minor version as the chart.`),
    ...buildTakeSnapshotBlocks(createSnapshotCommands(facts), extraCommands),
    ...buildArchiveCheckBlocks(hasMappings(facts)),
  ],
  restore: (facts) => [
    runbookBlock.text(
      facts.topology.store === 'embedded-etcd' && facts.controlPlane.replicas > 1
        ? t`The block stops the control plane, restores the snapshot in a separate pod and starts the control plane again. It deletes the volumes of the etcd members: the first member gets the restored data, and the others join it with empty volumes. All workload pods are recreated.`
        : t`The block stops the control plane, restores the snapshot in a separate pod and starts the control plane again. All workload pods are recreated.`,
    ),
    runbookBlock.warning(
      createSnapshotCommands(facts).hasStatus
        ? t`The block checks that the snapshot exists, and that your copy of it is not empty or truncated. It cannot detect a corrupt object.`
        : t`The block checks that your copy of the snapshot is not empty or truncated, but cannot detect a corrupt object. This version cannot verify the address: check it in the registry or bucket.`,
    ),
    ...warnOfBlockedPorts(facts),
    askForSnapshot(),
    runbookBlock.titledCommand(
      t`Replace all data with the snapshot`,
      restoreSnapshot(facts),
      t`You should see "Successfully restored snapshot". If the restore fails or is interrupted, the block stops the control plane. Do not start it, because an empty store deletes all workloads: remove the cause, and run the block again.`,
    ),
    ...runbookBlock.list([
      t`"unexpected EOF": the snapshot is truncated, so choose another one. vCluster has put the previous data back. Scale the control plane up again only if it worked before, and no restore was interrupted.`,
      ...(facts.topology.store === 'sqlite'
        ? [
            t`"failed to get latest revision": the database is damaged. Move state.db, state.db-wal and state.db-shm into another folder of the volume, and run the block again.`,
          ]
        : []),
    ]),
  ],
}
