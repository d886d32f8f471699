import { t } from '../../../../i18n/index.ts'
import { chartMinorsNewestStableFirst, loadCatalog } from '../../../chart/catalog/catalog.ts'
import type { KnownSettingsTree } from '../../../chart/catalog/lifetimes.ts'
import { minimiseOverrides } from '../../../text/values/coalesce.ts'
import { getAtPath } from '../../../text/values/tree.ts'
import type { CurrentValues, ImportChartHints } from '../current-values.ts'
import type { FoundRelease } from '../found-release.ts'
import { existsInMinor, findSettingLifetimes } from '../minors.ts'
import { createImportFailure, type ImportFailure, type LegacyDistro } from '../result.ts'
import { convertLegacyValues } from './convert-legacy.ts'
import type { LegacyNote } from './draft.ts'
import { detectDistro } from './legacy-format.ts'

/** Converts values for a chart before 0.20 to overrides of a current one. */
export async function convertLegacyRelease(
  release: FoundRelease,
  { requestedMinor, minorInText, distro: requestedDistro, tree }: ImportChartHints,
): Promise<CurrentValues | ImportFailure> {
  const possibleDistros = requestedDistro
    ? [requestedDistro]
    : detectDistro(release.values, release.chart.name)
  const [distro] = possibleDistros
  if (distro === undefined || possibleDistros.length > 1) return reportAmbiguousDistro(possibleDistros)
  const target = requestedMinor ?? minorInText ?? findNewestMinorWithDistro(distro, tree)
  const catalog = await loadCatalog(target)
  if (!catalog) return createImportFailure('unrecognised', t`Chart ${target} does not exist.`)
  const { values, notes } = convertLegacyValues(release.values, distro, catalog, tree)
  const overrides = minimiseOverrides(catalog.defaults, values)
  // A note about a moved setting (`to` is its new path) is dropped if the value is the default there.
  const isRelevant = ({ to }: LegacyNote): boolean =>
    to === undefined || getAtPath(overrides, to) !== undefined
  const relevantNotes = notes.filter(isRelevant).map(({ kind, path, message }) => ({ kind, path, message }))
  return {
    ok: true,
    values: overrides,
    targetMinor: target,
    convertedFromDistro: distro,
    notes: relevantNotes,
  }
}

/**
 * Finds the newest chart version that supports a distribution. eks counts as k8s, from which it differs only
 * in its images.
 */
function findNewestMinorWithDistro(distro: LegacyDistro, tree: KnownSettingsTree): string {
  const key = distro === 'eks' ? 'k8s' : distro
  const lifetimes = findSettingLifetimes(tree, ['controlPlane', 'distro', key])
  return (
    chartMinorsNewestStableFirst.find((minor) => existsInMinor(lifetimes, minor)) ??
    chartMinorsNewestStableFirst[0] ??
    ''
  )
}

function reportAmbiguousDistro(options: readonly LegacyDistro[]): ImportFailure {
  const message = t`These values are for a chart before 0.20, but do not show which one: ${options.join(', ')}.`
  return { ok: false, reason: 'ambiguous', options, message, line: 1, column: 1 }
}
