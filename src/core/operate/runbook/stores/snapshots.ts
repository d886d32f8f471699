import { t } from '../../../../i18n/index.ts'
import { helmDriver } from '../../../exchange/targets/commands.ts'
import { type Command, command, expanded, joined, type Word } from '../../../text/shell/command.ts'
import {
  assign,
  fillIn,
  onExit,
  piped,
  procedure,
  shellCode,
  waitUntil,
} from '../../../text/shell/compose.ts'
import type { RunbookFacts } from '../runbook-context.ts'
import { kubectl, type RunbookBlock, write } from '../write.ts'
import {
  type BackupProcedures,
  chooseBackup,
  chosenBackup,
  nameBackup,
  newBackup,
  printBackup,
  scaleTo,
  startWorkload,
} from './procedure.ts'
import { retainWorkloadVolumes } from './workload-volumes.ts'

/** A command of the vCluster CLI for a snapshot. */
type SnapshotCommand = (
  verb: 'snapshot' | 'snapshot create' | 'snapshot get' | 'restore',
  url: Word,
) => Command

/** The snapshots of one cluster. */
export interface Snapshots {
  readonly run: SnapshotCommand
  /** Since 0.30, the control plane takes them in the background, and the CLI can read their status. */
  readonly hasStatus: boolean
  readonly name: string
  /** Prints why a snapshot failed. */
  readonly showFailure: Command
}

/** `snapshot get` does not wait, and succeeds even if there is no snapshot (loft-sh/vcluster pkg/snapshot/request.go@v0.36.1). */
export const isSnapshotCompleted = ({ run }: Snapshots, url: Word): Command =>
  piped(run('snapshot get', url), command('grep', 'Completed'))

/** The CLI does not list a failed snapshot. */
function waitForSnapshot(snapshots: Snapshots): readonly Command[] {
  const hasEnded = command('grep -E', 'Completed|No snapshot found')
  return [
    waitUntil(piped(snapshots.run('snapshot get', newBackup), hasEnded)),
    shellCode`${isSnapshotCompleted(snapshots, newBackup)} || { ${snapshots.showFailure}; exit 1; }`,
  ]
}

/** The name goes before the options: `s3://bucket/key:NAME-TIME?region=eu-west-1`. */
const nameSnapshot = (name: string): readonly Command[] => [
  assign('base', { shell: '${SNAPSHOTS%%[?]*}' }),
  nameBackup(joined(expanded('$base'), `:${name}-`), { shell: '${SNAPSHOTS#"$base"}' }),
]

export function takeSnapshot(snapshots: Snapshots, extra: readonly Command[] = []): readonly RunbookBlock[] {
  const { run, hasStatus, name } = snapshots
  const take = hasStatus
    ? [run('snapshot create', newBackup), ...waitForSnapshot(snapshots)]
    : [run('snapshot', newBackup)]
  return [
    write.command(
      fillIn('SNAPSHOTS', 'oci://REGISTRY/REPOSITORY'),
      t`Replace the address, and log in to it; s3://BUCKET/KEY works as well. Each backup adds its name after a colon.`,
    ),
    write.command(
      procedure(...nameSnapshot(name), ...take, printBackup, ...extra),
      t`The backup is complete if "Backup:" and its address appear. Otherwise, check the log of the control plane.`,
    ),
  ]
}

/** Since 0.34, all but `snapshot get` use the driver that "vcluster use driver" chose. Source: loft-sh/vcluster cmd/vclusterctl/cmd. */
function snapshotsOf(facts: RunbookFacts): Snapshots {
  const { config, minor, context } = facts
  const { name, namespace } = config.release
  return {
    name,
    hasStatus: minor >= 30,
    showFailure: kubectl(facts, 'get', 'events', ['--field-selector', 'reason=SnapshotRequestFailed']),
    run: (verb, url) =>
      command(
        `vcluster ${verb}`,
        name,
        url,
        ['--namespace', namespace],
        ...(minor < 34 || verb === 'snapshot get' ? [] : [helmDriver]),
        ...(context === undefined ? [] : [['--context', context] as const]),
      ),
  }
}

