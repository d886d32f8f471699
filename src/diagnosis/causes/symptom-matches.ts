import type { DeploymentMode } from '../../core/cluster/topology/without-host.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { findLineIndex } from '../../core/text/values/positions.ts'
import type { ParsedOutput } from '../evidence/evidence.ts'
import { isRankedBefore } from '../symptoms/precedence-groups.ts'
import type { Symptom } from '../symptoms/symptom.ts'
import { meetsSettingConditions } from './conditions.ts'
import { MatchCollector, type SymptomMatch } from './match-collector.ts'
import { addEscalatedSymptoms, keepRelevantMatches } from './match-persistence.ts'
import { shortenSchedulerMessage } from './scheduler-reasons.ts'
import { findCandidatePatterns, type PatternAlternative } from './symptom-lookup.ts'

// Searches pasted output for the patterns of all symptoms (known error messages and states).

/**
 * A terminal or a mail program may wrap long lines. But only short texts are copied from there. A text with
 * this many lines is a log file, whose lines are not wrapped.
 */
const minLogFileLines = 1000

/** A wrapped message may be spread over at most this many lines. */
const maxLinesPerMessage = 3

/** Finds the symptoms in a text, in time proportional to its length. */
export function findSymptomMatches(
  output: ParsedOutput,
  values: JsonObject | null,
  deploymentMode: DeploymentMode | null,
): readonly SymptomMatch[] {
  // These are all lines of the text. A line that cannot report a current fault, such as a spec, is empty.
  const lines = output.messageLines
  const collector = new MatchCollector(output)
  searchSingleLines(lines, values, collector)
  const mayHaveWrappedLines = lines.length > 1 && lines.length < minLogFileLines
  if (mayHaveWrappedLines) searchWrappedLines(lines, collector)

  const matches = collector.matches.filter(
    ({ symptom }) => fitsDeploymentMode(symptom, deploymentMode) && hasRequiredContext(symptom, lines),
  )
  // Some messages reveal a worse symptom if they repeat for long enough. That symptom is added.
  const matchesWithEscalations = addEscalatedSymptoms(matches, lines)
  // A match is irrelevant if it is resolved, too rare, or explained by other symptoms.
  return keepRelevantMatches(matchesWithEscalations, output)
}

function searchSingleLines(
  lines: readonly string[],
  values: JsonObject | null,
  collector: MatchCollector,
): void {
  for (const [lineIndex, line] of lines.entries()) {
    // A message of the scheduler gives a reason for each rejected node. Only the decisive reasons may match.
    const searchedText = shortenSchedulerMessage(line)
    for (const { symptom, pattern } of findCandidatePatterns(searchedText)) {
      if (!fitsValues(symptom, values)) continue
      const match = pattern.exec(searchedText)
      if (match) collector.addLine(symptom, lineIndex, match[0])
    }
  }
}

/**
 * Searches for messages that were broken into several lines. If the single lines already show a specific
 * fault, only patterns that are plain text are tried, because a wildcard could connect unrelated lines.
 */
function searchWrappedLines(lines: readonly string[], collector: MatchCollector): void {
  const hasSpecificFault = collector.matches.some(({ symptom }) => isSpecificFault(symptom))
  const shouldTry = ({ symptom, pattern, isPlainText }: PatternAlternative): boolean => {
    if (collector.hasSymptom(symptom)) return false
    // This search does not look at the user's values, so it skips the symptoms that depend on them.
    if (symptom.countsOnlyIfValuesFit) return false
    // In the joined text, `^` no longer matches the start of each line.
    const needsStartOfLine = pattern.source.startsWith('^')
    return !needsStartOfLine && (isPlainText || !hasSpecificFault)
  }
  // A terminal breaks a line at any character, and a mail program replaces a space with the break.
  searchJoinedText(joinTrimmedLines(lines, ''), shouldTry, collector)
  searchJoinedText(joinTrimmedLines(lines, ' '), shouldTry, collector)
}

interface JoinedText {
  readonly text: string
  /** The offset in `text` at which each line begins. */
  readonly lineStarts: readonly number[]
}

function joinTrimmedLines(lines: readonly string[], separator: string): JoinedText {
  const trimmedLines = lines.map((line) => line.trim())
  const lineStarts: number[] = []
  let offset = 0
  for (const line of trimmedLines) {
    lineStarts.push(offset)
    offset += line.length + separator.length
  }
  return { text: trimmedLines.join(separator), lineStarts }
}

/** Records the matches that cross a line break, each under its first line. */
function searchJoinedText(
  { text, lineStarts }: JoinedText,
  shouldTry: (candidate: PatternAlternative) => boolean,
  collector: MatchCollector,
): void {
  for (const candidate of findCandidatePatterns(text)) {
    if (!shouldTry(candidate)) continue
    const match = candidate.pattern.exec(text)
    if (!match) continue
    const [matchedText] = match
    const firstLineIndex = findLineIndex(lineStarts, match.index)
    const lastLineIndex = findLineIndex(lineStarts, match.index + matchedText.length - 1)
    const lineCount = lastLineIndex - firstLineIndex + 1
    const isWrappedMessage = lineCount > 1 && lineCount <= maxLinesPerMessage
    if (isWrappedMessage) collector.addLine(candidate.symptom, firstLineIndex, matchedText)
  }
}

/**
 * Checks whether a symptom names a fault of its own. Symptoms are ranked in groups. From the group
 * 'effect-of-another-fault' on, they only describe consequences, such as that something waits.
 */
function isSpecificFault({ rankedAs }: Symptom): boolean {
  return isRankedBefore(rankedAs, 'effect-of-another-fault')
}

/** Some symptoms count only if the user's values meet the conditions of one of their causes. */
function fitsValues({ countsOnlyIfValuesFit, causes = [] }: Symptom, values: JsonObject | null): boolean {
  if (!countsOnlyIfValuesFit) return true
  if (!values) return false
  return causes.some(
    ({ requiredConditions }) => requiredConditions && meetsSettingConditions(requiredConditions, values),
  )
}

/**
 * A symptom with `needsEvidenceOfMode` has a message that other programs also write, so it counts only if the
 * cluster is known to be in its deployment mode. All other symptoms pass this check.
 */
function fitsDeploymentMode(symptom: Symptom, deploymentMode: DeploymentMode | null): boolean {
  return !symptom.needsEvidenceOfMode || symptom.onlyInDeploymentMode === deploymentMode
}

function hasRequiredContext({ requiredContextPattern }: Symptom, lines: readonly string[]): boolean {
  if (!requiredContextPattern) return true
  return lines.some((line) => requiredContextPattern.test(line))
}
