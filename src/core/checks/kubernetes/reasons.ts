import { t } from '../../../i18n/index.ts'

// The texts that explain why Kubernetes rejects a value. This file has only the texts that many fields share.

/**
 * Explains why Kubernetes rejects a value, as the last part of a sentence. A format check returns '' instead
 * if the value is valid.
 */
export type Reason = string

export const explainValueIsRequired = (): Reason => t`a value is required`
export const explainDuplicateValue = (): Reason => t`the same value appears twice`
export const explainExpectedType = (expected: string): Reason => t`the type must be ${expected}`
export const explainAllowedValues = (values: readonly string[]): Reason =>
  t`possible values are ${values.map((value) => value || '""').join(', ')}`
export const explainExactlyOneRequired = (fieldNames: readonly string[]): Reason =>
  t`set exactly one of ${fieldNames.join(', ')}`
/** The condition is written as in a manifest: `type: LoadBalancer`. */
export const explainOnlyAllowedWith = (condition: string): Reason => t`it is only possible with ${condition}`
export const explainNotAllowedWith = (otherField: string): Reason =>
  t`it cannot be combined with ${otherField}`
export const explainAlsoRequired = (requirement: string): Reason => t`it also needs ${requirement}`
export const explainMaximum = (max: string | number): Reason => t`it must not be larger than ${max}`
export const explainAllowedRange = (min: number, max: number): Reason =>
  max === Infinity ? t`the number must be at least ${min}` : t`use a number from ${min} to ${max}`
export const explainMaxLength = (max: number): Reason => t`it can have at most ${max} characters`
export const explainNotFound = (name: string): Reason => t`there is no ${name}`
