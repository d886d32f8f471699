import { version } from '../../package.json'
import type { ExitCode, Io } from './command.ts'
import { commands } from './commands.ts'
import { toLogSafeText } from './safe-text.ts'
import { UsageError } from './usage-error.ts'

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
export async function run(argv: readonly string[], terminal: Io): Promise<ExitCode> {
  const io: Io = { ...terminal, err: (text) => terminal.err(toLogSafeText(text)) }
  const [name, ...args] = argv
  if (name === '-h' || name === '--help' || name === 'help') return print(io, help)
  if (name === '-V' || name === '--version') return print(io, `${version}\n`)
  const entry = commands.find((candidate) => candidate.name === name)
  if (!entry)
    return printUsageError(io, name === undefined ? 'no command given' : `unknown command "${name}"`)
  const command = await entry.load()
  if (args.includes('-h') || args.includes('--help')) return print(io, command.help)
  const commandIo = entry.handlesSecrets
    ? io
    : (await import('./secrets/hide-secrets.ts')).createRedactingIo(io, args)
  try {
    return await command.run(args, commandIo)
  } catch (error) {
    if (!(error instanceof UsageError)) throw error
    return printUsageError(commandIo, error.message, entry.name)
  }
}

async function print(io: Io, text: string): Promise<ExitCode> {
  await io.out(text)
  return 0
}

function printUsageError(io: Io, message: string, commandName?: string): ExitCode {
  const program = commandName === undefined ? 'vcluster-wizard' : `vcluster-wizard ${commandName}`
  io.err(`${program}: ${message}\nTry: ${program} --help\n`)
  return 2
}
