import { t } from '../../../i18n/index.ts'
import { isObject, type Json, type JsonObject, type Path } from '../../text/json.ts'
import { formatPath, getAtPath } from '../../text/values/tree.ts'
import { describeEngineLimit } from '../../text/go/helm-error.ts'

// Turns the error of a chart template into a message that names the user's settings.

const finalFullStopPattern = /[.\s]+$/

/** Returns a message for a template error, and the paths of the overrides that can cause it. */
export function explainTemplateError(
  overrides: JsonObject,
  error: { readonly message: string; readonly path?: Path | undefined },
): { readonly paths: readonly Path[]; readonly message: string } {
  const { path: errorPath = [] } = error
  const engineLimit = describeEngineLimit(error)
  if (engineLimit) return { paths: errorPath.length > 0 ? [errorPath] : [], message: engineLimit }
  const suspectPaths =
    errorPath.length > 0 ? [shortenToNullSection(overrides, errorPath)] : findNullsAndTemplates(overrides)
  return { paths: suspectPaths, message: describeError(overrides, suspectPaths, error.message) }
}

/**
 * If the user set a section above the path to null, returns the path of that section, else the path itself.
 */
function shortenToNullSection(overrides: JsonObject, path: Path): Path {
  for (let depth = 1; depth < path.length; depth++) {
    const sectionPath = path.slice(0, depth)
    if (getAtPath(overrides, sectionPath) === null) return sectionPath
  }
  return path
}

/**
 * Finds the overrides that can make templates fail: null, which removes the chart defaults at its path, and
 * text that is itself a template. For an item of a list, the result has the path of the list.
 */
function findNullsAndTemplates(value: Json, path: Path = []): readonly Path[] {
  const isTemplate = typeof value === 'string' && value.includes('{{')
  if (value === null || isTemplate) return [path]
  if (Array.isArray(value)) {
    const hasSuspectItem = value.some((item) => findNullsAndTemplates(item).length > 0)
    return hasSuspectItem ? [path] : []
  }
  if (!isObject(value)) return []
  return Object.entries(value).flatMap(([key, child]) => findNullsAndTemplates(child, [...path, key]))
}

function describeError(overrides: JsonObject, suspectPaths: readonly Path[], helmMessage: string): string {
  const [firstLine = ''] = helmMessage.split('\n')
  const reason = firstLine.replace(finalFullStopPattern, '')
  const [firstPath] = suspectPaths
  if (!firstPath) return t`Helm cannot render the chart: ${reason}.`
  const settingNames = suspectPaths.map((path) => formatPath(path)).join(', ')
  if (suspectPaths.length > 1) return t`Helm cannot render one of ${settingNames}: ${reason}.`
  if (getAtPath(overrides, firstPath) === null)
    return t`${settingNames} is null, but the chart needs the settings in it.`
  return t`Helm cannot render ${settingNames}: ${reason}.`
}
