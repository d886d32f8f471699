import { isRecoveryStep, type PlanStep } from '../../../operate/plan/plan.ts'
import { type RunbookBlock, type RunbookCommandBlock, runbookBlock } from '../../../operate/runbook/write.ts'
import { changesCluster } from '../../../core/text/shell/command.ts'
import { declarePlaceholderVariable } from '../../../core/text/shell/compose.ts'
import { t } from '../../../i18n/index.ts'
import {
  buildLoopOverClusters,
  buildScriptForChosenCluster,
  type ClusterNames,
  formatClusterNames,
  readFillInLines,
} from './shared-scripts.ts'

// In a plan for several virtual clusters, one command can stand for all of them, as in `helm status "$name"`.
// This file wraps such a command in a script that sets its variables. The script loops over the clusters if
// that is safe. Otherwise, the user chooses one cluster at a time, as for a restore.

/** The texts and commands ("blocks") that several virtual clusters have in common in a step. */
export interface CommonBlocks {
  readonly step: PlanStep
  readonly clusterNames: readonly ClusterNames[]
  readonly blocks: readonly RunbookBlock[]
  /** The commands in `blocks` that read variables. */
  readonly commandsWithVariables: readonly RunbookCommandBlock[]
}

export function isCommandBlock(block: RunbookBlock): block is RunbookCommandBlock {
  return block.kind === 'command'
}

/**
 * Returns the blocks with a script around each command that has variables. A loop is possible only if one
 * context of kubectl serves all clusters.
 */
export function wrapCommandsInScripts(
  commonBlocks: CommonBlocks,
  { hasOneKubeContext }: { readonly hasOneKubeContext: boolean },
): readonly RunbookBlock[] {
  if (commonBlocks.commandsWithVariables.length === 0) return commonBlocks.blocks
  const canLoop = hasOneKubeContext && !needsDecisionPerCluster(commonBlocks)
  return canLoop ? wrapCommandsInLoops(commonBlocks) : wrapCommandsForChosenCluster(commonBlocks)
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
 * Replaces each command that has variables by a loop over all clusters. At most one of these commands is a
 * change, such as an upgrade. All others are checks, which only read.
 *
 * A check after the change appears twice. It is part of the loop of the change, so that a failed upgrade
 * stops that loop before the next cluster. It also keeps its own block, with a loop that only checks.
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
    const laterChecks = commandsWithVariables.slice(commandsWithVariables.indexOf(block) + 1)
    const loopBody = isChange ? [block, ...laterChecks] : [block]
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
