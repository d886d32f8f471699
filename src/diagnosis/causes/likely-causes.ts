import type { Cause, Symptom } from '../symptoms/symptom.ts'
import { doesCauseAssumeVcluster } from '../vcluster-assumptions.ts'
import { meetsSettingConditions } from './conditions.ts'
import { adaptConditionPaths, type ValuesFileFacts, listValueConditions } from './file-facts.ts'
import type { ProblemDetails } from './problem-details.ts'
import { isRefuted } from './refute.ts'

// A symptom (a known error message) has a table of possible causes. This file ranks them by clues in the
// pasted text and in the user's values file.
//
// The "role" of the faulty object is what it is to vCluster, such as `control-plane`. It is `other` if the
// object does not belong to vCluster, and `unknown` if nothing tells.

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

/** How much each clue counts for or against a cause. The patterns of a cause are its `supportingPatterns`. */
const scoresByClue = {
  settingOnlyInSomeVersions: 6,
  patternsFoundInText: 4,
  valuesMeetConditions: 3,
  expectedLogSource: 2,
  chartVersionHasDefect: 2,
  causeFitsAnyCluster: 2,
  objectHasExpectedRole: 1,
  permissionAsExpected: 1,
  patternsMissingInText: -1,
  permissionUnknown: -1,
  valuesMissConditions: -3,
  unexpectedLogSource: -6,
  causeOnlyOutsideVcluster: -9,
} as const

/** What is added to the score of the clue `patternsFoundInText`. */
const extraScoresByPatternStrength = { normal: 0, strong: 1, 'very-strong': 2 }

type Clue = keyof typeof scoresByClue

/**
 * Lists the possible causes of a problem, the most likely first. Among equals, the most frequent one is
 * first.
 *
 * Returns null if the values file rules out a cause, and the text lacks the supporting patterns of every
 * remaining cause. One of the remaining causes would otherwise come first only by elimination.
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
  if (isAnyCauseRefuted && remainingCauses.every(({ lacksItsPatterns }) => lacksItsPatterns)) return null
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
  const { problem, nearbyText, settingPath, settingVersionRemark } = details
  if (!fitsFailedDnsLookup(cause, details)) return false
  if (matchesAny(cause.excludingPatterns ?? [], nearbyText)) return false
  // Missing patterns only lower the score of most causes, but they rule out a known defect of the chart.
  if (cause.requiredChartDefect && arePatternsMissing(cause, details)) return false
  // There is a remark, such as "from 0.24 on", only for a setting that some chart versions lack.
  const isSettingSameInAllVersions = settingPath !== null && settingVersionRemark === null
  if (cause.isVersionMismatch && isSettingSameInAllVersions) return false
  const { role } = problem.subject
  if (!cause.appliesToComponents) return role !== 'other'
  return role === 'unknown' || cause.appliesToComponents.includes(role)
}

/**
 * Each cause of a failed DNS lookup explains one case: a Service's name was looked up from inside a cluster,
 * or from outside, or the name is public.
 */
