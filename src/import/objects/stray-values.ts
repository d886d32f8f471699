import { t } from '../../i18n/index.ts'
import type { Json, JsonObject, Path } from '../../core/text/json.ts'
import { formatPath, getAtPath, read } from '../../core/text/values/tree.ts'
import { type ImportNote, createNotIncludedNote } from '../result.ts'

// Detects vCluster values in places where the installer does not read them, so that we can tell the user.

/**
 * A map in an installer's object, and the fields in which it accepts values. For example, the `spec` of a
 * HelmRelease accepts `values` and `valuesFrom`.
 */
export interface MapWithValidFields {
  readonly mapPath: Path
  readonly validFields: readonly string[]
}

/** Matches the top-level settings that only vCluster has. */
const vclusterSettingPattern =
  /^(?:controlPlane|sync|exportKubeConfig|privateNodes|telemetry|policies|networking|experimental|integrations|syncer)$/
/**
 * Matches the names that installers have for their values field, and near misses: `values`, `value`,
 * `helmValues`, `valuesObject`, `valueFiles`.
 */
const valuesFieldPattern = /^(?:helm)?values?(?:object|content|inline|from|files?)?$/i
/** Matches the fields in which some installers nest values or parameters. */
const valuesContainerPattern = /^(?:parameters|helm|helmRelease)$/i

/**
 * Returns notes about values that an installer ignores, because they are indented wrongly or have the field
 * name of another installer.
 * @param correctPath where the values belong
 */
export function noteStrayValues(
  object: JsonObject,
  mapsToCheck: readonly MapWithValidFields[],
  correctPath: Path,
): readonly ImportNote[] {
  const message = t`This field has no effect here, so it is not read. Values belong in ${formatPath(correctPath)}.`
  const notes: ImportNote[] = []
  for (const { mapPath, validFields } of mapsToCheck) {
    for (const [field, content] of Object.entries(read.object(object, mapPath))) {
      const isMisplaced = content !== null && !validFields.includes(field) && isMeantForValues(field)
      if (isMisplaced) notes.push(createNotIncludedNote(message, [...mapPath, field]))
    }
  }
  return notes
}

function isMeantForValues(field: string): boolean {
  return (
    vclusterSettingPattern.test(field) || valuesFieldPattern.test(field) || valuesContainerPattern.test(field)
  )
}

/** Matches a sign of vCluster in a YAML text. */
const vclusterInTextPattern = new RegExp(
  [
    /^[ \t]*(?:controlPlane|exportKubeConfig|toHost|fromHost|backingStore):/.source, // A typical setting.
    /^[ \t]*(?:chart|name): ["']?vcluster["']?$/.source, // The name of the chart.
    /charts\.loft\.sh/.source, // The repository of the chart.
  ].join('|'),
  'm',
)

const typicalSettingPaths: readonly Path[] = [
  ['controlPlane', 'backingStore'],
  ['controlPlane', 'distro'],
  ['controlPlane', 'statefulSet'],
  ['controlPlane', 'coredns'],
  ['controlPlane', 'proxy'],
  ['sync', 'toHost'],
  ['sync', 'fromHost'],
  ['exportKubeConfig'],
]

/** No real file nests settings more deeply. */
const maxSearchDepth = 12

/**
 * Finds the first path below the top level of a document that contains settings of vCluster, as a map or as
 * text. Returns null if there is none.
 */
export function findNestedSettingsPath(value: Json, path: Path = []): Path | null {
  if (typeof value === 'string') {
    const isYamlWithSettings = value.includes('\n') && vclusterInTextPattern.test(value)
    return isYamlWithSettings ? path : null
  }
  if (typeof value !== 'object' || value === null || path.length > maxSearchDepth) return null
  const isNested = path.length > 0
  if (isNested && typicalSettingPaths.some((settingPath) => getAtPath(value, settingPath) !== undefined))
    return path
  for (const [key, child] of Object.entries(value)) {
    const nestedPath = findNestedSettingsPath(child, [...path, key])
    if (nestedPath) return nestedPath
  }
  return null
}
