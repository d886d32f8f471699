import { t } from '../../i18n/index.ts'
import type { Manifest } from '../chart/render/chart.ts'
import { findCorednsSyncedToHost, readAsWorkload, type Workload } from '../cluster/topology/workloads.ts'
import type { Config, Release } from '../config.ts'
import { getPlatformFacts } from '../chart/facts/platform.ts'
import type { JsonObject } from '../text/json.ts'
import { checkRequiredHostObject } from '../cluster/needs/check-required-object.ts'
import {
  type AnsweredCheck,
  type HostCheck,
  buildClusterObjectCheck,
  type RequiredHostObject,
  buildNamespacedObjectCheck,
} from '../cluster/needs/check.ts'
import { listCustomKindChecks, listSyncedKindChecks } from '../cluster/needs/custom-resources.ts'
import {
  listChartDownloadChecks,
  listMappedNamespaceChecks,
  listServiceNameConflictChecks,
  listReferencedHostObjectChecks,
} from '../cluster/needs/named-objects.ts'
import { listNodeLabelChecks } from '../cluster/needs/nodes.ts'
import { listRbacBindingChecks } from '../cluster/needs/permissions.ts'
import type { InstallContributions } from '../cluster/needs/prerequisites.ts'
import { listAccountPullSecretChecks, listPodReferenceChecks } from '../cluster/needs/references.ts'
import { findPrivateRegistries, buildRegistryCheck } from '../cluster/needs/registries.ts'
import { listStorageChecks } from '../cluster/needs/storage.ts'
import { limitHostToVolumeNodes } from '../cluster/needs/disks/volume-nodes.ts'
import { listTenantWorkloadChecks } from '../cluster/needs/workloads.ts'
import { read } from '../text/values/tree.ts'
import { listSafeguardChecks } from '../cluster/needs/aks-safeguards.ts'
import { listKeepaliveChecks } from '../cluster/needs/keepalive.ts'
import { listPassthroughChecks } from '../cluster/needs/tls-passthrough.ts'
import { listExportChecks } from '../cluster/needs/kubeconfig-export.ts'
import { listDnsLoginChecks } from '../cluster/needs/pull-secrets.ts'
import { listFlagFileChecks } from '../cluster/needs/api-files.ts'
import { listCertificateChecks, listDatabaseChecks } from '../cluster/needs/external-store.ts'
import { formatEnsureNamespaceCommand } from '../text/shell/ensure-namespace.ts'
import { hasPrivateNodes } from '../cluster/topology/paths.ts'

export type {
  AnsweredCheck,
  HostCheck,
  RequiredHostObject,
  LabelRequirement,
} from '../cluster/needs/check.ts'

export { needsDisabledClusterRole } from '../cluster/needs/permissions.ts'

// A host check is something that must exist on the host cluster before the installation, such as a storage
// class or a Secret. This file collects all checks for an installation. Host facts (the output of kubectl, if
// the user provided it) tell whether each is met.

/** The objects of an installation, and the values from which they are rendered. */
interface Installation {
  readonly manifests: readonly Manifest[]
  readonly effectiveValues: JsonObject
  /** Whether the values disable a ClusterRole that the control plane needs. */
  readonly lacksClusterRole?: boolean
  /** What the enabled set-ups, such as a proxy or an audit log, need on the host cluster. */
  readonly setUps?: readonly InstallContributions[] | undefined
}

/** Everything from which the checks are derived. */
interface CheckInput extends Pick<Config, 'cluster' | 'release'> {
  readonly installation: Installation
  readonly hostFacts: Config['host']
  readonly renderedObjects: readonly JsonObject[]
  /** The rendered objects that have a pod template. */
  readonly workloads: readonly Workload[]
  /**
   * Checks whether the installation or Kubernetes itself creates the object that a check requires. Such a
   * check is needless. Only the kind and the name are compared, and not the namespace.
   */
  readonly isObjectProvided: (check: HostCheck) => boolean
}

/** Objects that every Kubernetes cluster has. */
const builtInObjectIds = [
  'PriorityClass/system-cluster-critical',
  'PriorityClass/system-node-critical',
  'ServiceAccount/default',
  'ConfigMap/kube-root-ca.crt',
]

