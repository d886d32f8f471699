import {
  type PrintedCommand,
  type ShellOption,
  wordWithShellVariables,
} from '../../../../core/text/shell/command.ts'
import {
  assignShellVariable,
  buildLoopOverVariable,
  buildRetryLoop,
  buildShellAssertion,
  indentCommands,
  defineShellFunction,
  shellCode,
} from '../../../../core/text/shell/compose.ts'
import { kubectl, kubectlWithoutNamespace } from '../../write.ts'
import { findBackupCronJob } from '../backup-job.ts'
import {
  buildScaleWorkloadCommand,
  buildWaitForNoPodsCommand,
  jsonVariableSlot,
  toJsonWordWithVariables,
} from '../procedure.ts'
import { buildPatchVolumeCommand, buildReadVolumeCommand, getClusterWideName } from '../workload-volumes.ts'
import { type EtcdContext, getShortHash } from './checks.ts'
import * as lock from './lock.ts'

// The shell functions with which both the rebuild of etcd and its way back begin.

/** Marks every volume whose claim a rebuild deletes. No printed command erases these. */
const oldEtcdLabel = 'vcluster-wizard/old-etcd'

export const volume = wordWithShellVariables('$volume')
export const checkLock = shellCode`check_lock`

export const runIf = (test: PrintedCommand, ...commands: readonly PrintedCommand[]): PrintedCommand =>
  shellCode`if ${test}; then${indentCommands(commands)}fi`

export function defineSharedFunctions(context: EtcdContext): readonly PrintedCommand[] {
  const { deployedEtcd: etcd } = context
  const listClaims = kubectl(context, 'get', 'pvc', [
    '--output',
    String.raw`jsonpath={range .items[*]}{.metadata.name}={.spec.volumeName}{"\n"}{end}`,
  ])
  const retainPatch = {
    metadata: { labels: { [oldEtcdLabel]: getClusterWideName(context) } },
    spec: { persistentVolumeReclaimPolicy: 'Retain' },
  }
  const deleteOptions: ShellOption[] = [['--ignore-not-found'], ['--timeout', '5m']]
  return [
    assignShellVariable('run', wordWithShellVariables('$(date +%s)-${work##*.}')),
    defineShellFunction('check_lock', ...lock.buildCheckLockCommands(context)),
    defineShellFunction('load_variables', ...lock.buildLoadVariablesCommands(context)),
    defineShellFunction(
      'stop_control_plane',
      checkLock,
      buildScaleWorkloadCommand(context, context.controlPlane, 0),
      // Scaling down leaves evicted pods.
      buildWaitForNoPodsCommand(context, context.controlPlane, [
        '--field-selector',
        'status.phase!=Failed,status.phase!=Succeeded',
      ]),
      ...buildSuspendCommands(context, 'true'),
      ...buildCheckNoBackupCommands(context),
    ),
    // By name, which also finds the claims of former members.
    defineShellFunction(
      'retain_claims',
      assignShellVariable('claims', listClaims),
      shellCode`claims=$(printf '%s\n' "$claims" | sed -n ${`/^data-${etcd.name}-[0-9][0-9]*=/p`})`,
      buildLoopOverVariable(
        'claim',
        'claims',
        assignShellVariable('volume', wordWithShellVariables('${claim#*=}')),
        shellCode`test -n "$volume" || continue`,
        buildPatchVolumeCommand(context, volume, retainPatch),
        assignShellVariable(
          'policy',
          buildReadVolumeCommand(context, volume, '.spec.persistentVolumeReclaimPolicy'),
        ),
        buildShellAssertion(
          shellCode`test "$policy" = Retain`,
          'a volume of etcd does not keep the policy Retain.',
        ),
      ),
    ),
    // The retention policy may delete the claims with their StatefulSet.
    defineShellFunction(
      'remove_etcd',
      shellCode`retain_claims; check_lock`,
      kubectl(
        context,
        'delete',
        etcd.kindAndName,
        `pod/${etcd.name}-restore`,
        ['--cascade', 'foreground'],
        ...deleteOptions,
      ),
      shellCode`retain_claims`,
      buildLoopOverVariable(
        'claim',
        'claims',
        checkLock,
        kubectl(context, 'delete', wordWithShellVariables('pvc/${claim%=*}'), ...deleteOptions),
      ),
      waitForOldVolumes(context, '!='),
    ),
  ]
}

export const readPhase = (context: EtcdContext): PrintedCommand =>
  assignShellVariable('phase', buildReadVolumeCommand(context, volume, '.status.phase'))

export function waitForOldVolumes(context: EtcdContext, comparison: '=' | '!='): PrintedCommand {
  const condition = shellCode`${readPhase(context)} && test "$phase" ${{ shellText: comparison }} Bound`
  return buildLoopOverVariable('volume', 'old_volumes', buildRetryLoop(condition))
}

/** The backup job would store the empty etcd, and delete a good backup for it. */
function buildSuspendCommands(context: EtcdContext, value: string): readonly PrintedCommand[] {
  const job = findBackupCronJob(context)
  const patch = { shellText: `'{"spec":{"suspend":'${value}'}}'` }
  return job ? [kubectl(context, 'patch', `cronjob/${job.name}`, ['--patch', patch])] : []
}

export function buildCheckNoBackupCommands(context: EtcdContext): readonly PrintedCommand[] {
  const job = findBackupCronJob(context)
  if (!job) return []
  return [
    lock.readFields(context, 'active', '{.status.active}', `cronjob/${job.name}`),
    buildShellAssertion(
      shellCode`test -z "$active"`,
      'a backup job is running. Run the block again when it has ended.',
    ),
  ]
}

/**
 * Renames the former claim of `$volume`. The recovery of a deleted namespace finds volumes by that name, and
 * must not take an outdated one for the store.
 */
export const buildRenameClaimCommands = (context: EtcdContext, prefix: '' | 'outdated-') => [
  assignShellVariable('claim', buildReadVolumeCommand(context, volume, '.spec.claimRef.name')),
  kubectlWithoutNamespace(context, 'patch', 'pv', volume, [
    '--patch',
    toJsonWordWithVariables(
      { spec: { claimRef: { name: prefix + jsonVariableSlot } } },
      wordWithShellVariables('${claim#outdated-}'),
    ),
  ]),
]

export const selectOldVolumes = (context: EtcdContext): ShellOption => [
  '--selector',
  `${oldEtcdLabel}=${getClusterWideName(context)}`,
]

/**
 * All else comes before the unlock, because no run can follow that.
 * @param context the state whose etcd now runs
 */
export const buildUnlockCommands = (context: EtcdContext): readonly PrintedCommand[] => [
  checkLock,
  ...lock.buildCheckNoDeploymentCommands(context),
  assignShellVariable(
    'volumes',
    kubectlWithoutNamespace(context, 'get', 'pv', selectOldVolumes(context), [
      '--output',
      'jsonpath={.items[?(@.status.phase=="Released")].metadata.name}',
    ]),
  ),
  buildLoopOverVariable('volume', 'volumes', ...buildRenameClaimCommands(context, 'outdated-')),
  ...buildSuspendCommands(context, '"${was_suspended:-false}"'),
  lock.buildUnlockCommand(context, getShortHash(context)),
]
