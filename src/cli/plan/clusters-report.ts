import { describeVersionFromHeader } from '../../import/index.ts'
import { supportFactsDate, installerTraitsById, defaultInstallerId } from '../../core/index.ts'
import {
  formatFileCounts,
  type AssessedCluster,
  describeUncheckedField,
  describeUpgradeLimit,
  getUncheckedFieldsTitle,
  releaseSecretsCommand,
  type ClustersAssessment,
  describeUncertainInstallation,
  formatNextStep,
  formatSupportStatus,
  describeRunningState,
  groupBySharedVersion,
} from '../../repositories/index.ts'
import { createCliDeriveOptions } from '../command.ts'
import { listOutdatedListRemarks } from '../input/built-in-charts.ts'
import { formatColumns, toLogSafeJson, toLogSafeText, toPrintableLine } from '../safe-text.ts'
import { toClustersAssessmentJson } from './clusters-json.ts'
import { mergeClusterSentences } from './cluster-sentences.ts'
import type { planFormats } from './options.ts'
import { describeRejection } from '../describe-rejection.ts'
import { describeMissingPackages } from './missing-packages.ts'
import { escapeMarkdownText, formatMarkdownTableRow } from '../../core/text/markdown.ts'

// The report of `plan FOLDER`: a table of all virtual clusters with their next safe upgrade, and sentences
// below it. This file has the text and Markdown formats.

type PlanFormat = (typeof planFormats)[number]

/** What the text and Markdown formats both show, in this order. */
interface ReportContent {
  readonly title: string
  readonly headerRow: readonly string[]
  readonly rows: readonly (readonly string[])[]
  /** Each sentence starts with the names of the virtual clusters that it is about. */
  readonly clusterSentences: readonly string[]
  readonly importProblemMessages: readonly string[]
  readonly generalSentences: readonly string[]
}

const columnTitles = ['Cluster', 'Installed by', 'Chart', 'Support', 'Blockers', 'Next safe step', 'File']

/** The table cell for an empty or unknown value. */
const emptyCell = '–'

/** Matches a version with three parts, such as `0.36.1`, but not `0.36`. */
const threePartVersionPattern = /\.\d+\./

/** Reports each virtual cluster with its next safe upgrade. The text ends with a newline. */
export function formatClustersReport(
  assessment: ClustersAssessment,
  format: PlanFormat,
  { includeText = false } = {},
): string {
  if (format === 'json') return `${toLogSafeJson(toClustersAssessmentJson(assessment, includeText), 2)}\n`
  const content = collectContent(assessment, format)
  const paragraphs = format === 'markdown' ? formatMarkdownParagraphs(content) : formatTextParagraphs(content)
  return toLogSafeText(`${paragraphs.join('\n\n')}\n`)
}

function formatMarkdownParagraphs(content: ReportContent): readonly string[] {
  const { headerRow } = content
  const separatorLine = `|${' --- |'.repeat(headerRow.length)}`
  const table = [
    formatMarkdownTableRow(headerRow),
    separatorLine,
    ...content.rows.map(formatMarkdownTableRow),
  ].join('\n')
  const lists = [content.clusterSentences, content.importProblemMessages]
    .filter((items) => items.length > 0)
    .map((items) => items.map((item) => `- ${escapeMarkdownText(item)}`).join('\n'))
  return [`### ${content.title}`, table, ...lists, ...content.generalSentences]
}

function formatTextParagraphs(content: ReportContent): readonly string[] {
  const body = [
    formatColumns([content.headerRow, ...content.rows]).trimEnd(),
    content.clusterSentences.map(toPrintableLine).join('\n'),
    content.importProblemMessages.map(toPrintableLine).join('\n'),
  ]
  return [content.title, ...body.filter((paragraph) => paragraph !== ''), ...content.generalSentences]
}

function collectContent(assessment: ClustersAssessment, format: PlanFormat): ReportContent {
  const { clusters, importProblems } = assessment
  const upgradableCount = clusters.filter(({ nextUpgrade }) => nextUpgrade).length
  const hasRunningColumn = clusters.some(hasRunningState)
  const formatRow = (cluster: AssessedCluster): readonly string[] =>
    hasRunningColumn
      ? [...formatCells(cluster), describeRunningState(cluster) ?? emptyCell]
      : formatCells(cluster)
  return {
    title: `${upgradableCount} of ${clusters.length} virtual clusters can be upgraded`,
    headerRow: hasRunningColumn ? [...columnTitles, 'Running'] : columnTitles,
    rows: clusters.map(formatRow),
    clusterSentences: listClusterSentences(clusters, format),
    importProblemMessages: importProblems.flatMap(({ file, ...problem }) =>
      describeRejection(file.name, problem),
    ),
    generalSentences: listGeneralSentences(assessment),
  }
}

/** Whether the facts about the host cluster say anything about this virtual cluster. */
function hasRunningState(cluster: AssessedCluster): boolean {
  return describeRunningState(cluster) !== null
}

