import type { Workload } from '../../topology/workloads.ts'
import { type Json, type JsonArray, type JsonObject, isObject } from '../../../text/json.ts'
import { isSameJson, getAtPath, setAtPath, splitDottedPath, read } from '../../../text/values/tree.ts'
import { compareManifests } from '../compare-manifests.ts'
import { parseSizeBytes, findImmutableStatefulSetChanges } from './immutable-fields.ts'
import { type ChangeEffect, createEffect } from '../effect.ts'
import type { RemedyStepId } from '../remedy-steps.ts'
import { listRejectedServiceChanges } from './service.ts'
import { findReleaseObjects, type RenderedRelease } from '../rendered-release.ts'

// Finds the changes to a running virtual cluster that touch immutable fields of Kubernetes objects, such as
// the volume claim templates of a StatefulSet, and names the manual steps that work around them. In the ID of
// an effect, `-fixed` means immutable.

/** The parts of a virtual cluster that can run as a StatefulSet. */
type Component = 'controlPlane' | 'etcd'

const valuesSectionByComponent: Readonly<Record<Component, string>> = {
  controlPlane: 'controlPlane.statefulSet',
  etcd: 'controlPlane.backingStore.etcd.deploy.statefulSet',
}

interface StatefulSetUpdate {
  readonly component: Component
  readonly oldSpec: JsonObject
  readonly newSpec: JsonObject
}

type ClaimEffectId = 'claims-grow-by-hand' | 'claims-never-shrink' | 'claim-class-fixed' | 'claims-renamed'

/** The settings below `persistence.volumeClaim` that cause each effect. */
const settingKeysByClaimEffect: Readonly<Record<ClaimEffectId, readonly string[]>> = {
  'claims-grow-by-hand': ['size'],
  'claims-never-shrink': ['size'],
  'claim-class-fixed': ['storageClass', 'accessModes'],
  'claims-renamed': ['enabled'],
}

const hostManifestsSection = 'experimental.deploy.host'
const storageRequestPath = splitDottedPath('spec.resources.requests.storage')

/** Lists the changes that the Kubernetes API rejects, and what follows from a rejection. */
export function listImmutableFieldEffects(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
): readonly ChangeEffect[] {
  const oldObjects = findReleaseObjects(runningRelease)
  const newObjects = findReleaseObjects(newRelease)
  const effects = [
    ...listStatefulSetEffects(oldObjects.controlPlane, newObjects.controlPlane, 'controlPlane'),
    ...listStatefulSetEffects(oldObjects.etcd, newObjects.etcd, 'etcd'),
    ...listRejectedServiceChanges(oldObjects.service, newObjects.service),
    ...listHostManifestEffects(runningRelease, newRelease),
  ]
  if (effects.length === 0) return []
  // Helm still applies all other changes (helm pkg/kube/client.go), so the upgrade ends half done.
  effects.push(createEffect('half-applied'))
  // If a Deployment replaces a StatefulSet or the reverse, Helm deletes the old one only after everything
  // else was accepted. After a rejection, both therefore run.
  const isWorkloadKindChanged = oldObjects.controlPlane?.kind !== newObjects.controlPlane?.kind
  if (isWorkloadKindChanged) effects.push(createEffect('two-control-planes'))
  return effects
}

/** Checks the user's own objects on the host cluster, such as a ConfigMap with `immutable: true`. */
function listHostManifestEffects(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
): readonly ChangeEffect[] {
  const oldManifests = listHostManifests(runningRelease)
  if (oldManifests.length === 0) return []
  const { changed: changedObjects } = compareManifests(oldManifests, listHostManifests(newRelease))
  const isRejected = changedObjects.some(({ rejectedFields }) => rejectedFields.length > 0)
  return isRejected ? [createEffect('field-fixed', [splitDottedPath(hostManifestsSection)])] : []
}

function listHostManifests({ manifests }: RenderedRelease): RenderedRelease['manifests'] {
  return manifests.filter(({ source }) => source === 'templates/manifests.yaml')
}

/** Returns one effect for each immutable field of a StatefulSet that changes. */
function listStatefulSetEffects(
  oldWorkload: Workload | null,
  newWorkload: Workload | null,
  component: Component,
): readonly ChangeEffect[] {
  if (oldWorkload?.kind !== 'StatefulSet' || newWorkload?.kind !== 'StatefulSet') return []
  const oldSpec = read.object(oldWorkload.object, ['spec'])
  const newSpec = read.object(newWorkload.object, ['spec'])
  const update = { component, oldSpec, newSpec }
  return findImmutableStatefulSetChanges(oldSpec, newSpec).map((field) => {
    if (field === 'podManagementPolicy') return buildPodManagementEffect(update)
    if (field === 'volumeClaimTemplates') return buildClaimTemplatesEffect(update)
    return createEffect(
      'field-fixed',
      [splitDottedPath(valuesSectionByComponent[component])],
      buildComponentField(component),
    )
  })
}

