import { ButtonLink } from '../../ui/Button.tsx'
import { Icon } from '../../ui/Icon.tsx'
import { VerdictLine } from '../../ui/Panel.tsx'
import { usePrecomputedResults } from '../base/loading/precomputed-results.ts'
import { useReceivedLink } from '../base/routing/received-link.ts'
import { useReadiness } from '../base/state/readiness.ts'
import { messages } from './messages.ts'
import styles from './StepFoot.module.css'
import { useTitledSteps } from './Steps.tsx'
import { createLazyComponent } from '../base/loading/lazy-component.tsx'

// The bar at the bottom of each step, with the overall status and the Back and Next buttons, and its variant
// for phones.

const InstallFoot = createLazyComponent(() => import('../install/InstallFoot.tsx'), { fallback: null })
const SharedFoot = createLazyComponent(() => import('../share/summary/SharedFoot.tsx'), { fallback: null })

/**
 * Returns the overall status. Until the rules have loaded, it is the one computed at build time, and `mark`
 * has the attribute that flags it as such.
 */
function useStatus() {
  const firstVerdict = usePrecomputedResults()
  const readiness = useReadiness()
  return { ...(firstVerdict?.status ?? readiness), mark: firstVerdict && { 'data-first-verdict': true } }
}

/** Shows the overall status as a link to the Findings page. */
function Status(): React.JSX.Element {
  const { state, title, tone, mark } = useStatus()
  // Split the title after each `· `, into parts that are laid out separately.
  const titleParts = title.split(/(?<=· )/).map((part) => <span key={part}>{part}</span>)
  return (
    <a href="#findings" className={styles['status']} data-state={state} {...mark}>
      <VerdictLine tone={tone}>{titleParts}</VerdictLine>
    </a>
  )
}

interface Neighbour {
  readonly id: string
  readonly title: string
}

interface FootProps {
  readonly view: string
  /** The step that was visible last. */
  readonly step: string
}

/**
 * Returns the steps before and after a view. After the last optional step, and after a view that is not a
 * step, comes Install.
 */
function useNeighbours({
  view,
  step,
}: FootProps): Readonly<Record<'back' | 'next' | 'last', Neighbour | undefined>> {
  const steps = useTitledSteps(view)
  const last = steps.find(({ id }) => id === 'install')
  const index = steps.findIndex(({ id }) => id === view)
  if (index < 0) {
    // Only the Findings page leads back, to the step that the user came from.
    const back = view === 'findings' ? steps.find(({ id }) => id === step) : undefined
    return { back, next: last, last }
  }
  const next = view === 'install' ? undefined : (steps[index + 1] ?? last)
  return { back: steps[index - 1], next, last }
}

/**
 * The primary button. It leads to the next step, except on Install, and on a shared link for which the user
 * has a draft.
 */
function NextButton({
  view,
  next,
}: {
  readonly view: string
  readonly next: Neighbour | undefined
}): React.JSX.Element {
  const yours = useReceivedLink()?.yours
  if (view === 'shared' && yours) return <SharedFoot yours={yours} />
  return next ? (
    <ButtonLink href={`#${next.id}`} variant="primary">
      {messages.next(next.title)}
    </ButtonLink>
  ) : (
    <InstallFoot />
  )
}

export function StepFoot({ view, step }: FootProps): React.JSX.Element {
  const { back, next, last } = useNeighbours({ view, step })
  return (
    <>
      <Status />
      {view === 'start' && last && <ButtonLink href="#install">{messages.skipTo(last.title)}</ButtonLink>}
      {back && <ButtonLink href={`#${back.id}`}>{messages.back()}</ButtonLink>}
      <NextButton view={view} next={next} />
    </>
  )
}

/** Bottom bar on phones: the output with the status, or a button to leave it, and the neighbouring steps. */
export function PhoneBar({ view, step }: FootProps): React.JSX.Element {
  const { shortTitle, tone, mark } = useStatus()
  const { back, next } = useNeighbours({ view, step })
  return (
    <nav aria-label={messages.views()} className={styles['bar']}>
      {view === 'output' ? (
        <ButtonLink href={`#${step}`}>
          <Icon name="arrow-left" />
          {messages.backToForm()}
        </ButtonLink>
      ) : (
        <ButtonLink href="#output" className={styles['result']}>
          <VerdictLine tone={tone}>
            {messages.result()} <small {...mark}>{shortTitle}</small>
          </VerdictLine>
        </ButtonLink>
      )}
      {back && next && (
        <ButtonLink href={`#${back.id}`} aria-label={messages.back()}>
          <Icon name="arrow-left" />
        </ButtonLink>
      )}
      {view === 'output' && (tone === 'warning' || tone === 'error') ? (
        <ButtonLink href="#findings">
          <VerdictLine tone={tone}>{shortTitle}</VerdictLine>
        </ButtonLink>
      ) : (
        <NextButton view={view} next={next} />
      )}
    </nav>
  )
}
