import type { Failure, SchedulableNode } from '../../core/cluster/failures/index.ts'
import { UsageError } from '../usage-error.ts'
import type { OptionTable, OptionValues } from '../options/table.ts'

// The options with which `whatif` fails or drains particular nodes.

/** Options that name failed or drained nodes. */
export const nodeFailureOptions = {
  nodeOff: {
    type: 'list',
    argument: 'N',
    help: 'simulate the failure of node N; repeat the option for several nodes',
  },
  zoneOff: {
    type: 'list',
    argument: 'ZONE',
    help: 'simulate the failure of all nodes in a zone: a, b, c ...',
  },
  drain: { type: 'string', argument: 'N', help: 'simulate the drain of node N' },
} as const satisfies OptionTable

export type NodeFailureOptions = OptionValues<typeof nodeFailureOptions>

export type NodeFailure = Extract<Failure, { kind: 'nodes' | 'drain' }>

/** The nodes that one option selects. */
interface NodeSelection {
  /** The option with its value, such as `--zone-off a`. */
  readonly optionText: string
  readonly nodes: readonly SchedulableNode[]
}

const maxListedNodes = 6

/** Matches the start of `node-1` and `Node1`. */
const nodePrefixPattern = /^node-?/i

/**
 * Returns the nodes that the options fail or drain, or null if they name none.
 * @throws UsageError for an unknown node or zone
 */
export function readNodeFailure(
  allNodes: readonly SchedulableNode[],
  options: NodeFailureOptions,
): NodeFailure | null {
  const selections = listSelections(allNodes, options)
  const emptySelection = selections.find(({ nodes }) => nodes.length === 0)
  if (emptySelection)
    throw new UsageError(
      `${emptySelection.optionText} does not exist; the nodes are ${formatNodeList(allNodes)}`,
    )

  const selectedNodes = selections.flatMap(({ nodes }) => nodes)
  const nodeNames = [...new Set(selectedNodes.map(({ name }) => name))]
  const [firstNodeName] = nodeNames
  if (firstNodeName === undefined) return null
  if (options.drain === undefined) return { kind: 'nodes', nodeNames }
  if (selections.length > 1) throw new UsageError('--drain cannot be combined with --node-off and --zone-off')
  return { kind: 'drain', nodeName: firstNodeName }
}

function listSelections(
  allNodes: readonly SchedulableNode[],
  { drain, nodeOff = [], zoneOff = [] }: NodeFailureOptions,
): readonly NodeSelection[] {
  const selections: NodeSelection[] = []
  if (drain !== undefined) {
    selections.push({ optionText: `--drain ${drain}`, nodes: findNodesByName(allNodes, drain) })
  }
  for (const nodeName of nodeOff) {
    selections.push({ optionText: `--node-off ${nodeName}`, nodes: findNodesByName(allNodes, nodeName) })
  }
  for (const zoneName of zoneOff) {
    const nodes = allNodes.filter(({ zone }) => zone?.toLowerCase() === zoneName.toLowerCase())
    selections.push({ optionText: `--zone-off ${zoneName}`, nodes })
  }
  return selections
}

/** Simulated nodes are called `1`, `2` and so on, for which `node-1` is accepted as well. */
function findNodesByName(allNodes: readonly SchedulableNode[], name: string): readonly SchedulableNode[] {
  const exactMatches = allNodes.filter((node) => node.name === name)
  if (exactMatches.length > 0) return exactMatches
  const nameWithoutPrefix = name.replace(nodePrefixPattern, '')
  return allNodes.filter((node) => node.name === nameWithoutPrefix)
}

/** Lists the first nodes with their zones. A longer list ends in "to" and the name of the last node. */
function formatNodeList(nodes: readonly SchedulableNode[]): string {
  const firstNodesText = nodes
    .slice(0, maxListedNodes)
    .map(({ name, zone }) => (zone === null ? name : `${name} (zone ${zone})`))
    .join(', ')
  if (nodes.length <= maxListedNodes) return firstNodesText
  return `${firstNodesText} to ${nodes.at(-1)?.name}`
}
