import type { LoadedChart } from '../../chart/render-config.ts'
import type { ChangeEffect } from '../../cluster/changes/effect.ts'
import type { Upgrade, WayBack } from '../../cluster/changes/upgrade.ts'
import { isCorrected } from '../../cluster/changes/corrections.ts'
import type { State } from '../../cluster/changes/state.ts'
import type { StepName } from '../../cluster/changes/steps.ts'
import { stateAt } from '../../cluster/running-changes.ts'
import type { Config, Edit, Installer, Release } from '../../config.ts'
import type { DeriveEnvironment } from '../../derive.ts'
import { operationsOf } from '../../exchange/installers/tools.ts'
import type { FastEncodings } from '../../text/go/encodings.ts'
import type { JsonObject } from '../../text/json.ts'
import { type RunbookFacts, runbookFactsOf } from '../runbook/runbook-context.ts'
import type { RunbookBlock, RunbookSection } from '../runbook/write.ts'

/** A step of the plan. Corrections of the values have edits. */
export interface PlanStep extends RunbookSection {
  readonly edits?: readonly Edit[]
  /** The change is complete without this step. Optional steps come last. */
  readonly isOptional?: true
}

/** A state whose values are in none of the user's files. */
export interface PlanFile {
  readonly name: string
  readonly state: State
  /** It is the user's own HelmRelease, Application or Terraform file, and not only the values. */
  readonly isOwn: boolean
}

/** The files that a plan was made from. */
export interface InputFiles {
  /** No step writes to any of these. */
  readonly all: readonly string[]
  /** The files with the running and the new state, if the tool can take them as they are. */
  readonly running?: string | undefined
  readonly wanted?: string | undefined
  /** The file with the secret values, which commands pass after `wanted`. */
  readonly secrets?: string | undefined
}

/** How the user's own files get to the state of one upgrade. */
export interface FilePatch {
  /** The file for `git apply`; null if the reader has to follow `instructions`. */
  readonly name: string | null
  /** The files that change. */
  readonly files: readonly string[]
  readonly instructions: readonly string[]
}

export interface PlanInput {
  /** The new configuration, with the running release. */
  readonly config: Config
  readonly from: State
  readonly to: State
  /** The new chart, with the running one and those between them. */
  readonly chart: LoadedChart
  readonly installer: Installer
  readonly codec?: FastEncodings | undefined
  /** The date and the team's rules with which a state is linted. */
  readonly environment?: (state: State) => DeriveEnvironment
  /** Parts of `config.release` that are only assumed. Commands have NAME and NAMESPACE instead. */
  readonly unknown?: readonly ('name' | 'namespace')[]
  /** The running release has the values format before 0.20, and `from` is its conversion. */
  readonly isOld?: boolean
  /** The user's own file with the object of the tool is known. */
  readonly hasOwnFile?: boolean
  readonly files?: InputFiles
  /** Set if each upgrade edits the user's files in place, by the ID of that upgrade. */
  readonly patches?: ReadonlyMap<string, FilePatch>
  /** What was changed in `to`, because its chart rejects the user's file. */
  readonly migrated?: readonly string[]
  /** Damage that the new files cause beside the release. With any, the plan has no commands. */
  readonly effectsOfFiles?: readonly ChangeEffect[]
  /** How the reader gets the files that the plan adds. */
  readonly saveFiles?: (files: readonly PlanFile[]) => readonly RunbookBlock[]
}

/** An upgrade as the plan prints it. */
export interface PlannedUpgrade extends Upgrade {
  /** The ID of its step: `to-0.31`, `upgrade` or `kubernetes-1.34`. */
  readonly id: string
  /** What it upgrades to: `0.31`, `0.28.2` or `Kubernetes 1.34`; empty if only values change. */
  readonly name: string
  /** What is special about it, if it is one of several. */
  readonly notes: readonly string[]
  /** How its values differ from those before, if it is one of several. */
  readonly changes: readonly string[]
  /** The file that its commands apply. */
  readonly file: string
  /** The file that the plan adds for its values, if there is one. */
  readonly added?: string | undefined
  /** The edit of an upgrade of Kubernetes, which keeps the chart. */
  readonly edit?: Edit
  readonly back: WayBack
  readonly isOptional?: true
}

/** The steps that the effects of an upgrade ask for. */
export const askedSteps = ({ effects }: Upgrade): ReadonlySet<StepName> =>
  new Set(effects.filter((effect) => !isCorrected(effect)).flatMap(({ steps }) => steps))

/** The chart of a state of the plan. */
export function chartOf({ chart }: Pick<PlanInput, 'chart'>, { catalog }: State): LoadedChart {
  const own = [chart.running, ...(chart.between ?? [])].find((one) => one?.catalog.minor === catalog.minor)
  return { ...(own ?? chart), catalog }
}

/** Renders values for the release and host cluster of the plan. All states run in the same way, also if only one of their files shows it. */
export const renderState = (
  { config, codec, from }: PlanInput,
  chart: LoadedChart,
  overrides: JsonObject,
  release = config.release,
): State => ({
  ...stateAt({ ...config, release }, chart, overrides, codec),
  deploymentMode: from.deploymentMode,
})

/** The same state with other values. */
export const withValues = (input: PlanInput, state: State, overrides: JsonObject): State =>
  renderState(input, chartOf(input, state), overrides)

/** The release as the commands name it: a command with an assumed name could reach another virtual cluster. */
export const shownRelease = ({ config: { release }, unknown = [] }: PlanInput): Release => ({
  ...release,
  ...(unknown.includes('name') && { name: 'NAME' }),
  ...(unknown.includes('namespace') && { namespace: 'NAMESPACE' }),
})

/** The same for the object of the tool, which usually has the names of the release. */
export function shownInstaller(input: PlanInput): Installer {
  const { installer, config } = input
  const { name, namespace } = shownRelease(input)
  return {
    ...installer,
    fileName: input.files?.wanted ?? installer.fileName,
    ...(installer.name === config.release.name && { name }),
    ...(installer.namespace === config.release.namespace && { namespace }),
  }
}

/** A state with the names that the commands use. */
export function shownState(input: PlanInput, state: State, release = shownRelease(input)): State {
  const { name, namespace } = input.config.release
  const isSame = release.name === name && release.namespace === namespace
  return isSame ? state : renderState(input, chartOf(input, state), state.overrides, release)
}

/** The names and the store of a state; null without a control plane in pods. */
export function planFacts(
  input: PlanInput,
  state: State,
  release = shownRelease(input),
): RunbookFacts | null {
  const { config, from } = input
  if (from.deploymentMode) return null
  const shown = shownState(input, state, release)
  const { catalog, overrides, topology } = shown
  const installer = shownInstaller(input)
  const isPaused = operationsOf(installer).automation?.isPause === true
  const previous = { chart: from.catalog.minor, values: {}, ...config.cluster.previous, installer }
  return runbookFactsOf({
    config: { ...config, release, cluster: { ...config.cluster, previous }, chart: catalog.minor, overrides },
    view: { ...shown, findings: [], checks: [] },
    catalog,
    topology,
    isPaused,
  })
}
