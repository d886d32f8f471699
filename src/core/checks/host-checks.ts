import { t } from '../../i18n/index.ts'
import type { Manifest } from '../chart/render/chart.ts'
import { corednsIn, workloadOf } from '../cluster/topology/workloads.ts'
import type { Config, Release } from '../config.ts'
import { type Platform, platformFacts } from '../chart/facts/platform.ts'
import type { JsonObject } from '../text/json.ts'
import { answerNeed } from '../cluster/needs/answer-need.ts'
import {
  type AnsweredCheck,
  type HostCheck,
  clusterObject,
  type HostNeed,
  namespacedObject,
} from '../cluster/needs/check.ts'
import { kindChecks, syncedKindChecks } from '../cluster/needs/custom-resources.ts'
import { chartChecks, freeNameChecks, sourceObjectChecks } from '../cluster/needs/named-objects.ts'
import { nodeChecks } from '../cluster/needs/nodes.ts'
import { permissionChecks } from '../cluster/needs/permissions.ts'
import type { Prerequisites } from '../cluster/needs/prerequisites.ts'
import { loginChecks, podChecks } from '../cluster/needs/references.ts'
import { registriesOf, registryCheck } from '../cluster/needs/registries.ts'
import { storageChecks } from '../cluster/needs/storage.ts'
import { workloadChecks } from '../cluster/needs/workloads.ts'
import { commandText } from '../text/shell/command.ts'
import { read } from '../text/values/tree.ts'

export type { AnsweredCheck, HostCheck, HostNeed, LabelNeed } from '../cluster/needs/check.ts'
export { lacksClusterRole } from '../cluster/needs/permissions.ts'

/** The objects of an installation, and the values from which they are rendered. */
interface Installed {
  readonly manifests: readonly Manifest[]
  readonly effective: JsonObject
  /** Whether the values disable a ClusterRole that the control plane needs. */
  readonly lacksClusterRole?: boolean
  readonly setUps?: readonly Prerequisites[] | undefined
}

/**
 * Everything that the host cluster needs before these objects can run, without duplicates, drivers and classes first. Empty if nothing is
 * rendered. Facts about the host cluster answer them.
 * @param copying the commands that copy the images into the user's own registry
 */
export function listHostChecks(
  { cluster, release, host: facts }: Pick<Config, 'cluster' | 'release' | 'host'>,
  installed: Installed,
  copying = '',
): readonly AnsweredCheck[] {
  const { manifests, effective, setUps = [] } = installed
  const host = facts?.isVirtual ? null : facts
  const objects = manifests.flatMap(({ object }) => (object ? [object] : []))
  if (objects.length === 0) return []
  const workloads = objects.map(workloadOf).filter(({ kind, pod }) => kind !== 'Pod' && 'containers' in pod)
  const registries = registriesOf(workloads)
  const ground = { release, registry: registries[0]?.host }
  const isMissing = missingFrom(objects, release.name)
  const inPods = [
    ...workloadAccount(effective, release),
    ...workloads.flatMap((workload) => podChecks(workload, ground)),
    ...objects.flatMap((object) => loginChecks(object, ground)),
  ].filter(isMissing)
  const isOwn = ({ needs }: HostCheck): boolean => needs.namespace === release.namespace
  const sources = [
    ...sourceObjectChecks(effective, release),
    ...setUps.flatMap((setUp) => setUp.host?.(effective, { cluster, release }) ?? []),
  ].filter((check) => !isOwn(check) || isMissing(check))
  const dns = corednsIn(effective)
  const all = [
    ...storageChecks(objects, { cluster, host }).filter(isMissing),
    ...registries.map((registry) => registryCheck(registry, copying)),
    ...(release.isUpgrade || ![...inPods, ...sources].some(isOwn) ? [] : [namespaceCheck(release)]),
    ...inPods,
    ...permissionChecks(installed, release),
    ...nodeChecks([...workloads, ...(dns ? [dns] : [])], cluster.platform),
    ...objects
      .flatMap((object) => ingressChecks(object, host?.ingressClasses ? null : cluster.platform))
      .filter(isMissing),
    ...objects.flatMap(kindChecks),
    ...syncedKindChecks(effective),
    ...workloadChecks(effective, cluster.platform).filter(
      (check) => check.needs.namespace !== null || isMissing(check),
    ),
    ...sources,
    ...freeNameChecks(effective, release),
    ...chartChecks(effective),
  ]
  const unique = new Map(all.map((check) => [check.id, check])).values()
  return [...unique].map((check) => ({ ...check, isMet: answerNeed(host, check.needs, release.namespace) }))
}

