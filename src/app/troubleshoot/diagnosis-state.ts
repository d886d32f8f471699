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
// diagnoses it. If the text has a recognised error message, the page shows its possible causes one by one. To
// narrow down the causes, the user can add an "output": what a further command has printed.
//
// Some messages only follow from another fault. For such a message, the page shows no causes, and asks at
// once for an output that reveals the other fault.

/**
 * A recognised message. The fields `answers`, `also` and `conflict` come from the published format of a
 * diagnosis, and keep its names. `answers` lists the possible causes.
 */
export interface MessageWithCauses extends DiagnosedMessage {
  readonly kind: 'found'
  /** Further symptoms in the same text. */
  readonly also: readonly SeenSymptom[]
  /** A note that the open values file is about another cluster; null if it is not. */
  readonly conflict: string | null
  /**
   * If the message only follows from another fault, this command reveals that fault. Otherwise it is null.
   */
  readonly next: string | null
}

function getCauses(message: MessageWithCauses): MessageWithCauses['answers'] {
  return message.answers
}

function followsFromOtherFault(message: MessageWithCauses): boolean {
  return message.next !== null
}

/** Why a text was not diagnosed. */
interface InputError {
  readonly kind: 'too-long' | 'too-long-together' | 'no-text' | 'failed'
}

/**
 * What the page can show for a text:
 * - `found`: a recognised message.
 * - `healthy`: the text shows no fault.
 * - `unknown`: the result is inconclusive, because no message was recognised.
 * - an input error.
 */
type DiagnosisResult = MessageWithCauses | HealthyDiagnosis | InconclusiveDiagnosis | InputError

/**
 * Converts the reply of the worker to a result for the page. Every reply with a recognised message becomes
 * `found`.
 */
function toDiagnosisResult(diagnosis: Diagnosis | InputError): DiagnosisResult {
  // The worker knows the possible causes of a message.
  if (diagnosis.kind === 'cause') {
    const { recognizedMessage, also, conflict } = diagnosis
    return { ...recognizedMessage, kind: 'found', also, conflict, next: null }
  }
  // The worker's reply is inconclusive, but has a message that only follows from another fault.
  if (diagnosis.kind === 'unknown' && diagnosis.recognizedMessage) {
    const { recognizedMessage, also, conflict } = diagnosis
    return { ...recognizedMessage, kind: 'found', also, conflict, next: diagnosis.next }
  }
  return diagnosis
}

/** The part of the state that is reset for each new result. */
interface ResultState {
  /** The next command output, while the user types it. */
  readonly typedOutput: string
  readonly isDiagnosing: boolean
  readonly inputError: InputError['kind'] | null
  /** The ID of the symptom that the user chose. */
  readonly chosenSymptomId: string | null
  readonly recognisedMessage: MessageWithCauses | null
  /** The text in which the message was recognised: the whole text, or only one added output. */
  readonly textWithMessage: string
  /** The cause that is shown. It equals the number of causes once none is left. */
  readonly causeIndex: number
  readonly healthyResult: HealthyDiagnosis | null
  /** The result for a text without a recognised message. */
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
  readonly enteredNames: EnteredNames
  /** Increases with each result that is shown, so that the page can move the focus to it. */
  readonly resultCount: number
}

type StateUpdate = Partial<DiagnosisState>

/** Resolves with the update to show, or with null if the task was cancelled or replaced by a newer one. */
type DiagnosisTask = () => Promise<StateUpdate | null>

const maxFileBytes = 20 * 1024 * 1024

/** The update of a task that has finished, but leaves the shown result as it is. */
const keepShownResult: StateUpdate = {}

const emptyResultState: ResultState = {
  typedOutput: '',
  isDiagnosing: false,
  inputError: null,
  chosenSymptomId: null,
  recognisedMessage: null,
  textWithMessage: '',
  causeIndex: 0,
  healthyResult: null,
  inconclusiveResult: null,
}

export const useDiagnosisState = create<DiagnosisState>()(() => ({
  stage: 'ask',
  text: '',
  ...emptyResultState,
  enteredNames: {},
  resultCount: 0,
}))

const { getState, setState } = useDiagnosisState

/** The diagnosis in progress. It is kept so that `refreshDiagnosis` can run it again with changed names. */
let pendingTask: DiagnosisTask | null = null

