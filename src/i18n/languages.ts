import { addTranslations, getLanguageId, setLanguage, type LanguageId, type Translations } from './index.ts'

// Lists the languages of the page and loads their translations on demand.

/** Each language is named in that language. */
export const languages: readonly { readonly id: LanguageId; readonly name: string }[] = [
  { id: 'en', name: 'English' },
  { id: 'de', name: 'Deutsch' },
]

/**
 * Translations come in three bundles: for the page itself, for messages about a configuration, and for the
 * diagnosis of errors.
 */
interface TranslationBundles {
  readonly page: Translations
  readonly rest: () => Promise<Translations>
  readonly diagnosis: () => Promise<Translations>
}

const loadNothing = (): Promise<Translations> => Promise.resolve({})

/** English needs no translations, because messages are written in it. */
const loaders: Readonly<Record<LanguageId, () => Promise<TranslationBundles>>> = {
  en: () => Promise.resolve({ page: {}, rest: loadNothing, diagnosis: loadNothing }),
  de: () => import('./de/index.ts'),
}

let remainingMessagesLoaded: Promise<void> = Promise.resolve()

/**
 * Switches to a language once the messages for the first screen are loaded; the rest follows. Call it before
 * the first message.
 */
export async function loadInitialMessages(id: LanguageId): Promise<void> {
  const { page, rest } = await loaders[id]()
  setLanguage({ id, translations: page })
  remainingMessagesLoaded = rest().then((remainingMessages) =>
    setLanguage({ id, translations: { ...page, ...remainingMessages } }),
  )
}

/** Resolves when the remaining messages of the language are loaded; rejects if they cannot be loaded. */
export const waitForLocale = (): Promise<void> => remainingMessagesLoaded

/** Loads the translations of a diagnosis, before its first message. */
export async function loadDiagnosisMessages(): Promise<void> {
  await remainingMessagesLoaded
  const { diagnosis } = await loaders[getLanguageId()]()
  addTranslations(await diagnosis())
}

/** Switches to a language and waits for all of its messages. For workers. */
export const loadLocale = (id: LanguageId): Promise<void> => loadInitialMessages(id).then(waitForLocale)
