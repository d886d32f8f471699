import { load } from 'js-yaml'

/**
 * Judges a virtual cluster by its rendered objects alone, by trying every order in which the scheduler may
 * place the pods. It imports nothing of ours, so that it cannot share a mistake with the rules or the failure
 * simulation.
 */

export type JudgedPart = 'controlPlane' | 'etcd' | 'coredns'

/**
 * `stopped`: no replicas. `split`: several SQLite files. `pending`: some pods find no node. `crowded`: one
 * node may hold too many pods. `single`: one pod serves several API servers. `even`: one member adds nothing.
 * `volatile`, `slow`, `unsafe`: the data has no volume, a hard disk or file storage. `idle`: a volume holds
 * no data.
 */
export type JudgedFault =
  | 'stopped'
  | 'split'
  | 'pending'
  | 'crowded'
  | 'single'
  | 'even'
  | 'volatile'
  | 'slow'
  | 'unsafe'
  | 'idle'

export interface JudgedComponent {
  readonly part: JudgedPart
  readonly replicas: number
  /** How many pods must run. */
  readonly needed: number
  readonly pending: number
  /** The most pods on one node. */
  readonly together: number
  /** How many nodes may fail; -1 if it is down without a failure. */
  readonly failures: number
  readonly faults: readonly JudgedFault[]
}

/** The zone of each node. */
export type JudgedNodes = readonly (string | null)[]

const at = (value: unknown, path: string): unknown =>
  path.split('.').reduce((inner, key) => (inner as Record<string, unknown> | undefined)?.[key], value)
const listAt = (value: unknown, path: string): readonly unknown[] =>
  (at(value, path) as unknown[] | undefined) ?? []

/** The StatefulSet or Deployment of an app. */
const appIn = (objects: readonly unknown[], app: string): unknown =>
  objects.find((object) => at(object, 'spec.template.metadata.labels.app') === app)

/** The control plane reads its store from this Secret, and creates CoreDNS as it says. */
function configIn(objects: readonly unknown[]): unknown {
  const secret = objects.find((object) => String(at(object, 'metadata.name')).startsWith('vc-config-'))
  const data = at(secret, 'data') as Record<string, string>
  return at(load(atob(data['config.yaml'] ?? '')), 'controlPlane')
}

/**
 * Each replica gets a node. A host cluster with only `minDomains` zones satisfies the values, so there are no
 * more than that. Without `minDomains`, each node has its own zone.
 */
function assumeNodes(workloads: readonly { replicas: number; pod: unknown }[]): JudgedNodes {
  const nodeCount = Math.max(2, ...workloads.map(({ replicas }) => replicas))
  const minDomains = workloads
    .flatMap(({ pod }) => listAt(pod, 'topologySpreadConstraints'))
    .map((rule) => Number(at(rule, 'minDomains') ?? 0))
  const zoneCount = Math.max(0, ...minDomains) || nodeCount
  return Array.from({ length: nodeCount }, (_, node) => `${node % zoneCount}`)
}

