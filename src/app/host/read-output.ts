import { type HostFacts, readHost } from '../../core/cluster/host/index.ts'
import type { Parsed } from '../../core/index.ts'
import { hostCheckMessages as messages } from './host-messages.ts'

// Parses the kubectl output that the user pastes into the dialog "Host cluster".

/** Matches the errors that kubectl or the shell prints instead of objects. */
const kubectlErrorPattern =
  /connection to the server|unable to connect|no route to host|i\/o timeout|must be logged in|unauthorized|forbidden|command not found|not recognized/i

/**
 * Returns the facts in the text, or why there are none. With `isForClusters`, the text must have the list of
 * virtual clusters.
 */
export function parseHostOutput(text: string, isForClusters: boolean): Parsed<HostFacts> {
  const result = readHost(text)
  if (!result.ok) return { ok: false, reason: result.message }
  const { facts } = result
  if (facts.isVirtual) return { ok: false, reason: messages.virtualClusterOutputError() }
  const { virtualClusters, ...hostFacts } = facts
  // A fact is null if the text does not have it.
  const expectedFacts = isForClusters ? [virtualClusters] : Object.values(hostFacts)
  if (expectedFacts.some((fact) => fact !== null)) return { ok: true, value: facts }
  return {
    ok: false,
    reason: kubectlErrorPattern.test(text) ? messages.noConnectionError() : messages.unreadableOutputError(),
  }
}
