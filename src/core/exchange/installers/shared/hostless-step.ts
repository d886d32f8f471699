import { t } from '../../../../i18n/index.ts'
import type { DeploymentMode } from '../../../cluster/topology/without-host.ts'
import type { JsonObject } from '../../../text/json.ts'
import { buildShellCommand, type PrintedCommand, type ShellWord } from '../../../text/shell/command.ts'
import type { MachinePlan } from '../../../cluster/assumptions/machines.ts'
import type { ChartVersionOrDetails } from './commands.ts'

// The types for installing a virtual cluster that has no host cluster ("hostless"): Standalone on Linux
// machines, or the Docker driver. It also has the step that checks the nodes after the installation.

/** A cluster to install without a host cluster. */
export interface HostlessInstallInput {
  readonly name: string
  readonly chart: ChartVersionOrDetails
  readonly machines: MachinePlan
  /** Whether any setting needs a licence. */
  readonly needsLicence: boolean
  readonly isFips: boolean
  /** The values file; null if an earlier command has saved the pasted values on the server. */
  readonly valuesFileName: string | null
}

/** A step of such an installation, with commands for a POSIX shell. */
export interface HostlessStep {
  /** The step `nodes` adds worker nodes, and `see` shows that the installation worked. */
  readonly id: 'check' | 'install' | 'join' | 'nodes' | 'see' | 'connect'
  readonly title: string
  /** What the user should see after the commands, in a few words; empty if there is nothing to see. */
  readonly result: string
  readonly note: string
  /** One or more commands, joined into a block that is pasted at once. */
  readonly commands: PrintedCommand
}

/**
 * Returns the step that lists the nodes. Machines that run no workloads are not nodes, so they are not
 * counted.
 */
export function buildNodeCheckStep({ machines }: MachinePlan): HostlessStep {
  const count = machines.filter(({ runsWorkloads }) => runsWorkloads).length
  return {
    id: 'see',
    title: t`See that it worked`,
    commands: buildShellCommand('kubectl get', 'nodes'),
    result: count === 1 ? t`you should see 1 node, Ready` : t`you should see ${count} nodes, all Ready`,
    note: '',
  }
}

/** How a tool installs without a host cluster. */
export interface HostlessInstaller {
  readonly deploymentMode: DeploymentMode
  readonly buildSteps: (setup: HostlessInstallInput) => readonly HostlessStep[]
  /** Builds the command that installs another version. */
  readonly buildUpgradeCommand: (
    name: string,
    chart: ChartVersionOrDetails,
    valuesFile: ShellWord,
    valuesInFile: JsonObject,
  ) => PrintedCommand
  /**
   * Set if the commands run on a Linux server, and not on the user's computer: the command that saves pasted
   * values there.
   */
  readonly saveValuesOnServerCommand?: string
}
