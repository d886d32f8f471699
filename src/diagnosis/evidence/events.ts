import type { PastedObject } from './seen-object.ts'

/** A Kubernetes event in the pasted output of `kubectl get events` or `kubectl describe`. */
export interface SeenEvent {
  readonly line: number
  /** The object that it is about. The name is empty if the events were copied without their object. */
  readonly object: Pick<PastedObject, 'kind' | 'name' | 'namespace' | 'kubeContext'>
  readonly isWarning: boolean
  readonly reason: string
  /** Seconds since it was last seen; NaN if unknown. */
  readonly age: number
  readonly message: string
}

const secondsPerUnit: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3600, d: 86_400, y: 31_536_000 }

/**
 * Converts an age such as `3m20s (x4 over 9m)` to seconds. A date becomes negative, and keeps its order among
 * other dates.
 */
function parseAgeSeconds(text: string): number {
  if (/^\d{4}-\d\d-\d\dT/.test(text)) return -Date.parse(text) / 1000
  // `3m20s` has the amount 3 with the unit m, and the small amount 20 with the unit s.
  const [, amount, unit = '', smallAmount = 0, smallUnit = 's'] =
    /^(\d+)([smhdy])(?:(\d+)([smhd]))?/.exec(text) ?? []
  return Number(amount) * (secondsPerUnit[unit] ?? 0) + Number(smallAmount) * (secondsPerUnit[smallUnit] ?? 0)
}

/** Parses a line below "Events:" in the output of `kubectl describe`; returns null for any other line. */
export function readDescribedEvent(
  text: string,
  line: number,
  object: SeenEvent['object'],
): SeenEvent | null {
  const [head, type, reason = ''] = /^\s*(Warning|Normal)\s+([A-Z]\w+)\s+/.exec(text) ?? []
  if (head === undefined) return null
  const message = text.slice(head.length)
  return { line, object, isWarning: type === 'Warning', reason, age: parseAgeSeconds(message), message }
}

/** Converts a row of `kubectl get events` or `kubectl events`. */
export const convertRowToEvent = ({
  lineIndex,
  cellsByColumn,
  involvedKind = '',
  name,
  namespace,
  kubeContext,
}: PastedObject): SeenEvent => ({
  line: lineIndex,
  object: { kind: involvedKind, name, namespace, kubeContext },
  isWarning: cellsByColumn['TYPE'] === 'Warning',
  reason: cellsByColumn['REASON'] ?? '',
  age: parseAgeSeconds(cellsByColumn['LAST SEEN'] ?? ''),
  message: cellsByColumn['MESSAGE'] ?? '',
})
