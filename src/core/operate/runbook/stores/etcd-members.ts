import { t } from '../../../../i18n/index.ts'
import {
  type PrintedCommand,
  buildShellCommand,
  wordWithShellVariables,
  concatShellWords,
  type ShellWord,
} from '../../../text/shell/command.ts'
import {
  assignShellVariable,
  declarePlaceholderVariable,
  pipeCommands,
  buildFailFastSubshell,
  shellCode,
} from '../../../text/shell/compose.ts'
import { kubectl, type RunbookBlock, runbookBlock } from '../write.ts'
import { type EtcdAccess, etcdctl } from './etcd-access.ts'
import { buildEtcdBackupBlocks } from './etcd.ts'
import { buildWaitForRolloutCommand } from './procedure.ts'

// The commands that repair or back up a single etcd member. The shell variable `$member` has the name of its
// pod.

const pod = wordWithShellVariables('pod/$member')

const deleteMemberData = (etcd: EtcdAccess): readonly PrintedCommand[] => [
  kubectl(
    etcd,
    'delete',
    wordWithShellVariables('pvc/data-$member'),
    ['--ignore-not-found'],
    ['--wait', 'false'],
  ),
  kubectl(etcd, 'delete', pod, ['--ignore-not-found']),
  kubectl(etcd, 'wait', pod, ['--for', 'create'], ['--timeout', '5m']),
  kubectl(etcd, 'wait', pod, ['--for', 'condition=Ready'], ['--timeout', '10m']),
]

/**
 * Patches the StatefulSet so that a new member joins the existing cluster, or undoes that patch. The chart
 * starts every member with `--initial-cluster-state=new`, with which an empty one takes its old ID and never
 * joins. A later flag wins, and `OnDelete` keeps the healthy members from restarting. The chart sets neither
 * field, so Helm finds no conflict afterwards.
 */
function patchJoinMode(etcd: EtcdAccess, container: string, mode: 'on' | 'off'): PrintedCommand {
  const isOn = mode === 'on'
  const containers = [{ name: container, args: isOn ? ['--initial-cluster-state=existing'] : null }]
  const updateStrategy = isOn ? { type: 'OnDelete', rollingUpdate: null } : null
  const patch = JSON.stringify({ spec: { updateStrategy, template: { spec: { containers } } } })
  return kubectl(etcd, 'patch', etcd.ref ?? '', ['--patch', patch])
}

/**
 * Removes a member of deployed etcd, and adds it again without data. etcd itself refuses a removal that would
 * cost the quorum. `npm run test:rehearsal` runs these commands.
 */
function buildRejoinCommands(
  etcd: EtcdAccess,
  container: string,
  healthyPod: ShellWord | null,
): readonly PrintedCommand[] {
  const { name, namespace } = etcd.config.release
  const member = wordWithShellVariables('$member')
  const peerUrl = concatShellWords('https://', member, `.${name}-etcd-headless.${namespace}:2380`)
  // A line of `member list` has the form `ID, started, NAME, https://POD.…`. sed prints the ID in the line of
  // `$member`.
  const findId = pipeCommands(
    shellCode`echo "$members"`,
    buildShellCommand('sed -n', wordWithShellVariables('s|,.*//$member[.].*||p')),
  )
  return [
    etcdctl(etcd, healthyPod, 'endpoint health'),
    assignShellVariable('members', etcdctl(etcd, healthyPod, 'member list')),
    assignShellVariable('id', findId),
    shellCode`test -z "$id" || ${etcdctl(etcd, healthyPod, 'member remove', wordWithShellVariables('$id'))}`,
    etcdctl(etcd, healthyPod, 'member add', member, ['--peer-urls', peerUrl]),
    patchJoinMode(etcd, container, 'on'),
    ...deleteMemberData(etcd),
    patchJoinMode(etcd, container, 'off'),
    buildWaitForRolloutCommand(etcd, { kindAndName: etcd.ref ?? '' }),
    etcdctl(etcd, healthyPod, 'endpoint health', ['--cluster']),
  ]
}

/**
 * Replaces a member with an empty one, which copies the data from the others. vCluster adds a member of
 * embedded etcd by itself (its manual, "Recover a single replica").
 * @param brokenPod the name of its pod; null if the reader must find it
 * @param healthyPod the name of a pod that is known to work
 */
export function buildReplaceMemberBlocks(
  etcd: EtcdAccess,
  brokenPod: string | null,
  healthyPod: string | null,
): readonly RunbookBlock[] {
  const { container } = etcd
  // Only deployed etcd has a container of its own.
  const commands = container
    ? buildRejoinCommands(etcd, container.name, healthyPod ? `pod/${healthyPod}` : null)
    : deleteMemberData(etcd)
  return [
    ...(brokenPod === null
      ? [
          runbookBlock.command(
            declarePlaceholderVariable('BROKEN', 'POD'),
            t`Replace POD with the pod of the broken member.`,
          ),
        ]
      : []),
    ...(container ? [] : [runbookBlock.text(t`Wait until the member has been failing for 10 minutes.`)]),
    runbookBlock.command(
      buildFailFastSubshell(
        assignShellVariable('member', brokenPod ?? wordWithShellVariables('$BROKEN')),
        kubectl(etcd, 'get', pod),
        ...commands,
      ),
      t`This deletes the volume of that member only. After an error, remove the cause and run the block again.`,
    ),
  ]
}

/** Backs up the member that the reader chooses, because the members have different data. */
export const buildMemberBackupBlocks = (etcd: EtcdAccess): readonly RunbookBlock[] => [
  runbookBlock.command(
    declarePlaceholderVariable('MEMBER', 'POD'),
    t`Replace POD with the pod of that member.`,
  ),
  ...buildEtcdBackupBlocks(etcd, wordWithShellVariables('pod/$MEMBER')),
]
