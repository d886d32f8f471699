import { isObject, type JsonObject } from '../../core/text/json.ts'
import { getAtPath, read } from '../../core/text/values/tree.ts'
import { type ArgoSource, readArgoReleaseName } from './argo-helm-call.ts'
import { keepLiteralNameAndNamespace, readNonEmptyText } from '../found-release.ts'
import type { InstalledBy } from '../result.ts'

// Reads how Argo CD manages an imported release: the name of its Application, the ApplicationSet that
// generates it, and whether it syncs automatically.
//
// A name is "literal" if it is written out, such as `shop`, and is no template, such as `{{team}}-vcluster`.
// Only literal names are used. In place of other names, the user may see a placeholder in capitals.

/**
 * Describes Argo CD as the installer of a release. The name and the namespace in the result are those of the
 * Application. A result without a name means that the Application is named like its release.
 * @param object an Application or an ApplicationSet
 * @param applicationPath leads from `object` to the Application, or to the template for Applications
 * @param argoSource the same Application, with the item of its `sources` that installs vCluster
 */
export function readArgoInstaller(
  object: JsonObject,
  applicationPath: readonly string[],
  argoSource: ArgoSource,
): InstalledBy {
  const toolAndOwners = { tool: 'argo-cd' as const, ...findOwningApplicationSet(object) }
  const syncField = isSyncAutomated(object, applicationPath) ? { isAutomatic: true as const } : {}
  const writtenName = readNonEmptyText(object, [...applicationPath, 'metadata', 'name'])
  const literalFields = keepLiteralNameAndNamespace(writtenName, readArgoNamespace(object))

  // An ApplicationSet may call its Applications `{{team}}-app`, but its releases `{{team}}`. Leaving out the
  // name would wrongly say that the two names are equal, so a placeholder is used.
  if (object['kind'] === 'ApplicationSet' && hasDifferentReleaseName(argoSource)) {
    const { name = 'APPLICATION', ...namespaceField } = literalFields
    return { ...toolAndOwners, name, ...syncField, ...namespaceField }
  }
  return { ...toolAndOwners, ...syncField, ...literalFields }
}

/** Checks whether the release is named differently from its Application. Templates are compared as text. */
function hasDifferentReleaseName(argoSource: ArgoSource): boolean {
  const applicationName = argoSource.application.findScalarField('metadata', 'name')?.value
  const releaseName = readArgoReleaseName(argoSource).name?.value
  return applicationName !== releaseName
}

function isSyncAutomated(object: JsonObject, applicationPath: readonly string[]): boolean {
  const automatedPolicy = getAtPath(object, [...applicationPath, 'spec', 'syncPolicy', 'automated'])
  return isObject(automatedPolicy) && automatedPolicy['enabled'] !== false
}

/** Returns `owners` with the ApplicationSet that generates the Application, or `{}` if there is none. */
function findOwningApplicationSet(object: JsonObject): Pick<InstalledBy, 'owners'> {
  const kind = 'ApplicationSet'
  // The object may be the ApplicationSet itself. Or it is an Application that was read from a cluster, and
  // names its ApplicationSet in an owner reference.
  const ownerReferences = read.objectList(object, ['metadata', 'ownerReferences'])
  const ownerReference = ownerReferences.find((owner) => owner['kind'] === kind)
  const ownerMetadata = object['kind'] === kind ? object['metadata'] : ownerReference
  if (ownerMetadata === undefined) return {}
  const writtenName = readNonEmptyText(ownerMetadata, ['name'])
  // A name or namespace that is not literal gets a placeholder.
  const { name = 'APPLICATIONSET', namespace = 'NAMESPACE' } = keepLiteralNameAndNamespace(
    writtenName,
    readArgoNamespace(object),
  )
  return { owners: [{ kind, name, namespace }] }
}

function readArgoNamespace(object: JsonObject): string {
  return readNonEmptyText(object, ['metadata', 'namespace']) ?? 'argocd'
}