/**
 * Lists everything that the host cluster needs before the rendered objects can run, drivers and classes
 * first. Each check has `isMet`, which is null if the host facts cannot tell. The list is empty if nothing is
 * rendered.
 * @param imageCopyCommands the commands that copy the images into the user's own registry
 */
export function listHostChecks(
  config: Pick<Config, 'cluster' | 'release' | 'host'>,
  installation: Installation,
  imageCopyCommands = '',
): readonly AnsweredCheck[] {
  const { cluster, release } = config
  const renderedObjects = listManifestObjects(installation.manifests)
  if (renderedObjects.length === 0) return []
  // Facts that were read from a virtual cluster say nothing about the host cluster.
  const hostFacts = config.host?.isVirtual ? null : config.host
  const workloads = renderedObjects.map(readAsWorkload).filter(hasPodTemplate)
  const isObjectProvided = createProvidedObjectTest(renderedObjects, release.name)
  const input = {
    cluster,
    release,
    installation,
    hostFacts,
    renderedObjects,
    workloads,
    isObjectProvided,
  }

  const uniqueChecksById = new Map(collectChecks(input, imageCopyCommands).map((check) => [check.id, check]))
  return [...uniqueChecksById.values()].map((check) => ({
    ...check,
    isMet: checkRequiredHostObject(hostFacts, check.requiredObject, release.namespace),
  }))
}

/** Collects the checks in the order in which they are shown. Some may appear twice. */
function collectChecks(input: CheckInput, imageCopyCommands: string): readonly HostCheck[] {
  const { cluster, release, installation, hostFacts, renderedObjects, workloads, isObjectProvided } = input
  const privateRegistries = findPrivateRegistries(workloads)
  // The example command that creates a pull secret can name only one registry.
  const exampleRegistryAddress = privateRegistries[0]?.address
  const podChecks = listPodChecks(input, exampleRegistryAddress)
  const settingChecks = listChecksForSettings(input)
  const mappedNamespaceChecks = listMappedNamespaceChecks(installation.manifests, release)
  const isMappedNamespace = ({ requiredObject: { kind, name } }: HostCheck): boolean =>
    kind === 'Namespace' && mappedNamespaceChecks.some((check) => check.requiredObject.name === name)
  const volumeHost = limitHostToVolumeNodes(hostFacts, installation.effectiveValues)
  return [
    ...omitChecks(listStorageChecks(renderedObjects, { cluster, host: volumeHost }), isObjectProvided),
    ...privateRegistries.map((registry) => buildRegistryCheck(registry, imageCopyCommands)),
    ...listNamespaceChecks(release, [...podChecks, ...settingChecks]),
    ...podChecks,
    ...listRbacBindingChecks(installation, release),
    ...listNodeChecks(input),
    ...listSafeguardChecks({ cluster, release, host: hostFacts }, renderedObjects),
    ...listKeepaliveChecks(installation.effectiveValues),
    ...listIngressClassChecks(input),
    ...listPassthroughChecks(installation.effectiveValues),
    ...omitChecks(
      listExportChecks(installation.effectiveValues, release, installation.manifests),
      isObjectProvided,
    ),
    ...renderedObjects.flatMap(listCustomKindChecks),
    ...listSyncedKindChecks(installation.effectiveValues),
    ...listTenantChecks(input),
    ...omitChecks(mappedNamespaceChecks, isObjectProvided),
    ...omitChecks(settingChecks, isMappedNamespace),
    ...listServiceNameConflictChecks(installation.effectiveValues, release),
    ...listChartDownloadChecks(installation.effectiveValues),
    ...listDnsLoginChecks(installation.effectiveValues, release),
  ]
}

function omitChecks(checks: readonly HostCheck[], isNeedless: (check: HostCheck) => boolean): HostCheck[] {
  return checks.filter((check) => !isNeedless(check))
}

function listManifestObjects(manifests: readonly Manifest[]): JsonObject[] {
  const objects: JsonObject[] = []
  for (const { object } of manifests) {
    if (object) objects.push(object)
  }
  return objects
}

