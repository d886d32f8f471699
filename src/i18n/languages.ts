import { addTranslations, getLanguageId, setLanguage, type LanguageId, type Translations } from './index.ts'

// Lists the languages of the page and loads their translations on demand.

/** Each language is named in that language. */
export const languages: readonly { readonly id: LanguageId; readonly name: string }[] = [
  { id: 'en', name: 'English' },
  { id: 'de', name: 'Deutsch' },
]

/**
 * The translations of a language come in three bundles, so that the first paint does not wait for all of
 * them.
 */
interface TranslationBundles {
  /** The frame of the page, the steps and the form. */
  readonly firstPaintBundle: Translations
  /** Loads everything else but the diagnosis, such as the texts of rules and help. */
  readonly loadRemainingBundle: () => Promise<Translations>
  readonly loadDiagnosisBundle: () => Promise<Translations>
}

const loadEmptyBundle = (): Promise<Translations> => Promise.resolve({})

/** English needs no translations, because the texts in the code are written in it. */
const englishBundles: TranslationBundles = {
  firstPaintBundle: {},
  loadRemainingBundle: loadEmptyBundle,
  loadDiagnosisBundle: loadEmptyBundle,
}

const bundleLoadersByLanguage: Readonly<Record<LanguageId, () => Promise<TranslationBundles>>> = {
  en: () => Promise.resolve(englishBundles),
  de: () => import('./de/index.ts'),
}

let remainingBundlePromise: Promise<void> = Promise.resolve()

/**
 * Switches to a language as soon as the translations for the first paint are loaded, and loads the remaining
 * ones in the background. Call it before any text is translated.
 */
export async function loadFirstPaintTranslations(id: LanguageId): Promise<void> {
  const { firstPaintBundle, loadRemainingBundle } = await bundleLoadersByLanguage[id]()
  setLanguage({ id, translations: firstPaintBundle })
  remainingBundlePromise = loadRemainingBundle().then((remainingBundle) =>
    setLanguage({ id, translations: { ...firstPaintBundle, ...remainingBundle } }),
  )
}

/**
 * Resolves when the remaining translations of the language are loaded, and rejects if they cannot be loaded.
 */
export const waitForRemainingTranslations = (): Promise<void> => remainingBundlePromise

/** Adds the translations for the diagnosis of errors. Call it before a diagnosis is made. */
export async function loadDiagnosisTranslations(): Promise<void> {
  await remainingBundlePromise
  const { loadDiagnosisBundle } = await bundleLoadersByLanguage[getLanguageId()]()
  addTranslations(await loadDiagnosisBundle())
}

/**
 * Switches to a language and waits for all translations but those of the diagnosis. Workers use this, as they
 * paint nothing.
 */
export const loadLanguageInWorker = (id: LanguageId): Promise<void> =>
  loadFirstPaintTranslations(id).then(waitForRemainingTranslations)
