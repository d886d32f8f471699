import { isObject, type Json } from '../../../text/json.ts'
import { applyLabelOperator } from '../../../text/kubernetes/label-operators.ts'
import { read } from '../../../text/values/tree.ts'

/**
 * Whether a Kubernetes label selector matches these labels. A missing selector matches nothing, an empty one
 * everything.
 */
export function matchesLabelSelector(
  selector: Json | undefined,
  labels: Readonly<Record<string, string>>,
): boolean {
  if (!isObject(selector)) return false
  const requiredLabels = Object.entries(read.object(selector, ['matchLabels']))
  if (!requiredLabels.every(([key, value]) => labels[key] === value)) return false
  return read
    .list(selector, ['matchExpressions'])
    .every((expression) => matchesExpression(expression, labels))
}

function matchesExpression(expression: Json, labels: Readonly<Record<string, string>>): boolean {
  const key = read.string(expression, ['key'])
  const labelValue = Object.hasOwn(labels, key) ? labels[key] : undefined
  const operator = read.string(expression, ['operator'])
  return applyLabelOperator(operator, labelValue, read.list(expression, ['values'])) ?? false
}
