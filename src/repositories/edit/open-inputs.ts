import type { ImportedRelease } from '../../import/index.ts'

/** Checks whether the installer may get other values or another chart than its files show. */
export const hasOpenInputs = (release: ImportedRelease): boolean =>
  release.hasValuesFromSecret ||
  release.notes.some(({ mayHideAnySetting }) => mayHideAnySetting) ||
  (release.installer !== null && release.exactChartVersion === null)
