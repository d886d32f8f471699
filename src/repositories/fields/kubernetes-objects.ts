import { isVclusterChart } from '../../core/exchange/import/releases.ts'
import type { Path } from '../../core/text/json.ts'
import { ObjectStore } from '../evaluate/flux/object-store.ts'
import { findReferencePath, findFluxSources } from '../evaluate/flux/referred-sources.ts'
import type { AppliedObject } from '../evaluate/traced-cluster.ts'
import { metadataNamePath, metadataNamespacePath } from '../evaluate/repository.ts'
import {
  getTracedValue,
  isTracedMap,
  getTracedItems,
  getTracedMap,
  getStringOrEmpty,
  type TracedValue,
  type TracedMap,
} from '../evaluate/traced.ts'
import type { InstallerObject } from './installer-object.ts'
import { argoTables } from './tables/argo-cd.ts'
import { fluxTables, ociChartTable } from './tables/flux.ts'

// Converts Flux and Argo CD objects to `InstallerObject`s, which pair each object with the table of its
// fields, so that two versions can be compared. An "owner" is an object that applies or generates the
// release's own object. An object's `key` pairs it with its counterpart in the other version, and its
// `prefix` is the path of its content, if that is only a part of a document.

/**
 * Describes the objects in a lineage, which starts with the one that installs the release and continues with
 * its owners.
 */
export const describeLineage = (lineage: readonly AppliedObject[]): readonly InstallerObject[] =>
  lineage
    .filter(({ object }) => findTable(getKind(object)))
    .flatMap((appliedObject, index) => describeWithSources(appliedObject, { isOwner: index > 0 }))

/**
 * Describes a HelmRelease, Application or ApplicationSet that is read without its repository.
 * @param root the document, which has the object at the path `at`
 * @param otherObjects the objects of the same files, which it may refer to
 */
export function describeSingleObject(
  root: TracedValue,
  at: Path,
  otherObjects: readonly TracedMap[],
): readonly InstallerObject[] {
  const object = getTracedMap(root, at)
  if (!object || !findTable(getKind(object))) return []
  const store = new ObjectStore()
  for (const other of otherObjects) store.add(other)
  // The object may be embedded in another one, such as a ResourceSet, which then owns it.
  const owners = at.length > 0 && isTracedMap(root) && findTable(getKind(root)) ? [root] : []
  const describeOwner = (owner: TracedMap) =>
    describeWithSources({ object: owner, sources: [] }, { isOwner: true })
  const template = getKind(object) === 'ApplicationSet' ? getTracedMap(object, ['spec', 'template']) : null
  if (template) {
    const base = {
      kind: 'ApplicationSet',
      name: getStringOrEmpty(object, metadataNamePath),
      pairingKey: 'Application',
    }
    return [
      ...describeApplication(base, template, ['spec', 'template']),
      ...[object, ...owners].flatMap(describeOwner),
    ]
  }
  return [
    ...describeWithSources({ object, sources: findFluxSources(object, store) }, { isOwner: false }),
    ...owners.flatMap(describeOwner),
  ]
}

const getKind = (object: TracedMap): string => getStringOrEmpty(object, ['kind'])

function findTable(kind: string): InstallerObject['fieldRoles'] | undefined {
  if (kind === 'Application' || kind === 'ApplicationSet') return argoTables[kind]
  return Object.hasOwn(fluxTables, kind) ? fluxTables[kind] : undefined
}

/** An owner is identified by its name. A FluxInstance stands for the Kustomization that it creates. */
function getOwnerKey(object: TracedMap): string {
  const kind = getKind(object)
  const namespace =
    getStringOrEmpty(object, metadataNamespacePath) ||
    (kind.startsWith('Application') ? 'argocd' : 'flux-system')
  return kind === 'FluxInstance'
    ? `Kustomization ${namespace}/${getStringOrEmpty(object, ['spec', 'sync', 'name']) || namespace}`
    : `${kind} ${namespace}/${getStringOrEmpty(object, metadataNamePath)}`
}

function describeWithSources(
  { object, sources, directOwners }: AppliedObject,
  { isOwner }: { readonly isOwner: boolean },
): readonly InstallerObject[] {
  const kind = getKind(object)
  const base = {
    kind,
    name: getStringOrEmpty(object, metadataNamePath),
    pairingKey: isOwner ? getOwnerKey(object) : kind,
    directOwnerKeys: directOwners?.map(getOwnerKey),
  }
  if (kind === 'Application') return describeApplication(base, object, [], isOwner)
  const objects: InstallerObject[] = [
    { ...base, fieldRoles: findTable(kind) ?? {}, content: object, isOwner },
  ]
  // Each source is referred to by the object before it: HelmRelease, HelmChart, HelmRepository.
  let previousObject = { key: base.pairingKey, content: object }
  for (const content of sources) {
    const sourceKind = getKind(content)
    const isChart = sourceKind === 'OCIRepository' && kind === 'HelmRelease'
    const table = isChart ? ociChartTable : findTable(sourceKind)
    if (!table) break
    const key = `${base.pairingKey} ${sourceKind === 'HelmChart' ? 'chart' : 'source'}`
    const referrer = {
      key: previousObject.key,
      field: findReferencePath(previousObject.content)?.join('.') ?? '',
    }
    objects.push({
      kind: sourceKind,
      name: getStringOrEmpty(content, metadataNamePath),
      pairingKey: key,
      fieldRoles: table,
      content,
      referringField: referrer,
    })
    previousObject = { key, content }
  }
  return objects
}

/**
 * Describes an Application and its sources. The order of sources does not matter, and those of other charts
 * are left out.
 */
function describeApplication(
  base: Pick<InstallerObject, 'kind' | 'name' | 'pairingKey'>,
  content: TracedMap,
  prefix: Path,
  isOwner = false,
): readonly InstallerObject[] {
  const sourcePaths = getTracedItems(content, ['spec', 'sources']).map((_, index) => [
    'spec',
    'sources',
    String(index),
  ])
  const sources = (sourcePaths.length > 0 ? sourcePaths : [['spec', 'source']]).flatMap(
    (path): InstallerObject[] => {
      const source = getTracedValue(content, path)
      if (source?.kind !== 'map') return []
      const address = getStringOrEmpty(source, ['repoURL'])
      // This is empty for a source with files from Git.
      const chart = getStringOrEmpty(source, ['chart']) || (address.startsWith('oci://') ? address : '')
      if (chart !== '' && sourcePaths.length > 1 && !isVclusterChart(chart)) return []
      const key = `${base.pairingKey} ${chart === '' ? 'files' : 'chart'}`
      const table = chart === '' ? argoTables.gitSource : argoTables.chartSource
      return [
        { ...base, pairingKey: key, fieldRoles: table, content: source, contentPath: [...prefix, ...path] },
      ]
    },
  )
  return [{ ...base, fieldRoles: argoTables.Application, content, contentPath: prefix, isOwner }, ...sources]
}
