import type { Path } from '../../text/json.ts'

// Lists the features of vCluster that need a licence ("Pro" features), and the settings that enable them.

/**
 * Tiers of vCluster Platform in August 2026, lowest first: `free` needs a connected platform, the others are
 * paid.
 */
export type LicenceTier = 'free' | 'dev' | 'prod' | 'scale'

/** The names of the tiers as the vendor writes them. */
export const tierNames: Readonly<Record<LicenceTier, string>> = {
  free: 'Free',
  dev: 'Dev',
  prod: 'Prod',
  scale: 'Scale',
}

export interface ProFeature {
  /** The name used in messages. */
  readonly name: string
  /** The value that enables it: `true`, or a non-empty string, list or map. `*` matches any key. */
  readonly path: Path
  /** The chart minor versions in which it needs a licence, as numbers: 20 means 0.20. */
  readonly firstChartMinor: number
  readonly lastChartMinor: number
  readonly tier: LicenceTier
  readonly needsProImage: boolean
  /** The open-source image exits at startup. It starts with other features, which only the CLI rejects. */
  readonly stopsOssImage?: true
  /**
   * Names an alternative. It follows a message that the feature needs a licence, so "needs none" means no
   * licence.
   */
  readonly freeAlternative?: string
}

type FeatureOptions = Partial<Omit<ProFeature, 'name' | 'path' | 'firstChartMinor' | 'tier'>>

/**
 * Defines a feature that needs a licence from `firstChartMinor` on (20 means 0.20). Unless the options say
 * otherwise, it needs the Pro image, and has no last chart version.
 */
const defineFeature = (
  name: string,
  path: string,
  firstChartMinor: number,
  tier: LicenceTier,
  options: FeatureOptions = {},
): ProFeature => ({
  name,
  path: path.split('.'),
  firstChartMinor,
  lastChartMinor: Infinity,
  tier,
  needsProImage: true,
  ...options,
})

/**
 * Features that need a licence. Sources: loft-sh/vcluster config/config.go (IsProFeatureEnabled) at v0.20.6
 * to v0.36.1, pkg/pro/*.go, and vcluster-docs src/data/products.yaml for tiers.
 * @checked 2026-08-21
 */
