import type { JsonObject } from '../../core/text/json.ts'
import { lineIndexAt } from '../../core/text/values/positions.ts'
import { symptoms } from '../symptoms/index.ts'
import type { DeploymentMode } from '../../core/cluster/topology/without-host.ts'
import type { LogSource, Symptom } from '../symptoms/symptom.ts'
import type { Evidence } from '../evidence/evidence.ts'
import { fitsValues } from './conditions.ts'
import { withDecidingReasons } from './scheduler-reasons.ts'
import { candidatePatterns, symptomWith } from './symptom-patterns.ts'
import { logSourceOf } from '../evidence/log-sources.ts'
import { isBefore } from '../symptoms/stages.ts'

/** A known symptom, with the lines that show it. */
export interface SymptomMatch {
  readonly symptom: Symptom
  /** The last 500 lines, in any order. */
  readonly numbers: readonly number[]
  readonly last: number
  readonly times: number
  /** Length of the longest match, which is the most specific one. */
  readonly length: number
  readonly logSources: ReadonlySet<LogSource>
}

interface Growing extends Omit<SymptomMatch, 'numbers' | 'logSources'> {
  last: number
  times: number
  length: number
  readonly numbers: number[]
  readonly logSources: Set<LogSource>
}

const maxNumbers = 500

/** Collects matches whose log source can report the symptom. */
class SymptomMatches {
  readonly #found = new Map<string, Growing>()
  readonly #evidence: Evidence

  constructor(evidence: Evidence) {
    this.#evidence = evidence
  }

  has({ id }: Symptom): boolean {
    return this.#found.has(id)
  }

  add(symptom: Symptom, number: number, match: RegExpExecArray): void {
    const logSource = this.#logSource(symptom, number)
    if (logSource === null) return
    const one = this.#found.get(symptom.id) ?? {
      symptom,
      last: number,
      times: 0,
      length: 0,
      numbers: [],
      logSources: new Set(),
    }
    this.#found.set(symptom.id, one)
    one.last = Math.max(number, one.last)
    one.length = Math.max(match[0].length, one.length)
    one.numbers[one.times % maxNumbers] = number
    one.times++
    one.logSources.add(logSource)
  }

  /** The component that logged the line; null if that component never logs this symptom. */
  #logSource({ by }: Symptom, number: number): LogSource | null {
    const section = this.#evidence.sectionAt(number)
    const lineSource = logSourceOf(this.#evidence.lines[number] ?? '', section)
    // Components of Kubernetes run in the control plane, and old versions of vCluster write like them.
    const logSource =
      lineSource === 'component' && by?.includes('control-plane') ? 'control-plane' : lineSource
    const isPossible = !by || by.includes(logSource) || (logSource === 'unknown' && !section.command)
    return isPossible ? logSource : null
  }

  get all(): readonly SymptomMatch[] {
    return [...this.#found.values()]
  }
}

/** Finds the known symptoms in a text, in time proportional to its length. */
export function findSymptomMatches(
  evidence: Evidence,
  values: JsonObject | null,
  deploymentMode: DeploymentMode | null,
): readonly SymptomMatch[] {
  const { lines } = evidence
  const symptomMatches = new SymptomMatches(evidence)
  const isPossible = ({ needsValues, causes = [] }: Symptom): boolean =>
    !needsValues || causes.some(({ when }) => when && values && fitsValues(when, values))
  for (const [number, line] of lines.map(withDecidingReasons).entries())
    for (const { symptom, pattern } of candidatePatterns(line)) {
      const match = isPossible(symptom) ? pattern.exec(line) : null
      if (match) symptomMatches.add(symptom, number, match)
    }
  // A terminal cuts lines anywhere, a mail between words. Only short texts are copied like that.
  if (lines.length > 1 && lines.length < 1000) {
    const isClear = symptomMatches.all.some(({ symptom }) => isBefore(symptom.stage, 'consequence'))
    for (const between of ['', ' ']) searchAcrossLines(lines, between, isClear, symptomMatches)
  }
  const all = symptomMatches.all.filter(
    ({ symptom }) =>
      (!symptom.needsDeploymentMode || symptom.deploymentMode === deploymentMode) &&
      lines.some((line) => symptom.needsLine?.test(line) ?? true),
  )
  return withoutOver(withLasting(all, lines), evidence)
}

