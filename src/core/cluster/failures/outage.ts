import { t } from '../../../i18n/index.ts'
import type { Pod } from './placement.ts'

/** With `pods`, some find no node, which an autoscaler may still change. */
export type OutageScope = 'api' | 'workloads' | 'dns' | 'pods'

/** What does not run although no node has failed. Every view of availability shows it. */
export interface Outage {
  /** Null if there are errors, but none is certain to stop anything. */
  readonly scope: OutageScope | null
  /** Because of an error, nothing is promised about what is outside the scope. */
  readonly isRestUnknown: boolean
  readonly tone: 'error' | 'warning'
  readonly title: string
  /** The message of the finding. */
  readonly detail: string
}

/** Counts every Pending pod, as the status does, even if some of them would also wait on larger nodes. */
export function describeRoomlessPods(pods: readonly Pod[]): string {
  const count = pods.filter(({ node }) => !node).length
  return count === 1 ? t`1 pod does not fit the nodes` : t`${count} pods do not fit the nodes`
}

interface ShortageDoubts {
  readonly hasGuessedTaints: boolean
  readonly hasEmptyPool: boolean
  readonly outage?: Outage | null | undefined
}

/**
 * Pods that find no node prove no outage if taints are guessed or their pool may still be filled, unless a
 * finding is certain of it.
 */
export function isShortageAssumed({ hasGuessedTaints, hasEmptyPool, outage }: ShortageDoubts): boolean {
  return (hasGuessedTaints || hasEmptyPool) && outage?.scope !== 'api'
}

export const describeAssumedShortage = ({ hasEmptyPool }: ShortageDoubts): string =>
  hasEmptyPool ? t`Not checked: the node pool has no nodes` : t`Too few nodes, if the usual taints apply`