/**
 * Any object can be read as a workload. This accepts those with a pod template, such as a StatefulSet, and so
 * not a single Pod.
 */
function hasPodTemplate({ kind, podSpec }: Workload): boolean {
  return kind !== 'Pod' && 'containers' in podSpec
}

/** Creates the test whether the chart, Kubernetes or the control plane creates the object of a check. */
function createProvidedObjectTest(
  renderedObjects: readonly JsonObject[],
  releaseName: string,
): (check: HostCheck) => boolean {
  const renderedObjectIds = renderedObjects.map(
    (object) => `${read.string(object, ['kind'])}/${read.scalarAsString(object, ['metadata', 'name'])}`,
  )
  const controlPlaneSecretIds = [`Secret/${releaseName}-certs`, `Secret/vc-${releaseName}`]
  const providedObjectIds = new Set([...builtInObjectIds, ...renderedObjectIds, ...controlPlaneSecretIds])
  return ({ requiredObject: { kind, name } }) => providedObjectIds.has(`${kind}/${name}`)
}

/** Lists checks for what the pods refer to, such as service accounts, pull secrets and priority classes. */
function listPodChecks(input: CheckInput, exampleRegistryAddress: string | undefined): readonly HostCheck[] {
  const { release, installation, renderedObjects, workloads, isObjectProvided } = input
  const releaseAndRegistry = { release, registry: exampleRegistryAddress }
  const checks = [
    ...listTenantAccountChecks(installation.effectiveValues, release),
    ...workloads.flatMap((workload) => listPodReferenceChecks(workload, releaseAndRegistry)),
    ...renderedObjects.flatMap((object) => listAccountPullSecretChecks(object, releaseAndRegistry)),
  ]
  return omitChecks(checks, isObjectProvided)
}

/**
 * Lists the check for the service account of the tenants' pods. The control plane uses this name even if the
 * chart does not create the account.
 */
function listTenantAccountChecks(effectiveValues: JsonObject, release: Release): readonly HostCheck[] {
  if (hasPrivateNodes(effectiveValues)) return []
  const configuredName = read.scalarAsString(effectiveValues, [
    'controlPlane',
    'advanced',
    'workloadServiceAccount',
    'name',
  ])
  const accountName = configuredName || `vc-workload-${release.name}`
  return [buildNamespacedObjectCheck('ServiceAccount', accountName, release.namespace)]
}

/**
 * Lists checks for the objects that settings and set-ups read, such as a Secret that is synced from the host
 * cluster.
 */
function listChecksForSettings({
  cluster,
  release,
  installation,
  isObjectProvided,
}: CheckInput): readonly HostCheck[] {
  const { effectiveValues, setUps = [] } = installation
  const checks = [
    ...listReferencedHostObjectChecks(effectiveValues, release),
    ...listCertificateChecks(effectiveValues, { cluster, release }),
    ...listFlagFileChecks(effectiveValues, { cluster, release }),
    ...listDatabaseChecks(effectiveValues, { cluster, release }),
    // A set-up may have a method that lists its own checks.
    ...setUps.flatMap((setUp) => setUp.listHostChecks?.(effectiveValues, { cluster, release }) ?? []),
  ]
  // A setting can name an object in any namespace, but the installation provides only those in its own.
  return omitChecks(checks, (check) => isInReleaseNamespace(check, release) && isObjectProvided(check))
}

/**
 * Lists the check for the namespace of a new release, if other checks need objects in that namespace. Helm
 * would create the namespace too late for those objects.
 */
function listNamespaceChecks(release: Release, otherChecks: readonly HostCheck[]): readonly HostCheck[] {
  if (release.isUpgrade) return []
  if (!otherChecks.some((check) => isInReleaseNamespace(check, release))) return []
  const namespaceCheck: HostCheck = {
    ...buildClusterObjectCheck('Namespace', release.namespace),
    help: {
      label: t`How to create it`,
      kind: 'preparation',
      text: formatEnsureNamespaceCommand(release.namespace),
    },
  }
  return [namespaceCheck]
}

