import { Icon } from '../../ui/Icon.tsx'
import { Kbd } from '../../ui/Text.tsx'
import {
  moveSearchSelection,
  clearSearchAndGoBack,
  showSearchResults,
  useSearchQuery,
} from '../base/routing/setting-address.ts'
import { messages } from './messages.ts'
import styles from './TopBar.module.css'
import { retryUntilRendered } from '../base/loading/when-rendered.ts'
import { technicalText } from '../../ui/technical-text.ts'

// The field in the top bar that searches all settings. Another component shows the results in place of the
// form, in the element `#search-results`.

const maxQueryLength = 200

const handlersByKey: Readonly<Record<string, (field: HTMLElement) => void>> = {
  ArrowDown: () => {
    if (isQueryEmpty()) showAllSettings()
    else moveSearchSelection(1, countSearchResults())
  },
  ArrowUp: () => moveSearchSelection(-1, countSearchResults()),
  Enter: () => retryUntilRendered(openSelectedResult),
  Escape: (field) => {
    field.blur()
    clearSearchAndGoBack()
  },
}

export function SettingsSearchBox(): React.JSX.Element {
  const { text, selectedIndex } = useSearchQuery()
  const hasQuery = text !== ''
  const showAllSettingsIfEmpty = (): void => {
    if (!hasQuery) showAllSettings()
  }
  return (
    <search className={styles['box']}>
      <Icon name="search" />
      <input
        id="search"
        // This follows the combobox pattern of the ARIA Authoring Practices, because no native element
        // supports options with paths, titles and values.
        role="combobox"
        aria-label={messages.search()}
        aria-expanded={hasQuery}
        aria-controls="search-results"
        aria-autocomplete="list"
        aria-activedescendant={hasQuery ? `search-result-${selectedIndex}` : undefined}
        aria-keyshortcuts="/"
        {...technicalText}
        placeholder={messages.search()}
        maxLength={maxQueryLength}
        value={text}
        onChange={(event) => showSearchResults(event.target.value)}
        onClick={showAllSettingsIfEmpty}
        onKeyDown={handleSearchKey}
      />
      <Kbd>{hasQuery ? messages.escapeKey() : '/'}</Kbd>
    </search>
  )
}

function handleSearchKey(event: React.KeyboardEvent<HTMLInputElement>): void {
  const handler = Object.hasOwn(handlersByKey, event.key) ? handlersByKey[event.key] : undefined
  if (!handler || event.nativeEvent.isComposing) return
  event.preventDefault()
  handler(event.currentTarget)
}

/** An empty search shows all settings, instead of a list of results. */
function showAllSettings(): void {
  showSearchResults('')
}

function isQueryEmpty(): boolean {
  return useSearchQuery.getState().text === ''
}

function countSearchResults(): number {
  return document.querySelectorAll('#search-results [role="option"]').length
}

/** Opens the selected result, if there is one. Returns false if the results are still loading. */
function openSelectedResult(): boolean {
  const hasNothingToOpen = isQueryEmpty()
  if (hasNothingToOpen) return true
  const areResultsLoading = !document.querySelector('#search-results')
  if (areResultsLoading) return false
  document.querySelector<HTMLElement>('#search-results [aria-selected="true"]')?.click()
  return true
}
