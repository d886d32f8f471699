import { t } from '../../../i18n/index.ts'
import { isObject, type Json, type Path } from '../../text/json.ts'
import { formatPath, getAtPath, isPathPrefix } from '../../text/values/tree.ts'
import type { Catalog } from './catalog.ts'
import { listSchemaKeys, supportsSetting } from './fields.ts'

// The form and the rules are written for the built-in charts. A later release may move or remove settings.

/** Lists the topmost settings of a built-in chart that a later chart lacks, or has no default for. */
export function listMissingPaths(builtIn: Catalog, later: Catalog, parentPath: Path = []): readonly Path[] {
  return listSchemaKeys(builtIn, parentPath).flatMap((key) => {
    const path = [...parentPath, key]
    if (!supportsSetting(builtIn, path)) return []
    // A rule would read a missing number as 0.
    const hasLostDefault =
      hasContent(getAtPath(builtIn.defaults, path)) && getAtPath(later.defaults, path) === undefined
    return hasLostDefault || !supportsSetting(later, path) ? [path] : listMissingPaths(builtIn, later, path)
  })
}

function hasContent(value: Json | undefined): boolean {
  if (isObject(value)) return Object.values(value).some(hasContent)
  return Array.isArray(value) ? value.length > 0 : Boolean(value)
}

export const isInMissingPath = ({ missingPaths = [] }: Catalog, path: Path): boolean =>
  missingPaths.some((missingPath) => isPathPrefix(missingPath, path))

/** Says why the control for a setting is disabled. Returns null if it is not. */
export function explainMissingSetting(catalog: Catalog, path: Path): string | null {
  if (!isInMissingPath(catalog, path) || supportsSetting(catalog, path)) return null
  const depth = path.findIndex((_, index) => !supportsSetting(catalog, path.slice(0, index + 1))) + 1
  return t`Chart ${catalog.chartVersion} no longer has ${formatPath(path.slice(0, depth))}.`
}
