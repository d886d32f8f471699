import { t } from '../../i18n/index.ts'
import type { Manifest } from '../chart/render/chart.ts'
import { findCorednsSyncedToHost, readAsWorkload } from '../cluster/topology/workloads.ts'
import type { Config, Release } from '../config.ts'
import { type Platform, getPlatformFacts } from '../chart/facts/platform.ts'
import type { JsonObject } from '../text/json.ts'
import { isHostNeedMet } from '../cluster/needs/answer-need.ts'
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
  listFreeServiceNameChecks,
  listSourceObjectChecks,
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
export { lacksClusterRole } from '../cluster/needs/permissions.ts'

// A host check is something that must exist on the host cluster before the installation, such as a storage
// class or a Secret. Host facts (the output of kubectl, if the user provided it) tell whether it does.

/** The objects of an installation, and the values from which they are rendered. */
interface Installation {
  readonly manifests: readonly Manifest[]
  readonly effective: JsonObject
  /** Whether the values disable a ClusterRole that the control plane needs. */
  readonly lacksClusterRole?: boolean
  /** What the enabled set-ups, such as a proxy or an audit log, need on the host cluster. */
  readonly setUps?: readonly InstallContributions[] | undefined
}

/**
 * Lists everything that the host cluster needs before the rendered objects can run, drivers and classes
 * first. Each check has `isMet`, which is null if the host facts cannot tell. The list is empty if nothing is
 * rendered.
 * @param imageCopyCommands the commands that copy the images into the user's own registry
 */
export function listHostChecks(
  { cluster, release, host: facts }: Pick<Config, 'cluster' | 'release' | 'host'>,
  installation: Installation,
  imageCopyCommands = '',
): readonly AnsweredCheck[] {
  const { manifests, effective, setUps = [] } = installation
  // Facts that were read from a virtual cluster say nothing about the host.
  const host = facts?.isVirtual ? null : facts
  const objects = manifests.flatMap(({ object }) => (object ? [object] : []))
  if (objects.length === 0) return []

  // What the pods refer to: registries, service accounts, Secrets and the like.
  const workloads = objects
    .map(readAsWorkload)
    .filter(({ kind, podSpec }) => kind !== 'Pod' && 'containers' in podSpec)
  const registries = findPrivateRegistries(workloads)
  const podContext = { release, registry: registries[0]?.host }
  const mayBeMissing = createMissingObjectFilter(objects, release.name)
  const podRequirements = [
    ...listWorkloadAccountChecks(effective, release),
    ...workloads.flatMap((workload) => listPodReferenceChecks(workload, podContext)),
    ...objects.flatMap((object) => listAccountPullSecretChecks(object, podContext)),
  ].filter(mayBeMissing)

  // The objects on the host cluster that settings and set-ups read from.
  const isInReleaseNamespace = ({ requiredObject }: HostCheck): boolean =>
    requiredObject.namespace === release.namespace
  const sourceChecks = [
    ...listSourceObjectChecks(effective, release),
    ...setUps.flatMap((setUp) => setUp.listHostChecks?.(effective, { cluster, release }) ?? []),
  ].filter((check) => !isInReleaseNamespace(check) || mayBeMissing(check))
  const needsNamespaceFirst =
    !release.isUpgrade && [...podRequirements, ...sourceChecks].some(isInReleaseNamespace)

  // The platform's usual IngressClass is assumed to exist only if the real ones are unknown.
  const assumedPlatform = host?.ingressClasses ? null : cluster.platform
  const hostCoredns = findCorednsSyncedToHost(effective)
  const allChecks = [
    ...listStorageChecks(objects, { cluster, host }).filter(mayBeMissing),
    ...registries.map((registry) => buildRegistryCheck(registry, imageCopyCommands)),
    ...(needsNamespaceFirst ? [buildNamespaceCheck(release)] : []),
    ...podRequirements,
    ...listRbacBindingChecks(installation, release),
    ...listNodeLabelChecks([...workloads, ...(hostCoredns ? [hostCoredns] : [])], cluster.platform),
    ...objects.flatMap((object) => listIngressClassChecks(object, assumedPlatform)).filter(mayBeMissing),
    ...objects.flatMap(listCustomKindChecks),
    ...listSyncedKindChecks(effective),
    ...listTenantWorkloadChecks(effective, cluster.platform).filter(
      (check) => check.requiredObject.namespace !== null || mayBeMissing(check),
    ),
    ...sourceChecks,
    ...listFreeServiceNameChecks(effective, release),
    ...listChartDownloadChecks(effective),
  ]
  const uniqueChecks = new Map(allChecks.map((check) => [check.id, check])).values()
  return [...uniqueChecks].map((check) => ({
    ...check,
    isMet: isHostNeedMet(host, check.requiredObject, release.namespace),
  }))
}

