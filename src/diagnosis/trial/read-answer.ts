import {
  type TrialName,
  type TrialObjectKind,
  findTrialName,
  isTrialOfRelease,
} from '../../core/cluster/topology/trial/names.ts'
import { cleanPastedOutput } from '../../core/text/paste/clean-output.ts'
import { joinErrorLines } from '../admission/join-error.ts'
import { classifyKind, findDeniedObject, rejectionStartPattern, takeErrorLines } from '../evidence/denials.ts'

// Reads what kubectl prints for the trial: a line for each accepted object, and an error for each other one.

export interface TrialEntry {
  /** `created` means that kubectl ran without `--dry-run`. */
  readonly outcome: 'accepted' | 'created' | 'not sent' | 'rejected'
  /** Null if the error names no object, as those of some webhooks do. */
  readonly name: TrialName | null
  readonly kind: TrialObjectKind | null
  /** The whole error in one line. */
  readonly text: string
  readonly lineIndex: number
}

export interface TrialAnswer {
  readonly release: string
  readonly total: number
  /** The objects without an error. */
  readonly listed: readonly TrialEntry[]
  readonly rejections: readonly TrialEntry[]
  /** The text after the answer, with its line numbers kept. */
  readonly laterText: string
}

const createdPattern =
  /(?:^|\s)(?<kind>pod|persistentvolumeclaim|resourcequota|limitrange|[a-z]+(?=\.))(?:\.apps|\.batch|\.rbac\.authorization\.k8s\.io)?\/[a-z\d-]+(?: c|\s*$)/

/** Several runs of a large release, but not a whole log. */
const maxEntries = 300

/** Returns the last answer in a text, or null if it has none. */
export function readTrialAnswer(text: string): TrialAnswer | null {
  if (!text.includes('-trial-')) return null
  const lines = cleanPastedOutput(text)
  const allEntries = lines
    .flatMap((line, index) => (createdPattern.test(line) || rejectionStartPattern.test(line) ? index : []))
    .slice(-maxEntries)
    .flatMap((index) => readEntry(lines, index) ?? [])
  // The name of a workload may have only the start of the release's.
  const lastName = allEntries.findLast(({ name }) => name)?.name
  if (!lastName) return null
  const fullName = allEntries.findLast(({ name, kind }) => name && kind !== 'workload')?.name
  const { release } = fullName && isTrialOfRelease(lastName, fullName.release) ? fullName : lastName
  const entries = takeLastRun(allEntries, { ...lastName, release })
  const endIndex = (entries.at(-1)?.lineIndex ?? 0) + 1
  return {
    release,
    total: lastName.total,
    listed: entries.filter(({ outcome }) => outcome !== 'rejected'),
    rejections: entries.filter(({ outcome }) => outcome === 'rejected'),
    laterText: '\n'.repeat(endIndex) + lines.slice(endIndex).join('\n'),
  }
}

function readEntry(lines: readonly string[], lineIndex: number): TrialEntry | null {
  const line = lines[lineIndex] ?? ''
  if (createdPattern.test(line)) return readCreatedEntry(line, lines[lineIndex + 1] ?? '', lineIndex)
  const errorLines = takeErrorLines(lines, lineIndex)
  const end = errorLines.findIndex((next) => createdPattern.test(next))
  const text = joinErrorLines(end < 0 ? errorLines : errorLines.slice(0, end))
  const name = findTrialName(text)
  // Other commands fail too, such as the one that looks for the namespace.
  return /error when creating "/.test(text) || (name && /is (invalid|forbidden)/.test(text))
    ? { name, kind: classifyKind(findDeniedObject(text).kind), text, lineIndex, outcome: 'rejected' }
    : null
}

/** The line may be wrapped anywhere, so spaces are ignored. */
function readCreatedEntry(line: string, nextLine: string, lineIndex: number): TrialEntry | null {
  const joined = (line + (createdPattern.test(nextLine) ? '' : nextLine)).replaceAll(/\s/g, '')
  const { object = '', suffix } =
    /\/(?<object>[a-z\d-]{1,100}\d)created(?<suffix>\((?:server)?)?/.exec(joined)?.groups ?? {}
  const name = findTrialName(object)
  const dryRunOutcome = suffix === '(server' ? 'accepted' : 'not sent'
  const kind = classifyKind(createdPattern.exec(line)?.groups?.['kind'])
  return name && { name, kind, text: line, lineIndex, outcome: suffix ? dryRunOutcome : 'created' }
}

/** A run mentions each object once, so a repetition belongs to an earlier run. */
function takeLastRun(entries: readonly TrialEntry[], { release, total }: TrialName): readonly TrialEntry[] {
  const run: TrialEntry[] = []
  const positions = new Set<number>()
  let earliestListedPosition = Infinity
  for (const entry of entries.toReversed()) {
    const { name, outcome } = entry
    // The errors of a run follow its list, so those before a complete run are older.
    if (run.length >= total && outcome === 'rejected' && run.at(-1)?.outcome !== 'rejected') break
    if (name) {
      // kubectl lists objects in order, which separates two runs whose errors were lost.
      const isOutOfOrder = outcome !== 'rejected' && name.position > earliestListedPosition
      if (
        !isTrialOfRelease(name, release) ||
        name.total !== total ||
        positions.has(name.position) ||
        isOutOfOrder
      )
        break
      positions.add(name.position)
      if (outcome !== 'rejected') earliestListedPosition = name.position
    }
    run.push(entry)
  }
  return run.toReversed()
}
