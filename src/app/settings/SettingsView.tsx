import { useEffect, useRef, useState } from 'react'
import type { Path } from '../../core/index.ts'
import { SegmentedControl } from '../../ui/SegmentedControl.tsx'
import { EmptyState } from '../../ui/Text.tsx'
import { formatFullPath } from '../../wizard/search/path-text.ts'
import { StepContext } from '../form/FieldFindings.tsx'
import { Page } from '../base/components/Page.tsx'
import { useWizard } from '../base/state/store.ts'
import {
  type FocusTarget,
  subscribeToFocusRequests,
  takeFocusRequest,
  useSearchQuery,
} from '../base/routing/setting-address.ts'
import { filterNames, settingsMessages as messages } from './messages.ts'
import { Results, SearchKeys } from './Results.tsx'
import { SettingDetail } from './SettingDetail.tsx'
import { SettingsTree } from './SettingsTree.tsx'
import styles from './SettingsView.module.css'
import type { FilterName } from './tree.ts'
import { useSettingPath, type AddressedSetting } from './use-setting-path.ts'
import { retryUntilRendered } from '../base/loading/when-rendered.ts'

// The view "All settings". It shows search results or the tree of every setting of the chart, and the setting
// that the URL names.

const focusSelectors: Readonly<Record<FocusTarget, string>> = {
  heading: '#setting-name',
  control: '#setting [data-path] :is(input, select, textarea, button)',
}

/** Focuses the control of a setting, or the heading if it has none or the heading is requested. */
const focusSetting = (focusTarget: FocusTarget): void =>
  retryUntilRendered(() => {
    const target = document.querySelector<HTMLElement>(focusSelectors[focusTarget])
    const isLoading =
      document.querySelector('#setting [aria-busy]') !== null || !document.querySelector('#setting')
    // While the setting is loading, its control may still appear.
    if (!target && focusTarget === 'control' && isLoading) return false
    const element = target ?? document.querySelector<HTMLElement>(focusSelectors.heading)
    element?.focus({ preventScroll: focusTarget === 'control' })
    if (focusTarget === 'control') element?.scrollIntoView({ block: 'nearest' })
    return true
  })

const filters: readonly FilterName[] = ['all', 'changed', 'pro', 'deprecated']

/** An invalid address is quoted only up to this length. */
const maxAddressChars = 200

const rootPath: Path = []
const formatTitle = (addressed: AddressedSetting): string =>
  addressed.kind === 'path' ? formatFullPath(addressed.path) : messages.title()

/** Updates the document title and the focus when the address changes. */
function useTitleAndFocus(addressed: AddressedSetting, heading: React.RefObject<HTMLElement | null>): void {
  const isFirst = useRef(true)
  useEffect(() => {
    document.title = messages.pageTitle(formatTitle(addressed))
    const focusRequest = takeFocusRequest()
    // Do not interrupt typing in the search field.
    if (useSearchQuery.getState().text !== '') return
    if (focusRequest) focusSetting(focusRequest)
    else if (isFirst.current && document.activeElement?.id !== 'search') heading.current?.focus()
    // The focused element was removed with the previous setting.
    else if (document.activeElement === document.body) focusSetting('heading')
    isFirst.current = false
  }, [addressed, heading])
  useEffect(
    () =>
      subscribeToFocusRequests(() => {
        const focusRequest = takeFocusRequest()
        if (focusRequest) focusSetting(focusRequest)
      }),
    [],
  )
}

export default function SettingsView(): React.JSX.Element {
  const addressed = useSettingPath()
  const heading = useRef<HTMLHeadingElement>(null)
  const chart = useWizard((state) => state.catalog.chartVersion)
  const [filter, setFilter] = useState<FilterName>('all')
  const query = useSearchQuery(({ text }) => text.trim())
  useTitleAndFocus(addressed, heading)
  const filterControl = (
    <SegmentedControl
      name="settings-filter"
      label={messages.show()}
      options={filters.map((name) => ({ value: name, label: filterNames[name]() }))}
      value={filter}
      onChange={(value) => setFilter(filters.find((name) => name === value) ?? 'all')}
    />
  )
  return (
    <StepContext value="settings">
      <Page foot={query !== '' && <SearchKeys />}>
        <div className={styles['view']} data-detail={(query === '' && addressed.kind !== 'all') || undefined}>
          <h1 ref={heading} tabIndex={-1}>
            {messages.title()}
          </h1>
          {query === '' && <p className={styles['lead']}>{messages.lead(chart)}</p>}
          {query === '' ? filterControl : <Results filter={filter}>{filterControl}</Results>}
          <div className={styles['panes']} hidden={query !== ''}>
            <section className={styles['browse']} aria-label={messages.tree()}>
              <SettingsTree
                key={filter}
                selected={addressed.kind === 'path' ? addressed.path : rootPath}
                filter={filter}
              />
              <EmptyFilter filter={filter} />
            </section>
            {addressed.kind === 'path' && <SettingDetail path={addressed.path} />}
            {addressed.kind === 'unknown' && (
              <EmptyState icon="search" title={messages.unknownAddress()}>
                <code>{addressed.text.slice(0, maxAddressChars)}</code>
              </EmptyState>
            )}
          </div>
        </div>
      </Page>
    </StepContext>
  )
}

function EmptyFilter({ filter }: { readonly filter: FilterName }): React.JSX.Element | null {
  const isEmpty = useWizard(
    ({ view, catalog }) =>
      (filter === 'changed' && Object.keys(view.minimalOverrides).length === 0) ||
      (filter === 'deprecated' && catalog.deprecated.length + catalog.rejected.length === 0),
  )
  if (!isEmpty) return null
  return (
    <EmptyState title={filter === 'changed' ? messages.noneChanged() : messages.noneDeprecated()}>
      {filter === 'changed' && messages.noneChangedHint()}
    </EmptyState>
  )
}
