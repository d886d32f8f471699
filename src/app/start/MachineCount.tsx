import { planMachines } from '../../core/index.ts'
import { SegmentedControl } from '../../ui/SegmentedControl.tsx'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { messages } from './messages.ts'
import styles from './StartStep.module.css'
import type { Config } from '../../core/config.ts'

const offeredCounts = [1, 2, 3, 4, 5]

/**
 * Asks how many machines a Standalone vCluster (one without a host cluster) runs on, and says how many of
 * them are control planes and workers.
 */
export default function MachineCount({ config }: { readonly config: Config }): React.JSX.Element | null {
  const machines = planMachines(config)
  if (!machines) return null
  const { machines: allMachines, controlPlaneCount, workerCount, store } = machines
  const counts = [...new Set([...offeredCounts, allMachines.length])].map(String)
  // Any store but SQLite could run several control planes, if there were enough machines.
  const hasTooFewMachines = store !== 'sqlite' && controlPlaneCount === 1
  return (
    <div className={styles['count']}>
      <b aria-hidden="true">{messages.machineCountQuestion()}</b>
      <SegmentedControl
        name="start-machines"
        label={messages.machineCountQuestion()}
        options={counts.map((value) => ({ value, label: value }))}
        value={String(allMachines.length)}
        onChange={(value) => dispatchEdit({ cluster: { nodes: Number(value) } })}
      />
      <small>
        {hasTooFewMachines
          ? messages.fewerThanThreeMachines()
          : messages.machineRoles(controlPlaneCount, workerCount)}
      </small>
    </div>
  )
}
