import { loadKnownSettingsTree, loadLifetimeLookup, type Catalog } from '../../core/index.ts'
import {
  listCompletions,
  findHover,
  findValuesTextProblems,
  type LanguageData,
  type Completion,
  type Hover,
  type TextProblem,
} from '../../core/checks/language/index.ts'
import type { LanguageId } from '../../i18n/index.ts'
import { loadLocale } from '../../i18n/languages.ts'
import { findHelpText } from '../../wizard/help/index.ts'
import { yieldToEventLoop } from '../base/loading/scheduling.ts'

// The logic of the language worker, and the messages that it exchanges with the page. A "question" asks for
// the completions, hover help or problems of a values text. `LanguageData` is what the answers need to know
// about the chart, whereas `LanguageId` is the user's language, such as German.

function answerQuestion(question: LanguageQuestion, language: LanguageData): LanguageAnswer {
  const { kind, text } = question
  if (kind === 'complete') return { kind, found: listCompletions(text, question.offset, language) }
  if (kind === 'hover') return { kind, found: findHover(text, question.offset, language) }
  return { kind, found: findValuesTextProblems(text, language) }
}

/** Loads everything needed to answer questions about a chart version. Rejects if a part cannot be loaded. */
export async function loadLanguage(catalog: Catalog, language: LanguageId): Promise<LanguageData> {
  // "Lifetimes" say in which chart versions each setting exists.
  const [lifetimes, settings] = await Promise.all([
    loadLifetimeLookup(),
    loadKnownSettingsTree(),
    loadLocale(language),
  ])
  return { catalog, lifetimes, settings, help: findHelpText }
}

/** A question about a values text. Offsets count UTF-16 code units. */
export type LanguageQuestion =
  | { readonly kind: 'complete'; readonly text: string; readonly offset: number }
  | { readonly kind: 'hover'; readonly text: string; readonly offset: number }
  | { readonly kind: 'problems'; readonly text: string }

/**
 * A request to the worker. `open` sets the chart version and language of all following questions; `drop`
 * cancels a question.
 */
export type LanguageRequest =
  | { readonly kind: 'open'; readonly catalog: Catalog; readonly language: LanguageId }
  | { readonly kind: 'ask'; readonly id: number; readonly question: LanguageQuestion }
  | { readonly kind: 'drop'; readonly id: number }

/** An answer of the worker; `failed` if required data could not be loaded. */
export type LanguageAnswer =
  | { readonly kind: 'complete'; readonly found: readonly Completion[] }
  | { readonly kind: 'hover'; readonly found: Hover | null }
  | { readonly kind: 'problems'; readonly found: readonly TextProblem[] }
  | { readonly kind: 'failed' }

export interface LanguageReply {
  readonly id: number
  readonly answer: LanguageAnswer
}

/**
 * Replies to questions, each in its own task so that a question cancelled in the meantime is skipped. `load`
 * provides the data for the answers; if it fails, all questions are answered with `failed` until the next
 * `open`.
 */
export function serveQuestions(
  load: (catalog: Catalog, language: LanguageId) => Promise<LanguageData>,
  reply: (reply: LanguageReply) => void,
): (request: LanguageRequest) => Promise<void> {
  const pendingIds = new Set<number>()
  let languagePromise: Promise<LanguageData | null> = Promise.resolve(null)
  return async (request) => {
    if (request.kind === 'open') {
      // Failures are reported with the answers.
      languagePromise = load(request.catalog, request.language).catch(() => null)
      return
    }
    if (request.kind === 'drop') {
      pendingIds.delete(request.id)
      return
    }
    const { id, question } = request
    pendingIds.add(id)
    const loadedLanguage = await languagePromise
    await yieldToEventLoop()
    const wasCancelled = !pendingIds.has(id)
    if (wasCancelled) return
    pendingIds.delete(id)
    try {
      reply({ id, answer: loadedLanguage ? answerQuestion(question, loadedLanguage) : { kind: 'failed' } })
    } catch (error) {
      // An internal error: log it to the console, but still answer the question.
      reply({ id, answer: { kind: 'failed' } })
      throw error
    }
  }
}
