import { create } from 'zustand'
import {
  type Catalog,
  defaultConfig,
  isUploadedChartId,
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

/** Charts other than the current one, which earlier or queued actions need. */
const otherChartsById = new Map<string, LoadedChart | null>()
const manifestsByConfig = new WeakMap<Config, ReturnType<ActionEnvironment['renderManifests']>>()

/** The unfinished requests. There is more than one only while something loads. */
let queue: readonly ChangeRequest[] = []
/**
 * A copy of `queue` for components. It is filled only while something loads, so most requests cause no extra
 * rendering.
 */
const useWaitingRequests = create<readonly ChangeRequest[]>()(() => [])
/** The undo group of the last request that changed the config. */
let lastUndoGroup: string | undefined
let isProcessingQueue = false

/** Gives actions access to the catalogs and manifests of the loaded charts. */
export const loadedChartAccess: ActionEnvironment = {
  getCatalog: getChartCatalog,
  renderManifests: getConfigManifests,
}

/**
 * The only way to change the config. Several actions are one undo step. While a chart loads, they are queued.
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

/** Whether the config lacks actions that the user has already taken. */
export const hasPendingActions = (): boolean => queue.length > 0

/**
 * Returns the answer to a question that is still queued; null if there is none. The form shows it as
 * selected, so that the next click is a change.
 */
export const useQueuedAnswer = (question: AnswerAction['question']): string | null =>
  useWaitingRequests((requests) => {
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
  charts = loadedChartAccess,
): Config => loadedActionsModule?.performAction(config, action, charts) ?? config

/**
 * Like `computeConfigAfterAction` for an answer, but faster: it renders no manifests and keeps no history.
 * The size of a resource quota is computed from the manifests, so it may differ from the real result.
 */
export function computeConfigAfterAnswer(
  question: AnswerAction['question'],
  answer: string,
  config: Config,
): Config {
  const chartsWithoutManifests: ActionEnvironment = {
    ...loadedChartAccess,
    renderManifests: () => [],
    skipsSavedAnswerUpdate: true,
  }
  return computeConfigAfterAction({ type: 'answer', question, answer }, config, chartsWithoutManifests)
}

/** Replaces the state and its history. Resolves once a form can be shown; findings and outputs follow. */
export async function initialiseState(
  config: Config = defaultConfig,
  history: UndoHistory = { undoStack: [], redoStack: [] },
): Promise<void> {
  const isUserChartPackage = isUploadedChartId(config.chart)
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
  discardPrecomputedResults()
  // If the user changes one control several times in a row, only the last request counts.
  const repeatsLastControl = request.controlId !== undefined && queue.at(-1)?.controlId === request.controlId
  const earlierRequests = repeatsLastControl ? queue.slice(0, -1) : queue
  queue = [...earlierRequests, request]
  if (isProcessingQueue) useWaitingRequests.setState(queue, true)
  else void processQueue()
}

/** Performs the queued requests in order. It is synchronous unless something must be loaded. */
async function processQueue(): Promise<void> {
  isProcessingQueue = true
  try {
    while (queue[0]) {
      const request = queue[0]
      const pendingLoad = startMissingLoads(request)
      if (pendingLoad) {
        // The queue can change during the wait, so the loop starts again with whatever is first by then.
        await awaitLoad(request, pendingLoad)
        continue
      }
      const outcome = computeOutcome(request)
      const chartLoad = outcome.nextConfig && loadConfigCharts(outcome.nextConfig)
      if (!chartLoad) {
        finishRequest(request, outcome, getWizardState().catalog)
        continue
      }
      // Loading does not yet change the current chart. The resulting function does, and returns its catalog.
      const switchToLoadedChart = await awaitLoad(request, chartLoad)
      // During the wait, a later request for the same control may have replaced this one.
      const isStillFirst = queue[0] === request
      if (isStillFirst) finishRequest(request, outcome, switchToLoadedChart?.() ?? getWizardState().catalog)
    }
  } finally {
    queue = []
    isProcessingQueue = false
    if (useWaitingRequests.getState().length > 0) useWaitingRequests.setState([], true)
  }
}

/** Starts loading the code or charts that a request needs. Returns null if all of them are loaded. */
function startMissingLoads(request: ChangeRequest): Promise<unknown> | null {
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
async function awaitLoad<Result>(request: ChangeRequest, load: Promise<Result>): Promise<Result | null> {
  useWaitingRequests.setState(queue, true)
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
    // Changed lines are marked only after an edit. After an undo, or after the whole values text was
    // replaced, the user has already seen them.
    const isInsideUndoHistory = history.redoStack.length > 0
    const isTextReplaced = nextConfig.text !== stateBefore.config.text
    const viewBeforeEdit = isInsideUndoHistory || isTextReplaced ? null : stateBefore.view
    // After a keystroke, the field and the values file are painted first. Rules and templates run after that
    // frame.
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

/** Falls back to the catalog of the current chart if the requested one is not loaded. */
function getChartCatalog(chartId: string): Catalog {
  const { catalog: currentCatalog } = getWizardState()
  // The field `minor` of a catalog holds the ID of its chart, even for a chart package of the user.
  const currentChartId = currentCatalog.minor
  if (chartId === currentChartId) return currentCatalog
  return otherChartsById.get(chartId)?.catalog ?? currentCatalog
}

function getConfigManifests(config: Config): ReturnType<ActionEnvironment['renderManifests']> {
  const state = getWizardState()
  // A chart package of the user renders asynchronously in a worker, so the manifests that are shown now are
  // used instead.
  if (isUploadedChartId(config.chart)) return state.view.manifests
  const isViewLagging = Boolean(state.stateBeforePendingEdit)
  if (config === state.config && !isViewLagging) return state.view.manifests

  const otherChart = otherChartsById.get(config.chart) ?? undefined
  const manifests = manifestsByConfig.get(config) ?? renderConfigManifests(config, otherChart)
  // An empty list may only mean that the templates are not loaded yet.
  if (manifests.length > 0) manifestsByConfig.set(config, manifests)
  return manifests
}
