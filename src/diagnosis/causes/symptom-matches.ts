import type { JsonObject } from '../../core/text/json.ts'
import { findLineIndex } from '../../core/text/values/positions.ts'
import { symptoms } from '../symptoms/index.ts'
import type { DeploymentMode } from '../../core/cluster/topology/without-host.ts'
import type { LogSource, Symptom } from '../symptoms/symptom.ts'
import type { ParsedOutput } from '../evidence/evidence.ts'
import { meetsSettingConditions } from './conditions.ts'
import { keepDecisiveSchedulerReasons } from './scheduler-reasons.ts'
import { findCandidatePatterns, getSymptomById } from './symptom-patterns.ts'
import { identifyLogSource } from '../evidence/log-sources.ts'
import { isEarlierStage } from '../symptoms/stages.ts'

// Searches the pasted text for the patterns of all known symptoms (error messages and states). A log source
// is the program that wrote a line.

/** A known symptom, with the lines that show it. */
export interface SymptomMatch {
  readonly symptom: Symptom
  /** The indices of the last 500 matching lines, in any order. */
  readonly lineIndices: readonly number[]
  /** The index of the last matching line. */
  readonly last: number
  readonly count: number
  /** Length of the longest match, which is the most specific one. */
  readonly length: number
  readonly logSources: ReadonlySet<LogSource>
}

interface MutableMatch extends Omit<SymptomMatch, 'lineIndices' | 'logSources'> {
  last: number
  count: number
  length: number
  readonly lineIndices: number[]
  readonly logSources: Set<LogSource>
}

const maxLinesPerSymptom = 500

/** Collects matches whose log source can report the symptom. */
class MatchCollector {
  readonly #found = new Map<string, MutableMatch>()
  readonly #evidence: ParsedOutput

  constructor(evidence: ParsedOutput) {
    this.#evidence = evidence
  }

  has({ id }: Symptom): boolean {
    return this.#found.has(id)
  }

  add(symptom: Symptom, lineIndex: number, match: RegExpExecArray): void {
    const logSource = this.#logSource(symptom, lineIndex)
    if (logSource === null) return
    const symptomMatch = this.#found.get(symptom.id) ?? {
      symptom,
      last: lineIndex,
      count: 0,
      length: 0,
      lineIndices: [],
      logSources: new Set(),
    }
    this.#found.set(symptom.id, symptomMatch)
    symptomMatch.last = Math.max(lineIndex, symptomMatch.last)
    symptomMatch.length = Math.max(match[0].length, symptomMatch.length)
    // The list is a ring: when it is full, new lines overwrite the oldest.
    symptomMatch.lineIndices[symptomMatch.count % maxLinesPerSymptom] = lineIndex
    symptomMatch.count++
    symptomMatch.logSources.add(logSource)
  }

  /** Returns the component that logged the line; null if that component never logs this symptom. */
  #logSource({ onlyFromSources: possibleSources }: Symptom, lineIndex: number): LogSource | null {
    const section = this.#evidence.findSection(lineIndex)
    const lineSource = identifyLogSource(this.#evidence.faultCandidateLines[lineIndex] ?? '', section)
    // Components of Kubernetes run in the control plane, and old versions of vCluster write like them.
    const logSource =
      lineSource === 'component' && possibleSources?.includes('control-plane') ? 'control-plane' : lineSource
    const isPossible =
      !possibleSources || possibleSources.includes(logSource) || (logSource === 'unknown' && !section.command)
    return isPossible ? logSource : null
  }

  get all(): readonly SymptomMatch[] {
    return [...this.#found.values()]
  }
}

/** Finds the known symptoms in a text, in time proportional to its length. */
export function findSymptomMatches(
  evidence: ParsedOutput,
  values: JsonObject | null,
  deploymentMode: DeploymentMode | null,
): readonly SymptomMatch[] {
  const { faultCandidateLines } = evidence
  const symptomMatches = new MatchCollector(evidence)
  // A symptom with `needsValues` counts only if the user's values meet the conditions of one of its causes.
  const isPossible = ({ countsOnlyIfValuesFit, causes = [] }: Symptom): boolean =>
    !countsOnlyIfValuesFit ||
    causes.some(
      ({ requiredValues }) => requiredValues && values && meetsSettingConditions(requiredValues, values),
    )
  for (const [lineIndex, line] of faultCandidateLines.map(keepDecisiveSchedulerReasons).entries())
    for (const { symptom, pattern } of findCandidatePatterns(line)) {
      const match = isPossible(symptom) ? pattern.exec(line) : null
      if (match) symptomMatches.add(symptom, lineIndex, match)
    }
  // A terminal wraps lines anywhere, and a mail between words. Only short texts are copied like that.
  if (faultCandidateLines.length > 1 && faultCandidateLines.length < 1000) {
    const hasClearCause = symptomMatches.all.some(({ symptom }) =>
      isEarlierStage(symptom.precedenceGroup, 'consequence'),
    )
    for (const separator of ['', ' '])
      searchAcrossLines(faultCandidateLines, separator, hasClearCause, symptomMatches)
  }
  // Some symptoms also need a deployment mode, or another line in the text.
  const matches = symptomMatches.all.filter(
    ({ symptom }) =>
      (!symptom.needsEvidenceOfMode || symptom.onlyInDeploymentMode === deploymentMode) &&
      faultCandidateLines.some((line) => symptom.requiredContextPattern?.test(line) ?? true),
  )
  return removeEndedMatches(addLastingSymptoms(matches, faultCandidateLines), evidence)
}

