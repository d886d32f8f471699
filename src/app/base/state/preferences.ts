import { create } from 'zustand'
import type { LanguageId } from '../../../i18n/index.ts'
import { loadFirstPaintTranslations, languages } from '../../../i18n/languages.ts'
import { readLocalStorage, writeLocalStorage } from './storage.ts'

// Loads and saves the user's language and colour theme.

const languageStorageKey = 'vcluster-wizard.language'

/** Finds the supported language for a tag, ignoring its region: `de-AT` gives `de`. */
function parseLanguageId(languageTag: string | null): LanguageId | undefined {
  const tagWithoutRegion = languageTag?.toLowerCase().split('-')[0]
  return languages.find(({ id }) => id === tagWithoutRegion)?.id
}

/** The language selected by the user, otherwise the first supported browser language, otherwise English. */
function findPreferredLanguage(): LanguageId {
  return (
    parseLanguageId(readLocalStorage(languageStorageKey)) ??
    navigator.languages.map(parseLanguageId).find((id) => id !== undefined) ??
    'en'
  )
}

/**
 * Loads the user's language. It waits only for the texts of the first paint; the other texts follow in the
 * background. Falls back to English if the translations cannot be loaded.
 */
export async function loadPreferredLanguage(): Promise<void> {
  const id = findPreferredLanguage()
  try {
    await loadFirstPaintTranslations(id)
    document.documentElement.lang = id
  } catch (error) {
    // Log the error and continue in English.
    // oxlint-disable-next-line no-console
    console.error(error)
  }
}

/** Saves the language for the next page load. False if the browser does not allow it. */
export const trySaveLanguage = (id: LanguageId): boolean =>
  writeLocalStorage(languageStorageKey, id) === 'saved'

type Theme = 'system' | 'light' | 'dark'

const themeStorageKey = 'vcluster-wizard.theme'
const querySystemDark = (): MediaQueryList => window.matchMedia('(prefers-color-scheme: dark)')

function readStoredTheme(): Theme {
  const value = readLocalStorage(themeStorageKey)
  return value === 'light' || value === 'dark' ? value : 'system'
}

const useThemeStore = create<{ readonly selectedTheme: Theme; readonly isSystemDark: boolean }>()(() => ({
  selectedTheme: 'system',
  isSystemDark: false,
}))

function applyTheme(selectedTheme: Theme): void {
  if (selectedTheme === 'system') delete document.documentElement.dataset['theme']
  else document.documentElement.dataset['theme'] = selectedTheme
  useThemeStore.setState({ selectedTheme, isSystemDark: querySystemDark().matches })
}

/** Applies the saved theme before the first paint and follows the system theme. */
export function initialiseTheme(): void {
  querySystemDark().addEventListener('change', () => applyTheme(useThemeStore.getState().selectedTheme))
  applyTheme(readStoredTheme())
}

/** Selects a theme and saves it if the browser allows it. */
export function setTheme(theme: Theme): void {
  writeLocalStorage(themeStorageKey, theme)
  applyTheme(theme)
}

export const useSelectedTheme = (): Theme => useThemeStore((state) => state.selectedTheme)

/** Returns the selected theme, with `system` resolved to light or dark. */
export function useEffectiveTheme(): 'light' | 'dark' {
  return useThemeStore(({ selectedTheme, isSystemDark }) => {
    if (selectedTheme !== 'system') return selectedTheme
    return isSystemDark ? 'dark' : 'light'
  })
}
