import { applyLabelOperator, isLabelOperator } from '../../../core/text/kubernetes/label-operators.ts'
import { t } from '../../../i18n/index.ts'
import {
  getTracedItems,
  getTracedMap,
  getStringOrEmpty,
  getPlainStringList,
  type TracedMap,
  type TracedValue,
} from '../traced.ts'
import { NotEvaluatedError } from './not-evaluated.ts'

// Evaluates a Kubernetes label selector. An ApplicationSet uses one to filter the results of a generator,
// whose parameters then count as labels.

type LabelTest = (labels: TracedMap) => boolean

/**
 * Returns a function that checks whether a flat map of labels fulfils all `matchLabels` and
 * `matchExpressions` of a selector.
 * @throws NotEvaluatedError if an operator is unknown
 */
export function compileLabelSelector(selector: TracedMap): LabelTest {
  const matchLabels = getTracedMap(selector, ['matchLabels'])
  const requiredKeys = [...(matchLabels?.entries.keys() ?? [])]
  const equalityTests = requiredKeys.map((key) =>
    compileRequirement(key, 'In', [getStringOrEmpty(selector, ['matchLabels', key])]),
  )
  const expressionTests = getTracedItems(selector, ['matchExpressions']).map(compileExpression)
  const tests = [...equalityTests, ...expressionTests]
  return (labels) => tests.every((test) => test(labels))
}

/** Compiles an item such as `{ key: env, operator: In, values: [prod] }`. */
function compileExpression(expression: TracedValue): LabelTest {
  const key = getStringOrEmpty(expression, ['key'])
  const operatorName = getStringOrEmpty(expression, ['operator'])
  const listedValues = getPlainStringList(expression, ['values'])
  if (!isLabelOperator(operatorName))
    throw new NotEvaluatedError(t`The selector has an unknown operator ${operatorName}.`, expression.location)
  return compileRequirement(key, operatorName, listedValues)
}

function compileRequirement(key: string, operator: string, listedValues: readonly string[]): LabelTest {
  return (labels) => {
    const labelValue = labels.entries.has(key) ? getStringOrEmpty(labels, [key]) : undefined
    return applyLabelOperator(operator, labelValue, listedValues) === true
  }
}
