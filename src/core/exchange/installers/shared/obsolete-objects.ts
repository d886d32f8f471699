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

const getObjectId = (object: JsonObject): string =>
  `${formatArgoResource(object)} ${read.scalarAsString(object, ['metadata', 'namespace'])}`

/**
 * Lists the objects that are no longer rendered after a change. Helm deletes them, but a sync of Argo CD does
 * not.
 */
export function findObsoleteObjects(
  before: readonly Manifest[],
  after: readonly Manifest[],
): readonly JsonObject[] {
  const remainingIds = new Set(after.map(({ object }) => object && getObjectId(object)))
  return before.flatMap(({ object }) => (object && !remainingIds.has(getObjectId(object)) ? [object] : []))
}
