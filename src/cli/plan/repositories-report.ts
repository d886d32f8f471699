import { type ChangeEffect, type ChangedValueRow, summariseEffect } from '../../core/cluster/changes/index.ts'
import { formatPath } from '../../core/index.ts'
import {
  type ClusterDifference,
  describeInstallerChange,
  describeUncheckedField,
  type ImportProblem,
  getUncheckedFieldsTitle,
  type RepositoryDifference,
  formatMarkdownListItem,
} from '../../repositories/index.ts'
import { formatColumns, toLogSafeJson, toLogSafeText, toPrintableLine } from '../safe-text.ts'
import { toEffectJson, toInstallerReportJson } from './json.ts'
import { mergeClusterSentences } from './cluster-sentences.ts'
import type { planFormats } from './options.ts'
import { describeRejection } from '../describe-rejection.ts'
import { formatMarkdownTableRow } from '../../core/text/markdown.ts'

// Formats the report of `plan --from FOLDER --to FOLDER` as text, Markdown or JSON. It lists the virtual
// clusters that a change of a repository affects, and the gaps: the parts that cannot be evaluated.

/** What a change of the repository does to one virtual cluster. */
export interface AffectedCluster extends ClusterDifference {
  /**
   * The change is `unknown` if we cannot tell whether the cluster was added or removed. That happens if only
   * one version of the repository has the cluster, and a gap in the other version may hide it.
   */
  readonly change: 'removed' | 'changed' | 'added' | 'unknown'
  /** Whether the change can have more effects than `effects` lists. */
  readonly mayHaveUnknownEffects: boolean
  readonly effects: readonly ChangeEffect[]
  readonly changedValues: readonly ChangedValueRow[]
  /** Sentences about the whole virtual cluster. */
  readonly notes: readonly string[]
  /** The lines for "Not checked" if its chart is newer than our rules. */
  readonly uncheckedVersionNotes?: readonly string[]
  /** The worst effect in a few words. */
  readonly title: string
}

/** A part of the repository that cannot be evaluated, with its file and a message that says why. */
type Gap = ImportProblem

/** A gap that the change touches, with the paths of the changed files that the gap uses. */
type ChangedGap = RepositoryDifference['changedGaps'][number]

/** How text or Markdown writes each element of the report. */
interface ReportStyle {
  readonly headingPrefix: string
  readonly afterSectionTitle: string
  readonly formatListItem: (text: string) => string
  readonly formatTable: (tableRows: readonly (readonly string[])[]) => string
  readonly wrapChangedSettings: (listText: string) => string
}

const columnTitles = ['Cluster', 'Namespace', 'Chart', 'Effect']

/** Many gaps can list the same changed files, so each names only a few. */
const maxNamedFiles = 5

const textStyle: ReportStyle = {
  headingPrefix: '',
  afterSectionTitle: '\n',
  formatListItem: (text) => toPrintableLine(text),
  formatTable: (tableRows) => formatColumns([columnTitles, ...tableRows]).trimEnd(),
  wrapChangedSettings: (listText) => listText,
}

const markdownStyle: ReportStyle = {
  headingPrefix: '### ',
  afterSectionTitle: '\n\n',
  formatListItem: formatMarkdownListItem,
  formatTable: (tableRows) =>
    [
      formatMarkdownTableRow(columnTitles),
      '| --- | --- | --- | --- |',
      ...tableRows.map(formatMarkdownTableRow),
    ].join('\n'),
  wrapChangedSettings: (listText) =>
    `<details><summary>Changed settings</summary>\n\n${listText}\n\n</details>`,
}

/** The result ends with a newline. */
export function formatRepositoriesReport(
  format: (typeof planFormats)[number],
  clusters: readonly AffectedCluster[],
  difference: RepositoryDifference,
): string {
  if (format === 'json') return `${toLogSafeJson(toRepositoriesJson(clusters, difference), 2)}\n`
  const style = format === 'markdown' ? markdownStyle : textStyle
  const paragraphs = [
    style.headingPrefix + formatHeading(clusters, difference),
    formatClusterTable(style, clusters),
    formatList(style, describeInstallerChanges(clusters)),
    formatSection(style, 'A virtual cluster that is not evaluated may need these objects:', [
      ...new Set(difference.changedGaps.flatMap(({ lossNotes }) => lossNotes)),
    ]),
    formatChangedSettings(style, clusters),
    formatSection(style, `${getUncheckedFieldsTitle()}:`, describeUncheckedFields(clusters)),
    formatSection(
      style,
      'Unknown, because the change concerns what cannot be evaluated:',
      difference.changedGaps.flatMap(describeChangedGap),
    ),
    formatSection(
      style,
      'Not evaluated, before and after the change:',
      listUnchangedGaps(difference).flatMap(describeGap),
    ),
  ]
  const filledParagraphs = paragraphs.filter((paragraph) => paragraph !== '')
  return toLogSafeText(`${filledParagraphs.join('\n\n')}\n`)
}

