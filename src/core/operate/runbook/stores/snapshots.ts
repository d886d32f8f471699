import { t } from '../../../../i18n/index.ts'
import { helmDriver } from '../../../exchange/targets/commands.ts'
import { type Command, command, expanded, joined, type Word } from '../../../text/shell/command.ts'
import { fillIn, piped, procedure, waitUntil } from '../../../text/shell/compose.ts'
import type { RunbookFacts } from '../runbook-context.ts'
import { type RunbookBlock, write } from '../write.ts'
import {
  type BackupProcedures,
  chooseBackup,
  chosenBackup,
  nameBackup,
  newBackup,
  printBackup,
} from './procedure.ts'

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
}

/** `snapshot get` does not wait, and succeeds even if there is no snapshot (loft-sh/vcluster pkg/snapshot/request.go@v0.36.1). */
const isCompleted = ({ run }: Snapshots, url: Word): Command =>
  piped(run('snapshot get', url), command('grep', 'Completed'))

export function takeSnapshot(snapshots: Snapshots, extra: readonly Command[] = []): readonly RunbookBlock[] {
  const { run, hasStatus, name } = snapshots
  const take = hasStatus
    ? [run('snapshot create', newBackup), waitUntil(isCompleted(snapshots, newBackup))]
    : [run('snapshot', newBackup)]
  return [
    write.command(
      fillIn('SNAPSHOTS', 'oci://REGISTRY/REPOSITORY'),
      t`Replace the address, and log in to it; s3://BUCKET/KEY works as well. Each backup adds its name after a colon.`,
    ),
    write.command(
      procedure(nameBackup(joined(expanded('$SNAPSHOTS'), `:${name}-`)), ...take, printBackup, ...extra),
      t`The backup is complete if "Backup:" and its address appear. Otherwise, check the log of the control plane.`,
    ),
  ]
}

/** `vcluster restore` deletes pods and volumes before it reads the snapshot, and starts the control plane even if that fails. */
export const restoreSnapshot = (snapshots: Snapshots, note: string): readonly RunbookBlock[] => [
  chooseBackup(),
  ...(snapshots.hasStatus
    ? []
    : [
        write.warning(
          t`This version cannot verify a snapshot. Check in the registry or bucket that it exists.`,
        ),
      ]),
  write.command(
    procedure(
      ...(snapshots.hasStatus ? [isCompleted(snapshots, chosenBackup)] : []),
      snapshots.run('restore', chosenBackup),
    ),
    note,
  ),
]

/** Since 0.34, all but `snapshot get` use the driver that "vcluster use driver" chose. Source: loft-sh/vcluster cmd/vclusterctl/cmd. */
function snapshotsOf({ config, minor, context }: RunbookFacts): Snapshots {
  const { name, namespace } = config.release
  return {
    name,
    hasStatus: minor >= 30,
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
    ...restoreSnapshot(
      snapshotsOf(facts),
      t`The output ends with "Successfully restored snapshot". If the command fails, run it again before you do anything else: do not use a partly restored virtual cluster.`,
    ),
  ],
}
