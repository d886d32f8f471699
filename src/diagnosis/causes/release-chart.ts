import { isVclusterChart } from '../../import/vcluster-chart-name.ts'
import type { ProblemInvestigation } from '../case.ts'
import { mayBeInNamespace } from '../evidence/clusters.ts'
import type { OutputSection, ParsedOutput } from '../evidence/evidence.ts'
import { parseCells } from '../evidence/table-rows.ts'
import { isHelmHistoryRow } from '../evidence/sections.ts'
import type { PrintedRow } from '../evidence/seen-object.ts'

// Finds out which chart a release uses. If it is a wrapper, an upgrade to vCluster's own chart would delete
// the wrapper's objects and lose its values. Pods and their labels prove nothing: they look the same in both.

/** `other` is a wrapper, a local folder or an unrelated chart. */
export type ReleaseChart = 'vcluster' | 'other' | 'unknown'

interface ChartMention {
  /** The release. Undefined for the rows of `helm history` that were pasted without their command. */
  readonly name: string | undefined
  readonly namespace: string | undefined
  readonly isOwnChart: boolean
}

export function identifyReleaseChart(investigation: ProblemInvestigation): ReleaseChart {
  const { input, outputWithClusters, problemDetails, diagnosedCluster } = investigation
  const { cluster, namespace, installer } = diagnosedCluster
  const { evidence, deploymentMode } = outputWithClusters
  if (deploymentMode) return 'vcluster'
  if (installer.wrapper !== undefined) return 'other'

  const allMentions = [
    ...evidence.sections.flatMap(readCommandMention),
    ...listTableMentions(evidence),
    ...listFluxMentions(problemDetails.searchText),
  ]
  const mentions = allMentions.filter(
    (mention) =>
      (!cluster || mention.name === undefined || mention.name === cluster.name) &&
      mayBeInNamespace(mention, namespace),
  )
  if (mentions.length > 0) return mentions.every(({ isOwnChart }) => isOwnChart) ? 'vcluster' : 'other'

  // An error that names no object may be about any release in the text.
  if (problemDetails.problem.subject.name === undefined && allMentions.length > 0) return 'unknown'
  // A wrapper's values are nested, which `installer.wrapper` would have shown.
  const isStatedByUser = input.values !== null || input.chartVersion !== undefined
  return isStatedByUser || installer.tool === 'vcluster' ? 'vcluster' : 'unknown'
}

/** Matches `./vcluster` and `charts/vcluster`. The folder of a wrapper often has that name. */
const localFolderPattern = /^(?:[.~/]|charts\/|[^:/]+\/[^/]+\/)(?!.*\.tgz$)|\/$/

function readCommandMention({ command }: OutputSection): readonly ChartMention[] {
  if (!command) return []
  const { tool, verb, args, namespace } = command
  const [name, chart] = args
  if (tool === 'vcluster' && verb === 'create') return [{ name, namespace, isOwnChart: true }]
  if (tool !== 'helm' || !['install', 'upgrade'].includes(verb) || chart === undefined) return []
  return [{ name, namespace, isOwnChart: isVclusterChart(chart) && !localFolderPattern.test(chart) }]
}

function listTableMentions(evidence: ParsedOutput): readonly ChartMention[] {
  const namedMentions = evidence.objects
    .filter(({ kind, cellsByColumn }) => kind === 'release' && Boolean(cellsByColumn['CHART']))
    .map(({ name, namespace, cellsByColumn }) => ({
      name,
      namespace,
      isOwnChart: hasOwnChart(cellsByColumn),
    }))
  return [...namedMentions, ...listNamelessRevisions(evidence)]
}

/** A revision without the name of its release is not among the objects of the output. */
function listNamelessRevisions(evidence: ParsedOutput): readonly ChartMention[] {
  return evidence.sections.flatMap(({ start, tableHeading: heading }, index) => {
    if (!heading?.titles.includes('CHART')) return []
    const lines = evidence.messageLines.slice(start, evidence.sections[index + 1]?.start)
    return lines
      .map((line, offset) => ({ line, lineIndex: start + offset, heading, expectedKind: 'release' }))
      .filter((row) => isHelmHistoryRow(row) && !evidence.rowObjectsByLine.has(row.lineIndex))
      .map((row) => parseCells(row.line, heading))
      .map((cells) => ({ name: undefined, namespace: undefined, isOwnChart: hasOwnChart(cells) }))
  })
}

/** A wrapper may be called `vcluster` too, but its version is rarely that of the application. */
function hasOwnChart({ CHART: chart = '', 'APP VERSION': appVersion = '' }: PrintedRow): boolean {
  const version = /^vcluster-v?(?<version>\d[^\s+]*)/.exec(chart)?.groups?.['version']
  return version !== undefined && [version, `v${version}`, ''].includes(appVersion)
}

/** Matches `release team/dev.v3 with chart vcluster@0.36.1`. */
const fluxReleasePattern =
  /release (?<namespace>[a-z0-9-]+)\/(?<name>[a-z0-9-]+)(?:\.v\d+)? with chart (?<chart>[\w.-]+)@/g

function listFluxMentions(text: string): readonly ChartMention[] {
  return [...text.matchAll(fluxReleasePattern)].map(({ groups = {} }) => ({
    name: groups['name'],
    namespace: groups['namespace'],
    isOwnChart: groups['chart'] === 'vcluster',
  }))
}
