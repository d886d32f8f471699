import { fromYaml } from '../../text/go/read-yaml.ts'
import type { Path } from '../../text/json.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'
import { type ChangeEffect, createEffect } from './effect.ts'
import type { RenderedRelease } from './rendered-release.ts'

// With `experimental.deploy.vcluster`, vCluster installs manifests and Helm charts inside the virtual
// cluster. This file detects when a change from the running release (`from`) to the new one (`to`) removes
// some of them.

const manifestsPath = splitDottedPath('experimental.deploy.vcluster.manifests')
const templatePath = splitDottedPath('experimental.deploy.vcluster.manifestsTemplate')
const chartsPath = splitDottedPath('experimental.deploy.vcluster.helm')

/**
 * Returns the API version, kind, namespace and name, which identify an object for vCluster. Returns null if
 * the text is not an object.
 */
function readObjectId(text: string): string | null {
  try {
    const object = fromYaml(text)
    const readField = (path: string): string => read.scalarAsString(object, splitDottedPath(path))
    if (readField('kind') === '') return null
    return [
      readField('apiVersion'),
      readField('kind'),
      readField('metadata.namespace') || 'default',
      readField('metadata.name'),
    ].join(' ')
  } catch {
    return null
  }
}

/**
 * Lists the IDs of the objects in a text of manifests. In a template, `{{ .Values.a }}` is replaced by
 * `Valuesa` so that the YAML can be parsed. If a document still cannot be parsed, its whole text is the ID,
 * because any change to it may remove an object.
 */
function listObjectIds({ effective }: RenderedRelease, path: Path): readonly string[] {
  const documents = read.string(effective, path).split('\n---')
  if (path === manifestsPath) return documents.flatMap((document) => readObjectId(document) ?? [])
  return documents.flatMap((document) => {
    const textWithoutActions = document.replaceAll(/\{\{[^{}]*\}\}/g, (action) =>
      action.replaceAll(/\W/g, ''),
    )
    const objectId = readObjectId(textWithoutActions)
    if (objectId !== null) return [objectId]
    return document.includes('{{') ? [document.trim()] : []
  })
}

const listHelmReleases = ({ effective }: RenderedRelease): readonly string[] =>
  read.objectList(effective, chartsPath).map((entry) => {
    const name = read.string(entry, ['release', 'name']) || read.string(entry, ['chart', 'name'])
    return `${read.string(entry, ['release', 'namespace']) || 'default'}/${name}`
  })

/**
 * Warns that vCluster deletes the manifests and charts that are removed from the values. Source:
 * pkg/controllers/deploy of loft-sh/vcluster 0.36.1.
 */
export function listDeletedDeployEffects(
  from: RenderedRelease,
  to: RenderedRelease,
): readonly ChangeEffect[] {
  const textPaths = [manifestsPath, templatePath]
  const changedPaths = textPaths.filter(
    (path) => read.string(from.effective, path) !== read.string(to.effective, path),
  )
  const newObjectIds = new Set(
    changedPaths.length > 0 ? textPaths.flatMap((path) => listObjectIds(to, path)) : [],
  )
  const pathsWithRemovedObjects = changedPaths.filter((path) =>
    listObjectIds(from, path).some((id) => !newObjectIds.has(id)),
  )
  const newReleases = new Set(listHelmReleases(to))
  return [
    ...pathsWithRemovedObjects.map((path) => createEffect('manifests-deleted', [path])),
    ...(listHelmReleases(from).every((release) => newReleases.has(release))
      ? []
      : [createEffect('charts-uninstalled', [chartsPath])]),
  ]
}
