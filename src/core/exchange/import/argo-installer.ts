import { isObject, type JsonObject } from '../../text/json.ts'
import { getAtPath, read } from '../../text/values/tree.ts'
import { type ArgoSource, readArgoReleaseName } from './argo-helm-call.ts'
import { toNameAndNamespace, readNonEmptyText } from './found-release.ts'
import type { InstalledBy } from './result.ts'

// Reads how Argo CD manages an imported release: the name of its Application, the ApplicationSet that
// generates it, and whether it syncs automatically.
//
// A name is "literal" if it is written out, such as `shop`, and is no template, such as `{{team}}-vcluster`.
// Only literal names are used. In place of other names, the user may see a placeholder in capitals.

/**
 * Describes Argo CD as the installer of a release.
 * @param object an Application or an ApplicationSet
 * @param applicationPath leads from `object` to the Application, or to the template for Applications
 */
export function readArgoInstaller(
  object: JsonObject,
  applicationPath: readonly string[],
  argoSource: ArgoSource,
): InstalledBy {
  let installer: InstalledBy = { tool: 'argo-cd', ...findOwningApplicationSet(object) }
  // If the result has no name, the Application counts as named like its release. That is wrong for an
  // ApplicationSet that gives Applications and releases different names, so the name starts as a placeholder.
  const needsNamePlaceholder = object['kind'] === 'ApplicationSet' && !isNamedLikeRelease(argoSource)
  if (needsNamePlaceholder) installer = { ...installer, name: 'APPLICATION' }
  if (isSyncAutomated(object, applicationPath)) installer = { ...installer, isAutomatic: true }

  // A literal name replaces the placeholder. `toNameAndNamespace` returns only the names that are literal.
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

/** Returns the ApplicationSet that generates the Application as its only owner, or `{}` if there is none. */
function findOwningApplicationSet(object: JsonObject): Pick<InstalledBy, 'owners'> {
  const kind = 'ApplicationSet'
  // An Application that was read from a cluster names its ApplicationSet in an owner reference.
  const ownerReferences = read.objectList(object, ['metadata', 'ownerReferences'])
  const ownerReference = ownerReferences.find((owner) => owner['kind'] === kind)
  const mapWithName = object['kind'] === kind ? object['metadata'] : ownerReference
  if (mapWithName === undefined) return {}
  const placeholders = { name: 'APPLICATIONSET', namespace: 'NAMESPACE' }
  const literalNames = toNameAndNamespace(readNonEmptyText(mapWithName, ['name']), readArgoNamespace(object))
  return { owners: [{ kind, ...placeholders, ...literalNames }] }
}

function readArgoNamespace(object: JsonObject): string {
  return readNonEmptyText(object, ['metadata', 'namespace']) ?? 'argocd'
}
