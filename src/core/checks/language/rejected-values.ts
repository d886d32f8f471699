import type { Catalog } from '../../chart/catalog/catalog.ts'
import { findChartSetting } from '../../chart/catalog/fields.ts'
import { type PathTreeNode, findChildForSegment } from '../../text/values/pattern-tree.ts'
import type { Json, JsonObject, Path } from '../../text/json.ts'
import { kubernetesTypesBySettingTree } from '../../chart/facts/kubernetes-type-lookup.ts'
import { checkAgainstKubernetesType, type KubernetesProblem } from './kubernetes.ts'

// The chart copies some settings, such as `tolerations`, into Kubernetes objects. This file finds those
// settings in the values, and checks them against their Kubernetes types.

export type KubernetesTypeProblemFinder = typeof findKubernetesTypeProblems

/** A setting that the chart passes on to Kubernetes. */
interface PassThroughSetting {
  readonly path: Path
  readonly value: Json
  /** Its Kubernetes type, such as `[]Toleration`. */
  readonly typeReference: string
}

/**
 * Finds what Kubernetes would reject in the values, unless the chart's own schema reports it as well. The
 * paths of the problems start at the root of the values.
 */
export function findKubernetesTypeProblems(
  catalog: Catalog,
  values: JsonObject,
): readonly KubernetesProblem[] {
  const passThroughSettings = listPassThroughSettings(values, [], kubernetesTypesBySettingTree)
  return passThroughSettings.flatMap((setting) => checkPassThroughSetting(catalog, setting))
}

/**
 * Walks through a value and, in step with it, through the tree that maps paths to Kubernetes types. The
 * `data` of a tree node is the type at that path, or null if the path has no type.
 */
function listPassThroughSettings(
  value: Json,
  path: Path,
  treeNode: PathTreeNode<string>,
): readonly PassThroughSetting[] {
  const settings: PassThroughSetting[] = []
  const typeReference = treeNode.data
  if (typeReference !== null) settings.push({ path, value, typeReference })
  const isScalar = typeof value !== 'object' || value === null
  if (isScalar || treeNode.children.size === 0) return settings
  for (const [segment, childValue] of Object.entries(value)) {
    const childNode = findChildForSegment(treeNode, segment)
    if (childNode) settings.push(...listPassThroughSettings(childValue, [...path, segment], childNode))
  }
  return settings
}

function checkPassThroughSetting(
  catalog: Catalog,
  setting: PassThroughSetting,
): readonly KubernetesProblem[] {
  if (!isKnownToChart(catalog, setting.path)) return []
  const problems: KubernetesProblem[] = []
  for (const problem of checkAgainstKubernetesType(setting.typeReference, setting.value)) {
    // The chart's schema checks the type of the setting itself, such as that `tolerations` is a list.
    const isWrongTypeOfWholeSetting = problem.kind === 'wrong-type' && problem.path.length === 0
    if (isWrongTypeOfWholeSetting) continue
    const fullPath = [...setting.path, ...problem.path]
    if (isKnownToChart(catalog, fullPath)) problems.push({ ...problem, path: fullPath })
  }
  return problems
}

/** A path that the chart does not know is skipped here, because the chart's schema already reports it. */
function isKnownToChart(catalog: Catalog, path: Path): boolean {
  return findChartSetting(catalog, path) !== null
}
