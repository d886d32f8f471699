import { create } from 'zustand'
import {
  getLatestPatchCatalog,
  type Catalog,
  type DeriveOptions,
  getCatalogToInstall,
  type LoadedChart,
  deriveValuesOnly,
  type DerivedView,
  type Config,
} from '../../../core/index.ts'
import type * as Deriving from '../../../core/derive.ts'
import type { TeamPolicy } from '../../../core/checks/team/index.ts'
import { holdExportsDuringLoad } from '../../../ui/pending-loads.ts'
import type { SetUp } from '../../../wizard/set-ups/set-up.ts'
import { loadBuiltInOrPackagedChart } from '../loading/chart-version.ts'
import { discardPrecomputedResults } from '../loading/precomputed-results.ts'
import { setPackageRenderedHandler } from '../loading/offered-charts.ts'
import { yieldToEventLoop, runTimeSliced, runAfterNextFrame } from '../loading/scheduling.ts'
import { initialConfig } from './initial-config.ts'
import { getTodayIsoDate } from '../text/dates.ts'

// Owns the state of the page, and is the only module that writes it. Components read the state through the
// hooks in `store.ts`, and change it through `dispatch.ts`.
//
// The view is derived from the config. Its outputs, which are the findings and the manifests, need the
// engine: the rules and the chart's templates. The engine is large, so it is loaded after the first paint.

export interface UndoHistory {
  readonly undoStack: readonly Config[]
  readonly redoStack: readonly Config[]
}

/** The state of the page: the config, everything derived from it, and the undo history. */
export interface WizardState extends UndoHistory {
  readonly config: Config
  /** The settings and defaults of the config's chart. */
  readonly catalog: Catalog
  readonly view: DerivedView
  /** False until the engine is loaded. Until then, the view has no findings or manifests. */
  readonly areOutputsReady: boolean
  /**
   * The view before the last edit, used to mark changed lines. Null after a preset, an import, typed text or
   * undo.
   */
  readonly viewBeforeEdit: DerivedView | null
  /**
   * An edit in a field is shown in two stages: the values file at once, and the outputs one frame later. In
   * between, the edit is "pending", and this field holds the state from before the edit. At any other time,
   * the state is "settled", and this field is null.
   */
  readonly stateBeforePendingEdit: WizardState | null
}

/** The newest state, which changes at every keystroke. It is null until the page has started. */
export const wizardStore = create<WizardState | null>()(() => null)

/** The newest settled state. It follows `wizardStore`, but skips the states with a pending edit. */
export const settledStore = create<WizardState | null>()(() => null)

function getSettledState(state: WizardState): WizardState {
  return state.stateBeforePendingEdit ?? state
}

// At first, the page shows findings that were computed for `initialConfig` at build time. They are wrong for
// any other state.
wizardStore.subscribe((state, previousState) => {
  const isInitialState = !previousState && state?.config === initialConfig
  if (!isInitialState) discardPrecomputedResults()
})

wizardStore.subscribe((state) => settledStore.setState(state && getSettledState(state), /* replace */ true))

/** The current state. It throws until the start of the page has called `initialiseState`. */
export function getWizardState(): WizardState {
  const state = wizardStore.getState()
  if (!state) throw new Error('start() has not finished')
  return state
}

/**
 * The rules and the chart's templates. Loaded after the first paint, and again when the chart version
 * changes.
 */
interface Engine extends Pick<
  typeof Deriving,
  'deriveIncrementally' | 'deriveWithLastFindings' | 'deriveManifests' | 'warmUpDerive'
> {
  readonly chart: LoadedChart
  /** The features that take several settings, such as a proxy. */
  readonly setUps: readonly SetUp[]
}
let engine: Engine | null = null

async function loadEngine(config: Config): Promise<Engine> {
  const [{ deriveIncrementally, deriveWithLastFindings, deriveManifests, warmUpDerive }, { setUps }, chart] =
    await Promise.all([
      import('../../../core/derive.ts'),
      // This module has the code of the user's actions, and also exports the set-ups.
      import('../../../wizard/actions/perform.ts'),
      loadBuiltInOrPackagedChart(config.chart, config.cluster.previous?.chart),
    ])
  if (!chart) throw new Error(`Chart ${config.chart} is not offered`)
  return {
    chart,
    setUps,
    deriveIncrementally,
    deriveWithLastFindings,
    deriveManifests,
    warmUpDerive,
  }
}

