import { t } from '../../../../i18n/index.ts'
import { affinityListKeys } from '../../../cluster/topology/scheduling/anti-affinity.ts'
import {
  type AffinityTerm,
  listAffinityTerms,
  listWorkloadsWithPaths,
} from '../../../cluster/topology/scheduling/scheduling.ts'
import { isObject, type Json, type JsonObject, type Path } from '../../../text/json.ts'
import { getAtPath, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule, RuleContext, RawFinding } from '../../engine/rule.ts'
import { editList, fix } from '../../engine/fixes.ts'
import { toShortText } from '../../engine/wording.ts'

// This rule checks that the pod affinity terms of the control plane, etcd and CoreDNS have the structure that
// Kubernetes requires. It also warns about a node affinity that compares a label with something other than a
// whole number.

const selectorOperators = ['In', 'NotIn', 'Exists', 'DoesNotExist']
const minWeight = 1
const maxWeight = 100
/** Matches `8` and `-8`, but not `8.5` or `8Gi`. */
const wholeNumberPattern = /^[+-]?\d+$/

// Data for the examples of the rule.
const controlPlaneSelector = { labelSelector: { matchLabels: { app: 'vcluster' } } }
const perNodeTerm = { ...controlPlaneSelector, topologyKey: 'kubernetes.io/hostname' }

export const affinityShapeRule: Rule = {
  id: 'affinity-shape',
  severity: 'error',
  stops: 'its-pod',
  title: 'Invalid affinity rule',
  why: 'Required terms need a topologyKey. Preferred terms need a weight from 1 to 100, and a podAffinityTerm that contains the rest.',
  docs: ['https://kubernetes.io/docs/reference/kubernetes-api/workload-resources/pod-v1/#scheduling'],
  check: (context) => [
    ...listAffinityTerms(context).flatMap((term) => checkPodAffinityTerm(context, term)),
    ...listWorkloadsWithPaths(context).flatMap(({ schedulingPath }) =>
      checkNodeAffinity(context, schedulingPath),
    ),
  ],
  examples: {
    bad: [
      requiredTermsExample(controlPlaneSelector),
      preferredTermsExample(perNodeTerm),
      preferredTermsExample({ weight: 0, podAffinityTerm: perNodeTerm }),
      requiredTermsExample({ weight: 100, podAffinityTerm: perNodeTerm }),
      requiredTermsExample({
        topologyKey: 'kubernetes.io/hostname',
        labelSelector: { matchExpressions: [{ key: 'app', operator: 'Is', values: ['vcluster'] }] },
      }),
      preferredTermsExample({ weight: 101, podAffinityTerm: perNodeTerm }),
      ...[1, 100].map((weight) => preferredTermsExample({ weight, podAffinityTerm: controlPlaneSelector })),
    ],
    good: [
      requiredTermsExample(perNodeTerm),
      preferredTermsExample({ weight: 1, podAffinityTerm: perNodeTerm }),
      {},
      preferredTermsExample({ weight: 100, podAffinityTerm: perNodeTerm }),
    ],
  },
}

function checkPodAffinityTerm(context: RuleContext, term: AffinityTerm): readonly RawFinding[] {
  const faults = listTermFaults(term)
  if (faults.length === 0) return []
  const message = t`Kubernetes rejects this ${term.kind} rule: ${faults.join('; ')}.`
  const finding = { paths: [term.path], message }

  const repairedEntry = repairListEntry(term)
  if (!repairedEntry) return [finding]
  // A fix that has to guess the topology key needs confirmation, because the key decides where pods may run.
  const isTopologyKeyMissing = term.topologyKey === ''
  const createFix = isTopologyKeyMissing ? fix.toConfirm : fix.safe
  const repairEdit = editList.replace(context, term.path, repairedEntry)
  return [{ ...finding, fix: createFix(t`Correct the rule`, repairEdit) }]
}

/**
 * Lists the reasons for which the API server rejects a term. The entries of the two lists must look like
 * this:
 * - required: `{ labelSelector, topologyKey }`
 * - preferred: `{ weight, podAffinityTerm: { labelSelector, topologyKey } }`
 */
