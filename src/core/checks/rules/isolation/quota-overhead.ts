import {
  computeDefaultContainerUsage,
  isInReleaseNamespace,
  computeQuotaUsage,
  normaliseQuotaKey,
} from '../../../cluster/topology/resources/quota-usage.ts'
import { takesLease } from '../../../cluster/topology/leader-election.ts'
import { getDnsLocation } from '../../../cluster/topology/workloads.ts'
import { bytesPerMebibyte, quantityToNumber, bytesPerGibibyte } from '../../../text/formats/quantity.ts'
import type { JsonObject } from '../../../text/json.ts'
import { getAtPath, splitDottedPath, read } from '../../../text/values/tree.ts'
import { installerTraitsById } from '../../../tool-names.ts'
import { listObjectsRenderedWithoutPlaceholders, getNamespaceLimits } from '../manifests/rendered-objects.ts'
import type { RuleContext } from '../../engine/rule.ts'
import { getUsageDefaults } from '../../../cluster/topology/resources/namespace-limits.ts'

// A ResourceQuota also counts the virtual cluster itself: the pods, Secrets and other objects of the control
// plane, etcd and CoreDNS. This file computes that overhead, and how many pods of tenants fit into the rest
// of the chart's quota.

const quotaPath = splitDottedPath('policies.resourceQuota.quota')
const countPrefix = 'count/'

/** Matches quota keys such as `limits.cpu` and `requests.memory`. */
const containerKeyPattern = /^(?:requests|limits)\.(?:cpu|memory|ephemeral-storage)$/
/** Matches quota keys such as `gp3.storageclass.storage.k8s.io/requests.storage`. */
const storageClassKeyPattern =
  /^.+\.storageclass\.storage\.k8s\.io\/(?:requests\.storage|persistentvolumeclaims)$/
const otherPodAndClaimKeys = ['requests.storage', 'count/persistentvolumeclaims', 'count/pods']

/**
 * Computes how much of a quota key the virtual cluster itself uses, or returns null if that is unknown. The
 * key may have its short form: `pods` means `count/pods`.
 */
export function computeQuotaOverhead(context: RuleContext, quotaKey: string): number | null {
  const key = normaliseQuotaKey(quotaKey)
  // A placeholder such as `${REPLICAS}` could make the rendering fail, so the chart is rendered without them.
  const objects = listObjectsRenderedWithoutPlaceholders(context)
  const isChartRendered = objects.length > 0
  if (!isChartRendered) return null
  // The chart renders no pods, and usually no volume claims. What they use follows from the templates and
  // replicas of the workloads.
  if (isPodOrClaimKey(key)) {
    const overheadByKey = computeQuotaUsage(
      objects,
      context.values,
      context.release.namespace,
      getUsageDefaults(getNamespaceLimits(context)),
    )
    return overheadByKey.get(key) ?? 0
  }
  // Other objects, as in `count/secrets`, are simply counted.
  if (!key.startsWith(countPrefix)) return null
  const resource = key.slice(countPrefix.length)
  return countOverheadObjects(context).get(resource) ?? 0
}

function isPodOrClaimKey(key: string): boolean {
  return (
    containerKeyPattern.test(key) || storageClassKeyPattern.test(key) || otherPodAndClaimKeys.includes(key)
  )
}

/** Helm creates these kinds no later than the ResourceQuota, so the quota cannot reject them. */
const kindsCreatedBeforeQuota = ['Namespace', 'NetworkPolicy', 'ResourceQuota']

/**
 * Counts the objects of the virtual cluster itself, by resource name: the rendered ones and those that appear
 * later.
 */
function countOverheadObjects(context: RuleContext): ReadonlyMap<string, number> {
  const countsByResource = new Map<string, number>()
  const add = (resource: string, count: number): void => {
    countsByResource.set(resource, (countsByResource.get(resource) ?? 0) + count)
  }
  for (const object of listObjectsRenderedWithoutPlaceholders(context)) {
    const kind = read.string(object, ['kind'])
    if (kindsCreatedBeforeQuota.includes(kind)) continue
    if (!isInReleaseNamespace(object, context.release.namespace)) continue
    add(toResourceName(object), 1)
    if (kind === 'StatefulSet') add('controllerrevisions.apps', 1)
    if (kind === 'Deployment') add('replicasets.apps', 1)
  }
  for (const [resource, count] of Object.entries(countRuntimeObjects(context))) add(resource, count)

  const serviceCount = countsByResource.get('services') ?? 0
  add('endpoints', serviceCount)
  add('endpointslices.discovery.k8s.io', serviceCount)
  return countsByResource
}

/** Returns the name under which a quota counts such objects: `services`, `statefulsets.apps`. */
function toResourceName(object: JsonObject): string {
  const plural = pluralizeKind(read.string(object, ['kind']).toLowerCase())
  const [apiGroup = '', version] = read.string(object, ['apiVersion']).split('/')
  // The core API has no group: its `apiVersion` is just `v1`.
  const isCoreApi = version === undefined
  return isCoreApi ? plural : `${plural}.${apiGroup}`
}

/**
 * Turns `service` into `services`, `networkpolicy` into `networkpolicies`, and `ingress` into `ingresses`.
 */
function pluralizeKind(kind: string): string {
  if (kind === 'endpoints') return kind
  if (kind.endsWith('s')) return `${kind}es`
  const finalYAfterConsonant = /(?<![aeiou])y$/
  return `${kind.replace(finalYAfterConsonant, 'ie')}s`
}

