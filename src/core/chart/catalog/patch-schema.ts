import { isLaterPatch } from '../../text/formats/minor.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { memoizePerObject } from '../../text/once-for.ts'
import { getAtPath, setAtPath, unsetAtPath } from '../../text/values/tree.ts'
import { removedInPatch } from '../facts/patch-settings.ts'
import type { Catalog } from './catalog.ts'

// We store only the schema of each minor version's latest patch release. This file derives that of an earlier
// one, so that we reject the same values as Helm.

/** A setting that patch releases added to the schema. */
interface AddedSetting {
  /** `*` stands for a free key, and `[]` for a list item. */
  readonly path: string
  /** The first release with it, for each minor version that got it in a patch release. */
  readonly since: readonly string[]
}

/** `controlPlane.standalone.joinNode` shares this part of the schema, and so changes with it. */
const registry = 'privateNodes.joinNode.containerd.registry'

/**
 * Source: chart/values.schema.json at every tag of loft-sh/vcluster from v0.20.0 to v0.36.1. For releases
 * whose chart we have not seen, a rule reports the `patchSettings` instead.
 */
const addedSettings: readonly AddedSetting[] = [
  { path: `${registry}.mirrors.*.overridePath`, since: ['0.27.1'] },
  { path: `${registry}.mirrors.*.hosts.[].overridePath`, since: ['0.27.1'] },
  { path: `${registry}.auth`, since: ['0.27.1'] },
  { path: 'snapshots.auto.storage.azure', since: ['0.33.2'] },
  { path: 'experimental.virtualClusterKubeConfig.clientCAKey', since: ['0.33.3', '0.34.1'] },
]

const wildcardKeywords: Readonly<Record<string, string>> = { '*': 'additionalProperties', '[]': 'items' }

/** Finds the place in a schema that defines a setting, following references such as `#/$defs/2`. */
function locateDefinition(schema: JsonObject, dottedPath: string): Path {
  return dottedPath.split('.').reduce<Path>((place, segment) => {
    const reference = getAtPath(schema, [...place, '$ref'])
    const parent = typeof reference === 'string' ? reference.split('/').slice(1) : place
    const keyword = wildcardKeywords[segment]
    return keyword ? [...parent, keyword] : [...parent, 'properties', segment]
  }, [])
}

/** Finds the release in a list that is a later patch release than the catalog's. */
const findLaterPatch = ({ chartVersion }: Catalog, releases: readonly string[]): string | undefined =>
  releases.find((release) => isLaterPatch(release, chartVersion))

/** Finds the later patch release that adds a setting whose last key is `key`, if there is one. */
export const findReleaseAddingKey = (catalog: Catalog, key: string): string | undefined =>
  findLaterPatch(
    catalog,
    addedSettings.filter(({ path }) => path.endsWith(`.${key}`)).flatMap(({ since }) => since),
  )

/** Returns the schema of the catalog's exact release. It is the stored object if the two do not differ. */
export const getReleaseSchema = /* @__PURE__ */ memoizePerObject((catalog: Catalog): JsonObject => {
  if (catalog.userChart) return catalog.schema
  const schema = addedSettings
    .filter(({ since }) => findLaterPatch(catalog, since))
    .reduce((rest, { path }) => unsetAtPath(rest, locateDefinition(rest, path)), catalog.schema)
  return findLaterPatch(catalog, removedInPatch.releases)
    ? setAtPath(schema, locateDefinition(schema, removedInPatch.path), { type: 'boolean' })
    : schema
})
