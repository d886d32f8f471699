import { yieldToEventLoop } from './scheduling.ts'

// Loads the rest of the page's code after the first paint, so that the page appears quickly. All script
// chunks are downloaded at once. Those of the form are evaluated first, then those of the rules and
// templates.

let resolveFirstPaint = (): void => {}
const whenFirstPainted = new Promise<void>((resolve) => {
  resolveFirstPaint = resolve
})
const whenFormLoaded = whenFirstPainted
  .then(downloadChunks)
  .then(() => importSequentially(listChunkUrls('form')))
const whenRulesLoaded = whenFormLoaded.then(() => importSequentially(listChunkUrls('rules')))

/**
 * Starts the loading. Call it once the first page is in the document, which the browser paints in the next
 * frame.
 */
export function reportFirstPaint(): void {
  requestAnimationFrame(() => setTimeout(resolveFirstPaint, 0))
}

/**
 * Resolves once the page is painted and the code of the form is loaded. Each caller continues in a separate
 * task.
 */
export const waitForFormChunks = (): Promise<void> => whenFormLoaded.then(yieldToEventLoop)

/** Like `waitForFormChunks`, for code that imports rules or templates. */
export const waitForRuleChunks = (): Promise<void> => whenRulesLoaded.then(yieldToEventLoop)

/** Returns the files that the build (`scripts/build/late-chunks.ts`) has listed in a `<meta>` element. */
function listChunkUrls(part: 'form' | 'rules'): readonly string[] {
  const metaElement = document.querySelector<HTMLMetaElement>(`meta[name=${part}-chunks]`)
  return metaElement?.content.split(' ') ?? []
}

/** Makes the browser download the chunks without evaluating them. */
function downloadChunks(): void {
  for (const href of [...listChunkUrls('form'), ...listChunkUrls('rules')]) {
    const link = Object.assign(document.createElement('link'), { rel: 'modulepreload', href })
    document.head.append(link)
  }
}

/**
 * Imports the chunks one by one, so that each is evaluated in a short task. Importing a chunk before its
 * dependencies would evaluate all of them in one long task. A failure is ignored here, and reported by the
 * code that needs that chunk.
 */
async function importSequentially(chunkUrls: readonly string[]): Promise<void> {
  for (const chunkUrl of chunkUrls) {
    const absoluteUrl = new URL(chunkUrl, location.href).href
    await import(/* @vite-ignore */ absoluteUrl).then(yieldToEventLoop, () => {})
  }
}
