import { t } from '../../i18n/index.ts'
import { chartMinorsNewestStableFirst } from '../../core/chart/catalog/catalog.ts'
import { loadCatalog } from '../../core/chart/catalog/load-catalog.ts'
import type { KnownSettingsTree } from '../../core/chart/catalog/lifetimes.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { minimiseOverrides } from '../../core/text/values/coalesce.ts'
import { getAtPath } from '../../core/text/values/tree.ts'
import type { ImportedOverrides, ImportChartHints } from '../reduce-to-overrides.ts'
import type { FoundRelease } from '../found-release.ts'
import { existsInMinor, findKnownSettingNode } from '../versions/minors.ts'
import { createImportFailure, type ImportFailure } from '../result.ts'
import { convertWholeLegacyFile } from './convert-legacy.ts'
import type { LegacyNote } from './draft.ts'
import { listPossibleDistros, findEnabledDistro } from './legacy-format.ts'
import type { LegacyDistro } from '../../core/chart/legacy/row.ts'

/** Converts values for a chart before 0.20 to overrides of a current one. */
export async function convertLegacyRelease(
  release: FoundRelease,
  hints: ImportChartHints,
): Promise<ImportedOverrides | ImportFailure> {
  const possibleDistros = hints.requestedLegacyDistro
    ? [hints.requestedLegacyDistro]
    : listPossibleDistros(release.values, release.chart.name)
  const [distro] = possibleDistros
  const isDistroAmbiguous = distro === undefined || possibleDistros.length > 1
  if (isDistroAmbiguous) return createAmbiguousDistroFailure(possibleDistros)
  const enabledDistro = findEnabledDistro(release.values) ?? distro
  if (enabledDistro !== distro) {
    return createImportFailure(
      'unrecognised',
      t`These values enable ${enabledDistro}, so they cannot be converted for ${distro}.`,
    )
  }
  const targetMinor =
    hints.requestedMinor ?? hints.minorInText ?? findNewestMinorWithDistro(distro, hints.knownSettings)
  const catalog = await loadCatalog(targetMinor)
  if (!catalog) return createImportFailure('unrecognised', t`Chart ${targetMinor} does not exist.`)
  const { values, notes } = convertWholeLegacyFile(release.values, distro, catalog, hints.knownSettings)
  const overrides = minimiseOverrides(catalog.defaults, values)
  const relevantNotes = notes.filter((note) => isNoteRelevant(note, overrides))
  return {
    ok: true,
    values: overrides,
    targetMinor,
    convertedFromDistro: distro,
    notes: relevantNotes.map(({ kind, path, message }) => ({ kind, path, message })),
  }
}

/**
 * A note about a moved setting is irrelevant if the overrides lack its new path, which means that its value
 * equals the chart default.
 */
function isNoteRelevant({ to: newPath }: LegacyNote, overrides: JsonObject): boolean {
  return newPath === undefined || getAtPath(overrides, newPath) !== undefined
}

/**
 * Finds the newest chart minor that supports a distribution, or else the newest of all. eks counts as k8s,
 * from which it differs only in its images.
 */
function findNewestMinorWithDistro(distro: LegacyDistro, knownSettings: KnownSettingsTree): string {
  const distroKey = distro === 'eks' ? 'k8s' : distro
  const distroSetting = findKnownSettingNode(knownSettings, ['controlPlane', 'distro', distroKey])
  const [newestMinor = ''] = chartMinorsNewestStableFirst
  return chartMinorsNewestStableFirst.find((minor) => existsInMinor(distroSetting, minor)) ?? newestMinor
}

function createAmbiguousDistroFailure(possibleDistros: readonly LegacyDistro[]): ImportFailure {
  const message = t`These values are for a chart before 0.20, but do not show which one: ${possibleDistros.join(', ')}.`
  return { ok: false, reason: 'ambiguous', options: possibleDistros, message, line: 1, column: 1 }
}
