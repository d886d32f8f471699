import { useState } from 'react'
import type { Failure, InstallationModel, WorstCaseVerdict } from '../../core/cluster/failures/index.ts'
import type { Footprint } from '../../core/index.ts'
import { Button } from '../../ui/Button.tsx'
import {
  describeMissedFailureTolerance,
  findMissedFailureTolerance,
} from '../../wizard/steps/high-availability/failures.ts'
import { createLazyComponent } from '../base/loading/lazy-component.tsx'
import styles from './Diagram.module.css'
import { listFootprintFigures } from './format-footprint.ts'
import { messages } from './messages.ts'
import { abbreviateZoneName } from './NodeGrid.tsx'

// The line below the diagram of pods on nodes. It warns about a risky placement. Otherwise it tells how to
// simulate a failure, and shows the footprint: the pods, CPU, memory and storage that the virtual cluster
// needs.

const FootprintDialog = createLazyComponent(() => import('./FootprintDialog.tsx'), { fallback: null })

/**
 * The pods, packed onto nodes as tightly as their scheduling rules allow, and the failures that they then
 * survive.
 */
export interface WorstPlacement {
  readonly installation: InstallationModel
  readonly verdict: WorstCaseVerdict
}

interface PodDiagramFooterProps {
  readonly installation: InstallationModel | null
  readonly worstPlacement: WorstPlacement | null
  readonly footprint: Footprint
  readonly canSimulate: boolean
  readonly onZoneFailure: (failure: Failure) => void
}

export function PodDiagramFooter({
  installation,
  worstPlacement,
  footprint,
  canSimulate,
  onZoneFailure,
}: PodDiagramFooterProps): React.JSX.Element | null {
  const riskCaption = canSimulate && worstPlacement ? describePlacementRisk(worstPlacement) : null
  if (riskCaption !== null) return <span>{riskCaption}</span>
  if (!installation) return null
  return (
    <>
      <span>{canSimulate && <FailureHint installation={installation} onZoneFailure={onZoneFailure} />}</span>
      <FootprintFigures footprint={footprint} />
    </>
  )
}

/** Returns a caption if the pods survive fewer failures than their number of replicas suggests. */
function describePlacementRisk({ installation, verdict }: WorstPlacement): string | null {
  const isDownWithoutFailure = verdict.tone === 'error'
  // This is the number of node failures that the pods are meant to survive, or null if they do survive them.
  const missedFailureTolerance = isDownWithoutFailure ? null : findMissedFailureTolerance(installation)
  if (missedFailureTolerance !== null)
    return messages.missedGoalCaption(describeMissedFailureTolerance(missedFailureTolerance))
  const doPodsShareNode = verdict.crowdedPodNames.length > 0
  return doPodsShareNode ? messages.worstPlacementCaption() : null
}

interface FailureHintProps {
  readonly installation: InstallationModel
  readonly onZoneFailure: (failure: Failure) => void
}

/** Offers a button for each zone. Without several zones, it invites the user to click a node. */
function FailureHint({ installation, onZoneFailure }: FailureHintProps): React.ReactNode {
  const { nodes, zones } = installation
  if (zones.length < 2) return messages.clickNodeHint()
  const failZone = (zoneName: string): void => {
    const zoneNodes = nodes.filter((node) => node.zone === zoneName)
    onZoneFailure({ nodes: zoneNodes.map(({ name }) => name) })
  }
  // A non-breaking space keeps the label apart from the first button, and on its line.
  return (
    <>
      {`${messages.failZoneHint()}\u00a0`}
      {zones.map(({ name }) => (
        <Button
          key={name}
          variant="link"
          aria-label={messages.failZoneButton(name)}
          onClick={() => failZone(name)}
        >
          {abbreviateZoneName(name)}
        </Button>
      ))}
    </>
  )
}

/** Shows the footprint in one line, with a button that opens its explanation. */
function FootprintFigures({ footprint }: { readonly footprint: Footprint }): React.JSX.Element {
  const [isDialogOpen, setDialogOpen] = useState(false)
  return (
    <>
      <div className={styles['footprint']}>
        <ul className={styles['figures']} aria-label={messages.footprint()}>
          {listFootprintFigures(footprint).map((figure) => (
            <li key={figure.label} title={figure.tooltip}>
              <b>{figure.value}</b> {figure.label}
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
