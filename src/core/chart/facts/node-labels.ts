import type { Platform } from './platform.ts'

// The labels by which clouds mark node pools and spot nodes.

/** A tool that creates nodes, such as Karpenter, with the labels that it puts on them. */
interface NodeProvisioner {
  readonly title: string
  readonly platforms: readonly Platform[]
  /** The label whose value is the name of the pool. */
  readonly poolLabel: string
  /** The labels of nodes that the cloud can reclaim at any time. */
  readonly spotLabels: Readonly<Record<string, string>>
  /** The platform whose automatic mode uses this provisioner, and rejects the labels of the others. */
  readonly autoModePlatform?: Platform
}

interface ClusterMode {
  /** Whether the host cluster runs in EKS Auto Mode or GKE Autopilot. */
  readonly isAutoMode?: boolean
}

/**
 * The usual provisioner of a platform comes first. Source: the manuals of Amazon EKS, GKE, AKS and Karpenter.
 * @checked 2026-12-28
 */
const provisioners: readonly NodeProvisioner[] = [
  // docs.aws.amazon.com/eks/latest/userguide/managed-node-groups.html
  {
    title: 'EKS managed node group',
    platforms: ['eks'],
    poolLabel: 'eks.amazonaws.com/nodegroup',
    spotLabels: { 'eks.amazonaws.com/capacityType': 'SPOT' },
  },
  // cloud.google.com/kubernetes-engine/docs: concepts/node-pools, concepts/spot-vms, how-to/preemptible-vms
  {
    title: 'GKE',
    platforms: ['gke'],
    poolLabel: 'cloud.google.com/gke-nodepool',
    spotLabels: { 'cloud.google.com/gke-spot': 'true', 'cloud.google.com/gke-preemptible': 'true' },
  },
  // learn.microsoft.com/azure/aks: use-labels, spot-node-pool
  {
    title: 'AKS',
    platforms: ['aks'],
    poolLabel: 'kubernetes.azure.com/agentpool',
    spotLabels: { 'kubernetes.azure.com/scalesetpriority': 'spot' },
  },
  // karpenter.sh/docs/concepts/scheduling. According to one vendor, Auto Mode rejects the label
  // eks.amazonaws.com/capacityType: komodorio/helm-charts#640.
  {
    title: 'Karpenter, EKS Auto Mode',
    platforms: ['eks', 'aks'],
    poolLabel: 'karpenter.sh/nodepool',
    spotLabels: { 'karpenter.sh/capacity-type': 'spot' },
    autoModePlatform: 'eks',
  },
  // Autopilot allows only a list of labels, without gke-nodepool: GoogleCloudPlatform/ai-on-gke#983.
  {
    title: 'GKE Autopilot',
    platforms: ['gke'],
    poolLabel: 'cloud.google.com/compute-class',
    spotLabels: { 'cloud.google.com/gke-spot': 'true' },
    autoModePlatform: 'gke',
  },
]

/** Stands for the pool label on a platform without known labels, until the user replaces it. */
export const placeholderPoolLabel = 'example.com/your-label'

export const poolLabels: readonly string[] = [
  ...provisioners.map(({ poolLabel }) => poolLabel),
  placeholderPoolLabel,
]

export const spotLabels: ReadonlyMap<string, string> = new Map(
  provisioners.flatMap((provisioner) => Object.entries(provisioner.spotLabels)),
)

/** The pool and spot labels that the answers of the form select by. */
export const provisionerLabels: readonly string[] = [
  ...provisioners.map(({ poolLabel }) => poolLabel),
  ...spotLabels.keys(),
]

/** Such a pool has no node until a pod asks for it. */
export const isOnDemandPoolLabel = (label: string): boolean =>
  provisioners.some(({ poolLabel, autoModePlatform }) => autoModePlatform && poolLabel === label)

/** Matches `kubernetes.io/os` and `kubernetes.io/arch`, also with the old prefix `beta.`. */
const osOrArchLabelPattern = /^(?:beta\.)?kubernetes\.io\/(?:os|arch)$/

/** Returns the label that usually holds the name of a node pool on a platform, or else the placeholder. */
export function getPoolLabel(platform: Platform | null, mode: ClusterMode = {}): string {
  const [usualProvisioner] = listKnownProvisioners(platform, mode)
  return usualProvisioner?.poolLabel ?? placeholderPoolLabel
}

/** Lists the provisioners that could be in use. On a platform without known labels, these are all of them. */
export const listPossibleNodeProvisioners = (
  platform: Platform | null,
  mode: ClusterMode = {},
): readonly NodeProvisioner[] =>
  hasKnownNodeLabels(platform) ? listKnownProvisioners(platform, mode) : provisioners

export const hasKnownNodeLabels = (platform: Platform | null): boolean =>
  listKnownProvisioners(platform).length > 0

/** Any label can identify a node pool, except those for the system and processor that an image needs. */
export const canBePoolLabel = (label: string): boolean => !osOrArchLabelPattern.test(label)

function listKnownProvisioners(
  platform: Platform | null,
  { isAutoMode }: ClusterMode = {},
): readonly NodeProvisioner[] {
  if (platform === null) return []
  if (isAutoMode) return provisioners.filter(({ autoModePlatform }) => autoModePlatform === platform)
  return provisioners.filter(({ platforms }) => platforms.includes(platform))
}
