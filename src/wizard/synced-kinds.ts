import { type Catalog, get, isObject, type Json, type JsonObject, type Path } from '../core/index.ts'

export const syncDirections = ['toHost', 'fromHost'] as const

/** A kind of object that a chart can sync in one direction. */
export interface SyncedKind {
  readonly direction: (typeof syncDirections)[number]
  /** Its keys below the direction: `gatewayApi.httpRoutes`. */
  readonly kind: string
  /** Dotted path of its switch: `sync.toHost.ingresses.enabled`. */
  readonly path: string
}

/** The schemas of the fixed keys of an object. */
function propertiesOf(root: JsonObject, node: Json | undefined): JsonObject {
  const ref = get(node, ['$ref'])
  const properties = get(typeof ref === 'string' ? get(root, ref.split('/').slice(1)) : node, ['properties'])
  return isObject(properties) ? properties : {}
}

/** Kinds are plural. Other switches below a kind are options: `pods.rewriteHosts` is the only plural one. */
const isNestedKind = (key: string, parent: string): boolean => key.endsWith('s') && parent !== 'pods'

/** Limits the search, because the schema of a user's own chart may refer to itself. */
const deepest = 3

function* kindsIn(root: JsonObject, node: Json | undefined, above: Path): Generator<Path> {
  const parent = above.at(-1)
  for (const [key, child] of Object.entries(propertiesOf(root, node)))
    if (key === 'enabled') yield above
    else if (above.length < deepest && (parent === undefined || isNestedKind(key, parent)))
      yield* kindsIn(root, child, [...above, key])
}

/** All kinds that the schema of a chart has a switch for, except those that the chart rejects. */
export function syncedKinds({ schema, rejected }: Catalog): readonly SyncedKind[] {
  const sync = propertiesOf(schema, propertiesOf(schema, schema)['sync'])
  return syncDirections
    .flatMap((direction) =>
      [...kindsIn(schema, sync[direction], [])].map((keys) => ({
        direction,
        kind: keys.join('.'),
        path: ['sync', direction, ...keys, 'enabled'].join('.'),
      })),
    )
    .filter(({ path }) => !rejected.some((one) => `${path}.`.startsWith(`${one}.`)))
}
