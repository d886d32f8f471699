import { create } from 'zustand'
import {
  getLatestPatchCatalog,
  type Catalog,
  type DeriveEnvironment,
  getInstalledCatalog,
  type LoadedChart,
  derivePartialView,
  type View,
} from '../../../core/index.ts'
import type * as Deriving from '../../../core/derive.ts'
import type { TeamCheck } from '../../../core/checks/team/index.ts'
import { trackLoad } from '../../../ui/pending-loads.ts'
import type { SetUp } from '../../../wizard/set-ups/set-up.ts'
import { loadAnyChart } from '../loading/chart-version.ts'
import { runAfterNextFrame, runTimeSliced, yieldToMain } from '../loading/first-paint.tsx'
import { endFirstVerdict } from '../loading/first-verdict.ts'
import { setPackageRenderedHandler } from '../loading/offered-charts.ts'
import { newConfig, getToday } from './version-advice.ts'
import type { Config } from '../../../core/config.ts'

// Owns the state of the page, and is the only module that writes it. It derives the "view" (values file,
// findings and manifests) from the config with the "engine" (rules and chart templates). Components use
// `store.ts` and `dispatch.ts` instead.

/** The state of the page: the config, everything derived from it, and the undo history. */
export interface WizardState {
  readonly config: Config
  /** The settings and defaults of the config's chart. */
  readonly catalog: Catalog
  readonly view: View
  /**
   * False until rules and templates are loaded after the first paint. Until then, there are no findings or
   * outputs.
   */
  readonly ready: boolean
  /**
   * The view before the last edit, used to mark changed lines. Null after a preset, an import, typed text or
   * undo.
   */
  readonly before: View | null
  /**
   * The last fully derived state. Set only for one frame after an edit in a field, while `view` combines the
   * new values file with the findings and manifests of that state.
   */
  readonly complete: WizardState | null
  readonly past: readonly Config[]
  readonly future: readonly Config[]
}

export const wizardStore = create<WizardState | null>()(() => null)

/** The store that components read. It has the last state whose findings and manifests match its config. */
export const completeStore = create<WizardState | null>()(() => null)

wizardStore.subscribe((state, before) => {
  // The check results from the build apply only to the very first state of a new visitor.
  if (before || state?.config !== newConfig) endFirstVerdict()
  completeStore.setState(state?.complete ?? state, true)
})

/** The current state. Call it only after `initialiseState`. */
export function getWizardState(): WizardState {
  const state = wizardStore.getState()
  if (!state) throw new Error('start() has not finished')
  return state
}

/** Rules and templates. Loaded after the first paint, and again when the chart version changes. */
interface Engine extends Pick<
  typeof Deriving,
  'deriveIncrementally' | 'deriveOptimistic' | 'deriveManifests' | 'warmUp'
> {
  readonly version: LoadedChart
  /** The features that take several settings, such as a proxy. */
  readonly setUps: readonly SetUp[]
}
let engine: Engine | null = null

async function loadEngine({ chart, cluster }: Config): Promise<Engine> {
  const [{ deriveIncrementally, deriveOptimistic, deriveManifests, warmUp }, { setUps }, version] =
    await Promise.all([
      import('../../../core/derive.ts'),
      import('../../../wizard/actions/perform.ts'),
      loadAnyChart(chart, cluster.previous?.chart),
    ])
  if (!version) throw new Error(`Chart ${chart} is not offered`)
  return {
    version,
    setUps,
    deriveIncrementally,
    deriveOptimistic,
    deriveManifests,
    warmUp,
  }
}

let team: TeamCheck | undefined

/** The inputs of the rules besides the config. */
export const buildPageEnvironment = (): DeriveEnvironment => ({
  today: getToday(),
  team,
  setUps: engine?.setUps,
  hasPlan: true,
  isPage: true,
})

/** Sets a team's rules and its handling of accepted findings, and derives the view again. */
export function setTeam(next: TeamCheck | undefined): void {
  team = next
  rederive()
}

/**
 * Derives the view of a config. Until the rules and templates of its chart are loaded, the view has no
 * findings or manifests.
 */
export function deriveConfigView(config: Config, catalog = getWizardState().catalog): View {
  if (engine?.version.catalog.minor !== config.chart) return derivePartialView(config, catalog)
  const state = wizardStore.getState()
  const previousState = state?.ready ? (state.complete ?? state) : null
  return engine.deriveIncrementally(previousState, config, engine.version, buildPageEnvironment())
}

