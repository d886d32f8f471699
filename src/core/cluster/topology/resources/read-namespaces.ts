import type { HostFacts, LimitListId } from '../../host/host-facts.ts'

// A user may be allowed to list quotas and LimitRanges only in some namespaces.

export const limitListIds: readonly LimitListId[] = ['quotas', 'limitRanges']

export function listReadNamespaces(facts: HostFacts, id: LimitListId): readonly string[] | 'all' {
  // Drafts up to 1.9.0 have the rows of a table without a namespace.
  const isUsable = facts[id]?.every(({ namespace }) => namespace !== '')
  return isUsable ? (facts.readNamespaces?.[id] ?? 'all') : []
}

export function isReadInNamespace(
  facts: HostFacts | null | undefined,
  id: LimitListId,
  namespace: string,
): boolean {
  const namespaces = facts ? listReadNamespaces(facts, id) : []
  return namespaces === 'all' || namespaces.includes(namespace)
}
