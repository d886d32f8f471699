import type { CliCommand } from './command.ts'
import { UsageError } from './usage-error.ts'
import { toFlag } from './options/table.ts'
import { parseChoiceOrThrow } from './options/parse.ts'
import { defineCommand } from './options/define-command.ts'

// The command `completion`, which prints a script that completes commands and options in bash, zsh or fish.

type CommandSummary = Pick<CliCommand, 'options' | 'argumentChoices'> & {
  readonly name: string
  readonly summary: string
}

interface CompletedOption {
  /** The long form with its dashes, such as `--file`. */
  readonly flag: string
  /** The letter of the short form, such as `f`. */
  readonly shortName?: string | undefined
  /** The words that may follow the option, if it only takes certain ones. */
  readonly choices?: readonly string[] | undefined
}

const shells = ['bash', 'zsh', 'fish'] as const

const usage = `Prints a script that completes commands and options in your shell.

Usage: vcluster-wizard completion ${shells.join('|')}`

const details = `For the current shell, run: source <(vcluster-wizard completion bash)
In fish, run:               vcluster-wizard completion fish | source
To keep it, add that line to the shell's startup file.

Exit codes: 0 success, 2 usage error.`

/** These lines let zsh run the script for bash. */
const zshPreamble = 'autoload -U +X compinit && compinit\nautoload -U +X bashcompinit && bashcompinit\n'

/**
 * Creates the command `completion`. The list of all commands is passed in, because importing that list here
 * would create an import cycle.
 */
export const createCompletionCommand = (loadCommands: () => Promise<readonly CommandSummary[]>): CliCommand =>
  defineCommand({
    usage,
    options: {},
    details,
    allowPositionals: true,
    run: async (_options, io, [shellName, ...extraArguments]) => {
      if (shellName === undefined || extraArguments.length > 0) {
        throw new UsageError(`name one shell: ${shells.join(', ')}`)
      }
      const labelInErrors = 'completion'
      const shell = parseChoiceOrThrow(labelInErrors, shellName, shells)
      const commands = await loadCommands()
      await io.out(formatScript(shell, commands))
      return 0
    },
  })

function formatScript(shell: (typeof shells)[number], commands: readonly CommandSummary[]): string {
  if (shell === 'fish') return commands.flatMap(formatFishLines).join('')
  const bashScript = formatBashScript(commands)
  return shell === 'zsh' ? zshPreamble + bashScript : bashScript
}

function listOptions({ options }: CommandSummary): readonly CompletedOption[] {
  const declaredOptions = Object.entries(options).map(([key, option]) => ({
    flag: toFlag(key),
    shortName: option.short,
    choices: option.type === 'choice' ? option.choices : undefined,
  }))
  return [...declaredOptions, { flag: '--help' }]
}

/**
 * Returns the script for bash. As the first word, the script offers the commands. If the current word starts
 * with `-`, it offers the command's flags. After an option with choices, it offers the choices. Otherwise
 * `words` is empty, and bash completes file names.
 */
function formatBashScript(commands: readonly CommandSummary[]): string {
  const commandNames = commands.map(({ name }) => name).join(' ')
  const flagBranches = commands.map(formatFlagBranch).join('\n')
  const choiceBranches = commands.flatMap(formatChoiceBranches).join('\n')
  // An escaped `\${…}` is a variable of the shell.
  return `_vcluster_wizard() {
  local words='${commandNames}'
  if [[ $COMP_CWORD -gt 1 ]]; then
    case "\${COMP_WORDS[1]}" in
${flagBranches}
    esac
    [[ \${COMP_WORDS[COMP_CWORD]} == -* ]] || words=''
    case "\${COMP_WORDS[1]} \${COMP_WORDS[COMP_CWORD-1]}" in
${choiceBranches}
    esac
  fi
  COMPREPLY=($(compgen -W "$words" -- "\${COMP_WORDS[COMP_CWORD]}"))
}
complete -o default -F _vcluster_wizard vcluster-wizard
`
}

/** Returns a branch of a shell `case` that offers a command's flags: `completion) words='--help' ;;`. */
function formatFlagBranch(command: CommandSummary): string {
  const flags = listOptions(command).map(({ flag }) => flag)
  return `      ${command.name}) words='${flags.join(' ')}' ;;`
}

/** Returns a branch for each option that has choices: `'diagnose --output') words='text json' ;;`. */
function formatChoiceBranches(command: CommandSummary): readonly string[] {
  const branches: string[] = []
  const { name, argumentChoices } = command
  if (argumentChoices) branches.push(`      '${name} ${name}') words+=' ${argumentChoices.join(' ')}' ;;`)
  for (const { flag, shortName, choices } of listOptions(command)) {
    if (choices === undefined) continue
    const spellings = shortName === undefined ? [flag] : [flag, `-${shortName}`]
    const casePattern = spellings.map((spelling) => `'${command.name} ${spelling}'`).join(' | ')
    branches.push(`      ${casePattern}) words='${choices.join(' ')}' ;;`)
  }
  return branches
}

/**
 * Returns one line that offers the command, and one for each of its options. In fish's `complete`, `-n` is a
 * condition, `-a` lists the words to offer, `-f` turns off file names, and `-x` also requires an argument.
 */
function formatFishLines(command: CommandSummary): readonly string[] {
  const escapedSummary = command.summary.replaceAll("'", String.raw`\'`)
  const commandLine = `complete -c vcluster-wizard -n __fish_use_subcommand -f -a ${command.name} -d '${escapedSummary}'\n`
  const optionLines = listOptions(command).map(({ flag, choices }) => {
    const optionName = flag.slice('--'.length)
    const choiceArguments = choices === undefined ? '' : ` -x -a '${choices.join(' ')}'`
    return `complete -c vcluster-wizard -n '__fish_seen_subcommand_from ${command.name}' -l ${optionName}${choiceArguments}\n`
  })
  const argumentLines = command.argumentChoices
    ? [
        `complete -c vcluster-wizard -n '__fish_seen_subcommand_from ${command.name}' -a '${command.argumentChoices.join(' ')}'\n`,
      ]
    : []
  return [commandLine, ...argumentLines, ...optionLines]
}
