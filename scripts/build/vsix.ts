import { zipSync, type Zippable } from 'fflate'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { build } from 'vite'
import { filesIn } from './site.ts'

/** The description of the extension that Visual Studio Code reads. */
const manifest = (version: string) => ({
  name: 'vcluster-wizard',
  displayName: 'vCluster Wizard',
  description: 'Finds what Helm, Kubernetes or vCluster will reject in vcluster.yaml, while you type.',
  version,
  publisher: 'vcluster-wizard',
  license: 'Apache-2.0',
  engines: { vscode: '^1.91.0' },
  categories: ['Linters'],
  main: './extension.js',
  activationEvents: ['onLanguage:yaml'],
  contributes: {
    configuration: {
      properties: {
        'vcluster-wizard.charts': {
          type: 'string',
          description:
            'Folder with chart packages as "helm pull" saves them. Reload the window after a change.',
        },
      },
    },
  },
})

/** The package manifest of the vsix format, which is that of Visual Studio extensions. */
const envelope = ({
  name,
  displayName,
  description,
  version,
  publisher,
  engines,
}: ReturnType<typeof manifest>) =>
  `<?xml version="1.0" encoding="utf-8"?>
<PackageManifest Version="2.0.0" xmlns="http://schemas.microsoft.com/developer/vsx-schema/2011">
  <Metadata>
    <Identity Language="en-US" Id="${name}" Version="${version}" Publisher="${publisher}"/>
    <DisplayName>${displayName}</DisplayName>
    <Description xml:space="preserve">${description}</Description>
    <Categories>Linters</Categories>
    <Properties>
      <Property Id="Microsoft.VisualStudio.Code.Engine" Value="${engines.vscode}"/>
    </Properties>
  </Metadata>
  <Installation><InstallationTarget Id="Microsoft.VisualStudio.Code"/></Installation>
  <Dependencies/>
  <Assets>
    <Asset Type="Microsoft.VisualStudio.Code.Manifest" Path="extension/package.json" Addressable="true"/>
  </Assets>
</PackageManifest>
`

const contentTypes = `<?xml version="1.0" encoding="utf-8"?>
<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types">
${['.json', '.cjs', '.js', '.ts', '.txt', '.vsixmanifest', '.xml'].map((kind) => `  <Default Extension="${kind}" ContentType="${kind === '.json' ? 'application/json' : 'text/plain'}"/>`).join('\n')}
</Types>
`

async function bundle(root: string): Promise<string> {
  const result = await build({
    root,
    configFile: false,
    logLevel: 'warn',
    publicDir: false,
    ssr: { noExternal: true },
    build: {
      ssr: join(root, 'src/vscode/extension.ts'),
      // The Node in the oldest VS Code of `engines`. The user's own Node does not run the extension.
      target: 'node20',
      write: false,
      minify: true,
      rolldownOptions: { external: ['vscode'], output: { format: 'cjs', codeSplitting: false } },
    },
  })
  const [built] = [result].flat()
  const script = built && 'output' in built ? built.output[0] : undefined
  if (!script) throw new Error('The extension was not built')
  return script.code
}

/**
 * The extension for Visual Studio Code, with the language server from `release`. The same sources give the
 * same bytes.
 */
export async function vsix(root: string, version: string): Promise<Uint8Array> {
  const described = manifest(version)
  const files: Readonly<Record<string, string | Uint8Array>> = {
    'extension.vsixmanifest': envelope(described),
    '[Content_Types].xml': contentTypes,
    'extension/package.json': `${JSON.stringify(described, null, 2)}\n`,
    'extension/extension.js': await bundle(root),
    'extension/LICENSE.txt': readFileSync(join(root, 'LICENSE')),
    ...Object.fromEntries(
      [...filesIn(join(root, 'release'))].map(([name, content]) => [`extension/server/${name}`, content]),
    ),
  }
  // The earliest date in the zip format; a fixed date makes the file reproducible.
  const mtime = new Date(1980, 0, 1)
  const entries: Zippable = Object.fromEntries(
    Object.entries(files).map(([name, content]) => [
      name,
      [typeof content === 'string' ? Buffer.from(content) : content, { mtime, level: 9 }],
    ]),
  )
  return zipSync(entries)
}
