import { applyLabelOperator } from '../../text/kubernetes/label-operators.ts'
import { isOnDemandPoolLabel, provisionerLabels } from '../../chart/facts/node-labels.ts'
import { groupItems } from '../../text/values/group-by.ts'
import type { HostNode } from '../host/host-facts.ts'
import type { LabelRequirement } from './check.ts'

// Evaluates node selectors and node affinity against the nodes of the host cluster. Only a few labels of a
// node are known, so the result of a check may be unknown.

/** The well-known node labels, and the field of `HostNode` that holds each value. */
const nodeFieldsByLabel: Readonly<Record<string, 'arch' | 'os' | 'machine' | 'zone'>> = {
  'kubernetes.io/arch': 'arch',
  'beta.kubernetes.io/arch': 'arch',
  'kubernetes.io/os': 'os',
  'beta.kubernetes.io/os': 'os',
  'node.kubernetes.io/instance-type': 'machine',
  'beta.kubernetes.io/instance-type': 'machine',
  'topology.kubernetes.io/zone': 'zone',
  'failure-domain.beta.kubernetes.io/zone': 'zone',
}

/** The value of a node's label, or null if the node does not have the label. */
type LabelValue = string | null

/** Whether a node meets a requirement, or null if the host facts do not tell. */
type MatchOrUnknown = boolean | null

const integerPattern = /^[+-]?\d+$/

export const isLabelInHostFacts = (key: string): boolean =>
  Object.hasOwn(nodeFieldsByLabel, key) || provisionerLabels.includes(key)

/** Returns the value of a label, or undefined if the host facts do not cover that label. */
export function readNodeLabel(node: HostNode, key: string): LabelValue | undefined {
  if (provisionerLabels.includes(key)) {
    const value = node.labels?.[key]
    // The present nodes do not show whether such a pool exists.
    return value === null && isOnDemandPoolLabel(key) ? undefined : value
  }
  const fieldName = isLabelInHostFacts(key) ? nodeFieldsByLabel[key] : undefined
  if (fieldName === undefined) return undefined
  const value = node[fieldName]
  // On AKS, a node without a zone still has the zone label, with the number of a fault domain. The facts do
  // not contain that number, so the value is unknown.
  const isAksNodeWithoutZone = fieldName === 'zone' && value === null && node.name.startsWith('aks-')
  return isAksNodeWithoutZone ? undefined : value
}

/** Checks whether a node meets all requirements for its labels. */
export function checkNodeLabels(node: HostNode, requirements: readonly LabelRequirement[]): MatchOrUnknown {
  const results = requirements.map((requirement) => {
    if (isInvalidComparison(requirement)) return false
    const value = readNodeLabel(node, requirement.key)
    const isValueKnown = value !== undefined
    return isValueKnown ? checkLabelValue(value, requirement) : null
  })
  if (results.includes(false)) return false
  const isAnyResultUnknown = results.includes(null)
  return isAnyResultUnknown ? null : true
}

/** Checks for a `Gt` or `Lt` whose value is not an integer. Such a requirement matches no node. */
function isInvalidComparison({ operator, values }: LabelRequirement): boolean {
  const isComparison = operator === 'Gt' || operator === 'Lt'
  return isComparison && !integerPattern.test(values[0] ?? '')
}

/** Applies the operator of a requirement to the value of a label. */
function checkLabelValue(value: LabelValue, { operator, values }: LabelRequirement): MatchOrUnknown {
  if (operator === 'Gt') return value !== null && Number(value) > Number(values[0])
  if (operator === 'Lt') return value !== null && Number(value) < Number(values[0])
  return applyLabelOperator(operator, value ?? undefined, values)
}

/**
 * Finds a label for which no value meets all requirements, as with `pool in (a)` beside `pool notin (a)`.
 */
export function findContradictedLabel(requirements: readonly LabelRequirement[]): string | undefined {
  const requirementsByKey = groupItems(requirements, ({ key }) => key)
  for (const [key, keyRequirements] of requirementsByKey) {
    // A value must be in the list of every `In` requirement, so it is enough to try the values of the first
    // one.
    const firstInRequirement = keyRequirements.find(
      ({ operator, values }) => operator === 'In' && values.length > 0,
    )
    if (!firstInRequirement) continue
    const hasAcceptedValue = firstInRequirement.values.some((value) =>
      meetsAllRequirements(value, keyRequirements),
    )
    if (!hasAcceptedValue) return key
  }
  return undefined
}

function meetsAllRequirements(value: string, requirements: readonly LabelRequirement[]): boolean {
  return requirements.every(
    (requirement) => !isInvalidComparison(requirement) && checkLabelValue(value, requirement) === true,
  )
}
