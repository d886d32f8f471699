import { isSameJson } from '../../core/index.ts'
import { translate } from '../../i18n/index.ts'
import { type LoadedCharts, buildFormState, applyEditsToConfig } from '../actions/question-input.ts'
import { writeAnswer } from '../actions/choose.ts'
import { updateSetUps } from '../actions/update-set-ups.ts'
import { getDottedValue } from '../form/conditions.ts'
import { writeLensValue } from '../form/field-value.ts'
import type { FormState } from '../form/step.ts'
import { questions } from '../questions/index.ts'
import { allFieldSets, getEntryElementId } from '../steps/field-index.ts'
import { writeStartingPoint } from '../steps/start/write.ts'
import type { SummaryRow } from './row.ts'
import { formatSettingValue, withComponentPrefix } from './settings.ts'
import type { Config } from '../../core/config.ts'

// Finds out how much of a config the wizard's answers explain. It starts again from the starting point (the
// ready-made configuration that the user began with), and gives the same answers. The summary then lists each
// answer that changed something, and separately the settings that are still different.

/** Returns the changed config, or the same object if there is nothing to do. */
type ConfigChange = (input: FormState) => Config

/** An answer or field value of the user, with the changes that reproduce it. */
interface Statement {
  /** Null if another row already shows the value. */
  readonly row: SummaryRow | null
  readonly changes: readonly ConfigChange[]
}

function listAnswerStatements(actualInput: FormState, charts: LoadedCharts): readonly Statement[] {
  const askedQuestions = questions.filter(
    (question) => !question.summary?.isStartingPointQuestion && question.isAsked(actualInput),
  )
  return askedQuestions.map((question) => {
    const { id, step, title, paths, read, describe, summary, texts = [] } = question
    const answer = read(actualInput)
    const visibleTextInputs = texts.filter(
      ({ when }) => when?.(actualInput.config, actualInput.view) !== false,
    )
    const giveAnswer: ConfigChange = (input) =>
      answer === null || read(input) === answer
        ? input.config
        : writeAnswer(input.config, question, answer, charts)
    const setStepFigures: ConfigChange = (input) =>
      applyEditsToConfig(input, summary?.listEditsShownInStepRow?.(actualInput) ?? [])
    const textInputChanges = visibleTextInputs.map((textInput): ConfigChange => (input) => {
      const text = textInput.read(actualInput)
      return text === null || textInput.read(input) === text
        ? input.config
        : applyEditsToConfig(input, textInput.write(input, text))
    })
    return {
      row: {
        id,
        stepId: step,
        title: withComponentPrefix(translate(title), paths.length === 1 ? paths.join().split('.') : []),
        valueText: summary?.formatAnswer?.(actualInput) ?? describe(actualInput),
        summaryOptions: summary,
      },
      changes: [giveAnswer, setStepFigures, ...textInputChanges],
    }
  })
}

/**
 * All fields of the form, each with the summary rules of its question. Entries with a `path` are fields, and
 * those with a `choice` are questions.
 */
const formFields = allFieldSets.flatMap(({ step, entries, conditions }) =>
  entries.flatMap((entry) => {
    if (!('path' in entry)) return []
    // A field belongs to the question beside it, or else to the one that writes its setting.
    const question =
      entries.find((other) => 'questionId' in other) ??
      questions.find((other) => other.step === step && other.paths.includes(entry.path))
    return { step, entry, rules: question?.summary, when: [...conditions, entry.when] }
  }),
)

/**
 * Lists the statements for fields with a "lens", which edit only part of a setting's value, such as one flag
 * or the schedule of the backup job.
 */
const listLensStatements = ({ config, view }: FormState): readonly Statement[] =>
  formFields.flatMap(({ step, entry, rules, when }) => {
    const { lens, path, title } = entry
    const fieldValue = lens?.read(getDottedValue(config.overrides, path))
    if (!lens || fieldValue === undefined || when.some((condition) => condition?.(config, view) === false))
      return []
    const change = (input: FormState): Config => {
      const settingValue = getDottedValue(input.config.overrides, path)
      return isSameJson(lens.read(settingValue), fieldValue)
        ? input.config
        : applyEditsToConfig(input, writeLensValue(entry, input, fieldValue))
    }
    const row = {
      id: getEntryElementId(entry),
      stepId: step,
      title: withComponentPrefix(translate(title), path.split('.')),
      valueText: formatSettingValue(fieldValue),
      isCode: true,
      summaryOptions: rules,
    }
    return { row: rules?.hiddenLensNames?.includes(lens.partName) ? null : row, changes: [change] }
  })

/**
 * Reads the answers of a config, and replays them on its starting point. `result` contains only what `rows`
 * describe, so any difference from the config is a setting that the rows do not explain.
 */
export function replayAnswers(
  actualInput: FormState,
  charts: LoadedCharts,
): { readonly result: FormState; readonly rows: readonly SummaryRow[] } {
  const { config } = actualInput
  const { text, values } = writeStartingPoint(config.start, config)
  let result = buildFormState(
    { ...config, overrides: values, text, start: { ...config.start, text } },
    charts,
  )
  const rows: SummaryRow[] = []
  const statements = [...listAnswerStatements(actualInput, charts), ...listLensStatements(actualInput)]
  for (const { row, changes } of statements) {
    const nextResult = applyChanges(result, changes, charts)
    const hasChangedNothing = nextResult === result
    if (row) rows.push({ ...row, isImplied: hasChangedNothing || isCoveredByStepRow(row) })
    result = nextResult
  }
  return { result, rows }
}

/** Returns the same object if none of the changes has anything to do. */
function applyChanges(
  initialInput: FormState,
  changes: Statement['changes'],
  charts: LoadedCharts,
): FormState {
  let input = initialInput
  for (const change of changes) {
    const config = updateSetUps(input.config, change(input), charts)
    if (config !== input.config) input = buildFormState(config, charts)
  }
  return input
}

/** The first row of a step can include an answer, but not the value of a field, which is shown as code. */
const isCoveredByStepRow = ({ summaryOptions, isCode }: SummaryRow): boolean =>
  summaryOptions?.isShownInStepRow === true && !isCode
