import { t } from '../../i18n/index.ts'
import type { RenderedRelease } from '../../core/cluster/changes/rendered-release.ts'
import {
  buildShellCommand,
  matchesProgramCall,
  concatShellWords,
  type ShellWord,
} from '../../core/text/shell/command.ts'
import { listProgramCalls, type RunbookBlock, runbookBlock } from '../runbook/write.ts'

// Some commands of an upgrade plan need the vCluster CLI in the same version as the chart. The CLI parses
// values with its own schema, whatever chart it installs. Source: loft-sh/vcluster pkg/cli/create_helm.go at
// v0.20.0 and v0.36.0.

/** Checks whether the version of the vCluster CLI matters for any command in the blocks. */
export function dependsOnCliVersion(blocks: readonly RunbookBlock[]): boolean {
  return listProgramCalls(blocks).some((call) =>
    matchesProgramCall(call, 'vcluster create', 'vcluster snapshot', 'vcluster restore'),
  )
}

/**
 * Returns the runbook block that installs the vCluster CLI in the version of a chart, or no block for
 * Standalone. The CLI finds a version only by its exact tag. Source: loft-sh/vcluster pkg/upgrade/upgrade.go
 * at v0.20.0 and v0.36.0.
 * @param version a shell variable, if the plan keeps the chart version in one
 */
export function buildCliSwitchBlocks(
  { catalog, deploymentMode }: RenderedRelease,
  version: ShellWord = catalog.chartVersion,
): readonly RunbookBlock[] {
  if (deploymentMode === 'standalone') return []
  const versionTag = concatShellWords('v', version)
  return [
    runbookBlock.command(
      buildShellCommand('vcluster upgrade', ['--version', versionTag]),
      t`This replaces the vCluster CLI on this machine, because each version has its own settings and commands. If a package manager installed it, download that release instead.`,
    ),
  ]
}
