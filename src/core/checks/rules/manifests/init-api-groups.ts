import { type Distro, resolveDistro } from '../../../cluster/topology/distro.ts'
import type { JsonObject } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { parseCustomResourceGroup } from '../../startup-validation/index.ts'
import { type InitObject, listInitObjects } from './parse-init-manifests.ts'
import { isSectionSwitchedOn } from '../workloads/host-sync.ts'

// At startup, the control plane applies the "init manifests" of the values in the virtual cluster. These
// functions find out which API groups exist by then: those of Kubernetes, of vCluster, and of the manifests
// themselves.

/** The apiVersion of the core group, `v1`, names no group. */
const coreGroup = ''

const kubernetesGroups: ReadonlySet<string> = new Set([
  coreGroup,
  'apps',
  'autoscaling',
  'batch',
  'extensions',
  'policy',
  'admissionregistration.k8s.io',
  'apiextensions.k8s.io',
  'apiregistration.k8s.io',
  'authentication.k8s.io',
  'authorization.k8s.io',
  'rbac.authorization.k8s.io',
  'certificates.k8s.io',
  'coordination.k8s.io',
  'discovery.k8s.io',
  'events.k8s.io',
  'flowcontrol.apiserver.k8s.io',
  'internal.apiserver.k8s.io',
  'networking.k8s.io',
  'node.k8s.io',
  'resource.k8s.io',
  'scheduling.k8s.io',
  'storage.k8s.io',
  'storagemigration.k8s.io',
])

/** vCluster installs the definitions of each of these API groups if one of the listed features is on. */
const featuresByGroup: Readonly<Record<string, readonly string[]>> = {
  'cert-manager.io': ['integrations.certManager'],
  'external-secrets.io': ['integrations.externalSecrets'],
  'networking.istio.io': ['integrations.istio'],
  'kubevirt.io': ['integrations.kubeVirt'],
  'metallb.io': ['deploy.metallb'],
  'snapshot.storage.k8s.io': [
    'sync.toHost.volumeSnapshots',
    'sync.toHost.volumeSnapshotContents',
    'sync.fromHost.volumeSnapshotClasses',
    'deploy.volumeSnapshotController',
  ],
  'gateway.networking.k8s.io': [
    'sync.fromHost.gateways',
    'sync.fromHost.gatewayClasses',
    'sync.toHost.gatewayApi',
    'sync.toHost.gatewayApi.httpRoutes',
    'sync.toHost.gatewayApi.tlsRoutes',
    'sync.toHost.gatewayApi.gateways',
  ],
}

/** Captures `apps` in the apiVersion `apps/v1`. */
const apiGroupPattern = /^(?<group>[a-z0-9.-]+)\//

/**
 * Finds the first custom resource whose API group is not defined by vCluster, its distribution or the
 * manifests. All kinds of a defined group count as defined.
 */
export function findInitObjectWithUndefinedKind(
  values: JsonObject,
  chartMinor: number,
): InitObject | undefined {
  const definedGroups = new Set([
    ...listGroupsDefinedByVcluster(values),
    ...listGroupsDefinedByManifests(values),
  ])
  const objects = listInitObjects(values).filter(
    (object) => !isInKubernetesApiGroup(object) && !definedGroups.has(readInitObjectApiGroup(object)),
  )
  // The kinds of another distribution come last, because their finding may be milder.
  return (
    objects.find((object) => findDefiningDistro(object) === null) ??
    objects.find((object) => findDefiningDistro(object) !== resolveDistro(values, chartMinor))
  )
}

export function findDefiningDistro(object: InitObject): Distro | null {
  const group = readInitObjectApiGroup(object)
  // The other groups of cattle.io come with Rancher and its add-ons.
  if (group === 'helm.cattle.io' || group === 'k3s.cattle.io') return 'k3s'
  return group.endsWith('.k0sproject.io') ? 'k0s' : null
}

/** Finds the first custom resource whose API group is defined in the same manifests. */
export function findCustomResourceDefinedInManifests(values: JsonObject): InitObject | undefined {
  const definedGroups = new Set(listGroupsDefinedByManifests(values))
  return listInitObjects(values).find((object) => {
    const group = readInitObjectApiGroup(object)
    // A definition without `spec.group` has the empty group, but does not define the core group.
    return group !== coreGroup && definedGroups.has(group)
  })
}

export function isInKubernetesApiGroup(object: InitObject): boolean {
  return kubernetesGroups.has(readInitObjectApiGroup(object))
}

export function readInitObjectApiGroup({ apiVersion }: InitObject): string {
  return apiGroupPattern.exec(apiVersion)?.groups?.['group'] ?? coreGroup
}

function listGroupsDefinedByManifests(values: JsonObject): readonly string[] {
  return listInitObjects(values)
    .filter(({ kind }) => kind === 'CustomResourceDefinition' || kind === 'APIService')
    .map(({ object }) => read.string(object, ['spec', 'group']))
}

/** vCluster defines the custom resources that it syncs or proxies, and those of its enabled features. */
function listGroupsDefinedByVcluster(values: JsonObject): readonly string[] {
  const groups: string[] = []
  for (const section of ['sync.toHost', 'sync.fromHost', 'experimental.proxy']) {
    const customResources = read.object(values, splitDottedPath(`${section}.customResources`))
    for (const [resourceName, settings] of Object.entries(customResources)) {
      if (read.isTrue(settings, ['enabled'])) groups.push(parseCustomResourceGroup(resourceName))
    }
  }
  for (const [group, features] of Object.entries(featuresByGroup)) {
    if (features.some((feature) => isSectionSwitchedOn(values, feature))) groups.push(group)
  }
  return groups
}
