import { isObject, type JsonObject } from '../../text/json.ts'
import { getAtPath, read } from '../../text/values/tree.ts'
import { type ArgoSource, readArgoReleaseName } from './argo-helm-call.ts'
import { toNameAndNamespace, readNonEmptyText } from './found-release.ts'
import type { InstalledBy } from './result.ts'

// Reads how Argo CD manages an imported release: the name of its Application, the ApplicationSet that
// generates it, and whether it syncs automatically. Names in capitals are placeholders for names that we
// cannot know.

/**
 * Describes Argo CD as the installer of a release. `object` is an Application or an ApplicationSet, and
 * `applicationPath` leads from it to the Application.
 */
export function readArgoInstaller(
  object: JsonObject,
  applicationPath: readonly string[],
  argoSource: ArgoSource,
): InstalledBy {
  let installer: InstalledBy = { tool: 'argo-cd', ...findOwningApplicationSet(object) }
  // An Application without a literal name is assumed to be named like its release. If an ApplicationSet names
  // the two differently, that assumption is wrong, so we use a placeholder.
  const needsNamePlaceholder = object['kind'] === 'ApplicationSet' && !isNamedLikeRelease(argoSource)
  if (needsNamePlaceholder) installer = { ...installer, name: 'APPLICATION' }
  if (isSyncAutomated(object, applicationPath)) installer = { ...installer, isAutomatic: true }

  // A literal name, such as `shop`, wins over the placeholder. `toNameAndNamespace` leaves out a template
  // such as `{{team}}-vcluster`.
  const writtenName = readNonEmptyText(object, [...applicationPath, 'metadata', 'name'])
  const literalNames = toNameAndNamespace(writtenName, readArgoNamespace(object))
  return { ...installer, ...literalNames }
}

function isNamedLikeRelease(argoSource: ArgoSource): boolean {
  const applicationName = argoSource.application.findScalarField('metadata', 'name')?.value
  const releaseName = readArgoReleaseName(argoSource).name?.value
  return applicationName === releaseName
}

function isSyncAutomated(object: JsonObject, applicationPath: readonly string[]): boolean {
  const automatedPolicy = getAtPath(object, [...applicationPath, 'spec', 'syncPolicy', 'automated'])
  return isObject(automatedPolicy) && automatedPolicy['enabled'] !== false
}

/**
 * Finds the ApplicationSet that generates the Application: the object itself, or its owner if it was read
 * from a cluster.
 */
function findOwningApplicationSet(object: JsonObject): Pick<InstalledBy, 'owners'> {
  const kind = 'ApplicationSet'
  const ownerReferences = read.objectList(object, ['metadata', 'ownerReferences'])
  const metadataOrReference =
    object['kind'] === kind ? object['metadata'] : ownerReferences.find((owner) => owner['kind'] === kind)
  if (metadataOrReference === undefined) return {}
  const literalNames = toNameAndNamespace(
    readNonEmptyText(metadataOrReference, ['name']),
    readArgoNamespace(object),
  )
  return { owners: [{ kind, name: 'APPLICATIONSET', namespace: 'NAMESPACE', ...literalNames }] }
}

function readArgoNamespace(object: JsonObject): string {
  return readNonEmptyText(object, ['metadata', 'namespace']) ?? 'argocd'
}
