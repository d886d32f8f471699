import { createContext } from 'react'

// The React context with which a table or a row of the form tells the fields inside it how they are laid out.

/** The place of a field in a table, or side by side with other fields. */
export interface FieldCell {
  readonly rowTitle: string
  /** The element below the row in which the field shows its errors and findings. */
  readonly elementBelowRow: HTMLElement | null
  /** The line below a table, for the help of the field that had the focus last. */
  readonly elementBelowTable?: HTMLElement | null
  /** Set if the field stands beside others outside a table. It then shows its own title. */
  readonly isInline?: true
}

interface FieldLayout {
  /** The field's place in a table or beside other fields. Null if the field has a row of its own. */
  readonly tableCell: FieldCell | null
  /** Shown after the field's help. */
  readonly note: string | null
}

export const FieldLayoutContext = createContext<FieldLayout>({ tableCell: null, note: null })
