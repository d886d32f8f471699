import type { Foundation } from '../trace/inventory.ts'
import type { GitOpsOwner } from '../trace/traced-cluster.ts'

// Decides whether Flux or Argo CD deletes ("prunes") an object that is removed from Git. The owner of an
// object is what applies the object. For example, a Kustomization is the owner of a HelmRelease in its
// folder.
//
// An obstacle is a setting that prevents or delays a deletion. Each `findObstacle…` function returns the
// `RemovalOutcome` that the obstacle causes, or null if there is no obstacle.
//
// Sources: argoproj/argo-cd applicationset/utils (utils.go, policy.go) and docs/user-guide/sync-options.md;
// fluxcd/kustomize-controller docs/spec/v1 ("Prune", "Deletion policy"); fluxcd/helm-controller,
// `reconcileDelete`.

/** What happens to an object, such as the release of a virtual cluster, that is removed from Git. */
export interface RemovalOutcome {
  /**
   * - `uninstalled`: The object is deleted automatically.
   * - `kept`: The object is not deleted.
   * - `by-hand`: The object is deleted only after a manual sync or confirmation.
   * - `by-policy`: The policy of an ApplicationSet keeps the object, but Argo CD can be set to ignore
   *   policies.
   * - `unowned`: No known owner is left that could delete the object.
   */
  readonly kind: 'uninstalled' | 'kept' | 'by-hand' | 'by-policy' | 'unowned'
  readonly decidingObject: GitOpsOwner
  /** The setting of `decidingObject` that causes the outcome, as shown to the user: `prune: false`. */
  readonly settingText?: string
}

/**
 * Argo CD's words for why an object is deleted. `Prune` means that the object was removed from Git. `Delete`
 * means that its owner was deleted.
 */
export type DeletionTrigger = 'Prune' | 'Delete'

/** What an annotation or label does to the deletion of its object. */
type Protection = { readonly kind: 'by-hand' } | { readonly kind: 'kept'; readonly settingText: string }

/** Any Kubernetes object whose fields can be read. */
type ObjectWithFields = Pick<GitOpsOwner, 'fields'>

interface MetadataEntry {
  readonly key: string
  readonly value: string
}

/**
 * For each kind of Flux owner, the annotations or labels that protect an object from being deleted by that
 * owner.
 */
const protectiveEntriesByOwnerKind: Partial<Record<GitOpsOwner['kind'], readonly MetadataEntry[]>> = {
  Kustomization: [
    { key: 'kustomize.toolkit.fluxcd.io/prune', value: 'disabled' },
    { key: 'kustomize.toolkit.fluxcd.io/reconcile', value: 'disabled' },
  ],
  ResourceSet: [{ key: 'fluxcd.controlplane.io/prune', value: 'disabled' }],
  HelmRelease: [{ key: 'helm.sh/resource-policy', value: 'keep' }],
}

/** Finds an annotation or label that protects an object from being deleted by its owner. */
export function findObstacleInMetadata(
  object: GitOpsOwner,
  owner: GitOpsOwner,
  trigger: DeletionTrigger,
): RemovalOutcome | null {
  const protection = readProtection(object, owner, trigger)
  if (!protection) return null
  // The user confirms the deletion on the owner, so the outcome names the owner.
  if (protection.kind === 'by-hand') return { kind: 'by-hand', decidingObject: owner }
  return createKeptOutcome(object, protection.settingText)
}

function readProtection(
  object: ObjectWithFields,
  owner: Pick<GitOpsOwner, 'kind'>,
  trigger: DeletionTrigger,
): Protection | null {
  if (owner.kind === 'Application') {
    const annotation = readField(object, 'metadata', 'annotations', 'argocd.argoproj.io/sync-options')
    const syncOptions = annotation.split(/\s*,\s*/)
    if (syncOptions.includes(`${trigger}=confirm`)) return { kind: 'by-hand' }
    const isDeletionOff = syncOptions.includes(`${trigger}=false`)
    return isDeletionOff ? { kind: 'kept', settingText: `${trigger}=false` } : null
  }
  // Helm reads its resource policy only from annotations. The other Flux owners also accept labels.
  const metadataFields = owner.kind === 'HelmRelease' ? ['annotations'] : ['annotations', 'labels']
  const entry = protectiveEntriesByOwnerKind[owner.kind]?.find(({ key, value }) =>
    metadataFields.some((field) => readField(object, 'metadata', field, key).toLowerCase() === value),
  )
  return entry ? { kind: 'kept', settingText: `${entry.key}: ${entry.value}` } : null
}

