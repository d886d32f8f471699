import type { ParsedOutput } from '../evidence/evidence.ts'
import { isFailureLine, isFatalLine } from '../evidence/failure-patterns.ts'
import { isLineSettled } from './match-persistence.ts'
import type { SymptomMatch } from './match-collector.ts'

/** The indices of the lines in the pasted text that report a failure which no known symptom explains. */
export interface UnexplainedFailures {
  /** The last fatal one; null if there is none. */
  readonly fatal: number | null
  /** The last fatal one, or else the last one of any kind; null if there is none. */
  readonly last: number | null
}

/** The vCluster CLI prints the whole output of Helm, whose error follows this line. */
const continuesBelow = /Installing it now\.\s*$/

/** Shorter lines are ignored. */
const minLineLength = 8

export function findUnexplainedFailures(
  evidence: ParsedOutput,
  symptomMatches: readonly SymptomMatch[],
): UnexplainedFailures {
  const { faultCandidateLines, rowObjectsByLine, findSection } = evidence
  const explainedLines = new Set(symptomMatches.flatMap(({ lineIndices }) => lineIndices))
  const harmlessPatterns = symptomMatches.flatMap(({ symptom }) =>
    symptom.precedenceGroup === 'harmless' ? symptom.patterns : [],
  )
  const isUnexplained = (line: string, lineIndex: number): boolean => {
    if (explainedLines.has(lineIndex) || line.length < minLineLength) return false
    const row = rowObjectsByLine.get(lineIndex)
    // A table row reports a failure if its object is not ready, and any other line by its words.
    const reportsFailure = row ? row.isReady === false : isFailureLine(line)
    if (!reportsFailure) return false
    const section = findSection(lineIndex)
    // A command, a heading or a name reports nothing.
    const isTitle =
      section.start === lineIndex && (section.command ?? section.table ?? section.object) !== null
    return (
      !isTitle &&
      !isLineSettled(lineIndex, symptomMatches, evidence) &&
      !harmlessPatterns.some((pattern) => pattern.test(line))
    )
  }
  // Only the last ones count, so the search begins at the end.
  const fatal = faultCandidateLines.findLastIndex(
    (line, lineIndex) => isFatalLine(line) && !continuesBelow.test(line) && isUnexplained(line, lineIndex),
  )
  const last = fatal >= 0 ? fatal : faultCandidateLines.findLastIndex(isUnexplained)
  return { fatal: fatal < 0 ? null : fatal, last: last < 0 ? null : last }
}

/** The fields in which structured logs have the text of the error, the innermost first. */
const errorFields: readonly RegExp[] = [
  /"err(?:or)?": ?"((?:[^"]|"(?![,}]|$))*)"/,
  /\berr="(.*?)"(?: \w+=|$)/,
  /\bmsg="(.*?)"(?: \w+=|$)/,
  /"msg":"([^"]*)"/,
]

/** Returns the message of a log line without its time, level and other fields. */
export function extractInnermostMessage(line: string): string {
  const [errorText = ''] = errorFields.flatMap((pattern) => pattern.exec(line)?.[1] ?? [])
  const bareLine = line
    // Loggers end their prefix with the place in the source. A copy may have spaces instead of tabs.
    .replace(/^.{0,200}?\b[\w/.-]{1,80}\.go:\d+(?:\]|\t| {2})\s*/, '')
    .replace(/^.{0,400}?Reconciler error (?=\w)/, '')
    // Removes the fields in JSON at the end, then a time and level such as `12:00:00 fatal`.
    .replace(/\t\{.*$| {2}\{"component".*$/, '')
    .replace(/^(?:\[?\d\d:\d\d:\d\d\]? )?\[?(?:fatal|error|warn)\]?\s+(?!from server)/i, '')
    .replace(/^error executing helm .*?: (?=Error: )/, '')
    .trim()
  // If the message comes from a field, another field such as `pod="a"` says which object it is about.
  const [objectField] =
    /\b(?:application|release|pod|kustomization)="?[^"\s]+"?/.exec(
      errorText === '' ? '' : line.replace(errorText, ''),
    ) ?? []
  // A very short error field says too little, so the whole line is used instead.
  const message = (errorText.length > 5 ? errorText : bareLine).slice(0, 400)
  return objectField === undefined ? message : `${message} (${objectField})`
}
