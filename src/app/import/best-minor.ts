import type { ImportedRelease } from '../../core/exchange/import/index.ts'

// Suggests the chart minor version for imported values. `fits` lists the versions that have all of their
// keys, latest first, and `target` is the version that the import chose.

/** Checks whether the import had all values including the defaults, which reveal their chart version. */
function hasCompleteValues({ kind, valuesFileText, notes }: ImportedRelease): boolean {
  const isFromCluster = kind === 'config-secret' || kind === 'config-text' || kind === 'helm-output'
  // A note without a path says that the values as a whole were changed. No text is kept for such values.
  const wasChangedAsWhole = notes.some((note) => note.kind === 'changed' && note.path.length === 0)
  return valuesFileText === null && isFromCluster && wasChangedAsWhole
}

/**
 * A version that the text states comes first. Otherwise, this returns the version on the page if it has every
 * key, or else the latest version that does. If none does, the version on the page is kept, unless the values
 * were converted from the old format for `target`.
 */
export function suggestImportMinor(imported: ImportedRelease, currentMinor: string): string {
  const { declaredChart, compatibleMinors, targetMinor } = imported
  if (declaredChart) return declaredChart.minor
  if (hasCompleteValues(imported)) return targetMinor
  if (compatibleMinors.includes(currentMinor)) return currentMinor
  const wasConverted = imported.convertedFromDistro !== null
  return compatibleMinors[0] ?? (wasConverted ? targetMinor : currentMinor)
}
