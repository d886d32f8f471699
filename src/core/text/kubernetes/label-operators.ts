/**
 * Applies an operator of a label selector to a label's value, which is undefined if the label is missing.
 * Returns null for an unknown operator, which each caller treats in its own way.
 * Source: apimachinery pkg/labels, `Requirement.Matches`.
 */
export function applyLabelOperator(
  operator: string,
  labelValue: string | undefined,
  listedValues: readonly unknown[],
): boolean | null {
  const hasLabel = labelValue !== undefined
  if (operator === 'In') return hasLabel && listedValues.includes(labelValue)
  if (operator === 'NotIn') return !hasLabel || !listedValues.includes(labelValue)
  if (operator === 'Exists') return hasLabel
  if (operator === 'DoesNotExist') return !hasLabel
  return null
}

export const isLabelOperator = (operator: string): boolean =>
  applyLabelOperator(operator, undefined, []) !== null
