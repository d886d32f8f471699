import { t } from '../../../i18n/index.ts'
import {
  type PrintedCommand,
  buildShellCommand,
  wordWithShellVariables,
  concatShellWords,
} from '../../../core/text/shell/command.ts'
import {
  assignShellVariable,
  declarePlaceholderVariable,
  pipeCommands,
  buildFailFastSubshell,
  shellCode,
} from '../../../core/text/shell/compose.ts'
import { kubectl, type RunbookBlock, runbookBlock } from '../write.ts'
import { type EtcdAccess, etcdctl, selectEtcdMember } from './etcd-access.ts'
import { buildEtcdBackupBlocks } from './etcd.ts'
import { buildWaitForRolloutCommand } from './procedure.ts'

// Builds the commands that back up or replace a single etcd member.

/**
 * Returns the instructions to back up the member that the user chooses, for members that have different data.
 */
export function buildMemberBackupBlocks(access: EtcdAccess): readonly RunbookBlock[] {
  return [
    runbookBlock.command(
      declarePlaceholderVariable('MEMBER', 'POD'),
      t`Replace POD with the pod of that member.`,
    ),
    ...buildEtcdBackupBlocks({ ...access, memberPodRef: wordWithShellVariables('pod/$MEMBER') }),
  ]
}

// The rest of this file replaces a broken member.

/** The pods that matter when a member is replaced. Each is null if it is not known. */
interface MemberPodNames {
  readonly brokenPod: string | null
  readonly healthyPod: string | null
}

// The script keeps the name of the broken pod in the shell variable `$member`.
const brokenPodName = wordWithShellVariables('$member')
const brokenPodRef = wordWithShellVariables('pod/$member')
const brokenClaimRef = wordWithShellVariables('pvc/data-$member')

/**
 * Returns the instructions that replace a broken member with an empty one, which copies the data from the
 * others. For embedded etcd, deleting the data is enough, because vCluster adds the member by itself. Source:
 * "Recover a single replica" in vCluster's documentation.
 */
export function buildReplaceMemberBlocks(
  access: EtcdAccess,
  { brokenPod, healthyPod }: MemberPodNames,
): readonly RunbookBlock[] {
  const blocks: RunbookBlock[] = []
  // If we do not know the broken pod, the user enters it as `$BROKEN`.
  const brokenPodValue = brokenPod ?? wordWithShellVariables('$BROKEN')
  if (brokenPod === null) {
    blocks.push(
      runbookBlock.command(
        declarePlaceholderVariable('BROKEN', 'POD'),
        t`Replace POD with the pod of the broken member.`,
      ),
    )
  }

  // Deployed etcd has a container of its own. Embedded etcd has none, because it runs inside the control
  // plane.
  const { deployedContainer } = access
  const isEmbeddedEtcd = deployedContainer === undefined
  // vCluster's documentation demands this wait before the data of an embedded member is deleted.
  if (isEmbeddedEtcd)
    blocks.push(runbookBlock.text(t`Wait until the member has been failing for 10 minutes.`))

  const replaceCommands = isEmbeddedEtcd
    ? buildDeleteDataCommands(access)
    : buildRejoinCommands(selectEtcdMember(access, healthyPod), deployedContainer.name)
  const replaceScript = buildFailFastSubshell(
    assignShellVariable('member', brokenPodValue),
    kubectl(access, 'get', brokenPodRef),
    ...replaceCommands,
  )
  blocks.push(
    runbookBlock.command(
      replaceScript,
      t`This deletes the volume of that member only. After an error, remove the cause and run the block again.`,
    ),
  )
  return blocks
}

/**
 * Builds commands that remove the broken member from deployed etcd, and add it again without data.
 * `npm run test:rehearsal` runs these commands.
 */
function buildRejoinCommands(access: EtcdAccess, containerName: string): readonly PrintedCommand[] {
  const { name, namespace } = access.config.release
  const peerUrl = concatShellWords('https://', brokenPodName, `.${name}-etcd-headless.${namespace}:2380`)
  // Only an external etcd has no StatefulSet, so the fallback is never used for deployed etcd.
  const statefulSetRef = access.statefulSetRef ?? ''
  const { joinPatch, undoPatch } = buildJoinPatches(containerName)
  return [
    etcdctl(access, 'endpoint health'),
    ...buildRemoveMemberCommands(access),
    etcdctl(access, 'member add', brokenPodName, ['--peer-urls', peerUrl]),
    kubectl(access, 'patch', statefulSetRef, ['--patch', joinPatch]),
    ...buildDeleteDataCommands(access),
    kubectl(access, 'patch', statefulSetRef, ['--patch', undoPatch]),
    buildWaitForRolloutCommand(access, { kindAndName: statefulSetRef }),
    etcdctl(access, 'endpoint health', ['--cluster']),
  ]
}

/**
 * Builds commands that remove the broken member from the member list, if it is still there. etcd itself
 * refuses a removal that would cost the quorum.
 */
function buildRemoveMemberCommands(access: EtcdAccess): readonly PrintedCommand[] {
  const saveMemberList = assignShellVariable('members', etcdctl(access, 'member list'))
  // A line of that list looks like `8e9e05c5, started, a-etcd-1, https://a-etcd-1.…`. sed finds the line
  // whose URL has the broken pod, and prints the text before the first comma, which is the member's ID.
  const printIdCommand = pipeCommands(
    shellCode`echo "$members"`,
    buildShellCommand('sed -n', wordWithShellVariables('s|,.*//$member[.].*||p')),
  )
  const removeCommand = etcdctl(access, 'member remove', wordWithShellVariables('$id'))
  return [
    saveMemberList,
    assignShellVariable('id', printIdCommand),
    shellCode`test -z "$id" || ${removeCommand}`,
  ]
}

/**
 * Builds the patch of the StatefulSet that lets an empty member join the existing cluster, and the patch that
 * undoes it.
 *
 * The chart starts etcd with `--initial-cluster-state=new`. With that flag, an empty member would take its
 * old ID and never join. The patch therefore adds the flag again with `existing`, and the later flag wins.
 * The strategy `OnDelete` keeps the healthy members from restarting because of the patch.
 *
 * The chart sets neither `args` nor `updateStrategy`, so Helm finds no conflict afterwards.
 */
function buildJoinPatches(containerName: string): { joinPatch: string; undoPatch: string } {
  const formatPatch = (updateStrategy: object | null, args: readonly string[] | null): string =>
    JSON.stringify({
      spec: { updateStrategy, template: { spec: { containers: [{ name: containerName, args }] } } },
    })
  return {
    joinPatch: formatPatch({ type: 'OnDelete', rollingUpdate: null }, ['--initial-cluster-state=existing']),
    // In a patch, null removes a field.
    undoPatch: formatPatch(null, null),
  }
}

/** Builds commands that delete the broken pod with its volume, and wait for the new pod. */
function buildDeleteDataCommands(access: EtcdAccess): readonly PrintedCommand[] {
  return [
    kubectl(access, 'delete', brokenClaimRef, ['--ignore-not-found'], ['--wait', 'false']),
    kubectl(access, 'delete', brokenPodRef, ['--ignore-not-found']),
    kubectl(access, 'wait', brokenPodRef, ['--for', 'create'], ['--timeout', '5m']),
    kubectl(access, 'wait', brokenPodRef, ['--for', 'condition=Ready'], ['--timeout', '10m']),
  ]
}
