import type { Rule } from '../../engine/rule.ts'
import { hasPrivateNodes } from '../../../cluster/topology/paths.ts'

/**
 * Wraps a rule so that it reports nothing if the virtual cluster has private nodes, which are its own worker
 * machines. No workload runs on the host cluster then, and nothing is synced.
 */
export const skipWithPrivateNodes = (rule: Rule): Rule => ({
  ...rule,
  check: (context) => (hasPrivateNodes(context.values) ? [] : rule.check(context)),
})
