import type { Footprint } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { DataTable } from '../../ui/DataTable.tsx'
import { Dialog } from '../../ui/Dialog.tsx'
import { formatShortBytes, formatShortNumber } from './figures.ts'
import styles from './FootprintDialog.module.css'
import { footprintMessages as messages } from './messages.ts'

// The dialog that explains the "footprint": the CPU, memory, storage and nodes that an idle virtual cluster
// needs from the host cluster.

const formatStorageClass = (storageClass: string | null): string => storageClass ?? messages.defaultClass()

/** Lists volume claims with size and storage class. */
function FootprintClaims({ footprint }: { readonly footprint: Footprint }): React.JSX.Element {
  const { workloads, claims, storage } = footprint
  const rows = [
    ...workloads.flatMap(({ name, replicas, claims: workloadClaims }) =>
      workloadClaims.map((claim) => ({
        id: `${name} ${claim.name}`,
        cells: [
          messages.claimOf(claim.name, name),
          `${replicas} × ${formatShortBytes(claim.size)} = ${formatShortBytes(replicas * claim.size)}`,
          formatStorageClass(claim.storageClass),
        ],
      })),
    ),
    ...claims.map((claim) => ({
      id: claim.name,
      cells: [claim.name, formatShortBytes(claim.size), formatStorageClass(claim.storageClass)],
    })),
  ]
  if (rows.length === 0) return <p className={styles['lead']}>{messages.noClaims()}</p>
  const total = {
    id: 'total',
    isChosen: true,
    cells: [messages.together(), formatShortBytes(storage), ''],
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

const roleNotes = { main: undefined, init: messages.beforeOthers, sidecar: messages.besideOthers }

function formatRequestAndLimit(
  request: number,
  limit: number | null,
  format: (value: number) => string,
): string {
  if (limit === null) return request === 0 ? messages.anyAmount() : messages.unlimited(format(request))
  return messages.range(format(request), format(limit))
}

/** Requests and limits of each container, shown on demand. */
function FootprintContainers({ workloads }: { readonly workloads: Workloads }): React.JSX.Element {
  const rows = workloads.flatMap(({ kind, name, pod }) =>
    pod.containers.map(({ name: container, role, requests, limits }) => ({
      id: `${kind} ${name} ${role} ${container}`,
      note: roleNotes[role]?.(),
      cells: [
        `${name} / ${container}`,
        formatRequestAndLimit(requests.cpu, limits.cpu, formatShortNumber),
        formatRequestAndLimit(requests.memory, limits.memory, formatShortBytes),
        formatRequestAndLimit(requests.ephemeral, limits.ephemeral, formatShortBytes),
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

/** A demand is the number of nodes or zones that a scheduling rule asks for. */
const findHighestDemand = ({ demands }: Workload, matches: (demand: Demand) => boolean): Demand | undefined =>
  demands.filter(matches).toSorted((a, b) => b.count - a.count)[0]

function describeRequiredSpread(workload: Workload): readonly string[] {
  const sentences: string[] = []
  for (const domain of ['node', 'zone'] as const) {
    const highestDemand = findHighestDemand(
      workload,
      (demand) => demand.isRequired && demand.domain === domain,
    )
    if (highestDemand) sentences.push(describeDemand(workload, highestDemand))
  }
  return sentences
}

function describeDemand({ replicas, name }: Workload, { domain, count, by: ruleKind }: Demand): string {
  const reason = reasons[ruleKind]()
  return domain === 'node'
    ? t`The ${replicas} pods of ${name} need ${count} nodes: ${reason}.`
    : t`The ${replicas} pods of ${name} need ${count} zones: ${reason}.`
}

function describePreferredSpread(workload: Workload): readonly string[] {
  const hasDemand = (domain: Demand['domain'], isRequired: boolean): boolean =>
    workload.demands.some((demand) => demand.domain === domain && demand.isRequired === isRequired)
  const isOnlyPreferred = (domain: Demand['domain']): boolean =>
    hasDemand(domain, false) && !hasDemand(domain, true)
  const { name } = workload
  if (isOnlyPreferred('node') && isOnlyPreferred('zone'))
    return [t`The pods of ${name} are spread across the available nodes and zones.`]
  if (isOnlyPreferred('node')) return [t`The pods of ${name} are spread across the available nodes.`]
  return isOnlyPreferred('zone') ? [t`The pods of ${name} are spread across the available zones.`] : []
}

/**
 * Checks whether a majority of the replicas is left if the fullest zone fails. For example, of 4 replicas in
 * 3 zones, only 2 are left.
 */
function keepsMajority({ kind, replicas }: Workload, zones: number): boolean {
  const needsMajority = kind === 'StatefulSet' && replicas >= 2
  if (!needsMajority) return true
  const replicasInFullestZone = Math.ceil(replicas / zones)
  return replicas - replicasInFullestZone > replicas / 2
}

/** Explains how many nodes and zones are required and recommended. Empty if nothing runs. */
export function describeNodes({ workloads, nodes, zones, advised }: Footprint): readonly string[] {
  if (nodes === 0) return []
  const requirements = workloads.flatMap(describeRequiredSpread)
  return [
    ...(requirements.length === 0 ? [t`All pods can run on one node.`] : requirements),
    ...workloads.flatMap(describePreferredSpread),
    ...(nodes > 1 ? [t`With ${advised.nodes} nodes, you can drain one and still schedule every pod.`] : []),
    ...(advised.zones > zones && workloads.every((workload) => keepsMajority(workload, advised.zones))
      ? [t`With ${advised.zones} zones, a majority survives the loss of one.`]
      : []),
  ]
}

type Uncounted = Footprint['uncounted'][number]

const uncountedTexts: Readonly<Record<Uncounted['kind'], (name: string) => string>> = {
  PersistentVolumeClaim: (name) => t`The volume claim ${name}, which must already exist.`,
  LoadBalancer: (name) => t`The load balancer of the Service ${name}, which your provider bills.`,
  DaemonSet: (name) => t`The DaemonSet ${name}: one pod on every node.`,
  Job: (name) => t`The Job ${name}, which runs once.`,
  CronJob: (name) => t`The CronJob ${name}, which runs on a schedule.`,
}

/** Lists what the footprint does not include, starting with items from this configuration. */
function describeUncounted({ uncounted, storage }: Footprint): readonly string[] {
  return [
    ...uncounted.map(({ kind, name }) => uncountedTexts[kind](name)),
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

const formatLimit = (limit: number | null, format: (value: number) => string): string =>
  limit === null ? messages.noLimit() : messages.limit(format(limit))

function WorkloadList({ footprint }: { readonly footprint: Footprint }): React.JSX.Element {
  const { workloads, pods, cpu, memory, limits } = footprint
  const rows = workloads.map(({ kind, name, origin, replicas, pod }) => {
    const formatTimesReplicas = (perPod: number, format: (value: number) => string): string =>
      replicas === 1 ? format(perPod) : `${replicas} × ${format(perPod)} = ${format(replicas * perPod)}`
    return {
      id: `${kind} ${name}`,
      note: origin === 'tenant' ? messages.startedByControlPlane() : kind,
      cells: [
        name,
        replicas,
        formatTimesReplicas(pod.requests.cpu, formatShortNumber),
        formatTimesReplicas(pod.requests.memory, formatShortBytes),
      ],
    }
  })
  const total = {
    id: 'total',
    isChosen: true,
    cells: [
      messages.together(),
      pods,
      `${formatShortNumber(cpu)}, ${formatLimit(limits.cpu, formatShortNumber)}`,
      `${formatShortBytes(memory)}, ${formatLimit(limits.memory, formatShortBytes)}`,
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
