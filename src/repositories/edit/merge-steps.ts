import { isRecoveryStep, type PlanStep } from '../../core/operate/plan/plan.ts'
import {
  type RunbookBlock,
  type RunbookCommandBlock,
  runbookBlock,
} from '../../core/operate/runbook/write.ts'
import { changesCluster } from '../../core/text/shell/command.ts'
import { declarePlaceholderVariable } from '../../core/text/shell/compose.ts'
import { findTemplate } from '../../core/text/shell/template.ts'
import { t } from '../../i18n/index.ts'
import {
  type ClusterAddress,
  formatClusterAddress,
  isPlainAddress,
  readDeclarations,
  runForChosen,
  runForEach,
  shareBlock,
} from './shared-scripts.ts'

// Merges the plans of several virtual clusters into one procedure. They share their files, so one commit
// upgrades all of them. Each step is therefore done for all before the next one: every cluster has its backup
// before that commit.
//
// Clusters whose commands differ only in their names share them. A script loops over these clusters if that
// is safe. Otherwise, the reader chooses one cluster at a time, as for a restore.

export interface ClusterSteps {
  readonly label: string
  /** Null if there is no host cluster, or if the name or namespace is unknown. */
  readonly address: Required<ClusterAddress> | null
  /** The destination of its Application, if it has one. */
  readonly host: string | undefined
  readonly steps: readonly PlanStep[]
}

/** The blocks that one virtual cluster has in a step. */
interface ClusterBlocks {
  readonly label: string
  readonly address: ClusterAddress | null
  readonly blocks: readonly RunbookBlock[]
}

/** The destinations with which Argo CD means the cluster in which it runs itself. */
const localHosts = new Set([undefined, 'in-cluster', 'https://kubernetes.default.svc'])

export function mergeSteps(plans: readonly ClusterSteps[]): readonly PlanStep[] {
  if (plans.length === 1) return plans[0]?.steps ?? []
  const addresses = chooseAddresses(plans)
  // Two releases with the same name and namespace must be in different host clusters.
  const releases = new Set(plans.map(({ address }) => `${address?.namespace}/${address?.name}`))
  const hasOneContext = releases.size === plans.length && plans.every(({ host }) => localHosts.has(host))

  return mergeOrderedLists(plans.map(({ steps }) => steps)).map((step) => {
    const members = plans.flatMap(({ label, steps }, index) =>
      steps
        .filter(({ id }) => id === step.id)
        .map(({ blocks }) => ({ label, address: addresses[index] ?? null, blocks })),
    )
    const blocks = mergeBlocks(step, members, { hasOneContext, clusterCount: plans.length })
    if (step.id !== 'check') return { ...step, blocks }
    return { ...step, blocks: [...introduceClusters(plans, hasOneContext), ...blocks] }
  })
}

/** Leaves `app` out of the addresses if it follows from the name or namespace, as `vcluster-NAME` does. */
function chooseAddresses(plans: readonly ClusterSteps[]): readonly (ClusterAddress | null)[] {
  const addresses = plans.map(({ address }) => (address && isPlainAddress(address) ? address : null))
  const appVariants = addresses.flatMap((address) =>
    address ? [{ text: address.app, values: { namespace: address.namespace, name: address.name } }] : [],
  )
  if (findTemplate(appVariants) === null) return addresses
  return addresses.map((address) => address && { name: address.name, namespace: address.namespace })
}

const formatLabels = (clusters: readonly { readonly label: string }[]): string =>
  clusters.map(({ label }) => label).join(', ')

function introduceClusters(plans: readonly ClusterSteps[], hasOneContext: boolean): readonly RunbookBlock[] {
  const introduction = t`Finish each step for all ${plans.length} virtual clusters before the next: ${formatLabels(plans)}. NAME and NAMESPACE stand for those of each one.`
  const loopHint = t`A script with a list of clusters stops at the first failure. If they have different host clusters, run it once for each host, with only its part of the list.`
  return [runbookBlock.text(hasOneContext ? `${introduction} ${loopHint}` : introduction)]
}

/** Lists each item once, in an order that fits all lists: `a c` and `a b c` give `a b c`. */
export function mergeOrderedLists<Item extends { readonly id: string }>(
  lists: readonly (readonly Item[])[],
): readonly Item[] {
  const mergedItems: Item[] = []
  for (const items of lists) {
    let insertionIndex = 0
    for (const item of items) {
      const existingIndex = mergedItems.findIndex(({ id }) => id === item.id)
      if (existingIndex < 0) {
        mergedItems.splice(insertionIndex, 0, item)
        insertionIndex += 1
      } else {
        insertionIndex = Math.max(insertionIndex, existingIndex + 1)
      }
    }
  }
  return mergedItems
}

const isCommandBlock = (block: RunbookBlock): block is RunbookCommandBlock => block.kind === 'command'

const usesGit = (block: RunbookBlock): boolean =>
  isCommandBlock(block) && block.programCalls.some(({ program }) => program === 'git')

/** Counts the blocks up to the last Git command. */
const countGitBlocks = (blocks: readonly RunbookBlock[]): number => blocks.findLastIndex(usesGit) + 1

interface MergeScope {
  /** Whether, as far as the files say, one context of kubectl serves all commands. */
  readonly hasOneContext: boolean
  /** The number of virtual clusters in the whole plan. A step may be for fewer. */
  readonly clusterCount: number
}

/**
 * Merges the blocks that several plans have in one step. Everything up to the last Git command appears once.
 */
