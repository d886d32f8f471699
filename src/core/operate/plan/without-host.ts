import { t } from '../../../i18n/index.ts'
import type { RenderedRelease } from '../../cluster/changes/rendered-release.ts'
import { buildDockerDriverCommand } from '../../exchange/installers/docker/commands.ts'
import {
  mergeStandaloneValuesFiles,
  buildSystemctlCommand,
} from '../../exchange/installers/standalone/commands.ts'
import { tools } from '../../exchange/installers/tools.ts'
import { findHostlessInstaller } from '../../exchange/installers/shared/target.ts'
import { buildShellCommand, type PrintedCommand } from '../../text/shell/command.ts'
import { planMachines } from '../../cluster/assumptions/machines.ts'
import type { AppliedChange } from '../runbook/installers.ts'
import { type PlanInput, getInstallerForCommands, getReleaseForCommands } from './input.ts'
import {
  type HostlessCluster,
  buildHostlessSnapshotRestore,
  buildHostlessSnapshotBlocks,
  warnOfInferredUpgrade,
} from '../runbook/without-host.ts'
import { type RunbookBlock, convertToolStepsToBlocks, runbookBlock } from '../runbook/write.ts'

// The commands of an upgrade plan for virtual clusters without a host cluster ("hostless"): Standalone, which
// runs as a service on Linux machines, and the Docker driver.

const buildHealthCheck = ({ runningRelease }: PlanInput): readonly PrintedCommand[] => [
  runningRelease.deploymentMode === 'docker'
    ? buildDockerDriverCommand('list')
    : buildSystemctlCommand('is-active'),
  buildShellCommand('kubectl get', 'nodes'),
]

/** Returns the instructions to check that Standalone or a Docker cluster is the right one, and healthy. */
export const buildHostlessCheckBlocks = (input: PlanInput, version: string): readonly RunbookBlock[] => [
  runbookBlock.command(
    buildShellCommand('kubectl config current-context'),
    t`You should see the context of this virtual cluster.`,
  ),
  runbookBlock.titledCommand(
    t`Check the service and its nodes`,
    buildHealthCheck(input),
    input.runningRelease.deploymentMode === 'docker'
      ? t`You should see ${getReleaseForCommands(input).name} in the list, and all nodes Ready. If the name is not there, stop: this plan is for the Docker driver.`
      : t`On a control-plane machine, you should see "active", and all nodes Ready.`,
  ),
  runbookBlock.text(t`Continue only if it runs vCluster ${version}. These commands do not check that.`),
]

/** Returns the cluster of a state with its machines; null if it has a host cluster. */
function buildHostlessCluster(
  input: PlanInput,
  { catalog, overrides }: RenderedRelease,
): HostlessCluster | null {
  const config = { ...input.config, release: getReleaseForCommands(input) }
  const cluster = { ...config.cluster, previous: null, tool: input.runningRelease.deploymentMode }
  const machines = planMachines({ ...config, cluster, overrides })
  return machines && { config, catalog, machines }
}

export function buildHostlessBackupBlocks(input: PlanInput, state: RenderedRelease): readonly RunbookBlock[] {
  const cluster = buildHostlessCluster(input, state)
  return cluster ? buildHostlessSnapshotBlocks(cluster) : []
}

export function buildHostlessRestoreBlocks(
  input: PlanInput,
  state: RenderedRelease,
): readonly RunbookBlock[] {
  const cluster = buildHostlessCluster(input, state)
  return cluster ? buildHostlessSnapshotRestore(cluster) : []
}

/**
 * Returns the instructions to apply a new state to Standalone or a Docker cluster, and to repeat the health
 * check.
 */
export function buildHostlessApplyBlocks(
  input: PlanInput,
  from: RenderedRelease,
  { catalog, overrides }: RenderedRelease,
  {
    file = 'values.yaml',
    laterFiles = [],
    version = catalog.chartVersion,
  }: Pick<AppliedChange, 'file' | 'laterFiles' | 'version'>,
): readonly RunbookBlock[] {
  const [installer, release] = [getInstallerForCommands(input), getReleaseForCommands(input)]
  const { deploymentMode } = input.runningRelease
  const isNewVersion = from.catalog.chartVersion !== catalog.chartVersion
  const chart = { chartVersion: version }
  // With Standalone, `apply` only replaces the settings, so a new version needs the `upgrade` command
  // instead.
  const hostless = findHostlessInstaller(tools[installer.tool])
  const isStandalone = Boolean(hostless?.saveValuesOnServerCommand)
  const merge = mergeStandaloneValuesFiles(file, laterFiles)
  const change = { installer, release, chart, file, overridingValuesFiles: laterFiles, isPaused: false }
  return [
    ...(isNewVersion && deploymentMode === installer.tool ? [warnOfInferredUpgrade({ deploymentMode })] : []),
    ...(isNewVersion && hostless && isStandalone
      ? [
          ...convertToolStepsToBlocks(merge.steps),
          runbookBlock.titledCommand(
            t`Install the new version`,
            hostless.buildUpgradeCommand(release.name, chart, merge.file, overrides),
          ),
        ]
      : convertToolStepsToBlocks(tools[installer.tool].operations.apply(change))),
    runbookBlock.titledCommand(
      t`Check the service and its nodes`,
      buildHealthCheck(input),
      t`You should see the same result as before.`,
    ),
  ]
}
