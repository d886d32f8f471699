import { useEffect, useState } from 'react'
import type { Cluster } from '../../core/index.ts'
import { type HostFacts, hostClusterOf } from '../../core/cluster/host/index.ts'
import { languageId, translate } from '../../i18n/index.ts'
import { platforms } from '../../wizard/form/conditions.ts'
import { readingMessages as messages } from './reading-messages.ts'

type Answers = ReturnType<typeof hostClusterOf>

/** `GKE, Kubernetes 1.34, 3 nodes in 3 zones`, without what is not known. */
function describeAnswers(
  { platform, kubeVersion, nodes, zones }: Answers,
  countNodes = messages.nodes,
): string {
  const title = platforms.find(({ id }) => id === platform)?.title
  const size = nodes === null ? (zones ? messages.zones(zones) : null) : countNodes(nodes)
  return [
    title && translate(title),
    kubeVersion && messages.kubernetes(kubeVersion),
    size && nodes !== null && zones ? messages.inZones(size, zones) : size,
  ]
    .filter(Boolean)
    .join(', ')
}

/** The host cluster in one line. */
export function describeHost(facts: HostFacts): string {
  const answers = hostClusterOf(facts)
  const isEach = answers.nodes === facts.nodes?.length
  return describeAnswers(answers, isEach ? messages.nodes : messages.usableNodes) || messages.someCluster()
}

const minorOf = (version: string | null): string | undefined => /\d+\.\d+/.exec(version ?? '')?.[0]

/** Answers of the user that differ from the cluster, in the same words; empty if there are none. */
export function describeOwnAnswers(cluster: Cluster, facts: HostFacts): string {
  const known = hostClusterOf(facts)
  const own = <Id extends keyof Answers>(id: Id): Cluster[Id] | null =>
    known[id] === null || cluster[id] === known[id] ? null : cluster[id]
  const isSameMinor = minorOf(cluster.kubeVersion) === minorOf(known.kubeVersion)
  return describeAnswers({
    platform: own('platform'),
    kubeVersion: isSameMinor ? null : own('kubeVersion'),
    nodes: own('nodes'),
    zones: own('zones'),
  })
}

/** Describes the facts that the output lacks; empty if it is complete. */
export function describeUnreadFacts(facts: HostFacts): string {
  const withZones = { ...facts, zones: facts.nodes && hostClusterOf(facts).zones }
  const ids = Object.keys(messages.unknown) as (keyof typeof messages.unknown)[]
  return ids
    .filter((id) => withZones[id] === null && !(id === 'zones' && facts.nodes === null))
    .map((id) => messages.unknown[id]())
    .join(', ')
}

const minute = 60_000
const units = [
  ['day', 24 * 60 * minute],
  ['hour', 60 * minute],
  ['minute', minute],
] as const

/** `checked 5 minutes ago` */
export function describeAge(age: number): string {
  const [unit, length] = units.find(([, one]) => age >= one) ?? []
  if (!unit) return messages.justNow()
  const words = new Intl.RelativeTimeFormat(languageId())
  return messages.read(words.format(-Math.floor(age / length), unit))
}

/** Nodes come and go, so older facts are marked. */
export const isOld = (age: number): boolean => age >= 24 * 60 * minute

/** The time since then in milliseconds, updated every minute. */
export function useAge(since: number): number {
  const [now, setNow] = useState(Date.now)
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 60_000)
    return () => clearInterval(timer)
  }, [])
  return now - since
}
