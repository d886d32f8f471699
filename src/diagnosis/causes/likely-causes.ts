import type { Cause, Symptom } from '../symptoms/symptom.ts'
import { meetsSettingConditions } from './conditions.ts'
import type { ProblemDetails } from './problem-details.ts'
import { isAboutVcluster } from '../vcluster-assumptions.ts'
import { type FileFacts, isRefuted, adaptConditionsToObject } from './refute.ts'

// Ranks the causes that the symptom tables list for a problem. Clues in the pasted text and in the user's
// values file add to or subtract from the score of each cause. The "role" of an object is what it is to
// vCluster, such as `control-plane`; `other` means that it does not belong to vCluster.

/** A possible cause of a problem. */
export interface LikelyCause {
  readonly cause: Cause
  /** Its position in the table. */
  readonly index: number
  /** Something besides the message speaks for it: other lines, the values or the owner of the object. */
  readonly isShown: boolean
  /** Nothing speaks for it, and the message allows other causes just as well. */
  readonly isGuess: boolean
}

/** How much each clue counts for or against a cause. The causes with the highest sum come first. */
const weights = {
  otherVersionHasSetting: 6,
  textShowsIt: 4,
  valuesFit: 3,
  rightLogSource: 2,
  versionHasDefect: 2,
  fitsAnyCluster: 2,
  rightOwner: 1,
  rolesFit: 1,
  textLacksIt: -1,
  rolesUnknown: -1,
  valuesDiffer: -3,
  wrongLogSource: -6,
  onlyForOthers: -9,
} as const

type Clue = keyof typeof weights

const matchesAny = (patterns: readonly RegExp[], text: string): boolean =>
  patterns.some((pattern) => pattern.test(text))

/** Checks whether the cause can explain this message about this object at all. */
function isPossible(
  cause: Cause,
  { problem, failedDnsLookup, nearbyText, settingPath, settingVersionRemark }: ProblemDetails,
): boolean {
  const {
    appliesToRoles: ownerRoles,
    dnsLookupOrigin,
    requiredChartDefect,
    supportingPatterns: confirmingPatterns,
    excludingPatterns = [],
    isVersionMismatch,
  } = cause
  const { role } = problem.subject
  // For a failed DNS lookup, `asker` says where it came from, and a cause fits only one such place.
  if (failedDnsLookup && (dnsLookupOrigin ?? null) !== failedDnsLookup.clientLocation) return false
  if (
    matchesAny(excludingPatterns, nearbyText) ||
    (requiredChartDefect && confirmingPatterns && !matchesAny(confirmingPatterns, nearbyText))
  )
    return false
  // `otherVersions` is null unless only some chart versions have the setting in the message.
  if (isVersionMismatch && settingPath && settingVersionRemark === null) return false
  return ownerRoles ? role === 'unknown' || ownerRoles.includes(role) : role !== 'other'
}

function* findCluesInText(
  cause: Cause,
  { problem, nearbyText, involvesVirtualCluster, settingVersionRemark }: ProblemDetails,
): Generator<Clue> {
  const {
    likelyFromSources: logSources,
    supportingPatterns: confirmingPatterns,
    appliesToRoles: ownerRoles,
    isVersionMismatch,
  } = cause
  if (logSources) {
    const isRightSource = [...problem.logSources].every((logSource) => logSources.includes(logSource))
    yield isRightSource ? 'rightLogSource' : 'wrongLogSource'
  }
  // The usual cause of an ambiguous symptom keeps its place, because its check tells the causes apart.
  const isUsual = problem.symptom.needsEvidenceToPickCause && problem.symptom.causes?.[0] === cause
  const isLacking = confirmingPatterns !== undefined && !matchesAny(confirmingPatterns, nearbyText)
  if (confirmingPatterns && !isLacking) yield 'textShowsIt'
  if (isLacking && !isUsual) yield 'textLacksIt'
  if (isVersionMismatch && settingVersionRemark !== null) yield 'otherVersionHasSetting'
  if (!ownerRoles) return
  if (problem.subject.role !== 'unknown') yield 'rightOwner'
  else if (problem.symptom.occursInAnyCluster && !involvesVirtualCluster) {
    // Any cluster writes this message, and nothing in the text tells whose object it is.
    if (ownerRoles.includes('other') && !isLacking && !isAboutVcluster(cause)) yield 'fitsAnyCluster'
  } else if (ownerRoles.length === 1 && ownerRoles[0] === 'other') yield 'onlyForOthers'
}

