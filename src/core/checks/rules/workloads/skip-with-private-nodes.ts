import type { JsonObject } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import type { Rule } from '../../engine/rule.ts'

export function hasPrivateNodes(values: JsonObject): boolean {
  return read.isTrue(values, ['privateNodes', 'enabled'])
}

/**
 * Wraps a rule so that it reports nothing if the virtual cluster has private nodes, which are its own worker
 * machines. No workload runs on the host cluster then, and nothing is synced.
 */
export const skipWithPrivateNodes = (rule: Rule): Rule => ({
  ...rule,
  check: (context) => (hasPrivateNodes(context.values) ? [] : rule.check(context)),
})
