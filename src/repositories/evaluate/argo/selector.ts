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

/** `labelValue` is undefined if the label is missing. */
type Operator = (labelValue: string | undefined, listedValues: readonly string[]) => boolean

const operatorsByName = new Map<string, Operator>([
  ['In', (labelValue, listedValues) => labelValue !== undefined && listedValues.includes(labelValue)],
  ['NotIn', (labelValue, listedValues) => labelValue === undefined || !listedValues.includes(labelValue)],
  ['Exists', (labelValue) => labelValue !== undefined],
  ['DoesNotExist', (labelValue) => labelValue === undefined],
])

/**
 * Returns a function that checks whether a flat map of labels fulfils all `matchLabels` and
 * `matchExpressions` of a selector.
 * @throws NotEvaluatedError if an operator is unknown
 */
export function compileLabelSelector(selector: TracedMap): LabelTest {
  const matchLabels = getTracedMap(selector, ['matchLabels'])
  const requiredKeys = [...(matchLabels?.entries.keys() ?? [])]
  const equalityTests = requiredKeys.map((key) =>
    compileEqualityTest(key, getStringOrEmpty(selector, ['matchLabels', key])),
  )
  const expressionTests = getTracedItems(selector, ['matchExpressions']).map(compileExpression)
  const tests = [...equalityTests, ...expressionTests]
  return (labels) => tests.every((test) => test(labels))
}

/** A missing label counts as empty here. */
function compileEqualityTest(key: string, requiredValue: string): LabelTest {
  return (labels) => getStringOrEmpty(labels, [key]) === requiredValue
}

/** Compiles an item such as `{ key: env, operator: In, values: [prod] }`. */
function compileExpression(expression: TracedValue): LabelTest {
  const key = getStringOrEmpty(expression, ['key'])
  const operatorName = getStringOrEmpty(expression, ['operator'])
  const listedValues = getPlainStringList(expression, ['values'])
  const operator = operatorsByName.get(operatorName)
  if (!operator)
    throw new NotEvaluatedError(t`The selector has an unknown operator ${operatorName}.`, expression.location)
  return (labels) => {
    const labelValue = labels.entries.has(key) ? getStringOrEmpty(labels, [key]) : undefined
    return operator(labelValue, listedValues)
  }
}
