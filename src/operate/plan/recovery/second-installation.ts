import { t } from '../../../i18n/index.ts'
import { buildHelmInstallOrUpgrade } from '../../../core/exchange/installers/shared/commands.ts'
import { toChartWithRepositoryUrl } from '../../../core/exchange/installers/shared/own-registry.ts'
import { requiredShellVariable } from '../../../core/text/shell/command.ts'
import { declarePlaceholderVariable } from '../../../core/text/shell/compose.ts'
import { buildDataRestoreBlocks } from '../../runbook/back-up.ts'
import { addWrongClusterGuards } from '../../runbook/host-guard.ts'
import { buildRolloutWaits } from '../../runbook/installers.ts'
import { type RunbookBlock, runbookBlock } from '../../runbook/write.ts'
import { buildCliSwitchBlocks, dependsOnCliVersion } from '../cli-version.ts'
import { doesCommandTakeValuesFile } from '../files.ts'
import { buildRunbookContextOfState, type PlanInput, type PlannedUpgrade, getPrintedNames } from '../input.ts'
import { buildValuesVariableBlock, formatUpgradeTargets } from './previous-release.ts'

// After some upgrades, a virtual cluster can no longer run its previous backing store or distribution. Its
// backup must then be restored in a second installation. This file writes the instructions for that. A
// "block" is one paragraph, warning or command.

/**
 * Returns the instructions to install a second virtual cluster in a new namespace, and to restore the backup
 * there. The first virtual cluster and its workloads stay as they are. If we have no safe commands for this
 * task, only a warning describes it.
 */
export function explainSecondInstallation(
  input: PlanInput,
  upgrade: PlannedUpgrade,
): readonly RunbookBlock[] {
  const warning = runbookBlock.warning(
    t`After the upgrade to ${formatUpgradeTargets([upgrade])}, this virtual cluster cannot run its previous store or distribution. Restore the backup in a second one, and move the volumes of the workloads there.`,
  )
  // The second installation gets the chart and values from before the upgrade, and the same release name.
  const oldChartAndValues = upgrade.from
  const secondRelease = { ...getPrintedNames(input), namespace: 'NEW-NAMESPACE', isUpgrade: false }
  // Helm always installs the second release, whichever installer manages the first. An installer has a name
  // and a namespace too. For Helm, they are those of the release.
  const helmInstaller = { tool: 'helm', ...secondRelease } as const
  // A runbook context has what commands need to know about an installation, such as the names of its objects.
  const runbookContext = buildRunbookContextOfState(
    { ...input, installer: helmInstaller },
    oldChartAndValues,
    secondRelease,
  )
  // Without a host cluster, there is no runbook context, and no namespace to install into.
  if (!runbookContext) return [warning]

  // With the same values, the second installation would use the same external store as the first.
  const { store } = runbookContext.topology
  const hasExternalStore = store === 'external-database' || store === 'external-etcd'
  if (hasExternalStore) return [warning]

  // The guards make the commands stop unless kubectl points to the host cluster.
  const restoreBlocks = addWrongClusterGuards(runbookContext, buildDataRestoreBlocks(runbookContext))
  const isDataRestorable = restoreBlocks.length > 0
  if (!isDataRestorable) return [warning]

  const oldChart = toChartWithRepositoryUrl(oldChartAndValues, oldChartAndValues.catalog)
  const installCommand = buildHelmInstallOrUpgrade(secondRelease, oldChart, requiredShellVariable('VALUES'))
  const installBlock = runbookBlock.titledCommand(
    t`Install a second virtual cluster`,
    [installCommand, ...buildRolloutWaits(runbookContext)],
    t`Replace NEW-NAMESPACE, here and below.`,
  )
  // Some restore commands need the version of the vcluster CLI that fits the old chart.
  const cliBlocks = dependsOnCliVersion(restoreBlocks) ? buildCliSwitchBlocks(oldChartAndValues) : []
  return [warning, buildOldValuesBlock(input), installBlock, ...cliBlocks, ...restoreBlocks]
}

/**
 * Returns the command that sets the shell variable `VALUES` to the file with the old values. Helm needs a
 * plain values file. If the user's installer has no such file, the user must first copy the values into one.
 */
function buildOldValuesBlock(input: PlanInput): RunbookBlock {
  if (doesCommandTakeValuesFile(input)) return buildValuesVariableBlock()
  return runbookBlock.command(
    declarePlaceholderVariable('VALUES', 'FILE'),
    t`Save the previous values by themselves, and replace FILE with their name.`,
  )
}
