import {
  defaultConfig,
  isObject,
  type Json,
  type JsonObject,
  type Path,
  separatePossibleSecrets,
} from '../../core/index.ts'
import {
  hideUnknownText,
  isUnreadValuePlaceholder,
  redact,
  secretPlaceholder,
} from '../../core/cluster/secrets/index.ts'
import { walkTracedLeaves, type ImportedCluster, toPlainJson } from '../../repositories/index.ts'

// Builds the part of the JSON output of `plan FOLDER` that shows the values of a virtual cluster, and where
// each is set.

type TracedCluster = NonNullable<ImportedCluster['tracedCluster']>

/** For example, `{ 'values.controlPlane.proxy.extraSANs[0]': 'apps/team-a.yaml:12' }`. */
type FileLinesByPath = Record<string, string>

/** The field names are published. */
interface SettingsJson {
  /** The values, without secrets. They are missing if they have unknown text, unless that is asked for. */
  readonly values?: Json
  readonly lines: FileLinesByPath
  /** The range of chart versions, if the repository gives one. */
  readonly versionRange?: Json
  /** The names of the sources of values that cannot be read. */
  readonly missing?: readonly string[]
}

/**
 * Returns the values of a virtual cluster, and the lines that set them. A cluster from an evaluated
 * repository has `tracedCluster`, in which each value knows its file and line. A cluster from a single file
 * does not.
 */
export function toSettingsJson(
  {
    importedRelease,
    tracedCluster,
    file,
  }: Pick<ImportedCluster, 'importedRelease' | 'tracedCluster' | 'file'>,
  includeText: boolean,
): SettingsJson {
  const options = { hasValuesFromSecret: importedRelease.hasValuesFromSecret, includeText }
  if (!tracedCluster) {
    return {
      ...toValuesField(importedRelease.values, options),
      lines: findLinesInSingleFile(importedRelease, file.name),
    }
  }
  const { values, versionRange, unreadableValues } = tracedCluster
  const unreadableSourceNames = unreadableValues.map((source) => source.name)
  return {
    ...toValuesField(toPlainJson(values), options),
    lines: findLinesInRepository(tracedCluster),
    ...(versionRange && { versionRange: versionRange.value }),
    ...(unreadableSourceNames.length > 0 && { missing: unreadableSourceNames }),
  }
}

/** Finds the lines that set the name, the namespace, the chart version and each value. */
function findLinesInRepository(cluster: TracedCluster): FileLinesByPath {
  const formatFileLine = ({ file: fileId, line }: TracedCluster['values']['location']): string =>
    `${cluster.getFile(fileId).name}:${line}`
  const fileLines: FileLinesByPath = {}
  const { name, namespace, version, versionRange } = cluster
  const releaseFields = { name, namespace, version: version ?? versionRange }
  for (const [fieldName, tracedValue] of Object.entries(releaseFields)) {
    if (tracedValue) fileLines[fieldName] = formatFileLine(tracedValue.location)
  }
  for (const [printedPath, tracedValue] of walkTracedLeaves(cluster.values)) {
    // If there are no values, the empty root is the only leaf.
    const isRoot = printedPath === ''
    if (!isRoot) fileLines[`values.${printedPath}`] = formatFileLine(tracedValue.location)
  }
  return fileLines
}

/** Finds the line of each value. Values that are not written in the file literally are left out. */
function findLinesInSingleFile(
  { values, locateValue }: ImportedCluster['importedRelease'],
  fileName: string,
): FileLinesByPath {
  const fileLines: FileLinesByPath = {}
  const addLeafLines = (value: Json, path: Path, printedPath: string): void => {
    const hasChildren = typeof value === 'object' && value !== null && Object.keys(value).length > 0
    if (hasChildren) {
      for (const [key, child] of Object.entries(value as JsonObject)) {
        addLeafLines(child, [...path, key], printedPath + formatPathSegment(value, key))
      }
      return
    }
    // If the value itself is not in the file, this finds its nearest parent, and `foundKeyCount` is then less
    // than the length of the path.
    const location = locateValue(path)
    const isWrittenInFile = path.length > 0 && location?.foundKeyCount === path.length
    if (isWrittenInFile) fileLines[printedPath] = `${location.file ?? fileName}:${location.startLine}`
  }
  addLeafLines(values, [], 'values')
  return fileLines
}

/** Returns `[0]` for an item of a list, and `.key` for a key of a map. A dot in a key is escaped. */
function formatPathSegment(parent: Json, key: string): string {
  if (Array.isArray(parent)) return `[${key}]`
  const escapedKey = key.replaceAll('.', '\\.')
  return `.${escapedKey}`
}

/**
 * Removes the secrets from values. If some values come from a Secret, it also removes all free text, meaning
 * the strings of settings that accept any text, because any of them may be secret.
 */
function toValuesField(
  values: JsonObject,
  {
    hasValuesFromSecret,
    includeText,
  }: { readonly hasValuesFromSecret: boolean; readonly includeText: boolean },
): Pick<SettingsJson, 'values'> {
  const { values: redactedValues } = redact(values)
  const printedValues = hasValuesFromSecret ? (redactFreeText(redactedValues) as JsonObject) : redactedValues
  return includeText || hideUnknownText(printedValues).unknownTexts.length === 0
    ? { values: printedValues }
    : {}
}

function redactFreeText(values: JsonObject): Json {
  // The search for free text takes a whole config, but only the values matter here.
  const { possibleSecrets } = separatePossibleSecrets({ ...defaultConfig, overrides: values })
  const freeTextPathKeys = new Set(possibleSecrets.map(({ path }) => JSON.stringify(path)))
  const redactValue = (value: Json, path: Path): Json => {
    if (typeof value === 'string') {
      // A placeholder such as `${Secret db, key url}` only says where a value is, so it stays.
      const mayBeSecret = freeTextPathKeys.has(JSON.stringify(path)) && !isUnreadValuePlaceholder(value)
      return mayBeSecret ? secretPlaceholder : value
    }
    if (Array.isArray(value))
      return value.map((item: Json, index) => redactValue(item, [...path, String(index)]))
    if (!isObject(value)) return value
    return Object.fromEntries(
      Object.entries(value).map(([key, child]) => [key, redactValue(child, [...path, key])]),
    )
  }
  return redactValue(values, [])
}
