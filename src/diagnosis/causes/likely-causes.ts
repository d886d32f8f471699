import type { Cause, Symptom } from '../symptoms/symptom.ts'
import { doesCauseAssumeVcluster } from '../vcluster-assumptions.ts'
import { meetsSettingConditions } from './conditions.ts'
import { adaptConditionPaths, type ValuesFileFacts, listValueConditions } from './file-facts.ts'
import type { ProblemDetails } from './problem-details.ts'
import { isRefuted } from './refute.ts'

// A symptom (a known error message) has a table of possible causes. This file ranks the causes in three
// steps:
// 1. Drop the causes that the pasted text or the user's values file rules out.
// 2. Collect the clues for and against each remaining cause, from the text and from the file.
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

interface ScoredCause {
  readonly likelyCause: LikelyCause
  readonly score: number
  /** The cause has the clue `patternsMissingInText`. */
  readonly lacksItsPatterns: boolean
}

/** How much each clue counts for or against a cause. */
const scoresByClue = {
  /** The cause is a wrong chart version, and the message names a setting that only some versions have. */
  settingOnlyInSomeVersions: 6,
  /** One of the `supportingPatterns` of the cause matches the text. */
  patternsFoundInText: 4,
  valuesMeetConditions: 3,
  /** The message comes from a program that is typical of the cause. */
  expectedLogSource: 2,
  chartVersionHasDefect: 2,
  /** Nothing in the text points to vCluster, and the cause does not need vCluster either. */
  causeFitsAnyCluster: 2,
  objectHasExpectedRole: 1,
  /**
   * The message denies a permission. The chart grants or lacks that permission, just as the cause assumes.
   */
  permissionAsAssumed: 1,
  /** The cause has `supportingPatterns`, but none of them matches the text. */
  patternsMissingInText: -1,
  /** The cause depends on whether the chart grants the denied permission, and we cannot tell. */
  permissionUnknown: -1,
  valuesMissConditions: -3,
  unexpectedLogSource: -6,
  /** The text is about vCluster, but the cause applies only to objects outside vCluster. */
  causeOnlyOutsideVcluster: -9,
} as const

/** What is added to the score of the clue `patternsFoundInText`. */
const extraScoresByPatternStrength = { normal: 0, strong: 1, 'very-strong': 2 }

type Clue = keyof typeof scoresByClue

/**
 * Lists the possible causes of a problem, the most likely first. Causes with the same score keep the order of
 * the table, which starts with the most frequent cause. Returns null if no cause is credible.
 */
