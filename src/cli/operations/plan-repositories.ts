import {
  listChangeEffects,
  buildChangeHeadline,
  namespacePrunedEffect,
  releaseReplacedEffect,
  buildChangeRows,
  type RenderedRelease,
} from '../../core/cluster/changes/index.ts'
import { defaultConfig } from '../../core/index.ts'
import {
  describeHeaderVersion,
  getHeaderVersion,
  type ImportedRelease,
} from '../../core/exchange/import/index.ts'
import {
  addInstallerEffects,
  type ClusterDifference,
  compareRepositories,
  findInstallerHeadline,
  getAppliedValues,
  isHarmful,
  listInstallerFieldEffects,
  describeReplacement,
  type RepositoryDifference,
  type RepositoryVersion,
  type UnknownReason,
} from '../../repositories/index.ts'
import { type ReadingIo, nodeJsEncodings, createCliEnvironment } from '../command.ts'
import {
  findNewFindings,
  type NewWarning,
  renderReleaseWithExactChart,
} from '../../core/operate/plan/plan.ts'
import { describeRemoval } from '../plan/removal-title.ts'
import { formatWarning } from '../plan/report.ts'
import { formatIdentityChange, adviseKeepingIdentity } from '../plan/replacement.ts'
import type { AffectedCluster } from '../plan/repositories-report.ts'
import { loadBuiltInChart } from '../built-in-charts.ts'

// The work behind `plan --from FOLDER --to FOLDER`, which reviewers run for a pull request: what the change
// of a repository does to each of its virtual clusters.

export interface Repositories {
  readonly from: RepositoryVersion
  readonly to: RepositoryVersion
  /** The chart version to assume for virtual clusters whose files have none. */
  readonly chart: string | undefined
}

interface RepositoriesPlan {
  /** The worst effects come first. */
  readonly affected: readonly AffectedCluster[]
  /** The whole comparison, including the parts that could not be evaluated ("gaps"). */
  readonly found: RepositoryDifference
  /** False if the change causes damage or is rejected, or if an effect is unknown. */
  readonly isPossible: boolean
}

/** Finds the virtual clusters that differ between two versions of a repository, with the effects on each. */
export async function planRepositories(
  { from, to, chart }: Repositories,
  io: ReadingIo,
): Promise<RepositoriesPlan> {
  const difference = await compareRepositories(from, to, { ignoresHeaders: chart !== undefined })
  const affected: AffectedCluster[] = []
  for (const [index, cluster] of difference.clusters.entries()) {
    io.progress?.(`${index + 1} of ${difference.clusters.length} virtual clusters compared`)
    for (const side of [cluster.before, cluster.after]) if (side) io.secrets?.add(side.importedRelease.values)
    const assessed = await assessCluster(cluster, chart)
    const headerVersions = [cluster.before, cluster.after].flatMap(
      (side) => (side && getHeaderVersion(side.importedRelease)) ?? [],
    )
    affected.push({
      ...assessed,
      notes: [...assessed.notes, ...new Set(headerVersions.map(describeHeaderVersion))],
    })
  }
  io.progress?.('') // Clears the progress line.
  const sorted = affected.toSorted(
    (a, b) => rankBySeverity(a) - rankBySeverity(b) || a.label.localeCompare(b.label, 'en'),
  )
  const isPossible =
    difference.gaps.length === 0 && sorted.every((cluster) => rankBySeverity(cluster) > severityRanks.unknown)
  return { affected: sorted, found: difference, isPossible }
}

/** The sort order, worst first. `error`: something is lost or rejected. `warning`: for example a restart. */
const severityRanks = { error: 0, unknown: 1, warning: 2, info: 3, notRunning: 4 } as const

function rankBySeverity({
  change,
  effects,
  isUnknown,
  state,
  identity: identityChanges,
}: AffectedCluster): number {
  if (change === 'added') return severityRanks.notRunning
  if (change === 'removed') {
    const removesNothing = state.isInstallerFound === false && identityChanges.length === 0
    return removesNothing ? severityRanks.notRunning : severityRanks.error
  }
  const mildestRank = isUnknown ? severityRanks.unknown : severityRanks.info
  return Math.min(mildestRank, ...effects.map(({ severity }) => severityRanks[severity]))
}

const unknownTitles: Readonly<Record<UnknownReason, string>> = {
  'old-state': 'Unknown: the old state cannot be evaluated completely',
  'new-state': 'Unknown: the new state cannot be evaluated completely',
  encrypted: 'The effect cannot be determined, because encrypted text changes',
  inputs: 'Unknown: an input that is not evaluated changes, or its key in a loop',
  references: 'Unknown: it refers to other values that cannot be read',
}

