import type { JsonObject } from '../../../text/json.ts'
import { type Workload, listObjectsOfManifests } from '../workloads.ts'
import type { Manifest } from '../../../chart/render/chart.ts'
import type { Release } from '../../../config.ts'
import { type RenderedInstallation, resolveSyncedCorednsImage } from '../images/images.ts'
import {
  type TrialName,
  type TrialObjectKind,
  formatTrialName,
  formatTrialWorkloadName,
  trialParts,
} from './names.ts'
import { addDefaultResources } from '../resources/pod-resources.ts'
import { type HostPod, listHostPods } from '../pods/host-pods.ts'
import { getAtPath, read, setAtPath } from '../../../text/values/tree.ts'
import { isInReleaseNamespace } from '../resources/quota-usage.ts'
import { listBackupVolumeClaims } from '../host-manifests.ts'
import {
  buildInertWorkload,
  buildTrialMetadata,
  gatePodSpec,
  getPodTemplatePath,
  listSelectors,
  omitKeys,
  preventBinding,
  removeLimits,
} from './inert.ts'
import { resolveNamespaceLimits } from '../resources/namespace-limits.ts'

// Builds the objects of the trial, for `kubectl create --dry-run=server`. Most policies judge pods, which
// Helm never sends, and some judge workloads.

export interface TrialDraft {
  readonly part: TrialName['part']
  readonly kind: TrialObjectKind
  readonly source: string
  readonly object: JsonObject
  /** What a pod or workload was made from. */
  readonly workload?: Workload
}

/** Returns no objects if the chart is not rendered. */
export function buildTrialManifests(
  installation: RenderedInstallation,
  release: Pick<Release, 'name' | 'namespace'>,
): readonly Manifest[] {
  const drafts = listTrialDrafts(installation)
  const selectors = listObjectsOfManifests(installation.manifests).flatMap(listSelectors)
  const identity = { release: release.name, selectors }
  const names = drafts.map(({ part, kind }, index) => {
    const name = { release: release.name, part, position: index + 1, total: drafts.length }
    return kind === 'workload' ? formatTrialWorkloadName(name) : formatTrialName(name)
  })
  return drafts.map((draft, index) => {
    const { part, kind, source } = draft
    const name = names[index] ?? ''
    let object = nameClaims(draft.object, (offset) => names[index + 1 + offset] ?? '')
    if (kind === 'workload') object = buildInertWorkload(object, name, identity)
    if (part === 'coredns')
      object = setAtPath(
        object,
        ['spec', 'containers', '0', 'image'],
        resolveSyncedCorednsImage(installation),
      )
    const metadata = {
      name,
      ...(object['kind'] !== 'ClusterRole' && {
        namespace: read.string(object, ['metadata', 'namespace']) || release.namespace,
      }),
      ...buildTrialMetadata(object, identity),
      ...buildOwnerReferences(draft, name),
    }
    return { source, object: { ...object, metadata } }
  })
}

const ownerKinds: Readonly<Record<string, string>> = { Deployment: 'ReplicaSet', CronJob: 'Job' }
const ownerApiVersions: Readonly<Record<string, string>> = { Service: 'v1', Job: 'batch/v1' }

/**
 * No object has this UID, so Kubernetes deletes a pod that is created by mistake. `blockOwnerDeletion` would
 * need rights on the owner. A synced pod belongs to the Service of the control plane.
 */
