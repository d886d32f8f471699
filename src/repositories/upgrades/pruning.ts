import { createJsonFieldReader, parseKubernetesObjects } from '../../core/exchange/import/index.ts'
import { read } from '../../core/text/values/tree.ts'
import type { TracedCluster, GitOpsObject } from '../evaluate/traced-cluster.ts'

// Decides whether Flux or Argo CD deletes ("prunes") an object that is removed from Git. The owner of an
// object is the one that applies it, such as the Kustomization of a HelmRelease. Each `find…` function
// returns the outcome that prevents or delays the deletion, or null if nothing does.
//
// Sources: argoproj/argo-cd applicationset/utils (utils.go, policy.go) and docs/user-guide/sync-options.md;
// fluxcd/kustomize-controller docs/spec/v1 ("Prune", "Deletion policy"); fluxcd/helm-controller,
// `reconcileDelete`.

/** What happens to a virtual cluster that leaves the repository. */
export interface RemovalOutcome {
  readonly kind:
    | 'uninstalled'
    | 'kept'
    // It is deleted only after a manual sync or confirmation.
    | 'by-hand'
    // It is kept, unless the controller overrides the ApplicationSet's policy.
    | 'by-policy'
    // No known object deletes it.
    | 'unowned'
  readonly decidingObject: GitOpsObject
  /** Tells the user what decides it in that object, such as `prune: false` or `no resources-finalizer`. */
  readonly settingText?: string
}

/**
 * Argo CD's words for the two ways to lose an object: it leaves the files of its owner (`Prune`), or its
 * owner is deleted (`Delete`).
 */
export type DeletionTrigger = 'Prune' | 'Delete'

interface MetadataEntry {
  readonly key: string
  readonly value: string
}

/** For each kind of Flux owner, the annotations or labels that stop it from deleting an object. */
const protectiveEntriesByOwnerKind: Partial<Record<GitOpsObject['kind'], readonly MetadataEntry[]>> = {
  Kustomization: [
    { key: 'kustomize.toolkit.fluxcd.io/prune', value: 'disabled' },
    { key: 'kustomize.toolkit.fluxcd.io/reconcile', value: 'disabled' },
  ],
  ResourceSet: [{ key: 'fluxcd.controlplane.io/prune', value: 'disabled' }],
  HelmRelease: [{ key: 'helm.sh/resource-policy', value: 'keep' }],
}

