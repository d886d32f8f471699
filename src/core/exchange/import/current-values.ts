import { t } from '../../../i18n/index.ts'
import { finalsFirst, loadCatalog } from '../../chart/catalog/catalog.ts'
import type { Lifetimes } from '../../chart/catalog/lifetimes.ts'
import { isObject, type Json, type JsonObject } from '../../text/json.ts'
import { minimise } from '../../text/values/coalesce.ts'
import { diff, get, put } from '../../text/values/tree.ts'
import type { FoundRelease } from './found-release.ts'
import { fittingMinors, newestFitting } from './minors.ts'
import { type ImportedRelease, type LegacyDistro, noteChanged, noteOpen } from './result.ts'

/** What is known about the chart that the values are imported for. */
export interface WantedChart {
  /** The minor version requested by the caller, and the one in the text. */
  readonly asked: string | null
  readonly named: string | null
  readonly distro: LegacyDistro | undefined
  readonly tree: Lifetimes
}

/** Overrides in the current format. */
export type CurrentValues = Pick<ImportedRelease, 'ok' | 'values' | 'target' | 'converted' | 'notes'>

/** No chart renders without these sections, which Helm prints near the start and the end of all values. */
const required = [
  ['controlPlane', 'advanced'],
  ['sync', 'toHost'],
]

/** The overrides in values that have the current format. */
export async function currentValues(
  { values, hasDefaults }: FoundRelease,
  { asked, named, tree }: WantedChart,
): Promise<CurrentValues> {
  if (!hasDefaults) {
    const target = asked ?? named ?? newestFitting(values, tree)
    return { ok: true, values, target, converted: null, notes: [] }
  }
  if (required.some((path) => get(values, path) === undefined)) {
    const minor = named ?? newestFitting(values, tree)
    const defaults = (await loadCatalog(minor))?.defaults ?? {}
    const message = t`These values are incomplete: a part was cut off. The defaults of chart ${minor} are used for it.`
    const notes = [noteOpen(message)]
    return { ok: true, values: minimise(defaults, values), target: asked ?? minor, converted: null, notes }
  }
  const { minor, overrides } = await withoutDefaults(values, named, fittingMinors(values, tree))
  const message =
    named === null
      ? t`These values include the defaults. They are closest to the defaults of chart ${minor}, so only the differences from them are kept.`
      : t`These values include the defaults. Only the differences from the defaults of chart ${minor} are kept.`
  return {
    ok: true,
    values: overrides,
    target: asked ?? minor,
    converted: null,
    notes: [noteChanged(message)],
  }
}

interface Overrides {
  readonly minor: string
  readonly overrides: JsonObject
}

/**
 * Converts full values to overrides of their chart's minor version. If that is unknown, uses the version of `fits` (else of all) with the
 * fewest differences, and the newest of equals.
 */
async function withoutDefaults(
  whole: JsonObject,
  minor: string | null,
  fits: readonly string[],
): Promise<Overrides> {
  const candidates = minor !== null ? [minor] : fits.length > 0 ? fits : finalsFirst
  const catalogs = await Promise.all(candidates.map(loadCatalog))
  let best: Overrides | null = null
  let least = Infinity
  for (const catalog of catalogs) {
    const apart = catalog ? diff(catalog.defaults, whole).length : Infinity
    if (!catalog || apart >= least) continue
    least = apart
    best = { minor: catalog.minor, overrides: minimise(catalog.defaults, withNulls(catalog.defaults, whole)) }
  }
  return best ?? { minor: finalsFirst[0] ?? '', overrides: whole }
}

/** The full values with a null for each default that they lack. */
function withNulls(defaults: JsonObject, whole: JsonObject): JsonObject {
  const full: Record<string, Json> = {}
  for (const [key, value] of Object.entries(whole)) {
    const defaultValue = get(defaults, [key])
    // A null that is the default itself is not an override.
    if (value === null && defaultValue === null) continue
    put(full, key, isObject(value) && isObject(defaultValue) ? withNulls(defaultValue, value) : value)
  }
  for (const [key, defaultValue] of Object.entries(defaults))
    if (defaultValue !== null && !Object.hasOwn(whole, key)) put(full, key, null)
  return full
}
