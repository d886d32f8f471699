import { isObject, type Json, type Path } from '../json.ts'

/** The structure that a place in the values can have. */
export interface Shape {
  readonly kind: 'map' | 'list' | 'string' | 'quantity' | 'scalar' | 'any'
  /** The keys that the chart or Kubernetes defines. */
  readonly fields: ReadonlyMap<string, Shape>
  /** The items of a list, or the values of keys that the user chooses. */
  readonly entry: Shape | undefined
  /** The chart's schema allows any key here, or in the items of this list. Kubernetes may allow fewer. */
  readonly isOpen: boolean
  readonly isOnlyInOtherVersions: boolean
}

export const anyShape: Shape = {
  kind: 'any',
  fields: new Map(),
  get entry() {
    return anyShape
  },
  isOpen: true,
  isOnlyInOtherVersions: false,
}

export const canHold = ({ kind }: Shape, collection: 'map' | 'list'): boolean =>
  kind === collection || kind === 'any'

export const isCollectionShape = ({ kind }: Shape): boolean => kind === 'map' || kind === 'list'

export function findShape(root: Shape, path: Path): Shape | undefined {
  return path.reduce<Shape | undefined>(
    (shape, key) => shape?.fields.get(key) ?? shape?.entry ?? (shape?.isOpen ? anyShape : undefined),
    root,
  )
}

export interface ShapeMatch {
  /** The number of keys that the shape defines. */
  readonly known: number
  /** The number of unknown keys, and of values with another structure. */
  readonly misfits: number
}

export function matchShape(value: Json, shape: Shape): ShapeMatch {
  if (value === null) return { known: 0, misfits: 0 }
  if (typeof value !== 'object') return { known: 0, misfits: Number(isCollectionShape(shape)) }
  if (!canHold(shape, isObject(value) ? 'map' : 'list')) return { known: 0, misfits: 1 }
  let known = 0
  let misfits = 0
  for (const [key, child] of Object.entries(value)) {
    const childShape = shape.fields.get(key) ?? shape.entry
    const match = childShape ? matchShape(child, childShape) : { known: 0, misfits: 1 }
    known += match.known + Number(shape.fields.has(key))
    misfits += match.misfits
  }
  return { known, misfits }
}
