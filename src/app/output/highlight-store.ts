import { create } from 'zustand'
import { type EditorHighlight, emptyEditorHighlight } from './editor-highlight.ts'

// Holds the lines that the values editor highlights. The store is outside React, because it must last while
// another output tab is selected.
//
// A highlight may have a `lineRequest`, which asks the editor to scroll to a line. The editor carries out the
// request when it is mounted, and whenever the request is a new object. There are two kinds of requests:
// - With a `scrollOnlyAlignment`, such as `middle`, the editor only scrolls.
// - Without one, the editor also takes the keyboard focus.

const useHighlightStore = create<EditorHighlight>()(() => emptyEditorHighlight)

/** The step or other view that was open when the current highlight was set. */
let viewIdOfHighlight: string | null = null

export function useCurrentHighlight(): EditorHighlight {
  return useHighlightStore()
}

export function getCurrentHighlight(): EditorHighlight {
  return useHighlightStore.getState()
}

export function setHighlightForView(highlight: EditorHighlight, viewId: string): void {
  viewIdOfHighlight = viewId
  useHighlightStore.setState(highlight)
}

export function wasHighlightSetForView(viewId: string): boolean {
  return viewId === viewIdOfHighlight
}

/**
 * Makes the editor scroll to the highlight. The editor could not do that while it was hidden behind another
 * tab, or behind the form on a phone.
 */
export function scrollToHighlightAgain(): void {
  const { lineRequest } = getCurrentHighlight()
  if (!lineRequest) return
  const renewedRequest = { ...lineRequest }
  useHighlightStore.setState({ lineRequest: renewedRequest })
}

/**
 * Turns the current request into one that only scrolls. Otherwise the editor would take the keyboard focus
 * when it is mounted again.
 */
export function preventFocusOnNextMount(): void {
  const { lineRequest } = getCurrentHighlight()
  if (!lineRequest) return
  const scrollOnlyAlignment = lineRequest.scrollOnlyAlignment ?? 'middle'
  useHighlightStore.setState({ lineRequest: { ...lineRequest, scrollOnlyAlignment } })
}
