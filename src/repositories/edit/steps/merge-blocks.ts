import type { PlanStep } from '../../../operate/plan/plan.ts'
import { type RunbookBlock, runbookBlock } from '../../../operate/runbook/write.ts'
import { t } from '../../../i18n/index.ts'
import { type ClusterNames, parameterizeBlock } from './shared-scripts.ts'
import { type CommonBlocks, isCommandBlock, wrapCommandsInScripts } from './wrap-common-commands.ts'

// Merges the texts and commands ("blocks") that several virtual clusters have in one step of a plan. Commands
// that differ only in the names of the clusters are shown once, with variables such as `$name`. A script
// around each such command sets the variables.

/** The blocks that one virtual cluster has in a step. */
export interface ClusterBlocks {
  readonly label: string
  /**
   * The names that become variables, such as the release name. Null if a name is unknown or unsafe in a
   * script.
   */
  readonly names: ClusterNames | null
  readonly blocks: readonly RunbookBlock[]
}

interface MergeScope {
  /** Whether, as far as the files say, one context of kubectl serves all commands. */
  readonly hasOneKubeContext: boolean
  /** The number of virtual clusters in the whole plan. A step may be for fewer. */
  readonly clusterCount: number
}

/**
 * Returns the blocks of a step for all virtual clusters.
 *
 * The blocks of each cluster may start with a Git part, which ends with the last Git command. One commit
 * serves all clusters, so only the Git part of the first cluster is shown. The remaining blocks are merged.
 */
export function mergeStepBlocks(
  step: PlanStep,
  clusters: readonly ClusterBlocks[],
  scope: MergeScope,
): readonly RunbookBlock[] {
  const { gitBlocks } = splitAfterLastGitCommand(clusters[0]?.blocks ?? [])
  const clustersWithRemainingBlocks = clusters
    .map((cluster) => ({ ...cluster, blocks: splitAfterLastGitCommand(cluster.blocks).remainingBlocks }))
    .filter(({ blocks }) => blocks.length > 0)
  const groups = groupSimilarClusters(clustersWithRemainingBlocks)
  return [...gitBlocks, ...groups.flatMap((group) => buildGroupBlocks(step, group, scope))]
}

export function formatClusterLabels(clusters: readonly { readonly label: string }[]): string {
  return clusters.map(({ label }) => label).join(', ')
}

function splitAfterLastGitCommand(blocks: readonly RunbookBlock[]) {
  const splitIndex = blocks.findLastIndex(usesGit) + 1
  return { gitBlocks: blocks.slice(0, splitIndex), remainingBlocks: blocks.slice(splitIndex) }
}

function usesGit(block: RunbookBlock): boolean {
  return isCommandBlock(block) && block.programCalls.some(({ program }) => program === 'git')
}

/**
 * Groups the clusters whose blocks differ only in the names. For example, a cluster with etcd and a cluster
 * with SQLite have different backup commands, so they are in different groups.
 */
function groupSimilarClusters(clusters: readonly ClusterBlocks[]): readonly (readonly ClusterBlocks[])[] {
  const groups: [ClusterBlocks, ...ClusterBlocks[]][] = []
  for (const cluster of clusters) {
    const similarGroup = groups.find(
      ([firstCluster]) => replaceNamesByVariables([firstCluster, cluster]) !== null,
    )
    if (similarGroup) similarGroup.push(cluster)
    else groups.push([cluster])
  }
  return groups
}

/**
 * Returns one list of blocks that stands for those of all clusters, or null if they differ in more than their
 * names.
 */
function replaceNamesByVariables(clusters: readonly ClusterBlocks[]): readonly RunbookBlock[] | null {
  const firstBlocks = clusters[0]?.blocks ?? []
  const areBlocksIdentical = new Set(clusters.map(({ blocks }) => JSON.stringify(blocks))).size === 1
  if (areBlocksIdentical) return firstBlocks

  const clusterNames = listKnownNames(clusters)
  const areAllNamesKnown = clusterNames.length === clusters.length
  const hasSameBlockCount = clusters.every(({ blocks }) => blocks.length === firstBlocks.length)
  if (!areAllNamesKnown || !hasSameBlockCount) return null

  const parameterizedBlocks = firstBlocks.map((_, position) => {
    const blockOfEachCluster = clusters
      .map(({ blocks }) => blocks[position])
      .filter((block) => block !== undefined)
    return parameterizeBlock(blockOfEachCluster, clusterNames)
  })
  return parameterizedBlocks.every((block) => block !== null) ? parameterizedBlocks : null
}

function listKnownNames(clusters: readonly ClusterBlocks[]): readonly ClusterNames[] {
  return clusters.map(({ names }) => names).filter((names) => names !== null)
}

/**
 * Returns the blocks for a group of similar clusters: once for all if possible, and otherwise for each under
 * its label.
 */
function buildGroupBlocks(
  step: PlanStep,
  group: readonly ClusterBlocks[],
  scope: MergeScope,
): readonly RunbookBlock[] {
  const commonBlocks = findCommonBlocks(step, group)
  if (!commonBlocks)
    return group.flatMap(({ label, blocks }) => [runbookBlock.introduction(t`For ${label}:`), ...blocks])

  return [...buildGroupHeading(group, commonBlocks, scope), ...wrapCommandsInScripts(commonBlocks, scope)]
}

function findCommonBlocks(step: PlanStep, group: readonly ClusterBlocks[]): CommonBlocks | null {
  const blocks = group.length > 1 ? replaceNamesByVariables(group) : null
  if (!blocks) return null
  // A command has variables if the replacement has changed its text, such as `helm status red` to
  // `helm status "$name"`. Any cluster of the group can supply the original texts.
  const originalTexts = new Set(group[0]?.blocks.filter(isCommandBlock).map(({ text }) => text))
  const commandsWithVariables = blocks.filter(isCommandBlock).filter(({ text }) => !originalTexts.has(text))
  return { step, clusterNames: listKnownNames(group), blocks, commandsWithVariables }
}

function buildGroupHeading(
  group: readonly ClusterBlocks[],
  { blocks }: CommonBlocks,
  scope: MergeScope,
): readonly RunbookBlock[] {
  const heading: RunbookBlock[] = []
  const isForSomeClustersOnly = group.length < scope.clusterCount
  if (isForSomeClustersOnly) heading.push(runbookBlock.introduction(t`For ${formatClusterLabels(group)}:`))
  if (!scope.hasOneKubeContext && blocks.some(isCommandBlock)) {
    const contextHint = t`Do this for each virtual cluster. They may need different contexts of kubectl, so check it each time.`
    heading.push(runbookBlock.text(contextHint))
  }
  return heading
}
