import type { Cause, Symptom } from '../symptoms/symptom.ts'
import type { ValuesFileFacts } from './file-facts.ts'
import type { ProblemDetails } from './problem-details.ts'
import { isRefuted } from './refute.ts'
import {
  arePatternsMissing,
  type CauseWeight,
  isSettingOnlyInSomeVersions,
  weighClues,
} from './weigh-clues.ts'

// A symptom (a known error message) has a table of possible causes. This file ranks the causes in three
// steps:
// 1. Drop the causes that the pasted text or the user's values file rules out.
// 2. Weigh the clues for and against each remaining cause, from the text and from the file.
// 3. Sort the causes by the total score of their clues.
//
// The "role" of the faulty object is the component of vCluster to which it belongs, such as `control-plane`.
// The role is `other` if the object does not belong to vCluster, and `unknown` if the text does not show it.

export interface LikelyCause {
  readonly cause: Cause
  readonly indexInTable: number
  /**
   * Something besides the error message speaks for the cause: other lines, the values or the role of the
   * object.
   */
  readonly hasSupportingEvidence: boolean
  /** Nothing speaks for the cause, and the error message allows other causes just as well. */
  readonly isGuess: boolean
}

interface WeighedCause extends CauseWeight {
  readonly cause: Cause
  readonly indexInTable: number
}

/**
 * Lists the possible causes of a problem, the most likely first. Causes with the same score keep the order of
 * the table, which starts with the most frequent cause. Returns null if no cause is credible.
 */
export function rankPossibleCauses(
  details: ProblemDetails,
  fileFacts: ValuesFileFacts,
): readonly LikelyCause[] | null {
  const { symptom } = details.problem
  const { causes = [] } = symptom
  const remainingCauses: WeighedCause[] = []
  let isAnyCauseRefuted = false
  for (const [indexInTable, cause] of causes.entries()) {
    if (!canExplainProblem(cause, details)) continue
    if (isRefuted(cause, fileFacts)) {
      isAnyCauseRefuted = true
    } else {
      remainingCauses.push({ cause, indexInTable, ...weighClues(cause, details, fileFacts) })
    }
  }
  // For example, the values file has ruled out the obvious cause, and the text lacks the typical lines of all
  // other causes. Naming one of those would mislead the user.
  const isNoCauseCredible =
    isAnyCauseRefuted && remainingCauses.every(({ hasMissingPatternsPenalty }) => hasMissingPatternsPenalty)
  if (isNoCauseCredible) return null
  return remainingCauses
    .toSorted((a, b) => b.score - a.score)
    .map((weighedCause) => toLikelyCause(weighedCause, symptom))
}

/** Checks whether the pasted text allows the cause at all. */
function canExplainProblem(cause: Cause, details: ProblemDetails): boolean {
  const { problem, searchText } = details
  if (!fitsFailedDnsLookup(cause, details)) return false
  const { excludingPatterns = [] } = cause
  if (excludingPatterns.some((pattern) => pattern.test(searchText))) return false
  // A cause may have `supportingPatterns`, which match its typical lines. If the text lacks these lines, most
  // causes only get a lower score. But a known defect of the chart is ruled out.
  if (cause.requiredChartDefect && arePatternsMissing(cause, details)) return false
  // A wrong chart version explains an error about a setting only if the versions differ in that setting.
  const messageNamesSetting = details.settingPath !== null
  if (cause.isVersionMismatch && messageNamesSetting && !isSettingOnlyInSomeVersions(details)) return false
  const { role } = problem.subject
  if (!cause.appliesToComponents) return role !== 'other'
  return role === 'unknown' || cause.appliesToComponents.includes(role)
}

/**
 * Checks whether a cause is meant for the kind of DNS lookup that failed. Without a failed lookup, every
 * cause fits.
 */
function fitsFailedDnsLookup(cause: Cause, { failedDnsLookup }: ProblemDetails): boolean {
  if (!failedDnsLookup) return true
  // If a Service was looked up, `origin` says whether the client was inside or outside a cluster. It is null
  // for a public name, such as `ghcr.io`. A cause without `dnsLookupOrigin` is meant for public names.
  return failedDnsLookup.origin === (cause.dnsLookupOrigin ?? null)
}

function toLikelyCause(weighedCause: WeighedCause, symptom: Symptom): LikelyCause {
  const { cause, indexInTable, hasSupportingEvidence, hasMissingPatternsPenalty } = weighedCause
  const needsEvidence = hasMissingPatternsPenalty || symptom.needsEvidenceToPickCause === true
  return { cause, indexInTable, hasSupportingEvidence, isGuess: needsEvidence && !hasSupportingEvidence }
}

/**
 * Returns what is shown if no cause of the table can be named: only the meaning of the error message, and a
 * read-only command.
 */
export function createFallbackCause({ meaning, causes = [] }: Symptom, checkCommand: string): LikelyCause {
  return {
    cause: { title: meaning, checkCommand },
    indexInTable: causes.length,
    hasSupportingEvidence: false,
    isGuess: false,
  }
}
