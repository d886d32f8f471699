import { memo, useEffect, useMemo, useRef, useState } from 'react'
import {
  switchToWorstPlacement,
  type Failure,
  listFailedNodes,
  type PlannedInstallation,
  type WorstCaseVerdict,
  judgeWorstCaseSurvival,
} from '../../core/cluster/failures/index.ts'
import { type Footprint, planMachines, type Readiness, assessReadiness } from '../../core/index.ts'
import { Button } from '../../ui/Button.tsx'
import { describeUnmetFailures, findUnmetFailures } from '../../wizard/steps/high-availability/failures.ts'
import { createDeepEqualSelector, useDeferredSelector } from '../base/state/store.ts'
import { whatIfAddress, openWhatIf } from '../base/state/what-if.ts'
import styles from './Diagram.module.css'
import { listFootprintFigures } from './figures.ts'
import { isValuesFileFaulty } from './file-problem.ts'
import { chooseDiagramHeadline, isUnableToRun, describeNodeFailure } from './headline.ts'
import { consumeFocusReturn, useFailure, useCurrentView, useInstallation } from './installation.ts'
import { MachinesDiagram } from './MachinesDiagram.tsx'
import { messages } from './messages.ts'
import { DiagramFrame } from './Picture.tsx'
import { PodGrid } from './PodGrid.tsx'
import { formatDiskSizes, selectFootprint } from './volume-sizes.ts'
import { createLazyComponent } from '../base/loading/lazy-component.tsx'

// The diagram above the values file. It draws the pods on the host's nodes in the worst placement that their
// scheduling rules allow, says which failures the API and DNS survive, and shows the resource footprint.
// Clicking a node simulates its failure. An "installation" is the planned pods together with the host's
// nodes.

const FootprintDialog = createLazyComponent(() => import('./FootprintDialog.tsx'), { fallback: null })

const selectMachines = createDeepEqualSelector(({ config }) => planMachines(config))
/** Deferred like the pods, so that the headline always describes the pods that are shown. */
const selectReadiness = createDeepEqualSelector(({ view, config }) => assessReadiness(view, config))

/** Without a host cluster, it draws machines instead of pods. */
export default function Diagram(): React.JSX.Element {
  const machines = useDeferredSelector(selectMachines)
  const readiness = useDeferredSelector(selectReadiness)
  const isFileFaulty = useDeferredSelector(isValuesFileFaulty)
  const installation = useInstallation()
  const footprint = useDeferredSelector(selectFootprint)
  return machines ? (
    <MachinesDiagram {...{ machines, readiness, isFileFaulty }} />
  ) : (
    <PodDiagram {...{ installation, footprint, readiness, isFileFaulty }} />
  )
}

interface PodDiagramProps {
  readonly readiness: Readiness
  readonly isFileFaulty: boolean
  readonly installation: PlannedInstallation | null
  readonly footprint: Footprint
}

/** Memoised because most edits do not change the diagram. */
const PodDiagram = memo(function PodDiagram({
  readiness,
  isFileFaulty,
  installation,
  footprint,
}: PodDiagramProps): React.JSX.Element {
  const lastWorking = useLastWorking(isFileFaulty ? null : installation, footprint)
  const shownInstallation = lastWorking?.installation ?? installation
  const worstPlacement = useMemo(
    () =>
      shownInstallation && {
        installation: switchToWorstPlacement(shownInstallation),
        verdict: judgeWorstCaseSurvival(shownInstallation),
      },
    [shownInstallation],
  )
  // The simulated failure decides the headline. Only failures of nodes are shown here.
  const [simulatedFailure, setFailure] = useFailure(installation)
  const [isZoneDown, setZoneDown] = useState(false)
  const canSimulate = installation !== null && !isUnableToRun(readiness)
  const failure = canSimulate && simulatedFailure && 'nodes' in simulatedFailure ? simulatedFailure : null
  const failureEffect = worstPlacement && failure && describeNodeFailure(worstPlacement.installation, failure)
  const headline =
    failureEffect ??
    (worstPlacement && installation ? chooseDiagramHeadline(readiness, worstPlacement.verdict) : readiness)
  // Some nodes of a failed zone may not be drawn and cannot be clicked, so restoring one node restores the
  // whole zone.
  const onClickNode = (next: Failure | null): void => {
    const isRestored = isZoneDown && failure && next && listFailedNodes(next).length < failure.nodes.length
    setFailure(isRestored ? null : next)
    if (isRestored || !next || !failure) setZoneDown(false)
  }
  const onClickZone = (next: Failure): void => {
    setFailure(next)
    setZoneDown(true)
  }
  const caption =
    canSimulate && worstPlacement ? describeWeakness(worstPlacement.installation, worstPlacement.verdict) : ''
  function renderFooter(): React.ReactNode {
    if (isFileFaulty) return lastWorking && <span>{messages.lastWorking()}</span>
    if (caption !== '') return <span>{caption}</span>
    if (!installation) return null
    return (
      <FootprintFigures
        footprint={footprint}
        hint={canSimulate && <FailureHint installation={installation} onFailure={onClickZone} />}
      />
    )
  }
  return (
    <DiagramFrame
      headline={headline}
      action={worstPlacement && <WhatIfLink onOpen={() => setFailure(null)} />}
      isStale={isFileFaulty || !installation}
      isBusy={readiness.state === 'loading'}
      failureEffect={failureEffect?.detail ?? ''}
      footer={renderFooter()}
    >
      {worstPlacement && (
        <PodGrid
          installation={worstPlacement.installation}
          failure={failure}
          onFailure={canSimulate ? onClickNode : undefined}
          volumeSizes={formatDiskSizes(lastWorking?.footprint ?? footprint)}
          crowdedPodNames={worstPlacement.verdict.crowdedPodNames}
        />
      )}
    </DiagramFrame>
  )
})

