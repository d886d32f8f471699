import { type AnsweredCheck, defaultConfig } from '../../core/index.ts'
import {
  hostFactCommands,
  type HostFacts,
  type NeededFacts,
  type ParsedHostOutput,
  addContextOption,
} from '../../core/cluster/host/index.ts'
import { type ExitCode, type Io, printUnredacted, type ProgramOutput } from '../command.ts'
import { getErrorMessage, UsageError } from '../usage-error.ts'
import { describeFacts, formatUnreadFacts, includeLookedUpObjects } from './describe-facts.ts'
import { checkHostRequirements, formatHostCheckResults } from './cluster-checks.ts'
import { readHostFactFiles, parseHostFacts, virtualClusterAdvice } from '../input/host-files.ts'
import { toLogSafeJson, toLogSafeText } from '../safe-text.ts'
import { defineConfigurationOptions, defineOutputOption } from '../options/common.ts'
import type { OptionTable, OptionValues } from '../options/table.ts'
import { parseChoiceOrThrow } from '../options/parse.ts'
import { defineCommand } from '../options/define-command.ts'

// The command `cluster`, which shows what the output of two kubectl commands tells about the host cluster.
// With `-f`, it also checks whether that cluster meets the requirements of a values file.

const usage = `Shows facts about the host cluster: nodes, classes, drivers, namespaces, quotas and running virtual clusters.

Usage: vcluster-wizard cluster                       print the two commands that read them
       vcluster-wizard cluster FILE ...              read their output, - for standard input
       vcluster-wizard cluster --run                 run the two commands, and read their output
       vcluster-wizard cluster FILE ... -f VALUES    also check what these values need from the host cluster

FILE contains the output of these commands. The usual tables of "kubectl get", its JSON and YAML, and "helm list" are read as
well, but prove less. Several outputs can be in one file. Of several files, later ones update the kinds that they list.
Output below a command with a name or a selector only adds and updates.`

const details = `With --run, the format "kubectl" prints what kubectl printed, to save it for the option "cluster" of other commands.

In the JSON output, a list is null if it was not read, and empty if nothing exists. "readNamespaces" names the namespaces of a
list that was not read in all, and "partial" the lists with objects that were only looked up, or have no namespace. With -f,
"checks" contains true, false or null (not known) for each requirement: {"storageclass/gp3": true}.

Exit codes: 0 success, 1 the text has no facts, or they are about a virtual cluster, 2 usage error.`

const clusterOptions = {
  run: {
    type: 'flag',
    help: 'run exactly the two commands with your kubectl. They only read, and no Secrets',
  },
  context: {
    type: 'string',
    argument: 'NAME',
    help: 'with --run: the context of kubectl to use',
    defaultDescription: 'the current one',
  },
  output: defineOutputOption(['text', 'json', 'kubectl']),
  ...defineConfigurationOptions(defaultConfig.release),
} as const satisfies OptionTable

type ClusterOptions = OptionValues<typeof clusterOptions>

const commandsToRunByHand = `# The host cluster
${hostFactCommands.describeHost.text}

# Running virtual clusters
${hostFactCommands.listVirtualClusters.text}
`

const notKubectlMessage =
  'This is not the output of kubectl, or a part of it was cut off. "vcluster-wizard cluster" prints the commands to run.'

/** `vcluster-wizard cluster`. */
export const clusterCommand = defineCommand({
  usage,
  options: clusterOptions,
  details,
  allowPositionals: true,
  run: async (options, io, kubectlOutputFiles) => {
    assertCompatibleOptions(options, kubectlOutputFiles)
    if (options.run) return inspectLiveCluster(io, options)
    if (kubectlOutputFiles.length === 0) {
      await io.out(`${commandsToRunByHand}\n`)
      return 0
    }
    const { cause, ...output } = await readHostFactFiles(io, kubectlOutputFiles)
    if (cause !== null) io.err(`${cause}\n`)
    return checkAndReport(io, output, options, notKubectlMessage)
  },
})

/** @throws UsageError if the options do not go with each other or with the files */
function assertCompatibleOptions(options: ClusterOptions, kubectlOutputFiles: readonly string[]): void {
  const { run: shouldRunKubectl, file: valuesFiles } = options
  const hasKubectlOutput = kubectlOutputFiles.length > 0
  if (shouldRunKubectl) {
    if (hasKubectlOutput) throw new UsageError('--run reads the cluster, so it takes no file')
    return
  }
  // The format `kubectl` needs `--run`. This call throws the usual error for an invalid choice.
  parseChoiceOrThrow('--output', options.output, ['text', 'json'])
  if (options.context !== undefined) throw new UsageError('--context needs --run')
  if (valuesFiles && !hasKubectlOutput) throw new UsageError('-f needs a file with the output of kubectl')
}

