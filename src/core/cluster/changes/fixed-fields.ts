import type { Workload } from '../topology/workloads.ts'
import { type Json, type JsonArray, isObject } from '../../text/json.ts'
import { equals, get, set, pathOf, read } from '../../text/values/tree.ts'
import { bytes, compareManifests, fixedInSpec } from './compare-manifests.ts'
import { type ChangeEffect, effect } from './effect.ts'
import type { StepName } from './steps.ts'
import { rejectedService } from './service.ts'
import { workloadsOfState, type State } from './state.ts'

/** The values section of each workload. */
const sections = {
  controlPlane: 'controlPlane.statefulSet',
  etcd: 'controlPlane.backingStore.etcd.deploy.statefulSet',
} as const

/** Changes that the Kubernetes API rejects. Helm still applies all others (helm pkg/kube/client.go). */
export function rejectedEffects(from: State, to: State): readonly ChangeEffect[] {
  const [before, after] = [workloadsOfState(from), workloadsOfState(to)]
  const rejected = [
    ...fieldEffects(before.controlPlane, after.controlPlane, 'controlPlane'),
    ...fieldEffects(before.etcd, after.etcd, 'etcd'),
    ...rejectedService(before.service, after.service),
    ...ownObjectEffects(from, to),
  ]
  if (rejected.length === 0) return []
  // Helm deletes the old workload only after everything else was accepted.
  const isReplaced = before.controlPlane?.kind !== after.controlPlane?.kind
  return [...rejected, effect('half-applied'), ...(isReplaced ? [effect('two-control-planes')] : [])]
}

const hostObjects = 'experimental.deploy.host'

/** Changes to the user's own objects on the host cluster, such as a ConfigMap with `immutable: true`. */
function ownObjectEffects(from: State, to: State): readonly ChangeEffect[] {
  const [before, after] = [from, to].map(({ manifests }) =>
    manifests.filter(({ source }) => source === 'templates/manifests.yaml'),
  )
  if (!before || !after || before.length === 0) return []
  const isRejected = compareManifests(before, after).changed.some(({ replaced }) => replaced === 'refused')
  return isRejected ? [effect('field-fixed', [pathOf(hostObjects)])] : []
}

/** Changes to immutable fields of a StatefulSet, each with its manual steps. */
function fieldEffects(
  before: Workload | null,
  after: Workload | null,
  part: keyof typeof sections,
): readonly ChangeEffect[] {
  if (before?.kind !== 'StatefulSet' || after?.kind !== 'StatefulSet') return []
  const old = read.map(before.object, ['spec'])
  const current = read.map(after.object, ['spec'])
  // The volume claims are deleted with the StatefulSet.
  const isDeleting = read.text(old, pathOf('persistentVolumeClaimRetentionPolicy.whenDeleted')) === 'Delete'
  const orphan = (...steps: StepName[]): readonly StepName[] => [
    ...(isDeleting ? (['retain-claims'] as const) : []),
    ...steps,
  ]
  const known = part === 'etcd' ? { part: 'etcd' as const } : {}
  return fixedInSpec(old, current).map((key) => {
    if (key === 'podManagementPolicy')
      return effect('pod-management-fixed', [pathOf(`${sections[part]}.scheduling.podManagementPolicy`)], {
        ...known,
        steps: orphan('orphan-statefulset', 'upgrade'),
      })
    if (key !== 'volumeClaimTemplates') return effect('field-fixed', [pathOf(sections[part])], known)
    const name = claimEffect(read.list(old, pathOf(key)), read.list(current, pathOf(key)))
    const steps = orphan('expand-claims', 'orphan-statefulset', 'upgrade')
    const within = pathOf(`${sections[part]}.persistence`)
    const paths = claimValues[name].map((value) => [...within, 'volumeClaim', value])
    return effect(name, paths, {
      ...known,
      within,
      ...(name === 'claims-grow-by-hand' ? { steps } : {}),
    })
  })
}

type ClaimEffect = 'claims-grow-by-hand' | 'claims-never-shrink' | 'claim-class-fixed' | 'claims-renamed'

/** The values behind each kind of difference between claim templates. */
const claimValues: Readonly<Record<ClaimEffect, readonly string[]>> = {
  'claims-grow-by-hand': ['size'],
  'claims-never-shrink': ['size'],
  'claim-class-fixed': ['storageClass', 'accessModes'],
  'claims-renamed': ['enabled'],
}

const storage = pathOf('spec.resources.requests.storage')
const nameOf = (claim: Json): string => read.text(claim, pathOf('metadata.name'))

const rest = (claim: Json | undefined): Json =>
  isObject(claim) ? set(claim, pathOf('spec.resources'), null) : null

/** Existing claims can only be expanded (kubernetes `ValidatePersistentVolumeClaimUpdate`). */
function claimEffect(before: JsonArray, after: JsonArray): ClaimEffect {
  const pairs = after.map((claim) => [before.find((old) => nameOf(old) === nameOf(claim)), claim] as const)
  if (before.length !== after.length || pairs.some(([old]) => old === undefined)) return 'claims-renamed'
  if (!pairs.every(([old, claim]) => equals(rest(old), rest(claim)))) return 'claim-class-fixed'
  // The old size may be a variable, such as `${var.size}`. If the new one is smaller after all, Kubernetes rejects the expansion.
  const isGrowing = pairs.every(([old, claim]) => sizeOf(claim) >= (sizeOf(old ?? null) || 0))
  return isGrowing ? 'claims-grow-by-hand' : 'claims-never-shrink'
}

/** Bytes; NaN if the claim has no size. */
const sizeOf = (claim: Json): number => bytes(get(claim, storage)) ?? Number.NaN
