import { buildReleaseExistsGuard } from '../../../operate/runbook/host-guard.ts'
import type { RunbookBlock, RunbookCommandBlock } from '../../../operate/runbook/write.ts'
import type { PrintedCommand } from '../../../core/text/shell/command.ts'
import {
  assignShellVariable,
  joinCommandLines,
  indentCommands,
  buildLoopOverVariable,
  shellCode,
} from '../../../core/text/shell/compose.ts'
import {
  findTemplate,
  formatTemplateAsProse,
  formatTemplateAsShellCode,
  type TextTemplate,
} from '../../../core/text/shell/template.ts'

// An upgrade plan consists of blocks, such as a text or a command. If a plan covers several virtual clusters,
// their blocks often differ only in the names. This file turns such blocks into one block, whose command
// reads the names from shell variables.
//
// It also builds the script around that command. The script sets `$cluster` to one virtual cluster, such as
// `team-red/red`, and splits that into `$namespace`, `$name` and `$app`. There are two kinds of script: one
// loops over all virtual clusters, and the other runs for the one that the user chooses.
//
// A command is a `PrintedCommand`. Its `text` is the shell code. Its `programCalls` repeat each call of a
// program in that code, so that other code can inspect the calls without parsing the text.

/** The names that set the commands of a virtual cluster apart. Each field becomes a shell variable. */
export type ClusterNames = {
  readonly namespace: string
  readonly name: string
  /**
   * The name of its Application or HelmRelease. It is only set if it does not follow from `namespace` and
   * `name`.
   */
  readonly app?: string
}

/** Formats the names as the scripts list them: `team-red/red`, or `team-red/red/red-app`. */
export function formatClusterNames({ namespace, name, app }: ClusterNames): string {
  return app === undefined ? `${namespace}/${name}` : `${namespace}/${name}/${app}`
}

/** Matches a name that Kubernetes could have, such as `team-red`. */
const kubernetesNamePattern = /^[a-z\d][a-z\d.-]*$/

/** Scripts use the names without quotation marks, so only valid Kubernetes names are safe. */
export function areNamesSafeUnquoted(names: ClusterNames): boolean {
  return Object.values(names).every((name) => kubernetesNamePattern.test(name))
}

/** Matches the lines at the top of a command that the user fills in, such as `BACKUP='NAME'`. */
const fillInLinesPattern = /^(?:[A-Z_]+='[^']*'(?:\n|$))*/

/** Returns the lines at the top of a command that the user fills in, or an empty text. */
export function readFillInLines({ text }: PrintedCommand): string {
  return fillInLinesPattern.exec(text)?.[0] ?? ''
}

/**
 * Returns one block that stands for the block of each cluster, or null if they differ in more than their
 * names. For example, `helm status red` and `helm status blue` give one command that reads `$name`. Such a
 * command needs `buildLoopOverClusters` or `buildScriptForChosenCluster` around it.
 * @param clusterNames the names for each of `blocks`, in the same order
 */
export function parameterizeBlock(
  blocks: readonly RunbookBlock[],
  clusterNames: readonly ClusterNames[],
): RunbookBlock | null {
  // Names are replaced differently in the two parts of a block: by `NAME` in the texts for people, and by
  // `$name` in the shell code. The texts come first.
  const sharedBlock = parameterizeAllButShellCode(blocks, clusterNames)
  if (sharedBlock === null) return null
  if (sharedBlock.kind !== 'command') return sharedBlock
  const commandBlocks = blocks.filter((block) => block.kind === 'command')
  const sharedCommand = parameterizeCommand(commandBlocks, clusterNames)
  if (!sharedCommand) return null
  return { ...sharedBlock, text: sharedCommand.text, programCalls: sharedCommand.programCalls }
}

/**
 * Returns the common form of the blocks without their shell code, or null if there is none. For example, the
 * texts "Upgrade red" and "Upgrade blue" give "Upgrade NAME". Each block is converted to JSON, so that one
 * template covers all of its fields.
 */
function parameterizeAllButShellCode(
  blocks: readonly RunbookBlock[],
  clusterNames: readonly ClusterNames[],
): RunbookBlock | null {
  const jsonTexts = blocks.map((block) => {
    const blockWithoutCode = block.kind === 'command' ? { ...block, text: '', programCalls: [] } : block
    return JSON.stringify(blockWithoutCode)
  })
  const template = inferCommonTemplate(jsonTexts, clusterNames)
  return template && (JSON.parse(formatTemplateAsProse(template)) as RunbookBlock)
}

