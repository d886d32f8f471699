import type { Footprint } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { DataTable } from '../../ui/DataTable.tsx'
import { Dialog } from '../../ui/Dialog.tsx'
import { shortBytes, shortNumber } from './figures.ts'
import styles from './FootprintDialog.module.css'
import { footprintMessages as messages } from './messages.ts'

const classOf = (storageClass: string | null): string => storageClass ?? messages.defaultClass()

/** Lists volume claims with size and storage class. */
function FootprintClaims({ footprint }: { readonly footprint: Footprint }): React.JSX.Element {
  const { workloads, claims, storage } = footprint
  const rows = [
    ...workloads.flatMap(({ name, replicas, claims: own }) =>
      own.map((claim) => ({
        id: `${name} ${claim.name}`,
        cells: [
          messages.claimOf(claim.name, name),
          `${replicas} × ${shortBytes(claim.size)} = ${shortBytes(replicas * claim.size)}`,
          classOf(claim.storageClass),
        ],
      })),
    ),
    ...claims.map((claim) => ({
      id: claim.name,
      cells: [claim.name, shortBytes(claim.size), classOf(claim.storageClass)],
    })),
  ]
  if (rows.length === 0) return <p className={styles['lead']}>{messages.noClaims()}</p>
  const total = {
    id: 'total',
    mark: 'chosen' as const,
    cells: [messages.together(), shortBytes(storage), ''],
  }
  return (
    <DataTable
      caption={messages.claims()}
      columns={[messages.claim(), messages.size(), messages.storageClass()]}
      rows={[...rows, total]}
    />
  )
}

type Workloads = Footprint['workloads']

const roles = { main: undefined, init: messages.beforeOthers, sidecar: messages.besideOthers }

/** Formats the request and limit of a container. */
function amount(request: number, limit: number | null, text: (value: number) => string): string {
  if (limit === null) return request === 0 ? messages.anyAmount() : messages.unlimited(text(request))
  return messages.range(text(request), text(limit))
}

/** Requests and limits of each container, shown on demand. */
function FootprintContainers({ workloads }: { readonly workloads: Workloads }): React.JSX.Element {
  const rows = workloads.flatMap(({ kind, name, pod }) =>
    pod.containers.map(({ name: container, role, requests, limits }) => ({
      id: `${kind} ${name} ${role} ${container}`,
      note: roles[role]?.(),
      cells: [
        `${name} / ${container}`,
        amount(requests.cpu, limits.cpu, shortNumber),
        amount(requests.memory, limits.memory, shortBytes),
        amount(requests.ephemeral, limits.ephemeral, shortBytes),
      ],
    })),
  )
  return (
    <details className={styles['containers']}>
      <summary>{messages.containersOfEach(rows.length)}</summary>
      <p>{messages.containersLead()}</p>
      <DataTable
        caption={messages.containers()}
        columns={[messages.container(), 'CPU', messages.memory(), messages.ephemeral()]}
        rows={rows}
      />
    </details>
  )
}

type Workload = Footprint['workloads'][number]
type Demand = Workload['demands'][number]

const reasons = {
  'anti-affinity': () => t`required anti-affinity keeps them apart`,
  spread: () => t`with fewer, a spread constraint leaves some of them Pending`,
}

/** The highest demand for one kind of domain (nodes or zones). */
const greatest = ({ demands }: Workload, fits: (demand: Demand) => boolean): Demand | undefined =>
  demands.filter(fits).toSorted((one, other) => other.count - one.count)[0]

function required(workload: Workload): readonly string[] {
  return (['node', 'zone'] as const).flatMap((domain) => {
    const most = greatest(workload, (demand) => demand.isRequired && demand.domain === domain)
    if (!most) return []
    return [requirement(workload, most)]
  })
}

function requirement({ replicas, name }: Workload, { domain, count, by }: Demand): string {
  const reason = reasons[by]()
  return domain === 'node'
    ? t`The ${replicas} pods of ${name} need ${count} nodes: ${reason}.`
    : t`The ${replicas} pods of ${name} need ${count} zones: ${reason}.`
}

function preferred(workload: Workload): readonly string[] {
  const has = (domain: Demand['domain'], isRequired: boolean): boolean =>
    workload.demands.some((demand) => demand.domain === domain && demand.isRequired === isRequired)
  const isSoft = (domain: Demand['domain']): boolean => has(domain, false) && !has(domain, true)
  const { name } = workload
  if (isSoft('node') && isSoft('zone'))
    return [t`The pods of ${name} are spread across the available nodes and zones.`]
  if (isSoft('node')) return [t`The pods of ${name} are spread across the available nodes.`]
  return isSoft('zone') ? [t`The pods of ${name} are spread across the available zones.`] : []
}