/** Describes what the change does to one virtual cluster: it is replaced, added, removed or changed. */
async function assessCluster(
  difference: ClusterDifference,
  chart: string | undefined,
): Promise<AffectedCluster> {
  // `state` is the new side, or else the old one. `identity` lists the changes of its name, namespace and the
  // like.
  const { before, after, state, identity, installer } = difference
  const reasons = difference.unknown.map((reason) => unknownTitles[reason])
  const isUnknown = reasons.length > 0 || installer.changes.some((change) => change.isUnknown)
  const baseResult = { ...difference, isUnknown, effects: [], rows: [], notes: [] }
  // Another name or namespace makes it another release.
  if (identity.length > 0) {
    const running = await renderChange(state.importedRelease, state.importedRelease, chart)
    // Renaming a HelmRelease or Application removes the old object, so its deletion protection applies and
    // may keep the release running.
    const isKept =
      difference.removal?.kind === 'kept' && identity.some(({ field }) => field.startsWith('object'))
    const notes = [
      ...identity.map(formatIdentityChange),
      ...(isKept
        ? [`${describeRemoval(difference)}.`]
        : describeReplacement(
            state.identity.tool,
            identity,
            running?.from.helmRejections.length === 0 ? running.from : null,
          )),
      `${adviseKeepingIdentity(identity)} to avoid this.`,
    ]
    const title = 'Removed: replaced by a new installation'
    return { ...baseResult, change: 'removed', effects: [releaseReplacedEffect], notes, title }
  }
  // It exists on only one side of the change.
  if (!before || !after) {
    if (reasons[0]) return { ...baseResult, change: 'unknown', title: reasons[0] }
    if (!after) return { ...baseResult, change: 'removed', title: describeRemoval(difference) }
    const title = state.isInstallerFound ? 'New virtual cluster' : 'New, but we did not find what installs it'
    return { ...baseResult, change: 'added', title }
  }
  // It stays the same release, so compare its installer and its manifests.
  const installerEffects = listInstallerFieldEffects(installer)
  const change = installerEffects.some(({ name }) => name === 'release-uninstalled') ? 'removed' : 'changed'
  const values = getAppliedValues(
    { ...before, values: before.importedRelease.values },
    { ...after, values: after.importedRelease.values },
  )
  const rendered = await renderChange(before.importedRelease, { ...after.importedRelease, values }, chart)
  if (!rendered) {
    const title = installer.changes.some(isHarmful) ? findInstallerHeadline(installer, true) : null
    return {
      ...baseResult,
      change,
      isUnknown: true,
      effects: installerEffects,
      title: title ?? 'Unknown: its chart version is not known here',
    }
  }
  const valueEffects = [
    ...(difference.losesNamespace ? [namespacePrunedEffect] : []),
    ...listChangeEffects(rendered.from, rendered.to, rendered.errors),
  ]
  const rows = buildChangeRows(rendered.from, rendered.to, valueEffects)
  const effects = addInstallerEffects(valueEffects, installer)
  // If some facts are unknown, only a harmful effect is certain enough for the title. Otherwise, the title
  // says what is unknown.
  const isCertain = effects.some(({ severity }) => severity === 'error')
  const hasDamage = valueEffects.some(({ severity }) => severity === 'error')
  const title =
    (isCertain ? undefined : reasons[0]) ??
    findInstallerHeadline(installer, hasDamage) ??
    buildChangeHeadline(rows, valueEffects).title
  const notes = [
    ...reasons.filter((reason) => reason !== title),
    ...(state.isInstallerFound === false
      ? ['We did not find what installs it. The effects apply if it runs.']
      : []),
    ...rendered.warnings.map(formatWarning),
  ]
  return { ...baseResult, change, effects, rows, notes, title }
}

interface RenderedChange {
  readonly from: RenderedRelease
  readonly to: RenderedRelease
  /** Paths of values that are wrong only after the change. */
  readonly errors: Parameters<typeof listChangeEffects>[2]
  readonly warnings: readonly NewWarning[]
}

const getChartVersion = ({ exactChartVersion, declaredChart }: ImportedRelease): string | undefined =>
  exactChartVersion ?? declaredChart?.minor

/**
 * Renders the old and the new values, each with its chart; null if a chart version is not available. A side
 * without a version takes that of the other side, else `defaultChart`, else the newest that fits the old
 * values (`target`).
 */
async function renderChange(
  old: ImportedRelease,
  next: ImportedRelease,
  defaultChart: string | undefined,
): Promise<RenderedChange | null> {
  const running = await loadBuiltInChart(
    getChartVersion(old) ?? getChartVersion(next) ?? defaultChart ?? old.targetMinor,
  )
  const version = await loadBuiltInChart(
    getChartVersion(next) ?? getChartVersion(old) ?? defaultChart ?? old.targetMinor,
  )
  if (!running || !version) return null
  const release = { ...defaultConfig.release, ...next.release, isUpgrade: true }
  const from = renderReleaseWithExactChart(
    { ...defaultConfig, release },
    running,
    old.values,
    nodeJsEncodings,
  )
  const to = renderReleaseWithExactChart({ ...defaultConfig, release }, version, next.values, nodeJsEncodings)
  const { errors, warnings } = findNewFindings(
    {
      config: defaultConfig,
      runningRelease: from,
      chart: { ...version, runningChart: running },
      getLintEnvironment: createCliEnvironment,
    },
    to,
  )
  return {
    from,
    to,
    warnings,
    errors: errors.flatMap(({ paths }) => paths.slice(0, 1)),
  }
}