function listTermFaults(term: AffinityTerm): readonly string[] {
  const { listEntry } = term
  if (!isObject(listEntry)) return [t`${toShortText(listEntry)} is not a valid affinity term`]
  const faults: string[] = []
  const isWrapped = isObject(listEntry['podAffinityTerm'])
  if (term.isRequired) {
    if (isWrapped) faults.push(t`podAffinityTerm is allowed only in preferred terms`)
  } else {
    const weight = listEntry['weight']
    const hasValidWeight = Number.isInteger(weight) && isInWeightRange(weight)
    if (!hasValidWeight) faults.push(t`weight must be between 1 and 100`)
    if (!isWrapped) faults.push(t`podAffinityTerm is missing`)
  }
  if (term.topologyKey === '') faults.push(t`topologyKey is missing`)
  // `term.podAffinityTerm` is the part with the selector: the whole entry if the term is required, and
  // otherwise the entry's field `podAffinityTerm`.
  const labelSelector = getAtPath(term.podAffinityTerm, ['labelSelector'])
  return [...faults, ...listSelectorFaults(labelSelector)]
}

function isInWeightRange(weight: Json | undefined): weight is number {
  return typeof weight === 'number' && weight >= minWeight && weight <= maxWeight
}

function listSelectorFaults(labelSelector: Json | undefined): readonly string[] {
  const faults: string[] = []
  for (const expression of read.list(labelSelector, ['matchExpressions'])) {
    const operator = read.string(expression, ['operator'])
    const needsValues = operator === 'In' || operator === 'NotIn'
    const hasValues = read.list(expression, ['values']).length > 0
    if (!selectorOperators.includes(operator)) faults.push(t`"${operator}" is not a valid operator`)
    if (needsValues && !hasValues) faults.push(t`${operator} needs values`)
  }
  return faults
}

/**
 * Converts an entry to the format of its list, required or preferred, and supplies a missing topology key or
 * weight. Returns null if that would not make it valid.
 */
function repairListEntry({ listEntry, isRequired }: AffinityTerm): JsonObject | null {
  if (!isObject(listEntry)) return null
  const { weight, podAffinityTerm, ...otherFields } = listEntry
  const termFields: JsonObject = isObject(podAffinityTerm) ? podAffinityTerm : otherFields
  if (listSelectorFaults(termFields['labelSelector']).length > 0) return null

  const topologyKey = read.string(termFields, ['topologyKey']) || 'kubernetes.io/hostname'
  const repairedFields = { ...termFields, topologyKey }
  if (isRequired) return repairedFields
  const repairedWeight = isInWeightRange(weight) ? Math.round(weight) : maxWeight
  return { weight: repairedWeight, podAffinityTerm: repairedFields }
}

/** Checks each expression in the required node affinity of one workload. */
function checkNodeAffinity({ values }: RuleContext, schedulingPath: Path): readonly RawFinding[] {
  const requiredPath = [...schedulingPath, 'affinity', 'nodeAffinity', affinityListKeys.required]
  const nodeTermsPath = [...requiredPath, 'nodeSelectorTerms']
  const findings: RawFinding[] = []
  for (const [termIndex, nodeTerm] of read.list(values, nodeTermsPath).entries()) {
    const expressionsPath = [...nodeTermsPath, String(termIndex), 'matchExpressions']
    for (const [index, expression] of read.list(nodeTerm, ['matchExpressions']).entries()) {
      findings.push(...checkNumericComparison(expression, [...expressionsPath, String(index)]))
    }
  }
  return findings
}

/**
 * Reports an expression such as `{ operator: 'Gt', values: ['8Gi'] }`. Kubernetes accepts Gt and Lt with any
 * text, but the scheduler compares only whole numbers.
 */
function checkNumericComparison(expression: Json, path: Path): readonly RawFinding[] {
  const operator = read.string(expression, ['operator'])
  const [value] = read.list(expression, ['values'])
  const isComparison = operator === 'Gt' || operator === 'Lt'
  if (!isComparison || typeof value !== 'string') return []
  if (wholeNumberPattern.test(value)) return []
  const message = t`No node matches: ${operator} needs a whole number, not ${toShortText(value)}.`
  return [{ paths: [path], message, severity: 'warning' }]
}

// Builders for the examples of the rule.

function requiredTermsExample(...terms: readonly JsonObject[]): RuleExample {
  return antiAffinityExample({ requiredDuringSchedulingIgnoredDuringExecution: terms })
}

function preferredTermsExample(...terms: readonly JsonObject[]): RuleExample {
  return antiAffinityExample({ preferredDuringSchedulingIgnoredDuringExecution: terms })
}

function antiAffinityExample(podAntiAffinity: JsonObject): RuleExample {
  return ruleExample.statefulSet({ scheduling: { affinity: { podAntiAffinity } } })
}
