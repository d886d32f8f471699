import { buildReleaseExistsGuard } from '../../core/operate/runbook/host-guard.ts'
import type { RunbookBlock, RunbookCommandBlock } from '../../core/operate/runbook/write.ts'
import type { PrintedCommand } from '../../core/text/shell/command.ts'
import {
  assignShellVariable,
  joinCommandLines,
  indentCommands,
  buildLoopOverVariable,
  shellCode,
} from '../../core/text/shell/compose.ts'
import {
  findTemplate,
  formatTemplateAsProse,
  formatTemplateAsShellCode,
  type TextTemplate,
} from '../../core/text/shell/template.ts'

// An upgrade plan consists of blocks, such as a text or a command. This file turns blocks that differ only in
// the names of their virtual clusters into one block with shell variables. It also builds the scripts that
// set these variables: for each cluster in turn, or for the one that the reader has chosen. In these scripts,
// the reader sets `$CLUSTER`. The scripts themselves set `$cluster`, which is the virtual cluster that they
// are working on, and split it into `$namespace`, `$name` and `$app`.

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

/** Matches a name that Kubernetes could have, such as `team-red`. */
const kubernetesNamePattern = /^[a-z\d][a-z\d.-]*$/

/** Matches the lines at the top of a block that the reader fills in, such as `BACKUP='NAME'`. */
const fillInLinesPattern = /^(?:[A-Z_]+='[^']*'(?:\n|$))*/

/**
 * Matches a use of a variable that the scripts of this file set themselves, such as `$name` or `${cluster`.
 */
const reservedVariablePattern = /\$\{?(?:clusters?|namespace|name|app)\b/

/** Splits `$cluster` at its first slash: `team-red/red` gives the namespace `team-red` and the name `red`. */
const namespaceAndNameAssignments = 'namespace=${cluster%%/*}; name=${cluster#*/}'

/** Splits `$name` once more: `red/red-app` gives the app `red-app` and the name `red`. */
const appAssignments = 'app=${name#*/}; name=${name%/*}'

/**
 * A line that ends the script if the command before it has failed. Two shorter ways do not work:
 * - `set -e` misses a failure of `a` in `a && b`.
 * - `command || exit` turns off `set -e` inside the command, if that command is a subshell.
 */
const stopAfterFailure = shellCode`test $? -eq 0 || { echo "Stopped at $cluster." >&2; exit 1; }`

/** Formats the names as the scripts list them: `team-red/red`, or `team-red/red/red-app`. */
export function formatClusterNames({ namespace, name, app }: ClusterNames): string {
  return app === undefined ? `${namespace}/${name}` : `${namespace}/${name}/${app}`
}

/** Scripts use the names without quotation marks, so only valid Kubernetes names are safe. */
export function areNamesSafeUnquoted(names: ClusterNames): boolean {
  return Object.values(names).every((name) => kubernetesNamePattern.test(name))
}

/** Returns the lines at the top of a command that the reader fills in, or an empty text. */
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
  const blockWithoutCode = parameterizeExplanations(blocks, clusterNames)
  if (blockWithoutCode === null) return null
  if (blockWithoutCode.kind !== 'command') return blockWithoutCode
  const commandBlocks = blocks.filter((block) => block.kind === 'command')
  const sharedCommand = parameterizeCommand(commandBlocks, clusterNames)
  if (!sharedCommand) return null
  return { ...blockWithoutCode, text: sharedCommand.text, programCalls: sharedCommand.programCalls }
}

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
  const buildLoop = (...body: readonly PrintedCommand[]): PrintedCommand =>
    buildLoopOverVariable('cluster', 'clusters', buildNameAssignments(clusterNames), ...body)
  const scriptLines = [
    shellCode`trap 'exit 130' INT HUP TERM`,
    assignShellVariable('clusters', clusterNames.map(formatClusterNames).join(' ')),
  ]
  if (shouldCheckReleasesFirst) {
    const releaseCheck = buildReleaseExistsGuard({ shellText: '"$namespace"' }, { shellText: '"$name"' })
    scriptLines.push(buildLoop(releaseCheck, stopAfterFailure))
  }
  const commandsWithFailureChecks = commands.flatMap((command) => [command, stopAfterFailure])
  scriptLines.push(buildLoop(shellCode`echo "== $cluster"`, ...commandsWithFailureChecks))
  return shellCode`(${indentCommands(scriptLines)})`
}

/**
 * Builds a script that runs a block for the virtual cluster that the reader has put into `$CLUSTER`, but only
 * if that is one of `clusterNames`. The script copies the choice to `$cluster`, as if it were one turn of a
 * loop.
 */
export function buildScriptForChosenCluster(
  clusterNames: readonly ClusterNames[],
  block: RunbookCommandBlock,
): PrintedCommand {
  const fillInLines = readFillInLines(block)
  const remainingCommand = { text: block.text.slice(fillInLines.length), programCalls: block.programCalls }
  const choices = { shellText: [...new Set(clusterNames.map(formatClusterNames))].join('|') }
  const choiceCheck = shellCode`case "$cluster" in${indentCommands([
    shellCode`${choices}) echo "== $cluster" ;;`,
    shellCode`*) echo 'Stopped: CLUSTER is not in the list of this step.' >&2; exit 1 ;;`,
  ])}esac`
  const script = shellCode`(${indentCommands([
    assignShellVariable('cluster', { shellText: '${CLUSTER:-}' }),
    choiceCheck,
    buildNameAssignments(clusterNames),
    remainingCommand,
  ])})`
  if (fillInLines === '') return script
  return joinCommandLines({ text: fillInLines.trimEnd(), programCalls: [] }, script)
}

/**
 * Replaces the names by `NAME` and `NAMESPACE` in everything but the shell code, which is left empty. Each
 * block is converted to JSON, so that one template covers all of its fields.
 */
function parameterizeExplanations(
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

/** Replaces the names by shell variables in the text of a command, and in its list of program calls. */
function parameterizeCommand(
  commands: readonly PrintedCommand[],
  clusterNames: readonly ClusterNames[],
): PrintedCommand | null {
  const [firstCommand] = commands
  if (!firstCommand) return null
  const texts = commands.map(({ text }) => text)
  if (texts.every((text) => text === firstCommand.text)) return firstCommand

  const commonText = parameterizeShellText(texts, clusterNames)
  // The lines that the reader fills in stand once above the script, where `$name` is not set yet.
  const hasSameFillInLines = new Set(commands.map(readFillInLines)).size === 1
  // The script around the command would overwrite such a variable.
  const usesReservedVariable = reservedVariablePattern.test(firstCommand.text)
  if (commonText === null || !hasSameFillInLines || usesReservedVariable) return null

  // A command lists each program that it runs, with the text of that call, for excerpts of the script.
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

/** Builds the line that sets `$namespace`, `$name` and, if the clusters have one, `$app` from `$cluster`. */
function buildNameAssignments(clusterNames: readonly ClusterNames[]): PrintedCommand {
  const hasApp = clusterNames[0]?.app !== undefined
  const text = hasApp ? `${namespaceAndNameAssignments}; ${appAssignments}` : namespaceAndNameAssignments
  return { text, programCalls: [] }
}