/** Matches `kind: Namespace` in YAML or JSON, so that other files need not be parsed. */
const namespaceKindPattern = /\bkind["']?:\s*["']?Namespace\b/

/** Finds an annotation or label on an object that stops its owner from deleting it. */
export function findProtectiveMetadata(
  object: GitOpsObject,
  owner: GitOpsObject,
  trigger: DeletionTrigger,
): RemovalOutcome | null {
  if (owner.kind === 'Application') {
    const annotation = readField(object, 'metadata', 'annotations', 'argocd.argoproj.io/sync-options')
    const syncOptions = annotation.split(/\s*,\s*/)
    const needsConfirmation = syncOptions.includes(`${trigger}=confirm`)
    // The user confirms the deletion on the Application, so the outcome names the Application.
    if (needsConfirmation) return { kind: 'by-hand', decidingObject: owner }
    const isDeletionOff = syncOptions.includes(`${trigger}=false`)
    return isDeletionOff ? createKeptOutcome(object, `${trigger}=false`) : null
  }
  const metadataFields = owner.kind === 'HelmRelease' ? ['annotations'] : ['annotations', 'labels']
  const entry = protectiveEntriesByOwnerKind[owner.kind]?.find(({ key, value }) =>
    metadataFields.some((field) => readField(object, 'metadata', field, key).toLowerCase() === value),
  )
  return entry ? createKeptOutcome(object, `${entry.key}: ${entry.value}`) : null
}

/** Finds the reason why the things that an object has installed survive when the object itself is deleted. */
export function findReasonToOrphan(
  deletedObject: GitOpsObject,
  owner: GitOpsObject | undefined,
): RemovalOutcome | null {
  if (deletedObject.kind === 'Application') return findReasonToOrphanInArgo(deletedObject, owner)
  const isSuspended = readField(deletedObject, 'spec', 'suspend') === 'true'
  if (isSuspended) return createKeptOutcome(deletedObject, 'suspend: true')
  if (deletedObject.kind !== 'Kustomization') return null
  // With the default policy, deleting a Kustomization deletes its objects only if it prunes.
  const policy = readField(deletedObject, 'spec', 'deletionPolicy') || 'MirrorPrune'
  if (policy === 'Orphan') return createKeptOutcome(deletedObject, 'deletionPolicy: Orphan')
  return policy === 'MirrorPrune' ? findReasonNotToPrune(deletedObject) : null
}

/**
 * Argo CD deletes the objects of an Application only if it has the resources finalizer, either from its file
 * or from its ApplicationSet.
 */
function findReasonToOrphanInArgo(
  application: GitOpsObject,
  owner: GitOpsObject | undefined,
): RemovalOutcome | null {
  const finalizers = application.fields
    .listItemReaders('metadata', 'finalizers')
    .map((item) => item.findScalarField()?.value)
    .filter((finalizer) => finalizer !== undefined)
  const hasResourcesFinalizer = finalizers.some((finalizer) =>
    finalizer.startsWith('resources-finalizer.argocd.argoproj.io'),
  )
  if (hasResourcesFinalizer) return null
  // An ApplicationSet adds the finalizer if its template has no finalizers, unless it is told to preserve
  // resources.
  const mayGetFinalizer = owner?.kind === 'ApplicationSet' && finalizers.length === 0
  if (!mayGetFinalizer) return createKeptOutcome(application, 'no resources-finalizer')
  const settingName = 'preserveResourcesOnDeletion'
  const doesPreserveResources = readField(owner, 'spec', 'syncPolicy', settingName) === 'true'
  return doesPreserveResources ? createKeptOutcome(owner, settingName) : null
}

/**
 * Finds the reason why an owner does not automatically delete the objects that are removed from its files.
 */
export function findReasonNotToPrune(owner: GitOpsObject): RemovalOutcome | null {
  if (owner.kind === 'Kustomization')
    return readField(owner, 'spec', 'prune') === 'true' ? null : createKeptOutcome(owner, 'prune: false')

  const readSyncPolicy = (...path: readonly string[]): string =>
    readField(owner, 'spec', 'syncPolicy', ...path)
  if (owner.kind === 'Application') {
    const isPrunedAutomatically =
      readSyncPolicy('automated', 'prune') === 'true' && readSyncPolicy('automated', 'enabled') !== 'false'
    return isPrunedAutomatically ? null : { kind: 'by-hand', decidingObject: owner }
  }
  // Of the other owners, only an ApplicationSet has such a policy.
  const policy = readSyncPolicy('applicationsSync')
  const isDeletionForbidden = policy === 'create-only' || policy === 'create-update'
  return isDeletionForbidden
    ? { kind: 'by-policy', decidingObject: owner, settingText: `applicationsSync: ${policy}` }
    : null
}

/**
 * Checks whether the owner of a Namespace would delete it if it were removed from Git, automatically or after
 * a manual sync.
 */
export function isNamespaceObjectPrunable({
  fields,
  owner,
}: NonNullable<TracedCluster['namespaceObject']>): boolean {
  // A Namespace is no Flux or Argo CD object, so it borrows the kind, name and file of its owner. Only its
  // own `fields` decide whether it is protected.
  const namespaceObject = { ...owner, fields }
  const isProtected = findProtectiveMetadata(namespaceObject, owner, 'Prune')?.kind === 'kept'
  const isPruningOff = findReasonNotToPrune(owner)?.kind === 'kept'
  return !isProtected && !isPruningOff
}

/**
 * Maps the name of each Namespace in some files to whether it would be deleted if it left Git. We do not know
 * what applies these files, so we assume a Kustomization that prunes.
 */
export function mapNamespacesToPrunability(fileTexts: readonly string[]): ReadonlyMap<string, boolean> {
  const fields = createJsonFieldReader({ spec: { prune: true } })
  const owner: GitOpsObject = { kind: 'Kustomization', name: '', namespace: '', file: '', fields }
  const namespaceObjects = fileTexts
    .filter((text) => namespaceKindPattern.test(text))
    .flatMap((text) => parseKubernetesObjects(text))
    .filter(({ kind }) => kind === 'Namespace')
  const isPrunableByName = new Map<string, boolean>()
  for (const object of namespaceObjects) {
    const name = read.scalarAsString(object, ['metadata', 'name'])
    isPrunableByName.set(name, isNamespaceObjectPrunable({ fields: createJsonFieldReader(object), owner }))
  }
  return isPrunableByName
}

/** Returns a scalar field as text, which is empty if the field is missing. */
function readField({ fields }: GitOpsObject, ...path: readonly string[]): string {
  return fields.findScalarField(...path)?.value ?? ''
}

function createKeptOutcome(decidingObject: GitOpsObject, settingText: string): RemovalOutcome {
  return { kind: 'kept', decidingObject, settingText }
}