/** Counts the affected virtual clusters. If a gap has changed, there may be more than we have found. */
function formatHeading(
  clusters: readonly AffectedCluster[],
  { unchangedCount, changedGaps }: RepositoryDifference,
): string {
  const countText = `${clusters.length} of ${clusters.length + unchangedCount} virtual clusters are affected`
  if (changedGaps.length === 0) return countText
  if (clusters.length === 0) return 'The effect on virtual clusters is unknown'
  return `${countText}, and further effects are unknown`
}

function formatClusterTable(style: ReportStyle, clusters: readonly AffectedCluster[]): string {
  if (clusters.length === 0) return ''
  const tableRows = clusters.map((cluster) => [
    cluster.label,
    cluster.latestSnapshot.namespace ?? '–',
    formatChartVersions(cluster),
    cluster.title,
  ])
  return style.formatTable(tableRows)
}

/** Returns `0.35.1 to 0.36.0` for an upgrade, and `0.36.0` if there is only one version. */
function formatChartVersions({ before, after }: ClusterDifference): string {
  const knownVersions = [before?.version, after?.version].filter((version) => typeof version === 'string')
  return [...new Set(knownVersions)].join(' to ') || '–'
}

function formatList(style: ReportStyle, items: readonly string[]): string {
  return items.map((item) => style.formatListItem(item)).join('\n')
}

function formatSection(style: ReportStyle, title: string, items: readonly string[]): string {
  if (items.length === 0) return ''
  return title + style.afterSectionTitle + formatList(style, items)
}

/** Lists the changed settings. A sentence that applies to several virtual clusters appears only once. */
function formatChangedSettings(style: ReportStyle, clusters: readonly AffectedCluster[]): string {
  const items = mergeClusterSentences(
    clusters.map((cluster) => ({
      label: cluster.label,
      texts: [
        ...cluster.notes,
        ...cluster.changedValues.map(describeChangedValue),
        ...describeOtherWarnings(cluster),
        ...cluster.changedEncryptedNames.map(describeEncryptedChange),
      ],
    })),
  )
  if (items.length === 0) return ''
  return style.wrapChangedSettings(formatList(style, items))
}

/** A changed setting or field explains only its worst effect, and some effects have no setting. */
function describeOtherWarnings({
  change,
  effects,
  changedValues,
  installerReport,
}: AffectedCluster): readonly string[] {
  if (change !== 'changed') return []
  const printedText = [
    ...changedValues.map(({ explanation }) => explanation),
    ...installerReport.changes.map(describeInstallerChange),
  ].join('\n')
  const summaries = effects
    .filter(({ severity }) => severity !== 'info')
    .map(({ name, summary }) => summary ?? summariseEffect(name))
  return [...new Set(summaries)].filter((summary) => !printedText.includes(summary))
}

export function describeChangedValue({ path, before, after, explanation }: ChangedValueRow): string {
  // A change without a path is about the version of vCluster.
  const subject = path ? formatPath(path) : 'vCluster'
  const changeText = `${subject}: ${before} -> ${after}`
  return explanation === '' ? changeText : `${changeText}. ${explanation}`
}

function describeEncryptedChange(valueName: string): string {
  return `${valueName} changes, but is encrypted.`
}

function describeInstallerChanges(clusters: readonly AffectedCluster[]): readonly string[] {
  return mergeClusterSentences(
    clusters.map(({ label, objectNotes, installerReport }) => ({
      label,
      texts: [
        ...objectNotes,
        ...installerReport.changes.map(omitApplicationName).map(describeInstallerChange),
      ],
    })),
  )
}

function describeUncheckedFields(clusters: readonly AffectedCluster[]): readonly string[] {
  return mergeClusterSentences(
    clusters.map(({ label, after, installerReport, uncheckedVersionNotes = [] }) => ({
      label,
      texts: [
        ...uncheckedVersionNotes,
        ...(after?.wrapperInputs?.textsByFile.size
          ? ['The objects that the templates of its wrapper chart create.']
          : []),
        ...installerReport.uncheckedFields.map(omitApplicationName).map(describeUncheckedField),
      ],
    })),
  )
}

