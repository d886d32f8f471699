import type { Path } from '../../core/text/json.ts'
import { ObjectStore } from '../trace/flux/object-store.ts'
import { findSourceReferenceField, listFluxSourceChain } from '../trace/flux/referred-sources.ts'
import type { TracedObjectWithSources } from '../trace/traced-cluster.ts'
import { metadataNamePath, metadataNamespacePath } from '../trace/repository.ts'
import {
  isTracedMap,
  getTracedMap,
  getStringOrEmpty,
  type TracedValue,
  type TracedMap,
} from '../trace/traced.ts'
import { type ObjectIdentity, listApplicationAndSources } from './argo-application-objects.ts'
import type { InstallerObject } from './installer-object.ts'
import { argoFieldRoles } from './tables/argo-cd.ts'
import { fluxFieldRolesByKind, ociChartFieldRoles } from './tables/flux.ts'

// Converts the Flux and Argo CD objects that install a release to `InstallerObject`s, so that they can be
// compared field by field before and after a change. There are three sorts:
//
// - The release's own object is a HelmRelease or an Application.
// - An owner, such as a Kustomization, applies or generates the release's own object or another owner.
// - A source says where a chart or files come from. In Flux, a source is a separate object, such as a
//   HelmRepository. In Argo CD, a source is a part of an Application.
//
// The `fieldRoles` of an object say what a change of each field means. An object from before the change is
// compared with the object that has the same `pairingKey` after the change.

/**
 * Converts the objects of a release in an evaluated repository. Objects of unsupported kinds are left out.
 * @param appliedObjects the release's own object, followed by its owners, the nearest first. Each comes with
 *   its Flux sources.
 */
export function convertToInstallerObjects(
  appliedObjects: readonly TracedObjectWithSources[],
): readonly InstallerObject[] {
  const [releaseObject, ...owners] = appliedObjects.filter(({ object }) => isSupportedKind(object))
  if (!releaseObject) return []
  return [
    ...convertWithSources(releaseObject, { isOwner: false }),
    ...owners.flatMap((owner) => convertWithSources(owner, { isOwner: true })),
  ]
}

/**
 * Converts a HelmRelease, Application or ApplicationSet that is read without its repository.
 * @param document the YAML document that is the object, or that contains the object
 * @param objectPath the path of the object in `document`; empty if the object is the whole document
 * @param otherObjects the objects of the same files, which may include the Flux sources of the object
 */
export function readInstallerObjectsInDocument(
  document: TracedValue,
  objectPath: Path,
  otherObjects: readonly TracedMap[],
): readonly InstallerObject[] {
  const object = getTracedMap(document, objectPath)
  if (!object || !isSupportedKind(object)) return []
  const objectStore = new ObjectStore()
  for (const otherObject of otherObjects) objectStore.add(otherObject)

  const convertedObjects =
    convertIfApplicationSet(object) ??
    convertWithSources({ object, sources: listFluxSourceChain(object, objectStore) }, { isOwner: false })

  // If the object is embedded in a document such as a ResourceSet, that document is an owner.
  const isEmbedded = objectPath.length > 0
  if (isEmbedded && isTracedMap(document) && isSupportedKind(document))
    return [...convertedObjects, ...convertOwner(document)]
  return convertedObjects
}

const applicationTemplatePath = ['spec', 'template']

/**
 * Converts an ApplicationSet, which generates an Application from its template. The template stands in for
 * that Application, so it is the release's own object. The ApplicationSet as a whole is its owner.
 *
 * Returns null unless the object is an ApplicationSet with a template.
 */
function convertIfApplicationSet(object: TracedMap): readonly InstallerObject[] | null {
  if (getKind(object) !== 'ApplicationSet') return null
  const template = getTracedMap(object, applicationTemplatePath)
  if (!template) return null
  const templateAndSources = listApplicationAndSources({
    identity: {
      // Messages show the kind and name that the user finds in the file.
      kind: 'ApplicationSet',
      name: getName(object),
      // If the user replaces an Application with an ApplicationSet, the template must be compared with that
      // Application. So the template has the key of an Application.
      pairingKey: 'Application',
    },
    content: template,
    contentPath: applicationTemplatePath,
    isOwner: false,
  })
  return [...templateAndSources, ...convertOwner(object)]
}

