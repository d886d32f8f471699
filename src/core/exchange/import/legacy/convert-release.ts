import { t } from '../../../../i18n/index.ts'
import { finalsFirst, loadCatalog } from '../../../chart/catalog/catalog.ts'
import type { Lifetimes } from '../../../chart/catalog/lifetimes.ts'
import { minimise } from '../../../text/values/coalesce.ts'
import { get } from '../../../text/values/tree.ts'
import type { CurrentValues, WantedChart } from '../current-values.ts'
import type { FoundRelease } from '../found-release.ts'
import { isAlive, lifetimesAt } from '../minors.ts'
import { fail, type ImportFailure, type LegacyDistro } from '../result.ts'
import { convertLegacy, type LegacyNote } from './convert-legacy.ts'
import { detectDistro } from './legacy-format.ts'

/** Converts values for a chart before 0.20 to overrides of a current one. */
export async function convertRelease(
  found: FoundRelease,
  { asked, named, distro: reported, tree }: WantedChart,
): Promise<CurrentValues | ImportFailure> {
  const [distro, ...others] = reported ? [reported] : detectDistro(found.values, found.chart.name)
  if (distro === undefined || others.length > 0) return ambiguous([...(distro ? [distro] : []), ...others])
  const target = asked ?? named ?? lastWith(distro, tree)
  const catalog = await loadCatalog(target)
  if (!catalog) return fail('unrecognised', t`Chart ${target} does not exist.`)
  const { values, notes } = convertLegacy(found.values, distro, catalog, tree)
  const least = minimise(catalog.defaults, values)
  const isRelevant = ({ to }: LegacyNote): boolean => to === undefined || get(least, to) !== undefined
  const relevantNotes = notes.filter(isRelevant).map(({ kind, path, message }) => ({ kind, path, message }))
  return { ok: true, values: least, target, converted: distro, notes: relevantNotes }
}

/** The newest chart with a distribution; eks is k8s with other images. */
function lastWith(distro: LegacyDistro, tree: Lifetimes): string {
  const key = distro === 'eks' ? 'k8s' : distro
  const life = lifetimesAt(tree, ['controlPlane', 'distro', key])
  return finalsFirst.find((minor) => isAlive(life, minor)) ?? finalsFirst[0] ?? ''
}

function ambiguous(options: readonly LegacyDistro[]): ImportFailure {
  const message = t`These values are for a chart before 0.20, but do not show which one: ${options.join(', ')}.`
  return { ok: false, reason: 'ambiguous', options, message, line: 1, column: 1 }
}
