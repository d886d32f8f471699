import type { LoadedChart } from '../../chart/render-config.ts'
import type { Upgrade, WayBack } from '../../cluster/changes/upgrade.ts'
import { isCorrected } from '../../cluster/changes/corrections.ts'
import type { State } from '../../cluster/changes/state.ts'
import type { StepName } from '../../cluster/changes/steps.ts'
import { stateAt } from '../../cluster/running-changes.ts'
import type { Config, Edit, Installer, Release } from '../../config.ts'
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

/** A state of the plan for which the reader needs a file. */
export interface PlanFile {
  readonly name: string
  readonly side: State
  /** It is the user's own HelmRelease, Application or Terraform file, and not only the values. */
  readonly isOwn: boolean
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
  /** Parts of `config.release` that are only assumed. Commands have NAME and NAMESPACE instead. */
  readonly unknown?: readonly ('name' | 'namespace')[]
  /** The running release has the values format before 0.20, and `from` is its conversion. */
  readonly isOld?: boolean
  /** The user's own file is known, so that each version can have a copy of it. */
  readonly hasOwnFile?: boolean
  /** The name of the file with the running state, if it is not the one that the new state is applied from. */
  readonly runningFile?: string | undefined
  /** How the reader gets the files of an upgrade with intermediate versions. */
  readonly saveFiles?: (files: readonly PlanFile[]) => readonly RunbookBlock[]
}

/** An upgrade as the plan prints it. */
export interface PlannedUpgrade extends Upgrade {
  /** The ID of its step: `to-0.31`, `upgrade` or `kubernetes-1.34`. */
  readonly id: string
  /** What it upgrades to: `0.31`, `0.28.2` or `Kubernetes 1.34`; empty if only values change. */
  readonly name: string
  /** What to know and to change before its commands. */
  readonly intro: readonly RunbookBlock[]
  /** Its values file. */
  readonly file: string
  /** The values file of the state before, and the edit that it needs if it is the same file. */
  readonly previous: { readonly file: string; readonly edit?: Edit }
  readonly back: WayBack
  /** The name of the backup before it, if the plan has several. */
  readonly backupName?: string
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
export const withValues = (input: PlanInput, side: State, overrides: JsonObject): State =>
  renderState(input, chartOf(input, side), overrides)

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
    ...(installer.name === config.release.name && { name }),
    ...(installer.namespace === config.release.namespace && { namespace }),
  }
}

/** A state with the names that the commands use. */
export function shownState(input: PlanInput, side: State, release = shownRelease(input)): State {
  const { name, namespace } = input.config.release
  const isSame = release.name === name && release.namespace === namespace
  return isSame ? side : renderState(input, chartOf(input, side), side.overrides, release)
}

/** The names and the store of a state; null without a control plane in pods. */
export function planFacts(
  input: PlanInput,
  state: State,
  release = shownRelease(input),
): RunbookFacts | null {
  const { config, from } = input
  if (from.deploymentMode) return null
  const side = shownState(input, state, release)
  const { catalog, overrides, topology } = side
  const installer = shownInstaller(input)
  const previous = { chart: from.catalog.minor, values: {}, ...config.cluster.previous, installer }
  return runbookFactsOf({
    config: { ...config, release, cluster: { ...config.cluster, previous }, chart: catalog.minor, overrides },
    view: { ...side, findings: [], checks: [] },
    catalog,
    topology,
  })
}
