import { chmodSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { defineConfig, type Plugin } from 'vite'
import { notices } from './scripts/build/notices.ts'
import { ruleSummaries } from './scripts/build/rule-summaries.ts'
import { withoutExamples } from './scripts/build/syntax-tree.ts'

const folder = 'dist-cli'
const program = 'vcluster-wizard'

/** The program can be started by its name, and works in a folder of any module type. */
const standalone: Plugin = {
  name: 'standalone',
  generateBundle() {
    const types = readFileSync(join(import.meta.dirname, 'src/cli/api.d.ts'))
    this.emitFile({ type: 'asset', fileName: 'package.json', source: '{ "type": "module" }\n' })
    this.emitFile({ type: 'asset', fileName: 'index.d.ts', source: types })
  },
  writeBundle: ({ dir }) => chmodSync(join(dir ?? folder, `${program}.js`), 0o755),
}

/** The command line and the library for bare Node: dependencies inside, a file for each chart version, so that only those asked for are read. */
export default defineConfig({
  publicDir: false,
  plugins: [withoutExamples(), ruleSummaries, standalone, notices(['cli', 'core', 'i18n', 'wizard'])],
  ssr: { noExternal: true },
  build: {
    ssr: true,
    target: 'node20',
    outDir: folder,
    minify: true,
    rolldownOptions: {
      // Running the examples of the rules takes most of the build, on purpose.
      checks: { bundlerTimings: false },
      input: { [program]: 'src/cli/terminal.ts', index: 'src/cli/library.ts' },
      // Names without a hash: `release` is in Git, which then stores only what changed.
      output: { format: 'es', entryFileNames: '[name].js', chunkFileNames: 'chunks/[name].js' },
    },
  },
})
