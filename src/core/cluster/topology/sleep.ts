import type { JsonObject } from '../../text/json.ts'
import { pathOf, read } from '../../text/values/tree.ts'

/** The sections for automatic sleep: from 0.32, from 0.24, and before. */
const sleepSections = ['sleep', 'sleepMode', 'experimental.sleepMode'] as const

/** The section that turns automatic sleep on; undefined if it is off. The newest one has no switch. */
export const sleepSectionOf = (values: JsonObject): string | undefined =>
  sleepSections.find((section) =>
    section === 'sleep'
      ? ['afterInactivity', 'schedule'].some((key) => read.text(values, [section, 'auto', key]) !== '')
      : read.flag(values, pathOf(`${section}.enabled`)),
  )
