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
  /** False for a mere section, which only groups other settings. */
  readonly acceptsValue: boolean
  readonly children: ReadonlyMap<string, TreeNode>
}

interface MutableTreeNode extends TreeNode {
  acceptsValue: boolean
  readonly children: Map<string, MutableTreeNode>
}

/**
 * Returns all settings of a chart version as a tree in schema order. The result is cached for each catalog.
 */
export const buildCatalogTree = memoizePerObject((catalog: Catalog): TreeNode => {
  const root: MutableTreeNode = { path: [], acceptsValue: false, children: new Map() }
  for (const { path } of listChartSettings(catalog)) {
    addSetting(root, path, { canNewParentsHoldValues: false })
  }
  // Some form fields edit a path that the schema does not list, because it is inside a free-form map. There,
  // a parent accepts a value too, such as `limits` in `resources.limits.memory`.
  for (const path of listFormFieldPaths(catalog)) {
    addSetting(root, path, { canNewParentsHoldValues: true })
  }
  return root
})

/** Adds a setting to the tree, together with those of its parents that are missing. */
function addSetting(
  root: MutableTreeNode,
  path: Path,
  { canNewParentsHoldValues }: { readonly canNewParentsHoldValues: boolean },
): void {
  let node = root
  for (const key of path) {
    let child = node.children.get(key)
    if (!child) {
      child = { path: [...node.path, key], acceptsValue: canNewParentsHoldValues, children: new Map() }
      node.children.set(key, child)
    }
    node = child
  }
  node.acceptsValue = true
}

/** Lists the paths of the wizard's form fields that this chart version has. */
function listFormFieldPaths(catalog: Catalog): readonly Path[] {
  const fieldPaths = valueEditingSteps.flatMap(listStepFields).map(({ path }) => path.split('.'))
  return fieldPaths.filter((path) => findChartSetting(catalog, path) !== null)
}
