import { chartMinorsNewestStableFirst } from '../../chart/catalog/catalog.ts'
import { type Config, defaultConfig } from '../../config.ts'
import type { HostFacts } from '../../cluster/host/host-facts.ts'
import type { RuleExample, Rule } from './rule.ts'

// Each rule has examples of what it does and does not report. This file expands such an example into a
// complete config.

/** The facts about a host cluster when nothing is known about it. */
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
export const buildExampleConfig = (
  { versions = {} }: Pick<Rule, 'versions'>,
  example: RuleExample,
): Config => ({
  ...defaultConfig,
  chart: example.chart ?? versions.to ?? chartMinorsNewestStableFirst[0] ?? defaultConfig.chart,
  release: { ...defaultConfig.release, ...example.release },
  cluster: { ...defaultConfig.cluster, ...example.cluster },
  host: example.host ? { ...emptyHostFacts, ...example.host } : null,
  overrides: example.overrides ?? {},
  text: example.text ?? '',
})
