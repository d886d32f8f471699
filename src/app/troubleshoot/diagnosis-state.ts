import { create } from 'zustand'
import type {
  Diagnosis,
  DiagnosedMessage,
  Healthy,
  DiagnosisInput,
  Seen,
  Unknown,
} from '../../diagnosis/index.ts'
import { decodeFile, equals, installerOf, isInstallerAssumed, statedRelease } from '../../core/index.ts'
import type { Dropped } from '../base/state/dropped.ts'
import { current } from '../base/state/store.ts'
import { newConfig } from '../base/state/support.ts'
import { askDiagnosis } from './ask-diagnosis.ts'

/** A known message, with its causes. */
export interface ExplainedMessage extends DiagnosedMessage {
  readonly kind: 'found'
  readonly also: readonly Seen[]
  readonly conflict: string | null
  /** The command whose output shows the cause, if this is only a consequence. */
  readonly next: string | null
}

/** Why a text was not read. */
interface Unread {
  readonly kind: 'too-long' | 'too-long-together' | 'no-text' | 'failed'
}

type Result = ExplainedMessage | Healthy | Unknown | Unread

/** Names that neither the open file nor the text contains. */
export type EnteredNames = Readonly<Partial<Record<'name' | 'namespace', string>>>

/** What was pasted, and what it means. It exists only in memory, and is never part of the configuration, a draft or a link. */
interface DiagnosisState {
  /** `ask`: nothing was read. `answer`: a cause is shown. `more`: another output is needed. */
  readonly stage: 'ask' | 'answer' | 'healthy' | 'more'
  /** Everything that was added so far. */
  readonly text: string
  /** The next output while it is typed. */
  readonly output: string
  readonly isReading: boolean
  readonly problem: Unread['kind'] | null
  /** Id of the symptom that the user chose. */
  readonly choice: string | null
  readonly found: ExplainedMessage | null
  /** The part of the text in which it was found. */
  readonly source: string
  /** Position of the cause that is shown. After the last one, none is left. */
  readonly at: number
  readonly healthy: Healthy | null
  readonly unknown: Unknown | null
  readonly enteredNames: EnteredNames
  /** Counts the answers, because each one takes the focus. */
  readonly round: number
}

const nothing = {
  output: '',
  isReading: false,
  problem: null,
  choice: null,
  found: null,
  source: '',
  at: 0,
  healthy: null,
  unknown: null,
} as const

export const useDiagnosisState = create<DiagnosisState>()(() => ({
  stage: 'ask',
  text: '',
  ...nothing,
  enteredNames: {},
  round: 0,
}))

const { getState: diagnosisState, setState: update } = useDiagnosisState

/** Whether the values are those of a cluster, and not only the chart defaults or the preset of a first visit. */
export function isFileOpen(): boolean {
  const { overrides, cluster, start } = current().config
  const isUntouched = start.isGiven === true && equals(overrides, newConfig.overrides)
  return cluster.previous !== null || (Object.keys(overrides).length > 0 && !isUntouched)
}

/** Facts that are only assumed may be about another cluster, so the text decides. */
export function questionAbout(
  text: string,
  { choice, enteredNames }: Pick<DiagnosisState, 'choice' | 'enteredNames'>,
): DiagnosisInput {
  const { config, view, ready } = current()
  const { previous } = config.cluster
  const isOpen = isFileOpen()
  return {
    text,
    values: isOpen ? config.overrides : null,
    files: ['values.yaml'],
    release: {
      ...statedRelease(config),
      ...Object.fromEntries(Object.entries(enteredNames).filter(([, known]) => known !== '')),
    },
    chartVersion: previous?.version ?? previous?.chart,
    // During an upgrade, the view is that of another chart than the running one.
    ...(isOpen &&
      ready &&
      (previous?.chart ?? config.chart) === config.chart && {
        derived: {
          effective: view.effective,
          manifests: view.manifests,
          findings: [...view.findings, ...view.muted].map(({ rule, paths, title, message }) => ({
            rule,
            paths,
            title,
            message,
          })),
        },
      }),
    installer: isInstallerAssumed(config) ? null : installerOf(config),
    ...(choice !== null && { choice }),
  }
}

/** Reads a text with everything that is known about the virtual cluster. Null if a newer text has replaced it. */
async function ask(text: string, choice: string | null): Promise<Result | null> {
  const diagnosis = await askDiagnosis(
    questionAbout(text, { choice, enteredNames: diagnosisState().enteredNames }),
  )
  return diagnosis && resultOf(diagnosis)
}

function resultOf(diagnosis: Diagnosis | Unread): Result {
  if (diagnosis.kind !== 'cause' && diagnosis.kind !== 'unknown') return diagnosis
  const rest = { kind: 'found', also: diagnosis.also, conflict: diagnosis.conflict } as const
  if (diagnosis.kind === 'cause') return { ...diagnosis.finding, ...rest, next: null }
  return diagnosis.finding ? { ...diagnosis.finding, ...rest, next: diagnosis.next } : diagnosis
}

type Change = Partial<DiagnosisState>

