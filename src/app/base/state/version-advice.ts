import {
  adviseVersion,
  defaultConfig,
  get,
  isForNewOnly,
  type Support,
  getSupportStatus,
  toolIds,
  toolNames,
  isToolId,
  defaultToolId,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { formatDisplayDate } from '../text/dates.ts'
import { parseStoredObject, readLocalStorage } from './storage.ts'
import type { Config, Cluster } from '../../../core/config.ts'

// Recommends a chart version from the vendor's support dates, and builds the initial config of a new visitor
// with it.

/** The current UTC date: `2026-12-17`. */
export const getToday = (): string => new Date().toISOString().slice(0, 10)

/** The browser storage key of the export options. */
export const exportOptionsKey = 'vcluster-wizard.export'

/**
 * The spelling of a target ID in saved export options and in the names of downloads: `argocd` instead of
 * `argo-cd`.
 */
export const toStoredTargetId = (target: string): string =>
  isToolId(target) ? (toolNames[target].storedId ?? target) : target

/** The tool that was chosen on the last visit; empty for first-time visitors and for Helm, the default. */
function readLastUsedTool(): Pick<Cluster, 'tool'> {
  const target = get(parseStoredObject(readLocalStorage(exportOptionsKey)), ['state', 'target'])
  const tool = toolIds.find((id) => toStoredTargetId(id) === target)
  return tool === undefined || tool === defaultToolId ? {} : { tool }
}

/**
 * The initial config of a new visitor, with the chart version recommended today, the tool last used, and the
 * team's cluster facts.
 */
export let newConfig: Config = {
  ...defaultConfig,
  chart: adviseVersion({ today: getToday() }).minor,
  cluster: { ...defaultConfig.cluster, ...readLastUsedTool() },
}

/** Replaces `newConfig`, to add the initial values or a team's cluster facts. */
export const setNewConfig = (config: Config): void => {
  newConfig = config
}

const platformApiKeyPaths = ['platform', 'external.platform'].map((parent) =>
  `${parent}.apiKey.secretName`.split('.'),
)

/** Returns what the support dates depend on: the day, and whether vCluster Platform is used. */
const buildSupportQuery = ({ cluster: { licence }, overrides }: Config) => ({
  today: getToday(),
  hasPlatform:
    licence === 'free' ||
    licence === 'paid' ||
    platformApiKeyPaths.some((path) => Boolean(get(overrides, path))),
})

function describeSupport({ state, until }: Support): string {
  const date = formatDisplayDate(until)
  if (state === 'ended') return t`no fixes since ${date}`
  // Show no date for "critical fixes only": it can be later than the end of full support of a newer version,
  // which would mislead.
  return state === 'security' ? t`critical fixes only` : t`supported until ${date}`
}

/** The support of a chart minor version in a few words; null for a chart without known dates. */
export function describeChartSupport(minor: string, config: Config): string | null {
  const support = getSupportStatus(minor, buildSupportQuery(config))
  if (!support) return null
  if (minor === recommendChart(config)) return t`recommended, ${describeSupport(support)}`
  return config.cluster.previous && isForNewOnly(minor) ? t`for new clusters` : describeSupport(support)
}

/**
 * The one version that the page recommends today. A running virtual cluster gets the same one as in the list
 * of clusters: never a version that is only for new ones, unless it already runs that.
 */
export function recommendChart(config: Config): string {
  const { previous } = config.cluster
  if (previous && isForNewOnly(previous.chart)) return previous.chart
  return adviseVersion(buildSupportQuery(config), { isNewCluster: !previous }).minor
}

/** The recommendation for running virtual clusters, as Changes and the list of clusters word it. */
export const formatUpgradeAdvice = (minor: string): string =>
  t`vCluster recommends ${minor} for running clusters.`

/**
 * The recommendation for a running virtual cluster, with a warning if the chosen version is only for new
 * ones. Empty if it already runs such a version, because a downgrade is never advised.
 */
export function describeUpgradeAdvice(config: Config): string {
  const minor = recommendChart(config)
  if (isForNewOnly(minor)) return ''
  const advice = formatUpgradeAdvice(minor)
  return isForNewOnly(config.chart)
    ? `${advice} ${t`Test the upgrade to ${config.chart} on a copy first.`}`
    : advice
}