/** Converts an owner that is read without its repository. We do not look up its Flux sources then. */
function convertOwner(owner: TracedMap): readonly InstallerObject[] {
  return convertWithSources({ object: owner, sources: [] }, { isOwner: true })
}

/** Returns an object, followed by its Argo CD sources or Flux sources. */
function convertWithSources(
  { object, sources: fluxSources, appliedBy }: TracedObjectWithSources,
  { isOwner }: { readonly isOwner: boolean },
): readonly InstallerObject[] {
  const kind = getKind(object)
  const identity: ObjectIdentity = {
    kind,
    name: getName(object),
    // A release has only one object of its own, so the kind is enough as its key: `HelmRelease`. There can be
    // several owners, so their keys include the name: `Kustomization flux-system/apps`.
    pairingKey: isOwner ? formatOwnerKey(object) : kind,
    // `appliedBy` lists the owners that apply this object directly. There are several if, for example, two
    // Kustomizations include its folder.
    directOwnerKeys: appliedBy?.map(formatOwnerKey),
  }
  if (kind === 'Application')
    return listApplicationAndSources({ identity, content: object, contentPath: [], isOwner })
  const convertedObject: InstallerObject = {
    ...identity,
    fieldRoles: findFieldRoles(kind) ?? {},
    content: object,
    isOwner,
  }
  return [convertedObject, ...listChainedFluxSources(convertedObject, fluxSources)]
}

/**
 * Converts the Flux sources of an object. They form a chain: for example, a HelmRelease refers to a
 * HelmChart, which refers to a HelmRepository. Stops at an unsupported kind.
 * @param chainStart the object that refers to the first source
 */
function listChainedFluxSources(
  chainStart: InstallerObject,
  sources: readonly TracedMap[],
): readonly InstallerObject[] {
  const convertedSources: InstallerObject[] = []
  for (const source of sources) {
    const kind = getKind(source)
    // The OCIRepository of a HelmRelease is the chart itself, so its fields have other roles than usual.
    const isOciChart = kind === 'OCIRepository' && chainStart.kind === 'HelmRelease'
    const fieldRoles = isOciChart ? ociChartFieldRoles : findFieldRoles(kind)
    if (!fieldRoles) break
    const referrer = convertedSources.at(-1) ?? chainStart
    // For a HelmRelease, the HelmChart gets the key `HelmRelease chart`, and the repository
    // `HelmRelease source`.
    const keySuffix = kind === 'HelmChart' ? 'chart' : 'source'
    convertedSources.push({
      kind,
      name: getName(source),
      pairingKey: `${chainStart.pairingKey} ${keySuffix}`,
      fieldRoles,
      content: source,
      // The object before a source names it in a field such as `spec.sourceRef`. We record that field, so
      // that the comparison can look at the source itself instead of at its name.
      referencedBy: {
        key: referrer.pairingKey,
        field: findSourceReferenceField(referrer.content)?.join('.') ?? '',
      },
    })
  }
  return convertedSources
}

/** An object without a namespace is assumed to be in the usual namespace of its tool. */
const defaultArgoNamespace = 'argocd'
const defaultFluxNamespace = 'flux-system'

/**
 * Returns a key such as `Kustomization flux-system/apps`. A FluxInstance gets the key of the Kustomization
 * that it creates.
 */
function formatOwnerKey(owner: TracedMap): string {
  const kind = getKind(owner)
  const defaultNamespace = kind.startsWith('Application') ? defaultArgoNamespace : defaultFluxNamespace
  const namespace = getStringOrEmpty(owner, metadataNamespacePath) || defaultNamespace
  if (kind !== 'FluxInstance') return `${kind} ${namespace}/${getName(owner)}`
  const kustomizationName = getStringOrEmpty(owner, ['spec', 'sync', 'name']) || namespace
  return `Kustomization ${namespace}/${kustomizationName}`
}

function isSupportedKind(object: TracedMap): boolean {
  return findFieldRoles(getKind(object)) !== undefined
}

function findFieldRoles(kind: string): InstallerObject['fieldRoles'] | undefined {
  if (kind === 'Application' || kind === 'ApplicationSet') return argoFieldRoles[kind]
  return Object.hasOwn(fluxFieldRolesByKind, kind) ? fluxFieldRolesByKind[kind] : undefined
}

function getKind(object: TracedMap): string {
  return getStringOrEmpty(object, ['kind'])
}

function getName(object: TracedMap): string {
  return getStringOrEmpty(object, metadataNamePath)
}
