import { memo, useCallback, useMemo, useRef, useState } from 'react'
import { getAtPath, type Path } from '../../core/index.ts'
import { classNames } from '../../ui/Button.tsx'
import { Icon } from '../../ui/Icon.tsx'
import { Count, VisuallyHidden } from '../../ui/Text.tsx'
import { formatFullPath } from '../../wizard/search/path-text.ts'
import { buildCatalogTree } from '../../wizard/search/catalog-tree.ts'
import { countFindings } from '../base/components/FindingCard.tsx'
import { navigate } from '../base/routing/route.ts'
import { useWizard } from '../base/state/store.ts'
import { openSetting, formatSettingsAddress } from '../base/routing/setting-address.ts'
import { SettingMarks } from './Entries.tsx'
import { lookUpSetting } from '../base/text/setting-facts.ts'
import { treeMessages as messages } from './messages.ts'
import styles from './SettingsTree.module.css'
import {
  listRowFindings,
  formatRowLabel,
  createTreeFilter,
  type FilterName,
  resolveTreeKey,
  listTreeRows,
  type TreeRow,
  useOpenSections,
  type OpenSections,
} from './tree.ts'

// The tree of all chart settings in the view "All settings". A row is identified by its `text`, which is its
// path as a string. Its `open` is null if it has no children.

interface TreeItemProps extends Pick<TreeRow, 'text' | 'level' | 'position' | 'size' | 'open'> {
  readonly href: string
  readonly name: string
  readonly title: string
  readonly selected: boolean
  /** Whether Tab reaches this row. Exactly one row is reachable. */
  readonly reachable: boolean
  readonly changed: boolean
  readonly pro: boolean
  readonly deprecated: boolean
  readonly errors: number
  readonly warnings: number
  readonly onToggle: (text: string) => void
  readonly onFocus: (text: string) => void
}

/**
 * A tree row that links to its setting. Clicking a section also expands it; clicking its arrow only expands
 * or collapses it.
 */
const TreeItem = memo(function TreeItem(props: TreeItemProps): React.JSX.Element {
  const { text, href, level, position, size, open, selected, reachable, onToggle, onFocus } = props
  return (
    <a
      ref={selected ? bringIntoView : undefined}
      role="treeitem"
      href={href}
      data-setting={text}
      aria-level={level}
      aria-posinset={position}
      aria-setsize={size}
      aria-expanded={open ?? undefined}
      aria-selected={selected}
      tabIndex={reachable ? 0 : -1}
      className={classNames(styles['row'], selected && styles['selected'])}
      style={{ '--level': level - 1 } as React.CSSProperties}
      onFocus={() => onFocus(text)}
      onClick={() => {
        if (open === false) onToggle(text)
      }}
    >
      {open === null ? (
        <span className={styles['leaf']} />
      ) : (
        <Arrow open={open} onPress={() => onToggle(text)} />
      )}
      <TreeItemLabel {...props} />
    </a>
  )
})

/** Scrolls only the tree, not the page, to a row that was selected elsewhere. */
function bringIntoView(row: HTMLElement | null): void {
  const tree = row?.closest('[role="tree"]')
  if (!row || !tree) return
  const { top, bottom, height } = tree.getBoundingClientRect()
  const rowRect = row.getBoundingClientRect()
  // Put the row a third of the way down.
  if (rowRect.top < top || rowRect.bottom > bottom) tree.scrollTop += rowRect.top - top - height / 3
}

/** For the mouse only; the keyboard uses the arrow keys. */
function Arrow({ open, onPress }: { open: boolean; onPress: () => void }): React.JSX.Element {
  return (
    // eslint-disable-next-line jsx-a11y/click-events-have-key-events
    <span
      aria-hidden="true"
      className={classNames(styles['arrow'], open && styles['open'])}
      onClick={(event) => {
        event.preventDefault()
        event.stopPropagation()
        onPress()
      }}
    >
      <Icon name="chevron-right" size={14} />
    </span>
  )
}

function TreeItemLabel(props: TreeItemProps): React.JSX.Element {
  const { name, title, changed, pro, deprecated, errors, warnings } = props
  return (
    <>
      <span className={styles['name']}>{name}</span>
      {title !== '' && <span className={styles['title']}>{title}</span>}
      <span className={styles['marks']}>
        {changed && (
          <span className={styles['changed']} title={messages.changed()}>
            <VisuallyHidden>{messages.andChanged()}</VisuallyHidden>
          </span>
        )}
        <SettingMarks needsLicence={pro} isDeprecated={deprecated} />
        <Count severity="error" count={errors} />
        <Count severity="warning" count={warnings} />
      </span>
    </>
  )
}

