import { isVclusterChart } from '../../core/exchange/import/vcluster-chart-name.ts'
import type { Path } from '../../core/text/json.ts'
import { ObjectStore } from '../evaluate/flux/object-store.ts'
import { findSourceReferenceField, listFluxSourceChain } from '../evaluate/flux/referred-sources.ts'
import type { AppliedObject } from '../evaluate/traced-cluster.ts'
import { metadataNamePath, metadataNamespacePath } from '../evaluate/repository.ts'
import {
  isTracedMap,
  getTracedItems,
  getTracedMap,
  getStringOrEmpty,
  type TracedValue,
  type TracedMap,
} from '../evaluate/traced.ts'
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
// The `fieldRoles` of an object say what a change of each field means. The `pairingKey` of an object finds
// its counterpart after the change. Examples of pairing keys:
//
// - `HelmRelease`, `Application`: the release's own object.
// - `Kustomization flux-system/apps`: an owner.
// - `HelmRelease chart`, `HelmRelease source`: the HelmChart and the repository of the HelmRelease.
// - `Application chart`, `Application files`: a chart source and a Git source of the Application.

const applicationTemplatePath = ['spec', 'template']

/** The fields that say which object an `InstallerObject` stands for. */
type ObjectIdentity = Pick<InstallerObject, 'kind' | 'name' | 'pairingKey' | 'directOwnerKeys'>

/** An Argo CD Application, or the template for one in an ApplicationSet. */
interface ApplicationOrTemplate {
  readonly identity: ObjectIdentity
  readonly content: TracedMap
  /** The path of `content` in its object. It is empty except for a template. */
  readonly contentPath: Path
  readonly isOwner: boolean
}

/**
 * Converts the objects of a release in an evaluated repository. Objects of unsupported kinds are left out.
 * @param appliedObjects the release's own object, followed by its owners, the nearest first
 */
export function convertToInstallerObjects(
  appliedObjects: readonly AppliedObject[],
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

  // If the object is embedded in a document such as a ResourceSet, that document is its owner.
  const isEmbedded = objectPath.length > 0
  const isDocumentOwner = isEmbedded && isTracedMap(document) && isSupportedKind(document)
  const ownerObjects = isDocumentOwner ? convertOwnerInDocument(document) : []

  const template = getKind(object) === 'ApplicationSet' ? getTracedMap(object, applicationTemplatePath) : null
  if (template) return [...convertApplicationSet(object, template), ...ownerObjects]

  const sources = listFluxSourceChain(object, objectStore)
  return [...convertWithSources({ object, sources }, { isOwner: false }), ...ownerObjects]
}

/**
 * Returns the template, its sources and the ApplicationSet. The template gets the pairing key of the
 * Application that it generates, and the ApplicationSet is its owner.
 */
function convertApplicationSet(applicationSet: TracedMap, template: TracedMap): readonly InstallerObject[] {
  const templateObjects = convertApplication({
    identity: { kind: 'ApplicationSet', name: getName(applicationSet), pairingKey: 'Application' },
    content: template,
    contentPath: applicationTemplatePath,
    isOwner: false,
  })
  return [...templateObjects, ...convertOwnerInDocument(applicationSet)]
}

/** Converts an owner that is read without its repository. Its Flux sources are not looked up. */
function convertOwnerInDocument(owner: TracedMap): readonly InstallerObject[] {
  return convertWithSources({ object: owner, sources: [] }, { isOwner: true })
}

/** Returns an object, followed by its Argo CD sources or Flux sources. */
function convertWithSources(
  { object, sources: fluxSources, directOwners }: AppliedObject,
  { isOwner }: { readonly isOwner: boolean },
): readonly InstallerObject[] {
  const kind = getKind(object)
  const identity: ObjectIdentity = {
    kind,
    name: getName(object),
    pairingKey: isOwner ? formatOwnerKey(object) : kind,
    // Several owners can apply the same object, for example if two Kustomizations include its folder.
    directOwnerKeys: directOwners?.map(formatOwnerKey),
  }
  if (kind === 'Application')
    return convertApplication({ identity, content: object, contentPath: [], isOwner })
  const convertedObject: InstallerObject = {
    ...identity,
    fieldRoles: findFieldRoles(kind) ?? {},
    content: object,
    isOwner,
  }
  return [convertedObject, ...convertFluxSourceChain(convertedObject, fluxSources)]
}

/**
 * Converts the Flux sources of an object. They form a chain: for example, a HelmRelease refers to a
 * HelmChart, which refers to a HelmRepository. Stops at an unsupported kind.
 * @param chainStart the object that refers to the first source; its pairing key starts every source's key
 */
function convertFluxSourceChain(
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
    // Record which field names this source, such as `spec.sourceRef`, and the pairing key of the object that
    // has this field.
    const referrer = convertedSources.at(-1) ?? chainStart
    const referringField = {
      key: referrer.pairingKey,
      field: findSourceReferenceField(referrer.content)?.join('.') ?? '',
    }
    const keySuffix = kind === 'HelmChart' ? 'chart' : 'source'
    convertedSources.push({
      kind,
      name: getName(source),
      pairingKey: `${chainStart.pairingKey} ${keySuffix}`,
      fieldRoles,
      content: source,
      referringField,
    })
  }
  return convertedSources
}

/**
 * Returns an Application, followed by its sources. Several sources can get the same pairing key, such as
 * `Application files`. Their fields are then compared together, so the order of the sources does not matter.
 */
function convertApplication({
  identity,
  content,
  contentPath,
  isOwner,
}: ApplicationOrTemplate): readonly InstallerObject[] {
  const objects: InstallerObject[] = [
    { ...identity, fieldRoles: argoFieldRoles.Application, content, contentPath, isOwner },
  ]
  const sourcePaths = listArgoSourcePaths(content)
  for (const sourcePath of sourcePaths) {
    const source = getTracedMap(content, sourcePath)
    if (!source) continue
    const chart = findChartOfSource(source)
    // A single source is always kept, whatever its name. Among several, the charts of other programs are left
    // out.
    const isUnrelatedChart = chart !== null && sourcePaths.length > 1 && !isVclusterChart(chart)
    if (isUnrelatedChart) continue
    const isGitSource = chart === null
    objects.push({
      ...identity,
      pairingKey: `${identity.pairingKey} ${isGitSource ? 'files' : 'chart'}`,
      fieldRoles: isGitSource ? argoFieldRoles.gitSource : argoFieldRoles.chartSource,
      content: source,
      contentPath: [...contentPath, ...sourcePath],
    })
  }
  return objects
}

/** An Application has either a list `spec.sources` or a single `spec.source`. */
function listArgoSourcePaths(application: TracedMap): readonly Path[] {
  const sources = getTracedItems(application, ['spec', 'sources'])
  if (sources.length === 0) return [['spec', 'source']]
  return sources.map((_, index) => ['spec', 'sources', String(index)])
}

/** Returns the name or OCI URL of the chart, or null for a source with files from Git. */
function findChartOfSource(source: TracedMap): string | null {
  const chartName = getStringOrEmpty(source, ['chart'])
  if (chartName !== '') return chartName
  const repositoryUrl = getStringOrEmpty(source, ['repoURL'])
  return repositoryUrl.startsWith('oci://') ? repositoryUrl : null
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