/**
 * Remembers the last working installation and its footprint. They stay on the screen while the values file is
 * faulty.
 */
function useLastWorking(
  installation: PlannedInstallation | null,
  footprint: Footprint,
): { readonly installation: PlannedInstallation; readonly footprint: Footprint } | null {
  const [lastWorking, setLastWorking] = useState(installation && { installation, footprint })
  const hasChanged = installation !== lastWorking?.installation || footprint !== lastWorking.footprint
  if (installation && hasChanged) setLastWorking({ installation, footprint })
  return lastWorking
}

/**
 * Returns a caption if the pods survive fewer failures than their number of replicas suggests; otherwise an
 * empty string.
 */
function describeWeakness(installation: PlannedInstallation, verdict: WorstCaseVerdict): string {
  const unmetFailures = verdict.tone === 'error' ? null : findUnmetFailures(installation)
  if (unmetFailures !== null) return messages.unmetFailuresCaption(describeUnmetFailures(unmetFailures))
  return verdict.crowdedPodNames.length > 0 ? messages.worstPlacementCaption() : ''
}

interface FailureHintProps {
  readonly installation: PlannedInstallation
  readonly onFailure: (failure: Failure) => void
}

function FailureHint({ installation: { nodes, zones }, onFailure }: FailureHintProps): React.ReactNode {
  if (zones.length < 2) return messages.clickNode()
  const fail = (zone: string): void =>
    onFailure({ nodes: nodes.filter((node) => node.zone === zone).map(({ name }) => name) })
  // The label ends in a non-breaking space. A button shows only the end of its zone's name: `1a` for
  // `eu-west-1a`.
  return (
    <>
      {`${messages.clickZone()}\u00a0`}
      {zones.map(({ name }) => (
        <Button key={name} variant="link" aria-label={messages.failZone(name)} onClick={() => fail(name)}>
          {name.split('-').at(-1)}
        </Button>
      ))}
    </>
  )
}

function WhatIfLink({ onOpen }: { readonly onOpen: () => void }): React.JSX.Element {
  const currentView = useCurrentView()
  const button = useRef<HTMLButtonElement>(null)
  useEffect(() => {
    if (currentView !== whatIfAddress && consumeFocusReturn()) button.current?.focus()
  }, [currentView])
  const onClick = (): void => {
    // Clear the simulated failure, or the "What if" view would show a node that was clicked on another step.
    onOpen()
    openWhatIf(currentView)
  }
  return (
    <Button ref={button} variant="link" onClick={onClick}>
      {messages.whatIf()}
    </Button>
  )
}

function FootprintFigures({
  footprint,
  hint,
}: {
  readonly footprint: Footprint
  readonly hint: React.ReactNode
}): React.JSX.Element {
  const [isDialogOpen, setDialogOpen] = useState(false)
  return (
    <>
      <span>{hint}</span>
      <div className={styles['footprint']}>
        <ul className={styles['figures']} aria-label={messages.footprint()}>
          {listFootprintFigures(footprint).map(({ value, unit, title }) => (
            <li key={unit} title={title}>
              <b>{value}</b> {unit}
            </li>
          ))}
        </ul>
        <button
          type="button"
          aria-label={messages.explainFootprint()}
          aria-haspopup="dialog"
          title={messages.explainFootprint()}
          onClick={() => setDialogOpen(true)}
        />
      </div>
      {isDialogOpen && <FootprintDialog footprint={footprint} onClose={() => setDialogOpen(false)} />}
    </>
  )
}