/** Empty until the templates of that chart are loaded. */
export function renderConfigManifests(config: Config, chart = engine?.version): View['manifests'] {
  return engine && chart?.catalog.minor === config.chart ? engine.deriveManifests(config, chart) : []
}

/** The chart that rendered the present manifests; null until it is loaded. */
export const getLoadedChart = (): LoadedChart | null => engine?.version ?? null

export type UndoSteps = Pick<WizardState, 'past' | 'future'>

/** The initial state. Parts of the prerendered page may hydrate later and must start from what they show. */
export let firstState: WizardState | null = null

/** Replaces the state and derives its view. `catalog` must be that of the config's chart. */
export function showConfig(
  config: Config,
  catalog: Catalog,
  history: UndoSteps & Pick<WizardState, 'before'>,
): void {
  const { past, future, before } = history
  const ready = engine?.version.catalog.minor === config.chart
  const view = deriveConfigView(config, catalog)
  // A running release may have an earlier patch version of the chart, with a catalog of its own.
  const catalogAtInstalledPatch = getInstalledCatalog(config, getLatestPatchCatalog(catalog))
  wizardStore.setState(
    { config, catalog: catalogAtInstalledPatch, view, ready, past, future, before, complete: null },
    true,
  )
  if (!import.meta.env.SSR) firstState ??= getWizardState()
}

/**
 * Shows the values and the file of a config, and derives the rest after the next frame. False if rules and
 * templates are not loaded.
 */
export function showOptimistic(config: Config, steps: UndoSteps): boolean {
  const state = getWizardState()
  if (!engine || !state.ready) return false
  const view = engine.deriveOptimistic(state.view, config, engine.version)
  const complete = state.complete ?? state
  wizardStore.setState({ ...state, ...steps, config, view, before: complete.view, complete }, true)
  runAfterNextFrame(() => {
    const latestState = getWizardState()
    if (latestState.complete && latestState.config === config)
      showConfig(config, latestState.catalog, latestState)
  })
  return true
}

/**
 * Loads the chart of a config and that of its running release; null if both are already loaded. The promise
 * resolves with a function that activates them and returns the new catalog.
 */
export function loadConfigCharts(config: Config): Promise<() => Catalog> | null {
  const { chart, cluster } = config
  const running = cluster.previous?.chart ?? chart
  const hasRunning = running === chart || !engine || engine.version.running?.catalog.minor === running
  if (chart === getWizardState().catalog.minor && hasRunning) return null
  return loadEngine(config).then((loadedEngine) => () => {
    engine = loadedEngine
    return loadedEngine.version.catalog
  })
}

/** The promise of the last call of `startEngine`. It stays rejected if loading failed. */
export let engineStart = Promise.resolve()

/** Loads findings and outputs in small tasks that let input through. Call it once the form is visible. */
export const startEngine = (): Promise<void> => (engineStart = trackLoad(loadAndDerive()))

async function loadAndDerive(): Promise<void> {
  const loadedEngine = await loadEngine(getWizardState().config)
  if (!engine) await runTimeSliced(loadedEngine.warmUp(getWizardState().config, loadedEngine.version))
  // Another version was selected in the meantime and has loaded its own engine.
  if (getWizardState().config.chart !== loadedEngine.version.catalog.minor) return
  engine = loadedEngine
  const { config, catalog } = getWizardState()
  const view = deriveConfigView(config, catalog)
  await yieldToMain()
  // The user may have edited the config during the pause. The view is then derived again.
  const latestState = getWizardState()
  if (latestState.config === config) wizardStore.setState({ ...latestState, view, ready: true }, true)
  else if (!latestState.ready && latestState.config.chart === config.chart)
    showConfig(latestState.config, catalog, latestState)
}

/** Derives the state again: the user's chart has rendered, or the rules of the team have changed. */
function rederive(): void {
  const state = getWizardState()
  const { config } = state
  if (!engine || !state.ready || engine.version.catalog.minor !== config.chart) return
  // Without a previous state (null), nothing is reused.
  const view = engine.deriveIncrementally(null, config, engine.version, buildPageEnvironment())
  wizardStore.setState({ ...state, view, complete: null }, true)
}
setPackageRenderedHandler(rederive)
