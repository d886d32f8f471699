import type { KnownSettingsTree } from '../../core/chart/catalog/lifetimes.ts'
import { isObject, type Json, type JsonObject, toListOfOneOrMany } from '../../core/text/json.ts'
import type { SourceDocument } from '../../core/text/values/documents.ts'
import { type FoundRelease, readNonEmptyText } from '../found-release.ts'
import { findReleasesInObjects } from '../objects/object-releases.ts'
import { type ObjectInDocument, type ParsedDocument, readDocuments } from '../objects/read-documents.ts'
import type { ImportFailure, ImportOptions } from '../result.ts'
import { findReleaseInPlainMaps } from '../values-file.ts'
import { memoizeRecent } from '../../core/text/memoize-recent.ts'
import { chooseRelease } from '../choose-release.ts'

// Finds the releases in a YAML text, and selects the vCluster release. All import readers share the result.
//
// A release can come from a Kubernetes object, such as a HelmRelease, or from "plain values". Plain values
// are maps with vCluster settings that are not inside a Kubernetes object, as in a values file.

/** The content of a YAML text, and the releases in it. */
export interface ParsedYaml {
  /** The YAML documents that have no syntax error, each with its parsed value. */
  readonly parsedDocuments: readonly ParsedDocument[]
  readonly firstSyntaxFailure: ImportFailure | null
  readonly kubernetesObjects: readonly ObjectInDocument[]
  /** The documents that are maps, but not Kubernetes objects. Plain values are looked for in these maps. */
  readonly plainMaps: readonly ObjectInDocument[]
  /** Whether no document has a syntax error, and no document is a Kubernetes object. */
  readonly canBeValuesFile: boolean
  /** The releases in Kubernetes objects, and a failure for each object whose values cannot be read. */
  readonly releasesInObjects: readonly (FoundRelease | ImportFailure)[]
  /**
   * The selected release. It is null if the text has no release, and a failure if none of its releases can be
   * selected.
   */
  readonly releaseSelection: FoundRelease | ImportFailure | null
  /** The selected release if it comes from plain values; otherwise null. */
  readonly selectedPlainValuesRelease: FoundRelease | null
}

/** Parses the text of each YAML document, and finds the releases in the Kubernetes objects. */
const readContentsAndReleases = memoizeRecent(
  (
    unparsedDocuments: readonly SourceDocument[],
    objectsFromOtherFiles: readonly JsonObject[],
    keepsPatchedBase: boolean,
  ) => {
    const contents = readDocuments(unparsedDocuments, { keepsPatchedBase })
    return {
      contents,
      releasesInObjects: findReleasesInObjects(contents.kubernetesObjects, objectsFromOtherFiles),
    }
  },
)

/**
 * Finds the releases in a YAML text, and selects the one for vCluster.
 * @param unparsedDocuments the parts into which `text` was split at its `---` lines
 */
export function parseYamlReleases(
  text: string,
  unparsedDocuments: readonly SourceDocument[],
  knownSettings: KnownSettingsTree,
  options: ImportOptions,
): ParsedYaml {
  const { contents, releasesInObjects } = readContentsAndReleases(
    unparsedDocuments,
    options.objectsFromOtherFiles ?? [],
    options.keepsPatchedBase === true,
  )
  const canBeValuesFile = contents.kubernetesObjects.length === 0 && contents.firstSyntaxFailure === null
  // All plain values of the text together form one release.
  const plainValuesRelease = findReleaseInPlainMaps(
    text,
    { documents: unparsedDocuments, plainMaps: contents.plainMaps, canBeValuesFile },
    knownSettings,
  )

  // Each release has a title, such as `HelmRelease dev`. The user can request a release by its title.
  const requestedTitle = options.release
  const readableReleases = releasesInObjects.filter((result) => result.ok)
  const candidates = omitUsedTemplates(readableReleases, requestedTitle)
  if (plainValuesRelease) candidates.push(plainValuesRelease)
  const selectedRelease = candidates.length > 0 ? chooseRelease(candidates, knownSettings, options) : null
  const arePlainValuesSelected = plainValuesRelease !== null && selectedRelease === plainValuesRelease
  return {
    ...contents,
    releasesInObjects,
    canBeValuesFile,
    releaseSelection: selectedRelease,
    selectedPlainValuesRelease: arePlainValuesSelected ? plainValuesRelease : null,
  }
}

/**
 * Leaves out the templates of vCluster Platform that another release uses.
 *
 * A VirtualClusterTemplate contains values, so the template is found as a release of its own. But if another
 * release takes its values from that template, the template is only a part of that other release. A template
 * that the user has requested is never left out.
 */
function omitUsedTemplates(
  releases: readonly FoundRelease[],
  requestedTitle: string | undefined,
): FoundRelease[] {
  const valuesSources = releases.flatMap((release) => release.valuesSourceObjects ?? [])
  const valuesSourceTitles = new Set(valuesSources.map(formatObjectTitle))
  return releases.filter((release) => {
    const isFromVclusterPlatform = release.kind === 'platform'
    const isUsedTemplate = isFromVclusterPlatform && valuesSourceTitles.has(release.title)
    return !isUsedTemplate || release.title === requestedTitle
  })
}

/** Returns the title that the release of a template has, such as `VirtualClusterTemplate small`. */
function formatObjectTitle(object: JsonObject): string {
  const kubernetesKind = readNonEmptyText(object, ['kind']) ?? ''
  const name = readNonEmptyText(object, ['metadata', 'name']) ?? ''
  return `${kubernetesKind} ${name}`
}

/**
 * Checks whether a text is meant as YAML. A sentence such as `Run this command: helm list` also parses as a
 * map. So at least one key must have no spaces.
 */
export function looksLikeYaml(parsedDocuments: readonly ParsedDocument[]): boolean {
  return parsedDocuments.some(({ value }) => toListOfOneOrMany(value).some(hasKeyWithoutSpaces))
}

function hasKeyWithoutSpaces(value: Json): boolean {
  return isObject(value) && Object.keys(value).some((key) => !key.includes(' '))
}