/** Shows a result. What could not be read changes nothing else. */
function changeTo(result: Result, text: string, source = text): Change {
  const answered = { ...nothing, text, round: diagnosisState().round + 1 }
  if (result.kind === 'found')
    return { ...answered, stage: result.next === null ? 'answer' : 'more', found: result, source }
  if (result.kind === 'healthy') return { ...answered, stage: 'healthy', healthy: result }
  return result.kind === 'unknown'
    ? { ...answered, stage: 'more', unknown: result }
    : { problem: result.kind }
}

type Task = () => Promise<Change | null>

/** What is being read. It starts again if a name changes meanwhile. */
let pending: Task | null = null

async function run(task: Task): Promise<void> {
  pending = task
  const change = await task()
  if (!change) return
  pending = null
  update({ ...change, isReading: false })
}

/** Whatever is being read is no longer wanted. */
function stopReading(): void {
  pending = null
  void askDiagnosis(null)
}

/** Finds the cause in a text. */
export function findCause(text: string): void {
  if (text.trim() === '') return enterText(text)
  update({ isReading: true, problem: null, ...(diagnosisState().stage === 'ask' && { text }) })
  void run(async () => {
    const result = await ask(text, null)
    return result && changeTo(result, text)
  })
}

/**
 * Adds another output to the text. If both together only lead to the cause that was ruled out, the output is read alone. If that shows
 * nothing new, the next cause follows.
 */
export function readMore(output: string): void {
  if (output.trim() === '') return enterText(output)
  update({ isReading: true, problem: null })
  void run(async () => {
    const { text, found, choice, at, stage } = diagnosisState()
    const both = text.trim() === '' ? output : `${text}\n${output}`
    const together = await ask(both, choice)
    if (!together) return null
    if (together.kind === 'too-long' && text !== '') return { problem: 'too-long-together' }
    const isSame = (result: Result): boolean =>
      result.kind === 'found' && result.answers[0].id === found?.answers[0].id
    if (!found || !isSame(together)) return { ...changeTo(together, both), choice }
    // The output may prove the cause, which then has more steps.
    if (stage === 'answer') return { ...changeTo(together, both), at: placeIn(together, found, at), choice }
    const alone = await ask(output, choice)
    if (!alone) return null
    return alone.kind === 'found' && !isSame(alone)
      ? { ...changeTo(alone, both, output), choice }
      : { ...causeAt(at + 1), text: both }
  })
}

/** The position of the same cause in a new result. */
function placeIn(result: Result, found: ExplainedMessage, at: number): number {
  const same =
    result.kind === 'found' ? result.answers.findIndex(({ id }) => id === found.answers[at]?.id) : 0
  return Math.max(same, 0)
}

function causeAt(at: number): Change {
  const { found, round } = diagnosisState()
  const isLeft = found?.answers[at] !== undefined
  return {
    stage: isLeft && found.next === null ? 'answer' : 'more',
    at: Math.min(at, found?.answers.length ?? 0),
    output: '',
    problem: null,
    round: round + 1,
  }
}

/** Shows the cause at a position, or asks for another output after the last one. */
export const showCause = (at: number): void => update(causeAt(at))

/** Asks for the output that belongs to a symptom. */
export function chooseSymptom(choice: string): void {
  stopReading()
  update({ ...nothing, stage: 'more', choice, round: diagnosisState().round + 1 })
}

/** Returns to the text and the symptoms. */
export function askAgain(): void {
  stopReading()
  update({ ...nothing, stage: 'ask' })
}

/** Takes what is typed. It is read once the user asks for it. */
export function enterText(text: string): void {
  const { stage, isReading } = diagnosisState()
  if (isReading) stopReading()
  update({ ...(stage === 'ask' ? { text } : { output: text }), isReading: false, problem: null })
}

/** Fills in a name, which changes all commands. */
export function enterName(name: EnteredNames): void {
  update({ enteredNames: { ...diagnosisState().enteredNames, ...name } })
  refresh()
}

/** Reads the text again after names or values have changed, and keeps showing the same cause. */
export function refresh(): void {
  const { found, unknown, text, source, choice } = diagnosisState()
  if (pending) void run(pending)
  else if (found ?? unknown)
    void run(async () => {
      const result = await ask(found ? source : text, choice)
      if (!result) return null
      const { at } = diagnosisState()
      if (found && result.kind === 'found')
        return { found: result, at: at < found.answers.length ? placeIn(result, found, at) : at }
      return !found && result.kind === 'unknown' ? { unknown: result } : {}
    })
}

/** Longer files are not read at all. */
const maxBytes = 20 * 1024 * 1024

/** Reads what was dropped, or pasted outside the text field. */
export const take = ({ files: [file], text }: Dropped): void => {
  if (file) void takeFile(file)
  else add(text)
}

/** The first text is read; later ones are added to it. */
const add = (text: string): void => (diagnosisState().stage === 'ask' ? findCause : readMore)(text)

/** Reads a file that was dropped or chosen. */
export async function takeFile(file: File): Promise<void> {
  if (file.size > maxBytes) return update({ problem: 'too-long' })
  stopReading()
  update({ isReading: true, problem: null })
  // The browser rejects folders.
  const bytes = await file.arrayBuffer().catch(() => null)
  const text = bytes && decodeFile(new Uint8Array(bytes))?.text
  if (typeof text === 'string' && text.trim() !== '') add(text)
  else update({ isReading: false, problem: 'no-text' })
}
