import { memo, useEffect, useRef, useState } from 'react'
import { installerOf, toolNames } from '../../core/index.ts'
import { translate } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { Icon } from '../../ui/Icon.tsx'
import { VisuallyHidden } from '../../ui/Text.tsx'
import { afterFirstPaint, lazyWithPreload } from '../base/loading/first-paint.tsx'
import { reportLoadFailure } from '../base/loading/load-failure.ts'
import { openDialog } from '../base/state/open-dialog.ts'
import { useReadiness } from '../base/state/readiness.ts'
import { useReceivedLink } from '../base/routing/received-link.ts'
import { memoSelector, useDeferredSelector, useWizard } from '../base/state/store.ts'
import { useSteps, useDeploymentMode } from '../base/state/deployment-mode.ts'
import { messages } from './messages.ts'
import type { StepStatus } from './step-status.ts'
import styles from './Steps.module.css'

const HostCorner = lazyWithPreload(() => import('../host/HostCorner.tsx'), null)

type StepStatuses = typeof import('./step-status.ts').stepStatusesIn

const unknown = {}
const none: StepStatuses = () => unknown

/** Status of each step; empty until it is known. */
function useStatusesOfSteps(): Readonly<Record<string, StepStatus>> {
  const [stepStatusesIn, setRead] = useState<StepStatuses>(() => none)
  useEffect(() => {
    void afterFirstPaint()
      .then(() => import('./step-status.ts'))
      .then((module) => setRead(() => memoSelector(module.stepStatusesIn)))
      .catch(reportLoadFailure)
  }, [])
  return useDeferredSelector(stepStatusesIn)
}

interface Entry extends Partial<StepStatus> {
  readonly id: string
  readonly title: string
  readonly group?: string | undefined
}

/** The steps that apply. A running cluster has Changes in place of Start, and Apply in place of Install. */
function useEntries(view: string): readonly Entry[] {
  const statuses = useStatusesOfSteps()
  const tool = useWizard((state) => toolNames[installerOf(state.config).tool])
  const running = useWizard((state) => {
    const { release, chart, cluster } = state.config
    return cluster.previous ? messages.fromTo(release.name, cluster.previous.chart, chart) : null
  })
  return useSteps(view).map(({ id, title, group }) => ({
    id,
    title: translate(title),
    group: group && translate(group),
    summary: '',
    ...statuses[id],
    ...(id === 'install' && { summary: tool, ...(running && { title: messages.apply() }) }),
    ...(id === 'start' && running && { title: messages.changes(), summary: running }),
  }))
}

/** The list of steps with their status, and the other views. Without space for it, a button opens it. */
export function StepList({ view }: { readonly view: string }): React.JSX.Element {
  const entries = useEntries(view)
  const { errors, warnings } = useReadiness()
  const shared = useReceivedLink() ? [{ id: 'shared', title: messages.shared() }] : []
  const others = [
    { id: 'findings', title: messages.findings(), errors, warnings },
    { id: 'settings', title: messages.allSettings() },
  ]
  const index = entries.findIndex(({ id }) => id === view)
  const title = [...shared, ...entries, ...others].find(({ id }) => id === view)?.title ?? messages.steps()
  const [isOpen, setOpen] = useState(false)
  const nav = useDismissal(isOpen, setOpen)
  const item = (entry: Entry): React.JSX.Element => (
    <Item key={entry.id} {...entry} isCurrent={entry.id === view} />
  )
  return (
    <nav ref={nav} aria-label={messages.steps()} className={styles['nav']}>
      <Button iconEnd="chevron-down" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {index < 0 ? title : messages.stepOf(title, index + 1, entries.length)}
      </Button>
      <div className={styles['list']}>
        {groupsOf([...shared, ...entries]).map(([first, ...rest]) => (
          <div key={first.id} data-group={first.id}>
            {first.group && <p aria-hidden="true">{first.group}</p>}
            <ol aria-label={first.group}>{[first, ...rest].map(item)}</ol>
          </div>
        ))}
        <ul>
          {others.map(item)}
          <Host />
        </ul>
      </div>
    </nav>
  )
}

/** Splits the entries where their group changes. */
function groupsOf(entries: readonly Entry[]): readonly (readonly [Entry, ...Entry[]])[] {
  const groups: [Entry, ...Entry[]][] = []
  for (const entry of entries) {
    const last = groups.at(-1)
    if (last && last[0].group === entry.group) last.push(entry)
    else groups.push([entry])
  }
  return groups
}

/** Memoised, because summaries are recalculated on every keystroke in the form. */
const Item = memo((props: Entry & { readonly isCurrent: boolean }): React.JSX.Element => {
  const { id, title, summary, errors = 0, warnings = 0, isCurrent } = props
  return (
    <li>
      <a href={`#${id}`} aria-current={isCurrent ? (summary === undefined ? 'page' : 'step') : undefined}>
        <span className={styles['title']}>{title}</span> <Badge tone="error" count={errors} />
        <Badge tone="warning" count={warnings} />
        {summary !== undefined && <small className={styles['summary']}>{summary}</small>}
      </a>
    </li>
  )
})

interface BadgeProps {
  readonly tone: 'error' | 'warning'
  readonly count: number
}

const Badge = ({ tone, count }: BadgeProps): React.ReactNode =>
  count > 0 && (
    <span className={styles['badge']} data-tone={tone}>
      <Icon name={tone} size={12} />
      <span aria-hidden="true">{count}</span>
      <VisuallyHidden>{tone === 'error' ? messages.errors(count) : messages.warnings(count)}</VisuallyHidden>
    </span>
  )

function Host(): React.ReactNode {
  const host = useWizard(({ config }) => config.host)
  return (
    useDeploymentMode() === null && (
      <li>
        <button type="button" aria-haspopup="dialog" onClick={() => openDialog({ name: 'host' })}>
          <span>{messages.host()}</span>{' '}
          {host ? (
            <HostCorner host={host} />
          ) : (
            <span className={styles['aside']}>{messages.notChecked()}</span>
          )}
        </button>
      </li>
    )
  )
}

/** Focuses the opened list. Escape, a selection or a click outside closes it. */
function useDismissal(isOpen: boolean, setOpen: (isOpen: boolean) => void): React.Ref<HTMLElement> {
  const nav = useRef<HTMLElement>(null)
  useEffect(() => {
    if (!isOpen) return undefined
    const button = nav.current?.querySelector('button')
    nav.current?.querySelector<HTMLElement>('[aria-current]')?.focus()
    const close = (event: Event): void => {
      if (event instanceof KeyboardEvent ? event.key !== 'Escape' : button?.contains(event.target as Node))
        return
      // The list disappears, and the focus must not go with it.
      if (nav.current?.contains(document.activeElement)) button?.focus()
      setOpen(false)
    }
    const end = new AbortController()
    for (const type of ['keydown', 'click']) document.addEventListener(type, close, { signal: end.signal })
    return () => end.abort()
  }, [isOpen, setOpen])
  return nav
}
