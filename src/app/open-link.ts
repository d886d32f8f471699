import {
  chartTitle,
  type Config,
  decodeLink,
  defaultConfig,
  isPackageId,
  markMissing,
} from '../core/index.ts'
import { recogniseStart } from '../wizard/steps/start/recognise.ts'
import { loadAnyChart } from './base/loading/chart-version.ts'
import { isSameConfig } from './base/text/describe-config.ts'
import { recentDrafts } from './base/state/drafts.ts'
import { type Notice, notify } from './base/state/notices.ts'
import { messages } from './base/loading/offered-charts.ts'
import { openTab } from './base/state/output-view.ts'
import { setReceivedLink, untouchedLink } from './base/routing/received-link.ts'
import { currentEntry, type RoutePlace, replaceAddress, viewOfPlace } from './base/routing/route.ts'
import { start } from './base/state/dispatch.ts'
import { current } from './base/state/store.ts'
import { newConfig } from './base/state/support.ts'
import './base/loading/zod-config.ts'
import { beginDraft } from './drafts/keep-drafts.ts'

/** The config if its chart is available. Otherwise with a supported version, and a notice that asks for the chart. */
async function atHand(
  config: Config,
  notes: readonly string[],
): Promise<{ readonly config: Config; readonly notice: Notice | null }> {
  const notice: Notice | null = notes.length > 0 ? { tone: 'info', text: notes.join(' ') } : null
  if (!isPackageId(config.chart) || (await loadAnyChart(config.chart))) return { config, notice }
  const { chart } = newConfig
  const [, digest = ''] = config.chart.split('@')
  const text = messages.wanted(chartTitle(config.chart), digest, chart)
  return { config: { ...config, chart }, notice: { tone: 'error', text: [text, ...notes].join(' ') } }
}

/** The first view of a link: its step, unless the sender wrote something to read before. */
const firstView = (place: RoutePlace, note: string): string => (note === '' && viewOfPlace(place)) || 'shared'

/**
 * Shows the configuration of a link. The user's work stays in its draft, and undo returns to it. A link that cannot be opened is reported.
 * A separate module, so that the decoder is loaded only for links.
 */
export async function openLink(fragment: string): Promise<void> {
  const decoded = decodeLink(fragment, defaultConfig)
  if (!decoded.ok) {
    replaceAddress('', { view: '', tab: 'values' })
    notify({ tone: 'error', text: decoded.message })
    return
  }
  const { place, note = '', missing } = decoded
  const recognised = recogniseStart(decoded.config)
  const { config, notice } = await atHand(
    missing ? markMissing(recognised, missing) : recognised,
    decoded.notes,
  )
  const { past } = current()
  const own = current().config
  const isNew = isSameConfig(own, newConfig) || untouchedLink(own) !== null
  const { name, namespace } = config.release
  const yours = [...(isNew ? [] : [own]), ...recentDrafts().map((draft) => draft.config)].find(
    ({ release }) => release.name === name && release.namespace === namespace,
  )
  beginDraft()
  setReceivedLink({
    fragment,
    config,
    yours: yours ?? null,
    note,
    notice,
    isIncomplete: missing !== undefined,
  })
  await start(config, { past: isNew ? past : [...past, own], future: [] })
  const entry = currentEntry() ?? { view: firstView(place, note), tab: place.tab ?? 'values' }
  openTab(entry.tab)
  replaceAddress(fragment, entry)
}
