import { ownerKinds } from '../../core/config.ts'
import { isApplicationSet } from './argo/index.ts'
import type { TracedCluster, GitOpsObject } from './traced-cluster.ts'
import { createTracedFieldReader } from './traced-fields.ts'
import type { TracedMap } from './traced.ts'

// Records the owners of a virtual cluster: the Flux and Argo CD objects that install it, directly or through
// each other. In all lists of owners, the nearest comes first, and each is installed by the next.

/** The name appears in commands, where the user has to replace this placeholder. */
const unknownName = 'NAME'

/**
 * Adds the owners to a virtual cluster. If the nearest is an Application, the cluster counts as installed by
 * Argo CD, even if Kustomize renders its chart.
 */
export function addClusterOwners(cluster: TracedCluster, ownerObjects: readonly TracedMap[]): TracedCluster {
  const gitOpsOwners = describeGitOpsOwners(ownerObjects)
  const [nearestOwner, ...furtherOwners] = gitOpsOwners.map(({ kind, name, namespace }) => ({
    kind,
    name,
    namespace,
  }))
  if (nearestOwner?.kind !== 'Application') return { ...cluster, gitOpsOwners }

  const application = {
    ...cluster.installerObject,
    name: nearestOwner.name,
    namespace: nearestOwner.namespace,
  }
  const installerObject = furtherOwners.length > 0 ? { ...application, owners: furtherOwners } : application
  return { ...cluster, tool: 'argo-cd', installerObject, gitOpsOwners }
}

/** Describes each Flux or Argo CD object among `ownerObjects`, and skips all others. */
export function describeGitOpsOwners(ownerObjects: readonly TracedMap[]): readonly GitOpsObject[] {
  const owners: GitOpsObject[] = []
  for (const [index, object] of ownerObjects.entries()) {
    const parentObject = ownerObjects[index + 1]
    const owner = describeOwner(object, parentObject)
    if (owner) owners.push(owner)
  }
  return owners
}

function describeOwner(object: TracedMap, parentObject: TracedMap | undefined): GitOpsObject | null {
  const fields = createTracedFieldReader(object)
  const kind = ownerKinds.find((ownerKind) => ownerKind === fields.findScalarField('kind')?.value)
  if (!kind) return null
  // An ApplicationSet creates its Applications in its own namespace.
  const fieldsWithNamespace =
    parentObject && isApplicationSet(parentObject) ? createTracedFieldReader(parentObject) : fields
  const isArgoKind = kind === 'Application' || kind === 'ApplicationSet'
  const defaultNamespace = isArgoKind ? 'argocd' : 'flux-system'
  return {
    kind,
    name: fields.findScalarField('metadata', 'name')?.value ?? unknownName,
    namespace: fieldsWithNamespace.findScalarField('metadata', 'namespace')?.value ?? defaultNamespace,
    file: object.location.file,
    fields,
  }
}
