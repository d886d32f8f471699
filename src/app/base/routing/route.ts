import { useSyncExternalStore } from 'react'
import type { DecodedLink, JsonObject } from '../../../core/index.ts'
import { wizardStepOutlines } from '../../../wizard/steps/index.ts'
import { isLinkFragment } from './link-fragment.ts'
import {
  historyEntryStorageKey,
  parseStoredObject,
  readSessionStorage,
  writeSessionStorage,
} from '../state/storage.ts'

// The router of the page.
// - A view is a step of the wizard or another page, such as `findings`.
// - A route is the ID of a view, sometimes with a part after a slash, as in `settings/sync.toHost`.
//
// The URL fragment is either a route (`#install`) or a share link that contains the configuration. With a
// share link in the URL, the route is kept in the state of the browser's history entry.

/** What the browser remembers for a URL that contains the configuration. It survives a reload. */
export interface HistoryEntry {
  /**
   * The whole route, such as `settings/sync.toHost`; empty for the first step. The key cannot be renamed,
   * because browsers have stored it.
   */
  readonly view: string
  /** The open tab of the output pane, such as `values`. */
  readonly tab: string
}

const allStepIds = wizardStepOutlines.map(({ id }) => id)

const nonStepViews = [
  'broken', // This is the troubleshooting view.
  'clusters',
  'findings',
  'open',
  'output',
  'runbook',
  'settings',
  'shared',
  'what-if',
]

/** Maps the IDs that views had in earlier versions to their current IDs. */
const currentViewsByOldId = new Map([
  ['review', 'install'],
  ['runs-now', 'open'],
])

/**
 * Matches the routes of the views that parse the part after the slash themselves, such as
 * `settings/sync.toHost`.
 */
const nestedRoutePattern = /^(?<view>settings|broken)(?:\/|$)/

const replacedFragmentListeners = new Set<(fragment: string) => void>()

/**
 * Opens a route with a new entry in the browser history, unless the route only names the view that is open.
 */
export function navigate(route: string): void {
  const namesOpenView = route === readRequestedView()
  // The route `settings` is always opened, because it leads from a single setting, such as
  // `settings/sync.toHost`, back to the list of all settings.
  if (namesOpenView && !route.startsWith('settings')) return
  location.hash = route
}

/** Returns the current view, and renders again when it changes. An unknown view gives the first step. */
export function useView(stepIds: readonly string[]): string {
  const requestedView = useSyncExternalStore(subscribeToNavigation, readRequestedView, () => '')
  return readValidView(stepIds, requestedView)
}

/**
 * Returns the requested view if it exists, and otherwise the first step. By default, it checks the view of
 * the current route.
 */
export function readValidView(stepIds: readonly string[], requestedView = readRequestedView()): string {
  return isKnownView(requestedView, stepIds) ? requestedView : (stepIds[0] ?? '')
}

/** Returns the current route, even if the URL shows a share link. */
export function readCurrentRoute(): string {
  const fragment = readFragment()
  if (!isLinkFragment(fragment)) return fragment
  return readSavedHistoryEntry()?.view ?? ''
}

/** Returns the part of the URL after the `#`. */
export function readFragment(): string {
  return location.hash.slice(1)
}

/** Returns what `replaceUrlFragment` has saved for the current URL; null for a link from elsewhere. */
export function readSavedHistoryEntry(): HistoryEntry | null {
  // The browser clears `history.state` if the user enters the same URL again, so session storage has a copy.
  const savedState: unknown = history.state ?? parseStoredObject(readSessionStorage(historyEntryStorageKey))
  const { fragment: savedFragment, view: route, tab } = (savedState ?? {}) as JsonObject
  if (savedFragment !== readFragment()) return null
  return typeof route === 'string' && typeof tab === 'string' ? { view: route, tab } : null
}

/**
 * Changes the URL without a new entry in the browser history. An empty fragment removes the `#`, which leads
 * to the first step.
 */
export function replaceUrlFragment(fragment: string, entry: HistoryEntry): void {
  const state = { ...entry, fragment }
  const url = fragment === '' ? location.pathname + location.search : `#${fragment}`
  history.replaceState(state, '', url)
  writeSessionStorage(historyEntryStorageKey, JSON.stringify(state))
  for (const listener of replacedFragmentListeners) listener(fragment)
}

/**
 * Calls `listener` after each `replaceUrlFragment`, for which the browser fires no event. Returns a function
 * to unsubscribe.
 */
export function subscribeToReplacedFragment(listener: (fragment: string) => void): () => void {
  replacedFragmentListeners.add(listener)
  return () => void replacedFragmentListeners.delete(listener)
}

/**
 * Calls `listener` when the user navigates. With a share link in the URL, two history entries can differ only
 * in their state. Going back then fires `popstate`, but no `hashchange`.
 */
export function subscribeToNavigation(listener: () => void): () => void {
  const events = ['hashchange', 'popstate']
  for (const event of events) window.addEventListener(event, listener)
  return () => events.forEach((event) => window.removeEventListener(event, listener))
}

/** The view and the tab of the output pane that a share link opens. */
export type LinkDestination = Extract<DecodedLink, { readonly ok: true }>['place']

/** Returns the view that a share link opens; null if the link names no view, or an unknown one. */
export function resolveLinkView(destination: LinkDestination): string | null {
  // Links store the view under the key `step`, even if the view is not a step.
  const linkedView = destination.step
  if (linkedView === undefined) return null
  const view = resolveRenamedView(linkedView)
  return isKnownView(view, allStepIds) ? view : null
}

/** Returns the view that the current route names, which may not exist. It is empty if there is no route. */
function readRequestedView(): string {
  const route = readCurrentRoute()
  return nestedRoutePattern.exec(route)?.groups?.['view'] ?? resolveRenamedView(route)
}

function resolveRenamedView(view: string): string {
  return currentViewsByOldId.get(view) ?? view
}

function isKnownView(view: string, stepIds: readonly string[]): boolean {
  return stepIds.includes(view) || nonStepViews.includes(view)
}