function* findCluesInFile(cause: Cause, file: FileFacts): Generator<Clue> {
  // `when` has conditions on the values that the cause requires, and `supportingValues` those that only
  // favour it.
  const { requiredValues = [], supportingValues = [], requiredChartDefect, requiredPermissionState } = cause
  const conditions = adaptConditionsToObject([...requiredValues, ...supportingValues], file)
  // Only the user's own values count, because every installation has the chart defaults.
  if (file.values && conditions.length > 0) {
    if (meetsSettingConditions(conditions, file.values)) yield 'valuesFit'
    else if (supportingValues.length > 0) yield 'valuesDiffer'
  }
  if (requiredChartDefect && file.version !== null) yield 'versionHasDefect'
  // `isGranted` is null if it is unknown whether the rendered roles have the denied permission.
  if (requiredPermissionState) yield file.isGranted === null ? 'rolesUnknown' : 'rolesFit'
}

function scoreCause(cause: Cause, details: ProblemDetails, file: FileFacts) {
  const textClues = [...findCluesInText(cause, details)]
  const isLacking = textClues.includes('textLacksIt')
  // The file may allow a fault that the message is not about. So if the text lacks the signs of a cause, the
  // file can only count against it.
  const clues = [
    ...textClues,
    ...[...findCluesInFile(cause, file)].filter((clue) => !isLacking || weights[clue] < 0),
  ]
  const extraWeight = clues.includes('textShowsIt') ? (cause.extraScoreIfSupported ?? 0) : 0
  const isPermissionUnknown = cause.requiredPermissionState !== undefined && file.isGranted === null
  return {
    isLacking,
    total: clues.reduce((sum, clue) => sum + weights[clue], extraWeight),
    isShown:
      cause.dnsLookupOrigin !== undefined ||
      (!isPermissionUnknown && clues.some((clue) => weights[clue] > 0 && clue !== 'fitsAnyCluster')),
  }
}

/**
 * Lists the possible causes of a problem, the most likely first. Among equals, the most frequent one is
 * first. Returns null if the file rules out all that fit the message.
 */
export function findLikelyCauses(details: ProblemDetails, file: FileFacts): readonly LikelyCause[] | null {
  const { causes = [], needsEvidenceToPickCause = false } = details.problem.symptom
  const possibleCauses = causes.flatMap((cause, index) =>
    isPossible(cause, details) ? [{ cause, index, ...scoreCause(cause, details, file) }] : [],
  )
  const remainingCauses = possibleCauses.filter(({ cause }) => !isRefuted(cause, file))
  if (remainingCauses.length < possibleCauses.length && remainingCauses.every(({ isLacking }) => isLacking))
    return null
  return remainingCauses
    .toSorted((a, b) => b.total - a.total)
    .map(({ cause, index, isShown, isLacking }) => ({
      cause,
      index,
      isShown,
      isGuess: !isShown && (isLacking || needsEvidenceToPickCause),
    }))
}

/**
 * Returns a substitute for a cause that the tables do not have: the meaning of the message, and a read-only
 * command.
 */
export const createFallbackCause = ({ meaning, causes = [] }: Symptom, check: string): LikelyCause => ({
  cause: { title: meaning, checkCommand: check },
  index: causes.length,
  isShown: false,
  isGuess: false,
})
