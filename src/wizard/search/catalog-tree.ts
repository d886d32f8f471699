import { type Catalog, describe, listFields, onceFor, type Path } from '../../core/index.ts'
import { fieldsOf, pages } from '../steps/pages.ts'

/** A setting or section with its children by key. Items are `[]`, free-form keys `*`. */
export interface TreeNode {
  readonly path: Path
  /** Whether it accepts a value itself and is not only a section. */
  readonly isField: boolean
  readonly below: ReadonlyMap<string, TreeNode>
}

interface Growing extends TreeNode {
  isField: boolean
  readonly below: Map<string, Growing>
}

/** Adds a setting. `isFree`: new parents are in a free-form map, so they accept values as well. */
function add(root: Growing, path: Path, isFree: boolean): void {
  let node = root
  for (const [index, key] of path.entries()) {
    let next = node.below.get(key)
    if (!next) {
      next = { path: path.slice(0, index + 1), isField: isFree, below: new Map() }
      node.below.set(key, next)
    }
    node = next
  }
  node.isField = true
}

/** The wizard's fields inside free-form maps (`resources.limits.memory`), if the chart version has them. */
const wizardPaths = (catalog: Catalog): readonly Path[] =>
  pages
    .flatMap(fieldsOf)
    .map(({ path }) => path.split('.'))
    .filter((path) => describe(catalog, path))

/** All settings of a chart version as a tree in schema order. Cached per catalog. */
export const catalogTree = onceFor((catalog: Catalog): TreeNode => {
  const root: Growing = { path: [], isField: false, below: new Map() }
  for (const { path } of listFields(catalog)) add(root, path, false)
  for (const path of wizardPaths(catalog)) add(root, path, true)
  return root
})
