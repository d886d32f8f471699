import type { ImportedRelease } from '../../import/index.ts'

/**
 * These inputs are read from a cluster: the config Secret of a virtual cluster, the text in that Secret, and
 * the output of Helm.
 */
const kindsFromCluster: ReadonlySet<ImportedRelease['kind']> = new Set([
  'config-secret',
  'config-text',
  'helm-output',
])

/**
 * Suggests the chart minor with which the page should open imported values. `currentMinor` is the one that
 * the page shows now.
 */
export function suggestImportMinor(imported: ImportedRelease, currentMinor: string): string {
  const { declaredChart, compatibleMinors } = imported
  const minorChosenByImport = imported.targetMinor

  // The imported text names its chart version.
  if (declaredChart) return declaredChart.minor

  // Chart defaults reveal their version, so the import has recognised it.
  if (hadChartDefaults(imported)) return minorChosenByImport

  // A minor is compatible if it accepts every key of the values.
  if (compatibleMinors.includes(currentMinor)) return currentMinor
  const [newestCompatibleMinor] = compatibleMinors
  if (newestCompatibleMinor !== undefined) return newestCompatibleMinor

  // Values in the format before 0.20 were converted for the minor that the import chose.
  const wasConverted = imported.convertedFromDistro !== null
  return wasConverted ? minorChosenByImport : currentMinor
}

/**
 * Checks whether the input had all values, including the chart defaults. The import has no field for this,
 * but leaves two traces when it removes the defaults: it drops the original text, and adds a note that has no
 * path.
 */
function hadChartDefaults({ kind, valuesFileText, notes }: ImportedRelease): boolean {
  const wasTextDropped = valuesFileText === null
  const hasNoteAboutAllValues = notes.some((note) => note.kind === 'changed' && note.path.length === 0)
  return kindsFromCluster.has(kind) && wasTextDropped && hasNoteAboutAllValues
}