/** Implements `--run`: runs kubectl, and prints either the facts or the raw output. */
async function inspectLiveCluster(io: Io, options: ClusterOptions): Promise<ExitCode> {
  const { runProgram } = io
  if (!runProgram) throw new UsageError('--run needs a terminal')
  const contextName = options.context ?? (await io.currentContext?.()) ?? null
  const contextDescription = contextName === null ? 'the current context' : `the context ${contextName}`
  io.err(`Reading ${contextDescription} with kubectl:\n`)

  const kubectlOutput = await runKubectlCommands(io, runProgram, options.context)
  const output = parseHostFacts({ sourceName: 'kubectl', text: kubectlOutput })
  const shouldPrintRawOutput = options.output === 'kubectl' && output.isRecognised
  if (!shouldPrintRawOutput) return checkAndReport(io, output, options, 'kubectl could not read the cluster.')

  io.err(formatUnreadFacts(output.facts, getNeededFacts(options)))
  const contextSuffix = contextName === null ? '' : `, context ${contextName}`
  await printUnredacted(io, `# ${new Date().toISOString()}${contextSuffix}\n${kubectlOutput}`)
  return 0
}

/** Shows and runs each command, and returns all that they printed. */
async function runKubectlCommands(
  io: Io,
  runProgram: NonNullable<Io['runProgram']>,
  contextName: string | undefined,
): Promise<string> {
  const outputs: string[] = []
  for (const hostCommand of Object.values(hostFactCommands)) {
    const command = contextName === undefined ? hostCommand : addContextOption(hostCommand, contextName)
    io.err(`  ${command.text}\n`)
    const { stdout, stderr } = await runOrExplainFailure(runProgram, command.program, command.args)
    io.err(stderr)
    // The errors are kept, because messages about missing rights tell which kinds of objects are not known.
    outputs.push(stdout, stderr)
  }
  return outputs.filter((output) => output !== '').join('\n')
}

/** @throws UsageError if the program cannot be started */
async function runOrExplainFailure(
  runProgram: NonNullable<Io['runProgram']>,
  program: string,
  args: readonly string[],
): Promise<ProgramOutput> {
  try {
    return await runProgram(program, args)
  } catch (error) {
    const reason = getErrorMessage(error)
    const isProgramMissing = reason.includes('ENOENT')
    const message = isProgramMissing
      ? `${program} was not found. Run the commands elsewhere, and name the file with their output`
      : `${program} cannot be run: ${reason}`
    throw new UsageError(message, { cause: error })
  }
}

/**
 * Checks the values of `-f`, if there are any, against the facts, and prints the facts with the results. The
 * exit code is 1 if the values or the facts cannot be used.
 */
async function checkAndReport(
  io: Io,
  output: ParsedHostOutput,
  options: ClusterOptions,
  noFactsMessage: string,
): Promise<ExitCode> {
  const { facts } = output
  let checkResults: readonly AnsweredCheck[] | null = null
  const hasValuesFiles = Boolean(options.file)
  if (hasValuesFiles) {
    checkResults = await checkHostRequirements(io, facts, options)
    // Null means that the values cannot be imported. The reason is already printed.
    if (!checkResults) return 1
  }

  const whyUnusable = explainUnusableFacts(output, noFactsMessage)
  const isUsable = whyUnusable === null
  if (!isUsable) io.err(`${whyUnusable}\n`)
  const needed = getNeededFacts(options)
  // The text report ends with the note.
  const needsNote = isUsable ? options.output === 'json' : Boolean(facts.forbidden ?? facts.unused)
  if (needsNote) io.err(formatUnreadFacts(facts, needed))
  if (options.output === 'json') await io.out(formatJsonReport(facts, checkResults))
  else if (isUsable) await io.out(formatTextReport(facts, needed, checkResults))
  return isUsable ? 0 : 1
}

const getNeededFacts = ({ namespace }: ClusterOptions): NeededFacts => ({
  namespace,
  needsVirtualClusters: true,
})

/** Returns null if the facts describe a host cluster. */
function explainUnusableFacts(
  { facts, isRecognised }: ParsedHostOutput,
  noFactsMessage: string,
): string | null {
  if (!isRecognised) return noFactsMessage
  const isFromVirtualCluster = facts.isVirtual
  return isFromVirtualCluster ? virtualClusterAdvice : null
}

function formatJsonReport(facts: HostFacts, checkResults: readonly AnsweredCheck[] | null): string {
  const report = includeLookedUpObjects(facts)
  if (!checkResults) return `${toLogSafeJson(report, 2)}\n`
  const resultsById = Object.fromEntries(checkResults.map(({ id, isMet }) => [id, isMet]))
  return `${toLogSafeJson({ ...report, checks: resultsById }, 2)}\n`
}

function formatTextReport(
  facts: HostFacts,
  needed: NeededFacts,
  checkResults: readonly AnsweredCheck[] | null,
): string {
  const resultsTable = checkResults ? `\n${formatHostCheckResults(checkResults)}` : ''
  return toLogSafeText(describeFacts(facts, needed) + resultsTable)
}
