import { isSameJson, type Config } from '../../core/index.ts'
import { translate } from '../../i18n/index.ts'
import { type ActionEnvironment, buildFormState, applyEditsToConfig } from '../actions/question-input.ts'
import { writeAnswer } from '../actions/change-answer.ts'
import { updateSetUps } from '../actions/update-set-ups.ts'
import { getDottedValue } from '../form/conditions.ts'
import { buildExactLensEdits } from '../form/field-value.ts'
import type { ConfigCondition, FormState } from '../form/step.ts'
import { questions } from '../questions/index.ts'
import { allFieldSets, getEntryElementId } from '../steps/field-index.ts'
import { generateStartingPointFile } from '../steps/start/write.ts'
import type { SummaryRow } from './row.ts'
import { formatSettingValue, withComponentPrefix } from './settings.ts'

// Finds out how much of a config the user's answers explain, for the summary of the config.
//
// The "replay" begins with the starting point, and repeats the user's inputs one by one: first the answers to
// the questions, and then the values of the fields with a lens, which edit only a part of a setting. Each
// input becomes a row of the summary. Any setting that still differs from the user's config afterwards is not
// explained by an input.
//
// In the summary, each step of the wizard also has a "step row" that sums it up. A step row may include an
// answer, or numbers such as replica counts.

/**
 * Repeats one input of the user, and returns the resulting config. If there is nothing to change, it returns
 * the same object as `replayState.config`.
 */
type ReplayChange = (replayState: FormState) => Config

/** One question or field to replay: its row in the summary, and the changes that reproduce its value. */
interface ReplayItem {
  /** Null if the input is replayed without getting a row. */
  readonly row: SummaryRow | null
  readonly changes: readonly ReplayChange[]
}

type Question = (typeof questions)[number]
type QuestionTextInput = NonNullable<Question['textInputs']>[number]

/**
 * Replays the user's answers on the starting point. Returns the rows of the summary, and the resulting state,
 * which contains only what those rows describe.
 */
export function replayAnswers(
  userState: FormState,
  environment: ActionEnvironment,
): { readonly result: FormState; readonly rows: readonly SummaryRow[] } {
  let replayState = buildFormState(resetToStartingPoint(userState.config), environment)
  const rows: SummaryRow[] = []
  const items = [...listAnswerItems(userState, environment), ...listLensFieldItems(userState)]
  for (const { row, changes } of items) {
    const nextState = applyChanges(replayState, changes, environment)
    const hasChangedNothing = nextState === replayState
    // An implied row says nothing new. The summary does not list it, but keeps it to compare two configs.
    if (row) rows.push({ ...row, isImplied: hasChangedNothing || row.isImplied === true })
    replayState = nextState
  }
  return { result: replayState, rows }
}

function resetToStartingPoint(config: Config): Config {
  const { text, values } = generateStartingPointFile(config.start, config)
  // The config has the current values file, and also remembers in `start` the file that the starting point
  // wrote. After a reset, the two files are the same.
  return { ...config, overrides: values, text, start: { ...config.start, text } }
}

/** Applies the changes in order. Returns `initialState` itself if they change nothing. */
function applyChanges(
  initialState: FormState,
  changes: readonly ReplayChange[],
  environment: ActionEnvironment,
): FormState {
  let state = initialState
  for (const change of changes) {
    // As in the form, set-ups such as backups adapt to each change.
    const config = updateSetUps(state.config, change(state), environment)
    if (config !== state.config) state = buildFormState(config, environment)
  }
  return state
}

function listAnswerItems(userState: FormState, environment: ActionEnvironment): readonly ReplayItem[] {
  const askedQuestions = questions.filter(
    (question) => !question.summary?.isStartingPointQuestion && question.isAsked(userState),
  )
  return askedQuestions.map((question) => ({
    row: buildAnswerRow(question, userState),
    changes: listAnswerChanges(question, userState, environment),
  }))
}

function buildAnswerRow(question: Question, userState: FormState): SummaryRow {
  const { id, step, title, paths, describe, summary: summaryOptions } = question
  const onlyPath = paths.length === 1 ? paths[0] : undefined
  return {
    id,
    stepId: step,
    title: withComponentPrefix(translate(title), onlyPath?.split('.') ?? []),
    valueText: summaryOptions?.formatAnswer?.(userState) ?? describe(userState),
    summaryOptions,
    // The row says nothing new if the step row shows the answer anyway.
    isImplied: summaryOptions?.isShownInStepRow === true,
  }
}