export function rankPossibleCauses(
  details: ProblemDetails,
  fileFacts: ValuesFileFacts,
): readonly LikelyCause[] | null {
  const { causes = [] } = details.problem.symptom
  const remainingCauses: ScoredCause[] = []
  let isAnyCauseRefuted = false
  for (const [indexInTable, cause] of causes.entries()) {
    if (!canExplainProblem(cause, details)) continue
    if (isRefuted(cause, fileFacts)) {
      isAnyCauseRefuted = true
    } else {
      remainingCauses.push(scoreCause(cause, indexInTable, details, fileFacts))
    }
  }
  // For example, the values file has ruled out the obvious cause, and the text lacks the typical lines of all
  // other causes. Naming one of those would mislead the user.
  const isNoCauseCredible =
    isAnyCauseRefuted && remainingCauses.every(({ lacksItsPatterns }) => lacksItsPatterns)
  if (isNoCauseCredible) return null
  return remainingCauses.toSorted((a, b) => b.score - a.score).map(({ likelyCause }) => likelyCause)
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

/** Checks whether the pasted text allows the cause at all. */
function canExplainProblem(cause: Cause, details: ProblemDetails): boolean {
  const { problem, nearbyText } = details
  if (!fitsFailedDnsLookup(cause, details)) return false
  if (matchesAny(cause.excludingPatterns ?? [], nearbyText)) return false
  // Missing patterns only lower the score of most causes, but they rule out a known defect of the chart.
  if (cause.requiredChartDefect && arePatternsMissing(cause, details)) return false
  // A wrong chart version explains an error about a setting only if the versions differ in that setting.
  const messageNamesSetting = details.settingPath !== null
  if (cause.isVersionMismatch && messageNamesSetting && !isSettingOnlyInSomeVersions(details)) return false
  const { role } = problem.subject
  if (!cause.appliesToComponents) return role !== 'other'
  return role === 'unknown' || cause.appliesToComponents.includes(role)
}

/** Checks whether the message names a setting that some chart versions have and others lack. */
function isSettingOnlyInSomeVersions({ settingVersionRemark }: ProblemDetails): boolean {
  // Only such a setting has a remark, such as "from 0.24 on".
  return settingVersionRemark !== null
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

function scoreCause(
  cause: Cause,
  indexInTable: number,
  details: ProblemDetails,
  fileFacts: ValuesFileFacts,
): ScoredCause {
  const textClues = listCluesInText(cause, details)
  const lacksItsPatterns = textClues.includes('patternsMissingInText')
  // Values that make a cause possible do not show that it has occurred. So if the text lacks the patterns of
  // the cause, the values file can only count against it.
  const fileClues = listCluesInFile(cause, fileFacts).filter(
    (clue) => !lacksItsPatterns || scoresByClue[clue] < 0,
  )
  const clues = [...textClues, ...fileClues]
  const patternStrength = cause.supportingPatternStrength ?? 'normal'
  const extraScore = clues.includes('patternsFoundInText') ? extraScoresByPatternStrength[patternStrength] : 0
  const score = clues.reduce((sum, clue) => sum + scoresByClue[clue], extraScore)
  const isSupported = isSupportedByClues(cause, clues, fileFacts)
  const needsEvidence = lacksItsPatterns || details.problem.symptom.needsEvidenceToPickCause === true
  const likelyCause: LikelyCause = {
    cause,
    indexInTable,
    hasSupportingEvidence: isSupported,
    isGuess: needsEvidence && !isSupported,
  }
  return { likelyCause, score, lacksItsPatterns }
}

/** Checks whether something besides the error message speaks for the cause. */
function isSupportedByClues(cause: Cause, clues: readonly Clue[], fileFacts: ValuesFileFacts): boolean {
  // The origin of the DNS lookup is evidence, because causes with another origin have been dropped.
  if (cause.dnsLookupOrigin !== undefined) return true
  if (findPermissionClue(cause, fileFacts) === 'permissionUnknown') return false
  // `causeFitsAnyCluster` raises the rank of a cause, but does not show that the cause has occurred.
  return clues.some((clue) => scoresByClue[clue] > 0 && clue !== 'causeFitsAnyCluster')
}

function listCluesInText(cause: Cause, details: ProblemDetails): readonly Clue[] {
  const clues: readonly (Clue | null)[] = [
    findLogSourceClue(cause, details),
    findPatternsClue(cause, details),
    cause.isVersionMismatch && isSettingOnlyInSomeVersions(details) ? 'settingOnlyInSomeVersions' : null,
    findRoleClue(cause, details),
  ]
  return clues.filter((clue) => clue !== null)
}

function findLogSourceClue({ likelyFromSources }: Cause, { problem }: ProblemDetails): Clue | null {
  if (!likelyFromSources) return null
  const isExpected = [...problem.logSources].every((logSource) => likelyFromSources.includes(logSource))
  return isExpected ? 'expectedLogSource' : 'unexpectedLogSource'
}

function findPatternsClue(cause: Cause, details: ProblemDetails): Clue | null {
  if (!cause.supportingPatterns) return null
  if (!arePatternsMissing(cause, details)) return 'patternsFoundInText'
  // Some messages are so vague that only more output can tell their causes apart. The check command of the
  // most frequent cause prints that output. So this cause is not penalised, and stays first.
  const { needsEvidenceToPickCause: isMessageVague, causes } = details.problem.symptom
  const isMostFrequentCause = causes?.[0] === cause
  return isMessageVague && isMostFrequentCause ? null : 'patternsMissingInText'
}

function findRoleClue(cause: Cause, details: ProblemDetails): Clue | null {
  const { appliesToComponents: expectedRoles } = cause
  if (!expectedRoles) return null
  // A known role is always an expected one, because the causes for other roles have been dropped.
  if (details.problem.subject.role !== 'unknown') return 'objectHasExpectedRole'
  if (!expectedRoles.includes('other')) return null

  // We do not know the role, and the cause can occur outside vCluster. So it matters whether the text is
  // about vCluster at all.
  if (isTextAboutVcluster(details)) {
    const occursOnlyOutsideVcluster = expectedRoles.length === 1
    return occursOnlyOutsideVcluster ? 'causeOnlyOutsideVcluster' : null
  }
  // The user may have no vCluster, so we prefer a cause whose advice works without one.
  const doesAdviceNeedVcluster = doesCauseAssumeVcluster(cause)
  return doesAdviceNeedVcluster || arePatternsMissing(cause, details) ? null : 'causeFitsAnyCluster'
}

function isTextAboutVcluster({ problem, involvesVirtualCluster }: ProblemDetails): boolean {
  const isMessageSpecificToVcluster = !problem.symptom.alsoOccursWithoutVcluster
  return isMessageSpecificToVcluster || involvesVirtualCluster
}

/** Lists the clues that the values file gives about a cause that the file does not rule out. */
function listCluesInFile(cause: Cause, fileFacts: ValuesFileFacts): readonly Clue[] {
  const clues = [
    findValuesClue(cause, fileFacts),
    findDefectClue(cause, fileFacts),
    findPermissionClue(cause, fileFacts),
  ]
  return clues.filter((clue) => clue !== null)
}

function findDefectClue(cause: Cause, { chartVersion }: ValuesFileFacts): Clue | null {
  // A known chart version has the defect, or else the cause would have been dropped.
  return cause.requiredChartDefect && chartVersion !== null ? 'chartVersionHasDefect' : null
}

/**
 * A cause of a "forbidden" error can assume that the chart grants the denied permission, or that it does not.
 */
function findPermissionClue(cause: Cause, { isDeniedPermissionRendered }: ValuesFileFacts): Clue | null {
  if (!cause.requiredPermissionInChartRbac) return null
  // A cause whose assumption is known to be wrong has been dropped.
  return isDeniedPermissionRendered === null ? 'permissionUnknown' : 'permissionAsAssumed'
}

/**
 * Compares the conditions of a cause with the user's overrides. The chart defaults are no clue, because every
 * installation has them.
 */
function findValuesClue(cause: Cause, fileFacts: ValuesFileFacts): Clue | null {
  const conditions = adaptConditionPaths(listValueConditions(cause), fileFacts.adaptPathToComponent)
  if (!fileFacts.values || conditions.length === 0) return null
  if (meetsSettingConditions(conditions, fileFacts.values)) return 'valuesMeetConditions'
  // Unmet `requiredConditions` can rule a cause out, but only unmet `supportingConditions` lower its score.
  const { supportingConditions = [] } = cause
  return supportingConditions.length > 0 ? 'valuesMissConditions' : null
}

function arePatternsMissing({ supportingPatterns }: Cause, { nearbyText }: ProblemDetails): boolean {
  return supportingPatterns !== undefined && !matchesAny(supportingPatterns, nearbyText)
}

function matchesAny(patterns: readonly RegExp[], text: string): boolean {
  return patterns.some((pattern) => pattern.test(text))
}
