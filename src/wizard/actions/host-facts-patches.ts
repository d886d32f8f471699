import {
  type HostFacts,
  summariseHostCluster,
  type HostReadRecord,
  mergeHostFacts,
} from '../../core/cluster/host/index.ts'
import type { ConfigPatch, Config } from '../../core/index.ts'

// Builds the patches that add or remove the facts that kubectl has reported about a host cluster. The facts
// are kept in `config.host`. They also fill in the form's questions about the host cluster, whose answers are
// kept in `config.cluster`, but they never replace an answer of the user.

const hostQuestionIds = ['platform', 'kubeVersion', 'nodes', 'zones'] as const

type HostQuestionId = (typeof hostQuestionIds)[number]

/**
 * Merges new facts into the earlier ones. Fills in each question that has no answer, or whose answer came
 * from the earlier facts.
 */
export function buildAddHostFactsPatch(config: Config, newFacts: HostFacts, readTimeMs: number): ConfigPatch {
  const allFacts = config.host ? mergeHostFacts(config.host, newFacts) : newFacts
  const answersFromFacts = summariseHostCluster(allFacts)
  const fillableQuestionIds = listFillableQuestionIds(config)
  const newAnswers = Object.fromEntries(fillableQuestionIds.map((id) => [id, answersFromFacts[id] ?? null]))
  const autoFilledQuestionIds = fillableQuestionIds.filter((id) => answersFromFacts[id] !== null)
  // `answers` is the stored name for the IDs of these questions.
  const readRecord: HostReadRecord = { at: readTimeMs, answers: autoFilledQuestionIds }
  return { cluster: newAnswers, host: { ...allFacts, reading: readRecord } }
}

/** Removes the facts, and resets the answers that came from the facts to null, which means "not known". */
export function buildRemoveHostFactsPatch(config: Config): ConfigPatch {
  const clearedAnswers = Object.fromEntries(listAutoFilledQuestionIds(config).map((id) => [id, null]))
  return { cluster: clearedAnswers, host: null }
}

function listFillableQuestionIds(config: Config): readonly HostQuestionId[] {
  const autoFilledQuestionIds = listAutoFilledQuestionIds(config)
  return hostQuestionIds.filter((id) => {
    const isUnanswered = config.cluster[id] === null
    return isUnanswered || autoFilledQuestionIds.includes(id)
  })
}

/**
 * Lists the questions that were filled in from the facts, and whose answers the user has not changed since.
 */
function listAutoFilledQuestionIds(config: Config): readonly HostQuestionId[] {
  const facts = config.host
  if (!facts?.reading) return []
  const currentAnswers = config.cluster
  const answersFromFacts = summariseHostCluster(facts)
  const recordedQuestionIds = facts.reading.answers
  return recordedQuestionIds.filter((id) => currentAnswers[id] === answersFromFacts[id])
}