/** Matches a use of a variable that the script around a command sets, such as `$name` or `${cluster`. */
const reservedVariablePattern = /\$\{?(?:clusters?|namespace|name|app)\b/

/**
 * Replaces the names in the commands by shell variables. Returns null if one command cannot stand for all.
 */
function parameterizeCommand(
  commands: readonly PrintedCommand[],
  clusterNames: readonly ClusterNames[],
): PrintedCommand | null {
  const [firstCommand] = commands
  if (!firstCommand) return null
  const texts = commands.map(({ text }) => text)
  if (texts.every((text) => text === firstCommand.text)) return firstCommand

  const commonText = parameterizeShellText(texts, clusterNames)
  if (commonText === null) return null
  // The lines that the user fills in stand above the script, where `$name` is not set yet. They must
  // therefore be the same for all virtual clusters.
  const hasSameFillInLines = new Set(commands.map(readFillInLines)).size === 1
  if (!hasSameFillInLines) return null
  // If the command already has its own `$name`, the script around it would overwrite that variable.
  const usesReservedVariable = reservedVariablePattern.test(firstCommand.text)
  if (usesReservedVariable) return null

  // The names must be replaced in the program calls too.
  const programCalls = firstCommand.programCalls.map((call, position) => {
    const callTexts = commands.map((command) => command.programCalls[position]?.text ?? '')
    return { ...call, text: parameterizeShellText(callTexts, clusterNames) ?? call.text }
  })
  return { text: commonText, programCalls }
}

function parameterizeShellText(
  texts: readonly string[],
  clusterNames: readonly ClusterNames[],
): string | null {
  const template = inferCommonTemplate(texts, clusterNames)
  return template && formatTemplateAsShellCode(template)
}

/**
 * Returns the template that gives each of `texts` when the names of its cluster are filled in, or null if
 * there is none. `texts` and `clusterNames` have the same order.
 */
function inferCommonTemplate(
  texts: readonly string[],
  clusterNames: readonly ClusterNames[],
): TextTemplate | null {
  return findTemplate(texts.map((text, position) => ({ text, values: clusterNames[position] ?? {} })))
}

/** Splits `$cluster` at its first slash: `team-red/red` gives the namespace `team-red` and the name `red`. */
const namespaceAndNameAssignments = 'namespace=${cluster%%/*}; name=${cluster#*/}'

/** Splits `$name` once more: `red/red-app` gives the app `red-app` and the name `red`. */
const appAssignments = 'app=${name#*/}; name=${name%/*}'

/** Builds the line that sets `$namespace`, `$name` and, if the clusters have one, `$app` from `$cluster`. */
function buildNameAssignments(clusterNames: readonly ClusterNames[]): PrintedCommand {
  const hasApp = clusterNames[0]?.app !== undefined
  const text = hasApp ? `${namespaceAndNameAssignments}; ${appAssignments}` : namespaceAndNameAssignments
  return { text, programCalls: [] }
}

/**
 * A line that ends the script if the command before it has failed. Two shorter ways do not work:
 * - `set -e` misses a failure of `a` in `a && b`.
 * - `command || exit` turns off `set -e` inside the command, if that command is a subshell.
 */
const stopAfterFailure = shellCode`test $? -eq 0 || { echo "Stopped at $cluster." >&2; exit 1; }`

/**
 * Builds a script that runs the commands for one virtual cluster after the other, and stops at the first
 * failure. The script contains its list of clusters, so a variable that another plan has left in the shell
 * cannot change which ones it touches.
 */
export function buildLoopOverClusters(
  clusterNames: readonly ClusterNames[],
  commands: readonly PrintedCommand[],
  { shouldCheckReleasesFirst }: { readonly shouldCheckReleasesFirst: boolean },
): PrintedCommand {
  const scriptLines = [
    // Ctrl-C or a closed terminal ends the whole script.
    shellCode`trap 'exit 130' INT HUP TERM`,
    assignShellVariable('clusters', clusterNames.map(formatClusterNames).join(' ')),
  ]
  // The loop sets `$cluster` to each word of `$clusters` in turn.
  const buildLoop = (...body: readonly PrintedCommand[]): PrintedCommand =>
    buildLoopOverVariable('cluster', 'clusters', buildNameAssignments(clusterNames), ...body)
  if (shouldCheckReleasesFirst) {
    const releaseCheck = buildReleaseExistsGuard({ shellText: '"$namespace"' }, { shellText: '"$name"' })
    scriptLines.push(buildLoop(releaseCheck, stopAfterFailure))
  }
  const commandsWithFailureChecks = commands.flatMap((command) => [command, stopAfterFailure])
  scriptLines.push(buildLoop(shellCode`echo "== $cluster"`, ...commandsWithFailureChecks))
  return shellCode`(${indentCommands(scriptLines)})`
}

/**
 * Builds a script that runs a block for one virtual cluster. The user chooses that cluster beforehand, by
 * setting the upper-case variable `$CLUSTER`.
 */
export function buildScriptForChosenCluster(
  clusterNames: readonly ClusterNames[],
  block: RunbookCommandBlock,
): PrintedCommand {
  const fillInLines = readFillInLines(block)
  const remainingCommand = { text: block.text.slice(fillInLines.length), programCalls: block.programCalls }
  const scriptLines = [
    // Copy the user's choice to the lower-case variable, which both kinds of script use.
    assignShellVariable('cluster', { shellText: '${CLUSTER:-}' }),
    buildKnownClusterCheck(clusterNames),
    buildNameAssignments(clusterNames),
    remainingCommand,
  ]
  const script = shellCode`(${indentCommands(scriptLines)})`
  // The lines that the user fills in stay at the very top, above the script.
  if (fillInLines === '') return script
  return joinCommandLines({ text: fillInLines.trimEnd(), programCalls: [] }, script)
}

/** Builds a `case` statement that ends the script unless `$cluster` is one of these virtual clusters. */
function buildKnownClusterCheck(clusterNames: readonly ClusterNames[]): PrintedCommand {
  const knownClusters = { shellText: [...new Set(clusterNames.map(formatClusterNames))].join('|') }
  const branches = [
    shellCode`${knownClusters}) echo "== $cluster" ;;`,
    shellCode`*) echo 'Stopped: CLUSTER is not in the list of this step.' >&2; exit 1 ;;`,
  ]
  return shellCode`case "$cluster" in${indentCommands(branches)}esac`
}
