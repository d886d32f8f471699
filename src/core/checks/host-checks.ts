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
  listServiceNameConflictChecks,
  listReferencedHostObjectChecks,
} from '../cluster/needs/named-objects.ts'
import { listNodeLabelChecks } from '../cluster/needs/nodes.ts'
import { listRbacBindingChecks } from '../cluster/needs/permissions.ts'
import type { InstallContributions } from '../cluster/needs/prerequisites.ts'
import { listAccountPullSecretChecks, listPodReferenceChecks } from '../cluster/needs/references.ts'
import { findPrivateRegistries, buildRegistryCheck } from '../cluster/needs/registries.ts'
import { listStorageChecks } from '../cluster/needs/storage.ts'
import { listTenantWorkloadChecks } from '../cluster/needs/workloads.ts'
import { formatCommandText } from '../text/shell/command.ts'
import { read } from '../text/values/tree.ts'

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
   * Checks whether the user has to provide the object of a check. The user need not provide an object that
   * the installation or Kubernetes itself creates.
   */
  readonly needsObjectFromUser: (check: HostCheck) => boolean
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
  const needsObjectFromUser = createNeedsObjectFilter(renderedObjects, release.name)
  const input = {
    cluster,
    release,
    installation,
    hostFacts,
    renderedObjects,
    workloads,
    needsObjectFromUser,
  }

  const uniqueChecksById = new Map(collectChecks(input, imageCopyCommands).map((check) => [check.id, check]))
  return [...uniqueChecksById.values()].map((check) => ({
    ...check,
    isMet: checkRequiredHostObject(hostFacts, check.requiredObject, release.namespace),
  }))
}

