import { fromYaml } from '../../../text/go/read-yaml.ts'
import type { Path } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { type ChangeEffect, createEffect } from '../effect.ts'
import type { RenderedRelease } from '../rendered-release.ts'

// With `experimental.deploy.vcluster`, vCluster installs manifests and Helm charts inside the virtual
// cluster, and deletes them again when they leave the values. This file detects such removals. Source:
// pkg/controllers/deploy of loft-sh/vcluster 0.36.1.

const chartsPath = splitDottedPath('experimental.deploy.vcluster.helm')

/** A setting whose text consists of YAML documents. */
interface ManifestSetting {
  readonly path: Path
  /** Returns the ID of the object in one document, or null if it has none. */
  readonly identifyDocument: (document: string) => string | null
}

const manifestSettings: readonly ManifestSetting[] = [
  { path: splitDottedPath('experimental.deploy.vcluster.manifests'), identifyDocument: readObjectId },
  {
    path: splitDottedPath('experimental.deploy.vcluster.manifestsTemplate'),
    identifyDocument: readTemplatedObjectId,
  },
]

/** Matches an action of a Go template, such as `{{ .Values.name }}`. */
const templateActionPattern = /\{\{[^{}]*\}\}/g
const nonWordCharacterPattern = /\W/g

/** Warns about the objects that vCluster will delete, and the charts that it will uninstall. */
export function listManifestAndChartRemovalEffects(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
): readonly ChangeEffect[] {
  const settings = findSettingsWithRemovedObjects(runningRelease, newRelease)
  const effects = settings.map(({ path }) => createEffect('manifests-deleted', [path]))
  if (isAnyChartRemoved(runningRelease, newRelease))
    effects.push(createEffect('charts-uninstalled', [chartsPath]))
  return effects
}

function findSettingsWithRemovedObjects(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
): readonly ManifestSetting[] {
  const changedSettings = manifestSettings.filter(
    ({ path }) =>
      read.string(runningRelease.effectiveValues, path) !== read.string(newRelease.effectiveValues, path),
  )
  // If no text has changed, no YAML needs to be parsed.
  if (changedSettings.length === 0) return []
  // An object that moves between `manifests` and `manifestsTemplate` is kept.
  const keptObjectIds = new Set(manifestSettings.flatMap((setting) => listObjectIds(newRelease, setting)))
  return changedSettings.filter((setting) =>
    listObjectIds(runningRelease, setting).some((id) => !keptObjectIds.has(id)),
  )
}

function listObjectIds(
  release: RenderedRelease,
  { path, identifyDocument }: ManifestSetting,
): readonly string[] {
  const documents = read.string(release.effectiveValues, path).split('\n---')
  return documents.map(identifyDocument).filter((id) => id !== null)
}

/**
 * Returns the API version, kind, namespace and name, which identify an object for vCluster. Returns null if
 * the document is not an object.
 */
function readObjectId(document: string): string | null {
  try {
    const object = fromYaml(document)
    const readField = (dottedPath: string): string => read.scalarAsString(object, splitDottedPath(dottedPath))
    const kind = readField('kind')
    if (kind === '') return null
    const namespace = readField('metadata.namespace') || 'default'
    return [readField('apiVersion'), kind, namespace, readField('metadata.name')].join(' ')
  } catch {
    return null
  }
}

/**
 * Identifies a document of a template. So that the YAML can be parsed, each action loses its punctuation and
 * spaces: `{{ .Values.name }}` becomes `Valuesname`. If parsing still fails, the whole text is the ID,
 * because any change to it may remove an object.
 */
function readTemplatedObjectId(document: string): string | null {
  const plainDocument = document.replaceAll(templateActionPattern, (action) =>
    action.replaceAll(nonWordCharacterPattern, ''),
  )
  const objectId = readObjectId(plainDocument)
  if (objectId !== null) return objectId
  return document.includes('{{') ? document.trim() : null
}

function isAnyChartRemoved(runningRelease: RenderedRelease, newRelease: RenderedRelease): boolean {
  const keptChartIds = new Set(listDeployedChartIds(newRelease))
  return listDeployedChartIds(runningRelease).some((id) => !keptChartIds.has(id))
}

/** Identifies each chart inside the virtual cluster by the `namespace/name` under which it is installed. */
function listDeployedChartIds(release: RenderedRelease): readonly string[] {
  return read.objectList(release.effectiveValues, chartsPath).map((entry) => {
    const namespace = read.string(entry, ['release', 'namespace']) || 'default'
    const name = read.string(entry, ['release', 'name']) || read.string(entry, ['chart', 'name'])
    return `${namespace}/${name}`
  })
}
