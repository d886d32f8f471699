import type { ImportNote, ImportNoteKind } from '../../import/index.ts'
import { t } from '../../i18n/index.ts'
import { formatChartVersion } from '../../core/index.ts'

// An import produces a note for each setting that was unknown, left out, changed or moved. This file groups
// the notes for display.

interface NoteGroup {
  readonly kind: ImportNoteKind
  readonly title: string
  /** A sentence that says what happens to these settings. */
  readonly explanation: string
  readonly notes: readonly ImportNote[]
}

type GroupHeading = Omit<NoteGroup, 'notes'>

/** Groups that need attention come first. */
const listGroupHeadings = (chartMinor: string): readonly GroupHeading[] => [
  {
    kind: 'unknown',
    title: t`Unknown to chart ${formatChartVersion(chartMinor)}`,
    explanation: t`They stay in the values file and are reported as findings.`,
  },
  {
    kind: 'not-included',
    title: t`Referenced but not included`,
    explanation: t`The text only refers to them. Import them as well, or enter them manually.`,
  },
  // These settings are from the format before 0.20, and could not be converted.
  { kind: 'not-converted', title: t`Left out`, explanation: t`The current format has no equivalent.` },
  {
    kind: 'changed',
    title: t`Changed during import`,
    explanation: t`Check that the result is what you want.`,
  },
  {
    kind: 'converted',
    title: t`Converted to the current format`,
    explanation: t`Old paths and their new locations.`,
  },
]

/** Groups import notes by kind and omits empty groups. */
export const groupImportNotes = (notes: readonly ImportNote[], chartMinor: string): readonly NoteGroup[] =>
  listGroupHeadings(chartMinor)
    .map((heading) => ({ ...heading, notes: notes.filter(({ kind }) => kind === heading.kind) }))
    .filter((group) => group.notes.length > 0)
