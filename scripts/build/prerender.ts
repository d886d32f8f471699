import { createServer, type Plugin, type ResolvedConfig } from 'vite'
import type { PrerenderedPage } from '../../src/app/prerender.tsx'
import { verdictGuard } from './verdict-guard.ts'

/**
 * Renders the page for a first visitor. Class names match those of the build, because both use the same
 * configuration.
 */
async function render({ root, configFile, base }: ResolvedConfig): Promise<PrerenderedPage> {
  const server = await createServer({
    root,
    configFile: configFile ?? false,
    base,
    appType: 'custom',
    logLevel: 'error',
    // A build must not replace the files of a running `npm start`.
    cacheDir: 'node_modules/.vite/prerender',
    server: { middlewareMode: true, hmr: false, ws: false, watch: null },
    optimizeDeps: { noDiscovery: true, include: [] },
  })
  try {
    const module = (await server.ssrLoadModule('/src/app/prerender.tsx')) as {
      prerender: () => Promise<PrerenderedPage>
    }
    return await module.prerender()
  } finally {
    await server.close()
  }
}

/** The first style sheet, and those of the parts that are prerendered although their scripts load later. */
function stylesFor(html: string, first: string, sheets: readonly string[]): string {
  const classes = [...html.matchAll(/ class="([^"]+)"/g)].flatMap(([, names = '']) => names.split(' '))
  const used = classes.map((name) => {
    const sheet = [first, ...sheets].find((styles) => styles.includes(`.${name}`))
    if (sheet === undefined) throw new Error(`The prerendered page has a class without styles: ${name}`)
    return sheet
  })
  return [...new Set([first, ...used])].join('')
}

/**
 * Inlines the first style sheet, which saves a round trip on slow connections. The disabled link remains,
 * because the loader of later chunks checks that these styles are present.
 */
function inlineStyles(html: string, styles: string): string {
  const link = /<link rel="stylesheet"([^>]*)>/
  if (!link.test(html)) throw new Error('The page has no style sheet')
  // The page is one folder above the style sheet.
  const moved = styles.replaceAll('url(./', 'url(./assets/')
  return html.replace(
    link,
    (_, rest: string) => `<style>${moved}</style>\n    <link rel="stylesheet" disabled${rest}>`,
  )
}

/**
 * Adds the first step to the page as static HTML, so that it can be read before any script is loaded. The
 * script then hydrates it.
 */
export function prerender(): Plugin {
  let config: ResolvedConfig
  return {
    name: 'prerender',
    apply: 'build',
    configResolved(resolved) {
      config = resolved
    },
    transformIndexHtml: {
      order: 'post',
      async handler(html, { bundle }) {
        const { html: page, embeddedData, resultsExpiryDate } = await render(config)
        const file = /<link rel="stylesheet"[^>]*href="[^"]*\/([\w-]+\.css)"/.exec(html)?.[1] ?? ''
        const sheets = Object.values(bundle ?? {})
          .filter((part) => part.type === 'asset')
          .filter(({ fileName }) => fileName.endsWith('.css'))
        const first = sheets.find(({ fileName }) => fileName.endsWith(`/${file}`))
        const styles = stylesFor(
          page,
          String(first?.source),
          sheets.map(({ source }) => String(source)),
        )
        // The first script decides whether this is a first visit.
        const guarded = html.replace('</script>', (end) => `${end}\n    ${verdictGuard(resultsExpiryDate)}`)
        return inlineStyles(guarded, styles).replace(
          '<div id="root">',
          () =>
            `<script type="application/json" id="${embeddedData.id}">${embeddedData.json}</script>\n    <div id="root" data-prerendered>${page}`,
        )
      },
    },
  }
}
