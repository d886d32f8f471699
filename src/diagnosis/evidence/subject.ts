import { connectedContext, type VirtualClusters } from './clusters.ts'
import { type Evidence, podWithNamespace, type OutputSection, type SeenObject } from './evidence.ts'
import { type ObjectOwner, provenOwner } from './owner.ts'

/** The object that a line is about. */
export interface LineSubject extends ObjectOwner {
  readonly name?: string | undefined
  /** Empty if unknown. */
  readonly kind: string
  /** The object's namespace on the host cluster. */
  readonly namespace?: string | undefined
  /** Its namespace in the virtual cluster, if the output is from there. */
  readonly inside?: string | undefined
  /** It belongs to a tenant, whose namespaces are not those of the host cluster. */
  readonly isTenant: boolean
  readonly node?: string | undefined
}

/** Messages that name an object with its namespace. */
const withNamespace: readonly RegExp[] = [
  /for release (?<namespace>[a-z0-9-]+)\/(?<name>[a-z0-9-]+)/,
  /system:serviceaccount:(?<namespace>[a-z0-9-]+):vc-(?:workload-)?(?<name>[a-z0-9-]+)/,
  /\bpod(?:[= ]|: ")(?<name>[a-z0-9-]+)_(?<namespace>[a-z0-9-]+)\(/,
  /assigned (?<namespace>[a-z0-9-]+)\/(?<name>[a-z0-9.-]+) to/,
]

const onlyName =
  /\bpods? "([a-z0-9.-]+)"|\bpod\/([a-z0-9.-]+)|create Pod (\S+) in StatefulSet|StatefulSet\.apps "([^"]+)"|(?:statefulset|deployment|replicaset)\/([a-z0-9.-]+)|pods?\/"([a-z0-9.-]+)"|(?:\b[Pp]od|\b[Ll]og) (?:\w+ )?"?([a-z0-9][a-z0-9-]*-\d+)\b/

const onlyNamespace: readonly RegExp[] = [
  /-n "([a-z0-9-]+)"/,
  /namespaces? "?([a-z0-9-]+)"?(?: because| exists| not found|$|;)/,
]

interface Named {
  readonly name: string | undefined
  readonly namespace: string | undefined
}

function namedIn(line: string): Named {
  const found = withNamespace.map((pattern) => pattern.exec(line)?.groups).find(Boolean)
  // "web-5d9c-" is a pod without its last part, because it was never created.
  const [, ...names] = onlyName.exec(line) ?? []
  return {
    name: found?.['name'] ?? names.find(Boolean)?.replace(/-$/, ''),
    namespace: found?.['namespace'] ?? onlyNamespace.flatMap((one) => one.exec(line)?.[1] ?? [])[0],
  }
}

/** Finds the pod of events that were pasted without their object: the scheduler's "Successfully assigned" event above them names it. */
function scheduledBefore(number: number, { raw }: Evidence): Named | null {
  for (const line of raw.slice(Math.max(0, number - 20), number + 1).toReversed()) {
    if (!/^\s*(?:Normal|Warning)\s/.test(line)) break
    if (line.includes('Successfully assigned ')) return namedIn(line)
  }
  return null
}

/** Whether a line is a Helm schema error of another chart than vCluster. Helm prints the chart's name above its errors. */
function isFaultOfOtherChart(number: number, { raw }: Evidence): boolean {
  const above = raw.slice(Math.max(0, number - 20), number + 1).join('\n')
  return /following chart\(s\):\n[\w-]+:\n/.test(above) && !/vcluster|controlPlane/i.test(above)
}

