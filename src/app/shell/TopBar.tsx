import { useEffect, useRef } from 'react'
import { getLanguageId, type LanguageId } from '../../i18n/index.ts'
import { languages } from '../../i18n/languages.ts'
import { Button, IconButton } from '../../ui/Button.tsx'
import { Icon } from '../../ui/Icon.tsx'
import { Menu, type MenuItem } from '../../ui/Menu.tsx'
import { Kbd } from '../../ui/Text.tsx'
import { waitForPendingLoads } from '../../ui/pending-loads.ts'
import { stopClickPropagation, writeClipboard } from '../../ui/write-clipboard.ts'
import { openDialog } from '../base/state/open-dialog.ts'
import { reloadPage } from '../base/loading/load-failure.ts'
import { dismissNotice, notify, isPersistentNotice, useNotice, type Notice } from '../base/state/notices.ts'
import { isNarrowScreen } from '../base/state/output-view.ts'
import { rememberLanguage, setTheme, useTheme } from '../base/state/preferences.ts'
import { navigate } from '../base/routing/route.ts'
import {
  moveSelection,
  leaveSearch,
  showSearchResults,
  useSearchQuery,
} from '../base/routing/setting-address.ts'
import { redo, undo } from '../base/state/dispatch.ts'
import { startOver } from '../base/state/starting-point.ts'
import { getWizardState, subscribe, useWizard } from '../base/state/store.ts'
import { messages, moreMessages } from './messages.ts'
import styles from './TopBar.module.css'
import { retryUntilRendered } from '../base/loading/when-rendered.ts'

// The header of every page: the links to the three tasks, the settings search, undo and redo, Share, the More
// menu, and the notice about the last action.

/**
 * How long a notice stays if nothing is edited, and how much longer while it is hovered or focused, in
 * milliseconds.
 */
const noticeTimeoutMs = 8000
const noticeExtensionMs = 1000

/** Result of the last action. It takes neither space nor focus and disappears, unless it needs an answer. */
function NoticeToast(): React.JSX.Element {
  const notice = useNotice()
  const element = useRef<HTMLOutputElement>(null)
  useEffect(
    () => (notice && !isPersistentNotice(notice) ? scheduleDismissal(notice, element.current) : undefined),
    [notice],
  )
  return (
    <output ref={element} className={styles['said']} data-tone={notice?.tone}>
      {notice && <NoticeContent notice={notice} />}
    </output>
  )
}

function NoticeContent({ notice }: { readonly notice: Notice }): React.JSX.Element {
  const { tone, text, subject = '', action } = notice
  // The first occurrence of the subject is bold.
  const [before = '', ...after] = subject === '' ? [text] : text.split(subject)
  return (
    <>
      <Icon name={tone === 'info' ? 'check' : tone} size={15} />
      <p>
        {before}
        {subject && <b>{subject}</b>}
        {after.join(subject)}
      </p>
      {action && (
        <Button
          variant="link"
          onClick={() => {
            dismissNotice(notice)
            action.onClick()
          }}
        >
          {action.title}
        </Button>
      )}
      {isPersistentNotice(notice) && (
        <IconButton icon="close" label={messages.dismiss()} onClick={() => dismissNotice(notice)} />
      )}
    </>
  )
}

/** Removes a notice after a while or with the next edit. Returns a function to cancel. */
function scheduleDismissal(notice: Notice, element: HTMLElement | null): () => void {
  const configAtNotice = getWizardState().config
  const dismissUnlessHovered = (): void => {
    if (element?.matches(':hover, :focus-within')) timer = setTimeout(dismissUnlessHovered, noticeExtensionMs)
    else dismissNotice(notice)
  }
  let timer = setTimeout(dismissUnlessHovered, noticeTimeoutMs)
  const unsubscribe = subscribe(() => {
    if (getWizardState().config !== configAtNotice) dismissNotice(notice)
  })
  return () => {
    unsubscribe()
    clearTimeout(timer)
  }
}

/** The current search results. */
const listSearchResults = (): NodeListOf<HTMLElement> =>
  document.querySelectorAll('#search-results [role="option"]')

/**
 * Opens the selected result, if there is one. Returns false while the results are loading, so that it is
 * tried again.
 */
function openSelectedResult(): boolean {
  if (useSearchQuery.getState().text === '') return true
  if (!document.querySelector('#search-results')) return false
  document.querySelector<HTMLElement>('#search-results [aria-selected="true"]')?.click()
  return true
}

const searchKeyHandlers: Readonly<Record<string, (field: HTMLElement) => void>> = {
  // An empty search lists all settings.
  ArrowDown: () =>
    useSearchQuery.getState().text === ''
      ? showSearchResults('')
      : moveSelection(1, listSearchResults().length),
  ArrowUp: () => moveSelection(-1, listSearchResults().length),
  Enter: () => retryUntilRendered(openSelectedResult),
  Escape: (field) => {
    field.blur()
    leaveSearch()
  },
}

const onKeyDown = (event: React.KeyboardEvent<HTMLInputElement>): void => {
  const handler = Object.hasOwn(searchKeyHandlers, event.key) ? searchKeyHandlers[event.key] : undefined
  if (!handler || event.nativeEvent.isComposing) return
  event.preventDefault()
  handler(event.currentTarget)
}

