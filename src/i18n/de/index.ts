import type { Translations } from '../index.ts'
import { firstPaintInflectedTranslations, remainingInflectedTranslations } from './functions.ts'
import firstPaintTexts from './page.json'

// The German translations, in three bundles that are loaded at different times. Fixed texts are in JSON
// files, and those whose wording depends on a number or another argument are functions.

/** German for the first paint: the page's frame, the steps and the form. */
export const firstPaintBundle: Translations = { ...firstPaintTexts, ...firstPaintInflectedTranslations }

/** German that is loaded after the first paint: rules, help, the runbook, notes of import and upgrade. */
export async function loadRemainingBundle(): Promise<Translations> {
  const { default: texts } = await import('./rest.json')
  return { ...texts, ...remainingInflectedTranslations }
}

/** German for a diagnosis. It is loaded on demand, because few readers need it. */
export async function loadDiagnosisBundle(): Promise<Translations> {
  const { default: texts } = await import('./diagnose.json')
  return texts
}