/** Finds the object that line `number` is about. Sources, in order: the line itself, its table row, and its section's object or command. */
export function subjectOf(number: number, evidence: Evidence, clusters: VirtualClusters): LineSubject {
  const line = evidence.lines[number] ?? ''
  const section = evidence.sectionAt(number)
  const row = evidence.rows.get(number)
  const { command } = section
  if (isFaultOfOtherChart(number, evidence)) return { kind: 'release', role: 'other', isTenant: false }
  // A request that a virtual cluster denied names a namespace inside that cluster, not the namespace of the release.
  const isDeniedInside =
    line.includes('User "system:anonymous"') ||
    (command?.tool === 'vcluster' && command.verb === 'connect' && line.includes('forbidden: User '))
  const own = namedIn(line)
  const scheduled = own.name || row?.name || section.object ? null : scheduledBefore(number, evidence)
  const stated = { ...(scheduled ?? own), ...(isDeniedInside && { namespace: undefined }) }
  const ofCommand = /^(?:pod|statefulset|deployment|replicaset|release|vcluster)$/.test(
    command?.object.kind ?? '',
  )
    ? command?.object.name
    : undefined
  const name = stated.name ?? row?.name ?? section.object?.name ?? ofCommand
  const isTenant =
    /-syncer\b|SyncError/.test(line) ||
    connectedContext.test(command?.context ?? '') ||
    (command?.tool === 'vcluster' && command.inner !== '')
  const ofRow =
    row && row.name !== name
      ? (row.namespace ?? command?.namespace)
      : (row?.namespace ?? section.object?.namespace ?? command?.namespace)
  const namespace = stated.namespace ?? (isTenant ? undefined : ofRow)
  const owner = ownerIn({ line, name, namespace, row, section }, evidence, clusters)
  return {
    name,
    kind: kindOf(line, name, row, section),
    namespace: section.object?.installs?.namespace ?? namespace ?? owner.cluster?.namespace,
    isTenant,
    node: row?.node ?? section.object?.node,
    ...owner,
  }
}

function kindOf(
  line: string,
  name: string | undefined,
  row: SeenObject | undefined,
  { command }: OutputSection,
): string {
  if (row) return row.kind
  if (command?.tool === 'helm' && name === command.object.name) return 'release'
  return name !== undefined && name === podWithNamespace.exec(line)?.[1] ? 'pod' : ''
}

/** Matches a quoted object that is not a pod. If it has a synced name (`…-x-…`), the message is about a tenant's workload. */
const otherObject = /\b(?:configmap|secret|persistentvolumeclaim|service)s? "([a-z0-9.-]{1,253})"/i

/**
 * Messages that must be about a tenant's workload: the syncer creates only tenants' objects, and adds its init container only to their
 * pods.
 */
const aboutWorkload =
  /(?:\bSyncError\b|\spod-syncer\s|Error syncing to |"controller": "pod").{0,1000}(?:create object|is forbidden|is invalid|denied the request)|container: vcluster-rewrite-hosts/

interface Place extends Named {
  readonly line: string
  readonly row: SeenObject | undefined
  readonly section: OutputSection
}

function ownerIn(
  { line, name, namespace, row, section: { command, object } }: Place,
  evidence: Evidence,
  clusters: VirtualClusters,
): ObjectOwner & Pick<LineSubject, 'inside'> {
  if (object?.installs)
    return { role: 'control-plane', cluster: clusters.get(object.installs.name) ?? object.installs }
  if (row?.kind === 'node') return { role: 'unknown' }
  if (row?.kind === 'namespace')
    return { role: 'unknown', cluster: [...clusters.values()].find((one) => one.namespace === name) }
  const [, connected, host] = connectedContext.exec(command?.context ?? '') ?? []
  if (connected !== undefined)
    return {
      role: name?.startsWith('coredns-') ? 'coredns' : 'workload',
      inside: row?.namespace ?? command?.namespace,
      cluster: clusters.get(connected) ?? { name: connected, namespace: host },
    }
  const isForeignChart =
    command?.tool === 'helm' &&
    name === command.args[0] &&
    /^[\w-]+\/(?!vcluster)[\w-]+$/.test(command.args[1] ?? '') &&
    !line.includes('vcluster')
  if (isForeignChart) return { role: 'other' }
  const owner = name === undefined ? null : provenOwner(name, namespace, evidence, clusters)
  if (owner && (owner.cluster || owner.role === 'coredns')) return owner
  const [, needed = ''] = otherObject.exec(line) ?? []
  if (needed.includes('-x-')) return provenOwner(needed, namespace, evidence, clusters)
  return aboutWorkload.test(line) ? { role: 'workload' } : (owner ?? { role: 'unknown' })
}
