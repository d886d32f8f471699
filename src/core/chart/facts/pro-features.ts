import type { Path } from '../../text/json.ts'

/** Tiers of vCluster Platform in August 2026, lowest first: `free` needs a connected platform, the others are paid. */
export type Tier = 'free' | 'dev' | 'prod' | 'scale'

/** The names of the tiers as the vendor writes them. */
export const tierNames: Readonly<Record<Tier, string>> = {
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
  /** First and last chart minor version in which it needs a licence, as numbers. */
  readonly since: number
  readonly until: number
  readonly tier: Tier
  /** The open-source build exits at startup if it is enabled. */
  readonly isRejected: boolean
  /** An alternative that needs no licence. */
  readonly instead?: string
}

type Rest = Partial<Pick<ProFeature, 'until' | 'isRejected' | 'instead'>>

const feature = (name: string, path: string, since: number, tier: Tier, rest: Rest = {}): ProFeature => ({
  name,
  path: path.split('.'),
  since,
  until: Infinity,
  tier,
  isRejected: true,
  ...rest,
})

/**
 * Features that need a licence. Sources: loft-sh/vcluster config/config.go (IsProFeatureEnabled) at v0.20.6 to v0.36.1, pkg/pro/*.go, and
 * vcluster-docs src/data/products.yaml for tiers.
 * @checked 2026-08-21
 */
export const proFeatures: readonly ProFeature[] = [
  feature('Embedded etcd', 'controlPlane.backingStore.etcd.embedded.enabled', 20, 'free', {
    instead: 'Deployed etcd needs none.',
  }),
  feature('A database connector', 'controlPlane.backingStore.database.external.connector', 21, 'scale', {
    isRejected: false,
  }),
  feature('An external database', 'controlPlane.backingStore.database.external.enabled', 20, 'prod', {
    instead: 'Deployed etcd needs none.',
  }),
  feature('Embedded CoreDNS', 'controlPlane.coredns.embedded', 20, 'free', {
    instead: 'CoreDNS in its own pods needs none.',
  }),
  feature('networking.resolveDNS', 'networking.resolveDNS', 20, 'free', { isRejected: false }),
  feature('The central host path mapper', 'controlPlane.hostPathMapper.central', 20, 'free', {
    isRejected: false,
    instead: 'One mapper for each virtual cluster needs none.',
  }),
  ...['validatingWebhooks', 'mutatingWebhooks'].map((kind) =>
    feature('Central admission', `policies.centralAdmission.${kind}`, 20, 'scale', { isRejected: false }),
  ),
  feature('experimental.denyProxyRequests', 'experimental.denyProxyRequests', 20, 'scale', {
    isRejected: false,
  }),
  feature('An isolated control plane', 'experimental.isolatedControlPlane.enabled', 20, 'scale', {
    until: 27,
  }),
  feature('disableSync', 'experimental.syncSettings.disableSync', 20, 'scale', { until: 25 }),
  feature('rewriteKubernetesService', 'experimental.syncSettings.rewriteKubernetesService', 20, 'scale', {
    until: 25,
  }),
  feature('Scheduled snapshots', 'external.platform.autoSnapshot.enabled', 20, 'prod', {
    until: 31,
    isRejected: false,
  }),
  feature('A connection to vCluster Platform', 'external.platform', 20, 'free', {
    until: 31,
    isRejected: false,
  }),
  feature('Syncing custom resources to the host', 'sync.toHost.customResources', 21, 'free'),
  feature('Syncing custom resources from the host', 'sync.fromHost.customResources', 21, 'free'),
  feature('Patches of synced objects', 'sync.toHost.*.patches', 21, 'free'),
  feature('Patches of synced objects', 'sync.fromHost.*.patches', 21, 'free'),
  feature('Namespace sync', 'sync.toHost.namespaces.enabled', 26, 'free'),
  feature('Hybrid scheduling', 'sync.toHost.pods.hybridScheduling.enabled', 26, 'scale'),
  feature('Private nodes', 'privateNodes.enabled', 27, 'free'),
  feature('kube-vip', 'controlPlane.advanced.kubeVip.enabled', 30, 'scale'),
  feature('The resource proxy', 'experimental.proxy.customResources', 31, 'scale'),
  feature('Resource claims', 'sync.toHost.resourceClaims.enabled', 32, 'free'),
  feature('Resource claim templates', 'sync.toHost.resourceClaimTemplates.enabled', 32, 'free'),
  feature('Device classes', 'sync.fromHost.deviceClasses.enabled', 32, 'free'),
  feature('Sleep', 'experimental.sleepMode.enabled', 22, 'dev', {
    until: 23,
    isRejected: false,
    instead: 'Use "vcluster pause" instead.',
  }),
  feature('Sleep', 'sleepMode.enabled', 24, 'dev', {
    until: 31,
    instead: 'Use "vcluster pause" instead.',
  }),
  feature('Sleep', 'sleep', 32, 'dev', { instead: 'Use "vcluster pause" instead.' }),
  feature('Scheduled snapshots', 'snapshots', 32, 'prod', {
    instead: 'Use "vcluster snapshot" instead.',
  }),
  feature('Scheduled deletion', 'deletion', 32, 'dev', { instead: 'Use "vcluster delete" instead.' }),
  feature('A connection to vCluster Platform', 'platform', 32, 'free'),
  feature('The External Secrets integration', 'integrations.externalSecrets.enabled', 21, 'dev'),
  feature('The cert-manager integration', 'integrations.certManager.enabled', 22, 'dev'),
  feature('The Istio integration', 'integrations.istio.enabled', 25, 'prod'),
  feature('The KubeVirt integration', 'integrations.kubeVirt.enabled', 21, 'scale'),
  // The open-source build has no check for these.
  feature('The Argo CD integration', 'integrations.argoCD.enabled', 35, 'dev', { isRejected: false }),
  feature('The Netris integration', 'integrations.netris.enabled', 30, 'scale', { isRejected: false }),
]

