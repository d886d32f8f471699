import { create } from 'zustand'

// Holds the notices: short messages about the last action, of which one is visible at a time.

export interface Notice {
  readonly tone: 'info' | 'warning' | 'error'
  /** The message, which says what happened in the past tense. */
  readonly text: string
  /** A part of `text` that is shown in bold. */
  readonly highlightedText?: string
  readonly action?: { readonly title: string; readonly onClick: () => void }
  /** Keeps an `info` notice from disappearing by itself. It is for notices whose action can wait. */
  readonly shouldStayUntilDismissed?: true
}

/** The first notice is the visible one. Any others are persistent, and appear again when it is dismissed. */
const useNoticeStack = create<{ readonly notices: readonly Notice[] }>()(() => ({ notices: [] }))

/** Whether a notice stays until the user dismisses it. Other notices disappear by themselves. */
export function isPersistentNotice(notice: Notice): boolean {
  return notice.tone !== 'info' || notice.shouldStayUntilDismissed === true
}

/**
 * Shows a notice. A persistent notice replaces all earlier ones. Any other notice hides earlier persistent
 * notices only while it is shown.
 */
export function notify(notice: Notice): void {
  useNoticeStack.setState(({ notices }) => {
    const waitingNotices = isPersistentNotice(notice) ? [] : notices.filter(isPersistentNotice)
    return { notices: [notice, ...waitingNotices] }
  })
}

export function dismissNotice(notice: Notice): void {
  useNoticeStack.setState(({ notices }) => ({ notices: notices.filter((other) => other !== notice) }))
}

export function dismissAllNotices(): void {
  useNoticeStack.setState({ notices: [] })
}

/** Returns the visible notice; null if there is none. */
export function useNotice(): Notice | null {
  return useNoticeStack(({ notices }) => notices[0] ?? null)
}
