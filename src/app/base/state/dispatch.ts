import { create } from 'zustand'
import {
  type Catalog,
  defaultConfig,
  isChartPackageId,
  loadCatalog,
  type LoadedChart,
  type ConfigPatch,
  type Config,
} from '../../../core/index.ts'
import { holdExportsDuringLoad } from '../../../ui/pending-loads.ts'
import { type Action, type AnswerAction, getQuestionId } from '../../../wizard/actions/action.ts'
import type { ActionEnvironment } from '../../../wizard/actions/question-input.ts'
import { loadBuiltInOrPackagedChart } from '../loading/chart-version.ts'
import { discardPrecomputedResults } from '../loading/precomputed-results.ts'
import { reportLoadFailure } from '../loading/load-failure.ts'
import { logRecentAnswer } from './recent-answers.ts'
import {
  getWizardState,
  loadConfigCharts,
  renderConfigManifests,
  showConfig,
  showValuesEarlyIfPossible,
  type UndoHistory,
} from './wizard-state.ts'

// Applies the user's actions to the config, and implements undo and redo. The requests are queued, because
// one may have to wait for code or a chart to load.

const maxUndoSteps = 200

interface DispatchOptions {
  /** Consecutive actions with the same key, such as typing in one field, form one undo step. */
  readonly undoGroup?: string
  /** The form control that triggered the action. A note below it lists the other settings that changed. */
  readonly controlId?: string
  readonly onDone?: () => void
}

/** Actions that form one undo step, or a move through the undo history. */
interface ChangeRequest extends DispatchOptions {
  readonly actions: readonly Action[] | 'undo' | 'redo'
}

interface Outcome {
  /** Undefined if the request changes nothing. */
  readonly nextConfig: Config | undefined
  readonly history: UndoHistory
}

/** The code that performs actions. It is null until it has loaded, after the first paint. */
export let loadedActionsModule: typeof import('../../../wizard/actions/perform.ts') | null = null

/** The charts that actions have needed besides the current one. A chart that is not offered is null. */
const otherChartsById = new Map<string, LoadedChart | null>()
const manifestsByConfig = new WeakMap<Config, ReturnType<ActionEnvironment['renderManifests']>>()

/** The undo group of the last request that changed the config. */
let lastUndoGroup: string | undefined

/**
 * The unfinished requests, the oldest first. A request normally finishes at once, and stays here only while
 * something loads.
 */
let queue: readonly ChangeRequest[] = []
/** True while `processQueue` runs, including the time in which it waits for a load. */
let isProcessingQueue = false

/** Gives components the queue, as it was when it was last published. */
const usePublishedQueue = create<readonly ChangeRequest[]>()(() => [])

/**
 * Shows the current queue to components. This renders them, so it is done only if requests have had to wait.
 */
function publishQueue(): void {
  usePublishedQueue.setState(queue, /* replace */ true)
}

/** Gives actions the catalogs and manifests of the charts that the page has loaded. */
export const loadedChartAccess: ActionEnvironment = {
  getCatalog: getChartCatalog,
  renderManifests: getConfigManifests,
}

/**
 * Applies actions to the config, as one undo step. All edits of the config go through this function. While a
 * chart loads, the actions wait in the queue.
 */
export const dispatch = (actions: Action | readonly Action[], options: DispatchOptions = {}): void =>
  enqueueRequest({ ...options, actions: [actions].flat() })

export const dispatchEdit = (
  patch: ConfigPatch | ((config: Config) => ConfigPatch),
  options?: DispatchOptions,
): void => dispatch({ type: 'edit', patch }, options)

export const dispatchAnswer = (
  question: AnswerAction['question'],
  answer: string,
  options?: DispatchOptions,
): void => dispatch({ type: 'answer', question, answer }, { controlId: getQuestionId(question), ...options })

export const undo = (): void => enqueueRequest({ actions: 'undo' })
export const redo = (): void => enqueueRequest({ actions: 'redo' })

/** Checks whether the user has taken actions that are not applied to the config yet. */
export const hasPendingActions = (): boolean => queue.length > 0

/**
 * Returns the last queued answer to a question, or null if there is none. The form shows that answer as
 * selected, so that the user can click the old answer to change back.
 */
export const useQueuedAnswer = (question: AnswerAction['question']): string | null =>
  usePublishedQueue((requests) => {
    const answerActions = requests.flatMap(listActions).filter((action) => action.type === 'answer')
    const lastAction = answerActions.findLast(
      (action) => getQuestionId(action.question) === getQuestionId(question),
    )
    return lastAction?.answer ?? null
  })

/**
 * Returns the config that an action produces, without storing it. Until the code of the actions has loaded,
 * it returns `config`.
 */
