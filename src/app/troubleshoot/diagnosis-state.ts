import { create } from 'zustand'
import type {
  Diagnosis,
  DiagnosedMessage,
  HealthyDiagnosis,
  SeenSymptom,
  InconclusiveDiagnosis,
} from '../../diagnosis/index.ts'
import { decodeFile } from '../../core/index.ts'
import type { DroppedContent } from '../base/state/dropped.ts'
import { diagnosisClient } from './ask-diagnosis.ts'
import { buildDiagnosisInput, type EnteredNames } from './diagnosis-input.ts'

// The state and actions of the Troubleshoot page. The user pastes a text or chooses a symptom, and a worker
// diagnoses the text. If the text has a known error message, the page shows its possible causes one by one.
// To narrow down the causes, the user can add an "output": what a further command has printed.
//
// Some messages only follow from another fault, as a crash loop does. For such a message, the page shows no
// causes. It asks at once for an output that reveals the other fault.

/** A known error message in the text, with its possible causes. A diagnosis calls the causes `answers`. */
export interface MessageWithCauses extends DiagnosedMessage {
  /** Further symptoms in the same text. */
  readonly also: readonly SeenSymptom[]
  /** A warning that the open values file is about another cluster; null if it is not. */
  readonly conflict: string | null
  /**
   * If the message only follows from another fault, this command reveals that fault. Otherwise it is null.
   */
  readonly next: string | null
}

function followsFromOtherFault(message: MessageWithCauses): boolean {
  return message.next !== null
}

function canShowCauses(message: MessageWithCauses | null): boolean {
  return message !== null && !followsFromOtherFault(message)
}

/** Why a text was not diagnosed. */
interface InputError {
  readonly kind: 'too-long' | 'too-long-together' | 'no-text' | 'failed'
}

/** What the page can show for a text. */
type DiagnosisResult =
  | { readonly kind: 'message'; readonly message: MessageWithCauses }
  | { readonly kind: 'inconclusive'; readonly diagnosis: InconclusiveDiagnosis }
  | HealthyDiagnosis
  | InputError

/**
 * Converts the reply of the worker to a result for the page. The kind of a reply is `cause` if the text shows
 * the cause of a fault, and `unknown` if the text proves neither a cause nor health.
 */
function toDiagnosisResult(reply: Diagnosis | InputError): DiagnosisResult {
  if (reply.kind === 'cause') {
    const { recognizedMessage, also, conflict } = reply
    return { kind: 'message', message: { ...recognizedMessage, also, conflict, next: null } }
  }
  if (reply.kind === 'unknown') {
    const { recognizedMessage, also, conflict } = reply
    if (!recognizedMessage) return { kind: 'inconclusive', diagnosis: reply }
    // A known message that proves no cause only follows from another fault. `reply.next` is the command to
    // run next.
    return { kind: 'message', message: { ...recognizedMessage, also, conflict, next: reply.next } }
  }
  return reply
}

/** The part of the state that is reset for each new result. */
interface ResultState {
  /** The next command output, while the user types it. */
  readonly typedOutput: string
  /** The user has come back to the first stage, and has not changed its text since. */
  readonly isTextOld: boolean
  readonly isDiagnosing: boolean
  readonly inputError: InputError['kind'] | null
  /** The ID of the symptom that the user chose. */
  readonly chosenSymptomId: string | null
  readonly knownMessage: MessageWithCauses | null
  /** The text in which the message was found. A refresh diagnoses this text again. */
  readonly textWithMessage: string
  /** The index of the cause that is shown. It equals the number of causes once none is left. */
  readonly causeIndex: number
  readonly healthyResult: HealthyDiagnosis | null
  /** The result for a text that has no known message, and does not prove health either. */
  readonly inconclusiveResult: InconclusiveDiagnosis | null
}

/** This state exists only in memory, and is never part of the configuration, a draft or a link. */
interface DiagnosisState extends ResultState {
  /**
   * What the page shows:
   * - `ask`: the field for the first text.
   * - `answer`: one possible cause.
   * - `healthy`: the news that the text shows no fault.
   * - `more`: a request for another output.
   */
  readonly stage: 'ask' | 'answer' | 'healthy' | 'more'
  /** The first text, followed by all outputs that were added to it. */
  readonly text: string
  /** The text of the question before this one. It is diagnosed only if the user adds it again. */
  readonly earlierText: string
  readonly enteredNames: EnteredNames
  /** Increases with each result that is shown, so that the page can move the focus to it. */
  readonly resultCount: number
}

