import { kubeContextOptionsByProgram } from '../../operate/runbook/host-guard.ts'
import type { ReleaseChart } from '../causes/release-chart.ts'
import type { InstallerDetails } from '../../core/index.ts'
import type { DeploymentMode } from '../../core/cluster/topology/without-host.ts'
import { findHelmRecordNamespace } from '../../core/exchange/installers/tools.ts'
import type { RunbookBlock } from '../../operate/runbook/runbook.ts'
import {
  buildShellCommand,
  quotePlaceholder,
  type ShellWord,
  type PrintedCommand,
  commandAfterDoubleDash,
  type ShellOption,
} from '../../core/text/shell/command.ts'
import { fillNamePlaceholders, type PlaceholderValues } from './command-placeholders.ts'
import { replaceUnknownNamesWithSelectors } from './selectors.ts'
import { formatHostlessLogCommand } from '../../core/exchange/installers/shared/log-command.ts'
import type { CommandChangeScope } from '../../core/text/shell/change-scope.ts'
import { wrapRawShellText } from '../../core/text/shell/compose.ts'
import {
  type EtcdAccess,
  etcdctl,
  getDefaultEtcdAccess,
  selectEtcdMember,
} from '../../operate/runbook/stores/etcd-access.ts'
import { connectByForwardingCommand } from '../symptoms/commands.ts'
import { toContextWord } from './command-words.ts'
import { showLogPseudoCommand } from './template-words.ts'
import { listServerOptions } from '../../core/cluster/topology/network/connect.ts'

// The symptom tables contain command templates, such as `kubectl logs $POD --namespace=$NS`. This file turns
// them into real commands for the user's installation. `$POD` is the faulty pod, `$VC` the release name, and
// `$NS` its namespace.

/** The details of the user's installation that decide how a command is written. */
export interface DiagnosedInstallation {
  readonly installer: InstallerDetails
  /** Standalone or Docker, if there is no host cluster. */
  readonly deploymentMode?: DeploymentMode | null
  readonly names: PlaceholderValues
  /** etcd runs within the pods of the control plane, which have no etcdctl. */
  readonly hasEmbeddedEtcd: boolean
  /**
   * The host cluster's kubectl context, if the pasted output shows it. The user's current context is often
   * the virtual cluster.
   */
  readonly kubeContext?: string | undefined
}

/** The installation, and what else is needed to write the repair steps of a cause. */
export interface CommandContext extends DiagnosedInstallation {
  /**
   * The installer comes from the user's file or a command-line option, and is not only inferred from the
   * pasted output.
   */
  readonly isInstallerStatedByUser: boolean
  readonly valuesFileNames: readonly [string, ...string[]]
  /**
   * The pasted output proves both the cause and the affected cluster, so steps may include commands that
   * change the cluster.
   */
  readonly isCauseProven: boolean
  /** Steps may include Helm commands that change the release only if it uses vCluster's own chart. */
  readonly releaseChart: ReleaseChart
  /** Returns a section of this cluster's runbook; empty if its values are unknown. */
  readonly getRunbookSection: (sectionId: 'back-up' | 'restore' | 'disks') => readonly RunbookBlock[]
}

/** Replaces the placeholders in one word of a template. */
type WordFiller = (word: string) => string

/** These options make etcdctl ask every member. A command for embedded etcd is printed without them. */
const allMembersOptions = ['--cluster', '--endpoints=$MEMBERS']

/** Matches a command that reads Helm's record of a release, such as `helm history`. */
const helmRecordCommandPattern = /^helm (?:get|history|list)\b/
/** Matches one word of a shell command. Spaces within single quotes do not end it. */
const shellWordPattern = /(?:'[^']*'|[^\s'])+/g
/** Matches `-a`, `--name` and `--name=value`. */
const optionPattern = /^(?<name>--?[\w-]+)(?:=(?<value>.*))?$/s

/** Turns any command template into a command that works with this installer and this kind of etcd. */
export function buildCommandForInstallation(
  template: string,
  installation: DiagnosedInstallation,
): PrintedCommand {
  // The template `log` is not a real command. It stands for the command that shows the control plane's log.
  if (template === showLogPseudoCommand) return buildLogCommand(installation)
  if (template.startsWith('etcdctl ')) return buildEtcdctlCommand(template, installation)
  if (template.startsWith('helm ')) return buildHelmCommand(template, installation)
  return fillCommandTemplate(template, installation.names, installation.kubeContext)
}

/** Fills the names into a template, adds the kubectl context, and quotes the result for a shell. */
export function fillCommandTemplate(
  template: string,
  names: PlaceholderValues,
  kubeContext?: string,
): PrintedCommand {
  const [program = ''] = splitShellWords(template)
  const contextOptionName = kubeContextOptionsByProgram[program]
  const connection = adaptToExportedServer(template, names)
  const extraOptions = [...connection.options]
  if (contextOptionName !== undefined && kubeContext !== undefined) {
    const mayChangeCluster = findChangeScopeOfTemplate(template) === 'cluster'
    extraOptions.push([contextOptionName, sanitizeKubeContext(kubeContext, { mayChangeCluster })])
  }
  const templateWithSelectors = replaceUnknownNamesWithSelectors(connection.template, names)
  return parseTemplate(templateWithSelectors, (word) => fillNamePlaceholders(word, names), extraOptions)
}

function adaptToExportedServer(
  template: string,
  { VC: name, NS: namespace, values }: PlaceholderValues,
): { readonly template: string; readonly options: readonly ShellOption[] } {
  if (!template.startsWith('vcluster connect $VC --driver=helm')) return { template, options: [] }
  const runsCommand = splitShellWords(template).includes('--')
  const options = listServerOptions({ name, namespace, values }, { runsCommand })
  const needsExample = template === connectByForwardingCommand && options.length > 0
  return { template: needsExample ? `${template} kubectl get namespaces` : template, options }
}

