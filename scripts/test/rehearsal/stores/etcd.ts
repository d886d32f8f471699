import { existsSync } from 'node:fs'
import type { IncomingMessage } from 'node:http'
import { request } from 'node:https'
import { join, resolve } from 'node:path'
import { text } from 'node:stream/consumers'
import { ordinals, type PodNetwork } from '../kubelet/network.ts'
import { messageOf, outputOf } from '../programs.ts'
import type { Release } from '../release.ts'
import { readLoadedCertificate } from './certificates.ts'
import { currentCharts, type Data, isSameData, type Store, type StoreKind } from './store.ts'

export interface Etcd extends Store {
  /** The number of members in `values`, and the number that a healthy store has. */
  size: number
}

interface Range {
  readonly header: { readonly cluster_id: string }
  readonly kvs?: readonly { key: string; value: string; mod_revision: string }[]
}

/** The last chart with etcd 3.5. */
const chartsOfOldEtcd = ['0.28.2', '0.29'] as const
/** The default of `--max-txn-ops`. */
const transactionSize = 128

export const memberName = ({ name }: Release, ordinal: number): string => `${name}-etcd-${ordinal}`

/** Deployed etcd, with the programs in a folder. @throws if one of them is missing */
export async function etcdIn(folder: string): Promise<StoreKind<Etcd>> {
  const etcdFolder = resolve(folder)
  for (const program of ['etcd', 'etcdctl', 'etcdutl'])
    if (!existsSync(join(etcdFolder, program))) throw new Error(`${folder} does not contain ${program}`)
  const [version] = /\d+\.\d+/.exec(await outputOf([join(etcdFolder, 'etcd'), '--version'])) ?? []
  return {
    id: `etcd-${version}`,
    programs: ['unshare', 'mount', 'busybox', 'tar'],
    etcdFolder,
    charts: version === '3.5' ? chartsOfOldEtcd : currentCharts,
    open: (release, network) => Promise.resolve(openEtcd(release, network)),
  }
}

const base64 = (value: string) => Buffer.from(value).toString('base64')

/** Uses the JSON gateway of etcd, so that the result does not depend on the shim or on etcdctl. */
function openEtcd(release: Release, network: PodNetwork): Etcd {
  const file = (name: string) => readLoadedCertificate(release, name)
  const members = () => Array.from({ length: etcd.size }, (_, ordinal) => memberName(release, ordinal))

  async function call<Answer>(member: string, path: string, body: object): Promise<Answer> {
    const url = `https://${network.addressOf(member)}:2379/v3/${path}`
    const tls = { ca: file('etcd-ca.crt'), cert: file('etcd-server.crt'), key: file('etcd-server.key') }
    const options = { ...tls, method: 'POST', servername: 'localhost', agent: false }
    const response = await new Promise<IncomingMessage>((answer, reject) => {
      request(url, { ...options, signal: AbortSignal.timeout(8000) }, answer)
        .on('error', (error) => reject(new Error(`${member} does not answer: ${messageOf(error)}`)))
        .end(JSON.stringify(body))
    })
    const answer = await text(response)
    if (response.statusCode !== 200) throw new Error(`${member} answers ${answer}`)
    return JSON.parse(answer) as Answer
  }

  async function readMember(member: string): Promise<{ cluster: string; data: Data }> {
    const everything = { key: base64('\0'), range_end: base64('\0') }
    const { header, kvs = [] } = await call<Range>(member, 'kv/range', everything)
    const entries = kvs.map(
      (entry) =>
        [Buffer.from(entry.key, 'base64').toString(), `${entry.mod_revision} ${entry.value}`] as const,
    )
    return { cluster: header.cluster_id, data: new Map(entries) }
  }

  async function checkMemberList(): Promise<void> {
    const list = await call<{ members: { name?: string; isLearner?: boolean }[] }>(
      memberName(release, 0),
      'cluster/member/list',
      {},
    )
    const names = list.members.map(({ name = 'unstarted', isLearner }) => (isLearner ? 'learner' : name))
    if (names.toSorted().join() !== members().join())
      throw new Error(`etcd has the members ${names.join(', ')}`)
  }

  const etcd: Etcd = {
    size: 3,
    get values() {
      const deploy = { enabled: true, statefulSet: { highAvailability: { replicas: etcd.size } } }
      return {
        controlPlane: {
          backingStore: { etcd: { deploy } },
          statefulSet: { highAvailability: { replicas: 3 } },
        },
      }
    },
    async write({ removed, written }) {
      const operations = [
        ...removed.map((name) => ({ request_delete_range: { key: base64(name) } })),
        ...written.map(([name, value]) => ({
          request_put: { key: base64(name), value: value.toString('base64') },
        })),
      ]
      while (operations.length > 0)
        await call(memberName(release, 0), 'kv/txn', { success: operations.splice(0, transactionSize) })
    },
    async read() {
      const [first, ...others] = await Promise.all(members().map(readMember))
      if (!first || others.some(({ cluster }) => cluster !== first.cluster))
        throw new Error('the members of etcd belong to different clusters')
      if (!others.every(({ data }) => isSameData(data, first.data)))
        throw new Error('the members of etcd have different data')
      await checkMemberList()
      return first.data
    },
    async served() {
      // During a rebuild, etcd may have more members than `size`.
      const names = ordinals.map((ordinal) => memberName(release, ordinal))
      const answers = await Promise.allSettled(names.map(readMember))
      return answers.flatMap((answer) => (answer.status === 'fulfilled' ? [answer.value.data] : []))
    },
    close: () => Promise.resolve(),
  }
  return etcd
}
