import type { Workload } from '../topology/workloads.ts'
import { type Json, type JsonArray, isObject } from '../../text/json.ts'
import { isSameJson, getAtPath, setAtPath, splitDottedPath, read } from '../../text/values/tree.ts'
import { parseSizeBytes, compareManifests, findImmutableStatefulSetChanges } from './compare-manifests.ts'
import { type ChangeEffect, createEffect } from './effect.ts'
import type { StepName } from './steps.ts'
import { listRejectedServiceChanges } from './service.ts'
import { findReleaseObjects, type RenderedRelease } from './rendered-release.ts'

// Finds the changes between the running release (`from`) and the new one (`to`) that touch immutable fields
// of Kubernetes objects, such as the volume claim templates of a StatefulSet, and names the manual steps that
// work around them.

/** The values section of each workload. */
const sections = {
  controlPlane: 'controlPlane.statefulSet',
  etcd: 'controlPlane.backingStore.etcd.deploy.statefulSet',
} as const

/**
 * Lists the changes that the Kubernetes API rejects. Helm still applies all others (helm pkg/kube/client.go).
 */
export function listImmutableFieldEffects(
  from: RenderedRelease,
  to: RenderedRelease,
): readonly ChangeEffect[] {
  const [before, after] = [findReleaseObjects(from), findReleaseObjects(to)]
  const rejections = [
    ...listStatefulSetEffects(before.controlPlane, after.controlPlane, 'controlPlane'),
    ...listStatefulSetEffects(before.etcd, after.etcd, 'etcd'),
    ...listRejectedServiceChanges(before.service, after.service),
    ...listUserObjectEffects(from, to),
  ]
  if (rejections.length === 0) return []
  // Helm deletes the old workload only after everything else was accepted.
  const isReplaced = before.controlPlane?.kind !== after.controlPlane?.kind
  return [
    ...rejections,
    createEffect('half-applied'),
    ...(isReplaced ? [createEffect('two-control-planes')] : []),
  ]
}

const hostManifestsSection = 'experimental.deploy.host'

const listUserManifests = ({ manifests }: RenderedRelease): RenderedRelease['manifests'] =>
  manifests.filter(({ source }) => source === 'templates/manifests.yaml')

/** Checks the user's own objects on the host cluster, such as a ConfigMap with `immutable: true`. */
function listUserObjectEffects(from: RenderedRelease, to: RenderedRelease): readonly ChangeEffect[] {
  const [before, after] = [listUserManifests(from), listUserManifests(to)]
  if (before.length === 0) return []
  const isRejected = compareManifests(before, after).changed.some(({ replaced }) => replaced === 'refused')
  return isRejected ? [createEffect('field-fixed', [splitDottedPath(hostManifestsSection)])] : []
}

/** Lists the changes to immutable fields of a StatefulSet, each with its manual steps. */
function listStatefulSetEffects(
  before: Workload | null,
  after: Workload | null,
  part: keyof typeof sections,
): readonly ChangeEffect[] {
  if (before?.kind !== 'StatefulSet' || after?.kind !== 'StatefulSet') return []
  const oldSpec = read.object(before.object, ['spec'])
  const newSpec = read.object(after.object, ['spec'])
  // The manual steps delete the StatefulSet. With this policy, its volume claims would be deleted too, so
  // they must be retained first.
  const deletesClaims =
    read.string(oldSpec, splitDottedPath('persistentVolumeClaimRetentionPolicy.whenDeleted')) === 'Delete'
  const prependRetainStep = (...steps: StepName[]): readonly StepName[] => [
    ...(deletesClaims ? (['retain-claims'] as const) : []),
    ...steps,
  ]
  // An effect names its workload only if that is not the control plane.
  const partDetail = part === 'etcd' ? { affectedComponent: 'etcd' as const } : {}
  return findImmutableStatefulSetChanges(oldSpec, newSpec).map((key) => {
    if (key === 'podManagementPolicy')
      return createEffect(
        'pod-management-fixed',
        [splitDottedPath(`${sections[part]}.scheduling.podManagementPolicy`)],
        {
          ...partDetail,
          remedySteps: prependRetainStep('orphan-statefulset', 'upgrade'),
        },
      )
    if (key !== 'volumeClaimTemplates')
      return createEffect('field-fixed', [splitDottedPath(sections[part])], partDetail)
    const name = classifyClaimChange(
      read.list(oldSpec, splitDottedPath(key)),
      read.list(newSpec, splitDottedPath(key)),
    )
    const steps = prependRetainStep('expand-claims', 'orphan-statefulset', 'upgrade')
    // `within` is the section to revert if none of the `paths` differs.
    const within = splitDottedPath(`${sections[part]}.persistence`)
    const paths = settingsPerClaimEffect[name].map((value) => [...within, 'volumeClaim', value])
    return createEffect(name, paths, {
      ...partDetail,
      fallbackSectionPath: within,
      ...(name === 'claims-grow-by-hand' ? { remedySteps: steps } : {}),
    })
  })
}

type ClaimEffect = 'claims-grow-by-hand' | 'claims-never-shrink' | 'claim-class-fixed' | 'claims-renamed'

/** The values behind each kind of difference between claim templates. */
const settingsPerClaimEffect: Readonly<Record<ClaimEffect, readonly string[]>> = {
  'claims-grow-by-hand': ['size'],
  'claims-never-shrink': ['size'],
  'claim-class-fixed': ['storageClass', 'accessModes'],
  'claims-renamed': ['enabled'],
}

const storageRequestPath = splitDottedPath('spec.resources.requests.storage')
const readClaimName = (claim: Json): string => read.string(claim, splitDottedPath('metadata.name'))

const omitResources = (claim: Json | undefined): Json =>
  isObject(claim) ? setAtPath(claim, splitDottedPath('spec.resources'), null) : null

/**
 * Tells how two lists of claim templates differ. Existing claims can only be expanded (kubernetes
 * `ValidatePersistentVolumeClaimUpdate`).
 */
function classifyClaimChange(before: JsonArray, after: JsonArray): ClaimEffect {
  const pairs = after.map(
    (claim) => [before.find((oldClaim) => readClaimName(oldClaim) === readClaimName(claim)), claim] as const,
  )
  if (before.length !== after.length || pairs.some(([oldClaim]) => oldClaim === undefined))
    return 'claims-renamed'
  if (!pairs.every(([oldClaim, claim]) => isSameJson(omitResources(oldClaim), omitResources(claim))))
    return 'claim-class-fixed'
  // The old size may be a variable, such as `${var.size}`. If the new one is smaller after all, Kubernetes
  // rejects the expansion.
  const isGrowing = pairs.every(
    ([oldClaim, claim]) => readClaimBytes(claim) >= (readClaimBytes(oldClaim ?? null) || 0),
  )
  return isGrowing ? 'claims-grow-by-hand' : 'claims-never-shrink'
}

/** Returns NaN if the claim has no size. */
const readClaimBytes = (claim: Json): number =>
  parseSizeBytes(getAtPath(claim, storageRequestPath)) ?? Number.NaN
