import { isSameJson, type Config } from '../../core/index.ts'
import { translate } from '../../i18n/index.ts'
import { type ActionEnvironment, buildFormState, applyEditsToConfig } from '../actions/question-input.ts'
import { writeAnswer } from '../actions/change-answer.ts'
import { updateSetUps } from '../actions/update-set-ups.ts'
import { getDottedValue } from '../form/conditions.ts'
import { buildLensOverrideEdits } from '../form/field-value.ts'
import type { ConfigCondition, FormState } from '../form/step.ts'
import { questions } from '../questions/index.ts'
import { allFieldSets, getEntryElementId } from '../steps/field-index.ts'
import { generateStartingPointFile } from '../steps/start/write.ts'
import type { SummaryRow } from './row.ts'
import { formatSettingValue, withComponentPrefix } from './settings.ts'

// Finds out how much of a config the wizard's answers explain. It starts again from the starting point (the
// ready-made configuration that the user began with), and gives the same answers. The summary then lists each
// answer that changed something, and separately the settings that are still different.

/**
 * Repeats one input of the user in the state of the replay, and returns the resulting config. If that state
 * already has the input, the result is `replayState.config` itself, so `===` tells whether anything changed.
 */
type ReplayChange = (replayState: FormState) => Config

/** An answer or field value of the user, with the changes that reproduce it. */
interface ReplayAction {
  /** Null if another row already shows the value. */
  readonly row: SummaryRow | null
  readonly changes: readonly ReplayChange[]
}

type Question = (typeof questions)[number]
type QuestionTextInput = NonNullable<Question['textInputs']>[number]

/** All fields of the form, each with the summary options of its question. */
const formFields = allFieldSets.flatMap(({ step: stepId, entries, conditions }) => {
  const fields = entries.filter((entry) => 'path' in entry)
  const adjacentQuestion = entries.find((entry) => 'questionId' in entry)
  return fields.map((field) => {
    // A field belongs to the question beside it, or else to the question that writes its setting.
    const question =
      adjacentQuestion ?? questions.find(({ step, paths }) => step === stepId && paths.includes(field.path))
    return { stepId, field, summaryOptions: question?.summary, conditions: [...conditions, field.when] }
  })
})

/**
 * Reads the user's answers, and replays them on the starting point. `result` contains only what `rows`
 * describe, so any difference from the user's config is a setting that the rows do not explain.
 */
export function replayAnswers(
  userState: FormState,
  charts: ActionEnvironment,
): { readonly result: FormState; readonly rows: readonly SummaryRow[] } {
  let replayState = buildFormState(resetToStartingPoint(userState.config), charts)
  const rows: SummaryRow[] = []
  const actions = [...listAnswerActions(userState, charts), ...listLensActions(userState)]
  for (const { row, changes } of actions) {
    const nextState = applyChanges(replayState, changes, charts)
    const hasChangedNothing = nextState === replayState
    // The summary hides an implied row, which only repeats the starting point or another row.
    if (row) rows.push({ ...row, isImplied: hasChangedNothing || isRepeatOfStepRow(row) })
    replayState = nextState
  }
  return { result: replayState, rows }
}

function resetToStartingPoint(config: Config): Config {
  const { text, values } = generateStartingPointFile(config.start, config)
  // A starting point remembers the file that it produced, which is also the current file here.
  const start = { ...config.start, text }
  return { ...config, overrides: values, text, start }
}

/** Returns the same object if none of the changes has anything to do. */
function applyChanges(
  initialState: FormState,
  changes: readonly ReplayChange[],
  charts: ActionEnvironment,
): FormState {
  let state = initialState
  for (const change of changes) {
    const config = updateSetUps(state.config, change(state), charts)
    if (config !== state.config) state = buildFormState(config, charts)
  }
  return state
}

/**
 * In the summary, each wizard step starts with a "step row" that sums it up. That row can include the answer
 * to a question, but not the value of a field.
 */
function isRepeatOfStepRow({ summaryOptions, isCode }: SummaryRow): boolean {
  // Only the rows of fields show their value as code.
  const isFieldRow = isCode === true
  return summaryOptions?.isShownInStepRow === true && !isFieldRow
}

function listAnswerActions(userState: FormState, charts: ActionEnvironment): readonly ReplayAction[] {
  const askedQuestions = questions.filter(
    (question) => !question.summary?.isStartingPointQuestion && question.isAsked(userState),
  )
  return askedQuestions.map((question) => ({
    row: buildAnswerRow(question, userState),
    changes: listAnswerChanges(question, userState, charts),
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
  }
}

/**
 * Lists the changes that repeat the user's answer, the numbers that the step row shows (such as replica
 * counts), and the texts that the user typed beside the question.
 */
function listAnswerChanges(
  question: Question,
  userState: FormState,
  charts: ActionEnvironment,
): readonly ReplayChange[] {
  const { read: readAnswer, summary: summaryOptions, textInputs = [] } = question
  const answer = readAnswer(userState)
  const repeatAnswer: ReplayChange = (replayState) => {
    if (answer === null || readAnswer(replayState) === answer) return replayState.config
    return writeAnswer(replayState.config, question, answer, charts)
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

/**
 * Lists the actions for fields with a "lens", which edit only part of a setting's value, such as one flag or
 * the schedule of the backup job.
 */
function listLensActions(userState: FormState): readonly ReplayAction[] {
  return formFields
    .map((formField) => buildLensAction(formField, userState))
    .filter((action) => action !== null)
}

/** Returns null if the field has no lens, has no value, or is hidden. */
function buildLensAction(
  { stepId, field, summaryOptions, conditions }: (typeof formFields)[number],
  userState: FormState,
): ReplayAction | null {
  const { lens, path, title } = field
  if (!lens) return null
  const fieldValue = lens.read(getDottedValue(userState.config.overrides, path))
  if (fieldValue === undefined) return null
  const isVisible = conditions.every((condition) => isConditionMet(condition, userState))
  if (!isVisible) return null

  const repeatFieldValue: ReplayChange = (replayState) => {
    const replayedValue = lens.read(getDottedValue(replayState.config.overrides, path))
    if (isSameJson(replayedValue, fieldValue)) return replayState.config
    return applyEditsToConfig(replayState, buildLensOverrideEdits(field, replayState, fieldValue))
  }
  const row = {
    id: getEntryElementId(field),
    stepId,
    title: withComponentPrefix(translate(title), path.split('.')),
    valueText: formatSettingValue(fieldValue),
    isCode: true,
    summaryOptions,
  }
  const isShownInAnotherRow = summaryOptions?.hiddenLensNames?.includes(lens.partName)
  return { row: isShownInAnotherRow ? null : row, changes: [repeatFieldValue] }
}

/** A missing condition counts as met. */
function isConditionMet(condition: ConfigCondition | undefined, { config, view }: FormState): boolean {
  return condition?.(config, view) ?? true
}
