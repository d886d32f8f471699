import type { HostFacts, ObjectListId } from '../../host/host-facts.ts'

/** Includes objects that were only looked up, so the result never proves that another one is missing. */
export function listKnownObjects<Id extends ObjectListId>(
  facts: HostFacts | null | undefined,
  id: Id,
): HostFacts[Id] {
  return facts?.[id] ?? facts?.lookedUp?.[id] ?? null
}

/** Returns undefined if the level was not read, and null if the namespace has none. */
export function findPodSecurityLevel(
  facts: HostFacts | null | undefined,
  namespace: string,
): string | null | undefined {
  return listKnownObjects(facts, 'namespaces')?.find(({ name }) => name === namespace)?.enforce
}
