import type { Catalog } from '../../chart/catalog/catalog.ts'
import { findChartSetting } from '../../chart/catalog/fields.ts'
import { type PathTreeNode, findChildForSegment } from '../../text/values/pattern-tree.ts'
import type { Json, JsonObject, Path } from '../../text/json.ts'
import { checkAgainstKubernetesType, kubernetesTypeTree, type KubernetesProblem } from './kubernetes.ts'

/**
 * Finds what Kubernetes would reject in the fields that values pass to it, unless the chart's own schema
 * reports it as well. Paths start at the root of the values.
 */
export function findValuesKubernetesRejects(
  catalog: Catalog,
  values: JsonObject,
): readonly KubernetesProblem[] {
  const problems: KubernetesProblem[] = []
  // Walks the values together with the tree of Kubernetes types. A node's `value` is the type of its setting,
  // if it has one, and `below` holds its children.
  const visit = (value: Json, path: Path, typeNode: PathTreeNode<string>): void => {
    if (typeNode.data !== null && findChartSetting(catalog, path))
      for (const problem of checkAgainstKubernetesType(typeNode.data, value)) {
        const fullPath = [...path, ...problem.path]
        const isReportedByChart = problem.kind === 'wrong-type' && problem.path.length === 0
        if (!isReportedByChart && findChartSetting(catalog, fullPath))
          problems.push({ ...problem, path: fullPath })
      }
    if (typeof value !== 'object' || value === null || typeNode.children.size === 0) return
    for (const [segment, item] of Object.entries(value)) {
      const childTypeNode = findChildForSegment(typeNode, segment)
      if (childTypeNode) visit(item, [...path, segment], childTypeNode)
    }
  }
  visit(values, [], kubernetesTypeTree)
  return problems
}

export type KubernetesCheck = typeof findValuesKubernetesRejects
