import type { Cause, Symptom } from '../symptoms/symptom.ts'
import { fitsValues } from './conditions.ts'
import type { ProblemDetails } from './circumstances.ts'
import { isAboutVcluster } from '../claims.ts'
import { type FileFacts, isRefuted, ownConditions } from './refute.ts'

/** A possible cause of a problem. */
export interface LikelyCause {
  readonly cause: Cause
  /** Its position in the table. */
  readonly index: number
  /** Something else than the message speaks for it: other lines, the values or the owner. */
  readonly isShown: boolean
  /** Nothing speaks for it, and the message allows other causes just as well. */
  readonly isGuess: boolean
}

/** What counts for or against a cause. Those with the highest sum come first. */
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

const matches = (patterns: readonly RegExp[], text: string): boolean =>
  patterns.some((pattern) => pattern.test(text))

/** Whether the cause can explain this message about this object at all. */
function isPossible(
  cause: Cause,
  { problem, lookup, text, setting, otherVersions }: ProblemDetails,
): boolean {
  const { of, asker, defect, also, unless = [], isVersionMismatch } = cause
  const { role } = problem.subject
  if (lookup && (asker ?? 'public') !== lookup.asker) return false
  if (matches(unless, text) || (defect && also && !matches(also, text))) return false
  if (isVersionMismatch && setting && otherVersions === null) return false
  return of ? role === 'unknown' || of.includes(role) : role !== 'other'
}

function* cluesInText(
  cause: Cause,
  { problem, text, isOurs, otherVersions }: ProblemDetails,
): Generator<Clue> {
  const { by, also, of, isVersionMismatch } = cause
  if (by) yield [...problem.logSources].every((one) => by.includes(one)) ? 'rightLogSource' : 'wrongLogSource'
  // The usual cause of an ambiguous symptom keeps its place, because its check tells the causes apart.
  const isUsual = problem.symptom.isAmbiguous && problem.symptom.causes?.[0] === cause
  const isLacking = also !== undefined && !matches(also, text)
  if (also && !isLacking) yield 'textShowsIt'
  if (isLacking && !isUsual) yield 'textLacksIt'
  if (isVersionMismatch && otherVersions !== null) yield 'otherVersionHasSetting'
  if (!of) return
  if (problem.subject.role !== 'unknown') yield 'rightOwner'
  else if (problem.symptom.isGeneral && !isOurs) {
    // Any cluster writes this message, and nothing in the text tells whose object it is.
    if (of.includes('other') && !isLacking && !isAboutVcluster(cause)) yield 'fitsAnyCluster'
  } else if (of.join() === 'other') yield 'onlyForOthers'
}

function* cluesInFile(cause: Cause, file: FileFacts): Generator<Clue> {
  const { when = [], likelyIf = [], defect, permission } = cause
  const conditions = ownConditions([...when, ...likelyIf], file)
  // A default speaks for nothing: every file has it.
  if (file.values && conditions.length > 0) {
    if (fitsValues(conditions, file.values)) yield 'valuesFit'
    else if (likelyIf.length > 0) yield 'valuesDiffer'
  }
  if (defect && file.version !== null) yield 'versionHasDefect'
  if (permission) yield file.isGranted === null ? 'rolesUnknown' : 'rolesFit'
}

function score(cause: Cause, details: ProblemDetails, file: FileFacts) {
  const inText = [...cluesInText(cause, details)]
  const isLacking = inText.includes('textLacksIt')
  // That the file could have a fault does not mean that the message is about it.
  const clues = [...inText, ...[...cluesInFile(cause, file)].filter((one) => !isLacking || weights[one] < 0)]
  const extra = clues.includes('textShowsIt') ? (cause.weight ?? 0) : 0
  const isOpen = cause.permission !== undefined && file.isGranted === null
  return {
    isLacking,
    total: clues.reduce((sum, clue) => sum + weights[clue], extra),
    isShown:
      cause.asker !== undefined ||
      (!isOpen && clues.some((clue) => weights[clue] > 0 && clue !== 'fitsAnyCluster')),
  }
}

/**
 * The possible causes of a problem, the most likely first. Among equals, the most frequent one is first. Null if the file rules out all
 * that fit the message.
 */
export function findLikelyCauses(details: ProblemDetails, file: FileFacts): readonly LikelyCause[] | null {
  const { causes = [], isAmbiguous = false } = details.problem.symptom
  const possible = causes.flatMap((cause, index) =>
    isPossible(cause, details) ? [{ cause, index, ...score(cause, details, file) }] : [],
  )
  const left = possible.filter(({ cause }) => !isRefuted(cause, file))
  if (left.length < possible.length && left.every(({ isLacking }) => isLacking)) return null
  return left
    .toSorted((one, other) => other.total - one.total)
    .map(({ cause, index, isShown, isLacking }) => ({
      cause,
      index,
      isShown,
      isGuess: !isShown && (isLacking || isAmbiguous),
    }))
}

/** Stands in for a cause that the tables do not have: what the message proves, and a command that reads. */
export const unknownCause = ({ means, causes = [] }: Symptom, check: string): LikelyCause => ({
  cause: { title: means, check },
  index: causes.length,
  isShown: false,
  isGuess: false,
})
