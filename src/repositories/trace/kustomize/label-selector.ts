import { applyLabelOperator } from '../../../core/text/kubernetes/label-operators.ts'
import { getTracedValue, getStringOrEmpty, type TracedMap } from '../traced.ts'

// Tests Kubernetes objects against a label selector, such as `tier=prod,!legacy,env in (a, b)`. Kustomize
// uses the same syntax to select objects by their annotations.

type MetadataField = 'labels' | 'annotations'

/** One condition of a selector, such as `tier=prod`, `!legacy` or `env in (a, b)`. */
interface SelectorTerm {
  readonly key: string
  readonly operator: 'In' | 'NotIn' | 'Exists' | 'DoesNotExist'
  readonly values: readonly string[]
}

const commaOutsideParenthesesPattern = /,(?![^(]*\))/

/**
 * Creates the test of whether an object meets all terms of a selector. Without a selector, every object
 * passes.
 */
export function createMetadataTest(
  selectorText: string | undefined,
  metadataField: MetadataField,
): (object: TracedMap) => boolean {
  if (selectorText === undefined) return () => true
  const terms = selectorText.split(commaOutsideParenthesesPattern).map(parseSelectorTerm)
  return (object) => terms.every((term) => meetsTerm(object, metadataField, term))
}

/**
 * Matches one term. For example, `env in (a, b)` has the key `env`, the operator `in` and the operand
 * `(a, b)`.
 */
const termPattern =
  /^\s*(?<negation>!?)\s*(?<key>[^\s=!]+)\s*(?<operator>==?|!=|in\b|notin\b)?\s*(?<operand>.*?)\s*$/

function parseSelectorTerm(text: string): SelectorTerm {
  const { negation, key = '', operator, operand = '' } = termPattern.exec(text)?.groups ?? {}
  const operandWithoutParentheses = operand.replace(/^\(|\)$/g, '')
  const values = operandWithoutParentheses.split(/\s*,\s*/)
  const isNegated = negation === '!' || operator === '!=' || operator === 'notin'
  if (!operator) return { key, operator: isNegated ? 'DoesNotExist' : 'Exists', values: [] }
  return { key, operator: isNegated ? 'NotIn' : 'In', values }
}

function meetsTerm(
  object: TracedMap,
  metadataField: MetadataField,
  { key, operator, values }: SelectorTerm,
): boolean {
  const path = ['metadata', metadataField, key]
  const value = getTracedValue(object, path) && getStringOrEmpty(object, path)
  return applyLabelOperator(operator, value, values) === true
}
