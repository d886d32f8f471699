import { reportLoadFailure } from '../base/loading/load-failure.ts'
import { hasInvalidInput } from '../base/state/invalid-inputs.ts'

/**
 * Call this after a copy or download. It warns if a form field has invalid text, which is therefore missing
 * from the file. The warning is imported lazily, because it needs the form code.
 */
export function warnIfExportOmitsInputs(): void {
  if (!hasInvalidInput()) return
  import('./invalid-input-warning.ts').then(
    ({ showInvalidInputWarning }) => showInvalidInputWarning(),
    reportLoadFailure,
  )
}
