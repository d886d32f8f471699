import { runWithWorkFolder } from '../../../../core/text/shell/backup-files.ts'
import { type PrintedCommand, wordWithShellVariables } from '../../../../core/text/shell/command.ts'
import {
  buildLoopOverVariable,
  buildLoopOverWords,
  buildShellAssertion,
  defineShellFunction,
  shellCode,
} from '../../../../core/text/shell/compose.ts'
import { listNamedWorkloads } from '../../runbook-context.ts'
import { kubectl } from '../../write.ts'
import { findBackupCronJob } from '../backup-job.ts'
import { buildDryRunCheck, type DryRun, dryRunOption } from '../dry-run/dry-run.ts'
import { getDeployedEtcdAccess, selectEtcdMember } from '../etcd-access.ts'
import { buildEtcdBackupScript, listMemberClaims } from '../etcd.ts'
import { buildWaitForRolloutCommand } from '../procedure.ts'
import { buildRetainVolumesCommands } from '../workload-volumes.ts'
import { buildPauseChecks } from './argo-cd.ts'
import * as checks from './checks.ts'
import {
  buildCheckNoBackupCommands,
  buildUnlockCommands,
  checkLock,
  defineSharedFunctions,
  readPhase,
  runIf,
} from './functions.ts'
import { buildInstallerParts, type InstallerParts, type Rebuild } from './installers.ts'
import * as lock from './lock.ts'
import * as members from './members.ts'
import * as statefulSet from './statefulset.ts'

// The script that rebuilds deployed etcd from a final snapshot. It can run again after an error or Ctrl-C.
// Until the unlock, the old volumes have all data, and the control plane keeps the old values: the deployment
// of the new ones comes after the outage.

/** Returns null if the Runbook has no restore for the new values. */
export function buildRebuildScript(rebuild: Rebuild): PrintedCommand | null {
  const { from, to } = rebuild
  const restore = members.buildSnapshotRestore(to)
  if (!restore) return null
  const installer = buildInstallerParts(rebuild)
  const pause = buildPauseChecks(rebuild.installer)
  const checkPlannedValues = [
    shellCode`read_values`,
    buildShellAssertion(
      shellCode`test "$values" != other`,
      'something has deployed other values than the old or the new ones. Deploy the old ones without waiting for the pods, and run the block again.',
    ),
  ]
  return runWithWorkFolder(
    statefulSet.declareStatefulSet('old_etcd', from),
    statefulSet.declareStatefulSet('new_etcd', to),
    ...defineSharedFunctions(from),
    checks.defineReadValues(from, to),
    ...statefulSet.defineComparison(from),
    members.defineReadMember(from),
    members.defineCheckMembers('check_old_members', from),
    members.defineCheckMembers('check_new_members', to),
    members.defineCompareData('note_data', 'the old members have different data. Go back.'),
    members.defineCompareData(
      'compare_data',
      'this member has other data than the old etcd. Run the block again.',
    ),
    defineSaveSnapshot(from),
    defineShellFunction('unpack_snapshot', ...restore.unpackCommands),
    ...installer.functions,
    ...pause.functions,
    lock.buildNoteGenerationCommand(from),
    ...lock.buildFindLastRunCommands(from),
    ...checks.buildReadBuiltForCommands(from, to),
    runIf(
      shellCode`test "$built_for" = ${checks.getShortHash(to)}`,
      ...buildFinishLateCommands(to, installer),
    ),
    ...statefulSet.buildReadManagersCommands(from),
    ...pause.checks,
    ...checks.buildCheckRightsCommands(from, installer.rights),
    ...checks.buildCheckClassCommands(to),
    runIf(shellCode`test -z "$last_run"`, ...buildCheckAndLockCommands(rebuild, installer, restore.dryRun)),
    runIf(
      shellCode`test -n "$last_run"`,
      ...checkPlannedValues,
      lock.buildTakeOverCommand(from),
      shellCode`load_variables`,
    ),
    shellCode`stop_control_plane`,
    // Only once, because etcd may be empty in a later run.
    runIf(
      shellCode`test -z "$snapshot"`,
      shellCode`check_old_members note_data; save_snapshot`,
      lock.buildRecordSnapshotCommand(from),
      shellCode`stop_control_plane`,
    ),
    lock.buildNoteGenerationCommand(from),
    shellCode`unpack_snapshot; remove_etcd`,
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
    // etcd starts empty first, so that its own scheduling rules place the new volumes.
    ...statefulSet.buildApplyCommands(to, 'new_etcd'),
    buildWaitForRolloutCommand(to, to.deployedEtcd),
    ...restore.replaceDataCommands,
    // A half-restored etcd reports that it is healthy.
    shellCode`check_new_members compare_data`,
    statefulSet.assertRunsAs(
      'new_etcd',
      'something has changed the new etcd. Run the block again, or go back.',
    ),
    ...checkPlannedValues,
    ...pause.checks,
    ...buildUnlockCommands(to),
    shellCode`echo 'Unlocked: etcd has all data. The new values must be deployed next. Do not deploy the old ones, or roll back.'`,
    ...buildFinishCommands(to, installer),
  )
}

