import { loadDiagnosisTranslations } from '../../i18n/languages.ts'
import { createLazyComponent } from '../base/loading/lazy-component.tsx'
import type { screenImports } from './screen-imports.ts'

// The views of the page whose code is loaded on demand. A view's ID is the part of its URL after the `#`.

type ScreenName = keyof typeof screenImports
type ScreenModule<Name extends ScreenName> = Awaited<ReturnType<(typeof screenImports)[Name]>>

/**
 * Loads a "screen", which is a view, a pane or a dialog. The table of all `import()` calls is loaded first.
 * That table is large, so it is not part of the first download.
 */
export async function importScreen<Name extends ScreenName>(name: Name): Promise<ScreenModule<Name>> {
  const table = await import('./screen-imports.ts')
  return (await table.screenImports[name]()) as ScreenModule<Name>
}

export const LazyClusters = createLazyComponent(() => importScreen('clusters'))
export const LazyFindings = createLazyComponent(() => importScreen('findings'))
export const LazyInstall = createLazyComponent(() => importScreen('install'))
export const LazySettings = createLazyComponent(() => importScreen('settingsView'))
export const LazyChanges = createLazyComponent(() => importScreen('changes'))
export const LazyRecovery = createLazyComponent(() => importScreen('recovery'))
export const LazyRunbook = createLazyComponent(() => importScreen('runbookPage'))
export const LazyOpenExisting = createLazyComponent(() => importScreen('openExisting'))
export const LazySharedSummary = createLazyComponent(() => importScreen('sharedSummary'))
export const LazyWhatIf = createLazyComponent(() => importScreen('whatIf'))

export const LazyTroubleshoot = createLazyComponent(async () => {
  // If the translations fail to load, a diagnosis is in English.
  const translationsPromise = loadDiagnosisTranslations().catch(() => {})
  const module = await importScreen('troubleshoot')
  await translationsPromise
  return module
})

/** The URL of Troubleshoot is `#broken`. */
export const troubleshootViewId = 'broken'

/** Clusters and Changes are not listed, because their IDs show different views, depending on the state. */
const preloadableViewsById = {
  [troubleshootViewId]: LazyTroubleshoot,
  findings: LazyFindings,
  install: LazyInstall,
  runbook: LazyRunbook,
  settings: LazySettings,
  open: LazyOpenExisting,
  shared: LazySharedSummary,
  'what-if': LazyWhatIf,
} as const

/** Preloads a view when its link is hovered or focused. If that fails, the view reports the error itself. */
export function preloadLinkedView({ target }: React.SyntheticEvent): void {
  const link = target instanceof Element ? target.closest('a[href^="#"]') : null
  const viewId = link?.getAttribute('href')?.slice('#'.length) ?? ''
  if (isPreloadable(viewId)) preloadableViewsById[viewId].preload().catch(() => {})
}

function isPreloadable(viewId: string): viewId is keyof typeof preloadableViewsById {
  return Object.hasOwn(preloadableViewsById, viewId)
}
