import type { Cluster, Config, Patch } from '../../core/index.ts'
import {
  type HostFacts,
  hostClusterOf,
  type HostReading,
  updateFacts,
} from '../../core/cluster/host/index.ts'

const questions = ['platform', 'kubeVersion', 'nodes', 'zones'] as const

/** The answers that come from the cluster. Those that the user has changed since then are the user's own. */
function readAnswers({ cluster, host }: Config): HostReading['answers'] {
  const known = host && hostClusterOf(host)
  return host?.reading?.answers.filter((id) => cluster[id] === known?.[id]) ?? []
}

const pick = (from: Partial<Cluster>, ids: HostReading['answers']): Partial<Cluster> =>
  Object.fromEntries(ids.map((id) => [id, from[id] ?? null]))

/** Stores facts, and answers the questions about the host cluster that the user has not answered. */
export function takeFacts(config: Config, facts: HostFacts, at: number): Patch {
  const host = config.host ? updateFacts(config.host, facts) : facts
  const known = hostClusterOf(host)
  const before = readAnswers(config)
  const open = questions.filter((id) => config.cluster[id] === null || before.includes(id))
  const answers = open.filter((id) => known[id] !== null)
  return { cluster: pick(known, open), host: { ...host, reading: { at, answers } } }
}

/** Removes the facts, and the answers that come from them. */
export const forgetFacts = (config: Config): Patch => ({ cluster: pick({}, readAnswers(config)), host: null })