/** A config names its chart by the minor version, such as `0.36`. */
const isChartOfConfig = ({ catalog }: LoadedChart, config: Config): boolean => catalog.minor === config.chart

/** Returns the engine if it is loaded and has the chart of this config; otherwise null. */
function findMatchingEngine(config: Config): Engine | null {
  return engine && isChartOfConfig(engine.chart, config) ? engine : null
}

let team: TeamPolicy | undefined

/** The inputs of the rules besides the config. */
export const buildPageEnvironment = (): DeriveOptions => ({
  today: getTodayIsoDate(),
  team,
  setUps: engine?.setUps,
  // The page has a plan that upgrades a running cluster by one minor version at a time.
  followsUpgradePlan: true,
  isInWebPage: true,
})

/** Sets a team's rules and its handling of accepted findings, and derives the view again. */
export function setTeam(teamPolicy: TeamPolicy | undefined): void {
  team = teamPolicy
  updateViewFromScratch()
}

/** Derives the view of a config. Until the engine for its chart is loaded, the view has no outputs. */
export function deriveConfigView(config: Config, catalog = getWizardState().catalog): DerivedView {
  const matchingEngine = findMatchingEngine(config)
  if (!matchingEngine) return deriveValuesOnly(config, catalog)
  const state = wizardStore.getState()
  // The engine reuses whatever is unchanged since the last settled state.
  const settledState = state?.areOutputsReady ? getSettledState(state) : null
  return matchingEngine.deriveIncrementally(
    settledState,
    config,
    matchingEngine.chart,
    buildPageEnvironment(),
  )
}

/** Renders the manifests of a config. The list is empty until the engine for its chart is loaded. */
export function renderConfigManifests(config: Config, chart = engine?.chart): DerivedView['manifests'] {
  if (!engine || !chart || !isChartOfConfig(chart, config)) return []
  return engine.deriveManifests(config, chart)
}

/** The chart that rendered the present manifests; null until it is loaded. */
export const getLoadedChart = (): LoadedChart | null => engine?.chart ?? null

/**
 * The first state that `showConfig` has shown in the browser. React may hydrate parts of the prerendered page
 * after the state has changed. Those parts must first render with this state, to match their HTML.
 */
export let hydrationState: WizardState | null = null

/**
 * Replaces the state and derives its view. The first call in the browser also sets `hydrationState`.
 * `catalog` must be that of the config's chart.
 */
export function showConfig(
  config: Config,
  catalog: Catalog,
  { undoStack, redoStack, viewBeforeEdit }: UndoHistory & Pick<WizardState, 'viewBeforeEdit'>,
): void {
  const areOutputsReady = findMatchingEngine(config) !== null
  const view = deriveConfigView(config, catalog)
  // The caller may pass the catalog of any patch release, such as 0.36.0 or 0.36.1. The state must store the
  // patch release that the config installs. That is the latest patch release, unless a running release stays
  // on an earlier one.
  const latestPatchCatalog = getLatestPatchCatalog(catalog)
  const catalogToInstall = getCatalogToInstall(config, latestPatchCatalog)
  wizardStore.setState(
    {
      config,
      catalog: catalogToInstall,
      view,
      areOutputsReady,
      undoStack,
      redoStack,
      viewBeforeEdit,
      stateBeforePendingEdit: null,
    },
    true,
  )
  if (!import.meta.env.SSR) hydrationState ??= getWizardState()
}

/**
 * Shows an edit in two stages: the values file at once, and the outputs after the next frame. If the engine
 * is not loaded, it does nothing and returns false.
 */
export function showValuesEarlyIfPossible(config: Config, history: UndoHistory): boolean {
  const state = getWizardState()
  if (!engine || !state.areOutputsReady) return false
  const view = engine.deriveWithLastFindings(state.view, config, engine.chart)
  const settledState = getSettledState(state)
  wizardStore.setState(
    {
      ...state,
      ...history,
      config,
      view,
      viewBeforeEdit: settledState.view,
      stateBeforePendingEdit: settledState,
    },
    true,
  )
  runAfterNextFrame(() => {
    const latestState = getWizardState()
    const isEditStillPending = latestState.stateBeforePendingEdit !== null && latestState.config === config
    if (isEditStillPending) deriveAndShowView(latestState, latestState.catalog)
  })
  return true
}

