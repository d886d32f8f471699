import { t } from '../../i18n/index.ts'
import {
  type PrintedCommand,
  buildShellCommand,
  type CommandPart,
  concatShellWords,
  matchesProgramCall,
  type ProgramCall,
  type ShellOption,
  type ShellWord,
  wordWithShellVariables,
} from '../../core/text/shell/command.ts'
import { appendOptionToCalls } from '../../core/text/shell/append-option.ts'
import {
  assignShellVariable,
  joinCommandLines,
  declarePlaceholderVariable,
  prependShellCheck,
  buildShellAssertion,
  pipeCommands,
  shellCode,
} from '../../core/text/shell/compose.ts'
import {
  type CommandTarget,
  kubectl,
  type RunbookCommandBlock,
  type RunbookBlock,
  runbookBlock,
} from './write.ts'

// Protects destructive commands from running in the wrong cluster. A guard is shell code that is put before
// such commands, and stops them. There are two guards:
// - The release guard stops unless kubectl finds an object of the release.
// - The context guard stops unless kubectl uses the context that the user has named. All later commands of
//   its block name that context, because another terminal may switch the current one at any time.
//
// The mistake is easy to make: after `vcluster connect`, kubectl uses the virtual cluster, but the vCluster
// CLI still finds the host cluster. In a restore, kubectl would then find no volumes to protect from
// deletion, and the CLI would restore all the same. Measured with 0.35.3 and 0.36.1.

/** Every variant of the release guard says this. */
const wrongClusterAdvice = 'Run "vcluster disconnect", or switch to its host.'
const releaseGuardMessage = `kubectl does not find this virtual cluster. ${wrongClusterAdvice} If it was deleted, see "The namespace is gone" in the runbook or in backups.md.`

const destructiveCommands = [
  ...['delete', 'drain', 'patch', 'replace', 'rollout restart', 'scale', 'taint'].map(
    (verb) => `kubectl ${verb}`,
  ),
  ...['certs rotate', 'delete', 'restore'].map((verb) => `vcluster ${verb}`),
  'helm rollback',
  'helm uninstall',
]

const currentContextCommand = buildShellCommand('kubectl config current-context')

/**
 * The value of `$HOST_CONTEXT`, which the user sets. An unset variable gets the dummy text `CONTEXT`.
 * Otherwise, it would match the empty output of a kubectl that has no current context.
 */
const expectedContext = { shellText: '"${HOST_CONTEXT:-CONTEXT}"' }

const contextGuard = buildShellAssertion(
  shellCode`test "$(${currentContextCommand})" = ${expectedContext}`,
  'the current context of kubectl is not the one in HOST_CONTEXT.',
)

export const kubeContextOptionsByProgram: Readonly<Record<string, string>> = {
  kubectl: '--context',
  helm: '--kube-context',
  vcluster: '--context',
  flux: '--context',
}

/**
 * Adds the release guard to each block that deletes, scales or restores something, unless the block has it
 * already. Runbooks, plans and repairs pass all their blocks through here.
 */
export function addWrongClusterGuards(
  target: CommandTarget,
  blocks: readonly RunbookBlock[],
): readonly RunbookBlock[] {
  return blocks.map((block) => {
    if (!needsReleaseGuard(block)) return block
    const releaseQuery = kubectl(target, 'get', ...buildReleaseQueryArgs(target.config.release.name))
    return addGuardToBlock(block, buildObjectsExistGuard(releaseQuery))
  })
}

/**
 * Adds the context guard to the blocks of an uninstall or a restore, and a block that asks the user for the
 * context. The release guard is not enough there: it cannot tell staging from production if both have a
 * release of this name.
 * @param isAlreadyAsked leaves out the question, for instructions that begin with it
 */
export function addKubeContextGuards(
  target: CommandTarget,
  blocks: readonly RunbookBlock[],
  { isAlreadyAsked = false } = {},
): readonly RunbookBlock[] {
  // If the commands have `--context`, the current context does not matter.
  const hasExplicitContext = target.context !== undefined
  const firstGuardedIndex = blocks.findIndex(needsContextGuard)
  if (hasExplicitContext || firstGuardedIndex < 0) return blocks

  const guardedBlocks = blocks.map((block) => (needsContextGuard(block) ? addContextGuard(block) : block))
  if (isAlreadyAsked) return guardedBlocks
  // The prompt must not separate the first guarded block from its introduction.
  const previousBlock = blocks[firstGuardedIndex - 1]
  const hasIntroduction = previousBlock?.kind === 'text' && previousBlock.introducesNextBlock === true
  const promptIndex = hasIntroduction ? firstGuardedIndex - 1 : firstGuardedIndex
  return guardedBlocks.toSpliced(promptIndex, 0, buildKubeContextPrompt())
}

export const addContextGuard = (block: RunbookCommandBlock): RunbookCommandBlock =>
  addGuardToBlock({ ...block, ...appendOptionToCalls(block, chooseContextOption) }, contextGuard)

const chooseContextOption = (call: ProgramCall): ShellOption | null =>
  call.text.includes(argoContext) ? null : toContextOption(call, wordWithShellVariables('$HOST_CONTEXT'))

