import type { Config, ConfigPatch } from '../../config.ts'

// If the host cluster has too few nodes, the user can accept that or plan to add nodes. The decision is
// stored as an ID in `confirmedChecks`, such as `nodes/add/2/3` (has 2, needs 3). The ID includes the counts,
// so the user is asked again if they change.

const acceptedShortagePrefix = 'nodes/start/'
const addNodesPrefix = 'nodes/add/'

/** The part of the config that holds the IDs of the user's decisions, about nodes and other things. */
type StoredDecisions = Pick<Config, 'confirmedChecks'>

/**
 * The ID of the rule that reports too few nodes. Its finding is hidden once the user accepts the shortage.
 */
export const missingNodesRuleId = 'antiaffinity-needs-nodes'

/** Returns the ID of the decision to start with fewer nodes than all pods need. */
export function buildAcceptedShortageId(currentCount: number, neededCount: number): string {
  return `${acceptedShortagePrefix}${currentCount}/${neededCount}`
}

export function isNodeShortageAccepted(
  { confirmedChecks }: StoredDecisions,
  currentCount: number,
  neededCount: number,
): boolean {
  return confirmedChecks.includes(buildAcceptedShortageId(currentCount, neededCount))
}

/** Accepts that some pods wait until more nodes join. Changes no setting. */
export function acceptNodeShortage(
  config: StoredDecisions,
  currentCount: number,
  neededCount: number,
): ConfigPatch {
  const decisionId = buildAcceptedShortageId(currentCount, neededCount)
  return { confirmedChecks: [...listOtherDecisions(config), decisionId] }
}

/** Records that the user will add the missing nodes before the installation, and counts them as present. */
export function planToAddNodes(
  config: StoredDecisions,
  currentCount: number,
  neededCount: number,
): ConfigPatch {
  const decisionId = `${addNodesPrefix}${currentCount}/${neededCount}`
  return { confirmedChecks: [...listOtherDecisions(config), decisionId], cluster: { nodes: neededCount } }
}

/** Sets the number of nodes, and drops any earlier decision about them. */
export function setNodeCount(config: StoredDecisions, nodeCount: number | null): ConfigPatch {
  return { confirmedChecks: listOtherDecisions(config), cluster: { nodes: nodeCount } }
}

/**
 * Returns the number of nodes before and after the user adds the planned ones, or null if none are planned.
 */
export function readPlannedNodeGrowth({
  cluster,
  confirmedChecks,
}: Pick<Config, 'cluster' | 'confirmedChecks'>): { readonly from: number; readonly to: number } | null {
  const decisionId = confirmedChecks.find((id) => id.startsWith(addNodesPrefix))
  if (decisionId === undefined) return null
  const [currentCount = 0, neededCount = 0] = decisionId.slice(addNodesPrefix.length).split('/').map(Number)
  // The plan no longer applies once the number of nodes has changed again.
  return neededCount === cluster.nodes ? { from: currentCount, to: neededCount } : null
}

/** Lists the IDs of the decisions that are not about nodes. */
function listOtherDecisions({ confirmedChecks }: StoredDecisions): readonly string[] {
  return confirmedChecks.filter(
    (id) => !id.startsWith(acceptedShortagePrefix) && !id.startsWith(addNodesPrefix),
  )
}
