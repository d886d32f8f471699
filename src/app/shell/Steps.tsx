import { useEffect, useRef, useState } from 'react'
import { translate } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { LazyPart } from '../base/components/LazyPart.tsx'
import { waitForRulesAndTemplates } from '../base/loading/first-paint.ts'
import { usePrecomputedResults } from '../base/loading/precomputed-results.ts'
import { openDialog } from '../base/state/open-dialog.ts'
import { useReceivedLink } from '../base/routing/received-link.ts'
import { useWizard } from '../base/state/store.ts'
import { useSteps, useDeploymentMode } from '../base/state/deployment-mode.ts'
import { messages } from './messages.ts'
import styles from './Steps.module.css'
import { createLazyComponent, createComponentLoadedAfterPaint } from '../base/loading/lazy-component.tsx'

// The navigation on the left: the list of steps with their status, and links to the other views. On narrow
// screens, a button opens it.

const HostCorner = createLazyComponent(() => import('../host/HostCorner.tsx'), { fallback: null })
const StepStatus = createComponentLoadedAfterPaint(() => import('./StepStatus.tsx'), {
  waitBeforeImport: waitForRulesAndTemplates,
})
export const preloadStepStatus = StepStatus.preload

/** Until the rules have loaded, a new visitor sees the summaries that were computed at build time. */
function Summary({ id, isCurrent }: React.ComponentProps<typeof StepStatus>): React.ReactNode {
  const summaries = usePrecomputedResults()?.summaries
  if (!summaries) return <StepStatus id={id} isCurrent={isCurrent} />
  return (
    summaries[id] && (
      <small className={styles['summary']} data-first-verdict>
        {summaries[id]}
      </small>
    )
  )
}

interface NavEntry {
  readonly id: string
  readonly title: string
  readonly isOptional?: true
}

/** The steps that apply. A running cluster has Changes in place of Start, and Apply in place of Install. */
export function useTitledSteps(view: string): readonly NavEntry[] {
  const isRunning = useWizard(({ config }) => config.cluster.previous !== null)
  const titles: Readonly<Record<string, string>> = isRunning
    ? { start: messages.changes(), install: messages.apply() }
    : {}
  return useSteps(view).map((step) => ({ ...step, title: titles[step.id] ?? translate(step.title) }))
}

export function StepList({ view }: { readonly view: string }): React.JSX.Element {
  const steps = useTitledSteps(view)
  const numberedSteps = steps.filter(({ isOptional }) => !isOptional)
  const sharedEntries = useReceivedLink() ? [{ id: 'shared', title: messages.shared() }] : []
  const otherViews = [
    { id: 'findings', title: messages.findings() },
    { id: 'settings', title: messages.allSettings() },
  ]
  const index = numberedSteps.findIndex(({ id }) => id === view)
  const currentEntry: NavEntry | undefined = [...sharedEntries, ...steps, ...otherViews].find(
    ({ id }) => id === view,
  )
  const title = currentEntry?.isOptional
    ? messages.optionalStep(currentEntry.title)
    : (currentEntry?.title ?? messages.steps())
  const [isOpen, setOpen] = useState(false)
  const nav = useDismissal(isOpen, setOpen)
  const chooseCurrentKind = (entry: NavEntry): 'step' | 'page' => (steps.includes(entry) ? 'step' : 'page')
  const renderItem = (entry: NavEntry): React.JSX.Element => (
    <li key={entry.id}>
      <a href={`#${entry.id}`} aria-current={entry === currentEntry ? chooseCurrentKind(entry) : undefined}>
        <span className={styles['title']}>{entry.title}</span>{' '}
        <LazyPart shouldHideInlineError>
          <Summary id={entry.id} isCurrent={entry === currentEntry} />
        </LazyPart>
      </a>
    </li>
  )
  return (
    <nav ref={nav} aria-label={messages.steps()} className={styles['nav']}>
      <Button iconEnd="chevron-down" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {index < 0 ? title : messages.stepOf(title, index + 1, numberedSteps.length)}
      </Button>
      <div className={styles['list']}>
        {sharedEntries.length > 0 && <ul>{sharedEntries.map(renderItem)}</ul>}
        <ol className={styles['steps']}>{numberedSteps.map(renderItem)}</ol>
        <p aria-hidden="true">{messages.optional()}</p>
        <ul className={styles['steps']} aria-label={messages.optional()}>
          {steps.filter(({ isOptional }) => isOptional).map(renderItem)}
        </ul>
        <ul>
          {otherViews.map(renderItem)}
          <HostItem />
        </ul>
      </div>
    </nav>
  )
}

function HostItem(): React.ReactNode {
  const host = useWizard(({ config }) => config.host)
  const hasHostCluster = useDeploymentMode() === null
  return (
    hasHostCluster && (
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
      // A click on the button is left to its own handler, which toggles the list.
      if (event instanceof KeyboardEvent) {
        if (event.key !== 'Escape') return
      } else if (button?.contains(event.target as Node)) return
      // The list disappears, and the focus must not go with it.
      if (nav.current?.contains(document.activeElement)) button?.focus()
      setOpen(false)
    }
    const cleanup = new AbortController()
    for (const type of ['keydown', 'click'])
      document.addEventListener(type, close, { signal: cleanup.signal })
    return () => cleanup.abort()
  }, [isOpen, setOpen])
  return nav
}