/** Names the host's context in the calls that have none, except in those for Argo CD's objects. */
export const addMissingHostContext = (command: PrintedCommand, context: ShellWord): PrintedCommand =>
  appendOptionToCalls(command, (call) =>
    /--(?:kube-)?context=/.test(call.text) || isForArgoCd(call) ? null : toContextOption(call, context),
  )

function toContextOption({ program }: ProgramCall, context: ShellWord): ShellOption | null {
  const optionName = kubeContextOptionsByProgram[program]
  return optionName === undefined ? null : [optionName, context]
}

const argoContext = '${ARGO_CONTEXT:-${HOST_CONTEXT:?}}'

/** Names the context in calls for Argo CD's objects, which may be in another cluster than the host. */
export const addArgoContext = (command: PrintedCommand): PrintedCommand =>
  appendOptionToCalls(command, (call) => toContextOption(call, wordWithShellVariables(argoContext)))

export const buildKubeContextPrompt = (): RunbookBlock =>
  runbookBlock.command(
    declarePlaceholderVariable('HOST_CONTEXT', 'CONTEXT'),
    t`Replace CONTEXT with the kubectl context of the host cluster. Another host cluster may have a virtual cluster with the same name.`,
  )

/**
 * Returns `script` with a variant of the release guard that looks for other objects: it stops the script
 * unless `query` prints at least one object.
 */
export function prependObjectsExistGuard(query: PrintedCommand, script: PrintedCommand): PrintedCommand {
  return prependShellCheck(buildObjectsExistGuard(query), script)
}

/** Builds the release guard by itself, for a release whose namespace and name are in shell variables. */
export function buildReleaseExistsGuard(namespace: ShellWord, name: ShellWord): PrintedCommand {
  const releaseQuery = buildShellCommand('kubectl get', ...buildReleaseQueryArgs(name), [
    '--namespace',
    namespace,
  ])
  return buildObjectsExistGuard(releaseQuery)
}

/**
 * Builds a variant of the release guard for a release that is gone: `query` prints the PersistentVolumes that
 * it left behind. A list that fails says nothing about them.
 */
export const buildRemainsExistGuard = (query: PrintedCommand, remains: string): PrintedCommand =>
  joinCommandLines(
    buildShellAssertion(
      assignShellVariable('volumes', query),
      'kubectl could not list the PersistentVolumes, so yours may still exist. The recovery needs the right to list, read and patch them.',
    ),
    buildShellAssertion(
      shellCode`test -n "$volumes"`,
      `kubectl finds no ${remains} of this virtual cluster. ${wrongClusterAdvice}`,
    ),
  )

function buildObjectsExistGuard(query: PrintedCommand): PrintedCommand {
  const anyOutputTest = pipeCommands(query, buildShellCommand('grep -q', '.'))
  return buildShellAssertion(anyOutputTest, releaseGuardMessage)
}

/**
 * Returns the arguments of `kubectl get` that list the objects of a release. Several kinds are listed,
 * because most may be missing: an earlier step may have deleted all but the volume claims, and a failed
 * installation may have created only a Service or a ServiceAccount.
 */
function buildReleaseQueryArgs(releaseName: ShellWord): readonly CommandPart[] {
  return ['sts,deploy,pod,pvc,svc,sa', ['--output', 'name'], buildReleaseSelector(releaseName)]
}

export const buildReleaseSelector = (releaseName: ShellWord): CommandPart => [
  '--selector',
  concatShellWords('app in (vcluster,vcluster-etcd),release=', releaseName),
]

export function addGuardToBlock(block: RunbookCommandBlock, guard: PrintedCommand): RunbookCommandBlock {
  const { text, programCalls } = prependShellCheck(guard, block)
  return { ...block, text, programCalls }
}

function needsReleaseGuard(block: RunbookBlock): block is RunbookCommandBlock {
  if (block.kind !== 'command') return false
  const hasReleaseGuard = block.text.includes(wrongClusterAdvice)
  return !hasReleaseGuard && block.programCalls.some(isDestructiveHostCall)
}

/**
 * `flux delete` counts too, because it acts on the current context, and so does the new namespace with which
 * a recovery begins. The programs `argocd` and `terraform` choose their cluster themselves.
 */
function needsContextGuard(block: RunbookBlock): block is RunbookCommandBlock {
  if (block.kind !== 'command') return false
  return block.programCalls.some(
    (call) =>
      isDestructiveHostCall(call) ||
      isWaitForNoPods(call) ||
      matchesProgramCall(call, 'flux delete', 'kubectl create namespace'),
  )
}

/** In the wrong cluster, this wait succeeds at once. */
const isWaitForNoPods = (call: ProgramCall): boolean =>
  matchesProgramCall(call, 'kubectl wait') && call.args.includes('pod') && call.text.includes('--for=delete')

/**
 * Calls for Argo CD's objects do not count, because Argo CD may run in a cluster other than the host cluster.
 */
function isDestructiveHostCall(call: ProgramCall): boolean {
  return matchesProgramCall(call, ...destructiveCommands) && !isForArgoCd(call)
}

const isForArgoCd = ({ args }: ProgramCall): boolean => args.some((arg) => arg.includes('.argoproj.io/'))
