import { t } from '../../../i18n/index.ts'
import { groupItems } from '../../text/values/group-by.ts'
import { isReadInNamespace, limitListIds, listReadNamespaces } from '../topology/resources/read-namespaces.ts'
import { buildNamespaceCommands } from './commands.ts'
import { findPodSecurityLevel } from '../topology/resources/known-objects.ts'
import { type HostFacts, type HostListId, hostListIds, type UnusedReason } from './host-facts.ts'

// Says what the facts about a host cluster lack. Every command and view that uses them shows this note.

export interface UnreadFactsNote {
  /** Empty if everything was read and used. */
  readonly lines: readonly string[]
  /** The commands for one namespace, one in each line, if they would close a gap. */
  readonly offer: { readonly text: string; readonly command: string } | null
}

export interface NeededFacts {
  /** That of the release. Missing if it is not known, or if there are several releases. */
  readonly namespace?: string | undefined
  /** They need a second command, which a check of values does not ask for. */
  readonly needsVirtualClusters?: boolean
}

const listTitles: Readonly<Record<HostListId, () => string>> = {
  nodes: () => t`nodes`,
  storageClasses: () => t`storage classes`,
  csiDrivers: () => t`CSI drivers`,
  priorityClasses: () => t`priority classes`,
  ingressClasses: () => t`ingress classes`,
  runtimeClasses: () => t`runtime classes`,
  namespaces: () => t`namespaces`,
  quotas: () => t`quotas`,
  limitRanges: () => t`limit ranges`,
  virtualClusters: () => t`virtual clusters`,
}

const unusedTexts: Readonly<Record<UnusedReason, () => string>> = {
  damaged: () => t`Not used: output that is cut off, or whose columns have shifted`,
  'no-heading': () => t`Not used: rows without their heading`,
  'no-rows': () => t`Not used: a heading without rows, which kubectl also prints if lists are forbidden`,
  'no-namespace': () => t`Not used: output without a namespace`,
  described: () => t`Not used: the output of "kubectl describe", because only "kubectl get" is read`,
  unknown: () => t`Not used: output with other kinds or columns than the wizard reads`,
  failed: () => t`kubectl reported an error, so its output may be incomplete`,
}

export function describeUnreadFacts(facts: HostFacts, needed: NeededFacts = {}): UnreadFactsNote {
  const { unused = [] } = facts
  const idsByLabel = groupItems(hostListIds, (id) => labelGap(facts, id, needed))
  const lines = [...idsByLabel].flatMap(([label, ids]) =>
    label === '' ? [] : `${label}: ${joinTitles(ids)}`,
  )
  for (const reason of new Set(unused.map((output) => output.reason))) {
    const titles = joinTitles(
      unused.filter((output) => output.reason === reason).flatMap(({ list }) => list ?? []),
    )
    // The errors already explain why a table is empty.
    if (reason === 'no-rows' && facts.forbidden) continue
    lines.push(titles === '' ? unusedTexts[reason]() : `${unusedTexts[reason]()} (${titles})`)
  }
  if (!shouldOfferCommand(facts, needed)) return { lines, offer: null }
  const text = t`These commands read the quotas, LimitRanges and Pod Security level of one namespace, and need no rights outside it:`
  const commands = buildNamespaceCommands(needed.namespace).map((command) => command.text)
  return { lines, offer: { text, command: commands.join('\n') } }
}

const joinTitles = (ids: readonly HostListId[]): string =>
  [...new Set(ids)].map((id) => listTitles[id]()).join(', ')

/** Returns an empty text if the list has all that is needed. */
function labelGap(
  facts: HostFacts,
  id: HostListId,
  { namespace, needsVirtualClusters }: NeededFacts,
): string {
  const isForbidden = facts.forbidden?.includes(id)
  const unreadLabel = isForbidden ? t`Not read (forbidden)` : t`Not read`
  if (id === 'quotas' || id === 'limitRanges') {
    const namespaces = listReadNamespaces(facts, id)
    if (namespaces !== 'all') {
      if (namespaces.length === 0) return unreadLabel
      if (namespace === undefined) return t`Not read outside ${namespaces.join(', ')}`
      return namespaces.includes(namespace) ? '' : t`${unreadLabel} in ${namespace}`
    }
  }
  const isOnlyLookedUp =
    id === 'virtualClusters' ? facts.hasOnlySomeVirtualClusters : facts.lookedUp?.[id] && !facts[id]
  if (isOnlyLookedUp) return t`Only looked up, so others may exist`
  if (facts[id] !== null) return isForbidden ? t`Forbidden, so incomplete or from earlier output` : ''
  return id !== 'virtualClusters' || needsVirtualClusters || isForbidden ? unreadLabel : ''
}

function shouldOfferCommand(facts: HostFacts, { namespace }: NeededFacts): boolean {
  if (facts.unused?.some(({ reason }) => reason === 'no-namespace')) return true
  // Without a sign of trouble, the command for the whole cluster is the better one.
  if (!facts.forbidden && !facts.unused && !facts.readNamespaces) return false
  // kubectl's own table names a LimitRange without its limits.
  if (facts.limitRanges?.some(({ limits }) => limits === null)) return true
  const isLevelUnread =
    namespace === undefined
      ? !facts.lookedUp?.namespaces
      : findPodSecurityLevel(facts, namespace) === undefined
  if (facts.forbidden?.includes('namespaces') && isLevelUnread) return true
  return limitListIds.some((id) =>
    namespace === undefined ? facts[id] === null : !isReadInNamespace(facts, id, namespace),
  )
}