/** Search field for all settings. The results replace the form. */
function SearchBox(): React.JSX.Element {
  const { text, selectedIndex } = useSearchQuery()
  return (
    <search className={styles['box']}>
      <Icon name="search" />
      <input
        id="search"
        // The combobox pattern of the ARIA Authoring Practices: no native element supports options with
        // paths, titles and values.
        role="combobox"
        aria-label={messages.search()}
        aria-expanded={text !== ''}
        aria-controls="search-results"
        aria-autocomplete="list"
        aria-activedescendant={text === '' ? undefined : `search-result-${selectedIndex}`}
        aria-keyshortcuts="/"
        autoComplete="off"
        spellCheck={false}
        placeholder={messages.search()}
        maxLength={200}
        value={text}
        onChange={(event) => showSearchResults(event.target.value)}
        onClick={() => text === '' && showSearchResults('')}
        onKeyDown={onKeyDown}
      />
      <Kbd>{text === '' ? '/' : messages.escapeKey()}</Kbd>
    </search>
  )
}

/** Changing the language requires a reload, which must not lose work. */
function switchLanguage(id: LanguageId): void {
  if (id === getLanguageId()) return
  reloadPage(() => {
    if (rememberLanguage(id)) location.reload()
    else notify({ tone: 'error', text: moreMessages.languageBlocked() })
  })
}

/**
 * Safari allows copying only during the click, so the clipboard gets a promise of the link. If that is
 * rejected, the clipboard stays as it is.
 */
function share(event: React.MouseEvent<HTMLButtonElement>): void {
  stopClickPropagation(event)
  const loaded = waitForPendingLoads()
  const address = Promise.all([import('../share/make-link.ts'), loaded]).then(([{ buildOneClickLink }]) =>
    buildOneClickLink(),
  )
  const isCopied = writeClipboard(address).then(
    () => true,
    () => false,
  )
  const showNote = (): void => openDialog({ name: 'share', isCopied })
  loaded.then(showNote, showNote)
}

/** The three top-level areas of the page. */
export type Task = 'configure' | 'open' | 'troubleshoot'

interface TopBarProps {
  readonly task: Task
  /** The step that Configure returns to. */
  readonly step: string
}

const listTasks = (step: string) =>
  [
    { id: 'configure', view: step, title: messages.configure() },
    { id: 'open', view: 'open', title: messages.openExisting() },
    { id: 'troubleshoot', view: 'broken', title: messages.troubleshoot() },
  ] as const

/** Returns the menu items that do not fit into the bar of a phone. */
function listPhoneMenuGroups({ task, step }: TopBarProps): readonly (readonly MenuItem[])[] {
  const { undoStack, redoStack } = getWizardState()
  const history: readonly MenuItem[] = [
    { title: messages.undo(), icon: 'undo', disabled: undoStack.length === 0, onSelect: undo },
    { title: messages.redo(), icon: 'redo', disabled: redoStack.length === 0, onSelect: redo },
  ]
  return [
    listTasks(step).map(({ view, title }) => ({ title, onSelect: () => navigate(view) })),
    task === 'configure' ? history : [],
  ]
}

function restart(): void {
  startOver()
  navigate('start')
}

function MoreMenu(props: TopBarProps): React.JSX.Element {
  const theme = useTheme()
  const groups = (): readonly (readonly MenuItem[])[] => [
    ...(isNarrowScreen() ? listPhoneMenuGroups(props) : []),
    [
      { title: moreMessages.startOver(), icon: 'restart', onSelect: restart },
      { title: moreMessages.team(), icon: 'shield', onSelect: () => openDialog({ name: 'team' }) },
    ],
    (['system', 'light', 'dark'] as const).map((id) => ({
      title: moreMessages.themes[id](),
      icon: id,
      checked: theme === id,
      onSelect: () => setTheme(id),
    })),
    languages.map(({ id, name }) => ({
      title: name,
      icon: 'language',
      checked: getLanguageId() === id,
      onSelect: () => switchLanguage(id),
    })),
    [
      {
        title: moreMessages.shortcuts(),
        icon: 'keyboard',
        onSelect: () => openDialog({ name: 'shortcuts' }),
      },
      { title: moreMessages.about(), icon: 'info', onSelect: () => openDialog({ name: 'about' }) },
    ],
  ]
  const items = (): readonly MenuItem[] =>
    groups().flatMap((group) => group.map((item, index) => ({ ...item, startsGroup: index === 0 })))
  return <Menu icon="more" variant="quiet" items={items} label={moreMessages.title()} />
}

/** Search, undo and sharing, which need a configuration. */
function ConfigActions(): React.JSX.Element {
  const canUndo = useWizard((state) => state.undoStack.length > 0)
  const canRedo = useWizard((state) => state.redoStack.length > 0)
  return (
    <>
      <SearchBox />
      <span className={styles['history']}>
        <IconButton icon="undo" label={messages.undo()} onClick={undo} disabled={!canUndo} />
        <IconButton icon="redo" label={messages.redo()} onClick={redo} disabled={!canRedo} />
      </span>
      <Button className={styles['share']} onClick={share}>
        {messages.share()}
      </Button>
    </>
  )
}

export function TopBar({ task, step }: TopBarProps): React.JSX.Element {
  return (
    <header className={styles['bar']}>
      <a href="#start" className={styles['brand']}>
        <svg viewBox="0 0 20 20" width="20" height="20" aria-hidden="true" focusable="false">
          <rect x="1.5" y="1.5" width="17" height="17" rx="5" />
          <rect x="6.5" y="6.5" width="7" height="7" rx="2" />
        </svg>
        <span>{messages.product()}</span>
      </a>
      <nav aria-label={messages.tasks()} className={styles['tasks']}>
        {listTasks(step).map(({ id, view, title }) => (
          <a key={id} href={`#${view}`} aria-current={id === task ? 'true' : undefined}>
            {title}
          </a>
        ))}
      </nav>
      {task === 'configure' && <ConfigActions />}
      <MoreMenu task={task} step={step} />
      <NoticeToast />
    </header>
  )
}