function isInReleaseNamespace({ requiredObject }: HostCheck, release: Release): boolean {
  return requiredObject.namespace === release.namespace
}

/**
 * Lists checks for the node labels that the pods select, including those of CoreDNS if its pods run on the
 * host cluster.
 */
function listNodeChecks({ cluster, installation, workloads }: CheckInput): readonly HostCheck[] {
  const corednsWorkload = findCorednsSyncedToHost(installation.effectiveValues)
  const allWorkloads = corednsWorkload ? [...workloads, corednsWorkload] : workloads
  return listNodeLabelChecks(allWorkloads, cluster.platform)
}

function listIngressClassChecks({
  cluster,
  hostFacts,
  renderedObjects,
  isObjectProvided,
}: CheckInput): readonly HostCheck[] {
  // If the host facts do not list the IngressClasses, the built-in class of the platform is assumed to exist.
  const areClassesListed = Boolean(hostFacts?.ingressClasses)
  const assumedClassName = areClassesListed
    ? undefined
    : getPlatformFacts(cluster.platform).builtInIngressClass
  const checks = renderedObjects
    .filter((object) => object['kind'] === 'Ingress')
    .map((ingress) => read.string(ingress, ['spec', 'ingressClassName']))
    .filter((className) => className !== '' && className !== assumedClassName)
    .map((className) => buildClusterObjectCheck('IngressClass', className))
  return omitChecks(checks, isObjectProvided)
}

/** Lists checks for what the tenants' workloads need. */
function listTenantChecks({ cluster, installation, isObjectProvided }: CheckInput): readonly HostCheck[] {
  const checks = listTenantWorkloadChecks(installation.effectiveValues, cluster.platform)
  // Here a provided object counts only if it is cluster-scoped, because its namespace is not compared.
  return omitChecks(checks, (check) => isClusterScoped(check.requiredObject) && isObjectProvided(check))
}

function isClusterScoped({ namespace }: RequiredHostObject): boolean {
  return namespace === null
}

/** Checks whether to point a check out to the user, who then has to verify or fulfil it. */
export function needsUserAttention({ isMet, requiredObject, help }: AnsweredCheck): boolean {
  const isUnverified = isMet === null
  if (isUnverified) return true
  if (isMet) return false
  if (!isAbsenceReportedByRule(requiredObject)) return true
  // The user already sees a finding about the missing object. We repeat that only if we can add a manifest
  // that creates the object.
  return help?.kind === 'manifest'
}

/**
 * Checks whether a lint rule reports it if this object is missing. The rules cover the classes and drivers
 * that the values name, such as the StorageClass `fast`.
 */
function isAbsenceReportedByRule(requiredObject: RequiredHostObject): boolean {
  const { kind } = requiredObject
  // A check that accepts any StorageClass has the kind `StorageClassList`. The values name no class then.
  if (kind.endsWith('List')) return false
  // Of the cluster-scoped objects that checks require, only these are not classes or drivers.
  if (kind === 'Namespace' || kind === 'Node' || kind === 'WorkerNodes') return false
  return isClusterScoped(requiredObject)
}

/** Returns the new checks, without those that an existing check already covers. */
export function omitAlreadyCoveredChecks(
  newChecks: readonly HostCheck[],
  existingChecks: readonly HostCheck[],
): readonly HostCheck[] {
  return newChecks.filter(
    (newCheck) => !existingChecks.some((existingCheck) => coversCheck(existingCheck, newCheck)),
  )
}

/**
 * A check covers another if it has the same ID, or requires the same Secret or ConfigMap with at least the
 * same keys.
 */
function coversCheck(existingCheck: HostCheck, newCheck: HostCheck): boolean {
  if (existingCheck.id === newCheck.id) return true
  const existingObject = existingCheck.requiredObject
  const newObject = newCheck.requiredObject
  const isSameObject =
    existingObject.kind === newObject.kind &&
    existingObject.name === newObject.name &&
    existingObject.namespace === newObject.namespace
  const existingKeys = existingObject.keys
  if (!isSameObject || existingKeys === undefined) return false
  const newKeys = newObject.keys ?? []
  return newKeys.every((key) => existingKeys.includes(key))
}