/** Diagnoses a text, and shows the result. */
export function startDiagnosis(text: string): void {
  // A blank text has nothing to diagnose, so it only replaces the content of the text field.
  if (text.trim() === '') return setTypedDiagnosisText(text)
  const startUpdate: StateUpdate = { isDiagnosing: true, inputError: null }
  // At the stage `ask`, the text field shows `text` at once. At later stages, `text` changes only with the
  // result.
  setState(getState().stage === 'ask' ? { ...startUpdate, text } : startUpdate)
  void runTask(async () => {
    const result = await diagnose(text, { symptomId: null })
    return result && buildResultUpdate(result, text)
  })
}

/** Adds the output of another command to the text, and diagnoses both together. */
export function addDiagnosisOutput(output: string): void {
  // A blank output has nothing to diagnose, so it only replaces the content of the text field.
  if (output.trim() === '') return setTypedDiagnosisText(output)
  setState({ isDiagnosing: true, inputError: null })
  void runTask(() => diagnoseTextWithOutput(output))
}

/** Shows the cause with this index, or asks for another output after the last cause. */
export const showCause = (causeIndex: number): void => setState(buildCauseUpdate(causeIndex))

/** Asks for the output that belongs to a symptom. */
export function chooseSymptom(symptomId: string): void {
  cancelDiagnosis()
  setState({
    ...emptyResultState,
    stage: 'more',
    chosenSymptomId: symptomId,
    resultCount: getState().resultCount + 1,
  })
}

/** Returns to the first stage, in which the user pastes a text or chooses a symptom. */
export function returnToInputPage(): void {
  cancelDiagnosis()
  setState({ ...emptyResultState, stage: 'ask' })
}

/** Stores typed text. It is diagnosed only when the user asks for it. */
export function setTypedDiagnosisText(text: string): void {
  const { stage, isDiagnosing } = getState()
  if (isDiagnosing) cancelDiagnosis()
  const textUpdate: StateUpdate = stage === 'ask' ? { text } : { typedOutput: text }
  setState({ ...textUpdate, isDiagnosing: false, inputError: null })
}

/** Stores the names that the user typed, and diagnoses again, because the shown commands contain them. */
export function setEnteredNames(names: EnteredNames): void {
  setState({ enteredNames: { ...getState().enteredNames, ...names } })
  refreshDiagnosis()
}

/** Diagnoses the text again after names or values have changed, and keeps showing the same cause. */
export function refreshDiagnosis(): void {
  const {
    recognisedMessage: message,
    inconclusiveResult,
    text,
    textWithMessage,
    chosenSymptomId: symptomId,
  } = getState()
  if (pendingTask) void runTask(pendingTask)
  else if (message) void runTask(() => refreshMessage(message, textWithMessage, symptomId))
  else if (inconclusiveResult) void runTask(() => refreshInconclusiveResult(text, symptomId))
}

/** Diagnoses what was dropped, or pasted outside the text field. */
export function diagnoseDropped({ files: [file], text }: DroppedContent): void {
  if (file) void diagnoseFile(file)
  else addText(text)
}

/** Diagnoses a file that was dropped or chosen. */
export async function diagnoseFile(file: File): Promise<void> {
  if (file.size > maxFileBytes) return setState({ inputError: 'too-long' })
  cancelDiagnosis()
  setState({ isDiagnosing: true, inputError: null })
  // The browser rejects folders.
  const bytes = await file.arrayBuffer().catch(() => null)
  const text = bytes && decodeFile(new Uint8Array(bytes))?.text
  if (typeof text === 'string' && text.trim() !== '') addText(text)
  else setState({ isDiagnosing: false, inputError: 'no-text' })
}

/** The first text starts a diagnosis; later ones are added to it. */
function addText(text: string): void {
  if (getState().stage === 'ask') startDiagnosis(text)
  else addDiagnosisOutput(text)
}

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

/** Asks the worker for a diagnosis. Null if a newer text has replaced this one. */
async function diagnose(
  text: string,
  { symptomId }: { readonly symptomId: string | null },
): Promise<DiagnosisResult | null> {
  const input = buildDiagnosisInput(text, { symptomId, enteredNames: getState().enteredNames })
  const diagnosis = await diagnosisClient.diagnose(input)
  return diagnosis && toDiagnosisResult(diagnosis)
}

/** Returns the update that shows a result. If the text could not be diagnosed, only the error is set. */
function buildResultUpdate(result: DiagnosisResult, text: string): StateUpdate {
  const resetState: StateUpdate = { ...emptyResultState, text, resultCount: getState().resultCount + 1 }
  if (result.kind === 'found') {
    return {
      ...resetState,
      stage: followsFromOtherFault(result) ? 'more' : 'answer',
      recognisedMessage: result,
      textWithMessage: text,
    }
  }
  if (result.kind === 'healthy') return { ...resetState, stage: 'healthy', healthyResult: result }
  if (result.kind === 'unknown') return { ...resetState, stage: 'more', inconclusiveResult: result }
  return { inputError: result.kind }
}

