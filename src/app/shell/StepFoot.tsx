import { ButtonLink } from '../../ui/Button.tsx'
import { Icon } from '../../ui/Icon.tsx'
import { VerdictLine } from '../../ui/Panel.tsx'
import { lazyWithPreload } from '../base/loading/first-paint.tsx'
import { useFirstVerdict } from '../base/loading/first-verdict.ts'
import { openDialog } from '../base/state/open-dialog.ts'
import { openField, openInput } from '../base/routing/open-field.ts'
import { useReceivedLink } from '../base/routing/received-link.ts'
import { useReadiness } from '../base/state/readiness.ts'
import { current } from '../base/state/store.ts'
import { useInvalidInputs } from '../base/state/invalid-inputs.ts'
import { messages } from './messages.ts'
import styles from './StepFoot.module.css'
import { useTitledSteps } from './Steps.tsx'

const InstallFoot = lazyWithPreload(() => import('../install/InstallFoot.tsx'), null)
const SharedFoot = lazyWithPreload(() => import('../share/summary/SharedFoot.tsx'), null)

function resolve(): void {
  const [input] = useInvalidInputs.getState().toCorrect
  const [open] = current().view.openValues
  if (input) openInput(input)
  else if (open) openField(open.path)
  else openDialog({ name: 'host' })
}

/** The status, which may still be that of the build, and the props of the element that shows it. */
function useStatus() {
  const [first, derived] = [useFirstVerdict(), useReadiness()]
  return { ...(first?.status ?? derived), mark: first && { 'data-first-verdict': true } }
}

/** The one status, which leads to the place that resolves it. */
function Status(): React.JSX.Element {
  const { state, title, tone, mark } = useStatus()
  const words = title.split(/(?<=· )/).map((part) => <span key={part}>{part}</span>)
  const props = {
    ...mark,
    className: styles['status'],
    'data-state': state,
    children: <VerdictLine tone={tone}>{words}</VerdictLine>,
  }
  if (state === 'loading' || state === 'ready') return <p {...props} />
  if (state === 'unchecked' || state === 'unfilled')
    return <button type="button" onClick={resolve} {...props} />
  return (
    <a href={state === 'unplaced' ? '#high-availability' : '#findings'} {...props}>
      {props.children}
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

/** The steps before and after a view. Every way ends at Install: that of the last optional step, and of a view that is no step. */
function useNeighbours({
  view,
  step,
}: FootProps): Readonly<Record<'back' | 'next' | 'last', Neighbour | undefined>> {
  const steps = useTitledSteps(view)
  const last = steps.find(({ id }) => id === 'install')
  const index = steps.findIndex(({ id }) => id === view)
  if (index < 0) return { back: steps.find(({ id }) => view === 'findings' && id === step), next: last, last }
  return { back: steps[index - 1], next: view === 'install' ? undefined : (steps[index + 1] ?? last), last }
}

/** The blue button. Install, and a link beside a draft, have actions of their own. */
function Onward({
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

/** Bottom bar of a step: the status, the way back and the way on. */
export function StepFoot({ view, step }: FootProps): React.JSX.Element {
  const { back, next, last } = useNeighbours({ view, step })
  return (
    <>
      <Status />
      {view === 'start' && last && <ButtonLink href="#install">{messages.skipTo(last.title)}</ButtonLink>}
      {back && <ButtonLink href={`#${back.id}`}>{messages.back()}</ButtonLink>}
      <Onward view={view} next={next} />
    </>
  )
}

/** Bottom bar on phones: the output with the status, or a button to leave it, and the neighbouring steps. */
export function PhoneBar({ view, step }: FootProps): React.JSX.Element {
  const { short, tone, errors, warnings, mark } = useStatus()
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
            {messages.result()} <small {...mark}>{short}</small>
          </VerdictLine>
        </ButtonLink>
      )}
      {back && next && (
        <ButtonLink href={`#${back.id}`} aria-label={messages.back()}>
          <Icon name="arrow-left" />
        </ButtonLink>
      )}
      {view === 'output' && errors + warnings > 0 ? (
        <ButtonLink href="#findings">
          <VerdictLine tone={tone}>{short}</VerdictLine>
        </ButtonLink>
      ) : (
        <Onward view={view} next={next} />
      )}
    </nav>
  )
}
