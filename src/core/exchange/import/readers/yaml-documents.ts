import { t } from '../../../../i18n/index.ts'
import type { SourceDocument } from '../../../text/values/documents.ts'
import { limitMessages, inputLimits } from '../../../text/values/limits.ts'
import { readValues, getYamlErrorReason } from '../../../text/values/yaml.ts'
import type { FoundRelease } from '../found-release.ts'
import { describeDocument } from '../read-documents.ts'
import { isVclusterChart } from '../vcluster-chart-name.ts'
import { createImportFailure, type ImportFailure, type ImportNote, createNotIncludedNote } from '../result.ts'
import { isChartFile } from '../unrecognised.ts'
import { mergeMapsIntoRelease } from '../values-file.ts'
import type { ImportReader, ReaderInput } from './reader.ts'

// Import readers for values files and Kubernetes objects. Each returns a release, a failure, or null to pass
// the text on to the next reader. The readers run in the order in which they appear in this file.
//
// A release comes either from a Kubernetes object, such as a HelmRelease, or from "plain maps". Those are the
// YAML documents that are maps, but not Kubernetes objects. If a text has several releases, the parser
// selects the one for vCluster.

/** Rejects a text with too many documents. It must run before every reader that calls `getParsedYaml`. */
export const rejectTooManyDocuments: ImportReader = ({ getDocuments }) => {
  const documentCount = getDocuments().length
  if (documentCount <= inputLimits.documents) return null
  return createImportFailure('unreadable', limitMessages.documents(documentCount))
}

/** Returns the selected release if it comes from the plain maps, as in a values file. */
export const readPlainValuesRelease: ImportReader = (input) => {
  const { selectedPlainValuesRelease: release, firstSyntaxFailure, plainMaps } = input.getParsedYaml()
  if (!release) return null
  if (firstSyntaxFailure) return firstSyntaxFailure
  // Helm's limits matter only if the caller asks for them, and the whole text would be given to Helm as it
  // is.
  if (input.options.shouldReadLikeHelm && release.isValuesFile) {
    const helmFailure = findNonMapDocumentFailure(input)
    if (helmFailure) return helmFailure
  }
  const releaseDocuments = plainMaps.map(({ document }) => document)
  return addReportOnOtherDocuments(release, releaseDocuments, input)
}

/** Returns the failure with which Helm rejects a values file that has a document such as a list. */
function findNonMapDocumentFailure({ text, getParsedYaml }: ReaderInput): ImportFailure | null {
  const { plainMaps, parsedDocuments } = getParsedYaml()
  const areAllDocumentsMaps = plainMaps.length >= parsedDocuments.length
  if (areAllDocumentsMaps) return null
  const result = readValues(text)
  if (result.ok) return null
  return createImportFailure('unreadable', getYamlErrorReason(result), result.line, result.column)
}

/**
 * Returns the selected release. The previous reader has handled a release from plain maps, so this release
 * comes from a Kubernetes object, such as a HelmRelease or a Secret.
 */
export const readKubernetesObjectRelease: ImportReader = (input) => {
  // This is null if the text has no release at all, and a failure if none of its releases can be selected.
  const releaseOrFailure = input.getParsedYaml().selectedRelease
  if (!releaseOrFailure) return null
  if (releaseOrFailure.ok)
    return addReportOnOtherDocuments(releaseOrFailure, [releaseOrFailure.document], input)
  // If there are several releases, the user must choose one. After any other failure, such as a release of
  // another chart, a later reader may still find a virtual cluster in the text.
  const hasSeveralReleases = releaseOrFailure.reason === 'several'
  return hasSeveralReleases ? releaseOrFailure : null
}

/**
 * Reads a values file without any setting of the chart, if the caller wants to read the text as Helm would.
 */
