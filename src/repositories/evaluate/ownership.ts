import { ownerKinds } from '../../core/config.ts'
import { isApplicationSet } from './argo/index.ts'
import type { FoundCluster, OwnerLink } from './found-cluster.ts'
import { tracedFields } from './traced-fields.ts'
import type { TracedMap } from './traced.ts'

/** The Flux and Argo CD objects in a `lineage`, which lists objects that install each other, the nearest first. */
export const ownerLinks = (lineage: readonly TracedMap[]): readonly OwnerLink[] =>
  lineage.flatMap((object, index): OwnerLink[] => {
    const fields = tracedFields(object)
    const kind = ownerKinds.find((one) => one === fields.text('kind')?.value)
    if (!kind) return []
    const name = fields.text('metadata', 'name')?.value ?? 'NAME'
    // An ApplicationSet creates its Applications in its own namespace.
    const above = lineage[index + 1]
    const home = above && isApplicationSet(above) ? tracedFields(above) : fields
    const usual = kind.startsWith('Application') ? 'argocd' : 'flux-system'
    return [
      {
        kind,
        name,
        namespace: home.text('metadata', 'namespace')?.value ?? usual,
        file: object.at.file,
        fields,
      },
    ]
  })

/**
 * Adds to a virtual cluster the objects that install it (`chain`). If the nearest is an Application, Argo CD becomes its installer, also
 * for a chart that Kustomize renders.
 */
export function withOwners(cluster: FoundCluster, lineage: readonly TracedMap[]): FoundCluster {
  const chain = ownerLinks(lineage)
  const [own, ...owners] = chain.map(({ kind, name, namespace }) => ({ kind, name, namespace }))
  if (own?.kind !== 'Application') return { ...cluster, chain }
  const installer = {
    ...cluster.installer,
    name: own.name,
    namespace: own.namespace,
    ...(owners.length > 0 && { owners }),
  }
  return { ...cluster, tool: 'argo-cd', installer, chain }
}
