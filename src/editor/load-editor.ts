import { getLanguageId, type LanguageId } from '../i18n/index.ts'

/** Translations of Monaco's own texts, such as menus and the find widget. English is built in. */
const translations: Partial<Record<LanguageId, () => Promise<unknown>>> = {
  de: () => import('monaco-editor/nls/lang/de'),
}

/**
 * Loads a component that uses Monaco. The translations must be loaded first, because Monaco reads them while
 * it loads.
 */
export async function loadEditor<T>(load: () => Promise<T>): Promise<T> {
  await translations[getLanguageId()]?.()
  return load()
}