/**
 * Removes the name of an Argo CD Application, so that the same change in all Applications of an
 * ApplicationSet is merged into one line.
 */
function omitApplicationName<Field extends { readonly object: string }>(field: Field): Field {
  return field.object.startsWith('Application ') ? { ...field, object: 'Application' } : field
}

function listUnchangedGaps(difference: RepositoryDifference): readonly Gap[] {
  const changedGapSet = new Set(difference.changedGaps.map((changedGap) => changedGap.gap))
  return difference.gaps.filter((gap) => !changedGapSet.has(gap))
}

/** A gap is printed in the same form as a values file that Helm rejects. */
function describeGap({ file, ...messageAndPosition }: Gap): readonly string[] {
  return describeRejection(file.name, messageAndPosition)
}

function describeChangedGap(changedGap: ChangedGap): readonly string[] {
  const gap = changedGap.gap
  const { changedFilePaths } = changedGap
  if (changedFilePaths.length === 0) return describeGap(gap)
  const namedFiles = changedFilePaths.slice(0, maxNamedFiles).join(', ')
  const unnamedCount = changedFilePaths.length - maxNamedFiles
  const unnamedSuffix = unnamedCount > 0 ? ` and ${unnamedCount} more` : ''
  return describeGap({ ...gap, message: `${gap.message} Changed: ${namedFiles}${unnamedSuffix}` })
}

/** The field names of the result are published, so they cannot follow the names in the code. */
function toRepositoriesJson(clusters: readonly AffectedCluster[], difference: RepositoryDifference): object {
  const changedGapsJson = difference.changedGaps.map((changedGap) => ({
    ...toGapJson(changedGap.gap),
    changed: changedGap.changedFilePaths,
    ...(changedGap.lossNotes.length > 0 && { notes: changedGap.lossNotes }),
  }))
  return {
    clusters: clusters.map(toClusterJson),
    unchanged: difference.unchangedCount,
    unknown: changedGapsJson,
    unreadable: difference.gaps.map(toGapJson),
  }
}

function toGapJson({ file, line, message }: Gap): object {
  return { file: file.name, line, message }
}

function toClusterJson(cluster: AffectedCluster): object {
  const { latestSnapshot, changedEncryptedNames, identityChanges, uncheckedVersionNotes = [] } = cluster
  const notes = [...cluster.objectNotes, ...cluster.notes]
  return {
    name: latestSnapshot.name,
    label: cluster.label,
    namespace: latestSnapshot.namespace,
    change: cluster.change,
    // Despite its name, `isUnknown` is not about `change`. It says that `effects` may be incomplete.
    isUnknown: cluster.mayHaveUnknownEffects,
    from: cluster.before?.version ?? null,
    to: cluster.after?.version ?? null,
    file: latestSnapshot.file.name,
    isOneFile: isChangeInOneFile(cluster),
    effects: cluster.effects.map(toEffectJson),
    // `missing` names the changed values that we cannot read, because they are encrypted.
    ...(changedEncryptedNames.length > 0 && { missing: changedEncryptedNames }),
    ...(identityChanges.length > 0 && { identity: identityChanges }),
    ...(notes.length > 0 && { notes }),
    ...(uncheckedVersionNotes.length > 0 && { versionNotChecked: uncheckedVersionNotes }),
    ...toInstallerReportJson(cluster.installerReport),
  }
}

/** Checks whether a single file defines both the virtual cluster and its change. */
function isChangeInOneFile({
  before,
  after,
  latestSnapshot,
  lostFoundations,
  installerReport,
}: AffectedCluster): boolean {
  const isDefinedInSeveralFiles = before?.isDefinedInOneFile === false || after?.isDefinedInOneFile === false
  const isChangedInOtherFile = installerReport.changes.some(({ file, field }) => {
    // An owner is an object that applies the cluster's file, such as a Flux Kustomization. If the owner is
    // replaced, the report gives the word `owner` in place of a field's path. An owner is always in another
    // file.
    const isOwnerReplaced = field === 'owner'
    return isOwnerReplaced || file !== latestSnapshot.file.name
  })
  const losesObjectOfOtherFile = lostFoundations.some(({ file }) => file !== before?.filePath)
  return !isDefinedInSeveralFiles && !isChangedInOtherFile && !losesObjectOfOtherFile
}
