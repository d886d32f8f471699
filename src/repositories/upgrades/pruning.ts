import { createJsonFields, parseKubernetesObjects } from '../../core/exchange/import/index.ts'
import { read } from '../../core/text/values/tree.ts'
import type { TracedCluster, GitOpsOwner } from '../evaluate/traced-cluster.ts'

// Decides whether Flux or Argo CD deletes ("prunes") an object that is removed from Git. A `link` is one
// object in the chain that installs a virtual cluster, and its `owner` is the object that applies it.
// Sources: argoproj/argo-cd applicationset/utils (utils.go, policy.go) and docs/user-guide/sync-options.md;
// fluxcd/kustomize-controller docs/spec/v1 ("Prune", "Deletion policy"); fluxcd/helm-controller,
// `reconcileDelete`.

/** What happens to a virtual cluster that leaves the repository, and the object that decides it. */
export interface RemovalOutcome {
  /**
   * `by-hand`: deleted only after a manual sync or confirmation. `by-policy`: kept, unless the controller
   * overrides the ApplicationSet's policy. `unowned`: no known object deletes it.
   */
  readonly kind: 'uninstalled' | 'kept' | 'by-hand' | 'by-policy' | 'unowned'
  readonly by: GitOpsOwner
  readonly setting?: string
}

const readField = ({ fields }: GitOpsOwner, ...path: readonly string[]): string =>
  fields.text(...path)?.value ?? ''
const readList = ({ fields }: GitOpsOwner, ...path: readonly string[]): readonly string[] =>
  fields.items(...path).flatMap(({ text }) => text()?.value ?? [])
const keptBecause = (by: GitOpsOwner, setting: string): RemovalOutcome => ({ kind: 'kept', by, setting })

/** For each kind of owner, the annotations or labels that stop it from pruning an object. */
const pruneGuards: Partial<Record<GitOpsOwner['kind'], readonly (readonly [key: string, value: string])[]>> =
  {
    Kustomization: [
      ['kustomize.toolkit.fluxcd.io/prune', 'disabled'],
      ['kustomize.toolkit.fluxcd.io/reconcile', 'disabled'],
    ],
    ResourceSet: [['fluxcd.controlplane.io/prune', 'disabled']],
    HelmRelease: [['helm.sh/resource-policy', 'keep']],
  }

/**
 * Returns the outcome if an annotation or label on `link` stops `owner` from pruning or deleting it, and
 * otherwise null.
 */
export function findPruneGuard(
  link: GitOpsOwner,
  owner: GitOpsOwner,
  verb: 'Prune' | 'Delete',
): RemovalOutcome | null {
  if (owner.kind === 'Application') {
    const options = readField(link, 'metadata', 'annotations', 'argocd.argoproj.io/sync-options').split(
      /\s*,\s*/,
    )
    if (options.includes(`${verb}=confirm`)) return { kind: 'by-hand', by: owner }
    return options.includes(`${verb}=false`) ? keptBecause(link, `${verb}=false`) : null
  }
  const metadataFields = owner.kind === 'HelmRelease' ? ['annotations'] : ['annotations', 'labels']
  const guard = pruneGuards[owner.kind]?.find(([key, value]) =>
    metadataFields.some((field) => readField(link, 'metadata', field, key).toLowerCase() === value),
  )
  return guard ? keptBecause(link, guard.join(': ')) : null
}

/**
 * Returns the outcome if the objects that `link` installed survive when `link` itself is deleted. Returns
 * null if they are deleted with it.
 */
export function findDeletionObstacle(
  link: GitOpsOwner,
  owner: GitOpsOwner | undefined,
): RemovalOutcome | null {
  if (link.kind === 'Application') {
    const finalizers = readList(link, 'metadata', 'finalizers')
    if (finalizers.some((finalizer) => finalizer.startsWith('resources-finalizer.argocd.argoproj.io')))
      return null
    // An ApplicationSet adds the finalizer only to a template without any.
    if (owner?.kind !== 'ApplicationSet' || finalizers.length > 0)
      return keptBecause(link, 'no resources-finalizer')
    const setting = 'preserveResourcesOnDeletion'
    return readField(owner, 'spec', 'syncPolicy', setting) === 'true' ? keptBecause(owner, setting) : null
  }
  if (readField(link, 'spec', 'suspend') === 'true') return keptBecause(link, 'suspend: true')
  if (link.kind !== 'Kustomization') return null
  // With the default policy, deleting a Kustomization deletes its objects only if it prunes.
  const policy = readField(link, 'spec', 'deletionPolicy') || 'MirrorPrune'
  if (policy === 'Orphan') return keptBecause(link, 'deletionPolicy: Orphan')
  return policy === 'MirrorPrune' ? findPruningObstacle(link) : null
}

/**
 * Returns the outcome if `owner` does not automatically prune an object that is removed from its files.
 * Returns null if it does.
 */
export function findPruningObstacle(owner: GitOpsOwner): RemovalOutcome | null {
  const readSyncPolicy = (...path: readonly string[]): string =>
    readField(owner, 'spec', 'syncPolicy', ...path)
  if (owner.kind === 'Kustomization')
    return readField(owner, 'spec', 'prune') === 'true' ? null : keptBecause(owner, 'prune: false')
  if (owner.kind === 'Application')
    return readSyncPolicy('automated', 'prune') === 'true' &&
      readSyncPolicy('automated', 'enabled') !== 'false'
      ? null
      : { kind: 'by-hand', by: owner }
  // Of the other owners, only an ApplicationSet has such a policy.
  const sync = readSyncPolicy('applicationsSync')
  return ['create-only', 'create-update'].includes(sync)
    ? { kind: 'by-policy', by: owner, setting: `applicationsSync: ${sync}` }
    : null
}

/**
 * Checks whether the owner of a Namespace would delete it if it were removed from Git, automatically or after
 * a manual sync.
 */
export const isPrunable = ({ fields, owner }: NonNullable<TracedCluster['namespaceObject']>): boolean =>
  [findPruneGuard({ ...owner, fields }, owner, 'Prune'), findPruningObstacle(owner)].every(
    (outcome) => outcome?.kind !== 'kept',
  )

/**
 * Maps the name of each Namespace in `texts` to whether it is prunable. Nothing shows what applies these
 * files, so we assume a Kustomization that prunes.
 */
export function listPrunableNamespaces(texts: readonly string[]): ReadonlyMap<string, boolean> {
  const fields = createJsonFields({ spec: { prune: true } })
  const owner = { kind: 'Kustomization', name: '', namespace: '', file: '', fields } as const
  return new Map(
    texts
      .flatMap((text) => (/\bkind["']?:\s*["']?Namespace\b/.test(text) ? parseKubernetesObjects(text) : []))
      .filter(({ kind }) => kind === 'Namespace')
      .map((object) => [
        read.scalarAsString(object, ['metadata', 'name']),
        isPrunable({ fields: createJsonFields(object), owner }),
      ]),
  )
}