function mergeBlocks(
  step: PlanStep,
  members: readonly ClusterBlocks[],
  scope: MergeScope,
): readonly RunbookBlock[] {
  const firstBlocks = members[0]?.blocks ?? []
  const remainders = members
    .map((member) => ({ ...member, blocks: member.blocks.slice(countGitBlocks(member.blocks)) }))
    .filter(({ blocks }) => blocks.length > 0)
  return [
    ...firstBlocks.slice(0, countGitBlocks(firstBlocks)),
    ...groupSimilarClusters(remainders).flatMap((group) => writeGroup(step, group, scope)),
  ]
}

/**
 * Returns the blocks that stand for those of all members, or null if they differ in more than their address.
 */
function shareBlocks(members: readonly ClusterBlocks[]): readonly RunbookBlock[] | null {
  const firstBlocks = members[0]?.blocks ?? []
  if (new Set(members.map(({ blocks }) => JSON.stringify(blocks))).size === 1) return firstBlocks
  const addresses = members.flatMap(({ address }) => address ?? [])
  if (addresses.length < members.length || members.some(({ blocks }) => blocks.length !== firstBlocks.length))
    return null
  const sharedBlocks = firstBlocks.map((_, index) =>
    shareBlock(
      members.flatMap(({ blocks }) => blocks[index] ?? []),
      addresses,
    ),
  )
  return sharedBlocks.every((block) => block !== null) ? sharedBlocks : null
}

/** Groups the clusters that can share their blocks. For example, another backing store has another backup. */
function groupSimilarClusters(members: readonly ClusterBlocks[]): readonly (readonly ClusterBlocks[])[] {
  const groups: ClusterBlocks[][] = []
  for (const member of members) {
    const similarGroup = groups.find((group) => shareBlocks([...group.slice(0, 1), member]) !== null)
    if (similarGroup) similarGroup.push(member)
    else groups.push([member])
  }
  return groups
}

const listSeparately = ({ label, blocks }: ClusterBlocks): readonly RunbookBlock[] => [
  runbookBlock.introduction(t`For ${label}:`),
  ...blocks,
]

function writeGroup(
  step: PlanStep,
  group: readonly ClusterBlocks[],
  { hasOneContext, clusterCount }: MergeScope,
): readonly RunbookBlock[] {
  const blocks = group.length > 1 ? shareBlocks(group) : null
  if (!blocks) return group.flatMap(listSeparately)
  const addresses = group.flatMap(({ address }) => address ?? [])
  const commands = blocks.filter(isCommandBlock)
  // Sharing has changed the text of exactly those commands that need the variables of an address.
  const originalTexts = new Set(group[0]?.blocks.filter(isCommandBlock).map(({ text }) => text))
  const scripts = commands.filter(({ text }) => !originalTexts.has(text))
  const heading = [
    ...(group.length < clusterCount ? [runbookBlock.introduction(t`For ${formatLabels(group)}:`)] : []),
    ...(hasOneContext || commands.length === 0
      ? []
      : [
          runbookBlock.text(
            t`Do this for each virtual cluster. They may need different contexts of kubectl, so check it each time.`,
          ),
        ]),
  ]
  if (scripts.length === 0) return [...heading, ...blocks]

  // The reader must decide for each cluster whether to go back, what to fill in, and whether to make a second
  // change, such as pruning after a sync.
  const needsDecisions =
    isRecoveryStep(step) ||
    scripts.filter(changesCluster).length > 1 ||
    commands.some((block) => readDeclarations(block) !== '' || hasUnknownChanges(block))
  if (hasOneContext && !needsDecisions) return [...heading, ...writeLoops(step, blocks, scripts, addresses)]
  return [
    ...heading,
    askForCluster(step, addresses),
    ...blocks.map((block) =>
      isCommandBlock(block) && scripts.includes(block)
        ? { ...block, ...runForChosen(addresses, block) }
        : block,
    ),
  ]
}

/** Commands from raw text have no program. They may have placeholders, such as the values of a Secret. */
const hasUnknownChanges = ({ programCalls }: RunbookCommandBlock): boolean =>
  programCalls.some(({ program, changeScope }) => program === '' && changeScope === 'cluster')

function askForCluster(step: PlanStep, addresses: readonly ClusterAddress[]): RunbookBlock {
  const choices = [...new Set(addresses.map(formatClusterAddress))].join(', ')
  return runbookBlock.command(
    declarePlaceholderVariable('CLUSTER', 'CHOICE'),
    isRecoveryStep(step)
      ? t`Replace CHOICE with one of ${choices}. Repeat the step from here for each one that must go back.`
      : t`Replace CHOICE with one of ${choices}. Repeat the step from here for each of them.`,
  )
}

/**
 * Makes each of `scripts` run for all addresses. A script that changes a cluster also runs the checks that
 * follow it, so that a failed upgrade does not spread to the next cluster.
 */
function writeLoops(
  step: PlanStep,
  blocks: readonly RunbookBlock[],
  scripts: readonly RunbookCommandBlock[],
  addresses: readonly ClusterAddress[],
): readonly RunbookBlock[] {
  return blocks.map((block) => {
    if (!isCommandBlock(block) || !scripts.includes(block)) return block
    const isChange = changesCluster(block)
    const commands = isChange ? scripts.slice(scripts.indexOf(block)) : [block]
    const title = t`${block.title ?? step.title} (${addresses.length} virtual clusters)`
    return { ...block, ...runForEach(addresses, commands, isChange), title }
  })
}
