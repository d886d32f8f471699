import { type Json, type JsonObject, isObject } from '../../../text/json.ts'
import { type Labels, type Workload, listObjectsOfManifests } from '../workloads.ts'
import type { Manifest } from '../../../chart/render/chart.ts'
import type { Release } from '../../../config.ts'
import { type RenderedInstallation, resolveSyncedCorednsImage } from '../images/images.ts'
import { type TrialName, formatTrialName, trialLabelKey } from './names.ts'
import { addDefaultResources } from '../resources/pod-resources.ts'
import { type HostPod, listHostPods } from '../pods/host-pods.ts'
import { getAtPath, read, setAtPath } from '../../../text/values/tree.ts'
import { releaseParts } from '../resources/part-settings.ts'
import { isInReleaseNamespace } from '../resources/quota-usage.ts'
import { listBackupVolumeClaims } from '../host-manifests.ts'
import { matchesLabelSelector } from '../scheduling/selector.ts'
import { resolveNamespaceLimits } from '../resources/namespace-limits.ts'

// Builds the objects of the trial, for `kubectl create --dry-run=server`. Helm's dry run sends workloads, but
// most policies judge only their pods. If these objects are created by mistake, they start and bind nothing.

interface Draft {
  readonly part: TrialName['part']
  readonly source: string
  readonly object: JsonObject
}

/** Returns no objects if the chart is not rendered. */
export function buildTrialManifests(
  installation: RenderedInstallation,
  release: Pick<Release, 'name' | 'namespace'>,
): readonly Manifest[] {
  const objects = listObjectsOfManifests(installation.manifests)
  if (objects.length === 0) return []
  const partOrder: readonly string[] = [...releaseParts, 'role']
  const drafts = listDrafts(installation, objects)
    // The trial cannot enter another namespace that only the release creates.
    .filter(
      ({ object }) =>
        isInReleaseNamespace(object, release.namespace) ||
        !isRendered(objects, 'Namespace', read.string(object, ['metadata', 'namespace'])),
    )
    .toSorted((a, b) => partOrder.indexOf(a.part) - partOrder.indexOf(b.part))
  const selectors = objects.flatMap(listSelectors)
  const names = drafts.map(({ part }, index) =>
    formatTrialName({ release: release.name, part, position: index + 1, total: drafts.length }),
  )
  return drafts.map(({ source, object }, index) => {
    const annotations = omitKeys(read.object(object, ['metadata', 'annotations']), ['vClusterConfigHash'])
    const metadata = {
      name: names[index] ?? '',
      ...(object['kind'] !== 'ClusterRole' && {
        namespace: read.string(object, ['metadata', 'namespace']) || release.namespace,
      }),
      labels: {
        ...avoidSelectors(read.object(object, ['metadata', 'labels']), selectors),
        [trialLabelKey]: release.name,
      },
      ...(Object.keys(annotations).length > 0 && { annotations }),
    }
    return {
      source,
      object: { ...nameClaims(object, (offset) => names[index + 1 + offset] ?? ''), metadata },
    }
  })
}

/** The first volumes of a pod are those of its claim templates, whose claims follow it in the same order. */
function nameClaims(object: JsonObject, getClaimName: (offset: number) => string): JsonObject {
  if (object['kind'] !== 'Pod') return object
  const namePath = ['persistentVolumeClaim', 'claimName']
  const volumes = read
    .objectList(object, ['spec', 'volumes'])
    .map((volume, offset) =>
      getAtPath(volume, namePath) === null ? setAtPath(volume, namePath, getClaimName(offset)) : volume,
    )
  return setAtPath(object, ['spec', 'volumes'], volumes)
}

function listDrafts(installation: RenderedInstallation, objects: readonly JsonObject[]): readonly Draft[] {
  const { manifests, values } = installation
  // The release's own LimitRange does not exist yet, but the real pods will get its defaults.
  const { limitRanges, namespace } = resolveNamespaceLimits(objects, null)
  const draftWorkload = ({ workload, part }: HostPod, source: string): readonly Draft[] => {
    const ranges = isInReleaseNamespace(workload.object, namespace) ? limitRanges : []
    const ownNamespace = read.string(workload.object, ['metadata', 'namespace'])
    // A StatefulSet uses the last of several templates with the same name.
    const templatesByName = new Map(
      workload.claimTemplates.map((claim) => [getAtPath(claim, ['metadata', 'name']), claim]),
    )
    const claimTemplates = [...templatesByName.values()]
    const containers = workload.containers.map((container) =>
      part === 'coredns' ? { ...container, image: resolveSyncedCorednsImage(installation) } : container,
    )
    return [
      buildPod(addDefaultResources({ ...workload, containers, claimTemplates }, ranges), objects),
      ...claimTemplates.map(buildClaim),
    ].map((object) => ({
      part,
      source,
      object: setAtPath(object, ['metadata', 'namespace'], ownNamespace),
    }))
  }
  const pods = listHostPods(objects, values).filter(({ isEstimated }) => !isEstimated)
  const podsByObject = new Map(pods.map((pod) => [pod.workload.object, pod]))
  const renderedDrafts = manifests.flatMap(({ source, object }): readonly Draft[] => {
    if (!object) return []
    const kind = read.string(object, ['kind'])
    const pod = podsByObject.get(object)
    if (pod) return draftWorkload(pod, source)
    if (kind === 'PersistentVolumeClaim') return [{ part: 'other', source, object: buildClaim(object) }]
    const isRole = /^(Cluster)?Role$/.test(kind) && read.string(object, ['apiVersion']).startsWith('rbac.')
    return isRole ? [{ part: 'role', source, object }] : []
  })
  const coredns = pods.find(({ part }) => part === 'coredns')
  return [
    ...renderedDrafts,
    ...(coredns ? draftWorkload(coredns, 'coredns') : []),
    ...listBackupVolumeClaims(values, '').map((claim): Draft => ({
      part: 'backup',
      source: 'backup',
      object: buildClaim(claim),
    })),
  ]
}

