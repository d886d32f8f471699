import type { KnownSettingsTree } from '../../../chart/catalog/lifetimes.ts'
import { isObject, type JsonObject, toListOfOneOrMany } from '../../../text/json.ts'
import type { SourceDocument } from '../../../text/values/documents.ts'
import { type FoundRelease, readNonEmptyText } from '../found-release.ts'
import { findReleasesInObjects } from '../object-releases.ts'
import { type ParsedDocument, readDocuments } from '../read-documents.ts'
import type { ImportFailure, ImportOptions } from '../result.ts'
import { findValuesDocuments } from '../values-file.ts'
import { memoizeRecent } from '../../../text/keep-last.ts'
import { chooseRelease } from '../choose-release.ts'

// Parses a text as YAML once for all import readers, and picks the vCluster release among its Kubernetes
// objects and plain values.

/**
 * The parsed documents of a text, and the releases in them. It inherits the Kubernetes `objects`, the other
 * `maps`, all `parsed` documents and the first syntax error (`failure`).
 */
export interface ParsedYaml extends ReturnType<typeof readDocuments> {
  /** Whether all documents are readable and none is a Kubernetes object. */
  readonly isFile: boolean
  /** The releases in Kubernetes objects, and the failures of those without readable values. */
  readonly objectReleases: readonly (FoundRelease | ImportFailure)[]
  /** The vCluster release among these and the plain values; null if there are no candidates. */
  readonly chosen: FoundRelease | ImportFailure | null
  /** `chosen` if it is plain values, otherwise null. */
  readonly plain: FoundRelease | null
}

const readCached = memoizeRecent(
  (documents: readonly SourceDocument[], otherObjects: readonly JsonObject[]) => {
    const result = readDocuments(documents)
    return { ...result, objectReleases: findReleasesInObjects(result.kubernetesObjects, otherObjects) }
  },
)

export function parseYamlReleases(
  text: string,
  documents: readonly SourceDocument[],
  tree: KnownSettingsTree,
  options: ImportOptions,
): ParsedYaml {
  // `around` has the objects of other files.
  const result = readCached(documents, options.objectsFromOtherFiles ?? [])
  const { kubernetesObjects, plainMaps, firstFailure, objectReleases } = result
  // Helm merges all documents of a values file, also those without a known setting.
  const isFile = kubernetesObjects.length === 0 && firstFailure === null
  const values = findValuesDocuments(text, { documents, maps: plainMaps, isFile }, tree)
  const candidates = [
    ...dropUsedTemplates(
      objectReleases.filter((outcome) => outcome.ok),
      options,
    ),
    ...(values ? [values] : []),
  ]
  const chosen = candidates.length > 0 ? chooseRelease(candidates, tree, options) : null
  return { ...result, isFile, chosen, plain: chosen === values ? values : null }
}

/** A template of vCluster Platform is part of the instances that use it, unless the user asks for it. */
function dropUsedTemplates(
  releases: readonly FoundRelease[],
  { release }: ImportOptions,
): readonly FoundRelease[] {
  // The title of a template is its kind and name.
  const usedObjects = releases.flatMap((candidate) => candidate.valuesSourceObjects ?? [])
  const titles = new Set(
    usedObjects.map(
      (object) =>
        `${readNonEmptyText(object, ['kind']) ?? ''} ${readNonEmptyText(object, ['metadata', 'name']) ?? ''}`,
    ),
  )
  return releases.filter(({ kind, title }) => kind !== 'platform' || title === release || !titles.has(title))
}

/**
 * Checks whether a text is meant as YAML. A sentence with a colon also parses as a map, so one key must have
 * no spaces.
 */
export const looksLikeYaml = (parsed: readonly ParsedDocument[]): boolean =>
  parsed.some(({ value }) =>
    toListOfOneOrMany(value).some(
      (item) => isObject(item) && Object.keys(item).some((key) => !key.includes(' ')),
    ),
  )
