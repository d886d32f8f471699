import { compareMinors } from '../../text/formats/minor.ts'
import { formatPath } from '../../text/values/tree.ts'
import type { ImportResult } from './result.ts'

/** An import result in the form of `cases/expected.json`: without messages, whose wording may change. */
export function summary(result: ImportResult): object {
  if (!result.ok) {
    const { reason, line, column } = result
    return { reason, line, column, ...('options' in result && { options: result.options }) }
  }
  const {
    kind,
    values,
    valuesFileText,
    declaredChart,
    targetMinor,
    compatibleMinors,
    release,
    convertedFromDistro,
    notes,
  } = result
  const byAge = compatibleMinors.toSorted(compareMinors)
  return {
    kind,
    values,
    text: valuesFileText,
    chart: declaredChart?.minor ?? null,
    target: targetMinor,
    fits: compatibleMinors.length === 0 ? null : `${byAge.at(0)} to ${byAge.at(-1)}`,
    release,
    converted: convertedFromDistro,
    notes: notes.map((note) => `${note.kind} ${formatPath(note.path)}`.trim()),
  }
}
