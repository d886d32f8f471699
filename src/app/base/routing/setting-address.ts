import { create } from 'zustand'
import type { Path } from '../../../core/index.ts'
import { formatFullPath } from '../../../wizard/search/path-text.ts'
import { readCurrentRoute, navigate } from './route.ts'

// Navigation within the view "All settings": the route of a setting, the element to focus when it opens, and
// the state of the search.

/**
 * Returns the route of a setting or section, such as `settings/sync.toHost`. The empty path gives `settings`,
 * the list of all settings.
 */
export const formatSettingsRoute = (path: Path): string =>
  path.length === 0 ? 'settings' : `settings/${encodeURIComponent(formatFullPath(path))}`

/** The element to focus when a setting opens. If a setting has no control, `control` focuses its heading. */
export type FocusTarget = 'control' | 'heading'

interface FocusRequest {
  /** Null if no request is waiting. */
  readonly target: FocusTarget | null
  /** True if the setting was open before the request, so that no navigation follows. */
  readonly isAlreadyOpen: boolean
}

/**
 * The page of a setting may not be rendered yet when its focus is requested. So `openSettingAndFocus` leaves
 * the request here, and the page fetches it with `takeFocusRequest`.
 */
const focusRequests = create<FocusRequest>()(() => ({ target: null, isAlreadyOpen: false }))

/** Opens a setting and focuses its control or heading. */
export function openSettingAndFocus(path: Path, focusTarget: FocusTarget): void {
  const route = formatSettingsRoute(path)
  const isAlreadyOpen = readCurrentRoute() === route
  focusRequests.setState({ target: focusTarget, isAlreadyOpen })
  if (!isAlreadyOpen) navigate(route)
}

/** Focuses the search field in the top bar, so that typing replaces the last query. */
export function focusSearchField(): void {
  const field = document.querySelector<HTMLInputElement>('#search')
  field?.focus()
  field?.select()
}

/**
 * Returns the focus target of the last `openSettingAndFocus` call, and clears it. Returns null if the user
 * followed a link or the browser history.
 */
export function takeFocusRequest(): FocusTarget | null {
  const { target } = focusRequests.getState()
  focusRequests.setState({ target: null })
  return target
}

/**
 * Calls `listener` when the focus is requested for the setting that is already open. Other requests need no
 * call, because they cause a navigation event. Returns a function to unsubscribe.
 */
export const subscribeToFocusRequests = (listener: () => void): (() => void) =>
  focusRequests.subscribe(({ target, isAlreadyOpen }) => {
    if (target !== null && isAlreadyOpen) listener()
  })

/** The search text, and the position of the selected result. */
interface SearchQuery {
  readonly text: string
  readonly selectedIndex: number
  /** The route to return to with Escape; empty if no search has begun. */
  readonly returnRoute: string
}

const emptyQuery: SearchQuery = { text: '', selectedIndex: 0, returnRoute: '' }

export const useSearchQuery = create<SearchQuery>()(() => emptyQuery)

/** Searches settings and shows the results in place of the current view. An empty text lists all settings. */
export function showSearchResults(text: string): void {
  useSearchQuery.setState({ text, selectedIndex: 0, returnRoute: chooseReturnRoute() })
  // When the URL fragment changes, the browser moves the focus to an element with that ID, if there is one.
  // The focus is put back, so that the user can go on typing.
  const focusedElement = document.activeElement
  navigate('settings')
  if (focusedElement instanceof HTMLElement) focusedElement.focus()
}

/** A new search returns to the current route. One that is under way keeps the route from which it began. */
function chooseReturnRoute(): string {
  const previousQuery = useSearchQuery.getState()
  // The text does not tell: the user may have deleted it, or left it in the field and gone to a step.
  if (isShowingResults(previousQuery)) return previousQuery.returnRoute
  return readCurrentRoute() || 'start'
}

function isShowingResults({ returnRoute }: SearchQuery): boolean {
  const hasSearchBegun = returnRoute !== emptyQuery.returnRoute
  return hasSearchBegun && readCurrentRoute() === 'settings'
}

/** Selects the next (1) or previous (-1) search result, and wraps around at both ends. */
export const moveSearchSelection = (offset: number, resultCount: number): void =>
  useSearchQuery.setState(({ selectedIndex }) => ({
    selectedIndex: resultCount === 0 ? 0 : (selectedIndex + offset + resultCount) % resultCount,
  }))

export const clearSearch = (): void => useSearchQuery.setState(emptyQuery)

/** Clears the search and, if its results are on screen, returns to the view from which it began. */
export function clearSearchAndGoBack(): void {
  const query = useSearchQuery.getState()
  clearSearch()
  if (isShowingResults(query)) navigate(query.returnRoute)
}
