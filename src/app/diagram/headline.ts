import {
  answersTo,
  type Failure,
  nodesOff,
  outcomeOf,
  place,
  type PlacedComponent,
  type PlannedInstallation,
  podsNeeded,
  type WorstCase,
} from '../../core/cluster/failures/index.ts'
import type { Readiness } from '../../core/index.ts'
import { namesOff } from './installation.ts'
import { messages } from './messages.ts'

export type PictureHeadline = Pick<Readiness, 'tone' | 'title'>

/** Whether it would not run as drawn. Nothing is promised about failures then. */
export const isBlocked = ({ state }: Readiness): boolean =>
  state === 'refused' || state === 'broken' || state === 'unplaced' || state === 'unfilled'

/** The headline of the diagram: what is down, the status if it would not run, or else what a failed node does. A risk whose warning is muted has no colour. */
export function headlineOf(readiness: Readiness, worst: WorstCase): PictureHeadline {
  if (worst.tone === 'error' && readiness.state !== 'refused') return worst
  if (isBlocked(readiness)) return readiness
  return worst.tone === 'warning' && readiness.state !== 'warnings' ? { ...worst, tone: 'plain' } : worst
}

interface LostQuorum {
  readonly part: PlacedComponent
  readonly left: number
  readonly members: number
  readonly needed: number
}

/** The members of etcd, if failed nodes leave too few of them. */
export function lostQuorum({ nodes, workloads }: PlannedInstallation, failure: Failure): LostQuorum | null {
  const store = workloads.find(({ holdsData, count }) => holdsData && count > 1)
  if (!store || !('nodes' in failure)) return null
  const left = place(nodes, workloads).filter(
    ({ workload, node }) => workload === store && node && !nodesOff(failure).includes(node.name),
  ).length
  const needed = podsNeeded(store)
  return left < needed ? { part: store.part, left, members: store.count, needed } : null
}

/** The headline and the last line of the diagram while nodes are down. */
export function withoutNodes(
  installation: PlannedInstallation,
  failure: Failure,
): PictureHeadline & { readonly detail: string } {
  const { api, dns } = outcomeOf(installation, failure)
  const { text: what } = namesOff(installation, failure)
  if (api.state === 'lost')
    return { tone: 'error', title: messages.without.lost(what), detail: messages.podsDeleted() }
  if (api.state === 'down') {
    const quorum = lostQuorum(installation, failure)
    const reason = quorum
      ? messages.noQuorum(quorum.left, quorum.members, quorum.needed)
      : `${answersTo(installation, failure)[0]?.text}.`
    const detail = dns.state === 'down' ? `${reason} ${messages.dnsDown()}` : reason
    return { tone: 'error', title: messages.without.down(what), detail }
  }
  const detail = `${messages.podsRunOn()} ${messages.clickAgain()}`
  if (dns.state === 'down' && !installation.hasOwnNodes)
    return { tone: 'error', title: messages.without.dns(what), detail }
  const title = api.seconds ? messages.without.partly(what, api.seconds[1]) : messages.without.works(what)
  return { tone: 'ok', title, detail }
}
