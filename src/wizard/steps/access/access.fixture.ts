import { findChartSetting, type Config } from '../../../core/index.ts'
import { acted, inputOf } from '../../actions/wander.fixture.ts'
import { buildFieldEdits } from '../../form/field-value.ts'
import { listStepFields } from '../field-index.ts'
import { accessStep } from './step.ts'

/**
 * Types into the fields of Access that edit a part of a value, by their titles. Undefined empties a field.
 */
export const filledIn = (config: Config, texts: Readonly<Record<string, string | undefined>>): Config =>
  Object.entries(texts).reduce((at, [title, text]) => {
    const { view, catalog } = inputOf(at)
    const field = listStepFields(accessStep).find(
      (entry) => entry.title === title && entry.when?.(at, view) !== false,
    )
    if (!field?.lens) throw new Error(`Not shown: ${title}`)
    const facts = findChartSetting(catalog, field.path.split('.'))
    return facts
      ? acted(at, { type: 'field', edits: (input) => buildFieldEdits(field, facts, input, text) })
      : at
  }, config)
