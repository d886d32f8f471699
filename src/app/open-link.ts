import { formatChartTitle, decodeLink, defaultConfig, isPackageId, markMissing } from '../core/index.ts'
import { recogniseStart } from '../wizard/steps/start/recognise.ts'
import { loadAnyChart } from './base/loading/chart-version.ts'
import { isSameConfig } from './base/text/describe-config.ts'
import { listRecentDrafts } from './base/state/drafts.ts'
import { type Notice, notify } from './base/state/notices.ts'
import { messages } from './base/loading/offered-charts.ts'
import { openOutputTab } from './base/state/output-view.ts'
import { setReceivedLink, findUneditedLink } from './base/routing/received-link.ts'
import { readHistoryEntry, type RoutePlace, replaceAddress, resolveLinkView } from './base/routing/route.ts'
import { initialiseState } from './base/state/dispatch.ts'
import { getWizardState } from './base/state/store.ts'
import './base/loading/zod-config.ts'
import { beginDraft } from './drafts/keep-drafts.ts'
import type { Config } from '../core/config.ts'
import { initialConfig } from './base/state/initial-config.ts'

// Opens a share link, which is a URL whose fragment contains an encoded configuration.

/**
 * Returns the config unchanged if its chart is available. Otherwise switches it to a supported version, and
 * adds a notice that asks for the chart.
 */
async function ensureChartAvailable(
  config: Config,
  notes: readonly string[],
): Promise<{ readonly config: Config; readonly notice: Notice | null }> {
  const notice: Notice | null = notes.length > 0 ? { tone: 'info', text: notes.join(' ') } : null
  if (!isPackageId(config.chart) || (await loadAnyChart(config.chart))) return { config, notice }
  const { chart } = initialConfig
  // The ID of a chart package ends in `@` and its digest.
  const [, digest = ''] = config.chart.split('@')
  const text = messages.wanted(formatChartTitle(config.chart), digest, chart)
  return { config: { ...config, chart }, notice: { tone: 'error', text: [text, ...notes].join(' ') } }
}

/**
 * A link opens at its step. Without one, or if the sender added a note to read first, it opens the summary.
 */
function chooseFirstView(place: RoutePlace, note: string): string {
  const linkedView = note === '' ? resolveLinkView(place) : null
  return linkedView ?? 'shared'
}

/**
 * Shows the configuration of a link. The user's work stays in its draft, and undo returns to it. A link that
 * cannot be opened is reported. A separate module, so that the decoder is loaded only for links.
 */
export async function openLink(fragment: string): Promise<void> {
  const decoded = decodeLink(fragment, defaultConfig)
  if (!decoded.ok) {
    replaceAddress('', { view: '', tab: 'values' })
    notify({ tone: 'error', text: decoded.message })
    return
  }
  // `place` is the step and tab that the link names; `missing` describes the values that it left out.
  const { place, senderNote = '', missingContent } = decoded
  const linkConfig = recogniseStart(decoded.config)
  const { config, notice } = await ensureChartAvailable(
    missingContent ? markMissing(linkConfig, missingContent) : linkConfig,
    decoded.warnings,
  )
  // Find the user's own work on the same release, so that the link can be compared with it.
  const { undoStack } = getWizardState()
  const userConfig = getWizardState().config
  const hasNoUserWork = isSameConfig(userConfig, initialConfig) || findUneditedLink(userConfig) !== null
  const { name, namespace } = config.release
  const sameReleaseConfig = [
    ...(hasNoUserWork ? [] : [userConfig]),
    ...listRecentDrafts().map((draft) => draft.config),
  ].find(({ release }) => release.name === name && release.namespace === namespace)
  // Show the link. `past` and `future` are the undo and redo history.
  beginDraft()
  setReceivedLink({
    fragment,
    config,
    yours: sameReleaseConfig ?? null,
    note: senderNote,
    notice,
    isIncomplete: missingContent !== undefined,
  })
  await initialiseState(config, {
    undoStack: hasNoUserWork ? undoStack : [...undoStack, userConfig],
    redoStack: [],
  })
  const entry = readHistoryEntry() ?? { view: chooseFirstView(place, senderNote), tab: place.tab ?? 'values' }
  openOutputTab(entry.tab)
  replaceAddress(fragment, entry)
}
