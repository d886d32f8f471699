import type { Config, ConfigPatch } from '../../config.ts'

// If the host cluster has too few nodes, the user can accept that or plan to add nodes. The decision is
// stored as an ID in `confirmedChecks`, such as `nodes/add/2/3` (has 2, needs 3). The ID includes the counts,
// so the user is asked again if they change.

const acceptPrefix = 'nodes/start/'
const addPrefix = 'nodes/add/'

const isNodeDecision = (checkId: string): boolean =>
  checkId.startsWith(acceptPrefix) || checkId.startsWith(addPrefix)
const replaceNodeDecision = (
  { confirmedChecks }: Pick<Config, 'confirmedChecks'>,
  ...decision: readonly string[]
): readonly string[] => [...confirmedChecks.filter((checkId) => !isNodeDecision(checkId)), ...decision]

/** Returns the ID that records that the user starts with fewer nodes than all pods need. */
export const buildAcceptedShortageId = (nodes: number, neededNodes: number): string =>
  `${acceptPrefix}${nodes}/${neededNodes}`

/** Accepts that some pods wait until more nodes join. Changes no setting. */
export const acceptNodeShortage = (
  config: Pick<Config, 'confirmedChecks'>,
  nodes: number,
  neededNodes: number,
): ConfigPatch => ({
  confirmedChecks: replaceNodeDecision(config, buildAcceptedShortageId(nodes, neededNodes)),
})

/** Records that the user will add the missing nodes before the installation, and counts them as present. */
export const planToAddNodes = (
  config: Pick<Config, 'confirmedChecks'>,
  nodes: number,
  neededNodes: number,
): ConfigPatch => ({
  confirmedChecks: replaceNodeDecision(config, `${addPrefix}${nodes}/${neededNodes}`),
  cluster: { nodes: neededNodes },
})

/** Sets the number of nodes, and drops any earlier decision. */
export const setNodeCount = (config: Pick<Config, 'confirmedChecks'>, nodes: number | null): ConfigPatch => ({
  confirmedChecks: replaceNodeDecision(config),
  cluster: { nodes },
})

/**
 * Returns the number of nodes before and after the user adds the planned ones, or null if none are planned.
 */
export function readPlannedNodeGrowth({
  cluster,
  confirmedChecks,
}: Pick<Config, 'cluster' | 'confirmedChecks'>): { readonly from: number; readonly to: number } | null {
  const decision = confirmedChecks.find((checkId) => checkId.startsWith(addPrefix))
  if (decision === undefined) return null
  const [from = 0, to = 0] = decision.slice(addPrefix.length).split('/').map(Number)
  // The plan no longer applies once the number of nodes has changed again.
  return to === cluster.nodes ? { from, to } : null
}

/** The ID of the rule that also reports missing nodes. */
export const missingNodesRuleId = 'antiaffinity-needs-nodes'