/** Whether most members are left if the fullest of these zones fails: of 4 in 3 zones, only 2 are. */
const keepsMajority = ({ kind, replicas }: Workload, zones: number): boolean =>
  kind !== 'StatefulSet' || replicas < 2 || replicas - Math.ceil(replicas / zones) > replicas / 2

/** Explains how many nodes and zones are required and recommended. Empty if nothing runs. */
export function describeNodes({ workloads, nodes, zones, advised }: Footprint): readonly string[] {
  if (nodes === 0) return []
  const must = workloads.flatMap(required)
  return [
    ...(must.length === 0 ? [t`All pods can run on one node.`] : must),
    ...workloads.flatMap(preferred),
    ...(nodes > 1 ? [t`With ${advised.nodes} nodes, you can drain one and still schedule every pod.`] : []),
    ...(advised.zones > zones && workloads.every((one) => keepsMajority(one, advised.zones))
      ? [t`With ${advised.zones} zones, a majority survives the loss of one.`]
      : []),
  ]
}

type Uncounted = Footprint['uncounted'][number]

const uncountedWords: Readonly<Record<Uncounted['kind'], (name: string) => string>> = {
  PersistentVolumeClaim: (name) => t`The volume claim ${name}, which must already exist.`,
  LoadBalancer: (name) => t`The load balancer of the Service ${name}, which your provider bills.`,
  DaemonSet: (name) => t`The DaemonSet ${name}: one pod on every node.`,
  Job: (name) => t`The Job ${name}, which runs once.`,
  CronJob: (name) => t`The CronJob ${name}, which runs on a schedule.`,
}

/** Lists what the footprint does not include, starting with items from this configuration. */
function describeUncounted({ uncounted, storage }: Footprint): readonly string[] {
  return [
    ...uncounted.map(({ kind, name }) => uncountedWords[kind](name)),
    t`Tenant workloads: pods, volumes and load balancers.`,
    ...(storage > 0 ? [t`Storage replicas, snapshots and backups.`] : []),
    t`External databases and etcd, vCluster Platform, and traffic between zones.`,
  ]
}

interface FootprintDialogProps {
  readonly footprint: Footprint
  readonly onClose: () => void
}

/** Explains the numbers of a footprint. */
export default function FootprintDialog({ footprint, onClose }: FootprintDialogProps): React.JSX.Element {
  return (
    <Dialog title={messages.footprint()} onClose={onClose} wide>
      <div className={styles['parts']}>
        <p className={styles['lead']}>{messages.footprintLead()}</p>
        <WorkloadList footprint={footprint} />
        <FootprintContainers workloads={footprint.workloads} />
        <FootprintClaims footprint={footprint} />
        <Sentences title={messages.nodesAndZones()} texts={describeNodes(footprint)} />
        <Sentences title={messages.notCounted()} texts={describeUncounted(footprint)} />
      </div>
    </Dialog>
  )
}

const limitOf = (limit: number | null, text: (value: number) => string): string =>
  limit === null ? messages.noLimit() : messages.limit(text(limit))

function WorkloadList({ footprint }: { readonly footprint: Footprint }): React.JSX.Element {
  const { workloads, pods, cpu, memory, limits } = footprint
  const rows = workloads.map(({ kind, name, origin, replicas, pod }) => {
    const times = (each: number, text: (value: number) => string): string =>
      replicas === 1 ? text(each) : `${replicas} × ${text(each)} = ${text(replicas * each)}`
    return {
      id: `${kind} ${name}`,
      note: origin === 'tenant' ? messages.startedByControlPlane() : kind,
      cells: [name, replicas, times(pod.requests.cpu, shortNumber), times(pod.requests.memory, shortBytes)],
    }
  })
  const total = {
    id: 'total',
    mark: 'chosen' as const,
    cells: [
      messages.together(),
      pods,
      `${shortNumber(cpu)}, ${limitOf(limits.cpu, shortNumber)}`,
      `${shortBytes(memory)}, ${limitOf(limits.memory, shortBytes)}`,
    ],
  }
  return (
    <DataTable
      caption={messages.workloads()}
      columns={[messages.workload(), messages.pods(), 'CPU', messages.memory()]}
      rows={[...rows, total]}
    />
  )
}

interface SentencesProps {
  readonly title: string
  readonly texts: readonly string[]
}

function Sentences({ title, texts }: SentencesProps): React.JSX.Element | null {
  if (texts.length === 0) return null
  return (
    <section className={styles['sentences']}>
      <h3>{title}</h3>
      <ul>
        {texts.map((text) => (
          <li key={text}>{text}</li>
        ))}
      </ul>
    </section>
  )
}
