import {
  adviseVersion,
  type Cluster,
  type Config,
  defaultConfig,
  get,
  isForNewOnly,
  type Support,
  supportOf,
  toolIds,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { dateText } from '../text/dates.ts'
import { parseStored, readStored } from './storage.ts'

/** The current UTC date: `2026-12-17`. */
export const today = (): string => new Date().toISOString().slice(0, 10)

/** Name of the saved export options. */
export const exportKey = 'vcluster-wizard.export'

/** How the saved export options and the names of downloads spell a target. */
export const storedSpelling = (target: string): string => (target === 'argo-cd' ? 'argocd' : target)

/** The tool of the last visit; nothing for first-time visitors. */
function usualTool(): Pick<Cluster, 'tool'> {
  const target = get(parseStored(readStored(exportKey)), ['state', 'target'])
  const tool = toolIds.find((id) => storedSpelling(id) === target)
  return tool === undefined || tool === 'helm' ? {} : { tool }
}

/** The initial config of a new visitor: with the chart version that is right today, the usual tool, and the facts of the team. */
export let newConfig: Config = {
  ...defaultConfig,
  chart: adviseVersion({ today: today() }).minor,
  cluster: { ...defaultConfig.cluster, ...usualTool() },
}

/** Adds the facts of a team. */
export const changeNewConfig = (config: Config): void => {
  newConfig = config
}

const apiKeys = ['platform', 'external.platform'].map((at) => `${at}.apiKey.secretName`.split('.'))

const askerOf = ({ cluster: { licence }, overrides }: Config) => ({
  today: today(),
  hasPlatform:
    licence === 'free' || licence === 'paid' || apiKeys.some((path) => Boolean(get(overrides, path))),
})

function describe({ state, until }: Support): string {
  const date = dateText(until)
  if (state === 'ended') return t`no fixes since ${date}`
  // The end of life of an older version can be later than the end of support of a newer one, so only one of the two has a date.
  return state === 'security' ? t`critical fixes only` : t`supported until ${date}`
}

/** The support of a chart minor version in a few words; null for a chart without known dates. */
export function chartSupportText(minor: string, config: Config): string | null {
  const support = supportOf(minor, askerOf(config))
  if (!support) return null
  return minor === advisedChart(config) ? t`recommended, ${describe(support)}` : describe(support)
}

/** The one version that the page recommends today. */
export const advisedChart = (config: Config): string => adviseVersion(askerOf(config)).minor

/** Where the upgrade of a running cluster should stop today, as in the table of virtual clusters. */
export const advisedUpgrade = (config: Config): string => adviseVersion(askerOf(config), false).minor

/** What to know before a running cluster is upgraded to the recommended version; empty if there is nothing. */
export function upgradeCaveat(config: Config): string {
  const minor = advisedChart(config)
  const { previous } = config.cluster
  return previous && previous.chart !== minor && isForNewOnly(minor)
    ? t`The vCluster documentation recommends ${minor} only for new virtual clusters: test the upgrade on a copy first.`
    : ''
}
