import { getAtPath } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import type { DisplayedManifest } from './manifest-objects.ts'

// Describes what each rendered Kubernetes object is for, and sorts the objects into groups such as "Control
// plane" and "Permissions".

const formatPodCount = ({ object }: DisplayedManifest): string => {
  const count = Number(getAtPath(object, ['spec', 'replicas']) ?? 1)
  return count === 1 ? t`1 pod` : t`${count} pods`
}

/** The description of each object, by the name of its chart template. */
const purposesByTemplate: Readonly<Record<string, (object: DisplayedManifest) => string>> = {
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

interface KindPurpose {
  readonly kindPattern: RegExp
  readonly describe: () => string
}

/** The descriptions for all other templates, and for the user's manifests. */
const kindPurposes: readonly KindPurpose[] = [
  { kindPattern: /^ClusterRole$/, describe: () => t`Permissions on the whole host cluster.` },
  { kindPattern: /^Role$/, describe: () => t`Permissions in this namespace.` },
  { kindPattern: /RoleBinding$/, describe: () => t`Gives a role to a service account.` },
  {
    kindPattern: /^(?:Ingress|\w*Route)$/,
    describe: () => t`Lets clients connect from outside the host cluster.`,
  },
  { kindPattern: /^PodDisruptionBudget$/, describe: () => t`Limits how many pods a drain stops at once.` },
  { kindPattern: /^NetworkPolicy$/, describe: () => t`Limits the connections of pods.` },
  { kindPattern: /^ResourceQuota$/, describe: () => t`Limits what the whole namespace may use.` },
  { kindPattern: /^LimitRange$/, describe: () => t`Requests and limits for containers that have none.` },
  { kindPattern: /^ServiceMonitor$/, describe: () => t`Lets Prometheus collect metrics.` },
  { kindPattern: /^PrometheusRule$/, describe: () => t`Alerts for Prometheus.` },
  { kindPattern: /^CronJob$/, describe: () => t`Runs a job on a schedule.` },
]

/** Matches the path of a chart template, such as `templates/service.yaml`. */
const templatePathPattern = /^templates\/(?<templateName>.+)\.yaml$/

/** Says in one line what an object is for; empty if it is not known. */
export function describeObjectPurpose(object: DisplayedManifest): string {
  const templatePath = object.source
  const templateName = templatePathPattern.exec(templatePath)?.groups?.['templateName'] ?? ''
  const describeTemplate = Object.hasOwn(purposesByTemplate, templateName)
    ? purposesByTemplate[templateName]
    : undefined
  if (describeTemplate) return describeTemplate(object)
  const kindPurpose = kindPurposes.find(({ kindPattern }) => kindPattern.test(object.kind))
  return kindPurpose?.describe() ?? ''
}

/** The file names of the templates for the control plane start with one of these patterns. */
const controlPlaneTemplatePrefixes = [
  'statefulset',
  'co', // config-secret, coredns-configmap
  String.raw`(?:headless-)?service\b`, // but not serviceaccount
  'ingress',
  'tlsroute',
  'pod-', // pod-disruption-budget
]

interface ObjectGroup {
  readonly templatePattern: RegExp
  readonly getTitle: () => string
}

/** Matches every path. */
const anyTemplatePattern = /^/

/**
 * The groups in the order in which they are shown. An object is in the first one that matches the path of its
 * template.
 */
const groups: readonly ObjectGroup[] = [
  {
    templatePattern: new RegExp(`^templates/(?:${controlPlaneTemplatePrefixes.join('|')})`),
    getTitle: () => t`Control plane`,
  },
  { templatePattern: /^templates\/etcd-/, getTitle: () => 'etcd' },
  { templatePattern: /^templates\/.*(?:role|rbac|serviceaccount)/, getTitle: () => t`Permissions` },
  { templatePattern: /^templates\/(?:networkpolicy|resourcequota|limitrange)/, getTitle: () => t`Isolation` },
  { templatePattern: /^templates\/manifests/, getTitle: () => t`Your host manifests` },
  { templatePattern: anyTemplatePattern, getTitle: () => t`Other objects` },
]

interface ObjectInGroup extends DisplayedManifest {
  readonly groupTitle: string
}

/** Sorts the objects by group, and gives each the title of its group. */
export function sortAndAddGroupTitles(objects: readonly DisplayedManifest[]): readonly ObjectInGroup[] {
  return objects.toSorted(compareByGroup).map((object): ObjectInGroup => {
    const group = groups[findGroupIndex(object)]
    return { ...object, groupTitle: group?.getTitle() ?? '' }
  })
}

/** Within a group, workloads and roles come first. */
function compareByGroup(a: DisplayedManifest, b: DisplayedManifest): number {
  const groupOrder = findGroupIndex(a) - findGroupIndex(b)
  if (groupOrder !== 0) return groupOrder
  return Number(isWorkloadOrRole(b)) - Number(isWorkloadOrRole(a))
}

function findGroupIndex({ source: templatePath }: DisplayedManifest): number {
  return groups.findIndex(({ templatePattern }) => templatePattern.test(templatePath))
}

function isWorkloadOrRole({ kind }: DisplayedManifest): boolean {
  return ['Deployment', 'StatefulSet', 'ClusterRole', 'Role'].includes(kind)
}
