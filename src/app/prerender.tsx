import { StrictMode } from 'react'
import { renderToString } from 'react-dom/server'
import { fileText, loadCatalog } from '../core/index.ts'
import { computeFirstValues, firstStartId, giveFirstStart } from './base/loading/first-start.ts'
import { start } from './base/state/dispatch.ts'
import { newConfig } from './base/state/support.ts'
import { App } from './shell/App.tsx'

/** What the build adds to `index.html`. */
export interface PrerenderedPage {
  /** The first step, readable before any script loads. Hidden from visitors with a link, saved work, or their own theme or language. */
  readonly html: string
  /** The values that it shows, as data for the script that takes over. */
  readonly data: { readonly id: string; readonly json: string }
}

export async function prerender(): Promise<PrerenderedPage> {
  const values = await computeFirstValues(newConfig)
  const catalog = await loadCatalog(values.chart)
  if (!catalog) throw new Error(`Chart ${values.chart} is not offered`)
  const first = { values, file: fileText({ ...newConfig, ...values }, catalog, values.overrides) }
  await giveFirstStart(first)
  await start(newConfig)
  const json = JSON.stringify(first).replaceAll('<', String.raw`\u003c`)
  return {
    html: renderToString(
      <StrictMode>
        <App />
      </StrictMode>,
    ),
    data: { id: firstStartId, json },
  }
}
