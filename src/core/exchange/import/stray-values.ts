import { t } from '../../../i18n/index.ts'
import type { Json, JsonObject, Path } from '../../text/json.ts'
import { formatPath, getAtPath, read } from '../../text/values/tree.ts'
import { type ImportNote, createNotIncludedNote } from './result.ts'

// Detects vCluster values in places where the installer does not read them, so that we can tell the user.

/** Top-level settings that only vCluster has. */
const vclusterSettingKey =
  /^(?:controlPlane|sync|exportKubeConfig|privateNodes|telemetry|policies|networking|experimental|integrations|syncer)$/
/** Fields for values in some tool, also with a typo. */
const valuesFieldName =
  /^(?:helm)?values?(?:object|content|inline|from|files?)?$|^(?:parameters|helm|helmRelease)$/i

/**
 * Returns notes about values that a tool ignores, because they are indented wrongly or have the field name of
 * another tool.
 * @param maps the paths of the maps to look in, each with the fields that the tool reads there
 * @param correctPath where the values belong
 */
export function noteStrayValues(
  object: JsonObject,
  maps: readonly (readonly [at: Path, known: readonly string[]])[],
  correctPath: Path,
): readonly ImportNote[] {
  const message = t`This field has no effect here, so it is not read. Values belong in ${formatPath(correctPath)}.`
  return maps.flatMap(([mapPath, expectedFields]) =>
    Object.entries(read.object(object, mapPath))
      .filter(
        ([key, value]) =>
          value !== null &&
          !expectedFields.includes(key) &&
          (vclusterSettingKey.test(key) || valuesFieldName.test(key)),
      )
      .map(([key]) => createNotIncludedNote(message, [...mapPath, key])),
  )
}

/** Deeper than in any real file. */
const maxLevels = 12

/** Matches a typical setting, the chart's name or its repository in a YAML text. */
const settingsInText =
  /^[ \t]*(?:controlPlane|exportKubeConfig|toHost|fromHost|backingStore):|^[ \t]*(?:chart|name): ["']?vcluster["']?$|charts\.loft\.sh/m

/**
 * Finds the first place below the top level of a document that contains settings of vCluster, as a map or as
 * text. Returns null if there is none.
 */
export function findNestedSettingsPath(value: Json, mapPath: Path = []): Path | null {
  if (typeof value === 'string') return value.includes('\n') && settingsInText.test(value) ? mapPath : null
  if (typeof value !== 'object' || value === null || mapPath.length > maxLevels) return null
  const typicalSettings = [
    ['controlPlane', 'backingStore'],
    ['controlPlane', 'distro'],
    ['controlPlane', 'statefulSet'],
    ['controlPlane', 'coredns'],
    ['controlPlane', 'proxy'],
    ['sync', 'toHost'],
    ['sync', 'fromHost'],
    ['exportKubeConfig'],
  ]
  if (mapPath.length > 0 && typicalSettings.some((path) => getAtPath(value, path) !== undefined))
    return mapPath
  for (const [key, item] of Object.entries(value)) {
    const nestedPath = findNestedSettingsPath(item, [...mapPath, key])
    if (nestedPath) return nestedPath
  }
  return null
}