/** An effect names its component only if that is not the control plane. */
function buildComponentField(component: Component): Pick<ChangeEffect, 'affectedComponent'> {
  return component === 'etcd' ? { affectedComponent: 'etcd' } : {}
}

function buildPodManagementEffect({ component, oldSpec }: StatefulSetUpdate): ChangeEffect {
  const path = splitDottedPath(`${valuesSectionByComponent[component]}.scheduling.podManagementPolicy`)
  const remedySteps = prependRetainStepIfNeeded(oldSpec, ['orphan-statefulset', 'upgrade'])
  return createEffect('pod-management-fixed', [path], { ...buildComponentField(component), remedySteps })
}

function buildClaimTemplatesEffect({ component, oldSpec, newSpec }: StatefulSetUpdate): ChangeEffect {
  const effectId = classifyClaimChange(
    read.list(oldSpec, ['volumeClaimTemplates']),
    read.list(newSpec, ['volumeClaimTemplates']),
  )
  const persistencePath = splitDottedPath(`${valuesSectionByComponent[component]}.persistence`)
  const paths = settingKeysByClaimEffect[effectId].map((key) => [...persistencePath, 'volumeClaim', key])
  // If none of `paths` has changed, another setting in `persistence` is the cause. The user must then revert
  // that section.
  const details: Partial<ChangeEffect> = {
    ...buildComponentField(component),
    fallbackSectionPath: persistencePath,
  }
  if (effectId !== 'claims-grow-by-hand') return createEffect(effectId, paths, details)
  const remedySteps = prependRetainStepIfNeeded(oldSpec, ['expand-claims', 'orphan-statefulset', 'upgrade'])
  return createEffect(effectId, paths, { ...details, remedySteps })
}

/**
 * The manual steps delete the StatefulSet. If its volume claims would be deleted with it, a step that retains
 * them is added at the front.
 */
function prependRetainStepIfNeeded(
  oldSpec: JsonObject,
  steps: readonly RemedyStepId[],
): readonly RemedyStepId[] {
  const retentionPolicy = read.string(
    oldSpec,
    splitDottedPath('persistentVolumeClaimRetentionPolicy.whenDeleted'),
  )
  return retentionPolicy === 'Delete' ? ['retain-claims', ...steps] : steps
}

/**
 * Tells how two lists of claim templates differ. Existing claims can only be expanded (kubernetes
 * `ValidatePersistentVolumeClaimUpdate`).
 */
function classifyClaimChange(oldClaims: JsonArray, newClaims: JsonArray): ClaimEffectId {
  const pairs: { readonly oldClaim: Json; readonly newClaim: Json }[] = []
  for (const newClaim of newClaims) {
    const oldClaim = oldClaims.find((claim) => readClaimName(claim) === readClaimName(newClaim))
    if (oldClaim !== undefined) pairs.push({ oldClaim, newClaim })
  }
  // An added or removed claim has the same effect as a renamed one.
  const hasSameClaimNames = oldClaims.length === newClaims.length && pairs.length === newClaims.length
  if (!hasSameClaimNames) return 'claims-renamed'
  const differsOnlyInSize = pairs.every(({ oldClaim, newClaim }) =>
    isSameJson(omitResources(oldClaim), omitResources(newClaim)),
  )
  if (!differsOnlyInSize) return 'claim-class-fixed'
  const canExpand = pairs.every(({ oldClaim, newClaim }) => isAtLeastAsLarge(newClaim, oldClaim))
  return canExpand ? 'claims-grow-by-hand' : 'claims-never-shrink'
}

function readClaimName(claim: Json): string {
  return read.string(claim, splitDottedPath('metadata.name'))
}

function omitResources(claim: Json): Json {
  return isObject(claim) ? setAtPath(claim, splitDottedPath('spec.resources'), null) : null
}

function isAtLeastAsLarge(newClaim: Json, oldClaim: Json): boolean {
  const newBytes = parseSizeBytes(getAtPath(newClaim, storageRequestPath))
  // The old size may be a variable, such as `${var.size}`, and then counts as 0. If the variable is in fact
  // larger than the new size, Kubernetes rejects the expansion.
  const oldBytes = parseSizeBytes(getAtPath(oldClaim, storageRequestPath)) ?? 0
  return newBytes !== null && newBytes >= oldBytes
}
