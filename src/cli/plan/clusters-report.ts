import { describeHeaderVersion } from '../../core/exchange/import/index.ts'
import { supportFactsDate, installerTraitsById, defaultInstallerId } from '../../core/index.ts'
import {
  formatFileCounts,
  type AssessedCluster,
  describeUncheckedField,
  describeUpgradeLimit,
  getUncheckedFieldsTitle,
  printReleaseSecretsCommand,
  type ClustersAssessment,
  describeUncertainInstallation,
  formatNextStep,
  formatSupportStatus,
  describeRunningState,
  groupBySharedVersion,
} from '../../repositories/index.ts'
import { escapeMarkdownText, formatMarkdownTableRow } from '../../core/operate/runbook/runbook.ts'
import { createCliEnvironment } from '../command.ts'
import { formatColumns, toLogSafeJson, toLogSafeText, toPrintableLine } from '../safe-text.ts'
import { formatInstallerJson } from './json.ts'
import { mergeClusterNotes } from './notes.ts'
import type { planFormats } from './options.ts'
import { toSettingsJson } from './settings-json.ts'
import { describeRejection } from '../describe-rejection.ts'

// The report of `plan FOLDER`: a table of all virtual clusters with their next safe upgrade, as text,
// Markdown or JSON. A cluster's `next` is that upgrade, or null. `faults` are the files that cannot be read
// or evaluated. A cluster that runs but is in no file has an empty file name.

export interface ComparedFleet extends ClustersAssessment {
  readonly clusters: readonly AssessedCluster[]
}

const columnTitles = ['Cluster', 'Installed by', 'Chart', 'Support', 'Blockers', 'Next safe step', 'File']

/** The table cell for an empty or unknown value. */
const emptyCell = '–'

function nameInstaller({ installerTool, importedRelease }: AssessedCluster): string {
  if (installerTool === defaultInstallerId && importedRelease.installer?.isRendered) return 'Kustomize'
  return installerTool ? installerTraitsById[installerTool].title : emptyCell
}

function formatNextStepCell(cluster: AssessedCluster): string {
  const { headline, details } = formatNextStep(cluster)
  return `${headline} ${details}`.trim()
}

const formatCells = (cluster: AssessedCluster): readonly string[] => [
  cluster.uniqueLabel,
  nameInstaller(cluster),
  cluster.version ?? emptyCell,
  cluster.support ? formatSupportStatus(cluster.support, (date) => date) : emptyCell,
  [...new Set(cluster.blockers.map(({ title }) => title))].join(', ') || emptyCell,
  formatNextStepCell(cluster),
  cluster.file.name || emptyCell,
]

/**
 * Whether the exact version is unknown: the files have a range or no version, and there are no facts about
 * the running cluster.
 */
function isVersionVague(cluster: AssessedCluster): boolean {
  const hasPatchNumber = /\.\d+\./.test(cluster.version ?? '')
  return !hasPatchNumber && describeRunningState(cluster) === null
}

/** Lists the sentences below the table that are about all virtual clusters. */
function listGeneralNotes(fleet: ComparedFleet): readonly string[] {
  const { clusters } = fleet
  const notes: string[] = []
  const upgradeLimit = describeUpgradeLimit({ today: createCliEnvironment().today ?? supportFactsDate })
  if (
    upgradeLimit !== null &&
    clusters.some(({ nextUpgrade, upgradeState }) => nextUpgrade !== null || upgradeState === 'latest')
  )
    notes.push(upgradeLimit)
  if (clusters.some(({ version }) => version === null))
    notes.push(
      'Some files have no chart version. If all of these run the same one, set it with --from-chart.',
    )
  if (clusters.some(isVersionVague))
    notes.push(
      `To see which versions run, add the output of this command as a file. It contains secrets: ${printReleaseSecretsCommand}`,
    )
  if (clusters.some(({ file }) => file.name === ''))
    notes.push(
      'Of virtual clusters without a file, only versions are known. Check their values before an upgrade.',
    )
  const fileCounts = formatFileCounts(fleet)
  if (fileCounts !== null) notes.push(fileCounts)
  if (fleet.unrelatedFileCount > 0) notes.push(`Files without vCluster: ${fleet.unrelatedFileCount}`)
  return notes
}

