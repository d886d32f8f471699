import { getInstallerOperations } from '../../../core/exchange/installers/tools.ts'
import { findObsoleteObjects } from '../../../core/exchange/installers/shared/obsolete-objects.ts'
import type { JsonObject } from '../../../core/text/json.ts'
import type { ShellWord } from '../../../core/text/shell/command.ts'
import { buildInstallerApplyBlocks } from '../../runbook/installers.ts'
import type { RunbookBlock } from '../../runbook/write.ts'
import {
  buildRunbookContextOfState,
  type PlanInput,
  type PlannedUpgrade,
  getInstallerForCommands,
  renderStateWithPrintedNames,
} from '../input.ts'
import { buildHostlessApplyBlocks } from '../without-host.ts'

// Writes the commands with which an installer applies the previous state again, after an upgrade has failed.
// A state is a chart version with its values.

interface CommandArguments {
  /** The file with the previous values: a file name, or a shell variable. */
  readonly valuesFile: ShellWord
  /** A shell variable with the previous chart version. If it is undefined, the commands name the version. */
  readonly chartVersionVariable: ShellWord | undefined
}

/** Returns one set of commands that serves for whichever of the upgrades has failed. */
export function buildReapplyCommands(
  input: PlanInput,
  upgrades: readonly PlannedUpgrade[],
  { valuesFile, chartVersionVariable }: CommandArguments,
): readonly RunbookBlock[] {
  // The commands are written for the first upgrade. The user adapts them to a later upgrade through the
  // values file and the version variable.
  const [firstUpgrade] = upgrades
  if (!firstUpgrade) return []
  const { from: previousState, to: failedState } = firstUpgrade

  // A runbook context has what commands need to know about the objects on the host cluster, such as their
  // names.
  const previousContext = buildRunbookContextOfState(input, previousState)
  const isHostless = previousContext === null
  if (isHostless) {
    const changeBack = { oldRelease: failedState, newRelease: previousState }
    return buildHostlessApplyBlocks(input, changeBack, { valuesFile, chartVersionVariable })
  }

  // Argo CD does not delete the objects that are no longer rendered, so the commands have to name them.
  const needsPruning = getInstallerOperations(input.installer).prune !== undefined
  return buildInstallerApplyBlocks({
    contextAfterChange: previousContext,
    installer: getInstallerForCommands(input),
    isInstallerPaused: false,
    valuesFile,
    chartVersionVariable,
    obsoleteObjects: needsPruning
      ? upgrades.flatMap((upgrade) => listAddedObjects(input, upgrade))
      : undefined,
  })
}

/** Lists the objects that an upgrade adds, which become obsolete when it is undone. */
function listAddedObjects(input: PlanInput, { from, to }: PlannedUpgrade): readonly JsonObject[] {
  // If the release name is unknown, printed commands show NAME instead. The objects must be named to match,
  // such as `NAME-etcd`.
  const upgradedManifests = renderStateWithPrintedNames(input, to).manifests
  const previousManifests = renderStateWithPrintedNames(input, from).manifests
  return findObsoleteObjects(upgradedManifests, previousManifests)
}