function buildPod(workload: Workload, objects: readonly JsonObject[]): JsonObject {
  const { kind, object, podSpec, containers, initContainers, claimTemplates, podLabels } = workload
  const templateHolder = kind === 'CronJob' ? read.object(object, ['spec', 'jobTemplate']) : object
  const template = kind === 'Pod' ? object : read.object(templateHolder, ['spec', 'template'])
  // The API server would reject a reference to what is not installed yet, and a gate beside `nodeName`.
  const omittedKeys = ['serviceAccountName', 'serviceAccount', 'nodeName']
  if (isRendered(objects, 'PriorityClass', read.string(podSpec, ['priorityClassName'])))
    omittedKeys.push('priorityClassName')
  if (isRendered(objects, 'RuntimeClass', read.string(podSpec, ['runtimeClassName'])))
    omittedKeys.push('runtimeClassName')
  const claimNames = claimTemplates.map((claim) => read.scalarAsString(claim, ['metadata', 'name']))
  const volumes = [
    ...claimNames.map((name) => ({ name, persistentVolumeClaim: { claimName: null } })),
    ...read
      .objectList(podSpec, ['volumes'])
      .filter((volume) => !claimNames.includes(read.scalarAsString(volume, ['name']))),
  ]
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { labels: podLabels, annotations: read.object(template, ['metadata', 'annotations']) },
    spec: {
      ...omitKeys(podSpec, omittedKeys),
      volumes,
      initContainers,
      containers,
      schedulingGates: [{ name: trialLabelKey }],
    },
  }
}

function buildClaim(claim: JsonObject): JsonObject {
  // No volume has this label, and provisioners create none for a claim with a selector.
  const selector = { matchLabels: { [trialLabelKey]: 'never' } }
  const spec = {
    ...omitKeys(read.object(claim, ['spec']), ['volumeName', 'dataSource', 'dataSourceRef']),
    selector,
  }
  return { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: read.object(claim, ['metadata']), spec }
}

const isRendered = (objects: readonly JsonObject[], kind: string, name: string): boolean =>
  objects.some(
    (object) => object['kind'] === kind && read.scalarAsString(object, ['metadata', 'name']) === name,
  )

const omitKeys = (object: JsonObject, keys: readonly string[]): JsonObject =>
  Object.fromEntries(Object.entries(object).filter(([key]) => !keys.includes(key)))

function listSelectors(value: Json): readonly JsonObject[] {
  if (Array.isArray(value)) return value.flatMap(listSelectors)
  if (!isObject(value)) return []
  if ('matchLabels' in value || 'matchExpressions' in value) return [value]
  if (value['kind'] === 'Service') return [{ matchLabels: read.object(value, ['spec', 'selector']) }]
  return Object.values(value).flatMap(listSelectors)
}

/** The vCluster CLI and our own commands select by these labels. */
const identityLabelKeys = new Set(['app', 'release', 'k8s-app'])

/** Keeps as many labels as possible, because a policy may require them. */
function avoidSelectors(originalLabels: JsonObject, selectors: readonly JsonObject[]): Labels {
  let entries = Object.keys(originalLabels)
    // Such a label would add the rules of a ClusterRole to other roles.
    .filter((key) => !key.includes('aggregate-to'))
    .map(
      (key) =>
        [
          key,
          identityLabelKeys.has(key) ? 'wizard.trial' : read.scalarAsString(originalLabels, [key]),
        ] as const,
    )
  for (const selector of selectors) {
    if (!matchesLabelSelector(selector, Object.fromEntries(entries))) continue
    const selectedKeys = new Set([
      ...Object.keys(read.object(selector, ['matchLabels'])),
      ...read.objectList(selector, ['matchExpressions']).map(({ key }) => key),
    ])
    entries = entries.filter(([key]) => !selectedKeys.has(key))
  }
  return Object.fromEntries(entries)
}
