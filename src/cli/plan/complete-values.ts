import { diffValues, isLaterRelease, toMinor } from '../../core/index.ts'
import { type ImportedRelease, importFilesAsRelease, type ImportOptions } from '../../import/index.ts'
import { loadChartVersion } from '../input/built-in-charts.ts'
import type { FileWithChart } from '../input/enclosing-chart.ts'

// A side of a plan may include the chart's defaults. Those of the wrong patch release would hide a change of
// images, or invent one.

/** Removes the defaults of `printedBy` instead of those that the import has guessed. */
export async function importAgain(
  files: readonly FileWithChart[],
  side: ImportedRelease,
  printedBy: ImportOptions['printedBy'],
): Promise<ImportedRelease> {
  const result = side.versionOfDefaults ? await importFilesAsRelease(files, { printedBy }) : side
  return result.ok ? result : side
}

/**
 * The new values are an edited copy of the running ones, or come from a release up to the new one. The
 * reading with fewer changes wins.
 */
export async function reduceNewSide(
  files: readonly FileWithChart[],
  newSide: ImportedRelease,
  runningSide: ImportedRelease,
  { runningVersion, newVersion }: Readonly<Record<'runningVersion' | 'newVersion', string | undefined>>,
): Promise<ImportedRelease> {
  const earliest = runningSide.versionOfDefaults ?? runningVersion
  const asCopy = await importAgain(files, newSide, earliest)
  const latest = newVersion ?? earliest
  const asLater = await importAgain(files, newSide, { earliest, latest })
  // Helm rejects such keys, so they must not vanish as defaults.
  if (await addsKeysAfter(asLater.versionOfDefaults, latest)) return asCopy
  const countChanges = ({ values }: ImportedRelease): number => diffValues(runningSide.values, values).length
  return countChanges(asCopy) < countChanges(asLater) ? asCopy : asLater
}

/** Checks whether a release is later than the target, and has defaults for keys that the target lacks. */
async function addsKeysAfter(version: string | undefined, target: string | undefined): Promise<boolean> {
  if (!version || !target || !isLaterRelease(version, target)) return false
  const [before, after] = await Promise.all([loadChartVersion(target), loadChartVersion(version)])
  if (!before || !after) return false
  return diffValues(before.catalog.defaults, after.catalog.defaults).some((key) => key.before === undefined)
}

/** Completes a minor version with the patch release whose defaults the import has removed from the values. */
export const addPatchOfDefaults = (version: string, { versionOfDefaults }: ImportedRelease): string =>
  versionOfDefaults && toMinor(versionOfDefaults) === version ? versionOfDefaults : version
