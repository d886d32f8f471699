import { isRecoveryStep, type PlanStep } from '../../core/operate/plan/plan.ts'
import {
  type RunbookBlock,
  type RunbookCommandBlock,
  runbookBlock,
} from '../../core/operate/runbook/write.ts'
import { changesCluster } from '../../core/text/shell/command.ts'
import { declarePlaceholderVariable } from '../../core/text/shell/compose.ts'
import { t } from '../../i18n/index.ts'
import {
  buildLoopOverClusters,
  buildScriptForChosenCluster,
  type ClusterNames,
  formatClusterNames,
  parameterizeBlock,
  readFillInLines,
} from './shared-scripts.ts'

// Merges the texts and commands ("blocks") that several virtual clusters have in one step of a plan. Commands
// that differ only in the names of the clusters are shown once, with variables such as `$name`. A script
// loops over the clusters if that is safe. Otherwise, the user chooses one cluster at a time, as for a
// restore.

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

/** The blocks that several virtual clusters have in common in a step. */
interface CommonBlocks {
  readonly step: PlanStep
  readonly clusterNames: readonly ClusterNames[]
  readonly blocks: readonly RunbookBlock[]
  /** The commands in `blocks` that read variables. Each needs a script around it that sets the variables. */
  readonly commandsWithVariables: readonly RunbookCommandBlock[]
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

function isCommandBlock(block: RunbookBlock): block is RunbookCommandBlock {
  return block.kind === 'command'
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

  const heading = buildGroupHeading(group, commonBlocks, scope)
  if (commonBlocks.commandsWithVariables.length === 0) return [...heading, ...commonBlocks.blocks]
  const canLoop = scope.hasOneKubeContext && !needsDecisionPerCluster(commonBlocks)
  const body = canLoop ? wrapCommandsInLoops(commonBlocks) : wrapCommandsForChosenCluster(commonBlocks)
  return [...heading, ...body]
}

function findCommonBlocks(step: PlanStep, group: readonly ClusterBlocks[]): CommonBlocks | null {
  const blocks = group.length > 1 ? replaceNamesByVariables(group) : null
  if (!blocks) return null
  // The first cluster still has its real names, as in `helm status red`. If the common command has the same
  // text, no name was replaced. Otherwise it has variables, as in `helm status "$name"`.
  const textsWithRealNames = new Set(group[0]?.blocks.filter(isCommandBlock).map(({ text }) => text))
  const hasVariables = ({ text }: RunbookCommandBlock): boolean => !textsWithRealNames.has(text)
  const commandsWithVariables = blocks.filter(isCommandBlock).filter(hasVariables)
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

/**
 * Checks whether a loop is unsafe, because the user must decide something for each cluster:
 * - whether to roll the cluster back
 * - whether to make a second change, such as pruning after a sync
 * - what to fill in for a placeholder
 */
function needsDecisionPerCluster({ step, blocks, commandsWithVariables }: CommonBlocks): boolean {
  if (isRecoveryStep(step)) return true
  const hasSeveralChanges = commandsWithVariables.filter(changesCluster).length > 1
  return hasSeveralChanges || blocks.filter(isCommandBlock).some(mayHavePlaceholders)
}

/**
 * Checks whether the user may have to fill something in. A command can start with lines to fill in, such as
 * `BACKUP='NAME'`. Raw shell text that changes the cluster can have placeholders too, such as the values of a
 * Secret.
 */
function mayHavePlaceholders(command: RunbookCommandBlock): boolean {
  const hasLinesToFillIn = readFillInLines(command) !== ''
  if (hasLinesToFillIn) return true
  return command.programCalls.some(({ program, changeScope }) => {
    // Raw shell text is recorded as a call without the name of a program.
    const isRawShellText = program === ''
    return isRawShellText && changeScope === 'cluster'
  })
}

/**
 * Replaces each command that has variables by a loop over all clusters.
 *
 * If the command changes a cluster, its loop also runs the commands with variables that follow. These check
 * the result, so that a failed upgrade stops the loop before it reaches the next cluster. For example:
 * - `upgrade` becomes `for each cluster: upgrade, check`.
 * - `check` stays a block of its own, and becomes `for each cluster: check`.
 */
function wrapCommandsInLoops({
  step,
  clusterNames,
  blocks,
  commandsWithVariables,
}: CommonBlocks): readonly RunbookBlock[] {
  return blocks.map((block) => {
    if (!isCommandBlock(block) || !commandsWithVariables.includes(block)) return block
    const isChange = changesCluster(block)
    const laterCommands = commandsWithVariables.slice(commandsWithVariables.indexOf(block) + 1)
    const loopBody = isChange ? [block, ...laterCommands] : [block]
    // Before it changes the first cluster, the script makes sure that the releases of all clusters exist.
    const loop = buildLoopOverClusters(clusterNames, loopBody, { shouldCheckReleasesFirst: isChange })
    const title = t`${block.title ?? step.title} (${clusterNames.length} virtual clusters)`
    return { ...block, ...loop, title }
  })
}

/** Asks the user to choose a cluster, and makes each command with variables run for the chosen cluster. */
function wrapCommandsForChosenCluster({
  step,
  clusterNames,
  blocks,
  commandsWithVariables,
}: CommonBlocks): readonly RunbookBlock[] {
  const wrappedBlocks = blocks.map((block) => {
    if (!isCommandBlock(block) || !commandsWithVariables.includes(block)) return block
    return { ...block, ...buildScriptForChosenCluster(clusterNames, block) }
  })
  return [buildClusterPrompt(step, clusterNames), ...wrappedBlocks]
}

function buildClusterPrompt(step: PlanStep, clusterNames: readonly ClusterNames[]): RunbookBlock {
  const clusterList = [...new Set(clusterNames.map(formatClusterNames))].join(', ')
  return runbookBlock.command(
    declarePlaceholderVariable('CLUSTER', 'CHOICE'),
    isRecoveryStep(step)
      ? t`Replace CHOICE with one of ${clusterList}. Repeat the step from here for each one that must go back.`
      : t`Replace CHOICE with one of ${clusterList}. Repeat the step from here for each of them.`,
  )
}