export const computeConfigAfterAction = (
  action: Action,
  config = getWizardState().config,
  environment = loadedChartAccess,
): Config => loadedActionsModule?.performAction(config, action, environment) ?? config

/**
 * Returns a quick preview of the config after an answer, without storing it. To be fast, it renders no
 * manifests. The size of a resource quota is computed from the manifests, so that size may differ from the
 * real result.
 */
export function computeConfigAfterAnswer(
  question: AnswerAction['question'],
  answer: string,
  config: Config,
): Config {
  const fastEnvironment: ActionEnvironment = {
    ...loadedChartAccess,
    renderManifests: () => [],
    // The config remembers the values of earlier answers, in case the user returns to one. A preview need not
    // update those values.
    skipsSavedAnswerUpdate: true,
  }
  return computeConfigAfterAction({ type: 'answer', question, answer }, config, fastEnvironment)
}

/** Replaces the state and its history. Resolves once a form can be shown; findings and outputs follow. */
export async function initialiseState(
  config: Config = defaultConfig,
  history: UndoHistory = { undoStack: [], redoStack: [] },
): Promise<void> {
  const isUserChartPackage = isChartPackageId(config.chart)
  const catalog = isUserChartPackage
    ? (await loadBuiltInOrPackagedChart(config.chart))?.catalog
    : await loadCatalog(config.chart)
  if (!catalog) throw new Error(`Chart ${config.chart} is not offered`)
  queue = []
  showConfig(config, catalog, {
    undoStack: history.undoStack,
    redoStack: history.redoStack,
    viewBeforeEdit: null,
  })
}

export async function loadActionsModule(): Promise<void> {
  loadedActionsModule = await import('../../../wizard/actions/perform.ts')
}

function enqueueRequest(request: ChangeRequest): void {
  // The page starts with findings that the build computed for the initial config. A change outdates them.
  discardPrecomputedResults()
  // If the user changes one control several times in a row, only the last request counts.
  const repeatsLastControl = request.controlId !== undefined && queue.at(-1)?.controlId === request.controlId
  const earlierRequests = repeatsLastControl ? queue.slice(0, -1) : queue
  queue = [...earlierRequests, request]
  // If the queue is already being processed, the request waits for its turn.
  if (isProcessingQueue) publishQueue()
  else void processQueue()
}

/**
 * Performs the queued requests in order. It is synchronous unless something must be loaded.
 *
 * A request can leave the queue while it waits for a load: the load may fail, or a newer request for the same
 * control may replace it. So each round of the loop takes whichever request is first by then.
 */
async function processQueue(): Promise<void> {
  isProcessingQueue = true
  try {
    while (queue[0]) {
      const request = queue[0]

      // The actions need their code, and the charts that they read. The request gets a new round after the
      // load.
      const loadForActions = startLoadForActions(request)
      if (loadForActions) {
        await awaitLoadOrDropRequest(request, loadForActions)
        continue
      }

      const outcome = computeOutcome(request)
      // The next config may need another chart than the page shows, for example after a change of the
      // version.
      const chartLoad = outcome.nextConfig ? loadConfigCharts(outcome.nextConfig) : null
      if (!chartLoad) {
        finishRequest(request, outcome, getWizardState().catalog)
        continue
      }

      // Loading alone does not switch the page to the chart, because the user may choose another version in
      // the meantime. So the load yields a function that makes the switch.
      const switchToLoadedChart = await awaitLoadOrDropRequest(request, chartLoad)
      const hasLoadFailed = switchToLoadedChart === null
      const wasRequestReplaced = queue[0] !== request
      if (hasLoadFailed || wasRequestReplaced) continue
      const catalogOfLoadedChart = switchToLoadedChart()
      finishRequest(request, outcome, catalogOfLoadedChart)
    }
  } finally {
    // The queue still has requests here only if one of them has thrown an error.
    queue = []
    isProcessingQueue = false
    const haveRequestsWaited = usePublishedQueue.getState().length > 0
    if (haveRequestsWaited) publishQueue()
  }
}

/**
 * Starts loading the code or charts that the actions of a request need. Returns null if nothing is missing.
 */
function startLoadForActions(request: ChangeRequest): Promise<unknown> | null {
  if (!loadedActionsModule) return loadActionsModule()
  const { listRequiredCharts } = loadedActionsModule
  const missingChartIds = listActions(request)
    .flatMap((action) => listRequiredCharts(getWizardState().config, action))
    .filter((chartId) => !otherChartsById.has(chartId))
  return missingChartIds.length > 0 ? Promise.all(missingChartIds.map(loadOtherChart)) : null
}

