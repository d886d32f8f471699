import {
  checkAnnotationKeyFormat,
  type ValidationContext,
  checkLabelKeyFormat,
  checkLabelValueFormat,
} from './formats.ts'
import type { Reason } from './reasons.ts'

// Types and helpers for the checks that repeat the API server's validation of Kubernetes objects.

/**
 * Reports a fault of the object, or of the field at `path`. An empty reason means that the value is valid,
 * and is ignored.
 */
export interface ReportFault {
  (reason: Reason | undefined, ...path: readonly string[]): void
  /** Reports a fault with which the object itself is accepted, but its pods are not created. */
  readonly pod: (reason: Reason | undefined, ...path: readonly string[]) => void
}

/** Returns a reporter for a field or list item, which prefixes all paths with `parentPath`. */
export const createNestedReporter = (
  reportFault: ReportFault,
  ...parentPath: readonly string[]
): ReportFault =>
  Object.assign(
    (reason: Reason | undefined, ...path: readonly string[]) => reportFault(reason, ...parentPath, ...path),
    {
      pod: (reason: Reason | undefined, ...path: readonly string[]) =>
        reportFault.pod(reason, ...parentPath, ...path),
    },
  )

/**
 * Checks that involve several fields, keyed by the name of the Kubernetes type. They get decoded values,
 * whose types match the schema.
 */
export type ChecksByType = Readonly<
  Record<string, (value: never, reportFault: ReportFault, context: ValidationContext) => void>
>

export type ObjectLabels = Readonly<Record<string, string>>

/** Reports the first invalid label. */
export function checkLabels(
  labels: ObjectLabels = {},
  reportFault: ReportFault['pod'],
  ...path: readonly string[]
): void {
  for (const [key, value] of Object.entries(labels)) {
    const reason = checkLabelKeyFormat(key) || checkLabelValueFormat(value)
    if (reason) return reportFault(reason, ...path, key)
  }
}

export function checkAnnotations(
  annotations: ObjectLabels = {},
  reportFault: ReportFault['pod'],
  ...path: readonly string[]
): void {
  for (const key of Object.keys(annotations)) reportFault(checkAnnotationKeyFormat(key), ...path, key)
}

/** Checks whether two items of a list have the same key. Items without a key do not count. */
export function hasDuplicateKeys<Item>(
  items: readonly Item[],
  getKey: (item: Item) => string | undefined,
): boolean {
  const keys = items.map(getKey).filter((key) => key !== undefined)
  return new Set(keys).size < keys.length
}

/** Checks whether a field counts as not set. */
export const isUnsetField = (value: unknown): boolean =>
  value === undefined || value === '' || value === 0 || (Array.isArray(value) && value.length === 0)
