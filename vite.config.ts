import react from '@vitejs/plugin-react'
import { createHash } from 'node:crypto'
import { defineConfig, type Plugin } from 'vite'
import { preloadFirst } from './scripts/build/first-imports.ts'
import { prerender } from './scripts/build/prerender.ts'
import { compileHint, lateGroups, listLateChunks } from './scripts/build/late-chunks.ts'
import { lateScripts } from './scripts/build/late-scripts.ts'
import { notices } from './scripts/build/notices.ts'
import { serviceWorker } from './scripts/build/service-worker.ts'
import { withoutExamples } from './scripts/build/syntax-tree.ts'
import { teamSchema } from './scripts/build/team-schema.ts'

/** The Trusted Types policies that the page and Monaco create. The browser rejects all others. */
const policies = [
  'wizard-worker',
  'wizard-offline',
  'wizard-language',
  'wizard-package',
  'wizard-diagnosis',
  'defaultWorkerFactory',
  'editorViewLayer',
  'domLineBreaksComputer',
  'diffEditorWidget',
  'diffReview',
  'standaloneColorizer',
  'tokenizeToString',
  'editorGhostText',
  'richScreenReaderContent',
  'dompurify',
]

/** Inline styles are allowed, because Monaco creates style elements and attributes. */
const contentSecurityPolicy = (scripts: string): string =>
  [
    "default-src 'none'",
    `script-src 'self'${scripts}`,
    "style-src 'self' 'unsafe-inline'",
    "img-src 'self' data:",
    "font-src 'self'",
    "connect-src 'self'",
    "worker-src 'self'",
    "manifest-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
    "require-trusted-types-for 'script'",
    `trusted-types ${policies.join(' ')}`,
  ].join('; ')

/**
 * Hashes of the page's inline scripts. The policy blocks all other inline scripts. A browser converts CRLF to
 * LF before it computes a hash.
 */
const hashes = (html: string): string =>
  [...html.replaceAll('\r\n', '\n').matchAll(/<script>([\s\S]*?)<\/script>/g)]
    .map(([, script = '']) => ` 'sha256-${createHash('sha256').update(script).digest('base64')}'`)
    .join('')

/** Adds the policy to the built page. The dev server has none, because it injects inline scripts. */
const csp: Plugin = {
  name: 'content-security-policy',
  apply: 'build',
  transformIndexHtml: {
    order: 'post',
    handler: (html) =>
      html.replace(
        '<meta charset="utf-8" />',
        `<meta charset="utf-8" />\n    <meta http-equiv="Content-Security-Policy" content="${contentSecurityPolicy(hashes(html))}" />`,
      ),
  },
}

/** Vite's page for the time of the first bundling names no icon, so browsers ask for the default one. */
const defaultIcon: Plugin = {
  name: 'default-icon',
  configureServer({ middlewares }) {
    middlewares.use('/favicon.ico', (_request, response) => response.writeHead(204).end())
  },
}

export default defineConfig({
  // Relative URLs, so that the site works under any path, such as the repository's name on GitHub Pages.
  base: './',
  plugins: [
    withoutExamples(),
    react({ jsxImportSource: '#jsx' }),
    prerender(),
    preloadFirst(),
    lateScripts,
    listLateChunks,
    csp,
    defaultIcon,
    notices(['app', 'core', 'editor', 'i18n', 'import', 'operate', 'ui', 'wizard']),
    teamSchema,
    serviceWorker(),
  ],
  build: {
    target: 'es2022',
    manifest: true,
    modulePreload: { polyfill: false },
    chunkSizeWarningLimit: 4000,
    // The code for the first paint is one chunk, to save round trips on slow connections.
    // The entry module is not part of it, because Vite omits an entry from the manifest if it only contains
    // an import.
    rolldownOptions: {
      output: {
        // The first load lists the names of many files, and hashes do not compress.
        chunkFileNames: 'assets/[name]-[hash:7].js',
        assetFileNames: 'assets/[name]-[hash:7][extname]',
        postBanner: compileHint,
        codeSplitting: {
          groups: [
            {
              name: 'page',
              priority: 4,
              tags: ['$initial'],
              test: (id) => !/(index\.html|main\.tsx)$/.test(id),
            },
            { name: 'react-dom', priority: 3, test: /\/node_modules\/(react-dom|scheduler)\// },
            ...lateGroups,
          ],
        },
      },
    },
  },
  worker: { format: 'es' },
})
