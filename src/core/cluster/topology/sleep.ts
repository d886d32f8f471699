import type { JsonObject } from '../../text/json.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'

/**
 * Sleep mode scales down an inactive virtual cluster. Its section of the values is `sleep` from chart 0.32,
 * `sleepMode` from 0.24, and `experimental.sleepMode` before.
 */
const sleepSections = ['sleep', 'sleepMode', 'experimental.sleepMode'] as const

/** Returns the dotted path of the section that turns automatic sleep on, or undefined if it is off. */
export function findEnabledSleepSection(values: JsonObject): string | undefined {
  return sleepSections.find((section) => isSectionEnabled(values, section))
}

function isSectionEnabled(values: JsonObject, section: string): boolean {
  if (section !== 'sleep') return read.isTrue(values, splitDottedPath(`${section}.enabled`))
  // `sleep` has no `enabled` key, and is on if it has a trigger.
  const triggerKeys = ['afterInactivity', 'schedule']
  return triggerKeys.some((key) => read.string(values, [section, 'auto', key]) !== '')
}
