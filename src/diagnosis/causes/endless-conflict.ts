import type { ParsedOutput } from '../evidence/evidence.ts'
import type { SubjectOfLine } from '../evidence/subject.ts'
import type { SymptomMatch } from './match-collector.ts'
import { parseLogTime } from './match-persistence.ts'
import { createProblem, type ObservedProblem } from './problems.ts'

// An update conflict in a log ("the object has been modified") is usually harmless, because the next attempt
// succeeds. This file finds a conflict that repeats for the same object for minutes.

interface Conflict {
  /** The kind, namespace and name of the object. */
  readonly objectKey: string
  readonly timeMilliseconds: number
}

/** Conflicts of one object that follow each other closely enough to be retries. */
interface ConflictSeries {
  readonly startMilliseconds: number
  readonly endMilliseconds: number
}

/** A series that lasts 5 minutes will not be resolved by a retry. */
const endlessSeriesMilliseconds = 300_000
/**
 * A controller doubles its pause after each failure. Within the first 5 minutes, no pause reaches 3 minutes.
 */
const maxRetryPauseMilliseconds = 180_000

/** Matches `fulfilled on pods "web-0` in "Operation cannot be fulfilled on …". The quote may be escaped. */
const conflictObjectPattern = /fulfilled on (?<kind>[\w.]{1,100}) \\?"(?<name>[\w.:-]{1,253})/
/** Matches `"namespace": "shop"`. */
const namespaceFieldPattern = /"namespace": ?"(?<namespace>[\w-]{1,63})"/
const errorLevelPattern = /\tERROR\t|"level":"error"/

/** The problem is reported for some workload in the virtual cluster, without its name and kind. */
const unnamedWorkload: SubjectOfLine = { kind: '', role: 'workload', isInsideVirtualCluster: true }

export function findEndlessConflict(
  symptomMatches: readonly SymptomMatch[],
  evidence: ParsedOutput,
): ObservedProblem | null {
  const conflictMatch = symptomMatches.find(({ symptom }) => symptom.id === 'harmless-modified')
  if (!conflictMatch) return null
  const seriesByObject = new Map<string, ConflictSeries>()
  for (const lineIndex of conflictMatch.lineIndices.toSorted((a, b) => a - b)) {
    const line = evidence.messageLines[lineIndex] ?? ''
    const conflict = parseConflict(line)
    if (conflict === null) continue
    const series = extendOrStartSeries(seriesByObject.get(conflict.objectKey), conflict)
    const isEndless = series.endMilliseconds - series.startMilliseconds >= endlessSeriesMilliseconds
    if (isEndless) return createProblem('endless-conflict', lineIndex, unnamedWorkload)
    seriesByObject.set(conflict.objectKey, series)
  }
  return null
}

/** Returns null unless the line is logged as an error, and has both a time and an object. */
function parseConflict(line: string): Conflict | null {
  const { kind, name } = conflictObjectPattern.exec(line)?.groups ?? {}
  const timeMilliseconds = parseLogTime(line)
  if (name === undefined || Number.isNaN(timeMilliseconds) || !errorLevelPattern.test(line)) return null
  const { namespace = '' } = namespaceFieldPattern.exec(line)?.groups ?? {}
  return { objectKey: `${kind}/${namespace}/${name}`, timeMilliseconds }
}

function extendOrStartSeries(
  series: ConflictSeries | undefined,
  { timeMilliseconds }: Conflict,
): ConflictSeries {
  const isRetry =
    series !== undefined && timeMilliseconds - series.endMilliseconds <= maxRetryPauseMilliseconds
  return {
    startMilliseconds: isRetry ? series.startMilliseconds : timeMilliseconds,
    endMilliseconds: timeMilliseconds,
  }
}