/** Reports each virtual cluster with its next safe upgrade. The text ends with a newline. */
export function formatClustersReport(fleet: ComparedFleet, format: (typeof planFormats)[number]): string {
  if (format === 'json') return `${toLogSafeJson(toFleetJson(fleet), 2)}\n`
  const faults = fleet.importProblems.flatMap(({ file, ...fault }) => describeRejection(file.name, fault))
  const upgradableCount = fleet.clusters.filter(({ nextUpgrade }) => nextUpgrade).length
  const title = `${upgradableCount} of ${fleet.clusters.length} virtual clusters can be upgraded`
  const generalNotes = listGeneralNotes(fleet)
  const hasFacts = fleet.clusters.some((cluster) => describeRunningState(cluster) !== null)
  const titles = hasFacts ? [...columnTitles, 'Running'] : columnTitles
  const rows = fleet.clusters.map((cluster) => [
    ...formatCells(cluster),
    ...(hasFacts ? [describeRunningState(cluster) ?? emptyCell] : []),
  ])
  const sharedVersionNotes = listSharedVersionNotes(fleet)
  const notes = mergeClusterNotes(
    fleet.clusters.map((cluster) => ({
      label: cluster.uniqueLabel,
      texts: [
        ...(format === 'text' ? cluster.blockers.map(({ text }) => text) : []),
        // These are the notes about upgrades after the next one.
        ...cluster.laterUpgradeNotes,
        ...(cluster.versionFromComment
          ? [
              `${describeHeaderVersion(cluster.versionFromComment)} Set the running version with --from-chart.`,
            ]
          : []),
        ...cluster.installerReport.uncheckedFields.map(
          (field) => `${getUncheckedFieldsTitle()}: ${describeUncheckedField(field)}`,
        ),
        ...[describeUncertainInstallation(cluster) ?? []].flat(),
        ...(sharedVersionNotes.get(cluster) ?? []),
      ],
    })),
  )
  if (format === 'markdown')
    return toLogSafeText(
      [
        `### ${title}`,
        [
          formatMarkdownTableRow(titles),
          `|${' --- |'.repeat(titles.length)}`,
          ...rows.map(formatMarkdownTableRow),
        ].join('\n'),
        ...(notes.length > 0 ? [notes.map((note) => `- ${escapeMarkdownText(note)}`).join('\n')] : []),
        ...(faults.length > 0 ? [faults.map((fault) => `- ${escapeMarkdownText(fault)}`).join('\n')] : []),
        ...generalNotes,
      ]
        .join('\n\n')
        .concat('\n'),
    )
  const parts = [
    formatColumns([titles, ...rows]).trimEnd(),
    notes.map(toPrintableLine).join('\n'),
    faults.map(toPrintableLine).join('\n'),
  ]
  return toLogSafeText(
    [title, ...parts.filter((part) => part !== ''), ...generalNotes].join('\n\n').concat('\n'),
  )
}

/**
 * Clusters may take their chart version from the same line of a file, so upgrading one upgrades all. Gives
 * the first upgradable cluster of each such group a note that lists the others.
 */
function listSharedVersionNotes({
  clusters,
}: ClustersAssessment): ReadonlyMap<AssessedCluster, readonly string[]> {
  const notes = new Map<AssessedCluster, readonly string[]>()
  for (const group of new Set(groupBySharedVersion(clusters).values())) {
    const first = group.find(({ nextUpgrade }) => nextUpgrade)
    const others = group.filter((member) => member !== first).map(({ uniqueLabel }) => uniqueLabel)
    if (first) notes.set(first, [`The line with its version is also that of ${others.join(', ')}.`])
  }
  return notes
}

/**
 * Limits `sharesVersionWith`: if each cluster listed all others of its group, the report would grow
 * quadratically.
 */
const maxSharedNames = 20

function toSharingJson(cluster: AssessedCluster, group: readonly AssessedCluster[] = []): object {
  const otherMembers = group.slice(0, maxSharedNames + 1).filter((member) => member !== cluster)
  return otherMembers.length === 0
    ? {}
    : {
        sharesVersionWith: otherMembers.slice(0, maxSharedNames).map(({ name }) => name),
        sharesVersionCount: group.length - 1,
      }
}

function toFleetJson({
  clusters,
  importProblems,
  unrelatedFileCount,
  fileOutcomes,
  unrelatedGapCount,
}: ComparedFleet): object {
  const groups = groupBySharedVersion(clusters)
  return {
    clusters: clusters.map((cluster) => ({
      ...toClusterJson(cluster),
      ...toSharingJson(cluster, groups.get(cluster)),
    })),
    unreadable: importProblems.map(({ file, line, message, hidesNoCluster }) => ({
      file: file.name,
      line,
      message,
      ...(hidesNoCluster && { isInstalled: false }),
    })),
    others: unrelatedFileCount,
    files: fileOutcomes.map(({ file, ...outcome }) => ({ file: file.name, ...outcome })),
    otherGaps: unrelatedGapCount,
  }
}

/**
 * Lists the published fields one by one, so that renaming an internal field cannot change the output, and no
 * internal field with secrets can reach it.
 */
function toClusterJson(cluster: AssessedCluster): object {
  const { nextUpgrade, runningHealth, driftDescription } = cluster
  const hasRunningState = runningHealth !== null || driftDescription !== null
  return {
    state: cluster.upgradeState,
    name: cluster.name,
    label: cluster.uniqueLabel,
    isInstalled: cluster.isInstallerFound,
    namespace: cluster.namespace,
    release: cluster.releaseIdInFile,
    tool: cluster.installerTool,
    version: cluster.version,
    headerVersion: cluster.versionFromComment,
    support: cluster.support,
    ahead: cluster.laterUpgradeNotes,
    needsDecision: cluster.needsDecision,
    ...toSettingsJson(cluster),
    notChecked: formatInstallerJson(cluster.installerReport).notChecked,
    file: cluster.file.name || null,
    running: hasRunningState ? describeRunningState(cluster) : undefined,
    blockers: cluster.blockers.map(({ title, text, needsDecision }) => ({ title, text, needsDecision })),
    next: nextUpgrade && {
      kind: nextUpgrade.kind,
      version: nextUpgrade.version,
      fixes: nextUpgrade.fixCount,
      later: nextUpgrade.laterUpgradeCount,
    },
  }
}
