import { useState } from 'react'
import {
  createLocalCluster,
  formatProgramInstallScript,
  findHostlessInstaller,
  listRequiredPrograms,
  formatProgramTitles,
  buildShellScript,
  type OperatingSystem,
  type TargetId,
  getTarget,
} from '../../core/exchange/installers/index.ts'
import { SegmentedControl } from '../../ui/SegmentedControl.tsx'
import { Fold } from '../../ui/Group.tsx'
import { useWizard } from '../base/state/store.ts'
import { detectOperatingSystem } from '../export/choices.ts'
import { findMaxReplicas } from '../base/state/host-needs.ts'
import { Commands } from './Commands.tsx'
import styles from './InstallSteps.module.css'
import { messages, systemNames } from './messages.ts'

const systems = Object.keys(systemNames) as readonly OperatingSystem[]

interface MissingProgramsProps {
  readonly target: TargetId
  /** Whether the host cluster is on the visitor's computer, and may not exist yet. */
  readonly isLocal: boolean
}

/**
 * The section "Get the tools" of the Install step. It shows how to install the programs that the steps use,
 * and how to create a local kind cluster.
 */
export function MissingPrograms({ target, isLocal }: MissingProgramsProps): React.JSX.Element {
  const version = useWizard(({ catalog }) => catalog.chartVersion)
  const nodes = useWizard(({ view }) => findMaxReplicas(view.effective))
  const [system, setSystem] = useState(detectOperatingSystem)
  const [isOpen, setOpen] = useState(isLocal)
  // The Docker driver is local too, but needs no host cluster.
  const needsKind = isLocal && !findHostlessInstaller(getTarget(target))
  const programs = listRequiredPrograms(getTarget(target), needsKind)
  return (
    <Fold
      title={messages.getTools()}
      value={!isOpen && formatProgramTitles(programs)}
      open={isOpen}
      onToggle={() => setOpen(!isOpen)}
    >
      <section className={styles['programs']} aria-label={messages.getTools()}>
        <div className={styles['head']}>
          <h2>{formatProgramTitles(programs)}</h2>
          <SegmentedControl
            name="system"
            label={messages.system()}
            options={systems.map((value) => ({ value, label: systemNames[value] }))}
            value={system}
            onChange={(value) => setSystem(systems.find((candidate) => candidate === value) ?? system)}
          />
        </div>
        <Commands script={buildShellScript(formatProgramInstallScript(system, programs, version), 'posix')} />
        {needsKind && (
          <>
            <h2>{messages.localCluster()}</h2>
            <Commands script={createLocalCluster(nodes, system)} />
          </>
        )}
      </section>
    </Fold>
  )
}
