import {
  adviseVersion,
  findOutdatedListDate,
  getAtPath,
  isInSupport,
  isOnlyForNewClusters,
  type SupportStatus,
  getSupportStatus,
  type Config,
  formatChartVersion,
  compareMinors,
  isLaterPatchOfSameMinor,
  toMinor,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { formatDisplayDate } from '../../../i18n/dates.ts'
import { getTodayIsoDate } from '../text/dates.ts'
import { chooseChartId, getVersionOfChart } from '../../../core/chart/releases/resolve-version.ts'
import { findNewestPatch } from '../../../core/chart/releases/newest-patch.ts'
import { findListedChart } from '../../../core/chart/releases/chart-source.ts'

// Recommends a chart version from the vendor's support dates, and describes how long a version is supported.

/** The name of the Secret with the API key of vCluster Platform can be at either of these paths. */
const platformApiKeyPaths = [
  ['platform', 'apiKey', 'secretName'],
  ['external', 'platform', 'apiKey', 'secretName'],
]

/** Returns what the support dates depend on: the day, and whether vCluster Platform is used. */
function buildSupportQuery({ cluster: { licence }, overrides }: Config): {
  today: string
  hasPlatform: boolean
} {
  // Both the free and the paid licence come from vCluster Platform.
  const hasPlatformLicence = licence === 'free' || licence === 'paid'
  const hasPlatformApiKey = platformApiKeyPaths.some((path) => Boolean(getAtPath(overrides, path)))
  return { today: getTodayIsoDate(), hasPlatform: hasPlatformLicence || hasPlatformApiKey }
}

function describeSupport({ state, until }: SupportStatus): string {
  const date = formatDisplayDate(until)
  if (state === 'ended') return t`no fixes since ${date}`
  // "Critical fixes only" gets no date. An old version can get critical fixes for longer than a newer version
  // gets full support, so the date would make the old version look better.
  return state === 'security' ? t`critical fixes only` : t`supported until ${date}`
}

/** The support of a chart minor version in a few words; null for a chart without known dates. */
export function describeChartSupport(minor: string, config: Config): string | null {
  if (findListedChart(minor)?.heldBack) return t`works only partly here`
  const support = getSupportStatus(minor, buildSupportQuery(config))
  if (!support) return null
  if (minor === findRecommendedChart(config)) return t`recommended, ${describeSupport(support)}`
  const isUpgradeToMinor = compareMinors(config.cluster.previous?.chart ?? minor, minor) !== 0
  if (isUpgradeToMinor && isOnlyForNewClusters(minor)) return t`for new clusters`
  return describeSupport(support)
}

/**
 * The ID of the chart with the best support today. A running virtual cluster is never advised to upgrade to
 * a version that is only for new ones, but it may stay on such a version.
 */
export function recommendChartMinor(config: Config): string {
  const { previous: runningRelease } = config.cluster
  const isNewCluster = !runningRelease
  const { minor } = adviseVersion(buildSupportQuery(config), { isNewCluster })
  if (!runningRelease || compareMinors(runningRelease.chart, minor) < 0) return chooseChartId(minor)
  const { chart: runningId, version: runningVersion = getVersionOfChart(runningId) } = runningRelease
  const newestVersion = findNewestPatch(toMinor(runningId)) ?? runningVersion
  return isLaterPatchOfSameMinor(newestVersion, runningVersion)
    ? chooseChartId(toMinor(runningId))
    : runningId
}

/** Returns null if even the best version has no support. */
export function findRecommendedChart(config: Config): string | null {
  const chartId = recommendChartMinor(config)
  const support = getSupportStatus(chartId, buildSupportQuery(config))
  return support && isInSupport(support) ? chartId : null
}

/** Returns an empty text unless the release is held back. */
export function describeHeldBackChart(chartId: string): string {
  if (!findListedChart(chartId)?.heldBack) return ''
  return t`Some starting points or answers do not work with ${formatChartVersion(chartId)} yet, so check the values against its release notes.`
}

/** Returns an empty text unless even the newest known release has lost its support. */
export function describeOutdatedList(): string {
  const date = findOutdatedListDate(getTodayIsoDate())
  if (date === null) return ''
  return t`This list is from ${formatDisplayDate(date)}. For a newer version, run "helm pull vcluster --repo=https://charts.loft.sh" and drop the file on this page.`
}

/** The sentence that names the recommended version for running virtual clusters. */
export const formatRecommendedMinor = (minor: string): string =>
  t`vCluster recommends ${formatChartVersion(minor)} for running clusters.`

/**
 * Returns the recommendation for a running virtual cluster, with a warning if the chosen version is only for
 * new clusters. The text is empty if the running version is itself only for new clusters, because a downgrade
 * is never advised.
 */
export function describeUpgradeAdvice(config: Config): string {
  const recommendedMinor = recommendChartMinor(config)
  // A version for new clusters is recommended only to a virtual cluster that already runs that version.
  const runsVersionForNewClusters = isOnlyForNewClusters(recommendedMinor)
  if (runsVersionForNewClusters) return ''
  const advice = findRecommendedChart(config) ? formatRecommendedMinor(recommendedMinor) : ''
  if (!isOnlyForNewClusters(config.chart)) return advice
  return `${advice} ${t`Test the upgrade to ${formatChartVersion(config.chart)} on a copy first.`}`.trim()
}
