import {
  buildHelmUpgradeWithOptions,
  buildValuesFileOptions,
} from '../../../../core/exchange/installers/shared/commands.ts'
import { getBackupsPath, runWithWorkFolder } from '../../../../core/text/shell/backup-files.ts'
import {
  type PrintedCommand,
  type ShellOption,
  wordWithShellVariables,
} from '../../../../core/text/shell/command.ts'
import {
  assignShellVariable,
  buildLoopOverVariable,
  buildLoopOverWords,
  buildRetryLoop,
  buildShellAssertion,
  defineShellFunction,
  indentCommands,
  shellCode,
} from '../../../../core/text/shell/compose.ts'
import { listNamedWorkloads } from '../../runbook-context.ts'
import { buildReleaseHelmCommand, kubectl, kubectlWithoutNamespace } from '../../write.ts'
import { findBackupCronJob } from '../backup-job.ts'
import { buildDryRunCheck, dryRunOption } from '../dry-run/dry-run.ts'
import { getDeployedEtcdAccess, selectEtcdMember } from '../etcd-access.ts'
import { buildDeployedRestore, buildEtcdBackupScript, listMemberClaims } from '../etcd.ts'
import {
  buildStartWorkloadCommands,
  buildStopWorkloadCommands,
  buildWaitForRolloutCommand,
} from '../procedure.ts'
import { buildReserveVolumeCommands, buildRetainVolumesCommands } from '../workload-volumes.ts'
import * as checks from './checks.ts'
import {
  askMember,
  buildCheckNoBackupCommands,
  buildRenameClaimCommands,
  selectOldVolumes,
  buildSuspendCommands,
  checkLock,
  defineSharedFunctions,
  readPhase,
  volume,
  waitForOldVolumes,
} from './functions.ts'
import * as lock from './lock.ts'

// The scripts that rebuild deployed etcd from a final snapshot, and that give up an unfinished rebuild. Both
// can run again after an error or Ctrl-C. Until the unlock, the old volumes have all data.

const keepHistory: ShellOption = ['--history-max', '0']
const expectNextRevision = shellCode`wanted_revision=$((revision + 1))`

const runIf = (test: PrintedCommand, ...commands: readonly PrintedCommand[]): PrintedCommand =>
  shellCode`if ${test}; then${indentCommands(commands)}fi`

/** Returns null if the Runbook has no restore for the new values. */
export function buildRebuildScript(
  from: checks.EtcdContext,
  to: checks.EtcdContext,
  valuesFile: string,
): PrintedCommand | null {
  const restore = buildDeployedRestore(to, { beforeCopy: [checkLock], beforeSwap: [checkLock] })
  if (!restore) return null
  const deploy = (option: ShellOption) =>
    buildHelmUpgradeWithOptions(to.config.release, to.catalog, [
      ...buildValuesFileOptions(valuesFile),
      option,
    ])
  const access = selectEtcdMember(
    getDeployedEtcdAccess(from, from.deployedEtcd),
    from.deployedEtcd.pods[0] ?? null,
  )
  const claimRefs = listMemberClaims(from.deployedEtcd).map((claim) => `pvc/${claim}`)
  const job = findBackupCronJob(from)
  return runWithWorkFolder(
    ...defineSharedFunctions(from),
    defineShellFunction(
      'save_snapshot',
      // The backup has a work folder of its own.
      shellCode`name_file="$work/name"; rm -f "$name_file"`,
      buildEtcdBackupScript(access, [
        shellCode`echo ${wordWithShellVariables('${backup##*/}')} > "$name_file"`,
      ]),
      shellCode`snapshot=$(cat "$name_file")`,
    ),
    defineShellFunction(
      'unpack_snapshot',
      assignShellVariable('BACKUP', getBackupsPath('$snapshot')),
      buildShellAssertion(
        shellCode`test -s "$BACKUP"`,
        'this file with the final snapshot is missing. Put it there, or go back.',
        shellCode`echo "$BACKUP" >&2`,
      ),
      buildLoopOverWords('member', to.deployedEtcd.pods, shellCode`rm -rf "$work/$member"`),
      ...restore.unpackCommands,
    ),
    lock.readFields(from, 'generation', '{.metadata.generation}'),
    ...lock.buildFindLastRunCommands(from),
    shellCode`load_variables; read_release`,
    checks.buildCheckChartCommand(from),
    runIf(shellCode`test -z "$last_run"`, checks.checkDeployedCommand, shellCode`old_revision=$revision`),
    ...checks.buildCheckValuesCommands(
      from,
      buildReadOldManifests(from),
      'Helm has other values than this plan starts from. If the rebuild has finished, go on with the next step. Otherwise, plan again with the output of "helm get values".',
    ),
    ...checks.buildCheckValuesCommands(
      to,
      deploy(dryRunOption),
      `${valuesFile} has other values than this plan was made for.`,
    ),
    ...checks.buildCheckRightsCommands(from),
    ...checks.buildCheckClassCommands(to),
    runIf(
      shellCode`test -z "$last_run"`,
      ...checks.buildCheckStateCommands(from),
      ...lock.buildTryGateCommands(from),
      kubectl(from, 'delete', from.deployedEtcd.kindAndName, ...claimRefs, dryRunOption),
      buildDryRunCheck(to, [restore.dryRun], listNamedWorkloads(from)),
      buildCheckMembersLoop(from),
      // A trial, which proves the programs.
      shellCode`save_snapshot; unpack_snapshot`,
      ...buildRetainVolumesCommands(from),
      shellCode`retain_claims`,
      shellCode`snapshot= expected= old_volumes= was_suspended=`,
      buildLoopOverWords(
        'claim',
        claimRefs,
        lock.readFields(from, 'volume', '{.spec.volumeName}', wordWithShellVariables('$claim')),
        shellCode`old_volumes="$old_volumes $volume"`,
      ),
      ...(job ? [lock.readFields(from, 'was_suspended', '{.spec.suspend}', `cronjob/${job.name}`)] : []),
      ...buildCheckNoBackupCommands(from),
      lock.buildLockCommand(from),
    ),
    runIf(shellCode`test -n "$last_run"`, lock.buildTakeOverCommand(from), shellCode`load_variables`),
    shellCode`stop_control_plane`,
    // Only once, because etcd may be empty in a later run.
    runIf(
      shellCode`test -z "$snapshot"`,
      buildCheckMembersLoop(from, 'the old members have different data. Go back.'),
      shellCode`save_snapshot`,
      lock.buildRecordSnapshotCommand(from),
    ),
    shellCode`unpack_snapshot; read_release; remove_etcd`,
    buildLoopOverVariable(
      'volume',
      'old_volumes',
      readPhase(from),
      buildShellAssertion(
        shellCode`test "$phase" = Released`,
        'the new claims would get the old volumes. Finish the way back first.',
      ),
    ),
    checkLock,
    deploy(keepHistory),
    expectNextRevision,
    shellCode`stop_control_plane`,
    // etcd starts empty first, so that its own scheduling rules place the new volumes.
    buildWaitForRolloutCommand(to, to.deployedEtcd),
    checkLock,
    ...buildStopWorkloadCommands(to, to.deployedEtcd),
    ...restore.copyCommands,
    checkLock,
    ...buildStartWorkloadCommands(to, to.deployedEtcd),
    restore.healthCheck,
    // A half-restored etcd reports that it is healthy.
    buildCheckMembersLoop(to, 'this member has other data than the old etcd. Run the block again.'),
    ...buildStartCommands(to, to.controlPlane.replicas),
    shellCode`echo 'Done: etcd is rebuilt.'`,
  )
}

