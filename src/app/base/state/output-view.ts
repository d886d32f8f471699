import { useSyncExternalStore, useState } from 'react'
import { create } from 'zustand'

// The state of the output pane beside the form: its selected tab, its width, and whether the screen is too
// narrow for both. It also holds the requested chapter of the runbook.

interface OutputSelection {
  readonly tab: string
  /** The chapter of the runbook to show next. */
  readonly chapter: string | null
}

const useOutputSelection = create<OutputSelection>()(() => ({ tab: 'values', chapter: null }))

/** Tabs that earlier versions of the wizard had. Their content is now on the Install step. */
const retiredTabs = ['install', 'export', 'upgrade']

/**
 * Selects an output tab. A link from another version of the wizard may name a tab that is now a page of its
 * own, which the URL's hash opens.
 */
export function openOutputTab(tab: string): void {
  if (tab === 'runbook') location.hash = 'runbook'
  else if (retiredTabs.includes(tab)) location.hash = 'install'
  else useOutputSelection.setState({ tab })
}

/** Opens the runbook at a chapter. If it lacks that one, it opens at a related chapter or at the top. */
export function openRunbookChapter(chapter: string): void {
  useOutputSelection.setState({ chapter })
  location.hash = 'runbook'
}

/** The requested chapter; null once it was shown. */
export const useRequestedChapter = (): string | null => useOutputSelection((state) => state.chapter)
export const clearRequestedChapter = (): void => useOutputSelection.setState({ chapter: null })

export const getOutputTab = (): string => useOutputSelection.getState().tab

/** Calls back when another tab is selected or the requested chapter changes. */
export const subscribeToOutputSelection = (listener: () => void): (() => void) =>
  useOutputSelection.subscribe(listener)

/** Id of the selected tab. */
export const useOutputTab = (): string => useOutputSelection((state) => state.tab)

let narrowScreenQuery: MediaQueryList | undefined

/**
 * A narrow screen shows either the form or the output, and has no code editor. The style sheets use the same
 * width.
 */
const getNarrowScreenQuery = (): MediaQueryList =>
  (narrowScreenQuery ??= window.matchMedia('(max-width: 900px)'))

export const isNarrowScreen = (): boolean => getNarrowScreenQuery().matches

function subscribeToWidth(listener: () => void): () => void {
  const query = getNarrowScreenQuery()
  query.addEventListener('change', listener)
  return () => query.removeEventListener('change', listener)
}

/**
 * Whether the screen is narrow, updated when it changes. The first render assumes a wide screen, so a phone
 * renders twice. A caller that does not need the result yet avoids this with `isEnabled: false`, which always
 * gives false.
 */
export function useIsNarrowScreen({ isEnabled = true } = {}): boolean {
  return useSyncExternalStore(
    subscribeToWidth,
    () => isEnabled && isNarrowScreen(),
    // The prerendered page assumes a wide screen.
    () => false,
  )
}

/** Whether the output pane is beside the form or maximised, and how wide it is. */
export interface OutputPaneLayout {
  readonly mode: 'side' | 'maximised'
  /** In percent of the window width. */
  readonly widthPercent: number
  readonly gridStyle: React.CSSProperties
  readonly setWidthPercent: (percent: number) => void
  readonly toggleMaximised: () => void
}

/** Limits of the splitter, in percent of the window width. */
export const outputWidthLimits = { minPercent: 25, maxPercent: 65 }

const defaultWidthPercent = 39.7

/** The layout is not part of the configuration, and is reset when the page closes. */
export function useOutputPaneLayout(): OutputPaneLayout {
  const [widthPercent, setWidthPercent] = useState(defaultWidthPercent)
  const [mode, setMode] = useState<OutputPaneLayout['mode']>('side')
  return {
    mode,
    widthPercent,
    gridStyle: { '--output-size': `${widthPercent}%` } as React.CSSProperties,
    setWidthPercent: (newPercent) => setWidthPercent(Math.round(newPercent)),
    toggleMaximised: () => setMode(mode === 'side' ? 'maximised' : 'side'),
  }
}