/** Matches that begin on one line and end on one of the next two. If the text is clear without them, only whole phrases count. */
function searchAcrossLines(
  lines: readonly string[],
  between: string,
  isClear: boolean,
  symptomMatches: SymptomMatches,
): void {
  const trimmed = lines.map((line) => line.trim())
  const whole = trimmed.join(between)
  const starts = [0]
  for (const line of trimmed.slice(0, -1)) starts.push((starts.at(-1) ?? 0) + line.length + between.length)
  for (const { symptom, pattern, isPhrase } of candidatePatterns(whole)) {
    const isOpen = !symptomMatches.has(symptom) && !symptom.needsValues && !pattern.source.startsWith('^')
    const match = isOpen && (isPhrase || !isClear) ? pattern.exec(whole) : null
    if (!match) continue
    const first = lineIndexAt(starts, match.index)
    const distance = lineIndexAt(starts, match.index + match[0].length - 1) - first
    if (distance === 1 || distance === 2) symptomMatches.add(symptom, first, match)
  }
}

/** In milliseconds; NaN if the line has no time. */
export const timeIn = (line: string): number =>
  Date.parse(`${/\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d/.exec(line)?.[0].replace(' ', 'T')}Z`)

/** The longest time in seconds during which a symptom was repeated. Many other lines in between mean that it ended. */
function durationOf({ numbers }: SymptomMatch, lines: readonly string[]): number {
  let [begin, longest, before] = [Number.NaN, 0, -Infinity]
  for (const number of numbers.toSorted((one, other) => one - other)) {
    const time = timeIn(lines[number] ?? '')
    if (number - before > 100) begin = time
    if (time - begin > longest) longest = time - begin
    before = number
  }
  return longest / 1000
}

/** Some symptoms are harmless at the start, and a fault if they do not end. */
function withLasting(all: readonly SymptomMatch[], lines: readonly string[]): readonly SymptomMatch[] {
  const lasting = all.flatMap((one) => {
    const { after } = one.symptom
    const isLasting = after && durationOf(one, lines) >= after.seconds
    return isLasting && !all.some(({ symptom }) => symptom.id === after.id)
      ? [{ ...one, symptom: symptomWith(after.id) }]
      : []
  })
  return [...all, ...lasting]
}

/** Whether a later line of the same output shows that the program went on after this one. */
export const isSettled = (
  number: number,
  all: readonly SymptomMatch[],
  { lines, sectionAt }: Evidence,
): boolean =>
  all.some(
    ({ symptom, numbers }) =>
      symptom.settles?.test(lines[number] ?? '') &&
      numbers.some((later) => later > number && sectionAt(later).start <= number),
  )

/** Leaves out what ended later in the text, what is rare in a long log, and lines that are harmless by another pattern. */
function withoutOver(all: readonly SymptomMatch[], evidence: Evidence): readonly SymptomMatch[] {
  const { lines } = evidence
  const ofBackups = new Set(
    all.flatMap(({ symptom, numbers }) => (symptom.stage === 'backup' ? numbers : [])),
  )
  const quiet = symptoms.flatMap(({ stage, after, seen }) => (stage === 'harmless' && !after ? seen : []))
  return all.flatMap((one) => {
    const { over, share, stage } = one.symptom
    if (stage === 'harmless') return [one]
    const numbers = one.numbers.filter(
      (number) =>
        (stage === 'backup' || !ofBackups.has(number)) &&
        !isSettled(number, all, evidence) &&
        !quiet.some((pattern) => pattern.test(lines[number] ?? '')),
    )
    const isOver = over && lines.some((line, number) => number > one.last && over.test(line))
    const isRare = share !== undefined && lines.length > 200 && one.times < lines.length * share
    return numbers.length > 0 && !isOver && !isRare ? [{ ...one, numbers }] : []
  })
}
