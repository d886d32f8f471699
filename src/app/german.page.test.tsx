import { act, screen, waitFor, within } from '@testing-library/react'
import { beforeAll, expect, test, vi } from 'vitest'
import { defaultConfig } from '../core/index.ts'
import { loadDiagnosisBundle, firstPaintBundle, loadRemainingBundle } from '../i18n/de/index.ts'
import { waitForRemainingTranslations } from '../i18n/languages.ts'
import { openPage } from './page.fixture.tsx'
import { loadPreferredLanguage } from './base/state/preferences.ts'

beforeAll(async () => {
  vi.spyOn(navigator, 'languages', 'get').mockReturnValue(['fr', 'de-AT', 'en'])
  await loadPreferredLanguage()
  await waitForRemainingTranslations()
})

/** Elements with user input, code or tool output, which are not translated. */
const technical = 'code, pre, kbd, option, textarea, script, style, [class*="mono"]'

/**
 * Finds English messages without placeholders that are visible or exposed to screen readers although they
 * have a German translation.
 */
async function leaks(): Promise<() => readonly string[]> {
  const translations = Object.entries({
    ...firstPaintBundle,
    ...(await loadRemainingBundle()),
    ...(await loadDiagnosisBundle()),
  })
  const english = new Set(
    translations
      .filter(([text, german]) => text !== german && !/\{\d\}/.test(text) && text.length > 2)
      .map(([text]) => text),
  )
  // Also a retention policy, which is shown as Kubernetes spells it.
  english.delete('Delete')
  expect(english.size).toBeGreaterThan(2000)
  return () => {
    const texts = [...document.body.querySelectorAll('*')]
      .filter((element) => !element.closest(technical))
      .flatMap((element) => [
        ...[...element.childNodes]
          .filter(({ nodeType }) => nodeType === Node.TEXT_NODE)
          .map(({ textContent }) => textContent),
        ...['aria-label', 'title', 'placeholder', 'alt'].map((name) => element.getAttribute(name)),
      ])
      .map((text) => text?.replace(/\s+/g, ' ').trim() ?? '')
    return [...new Set(texts)].filter((text) => english.has(text))
  }
}

/** Waits for lazily loaded parts. */
const whole = (): Promise<void> =>
  waitFor(() => expect(document.querySelectorAll('[aria-busy="true"]')).toHaveLength(0))

/** Only a guard against hanging: the test checks the whole page. */
const long = { timeout: 240_000 }

const views = [
  ['distro', 'Distro'],
  ['backing-store', 'Speicher-Backend'],
  ['high-availability', 'Hochverfügbarkeit'],
  ['scheduling', 'Scheduling'],
  ['persistence', 'Persistenz'],
  ['pods-and-image', 'Pods und Images'],
  ['install', 'Installation'],
  ['open', 'Vorhandenen virtuellen Cluster öffnen'],
  ['broken', 'Was ist kaputt?'],
  ['findings', 'Befunde'],
  ['settings', 'Alle Einstellungen'],
  ['what-if', 'Was, wenn etwas ausfällt?'],
] as const

test(
  'a browser that prefers German gets a German page: no step, fold or view says an English message',
  long,
  async () => {
    const found = await leaks()
    const isGerman = (place: string): void => expect([place, ...found()]).toEqual([place])
    const { user } = await openPage()
    expect(document.documentElement.lang).toBe('de')
    await user.click(screen.getByRole('radio', { name: /^Hochverfügbar/ }))
    await whole()
    isGerman('start')
    for (const [id, title] of views) {
      await act(async () => {
        location.hash = id
      })
      await screen.findByRole('heading', { level: 1, name: title })
      await whole()
      isGerman(id)
      // The tree of all settings has hundreds of rows with the same texts.
      if (id === 'settings') continue
      const folds = [...document.querySelectorAll<HTMLElement>('main button[aria-expanded="false"]')]
      for (const fold of folds) {
        await act(async () => fold.click())
        isGerman(`${id}, ${fold.textContent}`)
      }
    }
    for (const tab of ['values.yaml', /^Manifeste/]) {
      await user.click(screen.getByRole('tab', { name: tab }))
      await whole()
      isGerman(String(tab))
    }
  },
)

const finding = (): HTMLElement | null => document.querySelector('[data-finding="ha-sqlite-replicas"]')

test('shows findings, fixes and reasons in German', async () => {
  const overrides = { controlPlane: { statefulSet: { highAvailability: { replicas: 3 } } } }
  const { user, values } = await openPage({ at: 'findings', config: { ...defaultConfig, overrides } })
  const row = within(finding() ?? document.body)
  expect(finding()?.textContent).toContain('3 Replikate können sich keine SQLite-Datei teilen')
  row.getByText('SQLite erlaubt nur ein Replikat')
  expect(finding()?.textContent).toContain('eine Datei in einem Pod')
  await user.click(row.getByRole('button', { name: 'Hochverfügbar machen' }))
  await waitFor(() => expect(finding()).toBeNull())
  expect(values()).toContain('deploy:')
})