function buildOwnerReferences({ part, kind: draftKind, workload }: TrialDraft, name: string): JsonObject {
  if (draftKind !== 'pod' || !workload || workload.kind === 'Pod') return {}
  const kind = part === 'coredns' ? 'Service' : (ownerKinds[workload.kind] ?? workload.kind)
  const apiVersion = ownerApiVersions[kind] ?? 'apps/v1'
  const uid = '00000000-0000-4000-8000-000000000000'
  return { ownerReferences: [{ apiVersion, kind, name, uid, controller: true }] }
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

/** Lists the objects in the order in which they are sent. */
export function listTrialDrafts({
  manifests,
  values,
}: Pick<RenderedInstallation, 'manifests' | 'values'>): readonly TrialDraft[] {
  const objects = listObjectsOfManifests(manifests)
  if (objects.length === 0) return []
  // The release's own LimitRange does not exist yet, but the real pods will get its defaults.
  const { limitRanges, namespace } = resolveNamespaceLimits(objects, null)
  const draftWorkload = ({ workload, part }: HostPod, source: string): readonly TrialDraft[] => {
    const ranges = isInReleaseNamespace(workload.object, namespace) ? limitRanges : []
    const ownNamespace = read.string(workload.object, ['metadata', 'namespace'])
    // A StatefulSet uses the last of several templates with the same name.
    const templatesByName = new Map(
      workload.claimTemplates.map((claim) => [getAtPath(claim, ['metadata', 'name']), claim]),
    )
    const claimTemplates = [...templatesByName.values()]
    const draft = (kind: TrialObjectKind, object: JsonObject): TrialDraft => ({
      part,
      kind,
      source,
      workload,
      object: setAtPath(object, ['metadata', 'namespace'], ownNamespace),
    })
    const hasWorkloadOnHost = part !== 'coredns' && workload.kind !== 'Pod'
    return [
      draft('pod', buildPod(addDefaultResources({ ...workload, claimTemplates }, ranges), objects)),
      ...claimTemplates.map((claim) => draft('claim', buildClaim(claim))),
      ...(hasWorkloadOnHost ? [draft('workload', workload.object)] : []),
    ]
  }
  const pods = listHostPods(objects, values).filter(({ isEstimated }) => !isEstimated)
  const podsByObject = new Map(pods.map((pod) => [pod.workload.object, pod]))
  const renderedDrafts = manifests.flatMap(({ source, object }): readonly TrialDraft[] => {
    if (!object) return []
    const kind = read.string(object, ['kind'])
    const pod = podsByObject.get(object)
    if (pod) return draftWorkload(pod, source)
    if (kind === 'PersistentVolumeClaim')
      return [{ part: 'other', kind: 'claim', source, object: buildClaim(object) }]
    if (kind === 'ResourceQuota' || kind === 'LimitRange')
      return [{ part: 'limits', kind: 'limits', source, object: removeLimits(object) }]
    const isRole = /^(Cluster)?Role$/.test(kind) && read.string(object, ['apiVersion']).startsWith('rbac.')
    return isRole ? [{ part: 'role', kind: 'role', source, object }] : []
  })
  const coredns = pods.find(({ part }) => part === 'coredns')
  const drafts = [
    ...renderedDrafts,
    ...(coredns ? draftWorkload(coredns, 'coredns') : []),
    ...listBackupVolumeClaims(values, '').map((claim): TrialDraft => ({
      part: 'backup',
      kind: 'claim',
      source: 'backup',
      object: buildClaim(claim),
    })),
  ]
  // The trial cannot enter another namespace that only the release creates.
  const canBeSent = ({ object }: TrialDraft): boolean =>
    isInReleaseNamespace(object, namespace) ||
    !isRendered(objects, 'Namespace', read.string(object, ['metadata', 'namespace']))
  return drafts.filter(canBeSent).toSorted((a, b) => rankDraft(a) - rankDraft(b))
}

/** Objects that a release has added come last, so that the others keep their positions in earlier trials. */
function rankDraft({ part, kind }: TrialDraft): number {
  const isAddedLater = kind === 'workload' || kind === 'limits'
  return trialParts.indexOf(part) + (isAddedLater ? trialParts.length : 0)
}

function buildPod(workload: Workload, objects: readonly JsonObject[]): JsonObject {
  const { kind, object, podSpec, containers, initContainers, claimTemplates, podLabels } = workload
  const template = kind === 'Pod' ? object : read.object(object, getPodTemplatePath(kind))
  // The API server would reject a reference to what is not installed yet.
  const omittedKeys = ['serviceAccountName', 'serviceAccount']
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
    spec: gatePodSpec({ ...omitKeys(podSpec, omittedKeys), volumes, initContainers, containers }),
  }
}

const buildClaim = (claim: JsonObject): JsonObject => ({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  ...preventBinding(claim),
})

const isRendered = (objects: readonly JsonObject[], kind: string, name: string): boolean =>
  objects.some(
    (object) => object['kind'] === kind && read.scalarAsString(object, ['metadata', 'name']) === name,
  )
