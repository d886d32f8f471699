import { chmodSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { defineConfig, normalizePath, type Plugin, transformWithOxc } from 'vite'
import { notices } from './scripts/build/notices.ts'
import { ruleSummaries } from './scripts/build/rule-summaries.ts'
import { withoutExamples } from './scripts/build/syntax-tree.ts'

const folder = 'dist-cli'
const program = 'vcluster-wizard'

/**
 * Chunks that most commands need. Each has these modules and all that they import, unless an earlier one has
 * it. Otherwise they would be a hundred small files, each of which takes time to load.
 */
const layers = [
  // Apart, so that `--help` loads none of the others.
  { name: 'cli-messages', modules: ['src/cli/usage-error.ts', 'src/cli/safe-text.ts'] },
  { name: 'core-yaml', modules: ['src/core/text/values/yaml.ts'] },
  { name: 'core-import', modules: ['src/import/import-text.ts'] },
  {
    name: 'core-render',
    modules: [
      'src/core/chart/render-config.ts',
      'src/core/chart/load-version.ts',
      'src/core/checks/language/kubernetes.ts',
      'src/core/cluster/secrets/redact.ts',
    ],
  },
  {
    name: 'cli-common',
    modules: [
      'src/cli/batch.ts',
      'src/cli/input/charts.ts',
      'src/cli/input/remarks.ts',
      'src/cli/options/common.ts',
      'src/cli/options/define-command.ts',
      'src/cli/secrets/hide-secrets.ts',
      'src/cli/secrets/known-secrets.ts',
    ],
  },
]

const readSource = (name: string): string => readFileSync(join(import.meta.dirname, 'src/cli', name), 'utf8')

/**
 * Adds the executable, the library's entry point and types, and a package.json that marks both as ES modules.
 */
const standalone: Plugin = {
  name: 'standalone',
  async generateBundle(_, bundle) {
    const launcher = await transformWithOxc(readSource('launcher.ts'), 'launcher.ts')
    const library = bundle['chunks/library.cjs']
    if (library?.type !== 'chunk') throw new Error('The build has no library.')
    for (const chunk of Object.values(bundle))
      if (chunk.type === 'chunk' && chunk.imports.includes('chunks/terminal.cjs'))
        throw new Error(`${chunk.fileName} imports the terminal, so the library would run a command.`)
    const files = {
      'package.json': '{ "type": "module" }\n',
      [`${program}.js`]: launcher.code,
      'index.js': `import library from './chunks/library.cjs'\n\nexport const { ${library.exports.join(', ')} } = library\n`,
      'index.d.ts': readSource('api.d.ts'),
    }
    for (const [fileName, source] of Object.entries(files)) this.emitFile({ type: 'asset', fileName, source })
  },
  writeBundle: ({ dir }) => chmodSync(join(dir ?? folder, `${program}.js`), 0o755),
}

/**
 * Bundles the command line and the library with their dependencies. Each chart version is a chunk that loads
 * on demand.
 */
export default defineConfig({
  publicDir: false,
  plugins: [
    withoutExamples(),
    ruleSummaries,
    standalone,
    notices(['cli', 'core', 'i18n', 'import', 'operate', 'wizard']),
  ],
  ssr: { noExternal: true },
  build: {
    ssr: true,
    // The extension runs these files too, in the Node that is part of VS Code. See `scripts/build/vsix.ts`.
    target: 'node20',
    outDir: folder,
    minify: true,
    rolldownOptions: {
      // No warning about slow plugins: running the rules' examples is expected to take most of the build
      // time.
      checks: { bundlerTimings: false },
      input: { terminal: 'src/cli/terminal.ts', library: 'src/cli/library.ts' },
      output: {
        // Unlike ES modules, CommonJS can be loaded synchronously, and `launcher.ts` can cache its compiled
        // code.
        format: 'cjs',
        strict: true,
        dynamicImportInCjs: false,
        codeSplitting: {
          groups: [
            // Otherwise the version ends up in the terminal's chunk, which runs a command when it is loaded.
            { name: 'version', test: /[/\\]package\.json$/ },
            ...layers.map(({ name, modules }) => ({
              name,
              test: (id: string) => modules.some((module) => normalizePath(id).endsWith(`/${module}`)),
            })),
          ],
        },
        // No hashes in file names: `release/` is committed, and stable names keep its diffs small.
        entryFileNames: 'chunks/[name].cjs',
        chunkFileNames: 'chunks/[name].cjs',
        // ASCII only: V8 uses two bytes per character for a whole file if one character is outside Latin-1.
        minify: { compress: true, mangle: true, codegen: { asciiOnly: true } },
      },
    },
  },
})
