import { jsonFields, objectsOf } from '../../core/exchange/import/index.ts'
import { read } from '../../core/text/values/tree.ts'
import type { FoundCluster, OwnerLink } from '../evaluate/found-cluster.ts'

// Sources: argoproj/argo-cd applicationset/utils (utils.go, policy.go) and docs/user-guide/sync-options.md; fluxcd/kustomize-controller
// docs/spec/v1 ("Prune", "Deletion policy"); fluxcd/helm-controller, `reconcileDelete`.

/** What happens to a virtual cluster that leaves the repository, and the object that decides it. */
export interface RemovalOutcome {
  /**
   * `by-hand`: deleted only after a manual sync or confirmation. `by-policy`: kept, unless the controller overrides the ApplicationSet's
   * policy. `unowned`: no known object deletes it.
   */
  readonly kind: 'uninstalled' | 'kept' | 'by-hand' | 'by-policy' | 'unowned'
  readonly by: OwnerLink
  readonly setting?: string
}

const valueAt = ({ fields }: OwnerLink, ...path: readonly string[]): string =>
  fields.text(...path)?.value ?? ''
const listAt = ({ fields }: OwnerLink, ...path: readonly string[]): readonly string[] =>
  fields.items(...path).flatMap(({ text }) => text()?.value ?? [])
const kept = (by: OwnerLink, setting: string): RemovalOutcome => ({ kind: 'kept', by, setting })

const guards: Partial<Record<OwnerLink['kind'], readonly (readonly [key: string, value: string])[]>> = {
  Kustomization: [
    ['kustomize.toolkit.fluxcd.io/prune', 'disabled'],
    ['kustomize.toolkit.fluxcd.io/reconcile', 'disabled'],
  ],
  ResourceSet: [['fluxcd.controlplane.io/prune', 'disabled']],
  HelmRelease: [['helm.sh/resource-policy', 'keep']],
}

/** The outcome if an annotation or label on `link` stops `owner` from pruning or deleting it; null if there is no such guard. */
export function guardOf(link: OwnerLink, owner: OwnerLink, verb: 'Prune' | 'Delete'): RemovalOutcome | null {
  if (owner.kind === 'Application') {
    const options = valueAt(link, 'metadata', 'annotations', 'argocd.argoproj.io/sync-options').split(
      /\s*,\s*/,
    )
    if (options.includes(`${verb}=confirm`)) return { kind: 'by-hand', by: owner }
    return options.includes(`${verb}=false`) ? kept(link, `${verb}=false`) : null
  }
  const places = owner.kind === 'HelmRelease' ? ['annotations'] : ['annotations', 'labels']
  const guard = guards[owner.kind]?.find(([key, value]) =>
    places.some((place) => valueAt(link, 'metadata', place, key).toLowerCase() === value),
  )
  return guard ? kept(link, guard.join(': ')) : null
}

/** What happens to the objects that `link` installed when `link` itself is deleted; null if they are deleted with it. */
export function whenDeleted(link: OwnerLink, owner: OwnerLink | undefined): RemovalOutcome | null {
  if (link.kind === 'Application') {
    const finalizers = listAt(link, 'metadata', 'finalizers')
    if (finalizers.some((one) => one.startsWith('resources-finalizer.argocd.argoproj.io'))) return null
    // An ApplicationSet adds the finalizer only to a template without any.
    if (owner?.kind !== 'ApplicationSet' || finalizers.length > 0) return kept(link, 'no resources-finalizer')
    const setting = 'preserveResourcesOnDeletion'
    return valueAt(owner, 'spec', 'syncPolicy', setting) === 'true' ? kept(owner, setting) : null
  }
  if (valueAt(link, 'spec', 'suspend') === 'true') return kept(link, 'suspend: true')
  if (link.kind !== 'Kustomization') return null
  const policy = valueAt(link, 'spec', 'deletionPolicy') || 'MirrorPrune'
  if (policy === 'Orphan') return kept(link, 'deletionPolicy: Orphan')
  return policy === 'MirrorPrune' ? whenDropped(link) : null
}

/** What happens to an object that is removed from the files that `by` applies; null if `by` prunes it automatically. */
export function whenDropped(by: OwnerLink): RemovalOutcome | null {
  const policy = (...path: readonly string[]): string => valueAt(by, 'spec', 'syncPolicy', ...path)
  if (by.kind === 'Kustomization')
    return valueAt(by, 'spec', 'prune') === 'true' ? null : kept(by, 'prune: false')
  if (by.kind === 'Application')
    return policy('automated', 'prune') === 'true' && policy('automated', 'enabled') !== 'false'
      ? null
      : { kind: 'by-hand', by }
  const sync = policy('applicationsSync')
  return ['create-only', 'create-update'].includes(sync)
    ? { kind: 'by-policy', by, setting: `applicationsSync: ${sync}` }
    : null
}

/** Whether the owner of a Namespace would delete it if it were removed from Git, automatically or after a manual sync. */
export const isPrunable = ({ fields, owner }: NonNullable<FoundCluster['namespaceObject']>): boolean =>
  [guardOf({ ...owner, fields }, owner, 'Prune'), whenDropped(owner)].every(
    (outcome) => outcome?.kind !== 'kept',
  )

/**
 * Maps the name of each Namespace in `texts` to whether it is prunable. Nothing shows what applies these files, so we assume a
 * Kustomization that prunes.
 */
export function writtenNamespaces(texts: readonly string[]): ReadonlyMap<string, boolean> {
  const fields = jsonFields({ spec: { prune: true } })
  const owner = { kind: 'Kustomization', name: '', namespace: '', file: '', fields } as const
  return new Map(
    texts
      .flatMap((text) => (/\bkind["']?:\s*["']?Namespace\b/.test(text) ? objectsOf(text) : []))
      .filter(({ kind }) => kind === 'Namespace')
      .map((object) => [
        read.scalar(object, ['metadata', 'name']),
        isPrunable({ fields: jsonFields(object), owner }),
      ]),
  )
}
