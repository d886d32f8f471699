import { isSameJson, type Config } from '../../core/index.ts'
import { translate } from '../../i18n/index.ts'
import { applyEditsToConfig } from '../actions/question-input.ts'
import { getDottedValue } from '../form/conditions.ts'
import { buildLensEditsOnOverrides, readLensPart } from '../form/field-value.ts'
import type { FormState } from '../form/step.ts'
import { questions } from '../questions/index.ts'
import { isMet } from '../questions/question.ts'
import { allFieldSets, getEntryElementId } from '../steps/field-index.ts'
import type { SummaryRow } from './row.ts'
import { formatSettingValue, withComponentPrefix } from './settings.ts'

// Lists the lens fields that the user has filled in, for the summary of the config. A lens field edits only a
// part of a setting, such as one flag in a list of arguments.
//
// The summary is built by a "replay", which repeats the user's inputs on a fresh config. `userState` has the
// user's real config, and `replayState` has the config that the replay has reached so far.

interface FilledLensField {
  /** The field's row in the summary, or null if it gets none. */
  readonly row: SummaryRow | null
  /** Returns the config of the replay with the user's value in the field. */
  readonly repeatValue: (replayState: FormState) => Config
}

/** A row, tab or section of a step's form. Its entries are fields, which have a `path`, and questions. */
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
  const fields = fieldSet.entries.filter((entry) => 'path' in entry)
  return fields.map((field) => ({
    field,
    stepId: fieldSet.step,
    question: findQuestionOfField(field.path, fieldSet),
    conditions: [...fieldSet.conditions, field.when],
  }))
})

export function listFilledLensFields(userState: FormState): readonly FilledLensField[] {
  return formFields.flatMap((formField) => readLensField(formField, userState) ?? [])
}

/** Returns null if the field has no lens, has no value, or is hidden. */
function readLensField(
  { stepId, field, question, conditions }: (typeof formFields)[number],
  userState: FormState,
): FilledLensField | null {
  const { lens, path, title } = field
  if (!lens) return null
  const userValue = readLensPart(field, getDottedValue(userState.config.overrides, path), userState)
  if (userValue === undefined) return null
  const isVisible = conditions.every((condition) => isMet(condition, userState))
  if (!isVisible) return null

  const repeatValue = (replayState: FormState): Config => {
    const replayedValue = readLensPart(field, getDottedValue(replayState.config.overrides, path), replayState)
    if (isSameJson(replayedValue, userValue)) return replayState.config
    return applyEditsToConfig(replayState, buildLensEditsOnOverrides(field, replayState, userValue))
  }

  // The row of the question may already show the field's value. For example, the row "Scheduled backups"
  // shows the schedule. That question therefore lists the schedule in `lensPartsWithoutRow`.
  const isShownByQuestion = question?.summary?.lensPartsWithoutRow?.includes(lens.partName)
  if (isShownByQuestion) return { row: null, repeatValue }

  const row = {
    id: getEntryElementId(field),
    stepId,
    title: withComponentPrefix(translate(title), path.split('.')),
    valueText: formatSettingValue(userValue),
    isCode: true,
    // The options of the question decide under which heading the row is listed.
    summaryOptions: question?.summary,
  }
  return { row, repeatValue }
}