type StateUpdate = Partial<DiagnosisState>

const emptyResultState: ResultState = {
  typedOutput: '',
  isTextOld: false,
  isDiagnosing: false,
  inputError: null,
  chosenSymptomId: null,
  knownMessage: null,
  textWithMessage: '',
  causeIndex: 0,
  healthyResult: null,
  inconclusiveResult: null,
}

export const useDiagnosisState = create<DiagnosisState>()(() => ({
  stage: 'ask',
  text: '',
  earlierText: '',
  ...emptyResultState,
  enteredNames: {},
  resultCount: 0,
}))

const { getState, setState } = useDiagnosisState

// Running a diagnosis

/** Resolves with the update to show, or with null if the task was cancelled or replaced by a newer one. */
type DiagnosisTask = () => Promise<StateUpdate | null>

/** The task in progress. It is kept so that it can be run again if names or values change meanwhile. */
let pendingTask: DiagnosisTask | null = null

async function runTask(task: DiagnosisTask): Promise<void> {
  pendingTask = task
  const update = await task()
  // After a replacement, `pendingTask` belongs to the newer task, and must not be cleared.
  const wasCancelledOrReplaced = update === null
  if (wasCancelledOrReplaced) return
  pendingTask = null
  setState({ ...update, isDiagnosing: false })
}

function cancelDiagnosis(): void {
  pendingTask = null
  diagnosisClient.cancel()
}

/** Asks the worker for a diagnosis. Resolves with null if the request was cancelled or replaced. */
async function diagnose(
  text: string,
  { symptomId }: { readonly symptomId: string | null },
): Promise<DiagnosisResult | null> {
  const input = buildDiagnosisInput(text, { symptomId, enteredNames: getState().enteredNames })
  const reply = await diagnosisClient.diagnose(input)
  return reply && toDiagnosisResult(reply)
}

/** Returns the update that shows a result. If the text could not be diagnosed, only the error is set. */
function buildResultUpdate(result: DiagnosisResult, text: string): StateUpdate {
  const resetState: StateUpdate = { ...emptyResultState, text, resultCount: getState().resultCount + 1 }
  if (result.kind === 'message') {
    return {
      ...resetState,
      stage: followsFromOtherFault(result.message) ? 'more' : 'answer',
      knownMessage: result.message,
      textWithMessage: text,
    }
  }
  if (result.kind === 'healthy') return { ...resetState, stage: 'healthy', healthyResult: result }
  if (result.kind === 'inconclusive')
    return { ...resetState, stage: 'more', inconclusiveResult: result.diagnosis }
  return { inputError: result.kind }
}

// Starting a diagnosis

/** Stores typed text. It is diagnosed only when the user asks for it. */
export function setTypedDiagnosisText(text: string): void {
  const { stage, isDiagnosing, isTextOld } = getState()
  if (isDiagnosing) cancelDiagnosis()
  // Typing may start a third question, to which the text of the first is not the earlier one.
  if (isTextOld) setState({ earlierText: '' })
  const textUpdate: StateUpdate = stage === 'ask' ? { text } : { typedOutput: text }
  setState({ ...textUpdate, isTextOld: false, isDiagnosing: false, inputError: null })
}

/** Diagnoses a text, and shows the result. */
export function startDiagnosis(text: string): void {
  // A blank text has nothing to diagnose, so it only replaces the content of the text field.
  if (text.trim() === '') return setTypedDiagnosisText(text)
  const startUpdate: StateUpdate = { isTextOld: false, isDiagnosing: true, inputError: null }
  // At the stage `ask`, the text field shows `text` at once. At later stages, `text` changes only with the
  // result.
  setState(getState().stage === 'ask' ? { ...startUpdate, text } : startUpdate)
  void runTask(async () => {
    const result = await diagnose(text, { symptomId: null })
    return result && buildResultUpdate(result, text)
  })
}

function setTextAside(): void {
  const { text } = getState()
  if (text.trim() !== '') setState({ earlierText: text })
}

