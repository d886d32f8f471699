import { useState } from 'react'
import { answersWithout, machinesVerdict, machineTitle } from '../../core/cluster/failures/index.ts'
import type { Machine, Machines, Readiness } from '../../core/index.ts'
import { isBlocked } from './headline.ts'
import { messages } from './messages.ts'
import { type GridCell, type GridColumn, type GridRow, maxGridColumns, NodeGrid } from './NodeGrid.tsx'
import { Picture } from './Picture.tsx'

const rows: readonly GridRow[] = [{ kind: 'controlPlane' }, { kind: 'workloads' }]

const cellsOf = (machines: readonly Machine[]): readonly GridCell[] => [
  { count: machines.filter(({ isControlPlane }) => isControlPlane).length },
  { count: machines.filter(({ runsWorkloads }) => runsWorkloads).length },
]

interface MachinesProps {
  readonly machines: Machines
  readonly status: Readiness
  readonly isFaulty: boolean
}

/** The machines of Standalone, or the containers of a Docker cluster. Clicking one switches it off and shows the effect. */
export function MachinesDiagram({ machines, status, isFaulty }: MachinesProps): React.JSX.Element {
  const [clicked, setClicked] = useState<readonly string[]>([])
  const { all } = machines
  const shown = all.length > maxGridColumns ? all.slice(0, maxGridColumns - 1) : all
  const rest = all.slice(shown.length)
  const canFail = !isBlocked(status)
  const off = clicked.filter((name) => canFail && shown.some((one) => one.name === name))
  const toggle = (name: string): void =>
    setClicked(off.includes(name) ? off.filter((one) => one !== name) : [...off, name])
  const columns = shown.map((machine): GridColumn => ({
    kind: 'node',
    title: machineTitle(machines, machine),
    name: machineTitle(machines, machine),
    off: off.includes(machine.name) ? messages.off() : undefined,
    cells: cellsOf([machine]),
    onClick: canFail ? () => toggle(machine.name) : undefined,
  }))
  if (rest.length > 0) {
    const title = messages.moreNodes(rest.length)
    columns.push({ kind: 'rest', title, name: `+${rest.length}`, cells: cellsOf(rest) })
  }
  const { tone, text } = machinesVerdict(machines)
  const [api, workloads] = off.length > 0 ? answersWithout(machines, off) : []
  const headline = api ? { tone: api.tone, title: `${api.title}: ${api.text}` } : { tone, title: text }
  return (
    <Picture
      headline={canFail ? headline : status}
      isStale={isFaulty}
      effect={workloads ? `${workloads.title}: ${workloads.text}.` : ''}
      foot={canFail && <span>{messages.clickNode()}</span>}
    >
      <NodeGrid rows={rows} columns={columns} />
    </Picture>
  )
}
