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
// compared field by field before and after a change. The `fieldRoles` of an object say what a change of each
// field means. Its `pairingKey` finds its counterpart after the change:
//
// - The release's own object, a HelmRelease or Application, has its kind as key: `HelmRelease`.
// - An owner, which applies or generates that object, adds its name: `Kustomization flux-system/apps`.
// - A source adds a word to the key of the object that uses it. A Flux source is an object of its own, and
//   adds `chart` (a HelmChart) or `source` (a repository). An Argo CD source is a part of an Application, and
//   adds `chart` or `files` (from Git).

/** An object without a namespace is assumed to be in the usual namespace of its tool. */
const defaultArgoNamespace = 'argocd'
const defaultFluxNamespace = 'flux-system'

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
export function convertReleaseObjectAndOwners(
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
 * @param otherObjects the objects of the same files, among which its Flux sources are searched
 */
export function convertObjectInDocument(
  document: TracedValue,
  objectPath: Path,
  otherObjects: readonly TracedMap[],
): readonly InstallerObject[] {
  const object = getTracedMap(document, objectPath)
  if (!object || !isSupportedKind(object)) return []
  const objectStore = new ObjectStore()
  for (const otherObject of otherObjects) objectStore.add(otherObject)

  // The object may be embedded in another one, such as a ResourceSet, which then owns it.
  const isEmbedded = objectPath.length > 0 && isTracedMap(document) && isSupportedKind(document)
  const embeddingOwners = isEmbedded ? convertOwnerWithoutFluxSources(document) : []

  const template = getKind(object) === 'ApplicationSet' ? getTracedMap(object, applicationTemplatePath) : null
  if (template) return [...convertApplicationSet(object, template), ...embeddingOwners]

  const sources = listFluxSourceChain(object, objectStore)
  return [...convertWithSources({ object, sources }, { isOwner: false }), ...embeddingOwners]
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
  return [...templateObjects, ...convertOwnerWithoutFluxSources(applicationSet)]
}

function convertOwnerWithoutFluxSources(owner: TracedMap): readonly InstallerObject[] {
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
 * Converts sources of which each refers to the next, such as the HelmChart of a HelmRelease and its
 * HelmRepository. Stops at an unsupported kind.
 */
function convertFluxSourceChain(
  parent: InstallerObject,
  sources: readonly TracedMap[],
): readonly InstallerObject[] {
  const convertedSources: InstallerObject[] = []
  for (const source of sources) {
    const kind = getKind(source)
    // The OCIRepository of a HelmRelease is the chart itself, so its fields have other roles than usual.
    const isOciChart = kind === 'OCIRepository' && parent.kind === 'HelmRelease'
    const fieldRoles = isOciChart ? ociChartFieldRoles : findFieldRoles(kind)
    if (!fieldRoles) break
    const { pairingKey: referrerKey, content: referrerContent } = convertedSources.at(-1) ?? parent
    const referringFieldPath = findSourceReferenceField(referrerContent)?.join('.') ?? ''
    const keySuffix = kind === 'HelmChart' ? 'chart' : 'source'
    convertedSources.push({
      kind,
      name: getName(source),
      pairingKey: `${parent.pairingKey} ${keySuffix}`,
      fieldRoles,
      content: source,
      referringField: { key: referrerKey, field: referringFieldPath },
    })
  }
  return convertedSources
}

/**
 * Returns an Application, followed by its sources. Their pairing keys have no index, so their order does not
 * matter.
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
