import { annotationKey, type FormatContext, labelKey, labelValue } from './formats.ts'
import type { Reason } from './reasons.ts'

/** Reports a fault of the object or of a field in it; nothing without a reason. */
export interface ReportFault {
  (reason: Reason | undefined, ...path: readonly string[]): void
  /** The object is accepted, but no pod is created. */
  readonly pod: (reason: Reason | undefined, ...path: readonly string[]) => void
}

/** Reports faults of a field or list item. */
export const reportInside = (reportFault: ReportFault, ...outer: readonly string[]): ReportFault =>
  Object.assign(
    (reason: Reason | undefined, ...path: readonly string[]) => reportFault(reason, ...outer, ...path),
    {
      pod: (reason: Reason | undefined, ...path: readonly string[]) =>
        reportFault.pod(reason, ...outer, ...path),
    },
  )

/** Checks over several fields, by type. Values are decoded, so their types are those of the schema. */
export type ChecksByType = Readonly<
  Record<string, (value: never, reportFault: ReportFault, context: FormatContext) => void>
>

export type ObjectLabels = Readonly<Record<string, string>>

/** Reports the first invalid label. */
export function checkLabels(
  labels: ObjectLabels = {},
  reportFault: ReportFault['pod'],
  ...path: readonly string[]
): void {
  for (const [key, value] of Object.entries(labels)) {
    const reason = labelKey(key) || labelValue(value)
    if (reason) return reportFault(reason, ...path, key)
  }
}

export function checkAnnotations(
  annotations: ObjectLabels = {},
  reportFault: ReportFault['pod'],
  ...path: readonly string[]
): void {
  for (const key of Object.keys(annotations)) reportFault(annotationKey(key), ...path, key)
}

/** Whether two items of a list have the same key. Items without a key do not count. */
export function hasTwice<Item>(items: readonly Item[], keyOf: (item: Item) => string | undefined): boolean {
  const keys = items.map(keyOf).filter((key) => key !== undefined)
  return new Set(keys).size < keys.length
}

/** Whether a field counts as not set. */
export const isEmpty = (value: unknown): boolean =>
  value === undefined || value === '' || value === 0 || (Array.isArray(value) && value.length === 0)
