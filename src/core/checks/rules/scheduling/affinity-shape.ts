import { t } from '../../../../i18n/index.ts'
import { affinityListKeys } from '../../../cluster/topology/anti-affinity.ts'
import {
  type AffinityTerm,
  listAffinityTerms,
  listWorkloadsWithPaths,
} from '../../../cluster/topology/scheduling.ts'
import { isObject, type Json, type JsonObject } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule, RuleContext, RawFinding } from '../../engine/rule.ts'
import { editList, fix } from '../../engine/fixes.ts'
import { formatValueForMessage } from '../../engine/wording.ts'

// This rule checks that the affinity terms of the control plane, etcd and CoreDNS have the structure that
// Kubernetes requires. `item` is an entry of the list of required or preferred terms. `term` is the same for
// a required one, and its `podAffinityTerm` for a preferred one.

const operators = ['In', 'NotIn', 'Exists', 'DoesNotExist']

function listSelectorFaults(selector: Json | undefined): readonly string[] {
  return read.list(selector, ['matchExpressions']).flatMap((expression) => {
    const operator = read.string(expression, ['operator'])
    if (!operators.includes(operator)) return [t`"${operator}" is not a valid operator`]
    const needsValues = operator === 'In' || operator === 'NotIn'
    return needsValues && read.list(expression, ['values']).length === 0 ? [t`${operator} needs values`] : []
  })
}

/** Lists the reasons for which the API server rejects a term. The list is empty for a valid one. */
function listTermFaults({
  listEntry,
  podAffinityTerm,
  isRequired,
  topologyKey,
}: AffinityTerm): readonly string[] {
  if (!isObject(listEntry)) return [t`${formatValueForMessage(listEntry)} is not a valid affinity term`]
  const weight = listEntry['weight']
  const hasValidWeight =
    typeof weight === 'number' && Number.isInteger(weight) && weight >= 1 && weight <= 100
  return [
    ...(!isRequired && !hasValidWeight ? [t`weight must be between 1 and 100`] : []),
    ...(!isRequired && !isObject(listEntry['podAffinityTerm']) ? [t`podAffinityTerm is missing`] : []),
    ...(isRequired && isObject(listEntry['podAffinityTerm'])
      ? [t`podAffinityTerm is allowed only in preferred terms`]
      : []),
    ...(topologyKey === '' ? [t`topologyKey is missing`] : []),
    ...listSelectorFaults(isObject(podAffinityTerm) ? podAffinityTerm['labelSelector'] : undefined),
  ]
}

/**
 * Converts a term to the format of its list, required or preferred. Returns null if that would not make it
 * valid.
 */
function repairTerm({ listEntry, isRequired }: AffinityTerm): JsonObject | null {
  if (!isObject(listEntry)) return null
  const { weight, podAffinityTerm, ...otherFields } = listEntry
  const termFields = isObject(podAffinityTerm) ? podAffinityTerm : otherFields
  const term = {
    ...termFields,
    topologyKey: read.string(termFields, ['topologyKey']) || 'kubernetes.io/hostname',
  }
  if (listSelectorFaults(term['labelSelector' as keyof typeof term]).length > 0) return null
  if (isRequired) return term
  const hasValidWeight = typeof weight === 'number' && weight >= 1 && weight <= 100
  return { weight: hasValidWeight ? Math.round(weight) : 100, podAffinityTerm: term }
}

function checkTerm(context: RuleContext, term: AffinityTerm) {
  const faults = listTermFaults(term)
  if (faults.length === 0) return []
  const repairedTerm = repairTerm(term)
  // A fix that has to guess the topology key needs confirmation, because the key decides where pods may run.
  const createFix = term.topologyKey === '' ? fix.toConfirm : fix.safe
  const fixPart = repairedTerm
    ? { fix: createFix(t`Correct the rule`, editList.replace(context, term.path, repairedTerm)) }
    : {}
  const message = t`Kubernetes rejects this ${term.kind} rule: ${faults.join('; ')}.`
  return [{ paths: [term.path], message, ...fixPart }]
}

/** Kubernetes accepts Gt and Lt with any text, but the scheduler compares only whole numbers. */
const checkNumericComparisons = (context: RuleContext): readonly RawFinding[] =>
  listWorkloadsWithPaths(context).flatMap(({ schedulingPath }) => {
    const path = [
      ...schedulingPath,
      'affinity',
      'nodeAffinity',
      affinityListKeys.required,
      'nodeSelectorTerms',
    ]
    return read.list(context.values, path).flatMap((term, index) =>
      read.list(term, ['matchExpressions']).flatMap((expression, expressionIndex): readonly RawFinding[] => {
        const operator = read.string(expression, ['operator'])
        const [value] = read.list(expression, ['values'])
        const isComparison = operator === 'Gt' || operator === 'Lt'
        if (!isComparison || typeof value !== 'string') return []
        const isWholeNumber = /^[+-]?\d+$/.test(value)
        if (isWholeNumber) return []
        const message = t`No node matches: ${operator} needs a whole number, not ${formatValueForMessage(value)}.`
        return [
          {
            paths: [[...path, `${index}`, 'matchExpressions', `${expressionIndex}`]],
            message,
            severity: 'warning',
          },
        ]
      }),
    )
  })

const controlPlaneSelector = { labelSelector: { matchLabels: { app: 'vcluster' } } }
const perNodeTerm = { ...controlPlaneSelector, topologyKey: 'kubernetes.io/hostname' }
const antiAffinityExample = (podAntiAffinity: JsonObject): RuleExample =>
  ruleExample.statefulSet({ scheduling: { affinity: { podAntiAffinity } } })
const requiredTermsExample = (...terms: readonly JsonObject[]): RuleExample =>
  antiAffinityExample({ requiredDuringSchedulingIgnoredDuringExecution: terms })
const preferredTermsExample = (...terms: readonly JsonObject[]): RuleExample =>
  antiAffinityExample({ preferredDuringSchedulingIgnoredDuringExecution: terms })

export const affinityShapeRule: Rule = {
  id: 'affinity-shape',
  severity: 'error',
  title: 'Invalid affinity rule',
  why: 'Required terms need a topologyKey. Preferred terms need a weight from 1 to 100, and a podAffinityTerm that contains the rest.',
  docs: ['https://kubernetes.io/docs/reference/kubernetes-api/workload-resources/pod-v1/#scheduling'],
  check: (context) => [
    ...listAffinityTerms(context).flatMap((term) => checkTerm(context, term)),
    ...checkNumericComparisons(context),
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
