import type { LoadedChart } from '../../chart/render-config.ts'
import type { ChangeEffect } from '../../cluster/changes/effect.ts'
import type { Upgrade, RollbackAnalysis } from '../../cluster/changes/upgrade.ts'
import { needsValueCorrection } from '../../cluster/changes/corrections.ts'
import type { RenderedRelease } from '../../cluster/changes/rendered-release.ts'
import type { RemedyStepId } from '../../cluster/changes/remedy-steps.ts'
import { renderReleaseWithGivenPatchVersion } from '../../cluster/running-changes.ts'
import type { Config, Edit, InstallerDetails, Release } from '../../config.ts'
import type { DeriveOptions } from '../../derive.ts'
import { getInstallerOperations } from '../../exchange/installers/tools.ts'
import type { ChartRenderEncoders } from '../../text/go/encodings.ts'
import type { JsonObject } from '../../text/json.ts'
import { type RunbookContext, collectRunbookContext } from '../runbook/runbook-context.ts'
import type { RunbookBlock, RunbookSection } from '../runbook/write.ts'

// The types that all parts of an upgrade plan share, and helpers that read the plan's input.
//
// A plan leads through "states": `runningRelease`, any intermediate versions, and `newRelease`. Each is a
// `RenderedRelease`: a chart version with its values and rendered objects. In contrast, a plain `release` is
// the name and namespace under which the states are installed.

/** A step of the plan. `edits` is set if the step corrects the new values. */
export interface PlanStep extends RunbookSection {
  readonly edits?: readonly Edit[]
  /** The change is complete without this step. Optional steps come last. */
  readonly isOptional?: true
}

/** A file that the plan adds, for a state whose values are in none of the user's files. */
export interface PlanFile {
  readonly name: string
  readonly state: RenderedRelease
  /**
   * Whether the file is a whole HelmRelease, Application or Terraform file, based on the user's own, and not
   * only a values file.
   */
  readonly isWholeInstallerFile: boolean
}

/** The files that a plan was made from. */
export interface InputFiles {
  /** No step writes to any of these. */
  readonly allFileNames: readonly string[]
  /** The file with the running state, if the installer can apply it unchanged. */
  readonly runningStateFile?: string | undefined
  /** The file with the new state, if the installer can apply it unchanged. */
  readonly newStateFile?: string | undefined
  /** The file with the secret values, which commands pass after `newStateFile`. */
  readonly secretValuesFile?: string | undefined
}

/** A chart of the user that has a lock file. */
export interface LockedChart {
  readonly folder: string
  readonly lockFile: string
  /** Its folder `charts` has packed dependencies. We cannot tell whether Git ignores them. */
  readonly hasPackedDependencies: boolean
}

/** The change to the user's own files for one upgrade. */
export interface FilePatch {
  /**
   * The name of the patch file for `git apply`. Null if there is none, and the user has to follow
   * `instructions`.
   */
  readonly name: string | null
  /** The files that change. */
  readonly files: readonly string[]
  readonly instructions: readonly string[]
  /** What else the patch changes, if the steps do not cover that. */
  readonly warning?: string | undefined
  /** Only the version in a comment changes, which has no effect on the cluster. */
  readonly isCommentOnly?: boolean
  /** The changed charts that have a lock file, which `helm dependency update` must renew. */
  readonly lockedCharts?: readonly LockedChart[]
}

export interface PlanInput {
  /** The new configuration. Its `cluster.previous` describes the running release. */
  readonly config: Config
  readonly runningRelease: RenderedRelease
  readonly newRelease: RenderedRelease
  /**
   * The chart of the new state. The charts of the other states are in its `runningChart` and
   * `intermediateCharts`.
   */
  readonly chart: LoadedChart
  readonly installer: InstallerDetails
  /** Optional encoders, such as for base64, that render the chart faster than the built-in ones. */
  readonly codec?: ChartRenderEncoders | undefined
  /** The date and the team's rules with which a state is linted. */
  readonly getLintEnvironment?: (state: RenderedRelease) => DeriveOptions
  /** Parts of `config.release` that are only assumed. Commands have NAME and NAMESPACE instead. */
  readonly assumedReleaseFields?: readonly ('name' | 'namespace')[]
  /**
   * The running release has the values format before 0.20, and `runningRelease` holds the converted values.
   */
  readonly hasLegacyValuesFormat?: boolean
  /** Whether the plan has the user's HelmRelease, Application or Terraform file. */
  readonly hasInstallerFile?: boolean
  readonly files?: InputFiles
  /** The patch for each upgrade, by upgrade ID. Set if the plan edits the user's files in place. */
  readonly patchesByUpgradeId?: ReadonlyMap<string, FilePatch>
  /** What was changed in `newRelease`, because its chart rejects the user's file. */
  readonly migrationMessages?: readonly string[]
  /**
   * Damage that the new files would cause other than through the chart and its values. If there is any, the
   * plan has no commands.
   */
  readonly harmfulFileEffects?: readonly ChangeEffect[]
  /** Returns the instructions with which the user gets the files that the plan adds. */
  readonly buildSaveFilesBlocks?: (files: readonly PlanFile[]) => readonly RunbookBlock[]
}