/**
 * Returns the update that shows the cause with this index. If there is no such cause, or the message only
 * follows from another fault, the update asks for another output.
 */
function buildCauseUpdate(causeIndex: number): StateUpdate {
  const { recognisedMessage: message, resultCount } = getState()
  const causes = message ? getCauses(message) : []
  const canShowCause = message !== null && !followsFromOtherFault(message) && causes[causeIndex] !== undefined
  return {
    stage: canShowCause ? 'answer' : 'more',
    causeIndex: Math.min(causeIndex, causes.length),
    typedOutput: '',
    inputError: null,
    resultCount: resultCount + 1,
  }
}

/** Diagnoses the text together with an added output. */
async function diagnoseTextWithOutput(output: string): Promise<StateUpdate | null> {
  const { text: earlierText, recognisedMessage: oldMessage, chosenSymptomId, causeIndex, stage } = getState()
  const wholeText = earlierText.trim() === '' ? output : `${earlierText}\n${output}`
  const result = await diagnose(wholeText, { symptomId: chosenSymptomId })
  if (!result) return null
  const isTooLongTogether = result.kind === 'too-long' && earlierText !== ''
  if (isTooLongTogether) return { inputError: 'too-long-together' }

  // 1. If the output has changed the result, show the new result.
  const showResult: StateUpdate = { ...buildResultUpdate(result, wholeText), chosenSymptomId }
  const isSameMessage = oldMessage !== null && hasSameFirstCause(result, oldMessage)
  if (!isSameMessage) return showResult

  // 2. If a cause is on screen, the user has added the output to check that cause. So the page stays on it.
  if (stage === 'answer')
    return { ...showResult, causeIndex: findSameCauseIndex(result, oldMessage, causeIndex) }

  // From here on, no cause is on screen: the page has been asking for another output.
  // 3. A result has only one main message, so the old message may hide a new one in the output. Diagnose the
  //    output alone. The page still keeps the whole text, to which later outputs are added.
  const resultOfOutputAlone = await diagnose(output, { symptomId: chosenSymptomId })
  if (!resultOfOutputAlone) return null
  const hasNewMessage =
    resultOfOutputAlone.kind === 'found' && !hasSameFirstCause(resultOfOutputAlone, oldMessage)
  if (hasNewMessage) {
    return { ...buildResultUpdate(resultOfOutputAlone, wholeText), textWithMessage: output, chosenSymptomId }
  }

  // 4. The output has nothing new. Show the next cause if there is one to show, and otherwise ask for another
  //    output again.
  return { ...buildCauseUpdate(causeIndex + 1), text: wholeText }
}

/** Two results with the same first cause count as the same message. */
function hasSameFirstCause(result: DiagnosisResult, message: MessageWithCauses): boolean {
  return result.kind === 'found' && getCauses(result)[0].id === getCauses(message)[0].id
}

/** Returns the index, in a new result, of the cause that was shown before; 0 if it is no longer there. */
function findSameCauseIndex(
  result: DiagnosisResult,
  oldMessage: MessageWithCauses,
  oldCauseIndex: number,
): number {
  if (result.kind !== 'found') return 0
  const causeId = getCauses(oldMessage)[oldCauseIndex]?.id
  const newCauseIndex = getCauses(result).findIndex(({ id }) => id === causeId)
  return Math.max(newCauseIndex, 0)
}

async function refreshMessage(
  oldMessage: MessageWithCauses,
  text: string,
  symptomId: string | null,
): Promise<StateUpdate | null> {
  const result = await diagnose(text, { symptomId })
  if (!result) return null
  if (result.kind !== 'found') return keepShownResult
  const { causeIndex } = getState()
  const hasPassedLastCause = causeIndex >= getCauses(oldMessage).length
  return {
    recognisedMessage: result,
    causeIndex: hasPassedLastCause ? causeIndex : findSameCauseIndex(result, oldMessage, causeIndex),
  }
}

async function refreshInconclusiveResult(
  text: string,
  symptomId: string | null,
): Promise<StateUpdate | null> {
  const result = await diagnose(text, { symptomId })
  if (!result) return null
  return result.kind === 'unknown' ? { inconclusiveResult: result } : keepShownResult
}
