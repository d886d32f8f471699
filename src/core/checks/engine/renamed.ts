import type { Path } from '../../text/json.ts'
import { isPathPrefix, splitDottedPath } from '../../text/values/tree.ts'
import type { Finding } from './rule.ts'

// Some rules were renamed or merged into others. Their old IDs keep working, because users have them in links
// and pipelines.

interface Successor {
  readonly id: string
  /**
   * The section of the values that the old rule was about; the new one checks more. An empty path means all
   * values.
   */
  readonly scope: Path
}

const createLicenceSuccessor = (path: string): Successor => ({
  id: 'image-pro-no-licence',
  scope: splitDottedPath(path),
})

const successorsByOldId: Readonly<Record<string, Successor>> = {
  'coredns-embedded-licence': createLicenceSuccessor('controlPlane.coredns.embedded'),
  'db-licence': createLicenceSuccessor('controlPlane.backingStore.database.external'),
  'embedded-licence': createLicenceSuccessor('controlPlane.backingStore.etcd.embedded'),
  'private-nodes-licence': createLicenceSuccessor('privateNodes'),
  'store-migrate-flag-missing': { id: 'store-change-empty', scope: [] },
}

/** These rules took over a part of another one, which still exists. Decisions about that one cover both. */
const formerIdsBySplitRule: ReadonlyMap<string, string> = new Map([['node-pool-empty', 'no-node-fits']])

const findSuccessor = (id: string): Successor | undefined =>
  Object.hasOwn(successorsByOldId, id) ? successorsByOldId[id] : undefined

/** Maps an old rule ID to the current one. Other IDs are returned unchanged. */
export const resolveRuleId = (id: string): string => findSuccessor(id)?.id ?? id

/**
 * Checks whether a finding is accepted if the user has accepted the rule with this ID. An old ID covers only
 * the findings in the section that the old rule checked.
 */
export function doesRuleIdCoverFinding(
  id: string,
  { rule, paths }: Pick<Finding, 'rule' | 'paths'>,
): boolean {
  if (rule === id || formerIdsBySplitRule.get(rule) === id) return true
  const successor = findSuccessor(id)
  if (successor?.id !== rule) return false
  // The first path is the setting that the finding is mainly about.
  const [mainPath = []] = paths
  return isPathPrefix(successor.scope, mainPath)
}
