import { groupItems } from '../../text/values/group-by.ts'
import type { HostNode } from '../host/host-facts.ts'
import type { LabelRequirement } from './check.ts'

// Evaluates node selectors and node affinity against the nodes of the host cluster. Only a few labels of a
// node are known, so an answer can also be "unknown".

/** The well-known node labels, and the field of `HostNode` that holds each value. */
const knownLabels: Readonly<Record<string, 'arch' | 'os' | 'machine' | 'zone'>> = {
  'kubernetes.io/arch': 'arch',
  'beta.kubernetes.io/arch': 'arch',
  'kubernetes.io/os': 'os',
  'beta.kubernetes.io/os': 'os',
  'node.kubernetes.io/instance-type': 'machine',
  'beta.kubernetes.io/instance-type': 'machine',
  'topology.kubernetes.io/zone': 'zone',
  'failure-domain.beta.kubernetes.io/zone': 'zone',
}

/** The value of a label: null if the node does not have it, undefined if that is not known. */
export function readNodeLabel(node: HostNode, key: string): string | null | undefined {
  const fact = Object.hasOwn(knownLabels, key) ? knownLabels[key] : undefined
  const value = fact && node[fact]
  // On AKS, a node without a zone has the label, too. Its value is the number of a fault domain.
  return value === null && fact === 'zone' && node.name.startsWith('aks-') ? undefined : value
}

/** Whether a node meets all requirements for its labels; null if that is not known. */
export function meetsLabels(node: HostNode, needs: readonly LabelRequirement[]): boolean | null {
  const answers = needs.map((need) => meetsLabel(readNodeLabel(node, need.key), need))
  if (answers.includes(false)) return false
  return answers.includes(null) ? null : true
}

function meetsLabel(
  value: string | null | undefined,
  { operator, values }: LabelRequirement,
): boolean | null {
  // `Gt` and `Lt` compare with an integer, and match no node without one.
  const isComparison = operator === 'Gt' || operator === 'Lt'
  if (isComparison && !/^[+-]?\d+$/.test(values[0] ?? '')) return false
  if (value === undefined) return null
  switch (operator) {
    case 'Exists':
      return value !== null
    case 'DoesNotExist':
      return value === null
    case 'In':
      return value !== null && values.includes(value)
    case 'NotIn':
      return value === null || !values.includes(value)
    case 'Gt':
      return value !== null && Number(value) > Number(values[0])
    case 'Lt':
      return value !== null && Number(value) < Number(values[0])
    default:
      return null
  }
}

/**
 * The label for which no value meets all requirements, as with `pool in (a)` beside `pool notin (a)`;
 * undefined if there is none.
 */
export function findContradictedLabel(needs: readonly LabelRequirement[]): string | undefined {
  const needsPerKey = groupItems(needs, ({ key }) => key)
  for (const [key, keyNeeds] of needsPerKey) {
    // Only a value that the first `In` lists can meet all requirements.
    const values = keyNeeds.find((need) => need.operator === 'In' && need.values.length > 0)?.values
    if (values?.every((value) => keyNeeds.some((need) => !meetsLabel(value, need)))) return key
  }
  return undefined
}
