import { t } from '../../i18n/index.ts'
import { loadCatalog } from '../../core/chart/catalog/load-catalog.ts'
import { isObject, type Json, type Path } from '../../core/text/json.ts'
import { formatPath, getAtPath } from '../../core/text/values/tree.ts'
import { isEmptyLegacyValue } from '../legacy/value-types.ts'
import { createCautionNote, type ImportedRelease, type ImportNote } from '../result.ts'

/**
 * Lists the nulls that Helm 4.2 ignores, for a release whose values all come from the values.yaml of a
 * wrapper chart. Source: helm/helm issue 32132.
 */
export async function listIgnoredNullNotes({
  values,
  targetMinor,
}: ImportedRelease): Promise<readonly ImportNote[]> {
  const catalog = await loadCatalog(targetMinor)
  return listRemovedDefaults(values, catalog?.defaults ?? null, []).map((path) => {
    const message = t`Helm 4.2 ignores the null at ${formatPath(path)} in a wrapper chart's own values.yaml, so the chart default applies. Pass that file with -f too, or as a values file of your installer.`
    return { ...createCautionNote(message, path), isAboutIgnoredNull: true }
  })
}

function listRemovedDefaults(value: Json, defaultValue: Json, path: Path): readonly Path[] {
  // The templates treat an empty or disabled default like a missing one.
  if (isEmptyLegacyValue(defaultValue) || (defaultValue === false && path.at(-1) === 'enabled')) return []
  if (value === null) return [path]
  if (!isObject(value)) return []
  return Object.entries(value).flatMap(([key, child]) =>
    listRemovedDefaults(child, getAtPath(defaultValue, [key]) ?? null, [...path, key]),
  )
}