function defineSaveSnapshot(context: checks.EtcdContext): PrintedCommand {
  const { deployedEtcd: etcd } = context
  const access = selectEtcdMember(getDeployedEtcdAccess(context, etcd), etcd.pods[0] ?? null)
  return defineShellFunction(
    'save_snapshot',
    // The backup has a work folder of its own.
    shellCode`name_file="$work/name"`,
    buildEtcdBackupScript(access, [
      shellCode`echo ${wordWithShellVariables('${backup##*/}')} >| "$name_file"`,
    ]),
    shellCode`snapshot=$(cat "$name_file")`,
  )
}

function buildCheckAndLockCommands(
  { from, to }: Rebuild,
  installer: InstallerParts,
  helperPodDryRun: DryRun,
): readonly PrintedCommand[] {
  const claimRefs = listMemberClaims(from.deployedEtcd).map((claim) => `pvc/${claim}`)
  const job = findBackupCronJob(from)
  return [
    shellCode`read_values`,
    buildShellAssertion(
      shellCode`test "$values" != other`,
      'the control plane has other values than this plan starts from. Plan again with those that run.',
    ),
    statefulSet.assertRunsAs(
      'old_etcd',
      'etcd differs from what the chart renders for the old values, or could not be compared. The rebuild would drop what a patch, a post-renderer or a webhook has changed.',
    ),
    // From here on, advice to deploy the old values cannot harm a rebuilt etcd.
    buildShellAssertion(
      shellCode`test "$values" = old`,
      'the control plane already has the new values, but etcd has not. Deploy the old ones first.',
    ),
    ...installer.checksBeforeLock,
    statefulSet.checkOneManager,
    ...checks.buildCheckStateCommands(from),
    ...lock.buildTryGateCommands(from),
    kubectl(from, 'delete', from.deployedEtcd.kindAndName, ...claimRefs, dryRunOption),
    buildDryRunCheck(
      to,
      [helperPodDryRun, statefulSet.buildObjectsDryRun(from, to)],
      listNamedWorkloads(from),
    ),
    shellCode`check_old_members true`,
    ...members.buildCheckVersionCommands(from),
    // A trial, which proves the programs.
    shellCode`save_snapshot; unpack_snapshot`,
    ...buildRetainVolumesCommands(from),
    shellCode`retain_claims`,
    shellCode`snapshot= expected= old_volumes= was_suspended=`,
    statefulSet.buildReadVersionCommand(from, 'old_etcd_version'),
    buildLoopOverWords(
      'claim',
      claimRefs,
      lock.readFields(from, 'volume', '{.spec.volumeName}', wordWithShellVariables('$claim')),
      shellCode`old_volumes="$old_volumes $volume"`,
    ),
    ...(job ? [lock.readFields(from, 'was_suspended', '{.spec.suspend}', `cronjob/${job.name}`)] : []),
    ...buildCheckNoBackupCommands(from),
    lock.buildLockCommand(from),
  ]
}

/** An earlier run has unlocked. Its deployment may have failed, or the old values may have returned. */
function buildFinishLateCommands(
  to: checks.EtcdContext,
  installer: InstallerParts,
): readonly PrintedCommand[] {
  const { deployment } = installer
  const refusal = shellCode`echo 'Stopped: the rebuild has finished. Go on with the next step.' >&2; exit 1`
  if (!deployment) return [refusal]
  return [
    shellCode`read_values`,
    runIf(shellCode`test "$values" = other || ${deployment.isDoneTest}`, refusal),
    ...buildFinishCommands(to, installer),
    shellCode`exit 0`,
  ]
}

const buildFinishCommands = (
  to: checks.EtcdContext,
  { deployment }: InstallerParts,
): readonly PrintedCommand[] => [
  ...(deployment ? [deployment.command] : []),
  buildWaitForRolloutCommand(to, to.controlPlane),
  shellCode`echo 'Done: etcd is rebuilt.'`,
]
