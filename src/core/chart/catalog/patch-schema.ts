import { isLaterPatchOfSameMinor, isChartPackageId } from '../../text/formats/minor.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { memoizePerObject } from '../../text/memoize-per-object.ts'
import { getAtPath, setAtPath, unsetAtPath } from '../../text/values/tree.ts'
import { settingRemovedInPatch } from '../facts/patch-settings.ts'
import type { Catalog } from './catalog.ts'

// We store only the schema of the latest patch version of each chart minor version. This file derives the
// schema of an earlier patch version, so that we reject the same values as Helm.

/** A setting that a patch version has added to the schema. */
interface AddedSetting {
  /** `*` stands for a free key, and `[]` for a list item. */
  readonly path: string
  /** The patch version that added it, for each minor version that did not have it from the start. */
  readonly addedInVersions: readonly string[]
}

const registryPath = 'privateNodes.joinNode.containerd.registry'

/**
 * The settings that a stored schema has, but an earlier patch version lacks. Settings that are newer than the
 * stored schema are not listed here: a lint rule reports them. Source: chart/values.schema.json at every tag
 * of loft-sh/vcluster from v0.20.0 to v0.36.1.
 */
const addedSettings: readonly AddedSetting[] = [
  // These three rows also affect `controlPlane.standalone.joinNode`, which shares their part of the schema.
  { path: `${registryPath}.mirrors.*.overridePath`, addedInVersions: ['0.27.1'] },
  { path: `${registryPath}.mirrors.*.hosts.[].overridePath`, addedInVersions: ['0.27.1'] },
  { path: `${registryPath}.auth`, addedInVersions: ['0.27.1'] },
  { path: 'snapshots.auto.storage.azure', addedInVersions: ['0.33.2'] },
  { path: 'experimental.virtualClusterKubeConfig.clientCAKey', addedInVersions: ['0.33.3', '0.34.1'] },
]

const schemaKeywordsByWildcard: Readonly<Record<string, string>> = {
  '*': 'additionalProperties',
  '[]': 'items',
}

/**
 * Returns the schema of the catalog's exact chart version. If nothing has to change, the result is the same
 * object as `catalog.schema`.
 */
export const getSchemaOfExactVersion = /* @__PURE__ */ memoizePerObject((catalog: Catalog): JsonObject => {
  // A package brings its own schema.
  if (isChartPackageId(catalog.minor)) return catalog.schema
  const schema = omitSettingsAddedLater(catalog)
  return restoreSettingRemovedLater(schema, catalog)
})

/**
 * Finds the patch version after the catalog's own that adds a setting whose last key is `key`, if any does.
 */
export function findPatchVersionAddingKey(catalog: Catalog, key: string): string | undefined {
  const settingsWithKey = addedSettings.filter(({ path }) => path.endsWith(`.${key}`))
  const addingVersions = settingsWithKey.flatMap(({ addedInVersions }) => addedInVersions)
  return findLaterPatchVersion(catalog, addingVersions)
}

function omitSettingsAddedLater(catalog: Catalog): JsonObject {
  let { schema } = catalog
  for (const { path, addedInVersions } of addedSettings) {
    const isAddedLater = findLaterPatchVersion(catalog, addedInVersions) !== undefined
    if (isAddedLater) schema = unsetAtPath(schema, locateDefinition(schema, path))
  }
  return schema
}

/** Patch versions have removed only one setting, which was a boolean. Earlier patches still accept it. */
function restoreSettingRemovedLater(schema: JsonObject, catalog: Catalog): JsonObject {
  const { path, removedInVersions } = settingRemovedInPatch
  const isRemovedLater = findLaterPatchVersion(catalog, removedInVersions) !== undefined
  if (!isRemovedLater) return schema
  return setAtPath(schema, locateDefinition(schema, path), { type: 'boolean' })
}

/** Finds the version in a list that has the catalog's minor version, and a higher patch number. */
function findLaterPatchVersion({ chartVersion }: Catalog, versions: readonly string[]): string | undefined {
  return versions.find((version) => isLaterPatchOfSameMinor(version, chartVersion))
}

/**
 * Returns the path within a schema at which a setting is defined, following references such as `#/$defs/2`.
 */
function locateDefinition(schema: JsonObject, dottedPath: string): Path {
  let schemaPath: Path = []
  for (const segment of dottedPath.split('.')) {
    const reference = getAtPath(schema, [...schemaPath, '$ref'])
    // The reference `#/$defs/2` leads to the path `['$defs', '2']`.
    const parentPath: Path = typeof reference === 'string' ? reference.split('/').slice(1) : schemaPath
    const wildcardKeyword = schemaKeywordsByWildcard[segment]
    schemaPath = wildcardKeyword ? [...parentPath, wildcardKeyword] : [...parentPath, 'properties', segment]
  }
  return schemaPath
}