/**
 * Checks whether the user has to create or change an object outside the values. If any other object is
 * missing, a rule reports an error.
 */
const isCreatedByUser = ({ kind, namespace }: RequiredHostObject): boolean =>
  kind === 'Namespace' || kind === 'Node' || kind.endsWith('List') || namespace !== null

/**
 * Checks whether the user still has to verify or fulfil a check. That includes a missing object for which we
 * offer a manifest, because the rule's error does not show it.
 */
export const isOpenCheck = ({ isMet, requiredObject, help }: AnsweredCheck): boolean =>
  isMet === null || (!isMet && (isCreatedByUser(requiredObject) || help?.kind === 'manifest'))

/** Returns the checks that the existing checks do not already cover. */
export const filterUncoveredChecks = (
  checks: readonly HostCheck[],
  existingChecks: readonly HostCheck[],
): readonly HostCheck[] =>
  checks.filter(
    (check) =>
      !existingChecks.some(
        (existingCheck) =>
          existingCheck.id === check.id || coversKeys(existingCheck.requiredObject, check.requiredObject),
      ),
  )

/**
 * Checks whether two needs are about the same Secret or ConfigMap, and the first includes all keys of the
 * second.
 */
const coversKeys = (existingNeed: RequiredHostObject, newNeed: RequiredHostObject): boolean =>
  existingNeed.keys !== undefined &&
  existingNeed.kind === newNeed.kind &&
  existingNeed.name === newNeed.name &&
  existingNeed.namespace === newNeed.namespace &&
  (newNeed.keys ?? []).every((key) => existingNeed.keys?.includes(key))

/** Objects that every Kubernetes cluster has. */
const builtInObjects = [
  'PriorityClass/system-cluster-critical',
  'PriorityClass/system-node-critical',
  'ServiceAccount/default',
  'ConfigMap/kube-root-ca.crt',
]

/**
 * Returns a predicate for checks whose object could be missing, because neither the chart, Kubernetes nor the
 * control plane creates it.
 */
function createMissingObjectFilter(
  objects: readonly JsonObject[],
  release: string,
): (check: HostCheck) => boolean {
  const providedObjects = new Set([
    ...builtInObjects,
    ...objects.map(
      (object) => `${read.string(object, ['kind'])}/${read.scalarAsString(object, ['metadata', 'name'])}`,
    ),
    `Secret/${release}-certs`,
    `Secret/vc-${release}`,
  ])
  return ({ requiredObject: { kind, name } }) => !providedObjects.has(`${kind}/${name}`)
}

/**
 * Requires the service account of the tenants' pods. The control plane uses this name even if the chart does
 * not create the account.
 */
function listWorkloadAccountChecks(effective: JsonObject, release: Release): readonly HostCheck[] {
  if (read.switchAsString(effective, ['privateNodes', 'enabled']) === 'true') return []
  const name = read.scalarAsString(effective, ['controlPlane', 'advanced', 'workloadServiceAccount', 'name'])
  return [
    buildNamespacedObjectCheck('ServiceAccount', name || `vc-workload-${release.name}`, release.namespace),
  ]
}

/**
 * Requires the namespace. Helm would create it too late for objects that must be in it before the
 * installation.
 */
const buildNamespaceCheck = ({ namespace }: Release): HostCheck => ({
  ...buildClusterObjectCheck('Namespace', namespace),
  help: {
    label: t`How to create it`,
    kind: 'preparation',
    text: formatCommandText('kubectl create namespace', namespace),
  },
})

function listIngressClassChecks(object: JsonObject, platform: Platform | null): readonly HostCheck[] {
  const name = object['kind'] === 'Ingress' ? read.string(object, ['spec', 'ingressClassName']) : ''
  return name === '' || name === getPlatformFacts(platform).ingressClass
    ? []
    : [buildClusterObjectCheck('IngressClass', name)]
}
