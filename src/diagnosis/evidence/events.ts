import type { PastedObject } from './seen-object.ts'

// Reads Kubernetes events from the pasted output of `kubectl get events` and `kubectl describe`.

/** What the line of an event says. */
export interface EventDetails {
  readonly isWarning: boolean
  readonly reason: string
  /**
   * Orders the events in time: the later an event last occurred, the smaller the number. An age such as `3m`
   * gives 180. A date is counted back from the start of 1970 instead of from now, and so gives a negative
   * number. NaN means that the output has neither.
   */
  readonly ageSeconds: number
  /** For `kubectl describe`, this includes the columns Age and From in front of the message. */
  readonly message: string
}

export interface PastedEvent extends EventDetails {
  readonly lineIndex: number
  /** The object that it is about. The name is empty if the events were copied without their object. */
  readonly object: Pick<PastedObject, 'kind' | 'name' | 'namespace' | 'kubeContext'>
}

/** Matches the event with which the kubelet stops a container. Its type is Normal. */
export const probeKillPattern = /failed (?:liveness|startup) probe, will be restarted/

/** After this time without a restart, a ready container's last crash no longer counts as a current fault. */
export const recoverySeconds = 600

const secondsPerUnit: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3600, d: 86_400, y: 31_536_000 }
const millisecondsPerSecond = 1000

/** Matches the first two columns of `  Warning  BackOff  3m  kubelet  Back-off …`. */
const eventStartPattern = /^\s*(?<type>Warning|Normal)\s+(?<reason>[A-Z]\w+)\s+/

/** Matches the start of `2026-12-22T09:00:00Z`. */
const datePattern = /^\d{4}-\d\d-\d\dT/

/** Matches `3m` and `3m20s`. */
const agePattern = /^(?<amount>\d+)(?<unit>[smhdy])(?:(?<extraAmount>\d+)(?<extraUnit>[smhd]))?/

/** Parses a line below "Events:" in the output of `kubectl describe`; returns null for any other line. */
export function parseEventLine(line: string): EventDetails | null {
  const { type, reason } = eventStartPattern.exec(line)?.groups ?? {}
  if (reason === undefined) return null
  const textFromAgeColumn = line.replace(eventStartPattern, '')
  return {
    isWarning: type === 'Warning',
    reason,
    ageSeconds: parseAgeSeconds(textFromAgeColumn),
    message: textFromAgeColumn,
  }
}

/** Converts a row of `kubectl get events` or `kubectl events`. */
export function convertRowToEvent(row: PastedObject): PastedEvent {
  const { lineIndex, cellsByColumn, involvedKind = '', name, namespace, kubeContext } = row
  return {
    lineIndex,
    object: { kind: involvedKind, name, namespace, kubeContext },
    isWarning: cellsByColumn['TYPE'] === 'Warning',
    reason: cellsByColumn['REASON'] ?? '',
    ageSeconds: parseAgeSeconds(cellsByColumn['LAST SEEN'] ?? ''),
    message: cellsByColumn['MESSAGE'] ?? '',
  }
}

/** Reads the age or date at the start of a text, for `ageSeconds`. `3m20s (x4 over 9m)` gives 200. */
function parseAgeSeconds(text: string): number {
  if (datePattern.test(text)) return -Date.parse(text) / millisecondsPerSecond
  const { amount, unit = '', extraAmount, extraUnit = '' } = agePattern.exec(text)?.groups ?? {}
  if (amount === undefined) return Number.NaN
  const extraSeconds = extraAmount === undefined ? 0 : convertToSeconds(extraAmount, extraUnit)
  return convertToSeconds(amount, unit) + extraSeconds
}

function convertToSeconds(amount: string, unit: string): number {
  return Number(amount) * (secondsPerUnit[unit] ?? 0)
}
