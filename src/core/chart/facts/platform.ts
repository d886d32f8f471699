// Records what a new host cluster includes on each platform. Here, a platform is a cloud or a Kubernetes
// distribution, not the product vCluster Platform.

export const platformIds = [
  'eks',
  'gke',
  'aks',
  'openshift',
  'bare-metal',
  'k3s',
  'rke2',
  'talos',
  'kind',
  'other',
] as const

export type Platform = (typeof platformIds)[number]

/** The platforms that have a card on Start, in display order. */
export const platformCards = ['kind', 'eks', 'gke', 'aks', 'openshift', 'bare-metal', 'other'] as const

export type PlatformCard = (typeof platformCards)[number]

/** What a new cluster includes. If a field is missing, the answer depends on the installation. */
interface PlatformFacts {
  /** The card that stands for the platform on Start. */
  readonly card: PlatformCard
  /**
   * A cloud labels every node with its zone and region, hides the control-plane nodes, and keeps each disk in
   * one zone.
   */
  readonly isCloud?: true
  /** This is null if a new cluster has no default. */
  readonly defaultStorageClass?: string | null
  readonly storageClasses?: readonly string[]
  /** The storage class for etcd, which the user may have to create. */
  readonly fastStorageClass?: string
  readonly hasBuiltInLoadBalancer?: boolean
  /** This is null if a new cluster has no Ingress controller. */
  readonly builtInIngressClass?: string | null
}

/**
 * What each platform includes. Source: the manuals of Amazon EKS, GKE, AKS, k3s, RKE2, Talos 1.14 and kind
 * 0.32.
 * @checked 2026-12-25
 */
const factsByPlatform: Readonly<Record<Platform, PlatformFacts>> = {
  eks: {
    card: 'eks',
    isCloud: true,
    defaultStorageClass: null,
    storageClasses: ['gp2'],
    fastStorageClass: 'gp3',
  },
  gke: {
    card: 'gke',
    isCloud: true,
    defaultStorageClass: 'standard-rwo',
    storageClasses: ['dynamic-rwo', 'premium-rwo', 'standard-rwo', 'standard'],
    fastStorageClass: 'dynamic-rwo',
  },
  aks: {
    card: 'aks',
    isCloud: true,
    defaultStorageClass: 'default',
    storageClasses: [
      'default',
      'managed',
      'managed-csi',
      'managed-premium',
      'managed-csi-premium',
      'managed-csi-premium-v2',
    ],
    fastStorageClass: 'managed-csi-premium',
  },
  openshift: { card: 'openshift' },
  'bare-metal': { card: 'bare-metal', hasBuiltInLoadBalancer: false },
  k3s: {
    card: 'bare-metal',
    defaultStorageClass: 'local-path',
    storageClasses: ['local-path'],
    hasBuiltInLoadBalancer: true,
    builtInIngressClass: 'traefik',
  },
  rke2: { card: 'bare-metal', defaultStorageClass: null, hasBuiltInLoadBalancer: false },
  talos: {
    card: 'bare-metal',
    defaultStorageClass: null,
    hasBuiltInLoadBalancer: false,
    builtInIngressClass: null,
  },
  // This entry also covers Docker Desktop, whose class is `hostpath` unless it runs kind.
  kind: {
    card: 'kind',
    defaultStorageClass: 'standard',
    storageClasses: ['standard', 'hostpath'],
    fastStorageClass: 'standard',
  },
  other: { card: 'other' },
}

/** Returns what a new cluster of a platform includes. Without a platform, nothing is known. */
export const getPlatformFacts = (platform: Platform | null): PlatformFacts =>
  factsByPlatform[platform ?? 'other']

export const toPlatformCard = (platform: Platform | null): PlatformCard | null =>
  platform && factsByPlatform[platform].card

/**
 * The Kubernetes versions from which the platforms changed what a new cluster includes.
 * Source: GKE manual, "About Hyperdisk for GKE"; azure-aks-docs concepts-storage.md,
 * app-routing-gateway-api.md; rke2-docs ingress_migration.md.
 * @checked 2026-12-25
 */
export const firstKubernetesVersions = {
  /**
   * The storage classes that older clusters lack. For `dynamic-rwo`, GKE needs at least the build
   * 1.35.3-gke.1290000.
   */
  withStorageClass: { 'dynamic-rwo': '1.35.3', 'managed-csi-premium-v2': '1.35' } as Readonly<
    Record<string, string>
  >,
  /** From this version, the storage classes of AKS create zone-redundant disks. */
  withZoneRedundantDisks: '1.29',
  withoutIngressNginx: '1.36',
}

/** Matches the start of `1.35` or `v1.35.3-gke.1290000`. */
const kubeVersionPattern = /^v?1\.(?<minor>\d+)(?:\.(?<patch>\d+))?/

/** Checks whether the platform creates a storage class. An unknown version counts as a current one. */
export function isBuiltInStorageClass(
  className: string,
  platform: Platform | null,
  kubeVersion: string | null,
): boolean {
  if (!getPlatformFacts(platform).storageClasses?.includes(className)) return false
  return findUnmetKubeVersionForClass(className, platform, kubeVersion) === null
}

/**
 * If `kubeVersion` is too old for the platform to create a storage class, returns the version that it needs.
 * Otherwise returns null.
 */
export function findUnmetKubeVersionForClass(
  className: string,
  platform: Platform | null,
  kubeVersion: string | null,
): string | null {
  if (!getPlatformFacts(platform).storageClasses?.includes(className)) return null
  const requiredVersion = firstKubernetesVersions.withStorageClass[className]
  if (requiredVersion === undefined) return null
  return isOlderKubernetesVersion(kubeVersion, requiredVersion) ? requiredVersion : null
}

/**
 * Checks whether a version is known to be older than another. Patch numbers count only if both versions have
 * one, so `1.35` is not older than `1.35.3`.
 */
export function isOlderKubernetesVersion(version: string | null, otherVersion: string): boolean {
  const numbers = parseVersionNumbers(version ?? '')
  const otherNumbers = parseVersionNumbers(otherVersion)
  if (!numbers || !otherNumbers) return false
  if (numbers.minor !== otherNumbers.minor) return numbers.minor < otherNumbers.minor
  if (numbers.patch === null || otherNumbers.patch === null) return false
  return numbers.patch < otherNumbers.patch
}

function parseVersionNumbers(version: string): { minor: number; patch: number | null } | null {
  const { minor, patch } = kubeVersionPattern.exec(version)?.groups ?? {}
  if (minor === undefined) return null
  return { minor: Number(minor), patch: patch === undefined ? null : Number(patch) }
}