/**
 * Lists the changes that repeat a question: the answer, the numbers in the step row, and the texts that the
 * user typed beside the question.
 */
function listAnswerChanges(
  question: Question,
  userState: FormState,
  environment: ActionEnvironment,
): readonly ReplayChange[] {
  const { read: readAnswer, summary: summaryOptions, textInputs = [] } = question
  const answer = readAnswer(userState)
  const repeatAnswer: ReplayChange = (replayState) => {
    if (answer === null || readAnswer(replayState) === answer) return replayState.config
    return writeAnswer(replayState.config, question, answer, environment)
  }
  const repeatStepRowNumbers: ReplayChange = (replayState) => {
    const numberEdits = summaryOptions?.listEditsShownInStepRow?.(userState) ?? []
    return applyEditsToConfig(replayState, numberEdits)
  }
  const visibleTextInputs = textInputs.filter(({ when }) => isConditionMet(when, userState))
  const textChanges = visibleTextInputs.map((textInput) => buildTextChange(textInput, userState))
  return [repeatAnswer, repeatStepRowNumbers, ...textChanges]
}

function buildTextChange(textInput: QuestionTextInput, userState: FormState): ReplayChange {
  return (replayState) => {
    const text = textInput.read(userState)
    if (text === null || textInput.read(replayState) === text) return replayState.config
    return applyEditsToConfig(replayState, textInput.write(replayState, text))
  }
}

type FieldSet = (typeof allFieldSets)[number]

/**
 * Returns the question that a field belongs to, if there is one. That is the question in the same field set,
 * or else the question of the same step that writes the field's setting.
 */
function findQuestionOfField(fieldPath: string, fieldSet: FieldSet) {
  const questionInSameSet = fieldSet.entries.find((entry) => 'questionId' in entry)
  return (
    questionInSameSet ??
    questions.find(({ step, paths }) => step === fieldSet.step && paths.includes(fieldPath))
  )
}

/** All fields of the form. */
const formFields = allFieldSets.flatMap((fieldSet) => {
  // An entry of a field set is either a field, which has a path, or a question.
  const fields = fieldSet.entries.filter((entry) => 'path' in entry)
  return fields.map((field) => ({
    field,
    stepId: fieldSet.step,
    question: findQuestionOfField(field.path, fieldSet),
    conditions: [...fieldSet.conditions, field.when],
  }))
})

function listLensFieldItems(userState: FormState): readonly ReplayItem[] {
  return formFields
    .map((formField) => buildLensFieldItem(formField, userState))
    .filter((item) => item !== null)
}

/** Returns null if the field has no lens, has no value, or is hidden. */
function buildLensFieldItem(
  { stepId, field, question, conditions }: (typeof formFields)[number],
  userState: FormState,
): ReplayItem | null {
  const { lens, path, title } = field
  if (!lens) return null
  const fieldValue = lens.read(getDottedValue(userState.config.overrides, path))
  if (fieldValue === undefined) return null
  const isVisible = conditions.every((condition) => isConditionMet(condition, userState))
  if (!isVisible) return null

  const repeatFieldValue: ReplayChange = (replayState) => {
    const replayedValue = lens.read(getDottedValue(replayState.config.overrides, path))
    if (isSameJson(replayedValue, fieldValue)) return replayState.config
    return applyEditsToConfig(replayState, buildExactLensEdits(field, replayState, fieldValue))
  }
  const changes = [repeatFieldValue]

  // Only questions say how the summary shows them, so a field follows its question. For example, the answer
  // about backups includes the schedule, so that question hides the field for the schedule.
  const summaryOptions = question?.summary
  if (summaryOptions?.lensPartsWithoutRow?.includes(lens.partName)) return { row: null, changes }
  const row = {
    id: getEntryElementId(field),
    stepId,
    title: withComponentPrefix(translate(title), path.split('.')),
    valueText: formatSettingValue(fieldValue),
    isCode: true,
    summaryOptions,
  }
  return { row, changes }
}

/** A missing condition counts as met. */
function isConditionMet(condition: ConfigCondition | undefined, { config, view }: FormState): boolean {
  return condition?.(config, view) ?? true
}
