import { affinityListKeys } from '../topology/scheduling/anti-affinity.ts'
import type { JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import type { LabelRequirement } from './check.ts'

// Reads node selectors, node affinities and label selectors into one common form, a list of requirements such
// as `pool in (a,b)`, and formats such a list for kubectl.

/** A node matches an alternative if it meets all of the requirements. */
export type LabelAlternative = readonly LabelRequirement[]

const operators: readonly string[] = ['In', 'NotIn', 'Exists', 'DoesNotExist', 'Gt', 'Lt']

/**
 * The labels of the node selector are copied once for each term of the node affinity. If that would make more
 * copies than this, the affinity is skipped, so that a huge input stays fast.
 */
const maxCopiedLabelCount = 1000

/**
 * Lists the alternatives of which a node must match one to run the pod. Each alternative consists of the node
 * selector and one required term of the node affinity.
 */
export function listNodeLabelAlternatives(podSpec: JsonObject): readonly LabelAlternative[] {
  const selectorRequirements = labelsToRequirements(read.object(podSpec, ['nodeSelector']))
  const affinityTerms = listRequiredAffinityTerms(podSpec)
  if (affinityTerms.length === 0 || isNodeAffinityTooLarge(podSpec)) return [selectorRequirements]
  return affinityTerms.map((termRequirements) => [...selectorRequirements, ...termRequirements])
}

/**
 * Whether `listNodeLabelAlternatives` leaves out the affinity. Callers must then say that it was not checked.
 */
export function isNodeAffinityTooLarge(podSpec: JsonObject): boolean {
  const selectorLabelCount = Object.keys(read.object(podSpec, ['nodeSelector'])).length
  return selectorLabelCount * listRequiredAffinityTerms(podSpec).length > maxCopiedLabelCount
}

/** Converts a map of labels, as in `nodeSelector`, to requirements. */
export function labelsToRequirements(labels: JsonObject): readonly LabelRequirement[] {
  return Object.keys(labels).map((key) => ({
    key,
    operator: 'In',
    values: [read.scalarAsString(labels, [key])],
  }))
}

/** Converts a selector with `matchLabels` and `matchExpressions` to requirements. */
export function selectorToRequirements(selector: JsonObject): readonly LabelRequirement[] {
  const labelRequirements = labelsToRequirements(read.object(selector, ['matchLabels']))
  // A selector has `matchExpressions` in the same form as a term of a node affinity.
  return [...labelRequirements, ...termToRequirements(selector)]
}

/** Whether all labels that meet `known` meet `wanted` too. */
export function implies(known: LabelRequirement, wanted: LabelRequirement): boolean {
  if (known.key !== wanted.key) return false
  const [knownValues, wantedValues] = [new Set(known.values), new Set(wanted.values)]
  switch (`${known.operator} ${wanted.operator}`) {
    case 'In In':
      return known.values.every((value) => wantedValues.has(value))
    case 'In NotIn':
      return known.values.every((value) => !wantedValues.has(value))
    case 'NotIn NotIn':
      return wanted.values.every((value) => knownValues.has(value))
    case 'In Exists':
    case 'DoesNotExist NotIn':
      return true
    default:
      return known.operator === wanted.operator && known.values.join() === wanted.values.join()
  }
}

/** Formats requirements for the option `--selector` of kubectl: `disk=ssd,pool in (a,b)`. */
export function formatLabelSelector(requirements: readonly LabelRequirement[]): string {
  return requirements.map(formatRequirement).join(',')
}

/** Leaves out empty terms, because Kubernetes ignores them. */
function listRequiredAffinityTerms(podSpec: JsonObject): readonly LabelAlternative[] {
  return read
    .objectList(podSpec, ['affinity', 'nodeAffinity', affinityListKeys.required, 'nodeSelectorTerms'])
    .map(termToRequirements)
    .filter((requirements) => requirements.length > 0)
}

/** Converts one selector term to requirements, and skips the expressions that are invalid. */
function termToRequirements(term: JsonObject): readonly LabelRequirement[] {
  const labelRequirements = read
    .objectList(term, ['matchExpressions'])
    .map((expression) => parseExpression(expression, read.string(expression, ['key'])))
  // `matchFields` can only select a node's name, which usually equals its hostname label.
  const nameRequirements = read
    .objectList(term, ['matchFields'])
    .map((expression) => parseExpression(expression, 'kubernetes.io/hostname'))
  return [...labelRequirements, ...nameRequirements].filter((requirement) => requirement !== null)
}

function parseExpression(expression: JsonObject, key: string): LabelRequirement | null {
  const operator = read.string(expression, ['operator'])
  const values = read.list(expression, ['values']).map(String)
  if (key === '' || !isOperator(operator)) return null
  return { key, operator, values }
}

function isOperator(text: string): text is LabelRequirement['operator'] {
  return operators.includes(text)
}

function formatRequirement({ key, operator, values }: LabelRequirement): string {
  const [firstValue = ''] = values
  if (operator === 'Exists') return key
  if (operator === 'DoesNotExist') return `!${key}`
  if (operator === 'Gt') return `${key}>${firstValue}`
  if (operator === 'Lt') return `${key}<${firstValue}`
  if (values.length === 1) return operator === 'In' ? `${key}=${firstValue}` : `${key}!=${firstValue}`
  const valueList = values.join(',')
  return operator === 'In' ? `${key} in (${valueList})` : `${key} notin (${valueList})`
}
