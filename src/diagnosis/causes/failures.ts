import type { ParsedOutput } from '../evidence/evidence.ts'
import { canBeHarmless, isFailureLine, isFatalLine } from '../evidence/failure-patterns.ts'
import { isEarlierErrorToIgnore } from './match-persistence.ts'
import type { SymptomMatch } from './match-collector.ts'

// Finds the lines of pasted output that report a failure which no known symptom explains, and extracts the
// error message from such a line.

/** Each index is null if there is no such line. */
export interface UnexplainedFailures {
  readonly lastFatalLineIndex: number | null
  /** The last fatal failure, or else the last failure of any kind. */
  readonly mostRelevantLineIndex: number | null
}

/**
 * Matches the line with which the vCluster CLI starts to print Helm's output. The line looks fatal, but the
 * real error follows later.
 */
const helmOutputStartPattern = /Installing it now\.\s*$/

/**
 * These patterns match the fields in which structured logs have the text of an error, the most specific
 * first.
 */
const errorFieldPatterns: readonly RegExp[] = [
  // In `"error": "…"`, a quote ends the text only before a comma, a brace or the end of the line.
  /"err(?:or)?": ?"(?<text>(?:[^"]|"(?![,}]|$))*)"/,
  /\berr="(?<text>.*?)"(?: \w+=|$)/,
  /\bmsg="(?<text>.*?)"(?: \w+=|$)/,
  /"msg":"(?<text>[^"]*)"/,
]

/**
 * These patterns match what loggers put around a message. They are removed in this order. A copied log may
 * have two spaces instead of a tab.
 */
const logDecorationPatterns: readonly RegExp[] = [
  // A prefix that ends with the place in the source, such as `E0101 12:00:00 server.go:12]`.
  /^.{0,200}?\b[\w/.-]{1,80}\.go:\d+(?:\]|\t| {2})\s*/,
  // The prefix of a Kubernetes controller.
  /^.{0,400}?Reconciler error (?=\w)/,
  // The fields in JSON at the end.
  /\t\{.*$| {2}\{"component".*$/,
  // A time and a level, such as `12:00:00 fatal`. In kubectl's "Error from server", the first word is no
  // level.
  /^(?:\[?\d\d:\d\d:\d\d\]? )?\[?(?:fatal|error|warn)\]?\s+(?!from server)/i,
  // The Helm command that the vCluster CLI prints before Helm's own error.
  /^error executing helm .*?: (?=Error: )/,
]

/** Matches a field such as `pod="a"`, which says which object a log line is about. */
const objectFieldPattern = /\b(?:application|release|pod|kustomization)="?[^"\s]+"?/

/** Shorter lines are ignored. */
const minLineLength = 8
/** A shorter error field says too little, so the whole line is used instead. */
const minErrorFieldLength = 6
const maxMessageLength = 400

export function findUnexplainedFailures(
  evidence: ParsedOutput,
  symptomMatches: readonly SymptomMatch[],
): UnexplainedFailures {
  const lines = evidence.messageLines
  const isUnexplainedFailure = createUnexplainedFailureTest(evidence, symptomMatches)
  const fatalLineIndex = lines.findLastIndex(
    (line, lineIndex) =>
      isFatalLine(line) && !helmOutputStartPattern.test(line) && isUnexplainedFailure(line, lineIndex),
  )
  if (fatalLineIndex >= 0)
    return { lastFatalLineIndex: fatalLineIndex, mostRelevantLineIndex: fatalLineIndex }
  const failureLineIndex = lines.findLastIndex(isUnexplainedFailure)
  return { lastFatalLineIndex: null, mostRelevantLineIndex: failureLineIndex < 0 ? null : failureLineIndex }
}

/**
 * Returns the message of a log line without its time, level and other fields. For example,
 * `level=error err="disk is full" pod="a"` gives `disk is full (pod="a")`.
 */
export function extractInnermostMessage(line: string): string {
  const errorFieldText = readErrorField(line)
  const fullMessage =
    errorFieldText.length >= minErrorFieldLength ? errorFieldText : removeLogDecorations(line)
  const message = fullMessage.slice(0, maxMessageLength)
  // A line with an error field, however short, is a structured log line. Another field may name its object.
  const isStructuredLine = errorFieldText !== ''
  if (!isStructuredLine) return message
  const otherFields = line.replace(errorFieldText, '')
  const objectField = objectFieldPattern.exec(otherFields)?.[0]
  return objectField === undefined ? message : `${message} (${objectField})`
}

function createUnexplainedFailureTest(
  evidence: ParsedOutput,
  symptomMatches: readonly SymptomMatch[],
): (line: string, lineIndex: number) => boolean {
  const explainedLineIndexes = new Set(symptomMatches.flatMap(({ lineIndices }) => lineIndices))
  const harmlessPatterns = symptomMatches
    .filter(({ symptom }) => symptom.rankedAs === 'harmless')
    .flatMap(({ symptom }) => symptom.patterns)
  return (line, lineIndex) => {
    if (explainedLineIndexes.has(lineIndex) || line.length < minLineLength) return false
    if (!reportsFailure(line, lineIndex, evidence) || isSectionTitle(lineIndex, evidence)) return false
    if (isEarlierErrorToIgnore(lineIndex, symptomMatches, evidence)) return false
    return !harmlessPatterns.some((pattern) => pattern.test(line)) || !canBeHarmless(line)
  }
}

/** A table row reports a failure if its object is not ready, and any other line by its words. */
function reportsFailure(line: string, lineIndex: number, evidence: ParsedOutput): boolean {
  const rowObject = evidence.rowObjectsByLine.get(lineIndex)
  return rowObject ? rowObject.isReady === false : isFailureLine(line)
}

/** Checks whether a line is a command, the heading of a table, or the first line of `kubectl describe`. */
function isSectionTitle(lineIndex: number, evidence: ParsedOutput): boolean {
  const section = evidence.findSection(lineIndex)
  const hasTitle =
    section.command !== null || section.tableHeading !== null || section.describedObject !== null
  return hasTitle && section.start === lineIndex
}

/** Returns the text of the line's error field; empty if it has none. */
function readErrorField(line: string): string {
  for (const pattern of errorFieldPatterns) {
    const text = pattern.exec(line)?.groups?.['text']
    if (text !== undefined) return text
  }
  return ''
}

function removeLogDecorations(line: string): string {
  let message = line
  for (const pattern of logDecorationPatterns) message = message.replace(pattern, '')
  return message.trim()
}
