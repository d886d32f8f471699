import type { InstallerDetails } from '../core/config.ts'
import type { DeploymentMode } from '../core/cluster/topology/without-host.ts'
import { findHelmRecordNamespace } from '../core/exchange/installers/tools.ts'
import type { RunbookBlock } from '../core/operate/runbook/runbook.ts'
import {
  buildShellCommand,
  type PrintedCommand,
  commandAfterDoubleDash,
  type ShellOption,
} from '../core/text/shell/command.ts'
import { fillNamePlaceholders, type PlaceholderValues } from './command-placeholders.ts'
import { generalizeCommandTemplate } from './selectors.ts'
import { formatHostlessLogCommand } from '../core/exchange/installers/shared/log-command.ts'
import type { Change } from '../core/text/shell/changes.ts'
import { wrapRawShellText } from '../core/text/shell/compose.ts'
import {
  type EtcdAccess,
  etcdctl,
  getDefaultEtcdAccess,
  selectEtcdMember,
} from '../core/operate/runbook/stores/etcd-access.ts'
import { keepIfValidWord } from './command-words.ts'

// The symptom tables contain command templates, such as `kubectl logs $POD --namespace=$NS`. This file turns
// them into real commands for the user's installation.

/** Everything needed to adapt the commands of a diagnosis to the user's installation. */
export interface CommandContext {
  readonly installer: InstallerDetails
  /**
   * The installer comes from the user's file or a command-line option, and is not only inferred from the
   * pasted output.
   */
  readonly isInstallerKnown: boolean
  /** Set if there is no host cluster, and so no installer either. */
  readonly deploymentMode?: DeploymentMode | null
  /** The names of the values files. */
  readonly files: readonly [string, ...string[]]
  readonly names: PlaceholderValues
  /** etcd runs within the pods of the control plane, which have no etcdctl. */
  readonly isEmbedded: boolean
  /**
   * The host cluster's kubectl context, if the pasted output shows it. The user's current context is often
   * the virtual cluster.
   */
  readonly context?: string | undefined
  /**
   * The pasted output proves both the cause and the affected cluster, so steps may include commands that
   * change something.
   */
  readonly mayChange: boolean
  /** Returns a section of this cluster's runbook; empty if its values are unknown. */
  readonly sectionOf: (id: 'back-up' | 'restore') => readonly RunbookBlock[]
}

/** Splits a text as a shell does: at spaces, except within single quotes. */
const splitShellWords = (text: string): readonly string[] =>
  (text.match(/(?:'[^']*'|[^\s'])+/g) ?? []).map((word) => word.replaceAll("'", ''))

/** Parses `--name` or `--name=value` as an option, and any other word as an argument. */
function parseWord(word: string, fillIn: (word: string) => string): string | ShellOption {
  const [, name, value] = /^(--?[\w-]+)(?:=(.*))?$/s.exec(word) ?? []
  if (name === undefined) return fillIn(word)
  return value === undefined ? [name] : [name, fillIn(value)]
}

/** The option of each tool for the kubectl context. */
const contextOptionByProgram: Readonly<Record<string, string>> = {
  kubectl: '--context',
  helm: '--kube-context',
  vcluster: '--context',
}

/**
 * Parses a command template from the symptom tables. `fillIn` replaces variables such as `$NS` in each word
 * after splitting, so a name can never become several words.
 */
function parseCommand(
  text: string,
  fillIn: (word: string) => string,
  ...options: readonly ShellOption[]
): PrintedCommand {
  const [program = '', ...words] = splitShellWords(text)
  // The words after `--` are a command that runs elsewhere, such as in a pod.
  const separatorIndex = words.includes('--') ? words.indexOf('--') : words.length
  const outerParts = words.slice(0, separatorIndex).map((word) => parseWord(word, fillIn))
  const innerParts = words.slice(separatorIndex + 1).map((word) => parseWord(word, fillIn))
  return buildShellCommand(
    program,
    ...outerParts,
    ...options,
    ...(innerParts.length > 0 ? [commandAfterDoubleDash(...innerParts)] : []),
  )
}

/**
 * Returns what a command template can change at most, such as nothing or the cluster. `log` is a
 * pseudo-command that only reads the log.
 */
export function classifyCommandTemplate(text: string): Change {
  return text === 'log'
    ? 'nothing'
    : (parseCommand(text, (word) => word).programCalls[0]?.changeScope ?? 'cluster')
}

const sanitizeContext = (context: string): string => keepIfValidWord('context', context) ?? 'CONTEXT'

/**
 * Fills `names` into a command template from the symptom tables, adds the kubectl context, and quotes the
 * result for a shell.
 */
export function fillCommandTemplate(
  text: string,
  names: PlaceholderValues,
  context?: string,
): PrintedCommand {
  const option = contextOptionByProgram[splitShellWords(text)[0] ?? '']
  const options: readonly ShellOption[] =
    option !== undefined && context !== undefined ? [[option, sanitizeContext(context)]] : []
  return parseCommand(
    generalizeCommandTemplate(text, names),
    (word) => fillNamePlaceholders(word, names),
    ...options,
  )
}

type EtcdContext = Pick<CommandContext, 'names' | 'isEmbedded' | 'context'>

export const getDiagnosedEtcdAccess = ({ names, isEmbedded, context }: EtcdContext): EtcdAccess =>
  getDefaultEtcdAccess(
    {
      config: { release: { name: names.VC, namespace: names.NS } },
      context: context && sanitizeContext(context),
    },
    isEmbedded,
  )

/**
 * Runs an etcdctl command in a healthy member's pod, because the members' addresses can be reached only
 * inside the host cluster.
 */
function adaptEtcdctlCommand(text: string, etcdContext: EtcdContext): PrintedCommand {
  const { names, isEmbedded } = etcdContext
  const [, verb = '', ...parts] = splitShellWords(text).filter(
    (word) => !isEmbedded || !['--cluster', '--endpoints=$MEMBERS'].includes(word),
  )
  const { healthy } = names.etcdPods
  return etcdctl(
    selectEtcdMember(getDiagnosedEtcdAccess(etcdContext), healthy),
    verb,
    ...parts.map((word) => parseWord(word, (value) => fillNamePlaceholders(value, names))),
  )
}

/**
 * Adapts a command template from the symptom tables to this installation. Argo CD stores no Helm release, so
 * `helm get`, `history` and `list` are replaced by reading the Application.
 */
export function adaptCommand(
  text: string,
  commandContext: EtcdContext & Pick<CommandContext, 'installer' | 'deploymentMode'>,
): PrintedCommand {
  const { installer, names, context, deploymentMode } = commandContext
  if (text === 'log')
    return wrapRawShellText(formatHostlessLogCommand(deploymentMode ?? 'standalone', names.VC), {
      changeScope: 'nothing',
    })
  if (text.startsWith('etcdctl ')) return adaptEtcdctlCommand(text, commandContext)
  if (!text.startsWith('helm ')) return fillCommandTemplate(text, names, context)
  // Helm has no record of a chart that is only rendered, so the namespace is then null.
  const namespace = findHelmRecordNamespace(installer, { namespace: names.NS })
  if (namespace === null && /^helm (?:get|history|list)\b/.test(text))
    return buildShellCommand(
      'kubectl get',
      `application.argoproj.io/${installer.name}`,
      ['--output', 'yaml'],
      ['--namespace', installer.namespace],
    )
  return fillCommandTemplate(text, { ...names, NS: namespace ?? names.NS }, context)
}