export const readFileWithoutKnownSettings: ImportReader = ({
  text,
  options,
  getDocuments,
  getParsedYaml,
}) => {
  if (!options.shouldReadLikeHelm) return null
  const { plainMaps, canBeValuesFile } = getParsedYaml()
  // A text with a syntax error or a Kubernetes object cannot be a values file.
  if (!canBeValuesFile) return null
  if (plainMaps.some(({ object }) => isChartFile(object))) return null
  // A single unknown key is probably a typo. A file with several unknown keys probably belongs to another
  // tool, unless the user has named the chart.
  const hasSingleKey = Object.keys(plainMaps[0]?.object ?? {}).length === 1
  const isChartNamed = options.chart !== undefined
  if (!hasSingleKey && !isChartNamed) return null
  // The merge takes a description of the text, and a selection of its maps. Usually, the maps with vCluster
  // settings are selected. Here no map has any, so all maps are merged, as Helm does it.
  const textDescription = { documents: getDocuments(), plainMaps, canBeValuesFile }
  return mergeMapsIntoRelease(text, textDescription, plainMaps)
}

const maxUnreadableDocumentNotes = 5

/** Returns the release with the names of the unused documents, and with notes about the unreadable ones. */
function addReportOnOtherDocuments(
  release: FoundRelease,
  releaseDocuments: readonly SourceDocument[],
  input: ReaderInput,
): FoundRelease {
  const unreadableNotes = listUnreadableFailures(input).map(createUnreadableNote)
  return {
    ...release,
    notes: [...release.notes, ...unreadableNotes.slice(0, maxUnreadableDocumentNotes)],
    unusedDocuments: listUnusedDocuments(release, releaseDocuments, input).map(describeDocument),
  }
}

/** Lists the documents that are neither a vCluster release nor the source of values for one. */
function listUnusedDocuments(
  release: FoundRelease,
  releaseDocuments: readonly SourceDocument[],
  input: ReaderInput,
): readonly SourceDocument[] {
  // The config Secret is one of the chart's rendered manifests, so the documents beside it belong to the
  // release too.
  if (release.kind === 'config-secret') return []

  const parsedYaml = input.getParsedYaml()
  // `releasesInObjects` has a release, or a failure, for each Kubernetes object that installs a chart.
  const readableReleases = parsedYaml.releasesInObjects.filter((result) => result.ok)
  // The documents of other virtual clusters count as used, because each of them is imported separately.
  const vclusterReleases = readableReleases.filter(({ chart }) => isVclusterChart(chart.name ?? ''))
  const valuesSources = new Set(
    [release, ...vclusterReleases].flatMap(({ valuesSourceObjects }) => valuesSourceObjects ?? []),
  )
  const usedObjects = parsedYaml.kubernetesObjects.filter(({ object }) => valuesSources.has(object))
  const usedDocuments = [
    ...releaseDocuments,
    ...vclusterReleases.map(({ document }) => document),
    ...usedObjects.map(({ document }) => document),
  ]
  // A document is identified by the line at which it starts.
  const usedStartLines = new Set(usedDocuments.map(({ linesBefore }) => linesBefore))
  return input.getDocuments().filter(({ linesBefore }) => !usedStartLines.has(linesBefore))
}

/**
 * Lists the failures of unreadable documents that may be another virtual cluster, or have values for this
 * one.
 */
function listUnreadableFailures(input: ReaderInput): readonly ImportFailure[] {
  const parsedYaml = input.getParsedYaml()
  const failures = parsedYaml.releasesInObjects.filter((result) => !result.ok)
  const syntaxFailure = parsedYaml.firstSyntaxFailure
  if (syntaxFailure && isInVclusterDocument(syntaxFailure, input.getDocuments()))
    failures.unshift(syntaxFailure)
  return failures.filter(({ reason }) => reason === 'unreadable')
}

/** Matches a line that starts with a key of a Kubernetes object or of vCluster values, such as `kind:`. */
const objectOrValuesKeyPattern = /^\s*(?:kind|controlPlane|sync):/m
/** Matches a word that points to vCluster, such as `vcluster` or `toHost`. */
const vclusterWordPattern = /v(?:irtual)?cluster|controlPlane|toHost/i

function isInVclusterDocument(failure: ImportFailure, documents: readonly SourceDocument[]): boolean {
  const documentText = documents.findLast(({ linesBefore }) => linesBefore < failure.line)?.text ?? ''
  return objectOrValuesKeyPattern.test(documentText) && vclusterWordPattern.test(documentText)
}

function createUnreadableNote({ message }: ImportFailure): ImportNote {
  return createNotIncludedNote(t`Another document cannot be read. ${message}`)
}
