import type { JsonObject } from '../../text/json.ts'
import { diffValues, unsetAtPath } from '../../text/values/tree.ts'
import { supportsSetting } from '../catalog/fields.ts'
import { getLoadedListedCatalog } from './load-listed.ts'

/**
 * Starting points, questions and fixes are written for the built-in charts, so they may write a setting that
 * a listed release no longer has. This takes such settings out again, if that release is loaded.
 * @param ownValues what the user had before, which stays so that it gets a finding
 */
export function omitRemovedSettings(
  values: JsonObject,
  chartId: string,
  ownValues: JsonObject = {},
): JsonObject {
  const catalog = getLoadedListedCatalog(chartId)
  if (!catalog) return values
  return diffValues(ownValues, values)
    .filter(({ path, before }) => before === undefined && !supportsSetting(catalog, path))
    .reduce((remaining, { path }) => unsetAtPath(remaining, path), values)
}
