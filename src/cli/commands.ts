import type { CliCommand } from './command.ts'

// The list of all commands of the command line, with their summaries for the help.

/**
 * An entry in the list of commands. Its code is loaded on demand, because compiling all commands takes longer
 * than running most.
 */
export interface ListedCommand {
  readonly name: string
  readonly summary: string
  /**
   * Secrets in the output are normally hidden automatically. A command that prints a link or protocol
   * messages skips that, and handles secrets itself.
   */
  readonly skipsOutputRedaction?: true
  readonly load: () => Promise<CliCommand>
}

export const commands: readonly ListedCommand[] = [
  {
    name: 'init',
    summary: 'print a new values file, as the page would give it',
    load: async () => (await import('./init/init.ts')).initCommand,
  },
  {
    name: 'render',
    summary: 'print the Kubernetes objects that Helm would create',
    load: async () => (await import('./render.ts')).renderCommand,
  },
  {
    name: 'values',
    summary: 'print only the values that differ from the chart defaults',
    load: async () => (await import('./render.ts')).valuesCommand,
  },
  {
    name: 'lint',
    summary: 'find problems in a values file, and fix them',
    load: async () => (await import('./lint/lint.ts')).lintCommand,
  },
  {
    name: 'plan',
    summary: 'show what a change does to a running virtual cluster, and the steps to apply it',
    load: async () => (await import('./plan/plan.ts')).planCommand,
  },
  {
    name: 'whatif',
    summary: 'show what still works after a failure',
    load: async () => (await import('./whatif/whatif.ts')).whatifCommand,
  },
  {
    name: 'diagnose',
    summary: 'find the cause of an error, and how to repair it',
    load: async () => (await import('./diagnose/diagnose.ts')).diagnoseCommand,
  },
  {
    name: 'cluster',
    summary: 'show facts about the host cluster, from the output of kubectl',
    load: async () => (await import('./cluster/cluster.ts')).clusterCommand,
  },
  {
    name: 'convert',
    summary: 'convert a HelmRelease, manifests, old values and more to a values file',
    load: async () => (await import('./convert.ts')).convertCommand,
  },
  {
    name: 'rules',
    summary: 'list all lint rules',
    load: async () => (await import('./explain/rules.ts')).rulesCommand,
  },
  {
    name: 'explain',
    summary: 'explain a rule or a setting, or find settings by words',
    load: async () => (await import('./explain/explain.ts')).explainCommand,
  },
  {
    name: 'link',
    skipsOutputRedaction: true,
    summary: 'print a share link, or decode one',
    load: async () => (await import('./link.ts')).linkCommand,
  },
  {
    name: 'lsp',
    skipsOutputRedaction: true,
    summary: 'findings while you type, for editors',
    load: async () => (await import('./lsp/lsp.ts')).lspCommand,
  },
  {
    name: 'mcp',
    skipsOutputRedaction: true,
    summary: 'the same checks for assistants',
    load: async () => (await import('./mcp/mcp.ts')).mcpCommand,
  },
  {
    name: 'completion',
    summary: 'print a completion script for bash, zsh or fish',
    load: async () => (await import('./completion.ts')).createCompletionCommand(loadCommandsWithOptions),
  },
]

/** Loads the code of every command, because a completion script needs the options of all of them. */
function loadCommandsWithOptions() {
  return Promise.all(
    commands.map(async ({ name, summary, load }) => {
      const { options, argumentChoices } = await load()
      return { name, summary, options, argumentChoices }
    }),
  )
}
