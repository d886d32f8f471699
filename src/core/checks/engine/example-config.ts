import { chartMinorsNewestStableFirst } from '../../chart/catalog/catalog.ts'
import { type Config, defaultConfig } from '../../config.ts'
import type { HostFacts } from '../../cluster/host/host-facts.ts'
import type { RuleExample, Rule } from './rule.ts'

// Each rule has examples of what it does and does not report. This file expands such an example into a
// complete config.

export type ExampleConfig = Config & Pick<RuleExample, 'today'>

/** The host facts if nothing is known about the host cluster. */
export const emptyHostFacts: HostFacts = {
  platform: null,
  isVirtual: false,
  kubernetes: null,
  nodes: null,
  storageClasses: null,
  csiDrivers: null,
  priorityClasses: null,
  ingressClasses: null,
  runtimeClasses: null,
  namespaces: null,
  quotas: null,
  limitRanges: null,
  virtualClusters: null,
}

/**
 * Builds the config for an example. Unless the example names a chart version, it uses the latest one that the
 * rule applies to.
 */
export function buildExampleConfig(rule: Pick<Rule, 'versions'>, example: RuleExample): ExampleConfig {
  const [newestStableMinor = defaultConfig.chart] = chartMinorsNewestStableFirst
  const factsStatedByUser = { ...defaultConfig.cluster, ...example.cluster }
  const factsFromKubectl = example.host ? { ...emptyHostFacts, ...example.host } : null
  return {
    ...defaultConfig,
    chart: example.chart ?? rule.versions?.to ?? newestStableMinor,
    version: example.version ?? null,
    release: { ...defaultConfig.release, ...example.release },
    cluster: factsStatedByUser,
    host: factsFromKubectl,
    overrides: example.overrides ?? {},
    text: example.text ?? '',
    ...(example.today && { today: example.today }),
  }
}
