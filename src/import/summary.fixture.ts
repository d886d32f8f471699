import { defaultConfig } from '../core/config.ts'
import { compareMinors, isMinorAtLeast } from '../core/text/formats/minor.ts'
import { formatPath } from '../core/text/values/tree.ts'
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
  // The expected ranges end at the tests' fixed default chart.
  const byAge = compatibleMinors
    .filter((minor) => isMinorAtLeast(defaultConfig.chart, minor))
    .toSorted(compareMinors)
  return {
    kind,
    values,
    text: valuesFileText,
    chart: declaredChart?.minor ?? null,
    target: targetMinor,
    fits: byAge.length === 0 ? null : `${byAge.at(0)} to ${byAge.at(-1)}`,
    release,
    converted: convertedFromDistro,
    notes: notes.map((note) => `${note.kind} ${formatPath(note.path)}`.trim()),
  }
}
