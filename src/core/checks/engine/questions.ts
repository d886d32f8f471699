import { t } from '../../../i18n/index.ts'
import type { StatedClusterFacts, OptionalFactId, Config } from '../../config.ts'
import type { Finding } from './rule.ts'

// Some findings depend on a fact about the host cluster, such as its number of nodes. While that fact is
// unknown, the user sees a question instead of the findings.

/** A question about a fact that the user has not stated yet. */
export interface OpenQuestion {
  readonly fact: OptionalFactId
  readonly title: string
  readonly why: string
  readonly dependentFindingCount: number
}

const questionFacts: readonly OptionalFactId[] = ['platform', 'nodes', 'zones', 'kubeVersion', 'licence']

/** Returns the ID under which the config stores the answer "not sure" to the question about a fact. */
export const getNotSureAnswerId = (fact: OptionalFactId): string => `unsure/${fact}`

const hasAnsweredNotSure = (
  { confirmedChecks }: Pick<Config, 'confirmedChecks'>,
  fact: OptionalFactId,
): boolean => confirmedChecks.includes(getNotSureAnswerId(fact))

/** Answers all questions with "not sure". Used where nobody can be asked, as on the command line. */
export const notSureAnswersToAllQuestions: readonly string[] = questionFacts.map(getNotSureAnswerId)

const questionTexts: Readonly<Record<OptionalFactId, () => Pick<OpenQuestion, 'title' | 'why'>>> = {
  platform: () => ({
    title: t`Where will it run?`,
    why: t`Platforms have different storage classes.`,
  }),
  nodes: () => ({
    title: t`How many nodes can it use?`,
    why: t`Replicas of the same component need different nodes.`,
  }),
  zones: () => ({
    title: t`In how many zones are the nodes?`,
    why: t`Its scheduling rules use zone labels.`,
  }),
  kubeVersion: () => ({
    title: t`Which Kubernetes version does the host cluster run?`,
    why: t`Earlier versions do not support some of these settings.`,
  }),
  licence: () => ({
    title: t`Is vCluster Platform connected?`,
    why: t`Without it, the control plane will not start with some of these settings.`,
  }),
}

export interface FindingsAndQuestions {
  readonly findings: readonly Finding[]
  readonly questions: readonly OpenQuestion[]
}

/**
 * Replaces the findings that depend on an unknown fact by a question about that fact. If the user has
 * answered "not sure", they are kept instead, with the severity `info`.
 */
export function replaceFindingsWithQuestions(
  allFindings: readonly Finding[],
  statedFacts: StatedClusterFacts,
  config: Pick<Config, 'confirmedChecks'>,
): FindingsAndQuestions {
  const shownFindings: Finding[] = []
  const findingsAwaitingAnswer: Finding[] = []
  for (const finding of allFindings) {
    const { missingFact } = finding
    const dependsOnUnknownFact = missingFact !== undefined && statedFacts[missingFact] === null
    if (!dependsOnUnknownFact) {
      shownFindings.push(finding)
    } else if (hasAnsweredNotSure(config, missingFact)) {
      shownFindings.push({ ...finding, severity: 'info' })
    } else {
      findingsAwaitingAnswer.push(finding)
    }
  }
  return { findings: shownFindings, questions: buildQuestions(findingsAwaitingAnswer) }
}

/** Builds one question for each fact on which an error or a warning depends. */
function buildQuestions(findingsAwaitingAnswer: readonly Finding[]): readonly OpenQuestion[] {
  const questions: OpenQuestion[] = []
  for (const fact of questionFacts) {
    const dependentFindings = findingsAwaitingAnswer.filter(({ missingFact }) => missingFact === fact)
    const isWorthAsking = dependentFindings.some(({ severity }) => severity !== 'info')
    if (isWorthAsking) {
      questions.push({ fact, ...questionTexts[fact](), dependentFindingCount: dependentFindings.length })
    }
  }
  return questions
}