/** Derives the view of a state again and shows it. The undo history and `viewBeforeEdit` stay as they are. */
function deriveAndShowView(
  { config, undoStack, redoStack, viewBeforeEdit }: WizardState,
  catalog: Catalog,
): void {
  showConfig(config, catalog, { undoStack, redoStack, viewBeforeEdit })
}

/** Makes a loaded chart the current one, and returns its catalog. */
type SwitchToChart = () => Catalog

/**
 * Loads the chart of a config and the chart of its running release. Returns null if there is nothing to load.
 * Loading changes nothing yet, because the user may choose another version in the meantime. To switch to the
 * loaded chart, call the function that the promise yields.
 */
export function loadConfigCharts(config: Config): Promise<SwitchToChart> | null {
  const isCurrentChart = config.chart === getWizardState().catalog.minor
  if (isCurrentChart && !mustLoadRunningChart(config)) return null
  return loadEngine(config).then((loadedEngine) => {
    const switchToChart: SwitchToChart = () => {
      engine = loadedEngine
      return loadedEngine.chart.catalog
    }
    return switchToChart
  })
}

/** Checks whether the running release has another chart than the config, and the engine lacks that chart. */
function mustLoadRunningChart(config: Config): boolean {
  const runningMinor = config.cluster.previous?.chart ?? config.chart
  if (runningMinor === config.chart) return false
  // No engine is loaded yet. The first one will be loaded together with the running chart.
  if (!engine) return false
  return engine.chart.runningChart?.catalog.minor !== runningMinor
}

/** The promise of the last call of `loadRulesAndTemplates`. It stays rejected if loading failed. */
export let whenRulesLoaded = Promise.resolve()

/**
 * Loads the engine and derives the outputs. It works in short tasks, so that the page still reacts to input.
 * Call it once the form is visible.
 */
export function loadRulesAndTemplates(): Promise<void> {
  whenRulesLoaded = holdExportsDuringLoad(loadAndDerive())
  return whenRulesLoaded
}

/**
 * The user can change the config during each `await`. If the user selects another chart version, this
 * function gives up, because that change loads its own engine and derives its own view.
 */
async function loadAndDerive(): Promise<void> {
  // 1. Load the engine. The browser compiles each rule on its first call, so the first engine is warmed up in
  //    short tasks.
  const loadedEngine = await loadEngine(getWizardState().config)
  const isFirstEngine = engine === null
  if (isFirstEngine)
    await runTimeSliced(loadedEngine.warmUpDerive(getWizardState().config, loadedEngine.chart))

  // 2. Derive the view with the engine.
  const { config, catalog } = getWizardState()
  if (!isChartOfConfig(loadedEngine.chart, config)) return
  engine = loadedEngine
  const view = deriveConfigView(config, catalog)
  await yieldToEventLoop()

  // 3. Show the view, in a task of its own.
  const latestState = getWizardState()
  if (!isChartOfConfig(loadedEngine.chart, latestState.config)) return
  const isViewUpToDate = latestState.config === config
  if (isViewUpToDate) {
    wizardStore.setState({ ...latestState, view, areOutputsReady: true }, true)
  } else if (!latestState.areOutputsReady) {
    // The user has edited the config, and that edit has not derived the outputs.
    deriveAndShowView(latestState, catalog)
  }
}

/** Derives the view again, because an input other than the config has changed. */
function updateViewFromScratch(): void {
  const state = getWizardState()
  const matchingEngine = findMatchingEngine(state.config)
  if (!matchingEngine || !state.areOutputsReady) return
  // Without a previous state (null), nothing is reused.
  const view = matchingEngine.deriveIncrementally(
    null,
    state.config,
    matchingEngine.chart,
    buildPageEnvironment(),
  )
  wizardStore.setState({ ...state, view, stateBeforePendingEdit: null }, true)
}

// A chart package that the user has uploaded is rendered in a worker, so its manifests arrive after the view
// was derived.
setPackageRenderedHandler(updateViewFromScratch)
