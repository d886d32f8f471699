import { getLanguageId, type LanguageId } from '../i18n/index.ts'

// Loads the components that use the Monaco editor, in the language of the page.

/** Translations of Monaco's own texts, such as menus and the find widget. English is built in. */
const monacoTranslationLoaders: Partial<Record<LanguageId, () => Promise<unknown>>> = {
  de: () => import('monaco-editor/nls/lang/de'),
}

/**
 * Loads a component that uses Monaco. The translations must be loaded first, because Monaco reads them while
 * it loads.
 */
export async function loadEditor<T>(importComponent: () => Promise<T>): Promise<T> {
  const loadMonacoTranslations = monacoTranslationLoaders[getLanguageId()]
  await loadMonacoTranslations?.()
  return importComponent()
}
