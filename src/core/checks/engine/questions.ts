import { t } from '../../../i18n/index.ts'
import type { StatedClusterFacts, OptionalFactId } from '../../config.ts'
import type { Finding } from './rule.ts'

// Some findings depend on a fact about the host cluster, such as its number of nodes. While that fact is
// unknown, the user sees a question instead of the findings.

/** A question about a fact that the user has not stated yet. */
export interface OpenQuestion {
  readonly fact: OptionalFactId
  readonly title: string
  readonly why: string
  /** Number of findings that depend on the answer. */
  readonly settles: number
}

const facts: readonly OptionalFactId[] = ['platform', 'nodes', 'zones', 'kubeVersion', 'licence']

/** Returns the ID under which the answer "not sure" is stored in `confirmedChecks`. */
export const getUnsureAnswerId = (fact: OptionalFactId): string => `unsure/${fact}`

/** Answers all questions with "not sure". Used where nobody can be asked, as on the command line. */
export const allUnsureAnswerIds: readonly string[] = facts.map(getUnsureAnswerId)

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

export interface AskedQuestions {
  readonly findings: readonly Finding[]
  readonly questions: readonly OpenQuestion[]
}

/**
 * Replaces findings that depend on an unknown fact by a question about it. If the user is not sure, they are
 * shown as notes. Notes alone do not cause a question.
 */
export function splitQuestions(
  allFindings: readonly Finding[],
  cluster: StatedClusterFacts,
  confirmedChecks: readonly string[],
): AskedQuestions {
  const isUnanswered = (fact: OptionalFactId): boolean =>
    cluster[fact] === null && !confirmedChecks.includes(getUnsureAnswerId(fact))
  const awaitsAnswer = ({ missingFact }: Finding): boolean =>
    missingFact !== undefined && isUnanswered(missingFact)
  const pendingFindings = allFindings.filter(awaitsAnswer)
  const questions = facts.flatMap((fact) => {
    const dependentFindings = pendingFindings.filter((finding) => finding.missingFact === fact)
    const isWorthAsking = dependentFindings.some(({ severity }) => severity !== 'info')
    return isWorthAsking ? [{ fact, ...questionTexts[fact](), settles: dependentFindings.length }] : []
  })
  const findings = allFindings
    // If the fact of a remaining finding is unknown, the user has answered "not sure".
    .filter((finding) => !awaitsAnswer(finding))
    .map((finding) =>
      finding.missingFact !== undefined && cluster[finding.missingFact] === null
        ? { ...finding, severity: 'info' as const }
        : finding,
    )
  return { findings, questions }
}
