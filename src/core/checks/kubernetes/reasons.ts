import { t } from '../../../i18n/index.ts'

// Words the reasons for which Kubernetes rejects values, as far as many fields share them.

/**
 * Explains why Kubernetes rejects a value, as the last part of a sentence. A format check returns '' instead
 * if the value is valid.
 */
export type Reason = string

export const requiredValueReason = (): Reason => t`a value is required`
export const duplicateValueReason = (): Reason => t`the same value appears twice`
export const wrongTypeReason = (expected: string): Reason => t`the type must be ${expected}`
export const allowedValuesReason = (values: readonly string[]): Reason =>
  t`possible values are ${values.map((value) => value || '""').join(', ')}`
export const exactlyOneReason = (fieldNames: readonly string[]): Reason =>
  t`set exactly one of ${fieldNames.join(', ')}`
/** The condition is written as in a manifest: `type: LoadBalancer`. */
export const requiresConditionReason = (condition: string): Reason => t`it is only possible with ${condition}`
export const conflictsReason = (otherField: string): Reason => t`it cannot be combined with ${otherField}`
export const missingCompanionReason = (requirement: string): Reason => t`it also needs ${requirement}`
export const maximumReason = (max: string | number): Reason => t`it must not be larger than ${max}`
export const outOfRangeReason = (min: number, max: number): Reason =>
  max === Infinity ? t`the number must be at least ${min}` : t`use a number from ${min} to ${max}`
export const tooLongReason = (max: number): Reason => t`it can have at most ${max} characters`
export const notFoundReason = (name: string): Reason => t`there is no ${name}`
