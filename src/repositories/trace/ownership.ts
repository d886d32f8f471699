import { ownerKinds } from '../../core/config.ts'
import { isApplicationSet } from './argo/index.ts'
import type { TracedCluster, GitOpsOwner } from './traced-cluster.ts'
import { createTracedFieldReader } from './traced-fields.ts'
import type { TracedMap } from './traced.ts'

// Records the owners of a virtual cluster: the Flux and Argo CD objects that install it. The owners form a
// chain, and every list of owners starts with the nearest. For example, a HelmRelease installs the cluster,
// and a Kustomization applies that HelmRelease. The list is then [HelmRelease, Kustomization].

/**
 * Returns the virtual cluster with its owners in `gitOpsOwners`. If the nearest owner is an Application, Argo
 * CD also becomes the installer of the cluster, even if Kustomize renders the chart.
 */
export function addClusterOwners(cluster: TracedCluster, ownerObjects: readonly TracedMap[]): TracedCluster {
  const gitOpsOwners = describeGitOpsOwners(ownerObjects)
  const [nearestOwner, ...furtherOwners] = gitOpsOwners
  if (nearestOwner?.kind !== 'Application') return { ...cluster, gitOpsOwners }

  // `installerObject` is the object that the user addresses in printed commands, here the Application. It
  // refers to its own owners only by kind, name and namespace.
  const applicationOwners = furtherOwners.map(({ kind, name, namespace }) => ({ kind, name, namespace }))
  const installerObject = {
    ...cluster.installerObject,
    name: nearestOwner.name,
    namespace: nearestOwner.namespace,
    ...(applicationOwners.length > 0 ? { owners: applicationOwners } : {}),
  }
  return { ...cluster, tool: 'argo-cd', installerObject, gitOpsOwners }
}

/** Describes each Flux or Argo CD object among `ownerObjects`, and skips all others. */
export function describeGitOpsOwners(ownerObjects: readonly TracedMap[]): readonly GitOpsOwner[] {
  const owners: GitOpsOwner[] = []
  for (const [index, object] of ownerObjects.entries()) {
    const parentObject = ownerObjects[index + 1]
    const owner = describeOwner(object, parentObject)
    if (owner) owners.push(owner)
  }
  return owners
}

/** Stands in for a missing name. The user has to replace it in printed commands. */
const namePlaceholder = 'NAME'

/**
 * Describes a Flux or Argo CD object, or returns null for any other kind. `parentObject` installs `object`.
 */
function describeOwner(object: TracedMap, parentObject: TracedMap | undefined): GitOpsOwner | null {
  const fields = createTracedFieldReader(object)
  const kind = ownerKinds.find((ownerKind) => ownerKind === fields.findScalarField('kind')?.value)
  if (!kind) return null
  // An Application that an ApplicationSet creates gets the namespace of the ApplicationSet.
  const namespaceSource =
    parentObject && isApplicationSet(parentObject) ? createTracedFieldReader(parentObject) : fields
  const isArgoKind = kind === 'Application' || kind === 'ApplicationSet'
  const defaultNamespace = isArgoKind ? 'argocd' : 'flux-system'
  return {
    kind,
    name: fields.findScalarField('metadata', 'name')?.value ?? namePlaceholder,
    namespace: namespaceSource.findScalarField('metadata', 'namespace')?.value ?? defaultNamespace,
    file: object.location.file,
    fields,
  }
}
