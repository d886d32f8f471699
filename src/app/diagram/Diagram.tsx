import { memo, useEffect, useMemo, useRef, useState } from 'react'
import {
  answersTo,
  type Failure,
  nodesOff,
  type PlannedInstallation,
} from '../../core/cluster/failures/index.ts'
import { footprint, type Footprint, machinesOf, type Readiness } from '../../core/index.ts'
import { Button, classNames } from '../../ui/Button.tsx'
import { VerdictLine } from '../../ui/Panel.tsx'
import { useReadiness } from '../base/state/readiness.ts'
import { memoSelector, useDeferredSelector, type WizardState } from '../base/state/store.ts'
import { FootprintFigures, figuresOf, shortBytes } from './figures.tsx'
import { lazyWithPreload } from '../base/loading/first-paint.tsx'
import { Boxes, isSandbox } from './Boxes.tsx'
import { largeView, openWhatIf } from '../base/state/what-if.ts'
import { headlineOf, isBlocked } from './headline.ts'
import { answerTitle, takesFocusBack, useFailure, useHere, useInstallation } from './installation.ts'
import { MachinesDiagram } from './MachinesDiagram.tsx'
import { messages } from './messages.ts'
import styles from './Diagram.module.css'

const FootprintDialog = lazyWithPreload(() => import('./FootprintDialog.tsx'), null)

const acceptedIn = (state: WizardState): boolean => state.view.shortage?.isAccepted === true
const unreadIn = (state: WizardState): boolean => state.config.unread !== null
const machinesIn = memoSelector(({ config }) => machinesOf(config))
const totalIn = memoSelector(({ view }) => footprint(view.manifests, view.effective))

/**
 * Diagram above the values: node failures that the cluster survives, pod placement and required resources. Clicking a box switches it off
 * and shows the effect.
 */
export default function Diagram(): React.JSX.Element {
  const machines = useDeferredSelector(machinesIn)
  return machines ? <MachinesDiagram machines={machines} /> : <Pods />
}

function Pods(): React.JSX.Element {
  return (
    <Drawn
      readiness={useReadiness()}
      isUnread={useDeferredSelector(unreadIn)}
      isAccepted={useDeferredSelector(acceptedIn)}
      installation={useInstallation()}
      total={useDeferredSelector(totalIn)}
    />
  )
}

interface DrawnProps {
  readonly readiness: Readiness
  /** The text in the editor is not valid YAML. */
  readonly isUnread: boolean
  readonly isAccepted: boolean
  readonly installation: PlannedInstallation | null
  readonly total: Footprint
}

/** Memoised because most edits do not change the diagram. */
const Drawn = memo(function Drawn({
  readiness,
  isUnread,
  isAccepted,
  installation,
  total,
}: DrawnProps): React.JSX.Element {
  const [tried, setFailure] = useFailure(installation)
  const canFail = !isBlocked(readiness)
  const failure = canFail && installation ? tried : null
  // While Helm rejects the file, the last picture stays.
  const [last, setLast] = useState(installation && { installation, total })
  if (installation && (installation !== last?.installation || total !== last.total))
    setLast({ installation, total })
  const stale = (isUnread || !installation) && styles['stale']
  return (
    <section
      className={styles['picture']}
      aria-label={messages.picture()}
      aria-busy={canFail && !installation}
    >
      {installation ? (
        <Head installation={installation} failure={failure} readiness={readiness} />
      ) : (
        <p className={styles['head']}>
          <VerdictLine tone={canFail ? 'plain' : readiness.tone}>
            {canFail ? messages.checking() : readiness.title}
          </VerdictLine>
        </p>
      )}
      {last && (
        <>
          <div className={classNames(styles['nodes'], stale)} inert={Boolean(stale)}>
            <Boxes
              installation={last.installation}
              failure={failure}
              onFailure={canFail ? setFailure : undefined}
              disks={disksIn(last.total)}
              isAccepted={isAccepted}
            />
          </div>
          <div className={classNames(stale)} inert={Boolean(stale)}>
            <Foot {...last} failure={failure} />
          </div>
        </>
      )}
    </section>
  )
})

/** Volume size per pod by workload name. */
export const disksIn = ({ workloads }: Footprint): Readonly<Record<string, string>> =>
  Object.fromEntries(
    workloads
      .filter(({ claims }) => claims.length > 0)
      .map(({ name, claims }) => [name, shortBytes(claims.reduce((sum, { size }) => sum + size, 0))]),
  )

interface PartProps {
  readonly installation: PlannedInstallation
  readonly failure: Failure | null
}

function Head({
  installation,
  failure,
  readiness,
}: PartProps & Pick<DrawnProps, 'readiness'>): React.JSX.Element {
  const here = useHere()
  const button = useRef<HTMLButtonElement>(null)
  useEffect(() => {
    if (here !== largeView && takesFocusBack()) button.current?.focus()
  }, [here])
  const headline = useMemo(() => headlineOf(readiness, installation), [readiness, installation])
  const [api] = failure ? answersTo(installation, failure) : []
  return (
    <div className={styles['head']}>
      <p>
        {failure ? (
          <VerdictLine tone={api?.tone ?? 'plain'}>{answerTitle(installation, failure)}</VerdictLine>
        ) : headline.tone === 'plain' ? (
          <span>{headline.title}</span>
        ) : (
          <VerdictLine tone={headline.tone}>{headline.title}</VerdictLine>
        )}
        {!failure && !isBlocked(readiness) && <Assumption installation={installation} />}
      </p>
      <Button ref={button} variant="quiet" size="small" icon="maximise" onClick={() => openWhatIf(here)}>
        {messages.whatIf()}
      </Button>
    </div>
  )
}

/** The assumed number of nodes, if the user has not entered it. */
function Assumption({ installation }: Pick<PartProps, 'installation'>): React.JSX.Element | null {
  const { assumed, size, zones } = installation
  if (assumed.length === 0 || isSandbox(installation)) return null
  const text = assumed.includes('zones') ? messages.ifZones(size, zones.length) : messages.ifNodes(size)
  return <span className={styles['assumption']}>{text}</span>
}

function Foot({
  installation,
  failure,
  total,
}: PartProps & { readonly total: Footprint }): React.JSX.Element {
  const [open, setOpen] = useState(false)
  const isOff = failure !== null && nodesOff(failure).length > 0
  const answers = answersTo(installation, failure)
  const [api, last] = [answers[0], answers.at(-1)]
  return (
    <>
      <output className={styles['said']}>
        {isOff && `${api?.text}. ${last?.tone === 'error' ? messages.podsDeleted() : messages.podsRunOn()}`}
      </output>
      {!isOff && (
        <div className={styles['foot']}>
          <FootprintFigures label={messages.footprint()} figures={figuresOf(total)}>
            <button
              type="button"
              aria-label={messages.explain()}
              aria-haspopup="dialog"
              title={messages.explain()}
              onClick={() => setOpen(true)}
            />
          </FootprintFigures>
        </div>
      )}
      {open && <FootprintDialog footprint={total} onClose={() => setOpen(false)} />}
    </>
  )
}
