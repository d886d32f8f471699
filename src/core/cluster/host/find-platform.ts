import type { Platform } from '../../config.ts'
import type { HostFacts } from './host-facts.ts'

type PlatformClues = Pick<HostFacts, 'nodes' | 'storageClasses' | 'ingressClasses' | 'namespaces'>

/** Matches the name of an AKS node: `aks-pool1-12345678-vmss000000`, `aks-pool1-12345678-vms1`. */
const aksNodeNamePattern = /^aks-(?:hostedpool-|.+-vms[s\d])/

/** Before 4.20, OpenShift appends a commit hash to the version of its nodes, as in `v1.31.6+a1b2c3d`. */
const openShiftVersionPattern = /^v[\d.]+\+[0-9a-f]{7}$/

/**
 * Detects the Kubernetes platform of the host cluster, such as EKS or k3s, from the versions and names of its
 * nodes and from its classes. Returns null if too little was read to tell.
 */
export function findPlatform(clues: PlatformClues): Platform | null {
  const { nodes, storageClasses } = clues
  if (!nodes || nodes.length === 0) return null
  const nodeVersions = nodes.map(({ version }) => version ?? '')
  const hasVersionPart = (part: string): boolean => nodeVersions.some((version) => version.includes(part))
  if (hasVersionPart('-eks-')) return 'eks'
  if (hasVersionPart('-gke.')) return 'gke'
  if (hasVersionPart('+k3s')) return 'k3s'
  if (hasVersionPart('+rke2')) return 'rke2'
  if (nodes.some(({ name }) => aksNodeNamePattern.test(name))) return 'aks'
  if (isOpenShift(clues)) return 'openshift'

  // kind has only local-path storage. If the storage classes were not read, the node name alone decides.
  const hasOtherProvisioner = (storageClasses ?? []).some(
    ({ provisioner }) => provisioner !== 'rancher.io/local-path',
  )
  const hasKindNodeName = nodes.some(({ name }) => name.endsWith('-control-plane'))
  if (hasKindNodeName && !hasOtherProvisioner) return 'kind'

  // Managed platforms hide their control-plane nodes.
  if (nodes.some((node) => node.isControlPlane)) return 'bare-metal'
  // Without the versions of the nodes, the platform may still be one of those above.
  const wereVersionsRead = nodeVersions.some((version) => version !== '')
  return wereVersionsRead ? 'other' : null
}

/** Either can run any distribution, and is also what remains if the nodes show nothing. */
const unspecificPlatforms: readonly Platform[] = ['bare-metal', 'other']

/** Returns the platform that the nodes prove, if the user has chosen another one. */
export function findContradictingPlatform(
  chosen: Platform | null,
  host: HostFacts | null | undefined,
): Platform | null {
  if (!chosen || !host?.platform || host.platform === chosen) return null
  if (unspecificPlatforms.includes(chosen) || unspecificPlatforms.includes(host.platform)) return null
  // Only the names of nodes suggest kind, and they are free to choose outside a managed platform.
  return host.platform === 'kind' && chosen === 'talos' ? null : host.platform
}

function isOpenShift({ nodes, storageClasses, ingressClasses, namespaces }: PlatformClues): boolean {
  const roles = new Set(nodes?.flatMap((node) => node.roles ?? []))
  const classNames = new Set(storageClasses?.map(({ name }) => name))
  return [
    nodes?.some(({ version }) => openShiftVersionPattern.test(version ?? '')),
    nodes?.some(({ osImage }) => osImage?.startsWith('Red Hat Enterprise Linux CoreOS')),
    ingressClasses?.includes('openshift-default'),
    namespaces?.some(({ name }) => name === 'openshift-config'),
    // Other clusters have one or two of these names too.
    ['master', 'infra', 'worker'].every((role) => roles.has(role)),
    ['gp2-csi', 'gp3-csi'].every((name) => classNames.has(name)),
  ].includes(true)
}
