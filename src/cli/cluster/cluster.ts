import { defaultConfig } from '../../core/index.ts'
import { hostCommands, type HostFacts, selectContext } from '../../core/cluster/host/index.ts'
import { type ExitCode, type Io, printUnredacted, type ProgramOutput } from '../command.ts'
import { getErrorMessage, UsageError } from '../usage-error.ts'
import { describeFacts } from './describe-facts.ts'
import { checkHost, describeAnswers } from './cluster-checks.ts'
import { hasFacts, readHostFactFiles, parseHostFacts, virtualClusterAdvice } from '../host-files.ts'
import { toLogSafeJson, toLogSafeText } from '../safe-text.ts'
import { defineConfigurationOptions, defineOutputOption } from '../options/common.ts'
import type { OptionTable, OptionValues } from '../options/table.ts'
import { readChoice } from '../options/parse.ts'
import { defineCommand } from '../options/define-command.ts'

const usage = `Shows facts about the host cluster: nodes, classes, drivers, namespaces, quotas and running virtual clusters.

Usage: vcluster-wizard cluster                       print the two commands that read them
       vcluster-wizard cluster FILE ...              read their output, - for standard input
       vcluster-wizard cluster --run                 run the two commands, and read their output
       vcluster-wizard cluster FILE ... -f VALUES    also check what these values need from the host cluster

FILE contains the output of these commands. The usual tables of "kubectl get", its JSON and YAML, and "helm list" are read as
well, but prove less. Several outputs can be in one file. Of several files, later ones replace the kinds that they list.`

const details = `With --run, the format "kubectl" prints what kubectl printed, to save it for the option "cluster" of other commands.

In the JSON output, a list is null if it was not read, and empty if nothing exists. With -f, "checks" contains true, false or
null (not known) for each requirement: {"storageclass/gp3": true}.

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

/** `vcluster-wizard cluster`. */
export const clusterCommand = defineCommand({
  usage,
  options: clusterOptions,
  details,
  allowPositionals: true,
  run: async (options, io, files) => {
    // The format `kubectl` needs --run. This throws a usage error without it.
    if (!options.run) readChoice('--output', options.output, ['text', 'json'])
    if (options.run && files.length > 0) throw new UsageError('--run reads the cluster, so it takes no file')
    if (options.context !== undefined && !options.run) throw new UsageError('--context needs --run')
    if (options.run) return runCommands(io, options)
    if (files.length > 0) return printFacts(io, await readHostFactFiles(io, files), options)
    if (options.file) throw new UsageError('-f needs a file with the output of kubectl')
    await io.out(`${printedCommands}\n`)
    return 0
  },
})

const printedCommands = `# The host cluster
${hostCommands.host.text}

# Running virtual clusters
${hostCommands.running.text}
`

const notKubectlMessage =
  'This is not the output of kubectl, or a part of it was cut off. "vcluster-wizard cluster" prints the commands to run.'

type Options = OptionValues<typeof clusterOptions>

/**
 * Prints the facts and, with `-f`, the checks of the values against them. `reason` is the error to print if
 * there are no facts.
 */
async function printFacts(
  io: Io,
  facts: HostFacts,
  options: Options,
  reason = notKubectlMessage,
): Promise<ExitCode> {
  const isUsable = hasFacts(facts) && !facts.isVirtual
  const answers = options.file ? await checkHost(io, facts, options) : []
  // Null means that the values cannot be imported. The reason is already printed.
  if (!answers) return 1
  if (!hasFacts(facts)) io.err(`${reason}\n`)
  else if (facts.isVirtual) io.err(`${virtualClusterAdvice}\n`)
  const checks = Object.fromEntries(answers.map(({ id, isMet }) => [id, isMet]))
  if (options.output === 'json')
    await io.out(`${toLogSafeJson(options.file ? { ...facts, checks } : facts, 2)}\n`)
  else if (isUsable)
    await io.out(toLogSafeText(describeFacts(facts) + (options.file ? `\n${describeAnswers(answers)}` : '')))
  return isUsable ? 0 : 1
}

/** Runs the two commands, and reads what they print. */
async function runCommands(io: Io, options: Options): Promise<ExitCode> {
  const { context, output } = options
  const runProgram = io.runProgram
  if (!runProgram) throw new UsageError('--run needs a terminal')
  const contextName = context ?? (await io.currentContext?.()) ?? null
  io.err(
    `Reading ${contextName === null ? 'the current context' : `the context ${contextName}`} with kubectl:\n`,
  )
  const printed: string[] = []
  for (const command of Object.values(hostCommands)) {
    const { program, args, text } = context === undefined ? command : selectContext(command, context)
    io.err(`  ${text}\n`)
    const { stdout, stderr } = await startProgram(runProgram, program, args)
    io.err(stderr)
    // Messages about missing rights tell which kinds are not known.
    printed.push(stdout, stderr)
  }
  const text = printed.filter((part) => part !== '').join('\n')
  const facts = parseHostFacts('kubectl', text)
  if (output !== 'kubectl' || !hasFacts(facts))
    return printFacts(io, facts, options, 'kubectl could not read the cluster.')
  await printUnredacted(
    io,
    `# ${new Date().toISOString()}${contextName === null ? '' : `, context ${contextName}`}\n${text}`,
  )
  return 0
}

async function startProgram(
  runProgram: NonNullable<Io['runProgram']>,
  program: string,
  args: readonly string[],
): Promise<ProgramOutput> {
  try {
    return await runProgram(program, args)
  } catch (error) {
    const reason = getErrorMessage(error)
    throw new UsageError(
      /ENOENT/.test(reason)
        ? `${program} was not found. Run the commands elsewhere, and name the file with their output`
        : `${program} cannot be run: ${reason}`,
      { cause: error },
    )
  }
}
