import type { ParsedOutput } from '../evidence/evidence.ts'
import { canBeHarmless } from '../evidence/failure-patterns.ts'
import { symptoms } from '../symptoms/index.ts'
import type { SymptomMatch } from './match-collector.ts'
import { getSymptomById } from './symptom-lookup.ts'

// Decides which of the symptoms (known error messages) found in a log count as faults. There are two steps:
// 1. `addEscalatedSymptoms`: a harmless message becomes a fault if it is repeated for long.
// 2. `keepRelevantMatches`: a fault is dropped if its lines have another explanation, if it is resolved
//    later, or if it is rare.

/** Matches `2026-12-22T09:00:00` and `2026-12-22 09:00:00`. */
const timestampPattern = /(?<date>\d{4}-\d\d-\d\d)[T ](?<time>\d\d:\d\d:\d\d)/

/** If two lines of a symptom are further apart than this, the second one starts a new series. */
const maxLineDistanceInSeries = 100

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
 * Returns the matches that still count. The match of a harmless symptom always stays. The match of a fault
 * keeps only the lines that show the fault. That match is dropped if no line is left, if the fault is
 * resolved, or if the fault is too rare.
 */
export function keepRelevantMatches(
  matches: readonly SymptomMatch[],
  output: ParsedOutput,
): readonly SymptomMatch[] {
  // This list has every line of the text. Lines that cannot report a fault, such as specs, are empty strings.
  const lines = output.messageLines
  const backupFaultLineIndices = new Set(
    matches.filter(isBackupFault).flatMap(({ lineIndices }) => lineIndices),
  )
  const deniedSyncLineIndices = new Set(
    matches.find(({ symptom }) => symptom.id === 'sync-rights')?.lineIndices,
  )
  // A harmless symptom with an `escalation` can still become a fault, so it is not always harmless.
  const alwaysHarmlessPatterns = symptoms
    .filter(({ rankedAs, escalation }) => rankedAs === 'harmless' && !escalation)
    .flatMap(({ patterns }) => patterns)

  function showsFault(lineIndex: number, match: SymptomMatch): boolean {
    // A line about a failed backup may also match the pattern of another fault. The backup explains that
    // line, so the line counts only for backup faults.
    const isExplainedByBackup = backupFaultLineIndices.has(lineIndex) && !isBackupFault(match)
    if (isExplainedByBackup) return false
    // A right that the control plane lacks says nothing about the user's account.
    if (match.symptom.id === 'account-cannot-create' && deniedSyncLineIndices.has(lineIndex)) return false
    if (isEarlierErrorToIgnore(lineIndex, matches, output)) return false
    const line = lines[lineIndex] ?? ''
    return !alwaysHarmlessPatterns.some((pattern) => pattern.test(line)) || !canBeHarmless(line)
  }

  const relevantMatches: SymptomMatch[] = []
  for (const match of matches) {
    if (match.symptom.rankedAs === 'harmless') {
      relevantMatches.push(match)
      continue
    }
    const lineIndices = match.lineIndices.filter((lineIndex) => showsFault(lineIndex, match))
    if (lineIndices.length === 0 || isFaultResolved(match, lines) || isTooRare(match, lines.length)) continue
    relevantMatches.push({ ...match, lineIndices })
  }
  return relevantMatches
}

function isBackupFault({ symptom }: SymptomMatch): boolean {
  return symptom.rankedAs === 'backup-or-restore-failure'
}

/**
 * Checks whether one line with an error can be ignored, because a later report proves that the program went
 * on. For example, an error of rclone does not count if the backup job later reports a stored backup. That
 * report is a symptom too, and its `earlierErrorsToIgnorePattern` matches the errors of rclone.
 *
 * The report must be in the same section as the error. A section is the output of one command.
 */
export function isEarlierErrorToIgnore(
  errorLineIndex: number,
  matches: readonly SymptomMatch[],
  output: ParsedOutput,
): boolean {
  const errorLine = output.messageLines[errorLineIndex] ?? ''
  const followsErrorInSameSection = (reportLineIndex: number): boolean => {
    if (reportLineIndex <= errorLineIndex) return false
    const reportSection = output.findSection(reportLineIndex)
    return errorLineIndex >= reportSection.start
  }
  return matches.some(
    (report) =>
      report.symptom.earlierErrorsToIgnorePattern?.test(errorLine) &&
      report.lineIndices.some(followsErrorInSameSection),
  )
}

/**
 * Checks whether a whole fault has ended. A symptom can name the message that ends it. For example, "elected
 * leader" ends the fault that etcd has no leader. That message must come after the last line of the fault.
 */
function isFaultResolved({ symptom, lastLineIndex }: SymptomMatch, lines: readonly string[]): boolean {
  const { resolvedPattern } = symptom
  if (!resolvedPattern) return false
  return lines.some((line, lineIndex) => lineIndex > lastLineIndex && resolvedPattern.test(line))
}

const maxShortLogLines = 200

/** In a long log, some faults count only if they make up a minimum share of the lines. */
function isTooRare({ symptom, matchCount }: SymptomMatch, lineCount: number): boolean {
  const minShareOfLines = symptom.harmlessBelowShareOfLines
  if (minShareOfLines === undefined || lineCount <= maxShortLogLines) return false
  // `matchCount` counts every occurrence, whereas a match keeps only a limited number of `lineIndices`.
  return matchCount < lineCount * minShareOfLines
}
