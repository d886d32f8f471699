import { shellQuote } from '../../text/shell/command.ts'
import { namespacePattern } from './read-line.ts'
import {
  columnsByWizardTable,
  hostColumns,
  hostKindsArgument,
  virtualClusterColumns,
  virtualClusterKindsArgument,
} from './columns.ts'

// The kubectl commands that the user runs so that the wizard can read facts about the host cluster from their
// output.

export interface ReadOnlyKubectlCommand {
  readonly program: 'kubectl'
  readonly args: readonly string[]
  /** The command line to copy. It is the same in bash, zsh, fish, PowerShell and cmd. */
  readonly text: string
}

/** Matches a word that needs no quotes, such as `nodes,pods` or `-A`. */
const plainWordPattern = /^[\w,-]+$/

/** The two commands whose output contains all facts. They read no Secrets. */
export const hostFactCommands = {
  describeHost: buildReadOnlyCommand('get', hostKindsArgument, '-A', '-o', formatColumnsOption(hostColumns)),
  listVirtualClusters: buildReadOnlyCommand(
    'get',
    virtualClusterKindsArgument,
    '-A',
    '-l',
    'app in (vcluster,vcluster-etcd)',
    '-o',
    formatColumnsOption(virtualClusterColumns),
  ),
} as const

/**
 * Reads the limits and the Pod Security level of one namespace. Every namespace has a service account, so the
 * last rows name the namespace even if it has no limits, and tell that apart from a list that is forbidden or
 * cut off.
 */
export function buildNamespaceCommands(
  namespace = '',
): readonly [ReadOnlyKubectlCommand, ReadOnlyKubectlCommand] {
  const name = namespacePattern.test(namespace) ? namespace : 'NAMESPACE'
  return [
    buildReadOnlyCommand(
      'get',
      'resourcequotas,limitranges,serviceaccounts',
      '-n',
      name,
      '-o',
      formatColumnsOption(columnsByWizardTable.namespaceLimits),
    ),
    buildReadOnlyCommand('get', 'namespace', name, '-o', formatColumnsOption(columnsByWizardTable.namespace)),
  ]
}

/**
 * Adds `--context` to a command. The name of a context can contain any character, such as `$`, so it is put
 * in single quotes if it needs quotes.
 */
export function addContextOption(
  { program, args, text }: ReadOnlyKubectlCommand,
  context: string,
): ReadOnlyKubectlCommand {
  return {
    program,
    args: [...args, `--context=${context}`],
    text: `${text} --context=${shellQuote(context)}`,
  }
}

function buildReadOnlyCommand(...args: readonly string[]): ReadOnlyKubectlCommand {
  return { program: 'kubectl', args, text: ['kubectl', ...args.map(quoteForAnyShell)].join(' ') }
}

/**
 * Puts one of our own arguments in double quotes if it needs quotes. Our arguments contain no character that
 * a shell changes within double quotes. The usual single quotes would not work: cmd does not know them, and
 * the column definitions contain single quotes themselves.
 */
function quoteForAnyShell(word: string): string {
  return plainWordPattern.test(word) ? word : `"${word}"`
}

/** Returns `custom-columns=KIND:.kind,NAME:.metadata.name` for these two columns. */
function formatColumnsOption(jsonPathsByTitle: Readonly<Record<string, string>>): string {
  const columns = Object.entries(jsonPathsByTitle).map(([title, jsonPath]) => `${title}:${jsonPath}`)
  return `custom-columns=${columns.join(',')}`
}
