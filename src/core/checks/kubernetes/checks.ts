import type { FaultReporter } from './fault-reporter.ts'
import {
  checkAnnotationKeyFormat,
  type ValidationContext,
  checkLabelKeyFormat,
  checkLabelValueFormat,
} from './formats.ts'
import type { Reason } from './reasons.ts'

// Types and helpers for the checks that repeat the API server's validation of Kubernetes objects.

/**
 * The checks that involve several fields, by the name of the Kubernetes type that they check, such as
 * `PodSpec`. The parameter `value` is declared as `never` so that each check can declare its own type for it.
 */
export type ChecksByKubernetesType = Readonly<
  Record<string, (value: never, reporter: FaultReporter, context: ValidationContext) => void>
>

/** Labels, annotations, or the data of a ConfigMap. */
export type StringMap = Readonly<Record<string, string>>

/** A decoded struct whose Kubernetes type is not known to the compiler. */
export type UntypedStruct = Readonly<Record<string, unknown>>

/** Rejects the first label whose key or value is invalid. */
export function validateLabels(labels: StringMap = {}, reporter: FaultReporter): void {
  for (const [key, value] of Object.entries(labels)) {
    const reason = checkLabelKeyFormat(key) || checkLabelValueFormat(value)
    if (reason) {
      reporter.reject(reason, key)
      return
    }
  }
}

export function validateAnnotationKeys(annotations: StringMap = {}, reporter: FaultReporter): void {
  for (const key of Object.keys(annotations)) {
    reporter.rejectIfInvalid(checkAnnotationKeyFormat(key), key)
  }
}

/** Returns why the first invalid text is invalid, or '' if all are valid. */
export function findFirstFormatFault(
  texts: readonly string[],
  checkFormat: (text: string) => Reason,
): Reason {
  for (const text of texts) {
    const reason = checkFormat(text)
    if (reason) return reason
  }
  return ''
}

export function isExactlyOneSet(first: unknown, second: unknown): boolean {
  return Boolean(first) !== Boolean(second)
}

/** Checks whether two items of a list have the same key. Items without a key do not count. */
export function hasDuplicateKeys<Item>(
  items: readonly Item[],
  getKey: (item: Item) => string | undefined,
): boolean {
  const keys = items.map(getKey).filter((key) => key !== undefined)
  return new Set(keys).size < keys.length
}

/** The API server is written in Go, where '', 0 and an empty list count as not set. */
export function isUnsetField(value: unknown): boolean {
  const isEmptyList = Array.isArray(value) && value.length === 0
  return value === undefined || value === '' || value === 0 || isEmptyList
}
