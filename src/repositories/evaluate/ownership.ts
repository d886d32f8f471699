import { ownerKinds } from '../../core/config.ts'
import { isApplicationSet } from './argo/index.ts'
import type { TracedCluster, GitOpsOwner } from './traced-cluster.ts'
import { toObjectFields } from './traced-fields.ts'
import type { TracedMap } from './traced.ts'

// Records the "owners" of a virtual cluster: the Flux and Argo CD objects that install it, directly or
// through each other.

/**
 * Describes each Flux or Argo CD object in `lineage`, which lists objects that install each other, the
 * nearest first.
 */
export const listOwnerLinks = (lineage: readonly TracedMap[]): readonly GitOpsOwner[] =>
  lineage.flatMap((object, index): GitOpsOwner[] => {
    const fields = toObjectFields(object)
    const kind = ownerKinds.find((ownerKind) => ownerKind === fields.text('kind')?.value)
    if (!kind) return []
    // The name appears in commands, where the user has to replace `NAME`.
    const name = fields.text('metadata', 'name')?.value ?? 'NAME'
    // An ApplicationSet creates its Applications in its own namespace.
    const parent = lineage[index + 1]
    const namespaceSource = parent && isApplicationSet(parent) ? toObjectFields(parent) : fields
    const defaultNamespace = kind.startsWith('Application') ? 'argocd' : 'flux-system'
    return [
      {
        kind,
        name,
        namespace: namespaceSource.text('metadata', 'namespace')?.value ?? defaultNamespace,
        file: object.location.file,
        fields,
      },
    ]
  })

/**
 * Adds to a virtual cluster the objects that install it (`chain`). If the nearest is an Application, Argo CD
 * becomes its installer, also for a chart that Kustomize renders.
 */
export function addClusterOwners(cluster: TracedCluster, lineage: readonly TracedMap[]): TracedCluster {
  const chain = listOwnerLinks(lineage)
  const [nearestOwner, ...owners] = chain.map(({ kind, name, namespace }) => ({ kind, name, namespace }))
  if (nearestOwner?.kind !== 'Application') return { ...cluster, gitOpsOwners: chain }
  const installer = {
    ...cluster.installerObject,
    name: nearestOwner.name,
    namespace: nearestOwner.namespace,
    ...(owners.length > 0 && { owners }),
  }
  return { ...cluster, tool: 'argo-cd', installerObject: installer, gitOpsOwners: chain }
}
