import {
  createProblemAtLine,
  findProblems,
  type ObservedProblem,
  type OutputWithClusters,
} from './causes/problems.ts'
import { findDescribedLoss, mayBeWrittenByUser } from './causes/described-loss.ts'
import type { SymptomMatch } from './causes/match-collector.ts'
import { findMissingControlPlane, findStateProblems } from './causes/state-problems.ts'
import { isRankedBefore } from './symptoms/precedence-groups.ts'
import type { UnknownFailure } from './unknown-failure.ts'
import { recogniseInnerNamespace } from './causes/inner-namespace.ts'

// Decides which problem in a pasted text is the root cause. A "problem" is a known symptom of one object.
//
// Each symptom has a rank (`rankedAs`). The ranks follow the start of a virtual cluster, and the problem with
// the earliest rank is taken for the cause of the others.
//
// The text may also have an "unknown failure": a line that reports a fault, but matches no symptom. An
// unknown failure has no rank, and usually matters less than any problem. This file makes three exceptions.

/** Lists all problems in the pasted text, the most likely root cause first. */
export function rankProblems(
  symptomMatches: readonly SymptomMatch[],
  unknownFailure: UnknownFailure | null,
  outputWithClusters: OutputWithClusters,
): readonly ObservedProblem[] {
  // These problems show in the state of an object, and not in a message.
  const stateProblems = [...findStateProblems(symptomMatches, outputWithClusters)]
  const missingPodProblem = findMissingControlPlane(outputWithClusters)
  if (missingPodProblem && !mayExplainMissingPod(unknownFailure, missingPodProblem, outputWithClusters)) {
    stateProblems.push(missingPodProblem)
  }
  const sortedProblems = findProblems(symptomMatches, stateProblems, outputWithClusters)
  const problems = prependRejectedSettings(sortedProblems, unknownFailure, outputWithClusters)
  const loss = findDescribedLoss(outputWithClusters)
  const isLossCause = loss && canLossExplain(problems, unknownFailure, outputWithClusters)
  return recogniseInnerNamespace(isLossCause ? [loss, ...problems] : problems, outputWithClusters.evidence)
}

const missingReleasePattern =
  /\(NotFound\)|(?:namespaces? \S+|release:) not found|find vcluster|no deployed releases/i

/**
 * After a loss, things are not found and requests fail. Any other fault in the output says more than the
 * user's words: they may have deleted something while trying to repair it.
 */
function canLossExplain(
  [firstProblem]: readonly ObservedProblem[],
  unknownFailure: UnknownFailure | null,
  { evidence }: OutputWithClusters,
): boolean {
  if (evidence.objects.some(({ kind, isReady }) => kind === 'pod' && isReady === false)) return false
  const lineIndex = (firstProblem ?? unknownFailure)?.lineIndex
  if (lineIndex === undefined) return true
  if (missingReleasePattern.test(evidence.messageLines[lineIndex] ?? '')) return true
  if (!firstProblem) return mayBeWrittenByUser(lineIndex, evidence)
  return !isRankedBefore(firstProblem.symptom.rankedAs, 'client-request-failure')
}

/**
 * Exception 1: checks whether the unknown failure may be the reason why the control plane has no pod. The
 * missing pod then does not count as a problem.
 */
function mayExplainMissingPod(
  unknownFailure: UnknownFailure | null,
  missingPodProblem: ObservedProblem,
  { evidence }: OutputWithClusters,
): boolean {
  if (unknownFailure === null) return false
  // The line that shows that the pod is missing cannot also be the reason for it.
  if (unknownFailure.lineIndex === missingPodProblem.lineIndex) return false
  // Only a message can give a reason. A row of a table shows just a state, unless the table lists events.
  const rowObject = evidence.rowObjectsByLine.get(unknownFailure.lineIndex)
  const isOutsideTable = rowObject === undefined
  return isOutsideTable || rowObject.kind === 'event'
}

/**
 * Exception 2: makes the unknown failure the first problem if it says that the control plane has rejected its
 * settings. A problem that occurs even earlier in the start, such as a pod without a node, stays first.
 */
function prependRejectedSettings(
  problems: readonly ObservedProblem[],
  unknownFailure: UnknownFailure | null,
  outputWithClusters: OutputWithClusters,
): readonly ObservedProblem[] {
  // `start-check` means that the message comes from the check of the settings at startup.
  const areSettingsRejected = unknownFailure?.vclusterMessage?.origin === 'start-check'
  if (!areSettingsRejected) return problems
  const [firstProblem] = problems
  if (firstProblem && occursNoLaterThanSettingsCheck(firstProblem)) return problems
  return [createProblemAtLine('config-refused', unknownFailure.lineIndex, outputWithClusters), ...problems]
}

function occursNoLaterThanSettingsCheck({ symptom }: ObservedProblem): boolean {
  // The control plane checks its settings just before it connects to its backing store.
  const firstRankAfterSettingsCheck = 'store-or-dependency-failure'
  return isRankedBefore(symptom.rankedAs, firstRankAfterSettingsCheck)
}

/**
 * Returns the problem to explain, which is the first of the ranked problems. Returns null if there is none.
 *
 * Exception 3: also returns null if that problem lets the virtual cluster run, and an unknown fatal error
 * comes later in the text.
 * @param fatalLineIndex the last line with an unknown fatal error; null if there is none
 */
export function chooseMainProblem(
  rankedProblems: readonly ObservedProblem[],
  fatalLineIndex: number | null,
): ObservedProblem | null {
  const [firstProblem] = rankedProblems
  if (!firstProblem) return null
  const firstRankOfRunningCluster = 'feature-failure'
  const keepsClusterFromRunning = isRankedBefore(firstProblem.symptom.rankedAs, firstRankOfRunningCluster)
  if (keepsClusterFromRunning) return firstProblem
  const isFollowedByFatalError = fatalLineIndex !== null && fatalLineIndex > firstProblem.lastLineIndex
  return isFollowedByFatalError ? null : firstProblem
}
