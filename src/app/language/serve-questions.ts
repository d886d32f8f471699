import { loadKnownSettingsTree, loadLifetimeLookup, type Catalog } from '../../core/index.ts'
import {
  listCompletions,
  findHover,
  findValuesTextProblems,
  type EditorChartData,
  type Completion,
  type Hover,
  type TextProblem,
} from '../../core/checks/language/index.ts'
import type { LanguageId } from '../../i18n/index.ts'
import { loadLanguageInWorker } from '../../i18n/languages.ts'
import { findYamlHelpText } from '../../wizard/help/index.ts'
import { yieldToEventLoop } from '../base/loading/scheduling.ts'

// The logic of the worker that supports the values editor, and the messages that it exchanges with the page.
// The page sends queries for the completions, hover help or problems of a text, and the worker answers them.

/** Offsets count UTF-16 code units. */
export type EditorQuery =
  | { readonly kind: 'complete'; readonly text: string; readonly offset: number }
  | { readonly kind: 'hover'; readonly text: string; readonly offset: number }
  | { readonly kind: 'problems'; readonly text: string }

/** An answer has the kind of its query, or is `failed` if it could not be computed. */
export type EditorAnswer =
  | { readonly kind: 'complete'; readonly result: readonly Completion[] }
  | { readonly kind: 'hover'; readonly result: Hover | null }
  | { readonly kind: 'problems'; readonly result: readonly TextProblem[] }
  | { readonly kind: 'failed' }

/** `configure` sets the chart version and the user's language, such as German, for all later queries. */
export type MessageToEditorWorker =
  | { readonly kind: 'configure'; readonly catalog: Catalog; readonly language: LanguageId }
  | { readonly kind: 'ask'; readonly id: number; readonly question: EditorQuery }
  | { readonly kind: 'cancel'; readonly id: number }

export interface MessageFromEditorWorker {
  /** The ID of the query that is answered. */
  readonly id: number
  readonly answer: EditorAnswer
}

/**
 * Returns the function that handles the messages from the page. If `loadData` fails, every query is answered
 * with `failed` until the next `configure`.
 */
export function createEditorMessageHandler(
  loadData: (catalog: Catalog, userLanguageId: LanguageId) => Promise<EditorChartData>,
  postToPage: (message: MessageFromEditorWorker) => void,
): (message: MessageToEditorWorker) => Promise<void> {
  const pendingQueryIds = new Set<number>()
  let editorDataPromise: Promise<EditorChartData | null> = Promise.resolve(null)

  async function answerUnlessCancelled(id: number, query: EditorQuery): Promise<void> {
    pendingQueryIds.add(id)
    const editorData = await editorDataPromise
    // Let a `cancel` message that is already on its way arrive first.
    await yieldToEventLoop()
    const wasCancelled = !pendingQueryIds.has(id)
    if (wasCancelled) return
    pendingQueryIds.delete(id)
    try {
      postToPage({ id, answer: editorData ? computeAnswer(query, editorData) : { kind: 'failed' } })
    } catch (error) {
      // The page must get an answer even after an internal error. Rethrowing shows the error in the console.
      postToPage({ id, answer: { kind: 'failed' } })
      throw error
    }
  }

  return async (message) => {
    switch (message.kind) {
      case 'configure':
        editorDataPromise = loadData(message.catalog, message.language).catch(() => null)
        return
      case 'cancel':
        pendingQueryIds.delete(message.id)
        return
      case 'ask':
        await answerUnlessCancelled(message.id, message.question)
    }
  }
}

/**
 * Loads everything that is needed to answer queries about a chart version. Rejects if a part cannot be
 * loaded.
 */
export async function loadEditorData(catalog: Catalog, userLanguageId: LanguageId): Promise<EditorChartData> {
  const [findLifetime, knownSettings] = await Promise.all([
    // A lifetime says in which chart versions a setting exists.
    loadLifetimeLookup(),
    loadKnownSettingsTree(),
    // This only activates the translations, so it has no result.
    loadLanguageInWorker(userLanguageId),
  ])
  return { catalog, findLifetime, knownSettings, findHelpText: findYamlHelpText }
}

function computeAnswer(query: EditorQuery, editorData: EditorChartData): EditorAnswer {
  const { kind, text } = query
  if (kind === 'complete') return { kind, result: listCompletions(text, query.offset, editorData) }
  if (kind === 'hover') return { kind, result: findHover(text, query.offset, editorData) }
  return { kind, result: findValuesTextProblems(text, editorData) }
}