/**
 * Counts the objects that the control plane, its controllers and Kubernetes create in the namespace after the
 * installation.
 *
 * Sources: pkg/certs/ensure.go, pkg/setup/controllers.go and pkg/leaderelection of loft-sh/vcluster v0.36.1.
 * The remaining numbers were observed with Kubernetes 1.34.3 and Helm 4.2.0.
 */
function countRuntimeObjects(context: RuleContext): Readonly<Record<string, number>> {
  const { topology, catalog, values, renderedChart } = context
  const dnsLocation = getDnsLocation(values)
  const hostRootCertificates = 1
  // CoreDNS mounts its configuration and the root certificate of the virtual cluster.
  const corednsConfigMaps = dnsLocation === 'pods' ? 2 : 0
  const defaultServiceAccounts = 1
  const dnsServices = dnsLocation === 'none' ? 0 : 1
  const manifests = renderedChart?.manifests ?? []
  const leaderLeases = takesLease(topology.controlPlaneReplicas, catalog.chartVersion, manifests) ? 1 : 0
  return {
    secrets: countRuntimeSecrets(context),
    configmaps: hostRootCertificates + corednsConfigMaps,
    serviceaccounts: defaultServiceAccounts,
    services: dnsServices,
    'leases.coordination.k8s.io': leaderLeases,
  }
}

function countRuntimeSecrets(context: RuleContext): number {
  const { cluster } = context
  const adminKubeconfigs = 1
  const certificateSecrets = hasCertificateSecret(context) ? 1 : 0
  // The installer of the running release counts, or else the installer that the user has chosen.
  const installerId = cluster.previous?.installer?.tool ?? cluster.tool
  // An installer that only renders the chart, such as Argo CD, creates no Secret for the Helm release.
  const isOnlyRendered = installerId && installerTraitsById[installerId].onlyRenders
  const helmReleaseSecrets = isOnlyRendered ? 0 : 1
  return adminKubeconfigs + certificateSecrets + countExportedKubeconfigs(context) + helmReleaseSecrets
}

const firstMinorWithOnlyK8sDistro = 33

/**
 * The control plane stores its certificates in a Secret, except with the distributions k3s and k0s of older
 * charts.
 */
function hasCertificateSecret({ values, chartMinor }: RuleContext): boolean {
  if (chartMinor >= firstMinorWithOnlyK8sDistro) return true
  return !['k3s', 'k0s'].some((distro) => read.isTrue(values, ['controlPlane', 'distro', distro, 'enabled']))
}

/** Counts the additional kubeconfig Secrets that are exported to the namespace of the release. */
function countExportedKubeconfigs({ values, release }: RuleContext): number {
  const secretNames = new Set<string>()
  for (const secret of read.objectList(values, splitDottedPath('exportKubeConfig.additionalSecrets'))) {
    const name = read.string(secret, ['name'])
    const namespace = read.string(secret, ['namespace']) || release.namespace
    if (name !== '' && namespace === release.namespace) secretNames.add(name)
  }
  return secretNames.size
}

/** This absorbs the floating-point error in fractions of a CPU, such as 0.1. */
const roundingTolerance = 1e-9

/**
 * Counts the pods of tenants that fit into one key of the chart's quota beside the overhead. The count is
 * negative if even the overhead does not fit, and null if it cannot be computed.
 */
export function countFittingTenantPods(context: RuleContext, key: string): number | null {
  const amountPerPod = estimateAmountPerPod(context.values, normaliseQuotaKey(key))
  const allowedAmount = quantityToNumber(getAtPath(context.values, [...quotaPath, key]))
  if (!amountPerPod || allowedAmount === null) return null
  const overhead = computeQuotaOverhead(context, key)
  if (overhead === null) return null
  return Math.floor((allowedAmount - overhead) / amountPerPod + roundingTolerance)
}

/** Returns the amount of a key that holds the overhead and the pods, as a whole number or in whole Gi. */
export function suggestAmountForPods(context: RuleContext, key: string, tenantPods: number): number | string {
  const amountPerPod = estimateAmountPerPod(context.values, normaliseQuotaKey(key)) ?? 0
  const amount = (computeQuotaOverhead(context, key) ?? 0) + tenantPods * amountPerPod
  return isInBytes(key) ? `${Math.ceil(amount / bytesPerGibibyte)}Gi` : Math.ceil(amount)
}

const isInBytes = (key: string): boolean => key.includes('memory') || key.endsWith('storage')

/**
 * Estimates how much of a quota key one pod takes. It assumes one Service for each pod, and one container
 * with the defaults of the LimitRange. Returns null for a key that does not grow with the number of pods.
 */
function estimateAmountPerPod(values: JsonObject, key: string): number | null {
  if (key === 'count/pods' || key === 'count/services') return 1
  return containerKeyPattern.test(key) ? computeDefaultContainerUsage(values, key) : null
}

/**
 * Returns the keys and amounts of the quota in the user's file. Unlike `context.overrides`, that includes
 * amounts which repeat a chart default.
 */
export function readQuotaInUserFile({ overridesAsWritten, overrides }: RuleContext): JsonObject {
  return read.object(overridesAsWritten ?? overrides, quotaPath)
}

const mebibytesPerGibibyte = 1024

/**
 * Formats an amount, rounded up: bytes as `320Mi` or `1.25Gi`, and anything else with up to three decimals.
 */
export function formatQuotaAmount(key: string, amount: number): string {
  if (!isInBytes(key)) return String(Math.ceil(amount * 1000) / 1000)
  const mebibytes = amount / bytesPerMebibyte
  if (mebibytes < mebibytesPerGibibyte) return `${Math.ceil(mebibytes)}Mi`
  const gibibytes = mebibytes / mebibytesPerGibibyte
  return `${Math.ceil(gibibytes * 100) / 100}Gi`
}
