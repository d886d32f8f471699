import type { Manifest } from '../../../chart/render/chart.ts'
import type { JsonObject } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'

/** Names an object as Argo CD does, GROUP:KIND:NAME, such as `apps:Deployment:a` or `:Service:a`. */
export function formatArgoResource(object: JsonObject): string {
  const apiVersionParts = read.string(object, ['apiVersion']).split('/')
  // `apps/v1` has the group `apps`, and `v1` has none.
  const group = apiVersionParts.at(-2) ?? ''
  return [group, read.string(object, ['kind']), read.scalarAsString(object, ['metadata', 'name'])].join(':')
}

/**
 * Lists the objects that are no longer rendered after a change. Helm deletes them, but a sync of Argo CD does
 * not.
 */
export function findObsoleteObjects(
  oldManifests: readonly Manifest[],
  newManifests: readonly Manifest[],
): readonly JsonObject[] {
  const remainingIds = new Set(listObjects(newManifests).map(getObjectId))
  return listObjects(oldManifests).filter((object) => !remainingIds.has(getObjectId(object)))
}

function listObjects(manifests: readonly Manifest[]): readonly JsonObject[] {
  return manifests.map(({ object }) => object).filter((object) => object !== null)
}

function getObjectId(object: JsonObject): string {
  return `${formatArgoResource(object)} ${read.scalarAsString(object, ['metadata', 'namespace'])}`
}
