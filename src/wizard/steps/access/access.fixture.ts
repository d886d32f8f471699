import { apply, type Config } from '../../../core/index.ts'
import { valueAt, withValue } from '../../form/conditions.ts'
import { inputOf } from '../../actions/wander.fixture.ts'
import { fieldsOf } from '../pages.ts'
import { accessStep } from './step.ts'

/** Types into the fields of Access that edit a part of a value, by their titles. Undefined empties a field. */
export const filledIn = (config: Config, texts: Readonly<Record<string, string | undefined>>): Config =>
  Object.entries(texts).reduce((at, [title, text]) => {
    const { view } = inputOf(at)
    const field = fieldsOf(accessStep).find((one) => one.title === title && one.when?.(at, view) !== false)
    if (!field?.lens) throw new Error(`Not shown: ${title}`)
    const value = field.lens.write(valueAt(view.effective, field.path), text)
    return apply(at, { overrides: withValue(at.overrides, field.path, value) })
  }, config)