/**
 * Adds matches that begin on one line and end on one of the next two. If the text shows a cause without them,
 * only whole phrases count.
 */
function searchAcrossLines(
  lines: readonly string[],
  separator: string,
  hasClearCause: boolean,
  symptomMatches: MatchCollector,
): void {
  const trimmed = lines.map((line) => line.trim())
  const joinedText = trimmed.join(separator)
  const lineStarts = [0]
  for (const line of trimmed.slice(0, -1))
    lineStarts.push((lineStarts.at(-1) ?? 0) + line.length + separator.length)
  for (const { symptom, pattern, isPhrase } of findCandidatePatterns(joinedText)) {
    const isWorthSearching =
      !symptomMatches.has(symptom) && !symptom.countsOnlyIfValuesFit && !pattern.source.startsWith('^')
    const match = isWorthSearching && (isPhrase || !hasClearCause) ? pattern.exec(joinedText) : null
    if (!match) continue
    const firstLine = findLineIndex(lineStarts, match.index)
    const distance = findLineIndex(lineStarts, match.index + match[0].length - 1) - firstLine
    if (distance === 1 || distance === 2) symptomMatches.add(symptom, firstLine, match)
  }
}

/** Returns the time of a log line in milliseconds; NaN if it has none. */
export const parseLogTime = (line: string): number =>
  Date.parse(`${/\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d/.exec(line)?.[0].replace(' ', 'T')}Z`)

/**
 * Returns the longest time during which a symptom was repeated. More than 100 other lines in between mean
 * that it ended.
 */
function measureDurationSeconds({ lineIndices }: SymptomMatch, lines: readonly string[]): number {
  let begin = Number.NaN
  let longest = 0
  let previousIndex = -Infinity
  for (const lineIndex of lineIndices.toSorted((a, b) => a - b)) {
    const time = parseLogTime(lines[lineIndex] ?? '')
    if (lineIndex - previousIndex > 100) begin = time
    if (time - begin > longest) longest = time - begin
    previousIndex = lineIndex
  }
  return longest / 1000
}

/**
 * Some symptoms are harmless at the start, but a fault if they go on for `after.seconds`. This adds the fault
 * `after.id` for those that do.
 */
function addLastingSymptoms(
  matches: readonly SymptomMatch[],
  lines: readonly string[],
): readonly SymptomMatch[] {
  const lastingMatches = matches.flatMap((match) => {
    const { escalation } = match.symptom
    const isLasting = escalation && measureDurationSeconds(match, lines) >= escalation.seconds
    return isLasting && !matches.some(({ symptom }) => symptom.id === escalation.id)
      ? [{ ...match, symptom: getSymptomById(escalation.id) }]
      : []
  })
  return [...matches, ...lastingMatches]
}

/**
 * Checks whether a later line of the same output shows that the program went on after this one. A symptom's
 * `settles` matches the earlier lines that it ends.
 */
export const isLineSettled = (
  lineIndex: number,
  matches: readonly SymptomMatch[],
  { faultCandidateLines, findSection }: ParsedOutput,
): boolean =>
  matches.some(
    ({ symptom, lineIndices }) =>
      symptom.harmlessEarlierLinePattern?.test(faultCandidateLines[lineIndex] ?? '') &&
      lineIndices.some((laterIndex) => laterIndex > lineIndex && findSection(laterIndex).start <= lineIndex),
  )

/**
 * Leaves out symptoms that ended later in the text or are rare in a long log, and lines that another pattern
 * declares harmless.
 */
function removeEndedMatches(
  matches: readonly SymptomMatch[],
  evidence: ParsedOutput,
): readonly SymptomMatch[] {
  const { faultCandidateLines } = evidence
  // A line that shows a fault of a backup counts for no other symptom.
  const backupLines = new Set(
    matches.flatMap(({ symptom, lineIndices }) => (symptom.precedenceGroup === 'backup' ? lineIndices : [])),
  )
  const harmlessPatterns = symptoms.flatMap(({ precedenceGroup, escalation, patterns }) =>
    precedenceGroup === 'harmless' && !escalation ? patterns : [],
  )
  return matches.flatMap((match) => {
    // `over` matches a line that ends the symptom. `share` is the fraction of a long log that it must fill.
    const { resolvedPattern, minShareOfLines, precedenceGroup } = match.symptom
    if (precedenceGroup === 'harmless') return [match]
    const lineIndices = match.lineIndices.filter(
      (lineIndex) =>
        (precedenceGroup === 'backup' || !backupLines.has(lineIndex)) &&
        !isLineSettled(lineIndex, matches, evidence) &&
        !harmlessPatterns.some((pattern) => pattern.test(faultCandidateLines[lineIndex] ?? '')),
    )
    const isOver =
      resolvedPattern &&
      faultCandidateLines.some((line, lineIndex) => lineIndex > match.last && resolvedPattern.test(line))
    const isRare =
      minShareOfLines !== undefined &&
      faultCandidateLines.length > 200 &&
      match.count < faultCandidateLines.length * minShareOfLines
    return lineIndices.length > 0 && !isOver && !isRare ? [{ ...match, lineIndices }] : []
  })
}
