import { limitMessages, inputLimits } from '../../core/text/values/limits.ts'
import { readValues, getYamlErrorReason } from '../../core/text/values/yaml.ts'
import { createImportFailure, type ImportFailure } from '../result.ts'
import { isChartFile } from '../notes/unrecognised.ts'
import { mergeMapsIntoRelease } from '../values-file.ts'
import { addReportOnOtherDocuments } from './other-documents.ts'
import type { ImportReader, ReaderInput } from './reader.ts'

// Import readers for values files and Kubernetes objects. Each returns a release, a failure, or null to pass
// the text on to the next reader. The readers run in the order in which they appear in this file.
//
// The readers share the work of `getParsedYaml`. That function parses the YAML documents of the text, finds
// the releases in them, and selects the release for vCluster. A release has one of two origins:
// - A Kubernetes object, such as a HelmRelease.
// - "Plain maps", as in a values file. Those are the documents that are maps, but not Kubernetes objects.

/** Rejects a text with too many documents. It must run before every reader that calls `getParsedYaml`. */
export const rejectTooManyDocuments: ImportReader = ({ getDocuments }) => {
  const documentCount = getDocuments().length
  if (documentCount <= inputLimits.documents) return null
  return createImportFailure('unreadable', limitMessages.documents(documentCount))
}

/** Returns the selected release if it comes from plain maps. */
export const readPlainValuesRelease: ImportReader = (input) => {
  const { selectedPlainValuesRelease: release, firstSyntaxFailure, plainMaps } = input.getParsedYaml()
  if (!release) return null
  if (firstSyntaxFailure) return firstSyntaxFailure
  // We ignore a document that is not a map, such as a list. Helm rejects a values file with such a document.
  // So we reject that file too, if the caller wants to read it as Helm would.
  if (input.options.shouldReadLikeHelm && release.isValuesFile) {
    const nonMapFailure = findNonMapDocumentFailure(input)
    if (nonMapFailure) return nonMapFailure
  }
  const releaseDocuments = plainMaps.map(({ document }) => document)
  return addReportOnOtherDocuments(release, releaseDocuments, input)
}

/** Returns a failure if a values file has a document that Helm rejects because it is not a map. */
function findNonMapDocumentFailure({ text, getParsedYaml }: ReaderInput): ImportFailure | null {
  const { plainMaps, parsedDocuments } = getParsedYaml()
  // A values file has no Kubernetes objects, so all its maps are plain maps.
  const nonMapCount = parsedDocuments.length - plainMaps.length
  if (nonMapCount <= 0) return null
  // The count tells us neither the message nor the position of the error. To get them, parse the text again,
  // this time strictly as a values file.
  const strictResult = readValues(text)
  if (strictResult.ok) return null
  const { line, column } = strictResult
  return createImportFailure('unreadable', getYamlErrorReason(strictResult), line, column)
}

/**
 * Returns the selected release. The previous reader has handled a release from plain maps, so this release
 * comes from a Kubernetes object.
 */
export const readKubernetesObjectRelease: ImportReader = (input) => {
  const selection = input.getParsedYaml().releaseSelection
  // The text has no release at all.
  if (!selection) return null
  if (selection.ok) return addReportOnOtherDocuments(selection, [selection.document], input)
  // The selection has failed. If there are several releases, the user must choose one. After any other
  // failure, such as a release of another chart, a later reader may still find a virtual cluster in the text.
  const hasSeveralReleases = selection.reason === 'several'
  return hasSeveralReleases ? selection : null
}

/**
 * Reads a values file that has no setting of the chart. Helm accepts such a file, so we accept it if the
 * caller wants to read it as Helm would.
 */
export const readFileWithoutKnownSettings: ImportReader = ({
  text,
  options,
  getDocuments,
  getParsedYaml,
}) => {
  if (!options.shouldReadLikeHelm && !options.enclosingChart) return null
  const parsedYaml = getParsedYaml()
  const { plainMaps, kubernetesObjects, firstSyntaxFailure } = parsedYaml
  // A values file has no syntax error and no Kubernetes object, and is not a Chart.yaml.
  if (firstSyntaxFailure || kubernetesObjects.length > 0) return null
  if (plainMaps.some(({ object }) => isChartFile(object))) return null
  // A single unknown key is probably a typo. A file with several unknown keys probably belongs to another
  // tool, unless the user has named the chart.
  const hasSingleKey = Object.keys(plainMaps[0]?.object ?? {}).length === 1
  const isChartNamed = options.chart !== undefined || options.enclosingChart !== undefined
  if (!hasSingleKey && !isChartNamed) return null
  // Merge all maps, as Helm does. The merge also needs the unparsed documents, to keep the user's text.
  return mergeMapsIntoRelease(text, { ...parsedYaml, documents: getDocuments() }, plainMaps)
}
