import type { ParsedOutput } from '../evidence/evidence.ts'
import { canBeHarmless } from '../evidence/failure-patterns.ts'
import { identifyLogSource } from '../evidence/log-sources.ts'
import type { LogSource, Symptom } from '../symptoms/symptom.ts'

// Groups the matching lines of pasted output by their symptom (a known error message or state).

/** A symptom, with the lines that show it. */
export interface SymptomMatch {
  readonly symptom: Symptom
  /** The indices of the matching lines, in any order. Only the last `maxLinesPerSymptom` are kept. */
  readonly lineIndices: readonly number[]
  readonly lastLineIndex: number
  /** How often a pattern has matched, also in the lines that were not kept. */
  readonly matchCount: number
  /** The longer the matched text is, the more specific is the symptom. */
  readonly longestMatchLength: number
  /** The programs that wrote the lines. */
  readonly logSources: ReadonlySet<LogSource>
}

interface MutableSymptomMatch extends SymptomMatch {
  readonly lineIndices: number[]
  lastLineIndex: number
  matchCount: number
  longestMatchLength: number
  readonly logSources: Set<LogSource>
}

const maxLinesPerSymptom = 500

export class MatchCollector {
  readonly #matchesBySymptomId = new Map<string, MutableSymptomMatch>()
  readonly #output: ParsedOutput

  constructor(output: ParsedOutput) {
    this.#output = output
  }

  get matches(): readonly SymptomMatch[] {
    return [...this.#matchesBySymptomId.values()]
  }

  hasSymptom({ id }: Symptom): boolean {
    return this.#matchesBySymptomId.has(id)
  }

  /**
   * Records a matching line, unless the program that wrote it never reports this symptom, or has ended with a
   * message that is otherwise harmless.
   */
  addLine(symptom: Symptom, lineIndex: number, matchedText: string): void {
    if (symptom.rankedAs === 'harmless' && !canBeHarmless(this.#output.messageLines[lineIndex] ?? '')) return
    const logSource = findAcceptedLogSource(symptom, lineIndex, this.#output)
    if (logSource === null) return
    const match = this.#matchesBySymptomId.get(symptom.id) ?? createEmptyMatch(symptom)
    this.#matchesBySymptomId.set(symptom.id, match)

    // When the list is full, new lines overwrite the oldest.
    const listPosition = match.matchCount % maxLinesPerSymptom
    match.lineIndices[listPosition] = lineIndex
    match.matchCount++
    match.lastLineIndex = Math.max(lineIndex, match.lastLineIndex)
    match.longestMatchLength = Math.max(matchedText.length, match.longestMatchLength)
    match.logSources.add(logSource)
  }
}

function createEmptyMatch(symptom: Symptom): MutableSymptomMatch {
  return {
    symptom,
    lastLineIndex: 0,
    matchCount: 0,
    longestMatchLength: 0,
    lineIndices: [],
    logSources: new Set(),
  }
}

/**
 * Returns the program that wrote a line. Returns null if the symptom is limited to the logs of other
 * programs.
 */
function findAcceptedLogSource(symptom: Symptom, lineIndex: number, output: ParsedOutput): LogSource | null {
  const section = output.findSection(lineIndex)
  const logSource = identifyLogSource(output.messageLines[lineIndex] ?? '', section)
  const acceptedSources = symptom.onlyFromSources
  if (!acceptedSources) return logSource

  // The source `component` stands for any line in the log format of Kubernetes. Such a line may come from the
  // control plane: it runs the API server and other parts of Kubernetes, and old versions of vCluster use
  // that format themselves.
  const hasKubernetesLogFormat = logSource === 'component'
  if (hasKubernetesLogFormat && acceptedSources.includes('control-plane')) return 'control-plane'

  // If neither the format of the line nor a command above it reveals the source, any program may have written
  // it.
  const mayBeFromAnyProgram = logSource === 'unknown' && !section.command
  return mayBeFromAnyProgram || acceptedSources.includes(logSource) ? logSource : null
}