/** Collects the checks in the order in which they are shown. Some may appear twice. */
function collectChecks(input: CheckInput, imageCopyCommands: string): readonly HostCheck[] {
  const { cluster, release, installation, hostFacts, renderedObjects, workloads, needsObjectFromUser } = input
  const privateRegistries = findPrivateRegistries(workloads)
  // The example command that creates a pull secret can name only one registry.
  const exampleRegistryAddress = privateRegistries[0]?.address
  const podChecks = listPodChecks(input, exampleRegistryAddress)
  const settingChecks = listChecksForSettings(input)
  return [
    ...listStorageChecks(renderedObjects, { cluster, host: hostFacts }).filter(needsObjectFromUser),
    ...privateRegistries.map((registry) => buildRegistryCheck(registry, imageCopyCommands)),
    ...listNamespaceChecks(release, [...podChecks, ...settingChecks]),
    ...podChecks,
    ...listRbacBindingChecks(installation, release),
    ...listNodeChecks(input),
    ...listIngressClassChecks(input),
    ...renderedObjects.flatMap(listCustomKindChecks),
    ...listSyncedKindChecks(installation.effectiveValues),
    ...listTenantChecks(input),
    ...settingChecks,
    ...listServiceNameConflictChecks(installation.effectiveValues, release),
    ...listChartDownloadChecks(installation.effectiveValues),
  ]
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

/**
 * Creates a filter that keeps a check unless the chart, Kubernetes or the control plane creates its object.
 */
function createNeedsObjectFilter(
  renderedObjects: readonly JsonObject[],
  releaseName: string,
): (check: HostCheck) => boolean {
  const renderedObjectIds = renderedObjects.map(
    (object) => `${read.string(object, ['kind'])}/${read.scalarAsString(object, ['metadata', 'name'])}`,
  )
  const controlPlaneSecretIds = [`Secret/${releaseName}-certs`, `Secret/vc-${releaseName}`]
  const providedObjectIds = new Set([...builtInObjectIds, ...renderedObjectIds, ...controlPlaneSecretIds])
  return ({ requiredObject: { kind, name } }) => !providedObjectIds.has(`${kind}/${name}`)
}

/** Requires what the pods refer to, such as service accounts, pull secrets and priority classes. */
function listPodChecks(input: CheckInput, exampleRegistryAddress: string | undefined): readonly HostCheck[] {
  const { release, installation, renderedObjects, workloads, needsObjectFromUser } = input
  const releaseAndRegistry = { release, registry: exampleRegistryAddress }
  return [
    ...listTenantAccountChecks(installation.effectiveValues, release),
    ...workloads.flatMap((workload) => listPodReferenceChecks(workload, releaseAndRegistry)),
    ...renderedObjects.flatMap((object) => listAccountPullSecretChecks(object, releaseAndRegistry)),
  ].filter(needsObjectFromUser)
}

/**
 * Requires the service account of the tenants' pods. The control plane uses this name even if the chart does
 * not create the account.
 */
function listTenantAccountChecks(effectiveValues: JsonObject, release: Release): readonly HostCheck[] {
  const hasPrivateNodes = read.switchAsString(effectiveValues, ['privateNodes', 'enabled']) === 'true'
  if (hasPrivateNodes) return []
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
 * Requires the objects that settings and set-ups read, such as a Secret that is synced from the host cluster.
 */
function listChecksForSettings({
  cluster,
  release,
  installation,
  needsObjectFromUser,
}: CheckInput): readonly HostCheck[] {
  const { effectiveValues, setUps = [] } = installation
  const checks = [
    ...listReferencedHostObjectChecks(effectiveValues, release),
    ...setUps.flatMap((setUp) => setUp.listHostChecks?.(effectiveValues, { cluster, release }) ?? []),
  ]
  // The installation creates objects only in the namespace of the release, so checks elsewhere always stay.
  return checks.filter((check) => !isInReleaseNamespace(check, release) || needsObjectFromUser(check))
}

/**
 * Requires the namespace of a new release if other checks need objects in it. Helm would create it too late
 * for those.
 */
function listNamespaceChecks(release: Release, otherChecks: readonly HostCheck[]): readonly HostCheck[] {
  if (release.isUpgrade) return []
  if (!otherChecks.some((check) => isInReleaseNamespace(check, release))) return []
  const namespaceCheck: HostCheck = {
    ...buildClusterObjectCheck('Namespace', release.namespace),
    help: {
      label: t`How to create it`,
      kind: 'preparation',
      text: formatCommandText('kubectl create namespace', release.namespace),
    },
  }
  return [namespaceCheck]
}

function isInReleaseNamespace({ requiredObject }: HostCheck, release: Release): boolean {
  return requiredObject.namespace === release.namespace
}

/**
 * Requires the node labels that the pods select, including those of CoreDNS if its pods run on the host
 * cluster.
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
  needsObjectFromUser,
}: CheckInput): readonly HostCheck[] {
  // If the host facts do not list the IngressClasses, the built-in class of the platform is assumed to exist.
  const areClassesListed = Boolean(hostFacts?.ingressClasses)
  const assumedClassName = areClassesListed
    ? undefined
    : getPlatformFacts(cluster.platform).builtInIngressClass
  return renderedObjects
    .filter((object) => object['kind'] === 'Ingress')
    .map((ingress) => read.string(ingress, ['spec', 'ingressClassName']))
    .filter((className) => className !== '' && className !== assumedClassName)
    .map((className) => buildClusterObjectCheck('IngressClass', className))
    .filter(needsObjectFromUser)
}

/**
 * Requires what the tenants' workloads need, except for cluster-scoped objects that the installation
 * provides.
 */
function listTenantChecks({ cluster, installation, needsObjectFromUser }: CheckInput): readonly HostCheck[] {
  return listTenantWorkloadChecks(installation.effectiveValues, cluster.platform).filter((check) => {
    const isClusterScoped = check.requiredObject.namespace === null
    return !isClusterScoped || needsObjectFromUser(check)
  })
}

/** Checks whether the user still has to verify or fulfil a check. */
export function needsUserAttention({ isMet, requiredObject, help }: AnsweredCheck): boolean {
  const isUnverified = isMet === null
  if (isUnverified) return true
  if (isMet) return false
  // A lint rule already reports a missing class or driver that the values name. Such a check needs attention
  // only if it offers a manifest for the missing object, because the rule does not show that manifest.
  if (isNamedClassOrDriver(requiredObject)) return help?.kind === 'manifest'
  return true
}

/**
 * Checks whether one particular cluster-scoped object is required, such as the StorageClass `fast`.
 * Namespaces and nodes do not count.
 */
function isNamedClassOrDriver({ kind, namespace }: RequiredHostObject): boolean {
  // A kind such as `StorageClassList` asks for any StorageClass.
  const acceptsAnyName = kind.endsWith('List')
  const isClusterScoped = namespace === null
  return isClusterScoped && !acceptsAnyName && kind !== 'Namespace' && kind !== 'Node'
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
