import {
  defaultConfig,
  parseKubeVersion,
  type ClusterPurpose,
  type Config,
  type StatedClusterFacts,
} from '../../core/index.ts'
import { type HostFacts, summariseHostCluster } from '../../core/cluster/host/index.ts'
import { UsageError } from '../usage-error.ts'
import type { LoadedRelease } from '../input/load-release.ts'
import type { HostOptionValues } from '../options/common.ts'

// Turns options such as `--upgrade`, `--nodes` and `--purpose` into the parts of a configuration that a
// values file does not have.

/**
 * The chart's minor version, the release, what the user states about the host cluster (`cluster`), and the
 * facts from kubectl (`host`).
 */
export type ConfigWithoutValues = Pick<Config, 'chart' | 'release' | 'cluster'> &
  Partial<Pick<Config, 'host'>>

type HostAndUpgradeOptions = HostOptionValues & { readonly upgrade?: boolean | undefined }

/**
 * Builds a configuration without values from the options. The host facts fill in what the options do not say
 * about the host cluster.
 * @throws UsageError if the Kubernetes version is not valid
 */
export function buildConfigWithoutValues(
  options: HostAndUpgradeOptions,
  { chart, release }: Pick<LoadedRelease, 'chart' | 'release'>,
  hostFacts: HostFacts | null = null,
): ConfigWithoutValues {
  const hostCluster = hostFacts ? summariseHostCluster(hostFacts) : null
  const { upgrade: isUpgrade = false, purpose = null, licence = null } = options
  const kubeVersion = options.kubeVersion ?? hostCluster?.kubeVersion ?? null
  if (kubeVersion !== null && !parseKubeVersion(kubeVersion)) {
    throw new UsageError(`"${kubeVersion}" is not a valid Kubernetes version`)
  }
  return {
    chart: chart.catalog.minor,
    release: { ...release, isUpgrade },
    host: hostFacts,
    cluster: {
      ...toStoredPurpose(purpose),
      platform: options.platform ?? hostCluster?.platform ?? null,
      kubeVersion,
      nodes: options.nodes ?? hostCluster?.nodes ?? null,
      zones: options.zones ?? hostCluster?.zones ?? null,
      licence,
      previous: null,
    },
  }
}

/**
 * A configuration stores the purpose under the name `intent`. If the user gives none, it stays unconfirmed,
 * and is later inferred from the values.
 */
export function toStoredPurpose(
  purpose: ClusterPurpose | null,
): Pick<StatedClusterFacts, 'intent' | 'confirmed'> {
  if (purpose === null) return { intent: defaultConfig.cluster.intent }
  return { intent: purpose, confirmed: ['purpose'] }
}
