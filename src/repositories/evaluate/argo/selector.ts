import { t } from '../../../i18n/index.ts'
import {
  getTracedItems,
  getTracedMap,
  getStringOrEmpty,
  getTracedString,
  getStringList,
  type TracedMap,
} from '../traced.ts'
import { NotEvaluatedError } from './not-evaluated.ts'

/**
 * Returns a function that tests the flattened parameters of an ApplicationSet's generator against a
 * Kubernetes label selector.
 */
export function compileLabelSelector(selector: TracedMap): (labels: TracedMap) => boolean {
  const requiredLabels = [...(getTracedMap(selector, ['matchLabels'])?.entries ?? [])].map(
    ([key, value]) => [key, getTracedString(value, [])?.value] as const,
  )
  const expressions = getTracedItems(selector, ['matchExpressions']).map((expression) => ({
    key: getStringOrEmpty(expression, ['key']),
    operator: getStringOrEmpty(expression, ['operator']),
    values: getStringList(expression, ['values']),
    at: expression.location,
  }))
  const invalidExpression = expressions.find(({ operator }) => !Object.hasOwn(operators, operator))
  if (invalidExpression)
    throw new NotEvaluatedError(
      t`The selector has an unknown operator ${invalidExpression.operator}.`,
      invalidExpression.at,
    )
  return (labels) =>
    requiredLabels.every(([key, value]) => getTracedString(labels, [key])?.value === value) &&
    expressions.every(({ key, operator, values }) => {
      const label = labels.entries.get(key)
      return operators[operator]?.(label && getStringOrEmpty(label, []), values)
    })
}

type Operator = (label: string | undefined, values: readonly string[]) => boolean

const operators: Readonly<Record<string, Operator>> = {
  In: (label, values) => label !== undefined && values.includes(label),
  NotIn: (label, values) => label === undefined || !values.includes(label),
  Exists: (label) => label !== undefined,
  DoesNotExist: (label) => label === undefined,
}
