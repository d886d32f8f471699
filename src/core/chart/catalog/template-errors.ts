import { t } from '../../../i18n/index.ts'
import { isObject, type Json, type JsonObject, type Path } from '../../text/json.ts'
import { formatPath, getAtPath } from '../../text/values/tree.ts'

// Turns the error of a chart template into a message that names the user's settings.

/**
 * Finds overrides that can make templates fail: null for a section with defaults, and text that is itself a
 * template.
 */
function findSuspectPaths(value: Json, path: Path = []): readonly Path[] {
  if (value === null || (typeof value === 'string' && value.includes('{{'))) return [path]
  if (Array.isArray(value)) return value.some((item) => findSuspectPaths(item).length > 0) ? [path] : []
  if (!isObject(value)) return []
  return Object.entries(value).flatMap(([key, child]) => findSuspectPaths(child, [...path, key]))
}

/**
 * If the error has a path, blames that setting, or the section above it that the user set to null. Otherwise
 * lists all suspects.
 */
function findPossibleCauses(overrides: JsonObject, path: Path | undefined): readonly Path[] {
  if (path === undefined || path.length === 0) return findSuspectPaths(overrides)
  const nullIndex = path.findIndex((_, index) => getAtPath(overrides, path.slice(0, index + 1)) === null)
  return [nullIndex < 0 ? path : path.slice(0, nullIndex + 1)]
}

/** Returns a message for a template error, and the paths of the overrides that can cause it. */
export function explainTemplateError(
  overrides: JsonObject,
  error: { readonly message: string; readonly path?: Path | undefined },
): { readonly paths: readonly Path[]; readonly message: string } {
  const paths = findPossibleCauses(overrides, error.path)
  const [path] = paths
  // The first line of the error, without its full stop.
  const reason = (error.message.split('\n')[0] ?? '').replace(/[.\s]+$/, '')
  if (!path) return { paths, message: t`Helm cannot render the chart: ${reason}.` }
  const names = paths.map((suspectPath) => formatPath(suspectPath)).join(', ')
  if (paths.length > 1) return { paths, message: t`Helm cannot render one of ${names}: ${reason}.` }
  return getAtPath(overrides, path) === null
    ? { paths, message: t`${names} is null, but the chart needs the settings in it.` }
    : { paths, message: t`Helm cannot render ${names}: ${reason}.` }
}