/** Diagnoses a text in place of the present one, which the user can add again. */
export function startNewQuestion(text: string): void {
  setTextAside()
  startDiagnosis(text)
}

/** Asks for the output that belongs to a symptom. */
export function chooseSymptom(symptomId: string): void {
  cancelDiagnosis()
  const { isTextOld, knownMessage, text } = getState()
  // A text whose causes the user has seen would give the same answer to the new question.
  const isNewQuestion = isTextOld || canShowCauses(knownMessage)
  if (isNewQuestion) setTextAside()
  setState({
    ...emptyResultState,
    text: isNewQuestion ? '' : text,
    stage: 'more',
    chosenSymptomId: symptomId,
    resultCount: getState().resultCount + 1,
  })
}

/** Returns to the first stage, in which the user pastes a text or chooses a symptom. */
export function returnToInputPage(): void {
  cancelDiagnosis()
  const { text, earlierText } = getState()
  // The user may only have looked at a symptom.
  const textUpdate: StateUpdate = text === '' ? { text: earlierText, earlierText: '' } : {}
  setState({ ...emptyResultState, ...textUpdate, stage: 'ask', isTextOld: true })
}

// Going through the causes

/** Shows the cause with this index, or asks for another output after the last cause. */
export const showCause = (causeIndex: number): void => setState(buildCauseUpdate(causeIndex))

/**
 * Returns the update that shows the cause with this index. If there is no such cause, or the message only
 * follows from another fault, the update asks for another output.
 */
function buildCauseUpdate(causeIndex: number): StateUpdate {
  const { knownMessage, resultCount } = getState()
  const causes = knownMessage?.answers ?? []
  return {
    stage: canShowCauses(knownMessage) && causes[causeIndex] !== undefined ? 'answer' : 'more',
    causeIndex: Math.min(causeIndex, causes.length),
    typedOutput: '',
    inputError: null,
    resultCount: resultCount + 1,
  }
}

/** Returns the index that a cause of the old message has in the new message; 0 if the cause is gone. */
function findSameCauseIndex(
  newMessage: MessageWithCauses,
  oldMessage: MessageWithCauses,
  oldCauseIndex: number,
): number {
  const causeId = oldMessage.answers[oldCauseIndex]?.id
  const newCauseIndex = newMessage.answers.findIndex(({ id }) => id === causeId)
  return Math.max(newCauseIndex, 0)
}

/** Two messages count as the same if they have the same first cause. */
function isSameMessage(newMessage: MessageWithCauses, oldMessage: MessageWithCauses): boolean {
  return newMessage.answers[0].id === oldMessage.answers[0].id
}

// Adding an output

/** Adds the output of another command to the text, and diagnoses both together. */
export function addDiagnosisOutput(output: string): void {
  // A blank output has nothing to diagnose, so it only replaces the content of the text field.
  if (output.trim() === '') return setTypedDiagnosisText(output)
  setState({ isDiagnosing: true, inputError: null })
  void runTask(() => diagnoseTextWithOutput(output))
}

/** Diagnoses the text of the earlier question together with the present one. */
export function addEarlierText(): void {
  setState({ isDiagnosing: true, inputError: null })
  void runTask(async () => {
    const { earlierText, text, chosenSymptomId } = getState()
    const newText = text === '' ? earlierText : appendOutput(earlierText, text)
    const result = await diagnose(newText, { symptomId: chosenSymptomId })
    if (result?.kind === 'too-long') return { inputError: 'too-long-together' }
    return result && { ...buildResultUpdate(result, newText), chosenSymptomId }
  })
}

function appendOutput(text: string, output: string): string {
  return text.trim() === '' ? output : `${text}\n${output}`
}

async function diagnoseTextWithOutput(output: string): Promise<StateUpdate | null> {
  const oldState = getState()
  const { knownMessage: oldMessage, chosenSymptomId } = oldState
  const newText = appendOutput(oldState.text, output)
  const result = await diagnose(newText, { symptomId: chosenSymptomId })
  if (!result) return null
  if (result.kind === 'too-long' && oldState.text !== '') return { inputError: 'too-long-together' }

  const resultUpdate: StateUpdate = { ...buildResultUpdate(result, newText), chosenSymptomId }
  const isStillOldMessage =
    oldMessage !== null && result.kind === 'message' && isSameMessage(result.message, oldMessage)
  if (!isStillOldMessage) return resultUpdate

  const isCauseOnScreen = oldState.stage === 'answer'
  if (!isCauseOnScreen) return diagnoseOutputAlone(output, oldMessage, oldState)
  // The user has added the output to check the cause on screen, so the page stays on that cause.
  return { ...resultUpdate, causeIndex: findSameCauseIndex(result.message, oldMessage, oldState.causeIndex) }
}

