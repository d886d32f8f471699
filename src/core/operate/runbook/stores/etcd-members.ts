import { t } from '../../../../i18n/index.ts'
import { type Command, command, expanded, joined, type Word } from '../../../text/shell/command.ts'
import { assign, fillIn, piped, procedure, shellCode } from '../../../text/shell/compose.ts'
import { kubectl, type RunbookBlock, write } from '../write.ts'
import { type EtcdAccess, etcdctl } from './etcd-access.ts'
import { backUpEtcd } from './etcd.ts'
import { waitForRollout } from './procedure.ts'

const pod = expanded('pod/$member')

const deleteData = (etcd: EtcdAccess): readonly Command[] => [
  kubectl(etcd, 'delete', expanded('pvc/data-$member'), ['--ignore-not-found'], ['--wait', 'false']),
  kubectl(etcd, 'delete', pod, ['--ignore-not-found']),
  kubectl(etcd, 'wait', pod, ['--for', 'create'], ['--timeout', '5m']),
  kubectl(etcd, 'wait', pod, ['--for', 'condition=Ready'], ['--timeout', '10m']),
]

/**
 * The chart starts every member with `--initial-cluster-state=new`, with which an empty one takes its old ID and never joins. A later flag
 * wins, and `OnDelete` keeps the healthy members from restarting. The chart sets neither field, so Helm finds no conflict afterwards.
 */
function joining(etcd: EtcdAccess, container: string, isOn: boolean): Command {
  const containers = [{ name: container, args: isOn ? ['--initial-cluster-state=existing'] : null }]
  const updateStrategy = isOn ? { type: 'OnDelete', rollingUpdate: null } : null
  const patch = JSON.stringify({ spec: { updateStrategy, template: { spec: { containers } } } })
  return kubectl(etcd, 'patch', etcd.ref ?? '', ['--patch', patch])
}

/** `npm run test:rehearsal` runs these commands. etcd itself refuses a removal that would cost the quorum. */
function rejoin(etcd: EtcdAccess, container: string, healthy: Word | null): readonly Command[] {
  const { name, namespace } = etcd.config.release
  const member = expanded('$member')
  const peer = joined('https://', member, `.${name}-etcd-headless.${namespace}:2380`)
  const findId = piped(shellCode`echo "$members"`, command('sed -n', expanded('s|,.*//$member[.].*||p')))
  return [
    etcdctl(etcd, healthy, 'endpoint health'),
    assign('members', etcdctl(etcd, healthy, 'member list')),
    assign('id', findId),
    shellCode`test -z "$id" || ${etcdctl(etcd, healthy, 'member remove', expanded('$id'))}`,
    etcdctl(etcd, healthy, 'member add', member, ['--peer-urls', peer]),
    joining(etcd, container, true),
    ...deleteData(etcd),
    joining(etcd, container, false),
    waitForRollout(etcd, { ref: etcd.ref ?? '' }),
    etcdctl(etcd, healthy, 'endpoint health', ['--cluster']),
  ]
}

/**
 * Replaces a member with an empty one, which copies the data from the others. vCluster adds a member of embedded etcd by itself (its
 * manual, "Recover a single replica").
 * @param broken the name of its pod; null if the reader must find it
 * @param healthy the name of a pod that is known to work
 */
export function replaceMember(
  etcd: EtcdAccess,
  broken: string | null,
  healthy: string | null,
): readonly RunbookBlock[] {
  const { container } = etcd
  const commands = container ? rejoin(etcd, container.name, healthy && `pod/${healthy}`) : deleteData(etcd)
  return [
    ...(broken === null
      ? [write.command(fillIn('BROKEN', 'POD'), t`Replace POD with the pod of the broken member.`)]
      : []),
    ...(container ? [] : [write.text(t`Wait until the member has been failing for 10 minutes.`)]),
    write.command(
      procedure(assign('member', broken ?? expanded('$BROKEN')), kubectl(etcd, 'get', pod), ...commands),
      t`This deletes the volume of that member only. After an error, remove the cause and run the block again.`,
    ),
  ]
}

/** Backs up the member that the reader chooses, because the members have different data. */
export const backUpMember = (etcd: EtcdAccess): readonly RunbookBlock[] => [
  write.command(fillIn('MEMBER', 'POD'), t`Replace POD with the pod of that member.`),
  ...backUpEtcd(etcd, expanded('pod/$MEMBER')),
]