function fitsFailedDnsLookup({ dnsLookupOrigin }: Cause, { failedDnsLookup }: ProblemDetails): boolean {
  if (!failedDnsLookup) return true
  const isPublicName = failedDnsLookup.clientLocation === null
  const isCauseForPublicNames = dnsLookupOrigin === undefined
  return isPublicName ? isCauseForPublicNames : dnsLookupOrigin === failedDnsLookup.clientLocation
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

function isSupportedByClues(cause: Cause, clues: readonly Clue[], fileFacts: ValuesFileFacts): boolean {
  // `fitsFailedDnsLookup` has already picked such a cause by where the lookup came from.
  if (cause.dnsLookupOrigin !== undefined) return true
  const isPermissionUnknown =
    cause.requiredPermissionInChartRbac !== undefined && fileFacts.isDeniedPermissionRendered === null
  if (isPermissionUnknown) return false
  return clues.some((clue) => scoresByClue[clue] > 0 && clue !== 'causeFitsAnyCluster')
}

function listCluesInText(cause: Cause, details: ProblemDetails): readonly Clue[] {
  const isSettingOnlyInSomeVersions = cause.isVersionMismatch && details.settingVersionRemark !== null
  const clues: readonly (Clue | null)[] = [
    findLogSourceClue(cause, details),
    findPatternsClue(cause, details),
    isSettingOnlyInSomeVersions ? 'settingOnlyInSomeVersions' : null,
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
  // If the message alone cannot decide, the most frequent cause should stay first even without its patterns.
  // The output of its check command then tells the causes apart.
  const { needsEvidenceToPickCause, causes } = details.problem.symptom
  const isMostFrequentCause = causes?.[0] === cause
  return needsEvidenceToPickCause && isMostFrequentCause ? null : 'patternsMissingInText'
}

function findRoleClue(cause: Cause, details: ProblemDetails): Clue | null {
  const { appliesToComponents } = cause
  const { subject, symptom } = details.problem
  if (!appliesToComponents) return null
  // `canExplainProblem` has already dropped the causes for other roles.
  if (subject.role !== 'unknown') return 'objectHasExpectedRole'
  // The role is unknown, so only a cause that also applies outside vCluster gets a clue.
  const isAlsoForObjectsOutsideVcluster = appliesToComponents.includes('other')
  if (!isAlsoForObjectsOutsideVcluster) return null
  const couldBeAnyCluster = symptom.alsoOccursWithoutVcluster && !details.involvesVirtualCluster
  if (couldBeAnyCluster) {
    // Nothing points to vCluster, so a cause that does not assume it is the better explanation.
    const fitsAnyCluster = !arePatternsMissing(cause, details) && !doesCauseAssumeVcluster(cause)
    return fitsAnyCluster ? 'causeFitsAnyCluster' : null
  }
  // The text is about vCluster, which speaks against a cause that occurs only elsewhere.
  const isOnlyForObjectsOutsideVcluster = appliesToComponents.length === 1
  return isOnlyForObjectsOutsideVcluster ? 'causeOnlyOutsideVcluster' : null
}

/**
 * Lists the clues that the values file gives. The caller has already dropped the causes that the file
 * refutes. So if the chart version is known, it has the defect, and if the permission is known, it is as
 * expected.
 */
function listCluesInFile(cause: Cause, fileFacts: ValuesFileFacts): readonly Clue[] {
  const clues: Clue[] = []
  const valuesClue = findValuesClue(cause, fileFacts)
  if (valuesClue !== null) clues.push(valuesClue)
  if (cause.requiredChartDefect && fileFacts.chartVersion !== null) clues.push('chartVersionHasDefect')
  if (cause.requiredPermissionInChartRbac) {
    clues.push(fileFacts.isDeniedPermissionRendered === null ? 'permissionUnknown' : 'permissionAsExpected')
  }
  return clues
}

/** Only the user's own values count, because every installation has the chart defaults. */
function findValuesClue(cause: Cause, fileFacts: ValuesFileFacts): Clue | null {
  const conditions = adaptConditionPaths(listValueConditions(cause), fileFacts.adaptPathToComponent)
  if (!fileFacts.values || conditions.length === 0) return null
  if (meetsSettingConditions(conditions, fileFacts.values)) return 'valuesMeetConditions'
  // A required condition refutes a cause elsewhere, in `isRefuted`. Only a supporting one lowers the score.
  const { supportingConditions = [] } = cause
  return supportingConditions.length > 0 ? 'valuesMissConditions' : null
}

function arePatternsMissing({ supportingPatterns }: Cause, { nearbyText }: ProblemDetails): boolean {
  return supportingPatterns !== undefined && !matchesAny(supportingPatterns, nearbyText)
}

function matchesAny(patterns: readonly RegExp[], text: string): boolean {
  return patterns.some((pattern) => pattern.test(text))
}
