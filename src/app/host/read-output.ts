import { type HostFacts, readHost } from '../../core/cluster/host/index.ts'
import type { Parsed } from '../../core/index.ts'
import { readingMessages as messages } from './reading-messages.ts'

/** What kubectl prints instead of objects. */
const rejection =
  /connection to the server|unable to connect|no route to host|i\/o timeout|must be logged in|unauthorized|forbidden|command not found|not recognized/i

/** The facts about a host cluster in pasted text, or why there are none. */
export function readOutput(text: string, isForClusters: boolean): Parsed<HostFacts> {
  const read = readHost(text)
  if (!read.ok) return { ok: false, reason: read.message }
  const { facts } = read
  if (facts.isVirtual) return { ok: false, reason: messages.isVirtual() }
  const { virtualClusters, ...ofHost } = facts
  if ((isForClusters ? [virtualClusters] : Object.values(ofHost)).some((fact) => fact !== null))
    return { ok: true, value: facts }
  return { ok: false, reason: rejection.test(text) ? messages.noConnection() : messages.unreadable() }
}
