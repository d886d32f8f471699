import { useSyncExternalStore } from 'react'
import type { DecodedLink, JsonObject } from '../../../core/index.ts'
import { wizardStepOutlines } from '../../../wizard/steps/index.ts'
import { isLinkFragment } from './link-fragment.ts'
import {
  tabUrlStorageKey,
  parseStoredObject,
  readSessionStorage,
  writeSessionStorage,
} from '../state/storage.ts'

// The router of the page. A view is a step of the wizard or another page, such as `findings`. A route is the
// ID of a view, sometimes with a part after a slash, as in `settings/sync.toHost`.
//
// The URL fragment is either a route (`#install`) or a share link that contains the configuration. In the
// second case, the route is kept in the state of the browser's history entry.

/** What the browser keeps, also after a reload, with a URL that contains the configuration. */
export interface HistoryEntry {
  /**
   * The whole route, such as `settings/sync.toHost`; empty for the first step. Browsers have stored it under
   * this key, so the name stays.
   */
  readonly view: string
  /** The open tab of the output pane, such as `values`. */
  readonly tab: string
}

/** The view (`step`) and the output tab that a share link names. The link may come from another version. */
export type LinkDestination = Extract<DecodedLink, { readonly ok: true }>['place']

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

/** Opens a route with a new entry in the browser history. */
export function navigate(route: string): void {
  // On `settings/sync.toHost`, the view is already `settings`. Yet the route `settings` must lead back to the
  // list, so a settings route is always opened.
  const isSettingsRoute = route.startsWith('settings')
  const namesCurrentView = route === readRequestedView()
  if (isSettingsRoute || !namesCurrentView) location.hash = route
}

/** Returns the current view, and renders again when it changes. An unknown view gives the first step. */
export function useView(stepIds: readonly string[]): string {
  const requestedView = useSyncExternalStore(subscribeToNavigation, readRequestedView, () => '')
  return readValidView(stepIds, requestedView)
}

/** Returns a view, by default that of the current route, if it exists. Otherwise, returns the first step. */
export function readValidView(stepIds: readonly string[], view = readRequestedView()): string {
  return isKnownView(view, stepIds) ? view : (stepIds[0] ?? '')
}

/** Returns the current route, even if the URL shows a share link. */
export function readCurrentRoute(): string {
  const fragment = readFragment()
  if (!isLinkFragment(fragment)) return fragment
  return readOwnHistoryEntry()?.view ?? ''
}

/** Returns the part of the URL after the `#`. */
export function readFragment(): string {
  return location.hash.slice(1)
}

/** Returns the history entry if this browser tab wrote the current URL; null for a link from elsewhere. */
export function readOwnHistoryEntry(): HistoryEntry | null {
  // Entering the same URL again clears `history.state`, so session storage has a copy.
  const state = (history.state ?? parseStoredObject(readSessionStorage(tabUrlStorageKey)) ?? {}) as JsonObject
  const { fragment, view, tab } = state
  const isForCurrentUrl = fragment === readFragment()
  if (!isForCurrentUrl) return null
  return typeof view === 'string' && typeof tab === 'string' ? { view, tab } : null
}

/**
 * Changes the URL without a new entry in the browser history. An empty fragment removes the `#`, which leads
 * to the first step.
 */
export function replaceUrlFragment(fragment: string, entry: HistoryEntry): void {
  const state = { ...entry, fragment }
  const url = fragment === '' ? location.pathname + location.search : `#${fragment}`
  history.replaceState(state, '', url)
  writeSessionStorage(tabUrlStorageKey, JSON.stringify(state))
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
 * Calls `listener` when the user navigates. Two views of the same configuration have the same URL, so
 * `hashchange` is not enough.
 */
export function subscribeToNavigation(listener: () => void): () => void {
  const events = ['hashchange', 'popstate']
  for (const event of events) window.addEventListener(event, listener)
  return () => events.forEach((event) => window.removeEventListener(event, listener))
}

/** Returns the view that a share link points to; null if it names none that this version has. */
export function resolveLinkView({ step: linkedView }: LinkDestination): string | null {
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
