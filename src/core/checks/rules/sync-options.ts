import type { Rule } from './rule.ts'

/** Sync options that cannot work, or have no effect. */
export const syncOptionRules: readonly Rule[] = []
