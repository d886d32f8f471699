import { loadDiagnosisTranslations } from '../../i18n/languages.ts'
import { createLazyComponent } from '../base/loading/lazy-component.tsx'

// The views of the page whose code is loaded on demand. A view's ID is the part of its URL after the `#`.

export const loadScreenImports = async () => (await import('./screen-imports.ts')).screenImports

export const LazyClusters = createLazyComponent(async () => (await loadScreenImports()).clusters())
export const LazyFindings = createLazyComponent(async () => (await loadScreenImports()).findings())
export const LazyInstall = createLazyComponent(async () => (await loadScreenImports()).install())
export const LazySettings = createLazyComponent(async () => (await loadScreenImports()).settingsView())
export const LazyChanges = createLazyComponent(async () => (await loadScreenImports()).changes())
export const LazyRunbook = createLazyComponent(async () => (await loadScreenImports()).runbookPage())
export const LazyOpenExisting = createLazyComponent(async () => (await loadScreenImports()).openExisting())
export const LazySharedSummary = createLazyComponent(async () => (await loadScreenImports()).sharedSummary())
export const LazyWhatIf = createLazyComponent(async () => (await loadScreenImports()).whatIf())

export const LazyTroubleshoot = createLazyComponent(async () => {
  // If the translations fail to load, a diagnosis is in English.
  const translationsPromise = loadDiagnosisTranslations().catch(() => {})
  const module = await (await loadScreenImports()).troubleshoot()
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
