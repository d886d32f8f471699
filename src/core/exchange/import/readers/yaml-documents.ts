import { t } from '../../../../i18n/index.ts'
import { limitMessages, inputLimits } from '../../../text/values/limits.ts'
import { readValues, getYamlErrorReason } from '../../../text/values/yaml.ts'
import type { FoundRelease } from '../found-release.ts'
import { describeDocument } from '../read-documents.ts'
import { isVclusterChart } from '../releases.ts'
import { createImportFailure, type ImportFailure, type ImportNote, createNotIncludedNote } from '../result.ts'
import { isChartFile } from '../unrecognised.ts'
import { mergeValuesDocuments } from '../values-file.ts'
import type { ImportReader, ReaderInput } from './reader.ts'

// Import readers for values files and Kubernetes objects. A reader returns null to pass the text on to the
// next one. `input.yaml()` has the parsed documents: `plain` is the release if the text is a values file, and
// `chosen` the best release of any kind. `failure` is the first syntax error, and `maps` are the documents
// that are not Kubernetes objects.

/** Rejects a text with too many documents. It must precede every reader that calls `yaml`. */
export const documentLimitReader: ImportReader = ({ getDocuments }) => {
  const { length } = getDocuments()
  return length > inputLimits.documents
    ? createImportFailure('unreadable', limitMessages.documents(length))
    : null
}

/** Reads a values file with settings of the chart. */
export const valuesFileReader: ImportReader = (input) => {
  const { plain, firstFailure, plainMaps, parsedDocuments } = input.getParsedYaml()
  if (!plain) return null
  if (firstFailure) return firstFailure
  // Helm rejects a file with a document that is not a map.
  const strictResult =
    input.options.shouldReadLikeHelm && plain.isValuesFile && plainMaps.length < parsedDocuments.length
      ? readValues(input.text)
      : null
  if (strictResult?.ok === false)
    return createImportFailure(
      'unreadable',
      getYamlErrorReason(strictResult),
      strictResult.line,
      strictResult.column,
    )
  return describeOtherDocuments(
    plain,
    plainMaps.map(({ document }) => document.linesBefore),
    input,
  )
}

/** Kubernetes objects that install or store a release. `object-releases.ts` lists their kinds. */
export const kubernetesObjectsReader: ImportReader = (input) => {
  const { chosen } = input.getParsedYaml()
  if (chosen?.ok) return describeOtherDocuments(chosen, [chosen.document.linesBefore], input)
  return chosen?.reason === 'several' ? chosen : null
}

/** Reads a values file without any setting of the chart, if the caller wants the file as it is written. */
export const unknownValuesReader: ImportReader = ({ text, options, getDocuments, getParsedYaml }) => {
  const { plainMaps, isFile } = getParsedYaml()
  if (!options.shouldReadLikeHelm || !isFile || plainMaps.some(({ object }) => isChartFile(object)))
    return null
  // One unknown key is probably a typo, but several belong to another tool, unless the user names the chart.
  if (options.chart === undefined && Object.keys(plainMaps[0]?.object ?? {}).length !== 1) return null
  return mergeValuesDocuments(text, { documents: getDocuments(), maps: plainMaps, isFile }, plainMaps)
}

/**
 * Adds the names of unused documents to a release, and notes about unreadable ones.
 * @param releaseLines the first lines of the release's documents
 */
function describeOtherDocuments(
  chosen: FoundRelease,
  releaseLines: readonly number[],
  input: ReaderInput,
): FoundRelease {
  const documents = input.getDocuments()
  const { kubernetesObjects, firstFailure, objectReleases } = input.getParsedYaml()
  const isManifest = chosen.kind === 'config-secret'
  // Other virtual clusters are read by themselves.
  const releases = [
    chosen,
    ...objectReleases.filter((result) => result.ok).filter(({ chart }) => isVclusterChart(chart.name ?? '')),
  ]
  const usedObjects = new Set(releases.flatMap((release) => release.valuesSourceObjects ?? []))
  const relatedParts = [
    ...releases.slice(1),
    ...kubernetesObjects.filter(({ object }) => usedObjects.has(object)),
  ]
  const usedLines = new Set([...releaseLines, ...relatedParts.map(({ document }) => document.linesBefore)])
  // In manifests, the other documents belong to the release.
  const unusedDocuments = isManifest ? [] : documents.filter(({ linesBefore }) => !usedLines.has(linesBefore))
  // An unreadable document may be another virtual cluster, or have values for this one.
  const unreadableDocument = documents.findLast(({ linesBefore }) => linesBefore < (firstFailure?.line ?? 0))
  const isRelated =
    /^\s*(?:kind|controlPlane|sync):/m.test(unreadableDocument?.text ?? '') &&
    /v(?:irtual)?cluster|controlPlane|toHost/i.test(unreadableDocument?.text ?? '')
  const notes = [isRelated ? firstFailure : null, ...objectReleases].flatMap((result) =>
    result?.ok === false && result.reason === 'unreadable' ? [noteUnreadable(result)] : [],
  )
  return {
    ...chosen,
    notes: [...chosen.notes, ...notes.slice(0, 5)],
    unusedDocuments: unusedDocuments.map(describeDocument),
  }
}

const noteUnreadable = ({ message }: ImportFailure): ImportNote =>
  createNotIncludedNote(t`Another document cannot be read. ${message}`)