function formatCells(cluster: AssessedCluster): readonly string[] {
  const blockerTitles = new Set(cluster.blockers.map(({ title }) => title))
  const { headline, details } = formatNextStep(cluster)
  return [
    cluster.uniqueLabel,
    formatInstallerCell(cluster),
    cluster.version ?? emptyCell,
    cluster.support ? formatSupportStatus(cluster.support, keepIsoDate) : emptyCell,
    [...blockerTitles].join(', ') || emptyCell,
    `${headline} ${details}`.trim(),
    // A virtual cluster that runs, but is in no file, has an empty file name.
    cluster.file.name || emptyCell,
  ]
}

/** The table shows dates as they are stored, such as `2026-12-22`. */
function keepIsoDate(date: string): string {
  return date
}

function formatInstallerCell({ installerTool, importedRelease }: AssessedCluster): string {
  // If Kustomize renders the chart, `installerTool` is the default, Helm, although no Helm release exists.
  const isRenderedByKustomize = installerTool === defaultInstallerId && importedRelease.installer?.isRendered
  if (isRenderedByKustomize) return 'Kustomize'
  return installerTool ? installerTraitsById[installerTool].title : emptyCell
}

function listClusterSentences(clusters: readonly AssessedCluster[], format: PlanFormat): readonly string[] {
  const sharedVersionSentences = describeSharedVersions(clusters)
  const labelledSentences = clusters.map((cluster) => {
    const sentences = describeCluster(cluster, format)
    const sharedVersionSentence = sharedVersionSentences.get(cluster)
    if (sharedVersionSentence !== undefined) sentences.push(sharedVersionSentence)
    return { label: cluster.uniqueLabel, texts: sentences }
  })
  return mergeClusterSentences(labelledSentences)
}

function describeCluster(cluster: AssessedCluster, format: PlanFormat): string[] {
  // The table has the title of each blocker in both formats. Only the text format adds the full explanation.
  const shouldExplainBlockers = format === 'text'
  const sentences = shouldExplainBlockers ? cluster.blockers.map(({ text }) => text) : []
  sentences.push(...describeMissingPackages([cluster.importedRelease]), ...cluster.laterUpgradeNotes)
  if (cluster.versionFromHeader) {
    sentences.push(
      `${describeVersionFromHeader(cluster.versionFromHeader)} Set the running version with --from-chart.`,
    )
  }
  for (const field of cluster.installerReport.uncheckedFields) {
    sentences.push(`${getUncheckedFieldsTitle()}: ${describeUncheckedField(field)}`)
  }
  const installationDoubt = describeUncertainInstallation(cluster)
  if (installationDoubt !== null) sentences.push(installationDoubt)
  return sentences
}

/**
 * Virtual clusters may take their chart version from the same line of a file, so upgrading one upgrades all.
 * For the first upgradable cluster of each such group, returns a sentence that lists the rest of the group.
 */
function describeSharedVersions(clusters: readonly AssessedCluster[]): ReadonlyMap<AssessedCluster, string> {
  const sentencesByCluster = new Map<AssessedCluster, string>()
  for (const group of new Set(groupBySharedVersion(clusters).values())) {
    const firstUpgradable = group.find(({ nextUpgrade }) => nextUpgrade)
    if (!firstUpgradable) continue
    const otherLabels = group
      .filter((member) => member !== firstUpgradable)
      .map(({ uniqueLabel }) => uniqueLabel)
    sentencesByCluster.set(
      firstUpgradable,
      `The line with its version is also that of ${otherLabels.join(', ')}.`,
    )
  }
  return sentencesByCluster
}

/** Lists the sentences at the end of the report, which are about all virtual clusters. */
function listGeneralSentences(assessment: ClustersAssessment): readonly string[] {
  const { clusters, unrelatedFileCount } = assessment
  const sentences: string[] = []
  // Upgrades may end before the newest version, if that version is recommended for new virtual clusters only.
  const upgradeLimit = describeUpgradeLimit({ today: createCliDeriveOptions().today ?? supportFactsDate })
  const isLimitRelevant = clusters.some(
    ({ nextUpgrade, upgradeState }) => nextUpgrade !== null || upgradeState === 'latest',
  )
  if (upgradeLimit !== null && isLimitRelevant) sentences.push(upgradeLimit)
  sentences.push(...listOutdatedListRemarks())
  if (clusters.some(({ version }) => version === null)) {
    sentences.push(
      'Some files have no chart version. If all of these run the same one, set it with --from-chart.',
    )
  }
  if (clusters.some(isExactVersionUnknown)) {
    sentences.push(
      `To see which versions run, add the output of this command as a file. It contains secrets: ${releaseSecretsCommand}`,
    )
  }
  // A virtual cluster that runs, but is in no file, has an empty file name.
  if (clusters.some(({ file }) => file.name === '')) {
    sentences.push(
      'Of virtual clusters without a file, only versions are known. Check their values before an upgrade.',
    )
  }
  const fileCounts = formatFileCounts(assessment)
  if (fileCounts !== null) sentences.push(fileCounts)
  if (unrelatedFileCount > 0) sentences.push(`Files without vCluster: ${unrelatedFileCount}`)
  return sentences
}

/** The files have a range or no version, and the host facts do not tell which one runs. */
function isExactVersionUnknown(cluster: AssessedCluster): boolean {
  return !threePartVersionPattern.test(cluster.version ?? '') && !hasRunningState(cluster)
}
