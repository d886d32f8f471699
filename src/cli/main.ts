import { version } from '../../package.json'
import type { ExitCode, Io } from './command.ts'
import { commands } from './commands.ts'
import { toLogSafeText } from './safe-text.ts'
import { UsageError } from './usage-error.ts'

// Selects and runs the command that the first argument names. It also handles `--help`, `--version` and usage
// errors.

const successExitCode = 0
const usageErrorExitCode = 2

const help = `Renders and checks the Helm values of vCluster, without Helm and without a cluster.

Usage: vcluster-wizard COMMAND [options]

Commands:
${commands.map(({ name, summary }) => `  ${name.padEnd(10)} ${summary}`).join('\n')}

  -h, --help     show help, also after a command
  -V, --version  show the version

Exit codes: 0 success, 1 the input is rejected or has errors, 2 usage error. The help of each command has the details.
Findings have colours in a terminal, unless NO_COLOR is set.
vCluster's documentation calls a virtual cluster "tenant cluster", and a host cluster "control plane cluster".
`

/** Runs a command line, without the program name, and returns the exit code. */
export async function run(argv: readonly string[], terminalIo: Io): Promise<ExitCode> {
  const io: Io = { ...terminalIo, err: (text) => terminalIo.err(toLogSafeText(text)) }
  const [commandName, ...args] = argv
  if (commandName === undefined) return printUsageError(io, 'no command given')
  if (commandName === '-h' || commandName === '--help' || commandName === 'help') return print(io, help)
  if (commandName === '-V' || commandName === '--version') return print(io, `${version}\n`)
  const listedCommand = commands.find((candidate) => candidate.name === commandName)
  if (!listedCommand) return printUsageError(io, `unknown command "${commandName}"`)

  const command = await listedCommand.load()
  if (args.includes('-h') || args.includes('--help')) return print(io, command.help)
  const commandIo = listedCommand.skipsOutputRedaction ? io : await addSecretRedaction(io, args)
  try {
    return await command.run(args, commandIo)
  } catch (error) {
    if (!(error instanceof UsageError)) throw error
    return printUsageError(commandIo, error.message, commandName)
  }
}

/** Wraps `io` so that it hides the secrets of the command's inputs in everything that is printed. */
async function addSecretRedaction(io: Io, args: readonly string[]): Promise<Io> {
  const { createRedactingIo } = await import('./secrets/hide-secrets.ts')
  return createRedactingIo(io, args)
}

async function print(io: Io, text: string): Promise<ExitCode> {
  await io.out(text)
  return successExitCode
}

function printUsageError(io: Io, message: string, commandName?: string): ExitCode {
  const program = commandName === undefined ? 'vcluster-wizard' : `vcluster-wizard ${commandName}`
  io.err(`${program}: ${message}\nTry: ${program} --help\n`)
  return usageErrorExitCode
}
