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

// Parses a text as YAML once for all import readers, and picks the vCluster release among its Kubernetes
// objects and plain values.

/**
 * The maps in the YAML documents of a text, sorted into Kubernetes objects and plain maps, and the first
 * syntax error.
 */
type DocumentContents = ReturnType<typeof readDocuments>

/** The content of a YAML text, and the releases in it. */
export interface ParsedYaml extends DocumentContents {
  /** Whether all documents are readable and none is a Kubernetes object. */
  readonly canBeValuesFile: boolean
  /** The releases in Kubernetes objects, and a failure for each object whose values cannot be read. */
  readonly releasesInObjects: readonly (FoundRelease | ImportFailure)[]
  /**
   * The vCluster release among the objects and the plain values. It is a failure if none of the candidates
   * can be selected, and null if there are no candidates.
   */
  readonly selectedRelease: FoundRelease | ImportFailure | null
  /** The selected release if it consists of plain values without an object around them; otherwise null. */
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
  const canBeValuesFile = contents.kubernetesObjects.length === 0 && contents.firstFailure === null
  const possibleValues = { documents, plainMaps: contents.plainMaps, canBeValuesFile }
  const plainValuesRelease = mergeVclusterMapsIntoRelease(text, possibleValues, knownSettings)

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
 * Leaves out each template of vCluster Platform from which another release takes its values, because it is
 * part of that release. A template stays if the user has asked for it by its title.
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
