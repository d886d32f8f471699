import {
  type Catalog,
  findChartSetting,
  listChartSettings,
  memoizePerObject,
  type Path,
} from '../../core/index.ts'
import { listStepFields, valueEditingSteps } from '../steps/field-index.ts'

// Arranges the settings of a chart version (its catalog) as a tree of sections, for browsing and searching.

/**
 * A setting or section with its children by key. The key is `[]` for list items, and `*` for the keys of a
 * free-form map.
 */
export interface TreeNode {
  readonly path: Path
  /** Whether it accepts a value itself and is not only a section. */
  readonly isField: boolean
  readonly children: ReadonlyMap<string, TreeNode>
}

interface MutableTreeNode extends TreeNode {
  isField: boolean
  readonly children: Map<string, MutableTreeNode>
}

/** Adds a setting and its missing parents. Parents inside a free-form map accept values as well. */
function addSetting(
  root: MutableTreeNode,
  path: Path,
  { isInFreeFormMap }: { isInFreeFormMap: boolean },
): void {
  let node = root
  for (const [index, key] of path.entries()) {
    let child = node.children.get(key)
    if (!child) {
      child = { path: path.slice(0, index + 1), isField: isInFreeFormMap, children: new Map() }
      node.children.set(key, child)
    }
    node = child
  }
  node.isField = true
}

/**
 * Lists the paths of the wizard's fields that this chart version has. They include paths inside free-form
 * maps, such as `resources.limits.memory`.
 */
const listFormFieldPaths = (catalog: Catalog): readonly Path[] =>
  valueEditingSteps
    .flatMap(listStepFields)
    .map(({ path }) => path.split('.'))
    .filter((path) => findChartSetting(catalog, path))

/**
 * Returns all settings of a chart version as a tree in schema order. The result is cached for each catalog.
 */
export const buildCatalogTree = memoizePerObject((catalog: Catalog): TreeNode => {
  const root: MutableTreeNode = { path: [], isField: false, children: new Map() }
  for (const { path } of listChartSettings(catalog)) addSetting(root, path, { isInFreeFormMap: false })
  for (const path of listFormFieldPaths(catalog)) addSetting(root, path, { isInFreeFormMap: true })
  return root
})
