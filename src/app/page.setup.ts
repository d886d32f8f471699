import { cleanup, configure } from '@testing-library/react'
import type { EvaluatedModules } from 'vite/module-runner'
import { afterAll, vi } from 'vitest'
import { getLanguageId } from '../i18n/index.ts'
import '../testing/properties.setup.ts'

configure({
  // Only a guard against hanging: parts of the page are loaded on demand, even on slow machines.
  asyncUtilTimeout: 30_000,
  // Announcements repeat texts of the page after a delay, so a query would depend on the machine's speed.
  defaultIgnore: 'script, style, output[aria-live] > *',
  // By default, every unsuccessful look of a `findBy` prints the whole page.
  getElementError: (message) => new Error(message ?? ''),
})

/** Like `vi.resetModules`, but keeps the pure core, which takes seconds to load and to become fast. */
function resetPageModules(): void {
  const worker = Reflect.get(globalThis, '__vitest_worker__') as { evaluatedModules: EvaluatedModules }
  for (const module of worker.evaluatedModules.idToModuleMap.values())
    if (/\/src\/(?:app|editor|ui|wizard)\//.test(module.id)) worker.evaluatedModules.invalidateModule(module)
}

// Test files share one window. Leave it as a browser does when it closes a page.
const timers = vi.spyOn(globalThis, 'setTimeout')
afterAll(async () => {
  cleanup()
  await vi.dynamicImportSettled()
  for (const { value } of timers.mock.results) clearTimeout(value)
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
  localStorage.clear()
  sessionStorage.clear()
  if (getLanguageId() === 'en') resetPageModules()
  else vi.resetModules()
})

// Monaco needs a real browser. Without it, the page shows plain text, as on phones.
vi.mock('../editor/load-editor.ts', () => ({ loadEditor: () => new Promise<never>(() => {}) }))

// Since version 25, Node has its own Web Storage, which needs a file and hides that of happy-dom.
for (const name of ['localStorage', 'sessionStorage'])
  Object.defineProperty(globalThis, name, { configurable: true, writable: true, value: new Storage() })

// happy-dom has no Web Locks, which determine the owner of a draft.
Object.defineProperty(navigator, 'locks', {
  configurable: true,
  value: {
    request: (_name: string, _options: unknown, held: (lock: object) => unknown) => Promise.resolve(held({})),
  },
})

// There is no server, so requests for files of the site fail.
globalThis.fetch = () => Promise.resolve(new Response(null, { status: 404 }))
