import { useState } from 'react'
import {
  describeMachineFailure,
  summariseMachineResilience,
  formatMachineTitle,
} from '../../core/cluster/failures/index.ts'
import type { Machine, MachinePlan, Readiness } from '../../core/index.ts'
import { isUnableToRun } from './headline.ts'
import { messages } from './messages.ts'
import { type GridCell, type GridColumn, type GridRow, maxGridColumns, NodeGrid } from './NodeGrid.tsx'
import { DiagramFrame } from './Picture.tsx'

// The diagram for a virtual cluster without a host cluster: the machines of Standalone, or the containers of
// the Docker driver. Clicking one switches it off and shows the effect.

const rows: readonly GridRow[] = [{ component: 'controlPlane' }, { component: 'workloads' }]

const buildCells = (machines: readonly Machine[]): readonly GridCell[] => [
  { podCount: machines.filter(({ isControlPlane }) => isControlPlane).length },
  { podCount: machines.filter(({ runsWorkloads }) => runsWorkloads).length },
]

interface MachinesProps {
  readonly machines: MachinePlan
  readonly readiness: Readiness
  readonly isFileFaulty: boolean
}

export function MachinesDiagram({ machines, readiness, isFileFaulty }: MachinesProps): React.JSX.Element {
  const [clickedNames, setClickedNames] = useState<readonly string[]>([])
  const { machines: allMachines } = machines
  // If there are too many machines, the last column stands for the rest.
  const shownMachines =
    allMachines.length > maxGridColumns ? allMachines.slice(0, maxGridColumns - 1) : allMachines
  const hiddenMachines = allMachines.slice(shownMachines.length)
  const canSimulate = !isUnableToRun(readiness)
  const failedNames = clickedNames.filter(
    (name) => canSimulate && shownMachines.some((machine) => machine.name === name),
  )
  const toggle = (name: string): void =>
    setClickedNames(
      failedNames.includes(name)
        ? failedNames.filter((failedName) => failedName !== name)
        : [...failedNames, name],
    )
  // One column for each machine, and one for the hidden ones.
  const columns = shownMachines.map((machine): GridColumn => ({
    kind: 'node',
    title: formatMachineTitle(machines, machine),
    name: formatMachineTitle(machines, machine),
    failureLabel: failedNames.includes(machine.name) ? messages.down() : undefined,
    cells: buildCells([machine]),
    onClick: canSimulate ? () => toggle(machine.name) : undefined,
  }))
  if (hiddenMachines.length > 0) {
    const title = messages.moreNodes(hiddenMachines.length)
    columns.push({
      kind: 'rest',
      title,
      name: `+${hiddenMachines.length}`,
      cells: buildCells(hiddenMachines),
    })
  }
  // The headline describes the simulated failure, or else which failures the machines survive.
  const { tone, text } = summariseMachineResilience(machines)
  const [apiEffect, workloadsEffect] =
    failedNames.length > 0 ? describeMachineFailure(machines, failedNames) : []
  const headline = apiEffect
    ? { tone: apiEffect.tone, title: `${apiEffect.title}: ${apiEffect.text}` }
    : { tone, title: text }
  return (
    <DiagramFrame
      headline={canSimulate ? headline : readiness}
      isStale={isFileFaulty}
      failureEffect={workloadsEffect ? `${workloadsEffect.title}: ${workloadsEffect.text}.` : ''}
      footer={canSimulate && <span>{messages.clickNode()}</span>}
    >
      <NodeGrid rows={rows} columns={columns} />
    </DiagramFrame>
  )
}
