import { isObject, type Json } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'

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
  const labelValue = labels[read.string(expression, ['key'])]
  const isListed = labelValue !== undefined && read.list(expression, ['values']).includes(labelValue)
  switch (read.string(expression, ['operator'])) {
    case 'In':
      return isListed
    case 'NotIn':
      return !isListed
    case 'Exists':
      return labelValue !== undefined
    case 'DoesNotExist':
      return labelValue === undefined
    default:
      return false
  }
}