/**
 * Finds a setting that stops a deletion from cascading. A deletion cascades if everything that
 * `deletedObject` has installed is deleted too.
 */
export function findObstacleToCascade(
  deletedObject: GitOpsOwner,
  owner: GitOpsOwner | undefined,
): RemovalOutcome | null {
  if (deletedObject.kind === 'Application') return findObstacleToCascadeInArgo(deletedObject, owner)
  const isSuspended = readField(deletedObject, 'spec', 'suspend') === 'true'
  if (isSuspended) return createKeptOutcome(deletedObject, 'suspend: true')
  if (deletedObject.kind !== 'Kustomization') return null
  // The default policy, MirrorPrune, cascades only if the Kustomization has `prune: true`.
  const policy = readField(deletedObject, 'spec', 'deletionPolicy') || 'MirrorPrune'
  if (policy === 'Orphan') return createKeptOutcome(deletedObject, 'deletionPolicy: Orphan')
  return policy === 'MirrorPrune' ? findObstacleToPruning(deletedObject) : null
}

/**
 * Argo CD cascades the deletion of an Application only if the Application has the resources finalizer. The
 * finalizer is either written in the Application's file, or added by an ApplicationSet.
 */
function findObstacleToCascadeInArgo(
  application: GitOpsOwner,
  owner: GitOpsOwner | undefined,
): RemovalOutcome | null {
  const finalizers = application.fields
    .listItemReaders('metadata', 'finalizers')
    .map((item) => item.findScalarField()?.value)
    .filter((finalizer) => finalizer !== undefined)
  const hasResourcesFinalizer = finalizers.some((finalizer) =>
    finalizer.startsWith('resources-finalizer.argocd.argoproj.io'),
  )
  if (hasResourcesFinalizer) return null
  // An ApplicationSet adds the finalizer only to Applications that have no finalizers at all.
  const mayGetFinalizer = owner?.kind === 'ApplicationSet' && finalizers.length === 0
  if (!mayGetFinalizer) return createKeptOutcome(application, 'no resources-finalizer')
  const settingName = 'preserveResourcesOnDeletion'
  const doesPreserveResources = readField(owner, 'spec', 'syncPolicy', settingName) === 'true'
  return doesPreserveResources ? createKeptOutcome(owner, settingName) : null
}

/** Finds a setting that stops an owner from automatically deleting the objects that are removed from Git. */
export function findObstacleToPruning(owner: GitOpsOwner): RemovalOutcome | null {
  if (owner.kind === 'Kustomization')
    return readField(owner, 'spec', 'prune') === 'true' ? null : createKeptOutcome(owner, 'prune: false')

  const readSyncPolicy = (...path: readonly string[]): string =>
    readField(owner, 'spec', 'syncPolicy', ...path)
  if (owner.kind === 'Application') {
    const isPrunedAutomatically =
      readSyncPolicy('automated', 'prune') === 'true' && readSyncPolicy('automated', 'enabled') !== 'false'
    return isPrunedAutomatically ? null : { kind: 'by-hand', decidingObject: owner }
  }
  // Only an ApplicationSet has `applicationsSync`. For any other owner, the policy is empty.
  const policy = readSyncPolicy('applicationsSync')
  const isDeletionForbidden = policy === 'create-only' || policy === 'create-update'
  return isDeletionForbidden
    ? { kind: 'by-policy', decidingObject: owner, settingText: `applicationsSync: ${policy}` }
    : null
}

/**
 * Checks whether a Namespace or claim would be deleted if it were removed from Git. A deletion that needs a
 * manual sync or confirmation counts too.
 * @param assumedOwnerKind stands in for an unknown owner, which is assumed to prune
 */
export function isFoundationPrunable(foundation: Foundation, assumedOwnerKind: GitOpsOwner['kind']): boolean {
  const { owner } = foundation
  const isProtected =
    readProtection(foundation, owner ?? { kind: assumedOwnerKind }, 'Prune')?.kind === 'kept'
  const isPruningOff = owner !== undefined && findObstacleToPruning(owner)?.kind === 'kept'
  return !isProtected && !isPruningOff
}

/** Returns a scalar field as text, which is empty if the field is missing. */
function readField({ fields }: ObjectWithFields, ...path: readonly string[]): string {
  return fields.findScalarField(...path)?.value ?? ''
}

function createKeptOutcome(decidingObject: GitOpsOwner, settingText: string): RemovalOutcome {
  return { kind: 'kept', decidingObject, settingText }
}
