import { t } from '../../../i18n/index.ts'
import type { RenderedRelease } from '../../cluster/changes/rendered-release.ts'
import {
  buildShellCommand,
  matchesProgramCall,
  concatShellWords,
  type ShellWord,
} from '../../text/shell/command.ts'
import { buildDataBackupBlocks } from '../runbook/back-up.ts'
import { listProgramCalls, type RunbookBlock, runbookBlock } from '../runbook/write.ts'
import {
  listRequiredStepNames,
  findRunbookContextOfState,
  type PlanInput,
  type PlannedUpgrade,
} from './input.ts'
import { buildHostlessBackupBlocks } from './without-host.ts'

// Decides when an upgrade plan takes a backup, and which version of the vCluster CLI its commands need.

/** Checks whether the version of the vCluster CLI matters for any command in the blocks. */
export const dependsOnCliVersion = (blocks: readonly RunbookBlock[]): boolean =>
  listProgramCalls(blocks).some((call) =>
    matchesProgramCall(call, 'vcluster create', 'vcluster snapshot', 'vcluster restore'),
  )

/**
 * Returns the command that installs the vCluster CLI in the version of a chart; empty for Standalone. The CLI
 * parses values with its own schema, whatever chart it installs, and it finds a release only by its exact
 * tag. Sources: loft-sh/vcluster pkg/cli/create_helm.go, pkg/upgrade/upgrade.go at v0.20.0 and v0.36.0.
 */
export const buildCliSwitchBlocks = (
  { catalog, deploymentMode }: RenderedRelease,
  version: ShellWord = catalog.chartVersion,
): readonly RunbookBlock[] =>
  deploymentMode === 'standalone'
    ? []
    : [
        runbookBlock.command(
          buildShellCommand('vcluster upgrade', ['--version', concatShellWords('v', version)]),
          t`This replaces the vCluster CLI on this machine, because each version has its own settings and commands. If a package manager installed it, download that release instead.`,
        ),
      ]

/**
 * A backup is taken before the first upgrade, before one that cannot be rolled back, and where an effect of
 * the upgrade asks for it.
 */
export const needsBackupBeforeUpgrade = (upgrade: PlannedUpgrade, isFirst: boolean): boolean =>
  isFirst ||
  upgrade.undoMethod.kind !== 'roll-back' ||
  (['snapshot', 'snapshot-etcd', 'try-on-a-copy'] as const).some((name) =>
    listRequiredStepNames(upgrade).has(name),
  )

/** Returns the instructions to back up the virtual cluster as it is before an upgrade. */
export function buildUpgradeBackupBlocks(
  input: PlanInput,
  { from }: PlannedUpgrade,
): readonly RunbookBlock[] {
  const facts = findRunbookContextOfState(input, from)
  if (facts) return buildDataBackupBlocks(facts)
  // There are no such facts for Standalone and the Docker driver, whose control plane does not run in pods.
  return [
    runbookBlock.text(t`Keep a copy of the running values with the snapshot.`),
    ...buildHostlessBackupBlocks(input, from),
  ]
}
