import type { Cause } from '../symptoms/symptom.ts'
import { doesCauseAssumeVcluster } from '../vcluster-assumptions.ts'
import { meetsSettingConditions } from './conditions.ts'
import { adaptConditionPaths, type ValuesFileFacts, listValueConditions } from './file-facts.ts'
import type { ProblemDetails } from './problem-details.ts'

// Collects the clues for and against one possible cause of an error message, and adds up their scores. The
// clues come from the pasted text and from the user's values file.
//
// Causes that the evidence contradicts have been ruled out before, and do not get here.
//
// The "role" of the faulty object is the component of vCluster to which it belongs, such as `control-plane`.
// The role is `other` if the object does not belong to vCluster, and `unknown` if the text does not show it.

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

type Clue = keyof typeof scoresByClue

/** What is added to the score of the clue `patternsFoundInText`. */
const extraScoresByPatternStrength = { normal: 0, strong: 1, 'very-strong': 2 }

export interface CauseWeight {
  readonly score: number
  /** Something besides the error message speaks for the cause. */
  readonly hasSupportingEvidence: boolean
  /** The clue `patternsMissingInText` counts against the cause. */
  readonly hasMissingPatternsPenalty: boolean
}

export function weighClues(cause: Cause, details: ProblemDetails, fileFacts: ValuesFileFacts): CauseWeight {
  const textClues = listCluesInText(cause, details)
  const hasMissingPatternsPenalty = textClues.includes('patternsMissingInText')
  // Values that make a cause possible do not show that it has occurred. So if the text lacks the patterns of
  // the cause, the values file can only count against it.
  const fileClues = listCluesInFile(cause, fileFacts).filter(
    (clue) => !hasMissingPatternsPenalty || scoresByClue[clue] < 0,
  )
  const clues = [...textClues, ...fileClues]
  const patternStrength = cause.supportingPatternStrength ?? 'normal'
  const extraScore = clues.includes('patternsFoundInText') ? extraScoresByPatternStrength[patternStrength] : 0
  return {
    score: clues.reduce((sum, clue) => sum + scoresByClue[clue], extraScore),
    hasSupportingEvidence: isSupportedByClues(cause, clues),
    hasMissingPatternsPenalty,
  }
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
  // Many faults produce some messages, so that a text with only the message has the patterns of no cause. The
  // best guess is then the most frequent cause, which therefore gets no penalty.
  const { symptom } = details.problem
  // A symptom lists its most frequent cause first.
  const isBestGuess = symptom.needsEvidenceToPickCause && symptom.causes?.[0] === cause
  return isBestGuess ? null : 'patternsMissingInText'
}

/** Checks whether the cause has `supportingPatterns`, but none of them matches the text. */
export function arePatternsMissing({ supportingPatterns }: Cause, { searchText }: ProblemDetails): boolean {
  return supportingPatterns !== undefined && !supportingPatterns.some((pattern) => pattern.test(searchText))
}

/** Checks whether the message names a setting that some chart versions have and others lack. */
export function isSettingOnlyInSomeVersions({ settingVersionRange }: ProblemDetails): boolean {
  // The range is a text such as "from 0.24 on". There is no range for a setting that all versions have.
  return settingVersionRange !== null
}

function findRoleClue(cause: Cause, details: ProblemDetails): Clue | null {
  const { appliesToComponents: expectedRoles } = cause
  if (!expectedRoles) return null
  const { role } = details.problem.subject
  if (role !== 'unknown') return expectedRoles.includes(role) ? 'objectHasExpectedRole' : null
  const canOccurOutsideVcluster = expectedRoles.includes('other')
  return canOccurOutsideVcluster ? findOutsideVclusterClue(cause, expectedRoles, details) : null
}

/**
 * Judges a cause that can occur outside vCluster, when we do not know whether the faulty object belongs to
 * vCluster. It then matters whether the text is about vCluster at all.
 */
function findOutsideVclusterClue(
  cause: Cause,
  expectedRoles: NonNullable<Cause['appliesToComponents']>,
  details: ProblemDetails,
): Clue | null {
  if (isTextAboutVcluster(details)) {
    const occursOnlyOutsideVcluster = expectedRoles.every((role) => role === 'other')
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

function listCluesInFile(cause: Cause, fileFacts: ValuesFileFacts): readonly Clue[] {
  const clues = [
    findValuesClue(cause, fileFacts),
    findDefectClue(cause, fileFacts),
    findPermissionClue(cause, fileFacts),
  ]
  return clues.filter((clue) => clue !== null)
}

/**
 * Compares the user's overrides with the conditions of a cause, such as "this setting is false". A cause has
 * required conditions, and supporting conditions that only make it more likely. The chart defaults are no
 * clue, because every installation has them.
 */
function findValuesClue(cause: Cause, fileFacts: ValuesFileFacts): Clue | null {
  // The conditions usually name settings of the control plane. If etcd is faulty, for example, they are
  // changed to the same settings of etcd.
  const allConditions = adaptConditionPaths(listValueConditions(cause), fileFacts.findPathInFaultyComponent)
  const overrides = fileFacts.values
  if (!overrides || allConditions.length === 0) return null
  if (meetsSettingConditions(allConditions, overrides)) return 'valuesMeetConditions'
  // The overrides can miss a required condition without ruling the cause out, because a chart default may
  // meet that condition. So a miss counts only against a cause that has supporting conditions.
  const hasSupportingConditions = (cause.supportingConditions ?? []).length > 0
  return hasSupportingConditions ? 'valuesMissConditions' : null
}

function findDefectClue(cause: Cause, { chartVersion }: ValuesFileFacts): Clue | null {
  // A chart version without the defect rules the cause out. So if the version is known here, it has the
  // defect.
  return cause.requiredChartDefect && chartVersion !== null ? 'chartVersionHasDefect' : null
}

/**
 * A cause of a "forbidden" error can assume that the chart grants the denied permission, or that it does not.
 */
function findPermissionClue(cause: Cause, { doRolesGrantPermission }: ValuesFileFacts): Clue | null {
  if (!cause.assumedPermissionState) return null
  // A wrong assumption rules the cause out. So if the permission is known here, the assumption is right.
  return doRolesGrantPermission === null ? 'permissionUnknown' : 'permissionAsAssumed'
}

/** Checks whether something besides the error message speaks for the cause. */
function isSupportedByClues(cause: Cause, clues: readonly Clue[]): boolean {
  // A cause with `dnsLookupOrigin` needs a DNS lookup that failed in a certain place: inside or outside a
  // cluster. A lookup in the wrong place would have ruled the cause out, so the cause counts as supported.
  if (cause.dnsLookupOrigin !== undefined) return true
  // The cause rests on whether the chart grants a permission. While that is unknown, no other clue can show
  // the cause.
  if (clues.includes('permissionUnknown')) return false
  // `causeFitsAnyCluster` raises the rank of a cause, but does not show that the cause has occurred.
  return clues.some((clue) => scoresByClue[clue] > 0 && clue !== 'causeFitsAnyCluster')
}