export const proFeatures: readonly ProFeature[] = [
  defineFeature('Embedded etcd', 'controlPlane.backingStore.etcd.embedded.enabled', 20, 'free', {
    stopsOssImage: true,
    freeAlternative: 'Deployed etcd needs none.',
  }),
  defineFeature(
    'A database connector',
    'controlPlane.backingStore.database.external.connector',
    21,
    'scale',
    {
      needsProImage: false,
    },
  ),
  defineFeature('An external database', 'controlPlane.backingStore.database.external.enabled', 20, 'prod', {
    stopsOssImage: true,
    freeAlternative: 'Deployed etcd needs none.',
  }),
  defineFeature('Embedded CoreDNS', 'controlPlane.coredns.embedded', 20, 'free', {
    stopsOssImage: true,
    freeAlternative: 'CoreDNS in its own pods needs none.',
  }),
  defineFeature('networking.resolveDNS', 'networking.resolveDNS', 20, 'free', { needsProImage: false }),
  defineFeature('The central host path mapper', 'controlPlane.hostPathMapper.central', 20, 'free', {
    needsProImage: false,
    freeAlternative: 'One mapper for each virtual cluster needs none.',
  }),
  ...['validatingWebhooks', 'mutatingWebhooks'].map((kind) =>
    defineFeature('Central admission', `policies.centralAdmission.${kind}`, 20, 'scale', {
      needsProImage: false,
    }),
  ),
  defineFeature('experimental.denyProxyRequests', 'experimental.denyProxyRequests', 20, 'scale', {
    needsProImage: false,
  }),
  defineFeature('An isolated control plane', 'experimental.isolatedControlPlane.enabled', 20, 'scale', {
    stopsOssImage: true,
    lastChartMinor: 27,
  }),
  defineFeature('disableSync', 'experimental.syncSettings.disableSync', 20, 'scale', { lastChartMinor: 25 }),
  defineFeature(
    'rewriteKubernetesService',
    'experimental.syncSettings.rewriteKubernetesService',
    20,
    'scale',
    { stopsOssImage: true, lastChartMinor: 25 },
  ),
  defineFeature('Scheduled snapshots', 'external.platform.autoSnapshot.enabled', 20, 'prod', {
    lastChartMinor: 31,
    needsProImage: false,
  }),
  defineFeature('A connection to vCluster Platform', 'external.platform', 20, 'free', {
    lastChartMinor: 31,
    needsProImage: false,
  }),
  defineFeature('Syncing custom resources to the host', 'sync.toHost.customResources', 21, 'free'),
  defineFeature('Syncing custom resources from the host', 'sync.fromHost.customResources', 21, 'free'),
  defineFeature('Patches of synced objects', 'sync.toHost.*.patches', 21, 'free'),
  defineFeature('Patches of synced objects', 'sync.fromHost.*.patches', 21, 'free'),
  defineFeature('Namespace sync', 'sync.toHost.namespaces.enabled', 26, 'free', { stopsOssImage: true }),
  defineFeature('Hybrid scheduling', 'sync.toHost.pods.hybridScheduling.enabled', 26, 'scale', {
    stopsOssImage: true,
  }),
  defineFeature('Private nodes', 'privateNodes.enabled', 27, 'free', { stopsOssImage: true }),
  defineFeature('kube-vip', 'controlPlane.advanced.kubeVip.enabled', 30, 'scale', { stopsOssImage: true }),
  defineFeature('The resource proxy', 'experimental.proxy.customResources', 31, 'scale', {
    stopsOssImage: true,
  }),
  defineFeature('Resource claims', 'sync.toHost.resourceClaims.enabled', 32, 'free'),
  defineFeature('Resource claim templates', 'sync.toHost.resourceClaimTemplates.enabled', 32, 'free'),
  defineFeature('Device classes', 'sync.fromHost.deviceClasses.enabled', 32, 'free'),
  defineFeature('Sleep', 'experimental.sleepMode.enabled', 22, 'dev', {
    lastChartMinor: 23,
    needsProImage: false,
    freeAlternative: 'Use "vcluster pause" instead.',
  }),
  defineFeature('Sleep', 'sleepMode.enabled', 24, 'dev', {
    lastChartMinor: 31,
    freeAlternative: 'Use "vcluster pause" instead.',
  }),
  defineFeature('Sleep', 'sleep', 32, 'dev', { freeAlternative: 'Use "vcluster pause" instead.' }),
  defineFeature('Scheduled snapshots', 'snapshots', 32, 'prod', {
    freeAlternative: 'Use "vcluster snapshot" instead.',
  }),
  defineFeature('Scheduled deletion', 'deletion', 32, 'dev', {
    freeAlternative: 'Use "vcluster delete" instead.',
  }),
  defineFeature('A connection to vCluster Platform', 'platform', 32, 'free'),
  defineFeature('The External Secrets integration', 'integrations.externalSecrets.enabled', 21, 'dev'),
  defineFeature('The cert-manager integration', 'integrations.certManager.enabled', 22, 'dev'),
  defineFeature('The Istio integration', 'integrations.istio.enabled', 25, 'prod'),
  defineFeature('The KubeVirt integration', 'integrations.kubeVirt.enabled', 21, 'scale'),
  // The open-source image has no check for these.
  defineFeature('The Argo CD integration', 'integrations.argoCD.enabled', 35, 'dev', {
    needsProImage: false,
  }),
  defineFeature('The Netris integration', 'integrations.netris.enabled', 30, 'scale', {
    needsProImage: false,
  }),
]

/**
 * This feature is not in `proFeatures`, because only one value of its setting needs a licence: the FIPS
 * image.
 */
export const fipsFeature = defineFeature('FIPS', 'controlPlane.statefulSet.image.repository', 20, 'scale', {
  needsProImage: false,
})

/**
 * Finds the Pro feature that a setting, or a part of one (`sleep.auto.afterInactivity`), would enable in a
 * chart minor version such as `0.36`.
 */
export function findProFeatureOfSetting(path: Path, minorVersion: string): ProFeature | undefined {
  return listFeaturesOfVersion(minorVersion).find((feature) => matchesWildcardPrefix(path, feature.path))
}

/**
 * Like `findProFeatureOfSetting`, but also matches the siblings of an `enabled` switch: `privateNodes.vpn`
 * belongs to private nodes.
 */
export function findRelatedProFeature(path: Path, minorVersion: string): ProFeature | undefined {
  return listFeaturesOfVersion(minorVersion).find((feature) => {
    const sectionPath = feature.path.at(-1) === 'enabled' ? feature.path.slice(0, -1) : feature.path
    return matchesWildcardPrefix(path, sectionPath)
  })
}

function listFeaturesOfVersion(minorVersion: string): readonly ProFeature[] {
  const chartMinor = Number(minorVersion.split('.')[1])
  return proFeatures.filter(
    (feature) => feature.firstChartMinor <= chartMinor && chartMinor <= feature.lastChartMinor,
  )
}

function matchesWildcardPrefix(path: Path, prefix: Path): boolean {
  return prefix.length <= path.length && prefix.every((key, index) => key === '*' || key === path[index])
}
