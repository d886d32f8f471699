import { type TrialName, findTrialName } from '../../core/cluster/topology/trial/names.ts'
import { cleanPastedOutput } from '../../core/text/paste/clean-output.ts'
import { startsWithPrompt } from '../../core/text/paste/terminal.ts'
import { hasKnownTrialCause } from './causes.ts'

// Reads what kubectl prints for the trial: a line for each accepted object, and an error for each other one.

export interface TrialRejection {
  /** Null if the error names no object, as those of some webhooks do. */
  readonly name: TrialName | null
  /** The whole error in one line. */
  readonly text: string
  readonly lineIndex: number
}

export interface TrialAnswer {
  readonly release: string
  readonly total: number
  readonly acceptedPositions: ReadonlySet<number>
  /** kubectl ran without `--dry-run`. */
  readonly wereObjectsCreated: boolean
  readonly rejections: readonly TrialRejection[]
  /** The text after the answer, with its line numbers kept. */
  readonly laterText: string
}

interface Entry extends TrialRejection {
  readonly outcome: 'accepted' | 'created' | 'not sent' | 'rejected'
}

const createdPattern =
  /(?:^|\s)(?:pod|persistentvolumeclaim|(?:cluster)?role\.rbac\.authorization\.k8s\.io)\/[a-z\d-]+(?: c|\s*$)/
const rejectionStartPattern = /Error from server|error when creating "|The \w+ "[^"]{1,100}" is invalid/
/** The start of a table or description, which the user adds to confirm the cause. */
const otherOutputPattern = /^(?:NAME|Name:|Resources) {2}/
const maxErrorLines = 30
const maxErrorLength = 5000

/** Returns the last answer in a text, or null if it has none. */
export function readTrialAnswer(text: string): TrialAnswer | null {
  if (!text.includes('-trial-')) return null
  const lines = cleanPastedOutput(text)
  const allEntries = lines.flatMap((_, index) => readEntry(lines, index) ?? [])
  const lastName = allEntries.findLast(({ name }) => name)?.name
  if (!lastName) return null
  const entries = takeLastRun(allEntries, lastName)
  const endIndex = (entries.at(-1)?.lineIndex ?? 0) + 1
  return {
    release: lastName.release,
    total: lastName.total,
    acceptedPositions: new Set(
      entries.flatMap(({ name, outcome }) => (name && outcome === 'accepted' ? name.position : [])),
    ),
    wereObjectsCreated: entries.some(({ outcome }) => outcome === 'created'),
    rejections: entries.filter(({ outcome }) => outcome === 'rejected'),
    laterText: '\n'.repeat(endIndex) + lines.slice(endIndex).join('\n'),
  }
}

function readEntry(lines: readonly string[], lineIndex: number): Entry | null {
  const line = lines[lineIndex] ?? ''
  if (createdPattern.test(line)) return readCreatedEntry(line, lines[lineIndex + 1] ?? '', lineIndex)
  if (!rejectionStartPattern.test(line)) return null
  const nextLines = lines.slice(lineIndex + 1, lineIndex + maxErrorLines)
  const end = nextLines.findIndex(
    (next) =>
      [rejectionStartPattern, createdPattern, otherOutputPattern].some((pattern) => pattern.test(next)) ||
      startsWithPrompt(next),
  )
  const errorLines = [line, ...(end < 0 ? nextLines : nextLines.slice(0, end))]
  const text = joinErrorLines(errorLines)
  const name = findTrialName(text)
  // Other commands fail too, such as the one that looks for the namespace.
  return /error when creating "/.test(text) || (name && /is (invalid|forbidden)/.test(text))
    ? { name, text, lineIndex, outcome: 'rejected' }
    : null
}

/** The line may be wrapped anywhere, so spaces are ignored. */
function readCreatedEntry(line: string, nextLine: string, lineIndex: number): Entry | null {
  const joined = (line + (createdPattern.test(nextLine) ? '' : nextLine)).replaceAll(/\s/g, '')
  const { object = '', suffix } =
    /\/(?<object>[a-z\d-]{1,100}\d)created(?<suffix>\((?:server)?)?/.exec(joined)?.groups ?? {}
  const name = findTrialName(object)
  const dryRunOutcome = suffix === '(server' ? 'accepted' : 'not sent'
  return name && { name, text: line, lineIndex, outcome: suffix ? dryRunOutcome : 'created' }
}

/** A terminal breaks a line at any character, and a mail program at a space. The clearer reading wins. */
function joinErrorLines(lines: readonly string[]): string {
  const spaced = lines
    .map((line) => line.trim())
    .join(' ')
    .trim()
    .slice(0, maxErrorLength)
  const unspaced = lines.join('').trim().slice(0, maxErrorLength)
  return countClues(unspaced) > countClues(spaced) ? unspaced : spaced
}

const countClues = (text: string): number =>
  [findTrialName(text), / (?:pods|persistentvolumeclaims) "/.test(text), hasKnownTrialCause(text)].filter(
    Boolean,
  ).length

/** A run mentions each object once, so a repetition belongs to an earlier run. */
function takeLastRun(entries: readonly Entry[], { release, total }: TrialName): readonly Entry[] {
  const run: Entry[] = []
  const positions = new Set<number>()
  let earliestListedPosition = Infinity
  for (const entry of entries.slice(-total).toReversed()) {
    const { name, outcome } = entry
    if (name) {
      // kubectl lists objects in order, which separates two runs whose errors were lost.
      const isOutOfOrder = outcome !== 'rejected' && name.position > earliestListedPosition
      if (name.release !== release || name.total !== total || positions.has(name.position) || isOutOfOrder)
        break
      positions.add(name.position)
      if (outcome !== 'rejected') earliestListedPosition = name.position
    }
    run.push(entry)
  }
  return run.toReversed()
}
