import type { CliCommand } from '../command.ts'
import { chartsOption } from '../options/common.ts'
import { defineCommand } from '../options/define-command.ts'

const usage = `Shows the findings of "lint" while you type, in every editor that speaks the Language Server Protocol.

Usage: vcluster-wizard lsp [options]`

const details = `Editors start this command, and talk to it over standard input and output. docs/editors.md has the settings for them. It uses the rules and
defaults of your team, as "lint" does.`

/**
 * Matches the arguments that editors add: `--stdio`, `--clientProcessId=123`, or `--clientProcessId` and
 * `123` as two arguments. The connection uses that process ID to exit when the editor does.
 */
const editorArgumentPattern = /^(?:--stdio|--clientProcessId(?:=\d+)?|\d+)$/

const serverCommand = defineCommand({
  usage,
  options: { charts: chartsOption },
  details,
  run: async (_options, io) => {
    const { serveEditor } = await import('./serve-editor.ts')
    return serveEditor(io)
  },
})

/** `vcluster-wizard lsp`. The server is loaded on demand, so that other commands start without it. */
export const lspCommand: CliCommand = {
  ...serverCommand,
  run: (args, io) => {
    const ownArgs = args.filter((arg, i) => args[i - 1] === '--charts' || !editorArgumentPattern.test(arg))
    return serverCommand.run(ownArgs, io)
  },
}