/** The CLI recreates a lost claim without the labels by which it looks for it, so each later restore would fail with "already exists". */
function labelFirstClaim(facts: RunbookFacts): readonly Command[] {
  const { claims, matchLabels: labels } = facts.controlPlane
  const [claim] = claims.flat()
  if (claim === undefined) return []
  const label = kubectl(facts, 'patch', `pvc/${claim}`, ['--patch', JSON.stringify({ metadata: { labels } })])
  return [
    assign('claim', kubectl(facts, 'get', `pvc/${claim}`, ['--ignore-not-found'], ['--output', 'name'])),
    shellCode`test -z "$claim" || ${label}`,
  ]
}

/**
 * Before 0.34, the CLI finds a stopped StatefulSet only if it is marked as paused, and a restore leaves that mark behind. Sources:
 * loft-sh/vcluster pkg/cli/find/find.go, pkg/lifecycle/lifecycle.go@v0.24.0,v0.33.0.
 */
function pausedMark(facts: RunbookFacts): Record<'add' | 'remove', readonly Command[]> {
  if (facts.minor >= 34) return { add: [], remove: [] }
  const { ref } = facts.controlPlane
  return {
    add: [
      assign('replicas', kubectl(facts, 'get', ref, ['--output', 'jsonpath={.spec.replicas}'])),
      shellCode`test "$replicas" != 0 || ${kubectl(facts, 'annotate', ref, 'loft.sh/paused=true', ['--overwrite'])}`,
    ],
    remove: [kubectl(facts, 'annotate', ref, 'loft.sh/paused-')],
  }
}

/** `vcluster restore` starts the control plane even after an error, perhaps with an empty store. Measured with 0.36.1. */
function restoreSnapshot(facts: RunbookFacts): Command {
  const snapshots = snapshotsOf(facts)
  const mark = pausedMark(facts)
  return procedure(
    ...mark.add,
    ...(snapshots.hasStatus ? [isSnapshotCompleted(snapshots, chosenBackup)] : []),
    ...retainWorkloadVolumes(facts),
    ...labelFirstClaim(facts),
    onExit(scaleTo(facts, facts.controlPlane, 0), ...mark.remove),
    snapshots.run('restore', chosenBackup),
    ...mark.remove,
    shellCode`trap - EXIT`,
    ...startWorkload(facts, facts.controlPlane),
  )
}

/** vCluster's own snapshots, for stores in the pods of the control plane. */
export const snapshotProcedures: BackupProcedures = {
  backUp: (facts, extra) => [
    write.text(t`Use a vCluster CLI of the same minor version as the chart.`),
    ...takeSnapshot(snapshotsOf(facts), extra),
  ],
  restore: (facts) => [
    write.text(
      facts.topology.store === 'embedded-etcd' && facts.controlPlane.replicas > 1
        ? t`The CLI stops the control plane, restores the snapshot in a separate pod and starts the control plane again. It deletes the volumes of the etcd members: the first member gets the restored data, and the others join it with empty volumes. All workload pods are recreated.`
        : t`The CLI stops the control plane, restores the snapshot in a separate pod and starts the control plane again. All workload pods are recreated.`,
    ),
    write.warning(
      snapshotsOf(facts).hasStatus
        ? t`The CLI can check that the snapshot exists, but not that it is intact.`
        : t`This version cannot verify a snapshot. Check in the registry or bucket that it exists.`,
    ),
    chooseBackup(),
    write.command(
      restoreSnapshot(facts),
      t`The output contains "Successfully restored snapshot". If the restore fails, the block stops the control plane. Do not start it, because an empty store deletes all workloads: remove the cause, and run the block again.`,
    ),
  ],
}
