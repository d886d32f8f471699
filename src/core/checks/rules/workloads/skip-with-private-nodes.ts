import { read } from '../../../text/values/tree.ts'
import type { Rule } from '../../engine/rule.ts'

/**
 * Wraps a rule so that it reports nothing if the virtual cluster has private nodes, which are its own worker
 * machines. No workload runs on the host cluster then, and nothing is synced.
 */
export const skipWithPrivateNodes = (rule: Rule): Rule => ({
  ...rule,
  check: (context) => (read.isTrue(context.values, ['privateNodes', 'enabled']) ? [] : rule.check(context)),
})