/** It needs no snapshot, and only a quorum of the old members. */
export function buildWayBackScript(from: checks.EtcdContext): PrintedCommand {
  return runWithWorkFolder(
    ...defineSharedFunctions(from),
    defineShellFunction(
      'has_quorum',
      buildLoopOverWords('member', from.deployedEtcd.pods, shellCode`if read_member; then return 0; fi`),
      shellCode`return 1`,
    ),
    ...lock.buildFindLastRunCommands(from),
    buildShellAssertion(
      shellCode`test -n "$last_run"`,
      'no rebuild is unfinished. To undo a finished one, plan a rebuild with the old values: the old volumes are out of date.',
    ),
    lock.buildTakeOverCommand(from),
    shellCode`load_variables; stop_control_plane; read_release`,
    shellCode`wanted_revision=$revision`,
    runIf(
      shellCode`test -n "$snapshot" || test "$revision" != "$old_revision"`,
      assignShellVariable('found', buildReadOldManifests(from)),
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
      buildReleaseHelmCommand(from, 'rollback', wordWithShellVariables('$old_revision'), keepHistory),
      expectNextRevision,
      shellCode`stop_control_plane`,
    ),
    waitForOldVolumes(from, '='),
    buildRetryLoop(shellCode`has_quorum`),
    ...buildStartCommands(from, '#$old_replicas'),
    shellCode`echo 'Done: etcd runs on its old volumes.'`,
  )
}

const buildReadOldManifests = (context: checks.EtcdContext): PrintedCommand =>
  buildReleaseHelmCommand(context, 'get manifest', ['--revision', wordWithShellVariables('$old_revision')])

const assertOfMember = (check: PrintedCommand, reason: string): PrintedCommand =>
  buildShellAssertion(check, reason, shellCode`echo "$member" >&2`)

/** @param differenceReason also compares the data with `$expected`, or else with that of the first member */
function buildCheckMembersLoop(context: checks.EtcdContext, differenceReason?: string): PrintedCommand {
  const { pods } = context.deployedEtcd
  const comparison = { shellText: '"$fingerprint" = "${expected:=$fingerprint}"' }
  return buildLoopOverWords(
    'member',
    pods,
    assertOfMember(shellCode`read_member`, 'this member is empty, or does not answer with a quorum.'),
    // Separate clusters can have the same ID and the same data. A removed pod stays in the list.
    assignShellVariable('found', askMember(context, 'member list')),
    assertOfMember(
      shellCode`test "$(echo "$found" | grep -c ,)" -ge ${String(pods.length)}`,
      'this member does not know all others: etcd is split into several clusters.',
    ),
    ...(differenceReason ? [assertOfMember(shellCode`test ${comparison}`, differenceReason)] : []),
  )
}

/** All else comes before the unlock, because no run can follow that. */
const buildStartCommands = (context: checks.EtcdContext, replicas: number | '#$old_replicas') => [
  shellCode`stop_control_plane; read_release`,
  buildShellAssertion(
    shellCode`test "$revision" = "$wanted_revision"`,
    'something else has deployed meanwhile. Run the block again.',
  ),
  assignShellVariable(
    'volumes',
    kubectlWithoutNamespace(context, 'get', 'pv', selectOldVolumes(context), [
      '--output',
      'jsonpath={.items[?(@.status.phase=="Released")].metadata.name}',
    ]),
  ),
  buildLoopOverVariable('volume', 'volumes', ...buildRenameClaimCommands(context, 'outdated-')),
  ...buildSuspendCommands(context, '"${was_suspended:-false}"'),
  lock.buildUnlockCommand(context, replicas),
  shellCode`echo 'Unlocked: etcd has all data. If the control plane does not start, correct its values and upgrade. Do not roll back.'`,
  buildWaitForRolloutCommand(context, context.controlPlane),
]