/**
 * Looks for a new message in an output that the page has asked for. A result has only one message. So when
 * the output is diagnosed together with the old text, the old message can hide a new one.
 */
async function diagnoseOutputAlone(
  output: string,
  oldMessage: MessageWithCauses,
  oldState: DiagnosisState,
): Promise<StateUpdate | null> {
  const { chosenSymptomId } = oldState
  const result = await diagnose(output, { symptomId: chosenSymptomId })
  if (!result) return null

  // The page keeps the old text too, because later outputs are diagnosed together with all earlier ones.
  const newText = appendOutput(oldState.text, output)
  const hasNewMessage = result.kind === 'message' && !isSameMessage(result.message, oldMessage)
  if (hasNewMessage)
    return { ...buildResultUpdate(result, newText), textWithMessage: output, chosenSymptomId }
  // The output has nothing new, so the page moves on: to the next cause, or to a request for another output.
  return { ...buildCauseUpdate(oldState.causeIndex + 1), text: newText }
}

// Dropped texts and files

/** Diagnoses what was dropped, or pasted outside the text field. */
export function diagnoseDropped({ files: [file], text }: DroppedContent): void {
  if (file) void diagnoseFile(file)
  else addText(text)
}

const maxFileBytes = 20 * 1024 * 1024

/** Diagnoses a file that was dropped or chosen. */
export async function diagnoseFile(file: File): Promise<void> {
  if (file.size > maxFileBytes) return setState({ inputError: 'too-long' })
  cancelDiagnosis()
  setState({ isDiagnosing: true, inputError: null })
  // Reading fails if the user has dropped a folder.
  const bytes = await file.arrayBuffer().catch(() => null)
  const text = bytes && decodeFile(new Uint8Array(bytes))?.text
  if (typeof text === 'string' && text.trim() !== '') addText(text)
  else setState({ isDiagnosing: false, inputError: 'no-text' })
}

/** The first text starts a diagnosis; later ones are added to it. */
function addText(text: string): void {
  if (getState().stage === 'ask') startNewQuestion(text)
  else addDiagnosisOutput(text)
}

// Refreshing the result

/** Stores the names that the user typed, and diagnoses again, because the shown commands contain them. */
export function setEnteredNames(names: EnteredNames): void {
  setState({ enteredNames: { ...getState().enteredNames, ...names } })
  refreshDiagnosis()
}

/** Diagnoses the text again after names or values have changed, and keeps showing the same cause. */
export function refreshDiagnosis(): void {
  const { knownMessage, inconclusiveResult, text, textWithMessage, chosenSymptomId } = getState()
  if (pendingTask) void runTask(pendingTask)
  else if (knownMessage) void runTask(() => refreshMessage(knownMessage, textWithMessage, chosenSymptomId))
  else if (inconclusiveResult) void runTask(() => refreshInconclusiveResult(text, chosenSymptomId))
}

/** The update of a task that has finished, but leaves the shown result as it is. */
const noChange: StateUpdate = {}

async function refreshMessage(
  oldMessage: MessageWithCauses,
  text: string,
  symptomId: string | null,
): Promise<StateUpdate | null> {
  const result = await diagnose(text, { symptomId })
  if (!result) return null
  if (result.kind !== 'message') return noChange
  const { causeIndex } = getState()
  const hasPassedLastCause = causeIndex >= oldMessage.answers.length
  return {
    knownMessage: result.message,
    causeIndex: hasPassedLastCause ? causeIndex : findSameCauseIndex(result.message, oldMessage, causeIndex),
  }
}

async function refreshInconclusiveResult(
  text: string,
  symptomId: string | null,
): Promise<StateUpdate | null> {
  const result = await diagnose(text, { symptomId })
  if (!result) return null
  return result.kind === 'inconclusive' ? { inconclusiveResult: result.diagnosis } : noChange
}