async function loadOtherChart(chartId: string): Promise<void> {
  otherChartsById.set(chartId, await loadBuiltInOrPackagedChart(chartId))
}

/** Waits for a load. If it fails, the request is dropped and the result is null. */
async function awaitLoadOrDropRequest<Result>(
  request: ChangeRequest,
  load: Promise<Result>,
): Promise<Result | null> {
  publishQueue()
  return holdExportsDuringLoad(load).catch((error: unknown) => {
    reportLoadFailure(error)
    queue = queue.filter((queuedRequest) => queuedRequest !== request)
    return null
  })
}

function computeOutcome({ actions, undoGroup }: ChangeRequest): Outcome {
  const { config, undoStack, redoStack } = getWizardState()
  if (actions === 'undo') {
    return {
      nextConfig: undoStack.at(-1),
      history: { undoStack: undoStack.slice(0, -1), redoStack: [config, ...redoStack] },
    }
  }
  if (actions === 'redo') {
    return {
      nextConfig: redoStack[0],
      history: { undoStack: [...undoStack, config], redoStack: redoStack.slice(1) },
    }
  }
  let nextConfig = config
  for (const action of actions) nextConfig = computeConfigAfterAction(action, nextConfig)
  const continuesUndoStep = undoGroup !== undefined && undoGroup === lastUndoGroup
  const nextUndoStack = continuesUndoStep ? undoStack : [...undoStack, config].slice(-maxUndoSteps)
  return {
    nextConfig: nextConfig === config ? undefined : nextConfig,
    history: { undoStack: nextUndoStack, redoStack: [] },
  }
}

/** Removes a request from the queue, and shows its config if it changed anything. */
function finishRequest(request: ChangeRequest, { nextConfig, history }: Outcome, catalog: Catalog): void {
  const stateBefore = getWizardState()
  queue = queue.slice(1)
  if (nextConfig) {
    lastUndoGroup = request.undoGroup
    // The page marks the lines that the edit has changed in the values file, by comparing with
    // `viewBeforeEdit`. Null turns the marks off: while there are undone steps, and after the user has
    // written the file by hand.
    const hasUndoneSteps = history.redoStack.length > 0
    // `text` is the values file as the user last typed or pasted it. Edits in the form do not change it.
    const isFileRewritten = nextConfig.text !== stateBefore.config.text
    const viewBeforeEdit = hasUndoneSteps || isFileRewritten ? null : stateBefore.view
    // To keep typing fast, an edit in a field first updates only the field and the values file. The findings
    // and manifests follow by themselves one frame later.
    const isFieldInput = listActions(request)[0]?.type === 'field'
    const wasShownEarly = isFieldInput && showValuesEarlyIfPossible(nextConfig, history)
    if (!wasShownEarly) showConfig(nextConfig, catalog, { ...history, viewBeforeEdit })
    if (request.controlId)
      logRecentAnswer({ controlId: request.controlId, stateBefore, stateAfter: getWizardState() })
  }
  request.onDone?.()
}

/** Undo and redo have no actions. */
function listActions({ actions }: ChangeRequest): readonly Action[] {
  return typeof actions === 'string' ? [] : actions
}

/**
 * Returns the catalog of a chart. If that chart is not loaded, it returns the catalog of the current chart.
 */
function getChartCatalog(chartId: string): Catalog {
  const { catalog: currentCatalog } = getWizardState()
  // The field `minor` of a catalog holds the ID of its chart, even for a chart package of the user.
  const currentChartId = currentCatalog.minor
  if (chartId === currentChartId) return currentCatalog
  return otherChartsById.get(chartId)?.catalog ?? currentCatalog
}

/**
 * Returns the manifests of a config. It renders them only if they are neither shown on the page nor cached.
 */
function getConfigManifests(config: Config): ReturnType<ActionEnvironment['renderManifests']> {
  const state = getWizardState()
  // A chart package of the user renders asynchronously in a worker, so the manifests that are shown now are
  // used instead.
  if (isChartPackageId(config.chart)) return state.view.manifests
  // For one frame after an edit in a field, the view still has the old manifests. The state keeps its
  // predecessor only during that frame.
  const areShownManifestsOutdated = Boolean(state.stateBeforePendingEdit)
  if (config === state.config && !areShownManifestsOutdated) return state.view.manifests

  const otherChart = otherChartsById.get(config.chart) ?? undefined
  const manifests = manifestsByConfig.get(config) ?? renderConfigManifests(config, otherChart)
  // An empty list may only mean that the templates are not loaded yet.
  if (manifests.length > 0) manifestsByConfig.set(config, manifests)
  return manifests
}
