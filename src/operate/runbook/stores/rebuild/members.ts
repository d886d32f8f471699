import { lastRebuiltEtcdMinor } from '../../../../core/cluster/changes/etcd-rebuild/limits.ts'
import { getBackupsPath } from '../../../../core/text/shell/backup-files.ts'
import {
  type PrintedCommand,
  type ShellOption,
  wordWithShellVariables,
} from '../../../../core/text/shell/command.ts'
import {
  assignShellVariable,
  buildLoopOverWords,
  buildShellAssertion,
  chainCommands,
  defineShellFunction,
  shellCode,
} from '../../../../core/text/shell/compose.ts'
import { etcdctl, getDeployedEtcdAccess } from '../etcd-access.ts'
import { buildDeployedRestore } from '../etcd.ts'
import { buildStartWorkloadCommands, buildStopWorkloadCommands } from '../procedure.ts'
import { assertFound, type EtcdContext } from './checks.ts'
import { checkLock } from './functions.ts'

// Compares the data of etcd's members, and restores the final snapshot on them. A "fingerprint" is the
// checksum of a member's keys and their revisions, which a snapshot keeps.

/** Runs etcdctl in the pod `$member`. The first call, before the lock, shows whether its image has that. */
function askMember(context: EtcdContext, verb: string, ...args: readonly (string | ShellOption)[]) {
  const access = getDeployedEtcdAccess(context, context.deployedEtcd)
  return etcdctl(
    { ...access, memberPodRef: wordWithShellVariables('pod/$member'), mayLackEtcdctl: false },
    verb,
    ...args,
  )
}

/** Prints each key that does not expire, with the revision of its last change. */
const listKeysProgram = String.raw`$1 == "\"Key\"" { key = $0 } $1 == "\"ModRevision\"" { revision = $3 } $1 == "\"Lease\"" && $3 == 0 { print key, revision }`

/** `read_member` sets `$fingerprint`, and fails unless `$member` answers with a quorum. */
export function defineReadMember(context: EtcdContext): PrintedCommand {
  const options: ShellOption[] = [
    ['--prefix'],
    ['--keys-only'],
    ['--write-out', 'fields'],
    ['--command-timeout', '2m'],
  ]
  // The calls are chained, because `set -e` has no effect in a condition. The count ends a complete list.
  return defineShellFunction(
    'read_member',
    chainCommands(
      shellCode`${askMember(context, 'get', '/', ...options)} >| "$work/keys"`,
      shellCode`grep -q '^"Count"' "$work/keys"`,
      shellCode`awk ${listKeysProgram} "$work/keys" >| "$work/list"`,
      shellCode`fingerprint=$(cksum < "$work/list")`,
    ),
  )
}

/** For the member that was read last. */
export const hasDataTest = shellCode`grep -q /namespaces/kube-system "$work/list"`

const assertOfMember = (check: PrintedCommand, reason: string): PrintedCommand =>
  buildShellAssertion(check, reason, shellCode`echo "$member" >&2`)

/**
 * Defines a function that stops unless all members of a state have data, and form one cluster. It calls its
 * argument for each of them.
 */
export function defineCheckMembers(name: string, context: EtcdContext): PrintedCommand {
  const { pods } = context.deployedEtcd
  const loop = buildLoopOverWords(
    'member',
    pods,
    assertOfMember(
      shellCode`read_member && ${hasDataTest}`,
      'this member is empty, or does not answer with a quorum.',
    ),
    // Separate clusters can have the same ID and the same data. A removed pod stays in the list.
    assignShellVariable('found', askMember(context, 'member list')),
    assertOfMember(
      shellCode`test "$(echo "$found" | grep -c ,)" -ge ${String(pods.length)}`,
      'this member does not know all others: etcd is split into several clusters.',
    ),
    shellCode`"$1"`,
  )
  return defineShellFunction(name, loop)
}

/** Defines an argument for that function: it compares with `$expected`, or else with the first member. */
export const defineCompareData = (name: string, reason: string): PrintedCommand =>
  defineShellFunction(
    name,
    assertOfMember(shellCode`test ${{ shellText: '"$fingerprint" = "${expected:=$fingerprint}"' }}`, reason),
  )

/** The values do not show the version behind a digest, or a tag such as `latest`. */
export const buildCheckVersionCommands = (context: EtcdContext): readonly PrintedCommand[] => [
  assignShellVariable('found', askMember(context, 'endpoint status', ['--write-out', 'fields'])),
  assertFound(
    '',
    `^"Version" : "3[.][0-${lastRebuiltEtcdMinor}][.]`,
    'the rebuild cannot verify the data of etcd 3.7 or later.',
  ),
]

/** Returns the parts that restore `$snapshot` on the members of a state, or null if it has no restore. */
export function buildSnapshotRestore(context: EtcdContext) {
  const restore = buildDeployedRestore(context, { beforeCopy: [checkLock], beforeSwap: [checkLock] })
  if (!restore) return null
  const { deployedEtcd: etcd } = context
  return {
    dryRun: restore.dryRun,
    unpackCommands: [
      assignShellVariable('BACKUP', getBackupsPath('$snapshot')),
      buildShellAssertion(
        shellCode`test -s "$BACKUP"`,
        'this file with the final snapshot is missing. Put it there, and run the block again.',
        shellCode`echo "$BACKUP" >&2`,
      ),
      buildLoopOverWords('member', etcd.pods, shellCode`rm -rf "$work/$member"`),
      ...restore.unpackCommands,
    ],
    replaceDataCommands: [
      checkLock,
      ...buildStopWorkloadCommands(context, etcd),
      ...restore.copyCommands,
      checkLock,
      ...buildStartWorkloadCommands(context, etcd),
      restore.healthCheck,
    ],
  }
}
