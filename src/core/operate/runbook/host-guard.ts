import { t } from '../../../i18n/index.ts'
import {
  type PrintedCommand,
  buildShellCommand,
  type CommandPart,
  concatShellWords,
  matchesProgramCall,
  type ProgramCall,
  type ShellWord,
} from '../../text/shell/command.ts'
import {
  declarePlaceholderVariable,
  prependShellCheck,
  buildShellAssertion,
  pipeCommands,
  shellCode,
} from '../../text/shell/compose.ts'
import {
  type CommandTarget,
  kubectl,
  type RunbookCommandBlock,
  type RunbookBlock,
  runbookBlock,
} from './write.ts'

// Guards destructive commands against running in the wrong cluster. A guard is a shell command that stops the
// block unless kubectl points to the host cluster.
//
// After `vcluster connect`, kubectl uses the virtual cluster, but the vCluster CLI still finds the host
// cluster. A restore would then find no volumes to retain, and go on. Measured with 0.35.3 and 0.36.1.

const wrongClusterMessage =
  'kubectl does not find this virtual cluster. Run "vcluster disconnect", or switch to its host.'

const assertFound = (query: PrintedCommand): PrintedCommand =>
  buildShellAssertion(pipeCommands(query, buildShellCommand('grep -q', '.')), wrongClusterMessage)

/** Runs a block only if a query of the host cluster prints at least one object. */
export const runOnlyIfFound = (query: PrintedCommand, block: PrintedCommand): PrintedCommand =>
  prependShellCheck(assertFound(query), block)

/**
 * Lists the objects of the release. One is enough for the guard, because an earlier step may have deleted the
 * others. The volume claims outlive the release, and a failed installation may have got no further than
 * a Service or a ServiceAccount.
 */
const findRelease = (target: CommandTarget): PrintedCommand =>
  kubectl(target, 'get', ...selectReleaseObjects(target.config.release.name))

const selectReleaseObjects = (name: ShellWord): readonly CommandPart[] => [
  'sts,deploy,pod,pvc,svc,sa',
  ['--output', 'name'],
  ['--selector', concatShellWords('app in (vcluster,vcluster-etcd),release=', name)],
]

/** The guard by itself, for a release whose namespace and name are in shell variables. */
export const assertReleaseExists = (namespace: ShellWord, name: ShellWord): PrintedCommand =>
  assertFound(buildShellCommand('kubectl get', ...selectReleaseObjects(name), ['--namespace', namespace]))

const disruptiveCommands = [
  ...['delete', 'drain', 'patch', 'rollout restart', 'scale', 'taint'].map((verb) => `kubectl ${verb}`),
  ...['certs rotate', 'delete', 'restore'].map((verb) => `vcluster ${verb}`),
  'helm rollback',
  'helm uninstall',
]

/**
 * Calls for Argo CD objects get no guard, because Argo CD may run in a cluster other than the host cluster.
 */
const isForArgoCd = ({ args }: ProgramCall): boolean => args.some((word) => word.includes('.argoproj.io/'))

const needsGuard = (call: ProgramCall): boolean =>
  matchesProgramCall(call, ...disruptiveCommands) && !isForArgoCd(call)

/**
 * Puts a guard before each block that deletes, scales or restores something: it checks that kubectl uses the
 * host cluster. Runbooks, plans and repairs pass all their blocks through here. A block that has the guard
 * already stays as it is.
 */
export const addHostGuardsToBlocks = (
  target: CommandTarget,
  blocks: readonly RunbookBlock[],
): readonly RunbookBlock[] =>
  blocks.map((block) =>
    block.kind === 'command' &&
    block.programCalls.some(needsGuard) &&
    !block.text.includes(wrongClusterMessage)
      ? { ...block, ...runOnlyIfFound(findRelease(target), block) }
      : block,
  )

const showContext = buildShellCommand('kubectl config current-context')

/**
 * Stops unless the current context is `$HOST_CONTEXT`. The default `CONTEXT` keeps an unset variable from
 * matching the empty output of a kubectl without a context.
 */
const contextCheck = buildShellAssertion(
  shellCode`test "$(${showContext})" = ${{ shellText: '"${HOST_CONTEXT:-CONTEXT}"' }}`,
  'the current context of kubectl is not the one in HOST_CONTEXT.',
)

/**
 * Argo CD and Terraform choose their cluster themselves, so the context says nothing about their commands.
 */
const needsContext = (block: RunbookBlock): block is RunbookCommandBlock =>
  block.kind === 'command' &&
  block.programCalls.some((call) => needsGuard(call) || matchesProgramCall(call, 'flux delete'))

/**
 * Asks for the context of the host cluster, and makes the blocks of an uninstall or a restore check it. The
 * usual guard cannot tell staging from production if both have a release of this name. Commands that name
 * their context need no check.
 */
export function requireHostContext(
  { context }: CommandTarget,
  blocks: readonly RunbookBlock[],
): readonly RunbookBlock[] {
  const firstIndex = blocks.findIndex(needsContext)
  if (context !== undefined || firstIndex < 0) return blocks
  // The question goes before the first guarded block, and before the text that introduces it (its "lead").
  const previousBlock = blocks[firstIndex - 1]
  const hasLead = previousBlock?.kind === 'text' && previousBlock.introducesNextBlock === true
  const question = runbookBlock.command(
    declarePlaceholderVariable('HOST_CONTEXT', 'CONTEXT'),
    t`Replace CONTEXT with the kubectl context of the host cluster. Another host cluster may have a virtual cluster with the same name.`,
  )
  return blocks
    .map((block) => (needsContext(block) ? { ...block, ...prependShellCheck(contextCheck, block) } : block))
    .toSpliced(hasLead ? firstIndex - 1 : firstIndex, 0, question)
}