/** An upgrade as the plan prints it. */
export interface PlannedUpgrade extends Upgrade {
  /** The ID of its step: `to-0.31`, `upgrade` or `kubernetes-1.34`. */
  readonly id: string
  /** The target of the upgrade: `0.31`, `0.28.2` or `Kubernetes 1.34`; empty if only values change. */
  readonly targetVersionLabel: string
  /** Notes on this upgrade, if the plan has several. */
  readonly notes: readonly string[]
  /** How the values differ from those before this upgrade, if the plan has several. */
  readonly changes: readonly string[]
  /** The file that its commands apply. */
  readonly file: string
  /** The file that the plan adds for its values, if there is one. */
  readonly addedFileName?: string | undefined
  /** Set if only Kubernetes is upgraded, and the chart stays: the change of the values that does it. */
  readonly kubernetesOnlyEdit?: Edit
  /** How to undo the upgrade: by a rollback, a restore, or a new installation. */
  readonly undoMethod: RollbackAnalysis
  readonly isOptional?: true
}

/**
 * Returns the IDs of the steps that the effects of an upgrade ask for. It skips the effects that are remedied
 * by correcting the values.
 */
export const listRequiredStepIds = ({ effects }: Upgrade): ReadonlySet<RemedyStepId> =>
  new Set(effects.filter((effect) => !needsValueCorrection(effect)).flatMap(({ remedySteps }) => remedySteps))

/** Returns the loaded chart that belongs to a state of the plan. */
export function findChartOfRelease(
  { chart }: Pick<PlanInput, 'chart'>,
  { catalog }: RenderedRelease,
): LoadedChart {
  // The new chart carries the running chart and those between them.
  const matchingChart = [chart.runningChart, ...(chart.intermediateCharts ?? [])].find(
    (candidate) => candidate?.catalog.minor === catalog.minor,
  )
  return { ...(matchingChart ?? chart), catalog }
}

/**
 * Renders values for the release and host cluster of the plan. Every state gets the deployment mode
 * (Standalone, Docker or none) of the running state, even if its own values do not show it.
 */
export const renderChartForPlan = (
  { config, codec, runningRelease }: PlanInput,
  chart: LoadedChart,
  overrides: JsonObject,
  release = config.release,
): RenderedRelease => ({
  ...renderReleaseWithGivenPatchVersion({ ...config, release }, chart, overrides, codec),
  deploymentMode: runningRelease.deploymentMode,
})

/** Renders the chart version of a state with other values. */
export const renderWithOverrides = (
  input: PlanInput,
  state: RenderedRelease,
  overrides: JsonObject,
): RenderedRelease => renderChartForPlan(input, findChartOfRelease(input, state), overrides)

/**
 * Returns the release for printed commands, with NAME and NAMESPACE for unknown parts: a guessed name could
 * reach another virtual cluster.
 */
export function getReleaseForCommands({ config, assumedReleaseFields = [] }: PlanInput): Release {
  const { release } = config
  return {
    ...release,
    name: assumedReleaseFields.includes('name') ? 'NAME' : release.name,
    namespace: assumedReleaseFields.includes('namespace') ? 'NAMESPACE' : release.namespace,
  }
}

/**
 * Returns the installer for printed commands, with the file of the new state as its file, if there is one. If
 * the installer's object, such as a HelmRelease, has the same name or namespace as the release, it gets the
 * same NAME or NAMESPACE placeholder.
 */
export function getInstallerForCommands(input: PlanInput): InstallerDetails {
  const { installer, config } = input
  const { name, namespace } = getReleaseForCommands(input)
  const printedInstaller = { ...installer, fileName: input.files?.newStateFile ?? installer.fileName }
  if (installer.name === config.release.name) printedInstaller.name = name
  if (installer.namespace === config.release.namespace) printedInstaller.namespace = namespace
  return printedInstaller
}

/**
 * Re-renders a state with the name and namespace of the printed commands, if these differ from the config's.
 */
export function renderStateForCommands(
  input: PlanInput,
  state: RenderedRelease,
  release = getReleaseForCommands(input),
): RenderedRelease {
  const { name, namespace } = input.config.release
  const hasSameNames = release.name === name && release.namespace === namespace
  return hasSameNames
    ? state
    : renderChartForPlan(input, findChartOfRelease(input, state), state.overrides, release)
}

/**
 * Returns the runbook facts of a state, such as object names and the backing store; null if the control plane
 * does not run in pods.
 */
export function findRunbookContextOfState(
  input: PlanInput,
  state: RenderedRelease,
  release = getReleaseForCommands(input),
): RunbookContext | null {
  const { config, runningRelease } = input
  if (runningRelease.deploymentMode) return null
  const stateForCommands = renderStateForCommands(input, state, release)
  const { catalog, overrides, topology } = stateForCommands
  const installer = getInstallerForCommands(input)
  // A plan turns off the installer's automatic rollback or sync. For some installers, that also stops them
  // from undoing manual changes, so the runbook need not pause them again.
  const { automaticRollbackOrSync } = getInstallerOperations(installer)
  const isGitOpsPaused = automaticRollbackOrSync?.turningOffPausesInstaller === true
  // The runbook reads the installer from `config.cluster.previous`, which describes the running release. If
  // the config lacks that field, a stand-in carries the installer.
  const standInForPrevious = { chart: runningRelease.catalog.minor, values: {} }
  const previous = { ...standInForPrevious, ...config.cluster.previous, installer }
  return collectRunbookContext({
    config: { ...config, release, cluster: { ...config.cluster, previous }, chart: catalog.minor, overrides },
    view: { ...stateForCommands, findings: [], manualHostChecks: [] },
    catalog,
    topology,
    isGitOpsPaused,
  })
}
