import { runWithWorkFolder } from '../../../../core/text/shell/backup-files.ts'
import type { PrintedCommand } from '../../../../core/text/shell/command.ts'
import {
  buildLoopOverVariable,
  buildLoopOverWords,
  buildRetryLoop,
  buildShellAssertion,
  defineShellFunction,
  shellCode,
} from '../../../../core/text/shell/compose.ts'
import { buildWaitForRolloutCommand } from '../procedure.ts'
import { buildReserveVolumeCommands } from '../workload-volumes.ts'
import { buildPauseChecks } from './argo-cd.ts'
import { defineReadValues, type EtcdContext } from './checks.ts'
import {
  buildRenameClaimCommands,
  buildUnlockCommands,
  checkLock,
  defineSharedFunctions,
  readPhase,
  runIf,
  volume,
  waitForOldVolumes,
} from './functions.ts'
import type { Rebuild } from './installers.ts'
import * as lock from './lock.ts'
import { buildSnapshotRestore, defineReadMember, hasDataTest } from './members.ts'
import * as statefulSet from './statefulset.ts'

// The script that gives up an unfinished rebuild of etcd. It needs no installer, and only a quorum of the old
// members. It needs the final snapshot only if their data has changed.

/** Returns null if the Runbook has no restore for the old values. */
export function buildWayBackScript({ from, to, installer }: Rebuild): PrintedCommand | null {
  const restore = buildSnapshotRestore(from)
  if (!restore) return null
  const pause = buildPauseChecks(installer)
  return runWithWorkFolder(
    statefulSet.declareStatefulSet('old_etcd', from),
    ...defineSharedFunctions(from),
    defineReadValues(from, to),
    defineReadMember(from),
    defineAdviseRestore(),
    defineHasOldData(from),
    ...pause.functions,
    ...lock.buildFindLastRunCommands(from),
    buildShellAssertion(
      shellCode`test -n "$last_run"`,
      'no rebuild is unfinished. To undo a finished one, plan a rebuild with the old values: the old volumes are out of date.',
    ),
    ...statefulSet.buildReadManagersCommands(from),
    ...pause.checks,
    lock.buildTakeOverCommand(from),
    shellCode`load_variables; stop_control_plane`,
    lock.buildNoteGenerationCommand(from),
    statefulSet.buildReadVersionCommand(from, 'etcd_version'),
    runIf(
      shellCode`test -n "$snapshot" || test "$etcd_version" != "$old_etcd_version"`,
      buildLoopOverVariable('volume', 'old_volumes', readPhase(from)),
      shellCode`remove_etcd`,
      buildLoopOverVariable(
        'volume',
        'old_volumes',
        checkLock,
        ...buildRenameClaimCommands(from, ''),
        ...buildReserveVolumeCommands(from, volume),
      ),
      checkLock,
      ...statefulSet.buildApplyCommands(from, 'old_etcd'),
    ),
    waitForOldVolumes(from, '='),
    // The variable names the file, so that it has no effect on a later rebuild in the same terminal.
    runIf(
      shellCode`test -n "$snapshot" && test ${{ shellText: '"${RESTORE_SNAPSHOT:-}"' }} = "$snapshot"`,
      ...restore.unpackCommands,
      ...restore.replaceDataCommands,
    ),
    buildRetryLoop(shellCode`has_old_data`, { timeoutCommands: [adviseRestore] }),
    // Only now, because the new etcd may reject the old values.
    shellCode`read_values`,
    buildShellAssertion(
      shellCode`test "$values" = old`,
      'etcd runs on its old volumes, but something has deployed other values. Deploy the old ones without waiting for the pods, and run the block again.',
    ),
    ...pause.checks,
    ...buildUnlockCommands(from),
    shellCode`echo 'Unlocked: etcd has its old data.'`,
    buildWaitForRolloutCommand(from, from.controlPlane),
    shellCode`echo 'Done: etcd runs on its old volumes.'`,
  )
}

const adviseRestore = shellCode`advise_restore`

function defineAdviseRestore(): PrintedCommand {
  const advice =
    'To restore the final snapshot on the old volumes, run this line, and then this block again. The present data stays on each volume.'
  return defineShellFunction(
    'advise_restore',
    shellCode`test -z "$snapshot" || printf '%s\n' ${advice} "RESTORE_SNAPSHOT='$snapshot'" >&2`,
  )
}

/**
 * `has_old_data` fails while no member answers, and ends the script if one has other data. Without a saved
 * fingerprint, no script has touched the data.
 */
function defineHasOldData({ deployedEtcd }: EtcdContext): PrintedCommand {
  const isSameData = { shellText: 'test "$fingerprint" = "${expected:-$fingerprint}"' }
  return defineShellFunction(
    'has_old_data',
    shellCode`answered=`,
    buildLoopOverWords(
      'member',
      deployedEtcd.pods,
      shellCode`read_member || continue`,
      shellCode`answered=yes`,
      shellCode`${hasDataTest} && ${isSameData} && continue`,
      shellCode`echo "Stopped: $member is empty, or has other data than before the rebuild. The control plane stays locked." >&2`,
      adviseRestore,
      shellCode`exit 1`,
    ),
    shellCode`test -n "$answered"`,
  )
}
