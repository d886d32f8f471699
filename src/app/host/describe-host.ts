import { useEffect, useState } from 'react'
import { type HostFacts, summariseHostCluster } from '../../core/cluster/host/index.ts'
import { getLanguageId, translate } from '../../i18n/index.ts'
import { platforms } from '../../wizard/form/conditions.ts'
import { hostCheckMessages as messages } from './host-messages.ts'
import type { StatedClusterFacts } from '../../core/config.ts'

// Describes the facts that were read from the host cluster with kubectl, and how old they are.

/** The platform, Kubernetes version, number of nodes and number of zones. Each is null if it is not known. */
type HostAnswers = ReturnType<typeof summariseHostCluster>

/** `GKE, Kubernetes 1.34, 3 nodes in 3 zones`, without what is not known. */
function describeAnswers(
  { platform, kubeVersion, nodes, zones }: HostAnswers,
  countNodes = messages.nodes,
): string {
  const title = platforms.find(({ id }) => id === platform)?.title
  let size: string | null = null
  if (nodes !== null) size = countNodes(nodes)
  else if (zones) size = messages.zones(zones)
  return [
    title && translate(title),
    kubeVersion && messages.kubernetes(kubeVersion),
    size && nodes !== null && zones ? messages.nodesInZones(size, zones) : size,
  ]
    .filter(Boolean)
    .join(', ')
}

/** The host cluster in one line. */
export function describeHost(facts: HostFacts): string {
  const answers = summariseHostCluster(facts)
  const areAllNodesUsable = answers.nodes === facts.nodes?.length
  return (
    describeAnswers(answers, areAllNodesUsable ? messages.nodes : messages.usableNodes) ||
    messages.unnamedCluster()
  )
}

/** Returns `1.35` for `v1.35.2`. */
const parseMinor = (version: string | null): string | undefined => /\d+\.\d+/.exec(version ?? '')?.[0]

/** Answers of the user that differ from the cluster, in the same words; empty if there are none. */
export function describeDifferingAnswers(cluster: StatedClusterFacts, facts: HostFacts): string {
  const readFacts = summariseHostCluster(facts)
  const pickIfDifferent = <Id extends keyof HostAnswers>(id: Id): StatedClusterFacts[Id] | null =>
    readFacts[id] === null || cluster[id] === readFacts[id] ? null : cluster[id]
  const isSameMinor = parseMinor(cluster.kubeVersion) === parseMinor(readFacts.kubeVersion)
  return describeAnswers({
    platform: pickIfDifferent('platform'),
    kubeVersion: isSameMinor ? null : pickIfDifferent('kubeVersion'),
    nodes: pickIfDifferent('nodes'),
    zones: pickIfDifferent('zones'),
  })
}

/** Describes the facts that the output lacks; empty if it is complete. */
export function describeUnreadFacts(facts: HostFacts): string {
  const withZones = { ...facts, zones: facts.nodes && summariseHostCluster(facts).zones }
  const ids = Object.keys(messages.factNames) as (keyof typeof messages.factNames)[]
  // If the nodes are unknown, the zones are not named as well.
  return ids
    .filter((id) => withZones[id] === null && !(id === 'zones' && facts.nodes === null))
    .map((id) => messages.factNames[id]())
    .join(', ')
}

const minuteMs = 60_000
const units = [
  ['day', 24 * 60 * minuteMs],
  ['hour', 60 * minuteMs],
  ['minute', minuteMs],
] as const

/** `checked 5 minutes ago` */
export function describeAge(ageMs: number): string {
  // Use the largest unit that fits. A negative number means the past.
  const [unit, lengthMs] = units.find(([, unitMs]) => ageMs >= unitMs) ?? []
  if (!unit) return messages.checkedJustNow()
  const formatter = new Intl.RelativeTimeFormat(getLanguageId())
  return messages.checkedAgo(formatter.format(-Math.floor(ageMs / lengthMs), unit))
}

/** Nodes come and go, so older facts are marked. */
export const isHostReadingOld = (ageMs: number): boolean => ageMs >= 24 * 60 * minuteMs

/** Returns the milliseconds since a timestamp, updated every minute. */
export function useAge(since: number): number {
  const [now, setNow] = useState(Date.now)
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), minuteMs)
    return () => clearInterval(timer)
  }, [])
  return now - since
}
