import { joinClassNames } from './Button.tsx'
import styles from './Tabs.module.css'

// A list of tabs and the panel of the selected tab, with the roles and keys that ARIA specifies.

const buildTabElementId = (idPrefix: string, tabId: string): string => `${idPrefix}-${tabId}-tab`
const buildPanelElementId = (idPrefix: string, tabId: string): string => `${idPrefix}-${tabId}-panel`

interface TabPanelProps {
  /** Must be the same as that of the `Tabs`. */
  readonly idPrefix: string
  readonly tabId: string
  readonly className?: string | undefined
  readonly children: React.ReactNode
}

/** Content of the selected tab. */
export function TabPanel({ idPrefix, tabId, className, children }: TabPanelProps): React.JSX.Element {
  return (
    <div
      role="tabpanel"
      id={buildPanelElementId(idPrefix, tabId)}
      aria-labelledby={buildTabElementId(idPrefix, tabId)}
      className={joinClassNames(styles['panel'], className)}
    >
      {children}
    </div>
  )
}

interface Tab {
  readonly id: string
  readonly title: string
  /** The title may be of any length, so it is shortened if the tabs do not fit. */
  readonly canShorten?: boolean
  /** A number that is shown after the title. Null reserves space until the number is known. */
  readonly count?: number | null
}

interface TabsProps {
  /** The start of the element IDs of the tabs and panels. It must be unique on the page. */
  readonly idPrefix: string
  readonly label: string
  readonly tabs: readonly Tab[]
  readonly selectedId: string
  readonly onSelect: (id: string) => void
}

/** Tabs that can be switched with the arrow keys, Home and End. Use `TabPanel` for the content. */
export function Tabs({ idPrefix, label, tabs, selectedId, onSelect }: TabsProps): React.JSX.Element {
  const onKeyDown = (event: React.KeyboardEvent<HTMLButtonElement>): void => {
    const currentIndex = tabs.findIndex((tab) => tab.id === selectedId)
    const isRightToLeft = getComputedStyle(event.currentTarget).direction === 'rtl'
    const targetIndex = findTargetIndex(event.key, currentIndex, tabs.length, isRightToLeft)
    const targetTab = targetIndex === null ? undefined : tabs[targetIndex]
    if (!targetTab) return
    event.preventDefault()
    onSelect(targetTab.id)
    document.getElementById(buildTabElementId(idPrefix, targetTab.id))?.focus()
  }
  return (
    <div role="tablist" aria-label={label} className={styles['tabs']}>
      {tabs.map(({ id, title, count, canShorten }) => (
        <button
          key={id}
          type="button"
          role="tab"
          id={buildTabElementId(idPrefix, id)}
          aria-selected={id === selectedId}
          aria-controls={buildPanelElementId(idPrefix, id)}
          tabIndex={id === selectedId ? 0 : -1}
          translate={title.endsWith('.yaml') ? 'no' : undefined}
          title={canShorten ? title : undefined}
          className={joinClassNames(styles['tab'], canShorten && styles['shortened'])}
          onClick={() => onSelect(id)}
          onKeyDown={onKeyDown}
        >
          {title}
          {count !== undefined && <small>{count}</small>}
        </button>
      ))}
    </div>
  )
}

/** Returns the index of the tab that a key leads to, or null for other keys. The arrow keys wrap around. */
function findTargetIndex(
  key: string,
  currentIndex: number,
  tabCount: number,
  isRightToLeft: boolean,
): number | null {
  if (key === 'Home') return 0
  if (key === 'End') return tabCount - 1
  if (key !== 'ArrowLeft' && key !== 'ArrowRight') return null
  const forwardKey = isRightToLeft ? 'ArrowLeft' : 'ArrowRight'
  const step = key === forwardKey ? 1 : -1
  return (currentIndex + step + tabCount) % tabCount
}