/** Not in `proFeatures`, because only one value of this setting needs a licence: the FIPS image. See `usesFips`. */
export const fipsFeature = feature('FIPS', 'controlPlane.statefulSet.image.repository', 20, 'scale', {
  isRejected: false,
})

function featuresIn(minor: string): readonly ProFeature[] {
  const number = Number(minor.split('.')[1])
  return proFeatures.filter(({ since, until }) => since <= number && number <= until)
}

const startsWith = (path: Path, start: Path): boolean =>
  start.length <= path.length && start.every((key, index) => key === '*' || key === path[index])

/** The Pro feature that a setting, or a part of one (`sleep.auto.afterInactivity`), enables in a chart minor version (`0.36`). */
export const proFeatureAbove = (path: Path, minor: string): ProFeature | undefined =>
  featuresIn(minor).find((one) => startsWith(path, one.path))

/** Like `proFeatureAbove`, but also matches the siblings of an `enabled` switch: `privateNodes.vpn` belongs to private nodes. */
export const proFeatureAround = (path: Path, minor: string): ProFeature | undefined =>
  featuresIn(minor).find((one) =>
    startsWith(path, one.path.at(-1) === 'enabled' ? one.path.slice(0, -1) : one.path),
  )

const resource = (name: string, integration: string, ...switches: readonly string[]) => ({
  name,
  integration,
  /** Switches below the integration; the resource is synced if one of them is enabled. */
  switches,
})

/**
 * Custom resources that an integration syncs, which therefore must not also be listed as custom resources. Source: pkg/config/validation.go
 * of loft-sh/vcluster.
 */
export const integrationResources = [
  resource('certificates.cert-manager.io', 'certManager', 'sync.toHost.certificates'),
  resource('clusterissuers.cert-manager.io', 'certManager', 'sync.fromHost.clusterIssuers'),
  resource('clustersecretstores.external-secrets.io', 'externalSecrets', 'sync.clusterStores'),
  resource('datavolumes.cdi.kubevirt.io', 'kubeVirt', 'sync.dataVolumes'),
  resource('destinationrules.networking.istio.io', 'istio', 'sync.toHost.destinationRules'),
  resource(
    'externalsecrets.external-secrets.io',
    'externalSecrets',
    'sync.externalSecrets',
    'sync.toHost.externalSecrets',
  ),
  resource('gateways.networking.istio.io', 'istio', 'sync.toHost.gateways'),
  resource('issuers.cert-manager.io', 'certManager', 'sync.toHost.issuers'),
  resource('secretstores.external-secrets.io', 'externalSecrets', 'sync.stores', 'sync.toHost.stores'),
  resource('virtualmachineclones.clone.kubevirt.io', 'kubeVirt', 'sync.virtualMachineClones'),
  resource(
    'virtualmachineinstancemigrations.kubevirt.io',
    'kubeVirt',
    'sync.virtualMachineInstanceMigrations',
  ),
  resource('virtualmachineinstances.kubevirt.io', 'kubeVirt', 'sync.virtualMachineInstances'),
  resource('virtualmachinepools.pool.kubevirt.io', 'kubeVirt', 'sync.virtualMachinePools'),
  resource('virtualmachines.kubevirt.io', 'kubeVirt', 'sync.virtualMachines'),
  resource('virtualservices.networking.istio.io', 'istio', 'sync.toHost.virtualServices'),
]
