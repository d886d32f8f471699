import { join } from 'node:path'
import { type ExtensionContext, workspace } from 'vscode'
import { LanguageClient, TransportKind } from 'vscode-languageclient/node'

let client: LanguageClient | undefined

/**
 * The entry point of the VS Code extension. It starts the bundled language server for all YAML files, and the
 * server decides which of them are about vCluster.
 */
export function activate({ extensionPath }: ExtensionContext): Promise<void> {
  const module = join(extensionPath, 'server', 'vcluster-wizard.js')
  const chartsFolder = workspace.getConfiguration('vcluster-wizard').get<string>('charts')
  const args = chartsFolder ? ['lsp', `--charts=${chartsFolder}`] : ['lsp']
  client = new LanguageClient(
    'vcluster-wizard',
    'vCluster Wizard',
    { module, args, transport: TransportKind.stdio },
    { documentSelector: [{ scheme: 'file', language: 'yaml' }] },
  )
  return client.start()
}

export const deactivate = (): Promise<void> | undefined => client?.stop()
