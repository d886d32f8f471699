import {
  type HostFacts,
  summariseHostCluster,
  type HostReadRecord,
  mergeHostFacts,
} from '../../core/cluster/host/index.ts'
import type { ConfigPatch, Config, StatedClusterFacts } from '../../core/config.ts'

// Builds the config patches that store or remove the facts read from a host cluster. The facts also fill in
// the questions about the host (platform, version, nodes and zones) that the user has not answered.

const hostQuestions = ['platform', 'kubeVersion', 'nodes', 'zones'] as const

/** Lists the questions whose answers came from the facts, except those that the user has changed since. */
function listAutoFilledQuestions({ cluster, host }: Config): HostReadRecord['answers'] {
  const answersFromFacts = host && summariseHostCluster(host)
  return host?.reading?.answers.filter((id) => cluster[id] === answersFromFacts?.[id]) ?? []
}

/**
 * Copies the answers to some questions. An answer that `source` lacks becomes null, which means not known.
 */
const pickAnswers = (
  source: Partial<StatedClusterFacts>,
  ids: HostReadRecord['answers'],
): Partial<StatedClusterFacts> => Object.fromEntries(ids.map((id) => [id, source[id] ?? null]))

/**
 * Adds the facts to those read earlier. `reading` records the time, and which questions were filled in from
 * them.
 */
export function buildStoreFactsPatch(config: Config, facts: HostFacts, readTime: number): ConfigPatch {
  const host = config.host ? mergeHostFacts(config.host, facts) : facts
  const answersFromFacts = summariseHostCluster(host)
  const autoFilled = listAutoFilledQuestions(config)
  const fillableQuestions = hostQuestions.filter(
    (id) => config.cluster[id] === null || autoFilled.includes(id),
  )
  const answers = fillableQuestions.filter((id) => answersFromFacts[id] !== null)
  return {
    cluster: pickAnswers(answersFromFacts, fillableQuestions),
    host: { ...host, reading: { at: readTime, answers } },
  }
}

/** Removes the facts, and the answers that come from them. */
export const buildForgetFactsPatch = (config: Config): ConfigPatch => ({
  cluster: pickAnswers({}, listAutoFilledQuestions(config)),
  host: null,
})