interface SettingsTreeProps {
  readonly selected: Path
  readonly filter: FilterName
}

/** The visible rows and the expanded sections. */
function useRows({ selected, filter }: SettingsTreeProps): OpenSections & { rows: readonly TreeRow[] } {
  const catalog = useWizard((state) => state.catalog)
  const values = useWizard((state) => state.view.effective)
  const minimal = useWizard((state) => state.view.minimalOverrides)
  const ancestors = useMemo(
    () => new Set(selected.slice(0, -1).map((_, index) => formatFullPath(selected.slice(0, index + 1)))),
    [selected],
  )
  const sections = useOpenSections(formatFullPath(selected), ancestors)
  const { isOpen } = sections
  const rows = useMemo(
    () =>
      listTreeRows({
        root: buildCatalogTree(catalog),
        values,
        filter: createTreeFilter(filter, catalog, minimal),
        isOpen,
      }),
    [catalog, values, filter, minimal, isOpen],
  )
  return { ...sections, rows }
}

/**
 * All settings as a tree, following the ARIA Authoring Practices. Only rows of expanded sections are mounted.
 */
export function SettingsTree(props: SettingsTreeProps): React.JSX.Element {
  const { rows, setOpen } = useRows(props)
  const tree = useRef<HTMLDivElement>(null)
  const [focusedText, setFocused] = useState('')
  const selected = formatFullPath(props.selected)
  const hasRow = (text: string): boolean => rows.some((row) => row.text === text)
  const reachable = [focusedText, selected].find(hasRow) ?? rows[0]?.text ?? ''
  const toggle = useCallback(
    (text: string) => {
      const row = tree.current?.querySelector(`[data-setting="${CSS.escape(text)}"]`)
      setOpen([text], row?.getAttribute('aria-expanded') !== 'true')
    },
    [setOpen],
  )
  const onKeyDown = (event: React.KeyboardEvent): void => {
    if (event.ctrlKey || event.metaKey || event.altKey) return
    const index = rows.findIndex(({ text }) => text === reachable)
    const action = resolveTreeKey(event.key, rows, index)
    if (!action) return
    event.preventDefault()
    if (action.kind === 'focus')
      tree.current?.querySelector<HTMLElement>(`[data-setting="${CSS.escape(action.text)}"]`)?.focus()
    else if (action.kind === 'show') {
      if (action.row.open === false) setOpen([action.row.text], true)
      if (action.enters) openSetting(action.row.path, 'heading')
      else navigate(formatSettingsAddress(action.row.path))
    } else if (action.kind === 'open-all') setOpen(action.texts, true)
    else setOpen([action.text], action.kind === 'open')
  }
  return (
    // The rows take the focus, one at a time.
    // eslint-disable-next-line jsx-a11y/interactive-supports-focus
    <div ref={tree} role="tree" aria-label={messages.tree()} className={styles['tree']} onKeyDown={onKeyDown}>
      {rows.map((row) => (
        <ConnectedTreeItem
          key={row.text}
          row={row}
          selected={row.text === selected}
          reachable={row.text === reachable}
          onToggle={toggle}
          onFocus={setFocused}
        />
      ))}
    </div>
  )
}

interface RowProps extends Pick<TreeItemProps, 'selected' | 'reachable' | 'onToggle' | 'onFocus'> {
  readonly row: TreeRow
}

function ConnectedTreeItem({ row, ...rest }: RowProps): React.JSX.Element {
  const { path, text, level, position, size, open, value } = row
  const facts = useWizard(({ catalog }) => lookUpSetting(catalog, path))
  const changed = useWizard(({ view }) => getAtPath(view.minimalOverrides, path) !== undefined)
  const findings = useWizard(({ view }) => view.findings)
  const { error, warning } = countFindings(listRowFindings(findings, path, open === true))
  return (
    <TreeItem
      {...rest}
      {...formatRowLabel({ path, value })}
      text={text}
      href={`#${formatSettingsAddress(path)}`}
      level={level}
      position={position}
      size={size}
      open={open}
      changed={changed}
      pro={facts?.needsLicence ?? false}
      deprecated={facts?.isDeprecated ?? false}
      errors={error}
      warnings={warning}
    />
  )
}