/** Missing objects that the user creates or changes outside the values. For all others, a rule has an error. */
const isCreatedByUser = ({ kind, namespace }: HostNeed): boolean =>
  kind === 'Namespace' || kind === 'Node' || kind.endsWith('List') || namespace !== null

/** Whether a check is left to the user. A missing object with a manifest stays, because the error of its rule has none. */
export const isOpenCheck = ({ isMet, needs, help }: AnsweredCheck): boolean =>
  isMet === null || (!isMet && (isCreatedByUser(needs) || help?.kind === 'manifest'))

/** The checks that others do not already cover. */
export const newChecks = (checks: readonly HostCheck[], known: readonly HostCheck[]): readonly HostCheck[] =>
  checks.filter((check) => !known.some((one) => one.id === check.id || hasKeys(one.needs, check.needs)))

/** Whether a known Secret or ConfigMap has all keys that another check asks for. */
const hasKeys = (known: HostNeed, asked: HostNeed): boolean =>
  known.keys !== undefined &&
  known.kind === asked.kind &&
  known.name === asked.name &&
  known.namespace === asked.namespace &&
  (asked.keys ?? []).every((key) => known.keys?.includes(key))

/** Objects that every Kubernetes cluster has. */
const alwaysThere = [
  'PriorityClass/system-cluster-critical',
  'PriorityClass/system-node-critical',
  'ServiceAccount/default',
  'ConfigMap/kube-root-ca.crt',
]

/** Returns whether an object could be missing: it is neither rendered nor created by Kubernetes or the control plane. */
function missingFrom(objects: readonly JsonObject[], release: string): (check: HostCheck) => boolean {
  const known = new Set([
    ...alwaysThere,
    ...objects.map((object) => `${read.text(object, ['kind'])}/${read.scalar(object, ['metadata', 'name'])}`),
    `Secret/${release}-certs`,
    `Secret/vc-${release}`,
  ])
  return ({ needs: { kind, name } }) => !known.has(`${kind}/${name}`)
}

/** The service account of the tenants' pods. The control plane uses this name even if the chart does not create the account. */
function workloadAccount(effective: JsonObject, release: Release): readonly HostCheck[] {
  if (read.word(effective, ['privateNodes', 'enabled']) === 'true') return []
  const name = read.scalar(effective, ['controlPlane', 'advanced', 'workloadServiceAccount', 'name'])
  return [namespacedObject('ServiceAccount', name || `vc-workload-${release.name}`, release.namespace)]
}

/** Objects that must exist first need the namespace, which Helm would create too late. */
const namespaceCheck = ({ namespace }: Release): HostCheck => ({
  ...clusterObject('Namespace', namespace),
  help: {
    label: t`How to create it`,
    kind: 'preparation',
    text: commandText('kubectl create namespace', namespace),
  },
})

function ingressChecks(object: JsonObject, platform: Platform | null): readonly HostCheck[] {
  const name = object['kind'] === 'Ingress' ? read.text(object, ['spec', 'ingressClassName']) : ''
  return name === '' || name === platformFacts(platform).ingressClass
    ? []
    : [clusterObject('IngressClass', name)]
}
