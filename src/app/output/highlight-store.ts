import { create } from 'zustand'
import { type EditorHighlight, emptyEditorHighlight } from './editor-highlight.ts'

// Holds the lines that the values editor highlights. The store is outside React, because it must last while
// another output tab is selected.
//
// A highlight may have a `lineRequest`, which asks the editor to scroll to a line. The editor carries out
// each request object once. There are two kinds of requests:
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

/** Makes the editor scroll to the highlight, which it could not do behind the form on a phone. */
export function scrollToHighlightAgain(): void {
  const { lineRequest } = getCurrentHighlight()
  if (!lineRequest) return
  const renewedRequest = { ...lineRequest }
  useHighlightStore.setState({ lineRequest: renewedRequest })
}
