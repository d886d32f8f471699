import { translate } from '../../i18n/index.ts'
import { ButtonLink } from '../../ui/Button.tsx'
import { Icon } from '../../ui/Icon.tsx'
import { VerdictLine } from '../../ui/Panel.tsx'
import { lazyWithPreload } from '../base/loading/first-paint.tsx'
import { openDialog } from '../base/state/open-dialog.ts'
import { openField } from '../base/routing/open-field.ts'
import { useReadiness } from '../base/state/readiness.ts'
import { current, useWizard } from '../base/state/store.ts'
import { useSteps } from '../base/state/deployment-mode.ts'
import { messages } from './messages.ts'
import styles from './StepFoot.module.css'

const InstallFoot = lazyWithPreload(() => import('../install/InstallFoot.tsx'), null)

function resolve(): void {
  const [open] = current().view.openValues
  if (open) openField(open.path)
  else openDialog({ name: 'host' })
}

/** The one status, which leads to the place that resolves it. */
function Status(): React.JSX.Element {
  const { state, title, tone } = useReadiness()
  const words = title.split(/(?<=· )/).map((part) => <span key={part}>{part}</span>)
  const props = {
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
  readonly href: string
  readonly title: string
}

/** The steps before and after a view. A view that is no step leads to the last one. */
function useNeighbours(view: string): {
  readonly back?: Neighbour
  readonly next?: Neighbour
  readonly last: Neighbour
} {
  const steps = useSteps(view)
  const isRunning = useWizard((state) => state.config.cluster.previous !== null)
  const last = {
    href: '#install',
    title: isRunning ? messages.apply() : translate(steps.at(-1)?.title ?? ''),
  }
  const all = [
    ...steps.slice(0, -1).map(({ id, title }) => ({ href: `#${id}`, title: translate(title) })),
    last,
  ]
  const index = steps.findIndex(({ id }) => id === view)
  const [back, next] = index < 0 ? [undefined, last] : [all[index - 1], all[index + 1]]
  return { ...(back && { back }), ...(next && { next }), last }
}

/** The blue button. The last step has an action of its own. */
const Onward = ({ next }: { readonly next: Neighbour | undefined }): React.JSX.Element =>
  next ? (
    <ButtonLink href={next.href} variant="primary">
      {messages.next(next.title)}
    </ButtonLink>
  ) : (
    <InstallFoot />
  )

/** Bottom bar of a step: the status, the way back and the way on. */
export function StepFoot({ view }: { readonly view: string }): React.JSX.Element {
  const { back, next, last } = useNeighbours(view)
  return (
    <>
      <Status />
      {view === 'start' && <ButtonLink href={last.href}>{messages.skipTo(last.title)}</ButtonLink>}
      {back && <ButtonLink href={back.href}>{messages.back()}</ButtonLink>}
      <Onward next={next} />
    </>
  )
}

interface PhoneBarProps {
  readonly view: string
  /** The step that was visible last. */
  readonly step: string
}

/** Bottom bar on phones: the output with the status, or a button to leave it, and the neighbouring steps. */
export function PhoneBar({ view, step }: PhoneBarProps): React.JSX.Element {
  const { short, tone, errors, warnings } = useReadiness()
  const { back, next } = useNeighbours(view)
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
            {messages.result()} <small>{short}</small>
          </VerdictLine>
        </ButtonLink>
      )}
      {back && next && (
        <ButtonLink href={back.href} aria-label={messages.back()}>
          <Icon name="arrow-left" />
        </ButtonLink>
      )}
      {view === 'output' && errors + warnings > 0 ? (
        <ButtonLink href="#findings">
          <VerdictLine tone={tone}>{short}</VerdictLine>
        </ButtonLink>
      ) : (
        <Onward next={next} />
      )}
    </nav>
  )
}
