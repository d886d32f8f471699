import type { KnownSettingsTree } from '../../../chart/catalog/lifetimes.ts'
import { isObject, type Json, type JsonObject, toListOfOneOrMany } from '../../../text/json.ts'
import type { SourceDocument } from '../../../text/values/documents.ts'
import { type FoundRelease, readNonEmptyText } from '../found-release.ts'
import { findReleasesInObjects } from '../object-releases.ts'
import { type ParsedDocument, readDocuments } from '../read-documents.ts'
import type { ImportFailure, ImportOptions } from '../result.ts'
import { mergeVclusterMapsIntoRelease } from '../values-file.ts'
import { memoizeRecent } from '../../../text/memoize-recent.ts'
import { chooseRelease } from '../choose-release.ts'

// Finds the releases in a YAML text, and selects the vCluster release. All import readers share the result.
//
// A release can come from a Kubernetes object, such as a HelmRelease, or from "plain values". Plain values
// are maps with vCluster settings that are not inside a Kubernetes object, as in a values file.

/**
 * The maps in the YAML documents of a text, and the first syntax error. The maps are sorted into
 * `kubernetesObjects` and all others, the `plainMaps`.
 */
type DocumentContents = ReturnType<typeof readDocuments>

/** The content of a YAML text, and the releases in it. */
export interface ParsedYaml extends DocumentContents {
  /** Whether all documents are readable and none is a Kubernetes object. */
  readonly canBeValuesFile: boolean
  /** The releases in Kubernetes objects, and a failure for each object whose values cannot be read. */
  readonly releasesInObjects: readonly (FoundRelease | ImportFailure)[]
  /**
   * The selected release. It is null if the text has no release, and a failure if none of its releases can be
   * selected.
   */
  readonly selectedRelease: FoundRelease | ImportFailure | null
  /** The selected release if it comes from plain values; otherwise null. */
  readonly selectedPlainValuesRelease: FoundRelease | null
}

const readDocumentsCached = memoizeRecent(
  (documents: readonly SourceDocument[], objectsFromOtherFiles: readonly JsonObject[]) => {
    const contents = readDocuments(documents)
    return {
      contents,
      releasesInObjects: findReleasesInObjects(contents.kubernetesObjects, objectsFromOtherFiles),
    }
  },
)

/**
 * Finds the releases in a YAML text, and selects the one for vCluster.
 * @param documents the YAML documents into which `text` was split
 */
export function parseYamlReleases(
  text: string,
  documents: readonly SourceDocument[],
  knownSettings: KnownSettingsTree,
  options: ImportOptions,
): ParsedYaml {
  const { contents, releasesInObjects } = readDocumentsCached(documents, options.objectsFromOtherFiles ?? [])
  const canBeValuesFile = contents.kubernetesObjects.length === 0 && contents.firstSyntaxFailure === null
  // All plain values of the text together form one release.
  const plainValuesRelease = mergeVclusterMapsIntoRelease(
    text,
    { documents, plainMaps: contents.plainMaps, canBeValuesFile },
    knownSettings,
  )

  const readableReleases = releasesInObjects.filter((result) => result.ok)
  const candidates = omitUsedTemplates(readableReleases, { requestedTitle: options.release })
  if (plainValuesRelease) candidates.push(plainValuesRelease)
  const selectedRelease = candidates.length > 0 ? chooseRelease(candidates, knownSettings, options) : null
  const arePlainValuesSelected = plainValuesRelease !== null && selectedRelease === plainValuesRelease
  return {
    ...contents,
    releasesInObjects,
    canBeValuesFile,
    selectedRelease,
    selectedPlainValuesRelease: arePlainValuesSelected ? plainValuesRelease : null,
  }
}

/**
 * Leaves out the templates of vCluster Platform that another release uses.
 *
 * A VirtualClusterTemplate contains values, so it is found as a release of its own. But if another release
 * takes its values from that template, the template is only a part of that other release. It still stays if
 * the user has asked for it by its title.
 */
function omitUsedTemplates(
  releases: readonly FoundRelease[],
  { requestedTitle }: { readonly requestedTitle: ImportOptions['release'] },
): FoundRelease[] {
  const valuesSources = releases.flatMap((release) => release.valuesSourceObjects ?? [])
  const valuesSourceTitles = new Set(valuesSources.map(formatObjectTitle))
  return releases.filter(({ kind, title }) => {
    const isUsedTemplate = kind === 'platform' && valuesSourceTitles.has(title)
    return !isUsedTemplate || title === requestedTitle
  })
}

/** Returns the title that the release of a template has, such as `VirtualClusterTemplate small`. */
function formatObjectTitle(object: JsonObject): string {
  const kind = readNonEmptyText(object, ['kind']) ?? ''
  const name = readNonEmptyText(object, ['metadata', 'name']) ?? ''
  return `${kind} ${name}`
}

/**
 * Checks whether a text is meant as YAML. A sentence with a colon also parses as a map, so one key must have
 * no spaces.
 */
export function looksLikeYaml(documents: readonly ParsedDocument[]): boolean {
  return documents.some(({ value }) => toListOfOneOrMany(value).some(hasKeyWithoutSpaces))
}

function hasKeyWithoutSpaces(value: Json): boolean {
  return isObject(value) && Object.keys(value).some((key) => !key.includes(' '))
}