/** `known` is null if the number of nodes is not known. */
export function judge(objects: readonly unknown[], known: JudgedNodes | null): readonly JudgedComponent[] {
  const config = configIn(objects)
  const [store = 'sqlite'] = ['etcd.deploy', 'etcd.embedded', 'etcd.external', 'database.external'].filter(
    (name) => at(config, `backingStore.${name}.enabled`) === true,
  )
  const workload = (part: JudgedPart, object: unknown, holdsData: boolean) => ({
    part,
    holdsData,
    replicas: Number(at(object, 'spec.replicas')),
    pod: at(object, 'spec.template.spec'),
    claim: listAt(object, 'spec.volumeClaimTemplates')[0],
  })
  const dns = at(config, 'coredns.deployment')
  const etcd = appIn(objects, 'vcluster-etcd')
  const api = workload('controlPlane', appIn(objects, 'vcluster'), /sqlite|embedded/.test(store))
  const workloads = [
    api,
    ...(etcd ? [workload('etcd', etcd, true)] : []),
    workload('coredns', { spec: { replicas: at(dns, 'replicas'), template: { spec: dns } } }, false),
  ]
  const nodes = known ?? assumeNodes(workloads)
  return workloads.map(({ part, holdsData, replicas, pod, claim }) => {
    const isEtcd = holdsData && store !== 'sqlite'
    const isSplit = holdsData && !isEtcd && replicas > 1
    const needed = isEtcd ? Math.floor(replicas / 2) + 1 : 1
    const ends = placements(pod, replicas, nodes)
    const running = Math.min(...ends.map(sum))
    const together = Math.max(...ends.flat())
    const failures = isSplit ? -1 : Math.min(...ends.map((counts) => failuresOf(counts, needed)))
    const disk = at(claim, 'spec.storageClassName')
    const found: Record<JudgedFault, boolean> = {
      stopped: replicas === 0,
      split: isSplit,
      pending: running < replicas,
      crowded: together > 1 && failures === 0,
      single: replicas === 1 && api.replicas > 1,
      even: isEtcd && replicas > 0 && replicas % 2 === 0,
      // A single SQLite pod is for trying things out, which needs neither a volume nor a fast one.
      volatile: isEtcd && claim === undefined,
      slow: isEtcd && disk === 'st1',
      unsafe: holdsData && disk === 'efs-sc',
      idle: !holdsData && claim !== undefined,
    }
    const faults = (Object.keys(found) as JudgedFault[]).filter((fault) => found[fault])
    return { part, replicas, needed, pending: replicas - running, together, failures, faults }
  })
}

const sum = (counts: readonly number[]): number => counts.reduce((all, count) => all + count, 0)

/** How many nodes may fail, the fullest first. */
function failuresOf(counts: readonly number[], needed: number): number {
  const fullest = counts.toSorted((first, other) => other - first)
  return [...fullest.keys(), fullest.length].findIndex((gone) => sum(fullest.slice(gone)) < needed) - 1
}

/** Every placement in which the scheduler can end, as the number of pods on each node. */
function placements(pod: unknown, replicas: number, nodes: JudgedNodes): readonly (readonly number[])[] {
  const ends: (readonly number[])[] = []
  const seen = new Set<string>()
  const visit = (counts: readonly number[]): void => {
    if (seen.has(counts.join())) return
    seen.add(counts.join())
    const free =
      sum(counts) < replicas ? [...nodes.keys()].filter((node) => fits(pod, node, counts, nodes)) : []
    if (free.length === 0) ends.push(counts)
    for (const node of free) visit(counts.with(node, (counts[node] ?? 0) + 1))
  }
  visit(nodes.map(() => 0))
  return ends
}

/** The filters of the scheduler. Every rule is taken to select the pods of its own workload. */
function fits(pod: unknown, node: number, counts: readonly number[], nodes: JudgedNodes): boolean {
  const domainsOf = (rule: unknown): JudgedNodes =>
    at(rule, 'topologyKey') === 'kubernetes.io/hostname' ? nodes.map((_, index) => `${index}`) : nodes
  const podsIn = (domains: JudgedNodes, domain: string | null | undefined): number =>
    sum(counts.filter((_, index) => domain !== null && domains[index] === domain))
  const isApart = listAt(pod, 'affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution')
    .map(domainsOf)
    .every((domains) => podsIn(domains, domains[node]) === 0)
  const isSpread = listAt(pod, 'topologySpreadConstraints')
    .filter((rule) => at(rule, 'whenUnsatisfiable') === 'DoNotSchedule')
    .every((rule) => {
      const domains = domainsOf(rule)
      const sizes = [...new Set(domains)].map((domain) => podsIn(domains, domain))
      const fewest = sizes.length < Number(at(rule, 'minDomains') ?? 1) ? 0 : Math.min(...sizes)
      return (
        domains[node] !== null && podsIn(domains, domains[node]) + 1 - fewest <= Number(at(rule, 'maxSkew'))
      )
    })
  return isApart && isSpread
}
