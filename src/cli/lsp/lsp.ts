import type { CliCommand } from '../command.ts'
import { UsageError } from '../usage-error.ts'

const help = `Shows the findings of "lint" while you type, in every editor that speaks the Language Server Protocol.

Usage: vcluster-wizard lsp

Editors start this command, and talk to it over standard input and output. docs/editors.md has the settings for them. It uses the rules and
defaults of your team, as "lint" does.
`

/**
 * Matches the arguments that editors add: `--stdio`, `--clientProcessId=123`, or `--clientProcessId` and
 * `123` as two arguments. The connection uses that process ID to exit when the editor does.
 */
const editorArgumentPattern = /^(?:--stdio|--clientProcessId(?:=\d+)?|\d+)$/

/** `vcluster-wizard lsp`. The server is loaded on demand, so that other commands start without it. */
export const lspCommand: CliCommand = {
  help,
  options: {},
  run: async (args, io) => {
    const unknownOption = args.find((arg) => !editorArgumentPattern.test(arg))
    if (unknownOption !== undefined) throw new UsageError(`unknown option ${unknownOption}`)
    const { serveEditor } = await import('./serve-editor.ts')
    await serveEditor(io)
    return 0
  },
}
