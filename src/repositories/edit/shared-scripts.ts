import { assertReleaseExists } from '../../core/operate/runbook/host-guard.ts'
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
  formatProseTemplate,
  formatShellTemplate,
  type TextTemplate,
} from '../../core/text/shell/template.ts'

// Turns the same blocks of several virtual clusters into one block with variables, and writes the scripts
// that set these variables: for each cluster in turn, or for the one that the reader has chosen.

/**
 * What sets the commands of a virtual cluster apart. Each field becomes a shell variable. `app` is the name
 * of its Application or HelmRelease, and is only set if it does not follow from the other two.
 */
export type ClusterAddress = Readonly<Record<'namespace' | 'name', string>> & { readonly app?: string }

/** Formats an address as the scripts list it: `team-red/red`. */
export const formatClusterAddress = ({ namespace, name, app }: ClusterAddress): string =>
  [namespace, name, ...(app === undefined ? [] : [app])].join('/')

/** Scripts use the parts of an address without quotation marks, so only names of Kubernetes are safe. */
export const isPlainAddress = (address: ClusterAddress): boolean =>
  Object.values(address).every((part) => /^[a-z\d][a-z\d.-]*$/.test(part))

/** Matches the lines at the top of a block that the reader fills in, such as `BACKUP='NAME'`. */
const declarationsPattern = /^(?:[A-Z_]+='[^']*'(?:\n|$))*/

export const readDeclarations = ({ text }: PrintedCommand): string =>
  declarationsPattern.exec(text)?.[0] ?? ''

/** Matches a use of a variable that the shared scripts set themselves. */
const reservedVariablePattern = /\$\{?(?:clusters?|namespace|name|app)\b/

/**
 * Returns the one block that stands for the block of each address, or null if they differ in more than their
 * address. The commands of the result need `runForEach` or `runForChosen`, unless they were all equal.
 */
export function shareBlock(
  blocks: readonly RunbookBlock[],
  addresses: readonly ClusterAddress[],
): RunbookBlock | null {
  const findTemplateOfTexts = (texts: readonly string[]): TextTemplate | null =>
    findTemplate(texts.map((text, index) => ({ text, values: addresses[index] ?? {} })))
  const shareCode = (texts: readonly string[]): string | null => {
    const template = findTemplateOfTexts(texts)
    return template && formatShellTemplate(template)
  }

  // All words for the reader are compared at once, as JSON.
  const proseTemplate = findTemplateOfTexts(
    blocks.map((block) =>
      JSON.stringify(block.kind === 'command' ? { ...block, text: '', programCalls: [] } : block),
    ),
  )
  if (!proseTemplate) return null
  const prose = JSON.parse(formatProseTemplate(proseTemplate)) as RunbookBlock
  const commands = blocks.filter((block) => block.kind === 'command')
  const [first] = commands
  if (prose.kind !== 'command' || !first) return prose
  if (commands.every(({ text }) => text === first.text))
    return { ...prose, text: first.text, programCalls: first.programCalls }

  const text = shareCode(commands.map((block) => block.text))
  const hasSameDeclarations = new Set(commands.map(readDeclarations)).size === 1
  if (text === null || !hasSameDeclarations || reservedVariablePattern.test(first.text)) return null
  const calls = first.programCalls.map((call, index) => ({
    ...call,
    text: shareCode(commands.map((block) => block.programCalls[index]?.text ?? '')) ?? call.text,
  }))
  return { ...prose, text, programCalls: calls }
}

/** Sets the variables of an address from the text in `$cluster`. */
const splitAddress = (hasApp: boolean): PrintedCommand => ({
  text: `namespace=\${cluster%%/*}; name=\${cluster#*/}${hasApp ? '; app=${name#*/}; name=${name%/*}' : ''}`,
  programCalls: [],
})

const hasAppPart = (addresses: readonly ClusterAddress[]): boolean => addresses[0]?.app !== undefined

/**
 * Ends the script if the commands before it failed. `set -e` would miss a failure within `a && b`, and `||`
 * right after a procedure would turn off the `set -e` of that procedure.
 */
const stopAfterFailure = shellCode`test $? -eq 0 || { echo "Stopped at $cluster." >&2; exit 1; }`

/**
 * Runs the commands for one virtual cluster after the other, and stops at the first failure. The script has
 * its own list, so that no variable from another plan can direct it.
 * @param isGuarded whether to make sure first that kubectl finds all of them
 */
export function runForEach(
  addresses: readonly ClusterAddress[],
  commands: readonly PrintedCommand[],
  isGuarded: boolean,
): PrintedCommand {
  const loop = (...body: readonly PrintedCommand[]): PrintedCommand =>
    buildLoopOverVariable('cluster', 'clusters', splitAddress(hasAppPart(addresses)), ...body)
  const guard = assertReleaseExists({ shellText: '"$namespace"' }, { shellText: '"$name"' })
  return shellCode`(${indentCommands([
    shellCode`trap 'exit 130' INT HUP TERM`,
    assignShellVariable('clusters', addresses.map(formatClusterAddress).join(' ')),
    ...(isGuarded ? [loop(guard, stopAfterFailure)] : []),
    loop(shellCode`echo "== $cluster"`, ...commands.flatMap((command) => [command, stopAfterFailure])),
  ])})`
}

/** Runs a block for the virtual cluster in `$CLUSTER`, and only if that is one of `addresses`. */
export function runForChosen(
  addresses: readonly ClusterAddress[],
  block: RunbookCommandBlock,
): PrintedCommand {
  const declarations = readDeclarations(block)
  const choices = { shellText: [...new Set(addresses.map(formatClusterAddress))].join('|') }
  const script = shellCode`(${indentCommands([
    assignShellVariable('cluster', { shellText: '${CLUSTER:-}' }),
    shellCode`case "$cluster" in${indentCommands([
      shellCode`${choices}) echo "== $cluster" ;;`,
      shellCode`*) echo 'Stopped: CLUSTER is not in the list of this step.' >&2; exit 1 ;;`,
    ])}esac`,
    splitAddress(hasAppPart(addresses)),
    { text: block.text.slice(declarations.length), programCalls: block.programCalls },
  ])})`
  return declarations === ''
    ? script
    : joinCommandLines({ text: declarations.trimEnd(), programCalls: [] }, script)
}
