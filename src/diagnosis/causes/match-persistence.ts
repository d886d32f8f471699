import type { ParsedOutput } from '../evidence/evidence.ts'
import { symptoms } from '../symptoms/index.ts'
import type { SymptomMatch } from './match-collector.ts'
import { getSymptomById } from './symptom-lookup.ts'

// Judges the symptoms (known error messages) in a log by what follows them. A harmless message becomes a
// fault if it is repeated for long, and a fault no longer counts if it is rare or a later line resolves it.

/** Matches `2026-12-22T09:00:00` and `2026-12-22 09:00:00`. */
const timestampPattern = /(?<date>\d{4}-\d\d-\d\d)[T ](?<time>\d\d:\d\d:\d\d)/

/** If two lines of a symptom are further apart than this, the second one starts a new series. */
const maxLineDistanceInSeries = 100

/** Only in a text with more lines than this can a symptom be too rare to count. */
const maxShortLogLines = 200

const millisecondsPerSecond = 1000

/** Adds the fault that a symptom escalates to, for each symptom that is repeated for long enough. */
export function addEscalatedSymptoms(
  matches: readonly SymptomMatch[],
  lines: readonly string[],
): readonly SymptomMatch[] {
  const escalatedMatches: SymptomMatch[] = []
  for (const match of matches) {
    const { escalation } = match.symptom
    if (!escalation || measureLongestSeriesSeconds(match, lines) < escalation.afterSeconds) continue
    const isAlreadyFound = matches.some(({ symptom }) => symptom.id === escalation.symptomId)
    if (!isAlreadyFound) escalatedMatches.push({ ...match, symptom: getSymptomById(escalation.symptomId) })
  }
  return [...matches, ...escalatedMatches]
}

/**
 * Returns the longest time during which a symptom was repeated. Lines without a time add nothing, and neither
 * does a series whose first line has no time.
 */
function measureLongestSeriesSeconds({ lineIndices }: SymptomMatch, lines: readonly string[]): number {
  let seriesStartMs = 0
  let longestMs = 0
  let previousLineIndex: number | undefined
  for (const lineIndex of lineIndices.toSorted((a, b) => a - b)) {
    const timeMs = parseLogTime(lines[lineIndex] ?? '')
    const isNewSeries =
      previousLineIndex === undefined || lineIndex - previousLineIndex > maxLineDistanceInSeries
    if (isNewSeries) seriesStartMs = timeMs
    const areBothTimesKnown = !Number.isNaN(timeMs) && !Number.isNaN(seriesStartMs)
    if (areBothTimesKnown) longestMs = Math.max(longestMs, timeMs - seriesStartMs)
    previousLineIndex = lineIndex
  }
  return longestMs / millisecondsPerSecond
}

/** Returns the time of a log line in milliseconds since 1970, or NaN if it has none. */
export function parseLogTime(line: string): number {
  const { date, time } = timestampPattern.exec(line)?.groups ?? {}
  return date === undefined ? Number.NaN : Date.parse(`${date}T${time}Z`)
}

/**
 * Drops the matches of faults that are resolved or too rare, or whose lines are all explained by other
 * symptoms. Harmless symptoms always stay.
 */
export function keepRelevantMatches(
  matches: readonly SymptomMatch[],
  output: ParsedOutput,
): readonly SymptomMatch[] {
  const lines = output.faultCandidateLines
  const listUnexplainedLines = createUnexplainedLineLister(matches, output)
  const relevantMatches: SymptomMatch[] = []
  for (const match of matches) {
    if (match.symptom.rankedAs === 'harmless') {
      relevantMatches.push(match)
      continue
    }
    const lineIndices = listUnexplainedLines(match)
    const isRelevant =
      lineIndices.length > 0 && !hasWholeFaultEnded(match, lines) && !isTooRare(match, lines.length)
    if (isRelevant) relevantMatches.push({ ...match, lineIndices })
  }
  return relevantMatches
}

/** Returns a function that lists the lines of a match, without those that another symptom explains. */
function createUnexplainedLineLister(
  matches: readonly SymptomMatch[],
  output: ParsedOutput,
): (match: SymptomMatch) => readonly number[] {
  const backupLineIndices = new Set(matches.filter(isBackupFault).flatMap(({ lineIndices }) => lineIndices))
  const alwaysHarmlessPatterns = symptoms
    .filter(({ rankedAs, escalation }) => rankedAs === 'harmless' && !escalation)
    .flatMap(({ patterns }) => patterns)

  return (match) =>
    match.lineIndices.filter((lineIndex) => {
      // A line that shows a fault of a backup counts for no other kind of symptom.
      if (backupLineIndices.has(lineIndex) && !isBackupFault(match)) return false
      if (isResolvedByLaterLine(lineIndex, matches, output)) return false
      const line = output.faultCandidateLines[lineIndex] ?? ''
      return !alwaysHarmlessPatterns.some((pattern) => pattern.test(line))
    })
}

function isBackupFault({ symptom }: SymptomMatch): boolean {
  return symptom.rankedAs === 'backup-or-restore-failure'
}

/**
 * Checks whether a later line of the same section shows that the program went on after this one. For example,
 * an error of rclone is resolved if the backup job then reports a stored backup.
 */
export function isResolvedByLaterLine(
  lineIndex: number,
  matches: readonly SymptomMatch[],
  output: ParsedOutput,
): boolean {
  const line = output.faultCandidateLines[lineIndex] ?? ''
  const isLaterInSameSection = (otherLineIndex: number): boolean =>
    otherLineIndex > lineIndex && output.findSection(otherLineIndex).start <= lineIndex
  return matches.some(
    ({ symptom, lineIndices }) =>
      symptom.earlierErrorsToIgnorePattern?.test(line) && lineIndices.some(isLaterInSameSection),
  )
}

/** Checks whether a line after the last line of a symptom shows that the fault is over, in any section. */
function hasWholeFaultEnded({ symptom, lastLineIndex }: SymptomMatch, lines: readonly string[]): boolean {
  const { resolvedPattern } = symptom
  if (!resolvedPattern) return false
  return lines.some((line, lineIndex) => lineIndex > lastLineIndex && resolvedPattern.test(line))
}

function isTooRare({ symptom, matchCount }: SymptomMatch, lineCount: number): boolean {
  if (symptom.harmlessBelowShareOfLines === undefined || lineCount <= maxShortLogLines) return false
  return matchCount < lineCount * symptom.harmlessBelowShareOfLines
}
