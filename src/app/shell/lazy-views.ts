import { loadDiagnosisTranslations } from '../../i18n/languages.ts'
import { createLazyComponent } from '../base/loading/lazy-component.tsx'

// The views of the page whose code is loaded on demand. A view's ID is the part of its URL after the `#`.

export const LazyClusters = createLazyComponent(() => import('../clusters/Clusters.tsx'))
export const LazyFindings = createLazyComponent(() => import('../findings/Findings.tsx'))
export const LazyInstall = createLazyComponent(() => import('../install/Install.tsx'))
export const LazySettings = createLazyComponent(() => import('../settings/SettingsView.tsx'))
export const LazyChanges = createLazyComponent(() => import('../changes/Changes.tsx'))
export const LazyRunbook = createLazyComponent(() => import('../runbook/RunbookPage.tsx'))
export const LazyOpenExisting = createLazyComponent(() => import('../open/OpenExisting.tsx'))
export const LazySharedSummary = createLazyComponent(() => import('../share/summary/SharedSummary.tsx'))
export const LazyWhatIf = createLazyComponent(() => import('../diagram/WhatIf.tsx'))

export const LazyTroubleshoot = createLazyComponent(async () => {
  // If the translations fail to load, a diagnosis is in English.
  const translationsPromise = loadDiagnosisTranslations().catch(() => {})
  const module = await import('../troubleshoot/Troubleshoot.tsx')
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