/**
 * Returns the most that a command template can change: nothing, the user's machine, or a cluster. A command
 * that cannot be classified counts as changing a cluster.
 */
export function findChangeScopeOfTemplate(template: string): CommandChangeScope {
  if (template === showLogPseudoCommand) return 'nothing'
  const commandWithPlaceholders = parseTemplate(template, (word) => word, [])
  const [firstCall] = commandWithPlaceholders.programCalls
  return firstCall?.changeScope ?? 'cluster'
}

/**
 * Returns what commands need to reach the etcd of the installation, assuming the chart's default settings.
 */
export function getDiagnosedEtcdAccess(installation: DiagnosedInstallation): EtcdAccess {
  const release = { name: installation.names.VC, namespace: installation.names.NS }
  const context = getRepairKubeContext(installation)
  return getDefaultEtcdAccess({ config: { release }, context }, installation.hasEmbeddedEtcd)
}

/** Returns the pasted context for commands that may change the cluster; undefined if there is none. */
export const getRepairKubeContext = ({ kubeContext }: DiagnosedInstallation): ShellWord | undefined =>
  kubeContext ? sanitizeKubeContext(kubeContext, { mayChangeCluster: true }) : undefined

/**
 * Builds the command that shows the log of Standalone or Docker. Only the templates for these two modes ask
 * for it, so the fallback to Standalone merely satisfies the type.
 */
function buildLogCommand({ deploymentMode, names }: DiagnosedInstallation): PrintedCommand {
  const releaseName = names.VC
  const commandText = formatHostlessLogCommand(deploymentMode ?? 'standalone', releaseName)
  return wrapRawShellText(commandText, { changeScope: 'nothing' })
}

/**
 * Builds a command that runs etcdctl in a healthy member's pod, because the members' addresses can be reached
 * only inside the host cluster.
 */
function buildEtcdctlCommand(template: string, installation: DiagnosedInstallation): PrintedCommand {
  const { names } = installation
  const omittedWords = installation.hasEmbeddedEtcd ? allMembersOptions : []
  const wordsAfterProgram = splitShellWords(template).slice(1)
  const [verb = '', ...words] = wordsAfterProgram.filter((word) => !omittedWords.includes(word))
  const fillWord: WordFiller = (word) => fillNamePlaceholders(word, names)
  const healthyPodName = names.etcdPods.healthy
  const memberAccess = selectEtcdMember(getDiagnosedEtcdAccess(installation), healthyPodName)
  return etcdctl(memberAccess, verb, ...words.map((word) => parseWord(word, fillWord)))
}

/**
 * Builds a Helm command for the namespace in which Helm keeps its record of the release. Argo CD stores no
 * such record, so its Application is read instead.
 */
function buildHelmCommand(template: string, installation: DiagnosedInstallation): PrintedCommand {
  const { installer, names, kubeContext } = installation
  const recordNamespace = findHelmRecordNamespace(installer, { namespace: names.NS })
  const hasHelmRecord = recordNamespace !== null
  if (hasHelmRecord) return fillCommandTemplate(template, { ...names, NS: recordNamespace }, kubeContext)
  const needsHelmRecord = helmRecordCommandPattern.test(template)
  if (!needsHelmRecord) return fillCommandTemplate(template, names, kubeContext)
  return buildShellCommand(
    'kubectl get',
    `application.argoproj.io/${installer.name}`,
    ['--output', 'yaml'],
    ['--namespace', installer.namespace],
  )
}

/**
 * Parses a template into a command. The placeholders are filled in after the template is split, so a name can
 * never become several words.
 */
function parseTemplate(
  template: string,
  fillWord: WordFiller,
  extraOptions: readonly ShellOption[],
): PrintedCommand {
  const [program = '', ...words] = splitShellWords(template)
  // The words after `--` are an inner command that runs elsewhere, such as in a pod.
  const separatorIndex = words.includes('--') ? words.indexOf('--') : words.length
  const outerParts = words.slice(0, separatorIndex).map((word) => parseWord(word, fillWord))
  const innerParts = words.slice(separatorIndex + 1).map((word) => parseWord(word, fillWord))
  if (innerParts.length === 0) return buildShellCommand(program, ...outerParts, ...extraOptions)
  return buildShellCommand(program, ...outerParts, ...extraOptions, commandAfterDoubleDash(...innerParts))
}

/** Parses `--name` or `--name=value` as an option, and any other word as an argument. */
function parseWord(word: string, fillWord: WordFiller): ShellWord | ShellOption {
  // An address such as SNAPSHOT_URL may contain a login or a token.
  if (/^[A-Z]+_URL$/.test(word)) return quotePlaceholder(word)
  const { name, value } = optionPattern.exec(word)?.groups ?? {}
  if (name === undefined) return fillWord(word)
  return value === undefined ? [name] : [name, fillWord(value)]
}

/** Splits `a 'b c'` into `a` and `b c`. */
function splitShellWords(template: string): readonly string[] {
  const quotedWords = template.match(shellWordPattern) ?? []
  return quotedWords.map((word) => word.replaceAll("'", ''))
}

/**
 * The context comes from pasted text, so a malformed one is replaced with a word that the user must fill in.
 */
const sanitizeKubeContext = (...args: Parameters<typeof toContextWord>): ShellWord =>
  toContextWord(...args) ?? 'CONTEXT'
