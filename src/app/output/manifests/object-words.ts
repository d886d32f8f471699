import { getAtPath } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import type { ListedObject } from './manifest-objects.ts'

// Describes what each rendered Kubernetes object is for, and sorts the objects into groups such as "Control
// plane" and "Permissions".

const formatPodCount = ({ object }: ListedObject): string => {
  const count = Number(getAtPath(object, ['spec', 'replicas']) ?? 1)
  return count === 1 ? t`1 pod` : t`${count} pods`
}

/** The description of each object, by the name of its chart template. */
const purposesByTemplate: Readonly<Record<string, (object: ListedObject) => string>> = {
  statefulset: (object) =>
    object.kind === 'Deployment'
      ? t`Runs the API in ${formatPodCount(object)}. Not a StatefulSet, because no pod gets its own volume.`
      : t`Runs the API in ${formatPodCount(object)}. A StatefulSet, so that each pod keeps its name and volume.`,
  'config-secret': () => t`Your values and the chart defaults. vCluster reads them at startup.`,
  service: () => t`The address of the API.`,
  'headless-service': () => t`A DNS name for each pod.`,
  'coredns-configmap': () => t`The manifests from which vCluster creates CoreDNS.`,
  'etcd-statefulset': (object) => t`Stores the data of the virtual cluster in ${formatPodCount(object)}.`,
  'etcd-service': () => t`The address at which the control plane reaches etcd.`,
  'etcd-headless-service': () => t`The DNS names by which the members find each other.`,
  serviceaccount: () => t`The identity of the control plane on the host cluster.`,
  'workload-serviceaccount': () => t`The identity of the tenants’ pods on the host cluster.`,
  'platform-rbac': () => t`Lets the control plane read its key for vCluster Platform.`,
}

/** For all other templates, and for the user's manifests. */
const purposesByKind: readonly (readonly [kinds: RegExp, purpose: () => string])[] = [
  [/^ClusterRole$/, () => t`Permissions on the whole host cluster.`],
  [/^Role$/, () => t`Permissions in this namespace.`],
  [/RoleBinding$/, () => t`Gives a role to a service account.`],
  [/^(?:Ingress|\w*Route)$/, () => t`Lets clients connect from outside the host cluster.`],
  [/^PodDisruptionBudget$/, () => t`Limits how many pods a drain stops at once.`],
  [/^NetworkPolicy$/, () => t`Limits the connections of pods.`],
  [/^ResourceQuota$/, () => t`Limits what the whole namespace may use.`],
  [/^LimitRange$/, () => t`Requests and limits for containers that have none.`],
  [/^ServiceMonitor$/, () => t`Lets Prometheus collect metrics.`],
  [/^PrometheusRule$/, () => t`Alerts for Prometheus.`],
  [/^CronJob$/, () => t`Runs a job on a schedule.`],
]

/** Says in one line what an object is for; empty if it is not known. */
export function describeObjectPurpose(object: ListedObject): string {
  // `source` is the path of the chart template, such as `templates/service.yaml`.
  const template = /^templates\/(.+)\.yaml$/.exec(object.source)?.[1] ?? ''
  const purpose = Object.hasOwn(purposesByTemplate, template)
    ? purposesByTemplate[template]
    : purposesByKind.find(([kinds]) => kinds.test(object.kind))?.[1]
  return purpose?.(object) ?? ''
}

/**
 * The groups in their order. An object is in the first one that matches its template. `co` stands for the
 * templates of the configuration Secret and of CoreDNS, and the last pattern matches everything.
 */
const groups: readonly (readonly [templates: RegExp, title: () => string])[] = [
  [/^templates\/(?:statefulset|co|(?:headless-)?service\b|ingress|tlsroute|pod-)/, () => t`Control plane`],
  [/^templates\/etcd-/, () => 'etcd'],
  [/^templates\/.*(?:role|rbac|serviceaccount)/, () => t`Permissions`],
  [/^templates\/(?:networkpolicy|resourcequota|limitrange)/, () => t`Isolation`],
  [/^templates\/manifests/, () => t`Your host manifests`],
  [/^/, () => t`Other objects`],
]

const findGroupIndex = ({ source }: ListedObject): number =>
  groups.findIndex(([templates]) => templates.test(source))

/**
 * The objects sorted by group, each with the heading of its group. Workloads and roles come first within a
 * group.
 */
export function groupObjects(
  objects: readonly ListedObject[],
): readonly (ListedObject & { readonly group: string })[] {
  return objects
    .toSorted(
      (a, b) =>
        findGroupIndex(a) - findGroupIndex(b) || Number(isWorkloadOrRole(b)) - Number(isWorkloadOrRole(a)),
    )
    .map((object) => ({ ...object, group: groups[findGroupIndex(object)]?.[1]() ?? '' }))
}

const isWorkloadOrRole = ({ kind }: ListedObject): boolean =>
  /^(?:Deployment|StatefulSet|ClusterRole|Role)$/.test(kind)
