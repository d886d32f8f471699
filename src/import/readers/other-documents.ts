import { t } from '../../i18n/index.ts'
import type { SourceDocument } from '../../core/text/values/documents.ts'
import type { FoundRelease } from '../found-release.ts'
import { describeDocument } from '../objects/read-documents.ts'
import { type ImportFailure, createNotIncludedNote } from '../result.ts'
import { isVclusterChart } from '../vcluster-chart-name.ts'
import type { ReaderInput } from './reader.ts'

// An imported text can have more YAML documents than those of the imported release. This file tells the user
// which of the other documents are unused, and which cannot be read.

const maxUnreadableDocumentNotes = 5

/**
 * Returns the release with the names of the unused documents, and with notes about the unreadable documents.
 * @param releaseDocuments the documents from which the release was read
 */
export function addReportOnOtherDocuments(
  release: FoundRelease,
  releaseDocuments: readonly SourceDocument[],
  input: ReaderInput,
): FoundRelease {
  const unreadableNotes = listUnreadableDocumentFailures(input).map(({ message }) =>
    createNotIncludedNote(t`Another document cannot be read. ${message}`),
  )
  return {
    ...release,
    notes: [...release.notes, ...unreadableNotes.slice(0, maxUnreadableDocumentNotes)],
    unusedDocuments: listUnusedDocuments(release, releaseDocuments, input).map(describeDocument),
  }
}

/** Returns a failure for each unreadable document that may concern vCluster. */
function listUnreadableDocumentFailures(input: ReaderInput): readonly ImportFailure[] {
  const parsedYaml = input.getParsedYaml()
  // The parser has a result for each Kubernetes object that installs a chart: a release or a failure.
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

/** Guesses whether the document with a syntax error concerns vCluster. */
function isInVclusterDocument(failure: ImportFailure, documents: readonly SourceDocument[]): boolean {
  const documentText = documents.findLast(({ linesBefore }) => linesBefore < failure.line)?.text ?? ''
  return objectOrValuesKeyPattern.test(documentText) && vclusterWordPattern.test(documentText)
}

/** Lists the documents that neither define a virtual cluster nor supply values to one. */
function listUnusedDocuments(
  release: FoundRelease,
  releaseDocuments: readonly SourceDocument[],
  input: ReaderInput,
): readonly SourceDocument[] {
  // The chart renders a Secret with a copy of all values. If the release was read from that Secret, the
  // documents beside the Secret are the other manifests of the release.
  if (release.kind === 'config-secret') return []

  // The text may define further virtual clusters. Each of them is imported separately, so their documents
  // count as used too.
  const parsedYaml = input.getParsedYaml()
  const readableReleases = parsedYaml.releasesInObjects.filter((result) => result.ok)
  const vclusterReleases = readableReleases.filter(({ chart }) => isVclusterChart(chart.name ?? ''))

  // A release can take values from other objects, such as ConfigMaps.
  const valuesSources = new Set(
    [release, ...vclusterReleases].flatMap(({ valuesSourceObjects }) => valuesSourceObjects ?? []),
  )
  const valuesSourceDocuments = parsedYaml.kubernetesObjects
    .filter(({ object }) => valuesSources.has(object))
    .map(({ document }) => document)

  const usedDocuments = [
    ...releaseDocuments,
    ...vclusterReleases.map(({ document }) => document),
    ...valuesSourceDocuments,
  ]
  // A document is identified by the line at which it starts.
  const usedStartLines = new Set(usedDocuments.map(({ linesBefore }) => linesBefore))
  return input.getDocuments().filter(({ linesBefore }) => !usedStartLines.has(linesBefore))
}
