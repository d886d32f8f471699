import { create } from 'zustand'
import type { Path } from '../../../core/index.ts'

// Holds the invalid inputs: texts in form fields that were not written to the values file. The form copies
// them here for code that loads before the form does.

/** What the page tells the user about a field with invalid text. */
export interface InvalidInputReport {
  readonly fieldName: string
  /** The label of the field. */
  readonly title: string
  /** Says what is wrong with the text. */
  readonly message: string
  /** A valid text that the user probably meant: `50Gi` for `50 GB`. */
  readonly suggestion?: string | undefined
  /** The step of the wizard that has the field. */
  readonly stepId: string
  /** Unset if the field does not map to a single setting. */
  readonly path?: Path | undefined
}

interface InvalidInputState {
  /**
   * The invalid inputs that the page reports. A field is reported only once the form has marked it as
   * touched.
   */
  readonly reportedInputs: readonly InvalidInputReport[]
  /**
   * All invalid inputs, reported or not; undefined if there are none. They are saved so that a reload can
   * restore them, and only the form knows their shape.
   */
  readonly allInputsByFieldName?: object | undefined
}

export const useInvalidInputStore = create<InvalidInputState>(() => ({ reportedInputs: [] }))

export function useReportedInvalidInputs(): readonly InvalidInputReport[] {
  return useInvalidInputStore((state) => state.reportedInputs)
}

/** Whether any field has invalid text, even if the page does not report it yet. */
export function hasInvalidInput(): boolean {
  return useInvalidInputStore.getState().allInputsByFieldName !== undefined
}
