import { chartsOption } from '../options/common.ts'
import { defineCommand } from '../options/define-command.ts'

const usage = `Gives assistants the checks of this tool, over the Model Context Protocol.

Usage: vcluster-wizard mcp [options]`

const details = `Assistants start this command, and talk to it over standard input and output. docs/editors.md has the settings for them. It reads only what
the assistant sends and the packages of --charts, starts no program and writes no file.`

/** `vcluster-wizard mcp`. The server is loaded on demand, so that other commands start without it. */
export const mcpCommand = defineCommand({
  usage,
  options: { charts: chartsOption },
  details,
  run: async (_options, io) => {
    const { serveAssistant } = await import('./serve-assistant.ts')
    await serveAssistant(io)
    return 0
  },
})
