import type { Json } from '../../../core/index.ts'
import { useInvalidInputStore, type InvalidInputReport } from '../state/invalid-inputs.ts'
import type { SavedInput } from './saved-input.ts'

// Copies the form's invalid inputs to a store, so that other parts of the page can read them without loading
// the form library. The store holds two things:
// - `reportedInputs` are shown in the page's list of "values to correct".
// - `allInputsByFieldName` are saved by the browser tab, so that they survive a reload.

export interface InvalidInput {
  /** What the user has typed. */
  readonly content: SavedInput['content']
  /** The value that the config has kept for the field. */
  readonly valueInConfig: Json | undefined
  /** The entry for the list of values to correct. */
  readonly report: InvalidInputReport
  /** Whether the user may see the error yet. It is false while the user is still typing. */
  readonly isRevealed: boolean
}

/** Replaces the content of the store. `inputs` must be all invalid inputs of the form. */
export function publishInvalidInputs(inputs: readonly InvalidInput[]): void {
  const savedInputsByFieldName = Object.fromEntries(
    inputs.map((input) => [input.report.fieldName, toSavedInput(input)]),
  )
  useInvalidInputStore.setState({
    reportedInputs: listRevealedReports(inputs),
    // Other code takes `undefined` to mean that no field has invalid input.
    allInputsByFieldName: inputs.length > 0 ? savedInputsByFieldName : undefined,
  })
}

function toSavedInput({ content, valueInConfig, report }: InvalidInput): SavedInput {
  const { title, message, suggestion, stepId, path } = report
  return {
    content,
    value: valueInConfig,
    // `reminder` is the stored name of the report.
    reminder: { title, message, suggestion, step: stepId, path: path && [...path] },
  }
}

function listRevealedReports(inputs: readonly InvalidInput[]): readonly InvalidInputReport[] {
  const previousReports = useInvalidInputStore.getState().reportedInputs
  const reports = inputs.filter(({ isRevealed }) => isRevealed).map(({ report }) => report)
  // An unchanged list keeps its identity, so that its components do not render again.
  const isUnchanged = JSON.stringify(reports) === JSON.stringify(previousReports)
  return isUnchanged ? previousReports : reports
}
