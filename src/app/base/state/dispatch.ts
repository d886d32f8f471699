import { create } from 'zustand'
import {
  type Catalog,
  defaultConfig,
  isPackageId,
  loadCatalog,
  type LoadedChart,
} from '../../../core/index.ts'
import { trackLoad } from '../../../ui/pending-loads.ts'
import { type Action, type AnswerAction, getQuestionId } from '../../../wizard/actions/action.ts'
import type { LoadedCharts } from '../../../wizard/actions/question-input.ts'
import { loadAnyChart } from '../loading/chart-version.ts'
import { endFirstVerdict } from '../loading/first-verdict.ts'
import { reportLoadFailure } from '../loading/load-failure.ts'
import { rememberAnswer } from './recent-answers.ts'
import {
  getWizardState,
  loadConfigCharts,
  renderConfigManifests,
  showConfig,
  showOptimistic,
  type UndoSteps,
} from './writer.ts'
import type { Patch, Config } from '../../../core/config.ts'

// Applies the user's actions to the config, and implements undo and redo. Each request is a "turn". Turns are
// queued, because one may have to wait for code or a chart to load. An "answer" is the option that the user
// chose in a control.

const historyLimit = 200

/** The code of all actions. It loads after the first paint. */
export let actionsModule: typeof import('../../../wizard/actions/perform.ts') | null = null
export async function loadActions(): Promise<void> {
  actionsModule = await import('../../../wizard/actions/perform.ts')
}

/** Charts other than the current one, which earlier or pending actions need. */
const otherCharts = new Map<string, LoadedChart | null>()

const loadOtherChart = async (chart: string) => otherCharts.set(chart, await loadAnyChart(chart))

const manifestCache = new WeakMap<Config, ReturnType<LoadedCharts['manifestsOf']>>()

/** Gives actions access to the catalogs and manifests of the loaded charts. */
export const pageCharts: LoadedCharts = {
  catalogOf: (chart) => {
    const { catalog } = getWizardState()
    return (chart === catalog.minor ? null : otherCharts.get(chart)?.catalog) ?? catalog
  },
  manifestsOf: (config) => {
    const state = getWizardState()
    // A chart from a package renders asynchronously in a worker, so its current manifests are used instead.
    // The current config also uses those of the view, unless they lag behind an edit (`complete` is then
    // set).
    if (isPackageId(config.chart) || (config === state.config && !state.complete)) return state.view.manifests
    const manifests =
      manifestCache.get(config) ?? renderConfigManifests(config, otherCharts.get(config.chart) ?? undefined)
    if (manifests.length > 0) manifestCache.set(config, manifests)
    return manifests
  },
}

/** Returns the config that an action would produce, without applying it. */
export const tryAction = (action: Action, config = getWizardState().config, charts = pageCharts): Config =>
  actionsModule?.perform(config, action, charts) ?? config

/**
 * Returns the config that an answer would produce, apart from the size of a quota. It is faster than
 * `tryAction`, because it neither renders nor keeps the history.
 */
export const previewAnswer = (control: AnswerAction['control'], answer: string, config: Config): Config =>
  tryAction({ type: 'answer', control, answer }, config, {
    ...pageCharts,
    manifestsOf: () => [],
    isTrial: true,
  })

interface TurnOptions {
  /** Consecutive actions with the same key, such as typing in one field, form one undo step. */
  readonly undoGroup?: string
  /** The ID of the control that triggered the action. A note below it describes the side effects. */
  readonly control?: string
  readonly onDone?: () => void
}

/** One step of the history, or a move through it. */
interface Turn extends TurnOptions {
  readonly actions: readonly Action[] | 'undo' | 'redo'
}

/** The queue of unfinished turns. It has more than one entry only while something loads. */
let turns: readonly Turn[] = []
const useWaitingTurns = create<readonly Turn[]>()(() => [])
/** The undo group of the last turn that changed the config. */
let undoGroup: string | undefined
let isWorking = false

/** Returns the config after a turn (undefined if nothing changes), and the new undo history. */
function computeOutcome(turn: Turn): readonly [Config | undefined, UndoSteps] {
  const { config, past, future } = getWizardState()
  if (turn.actions === 'undo') return [past.at(-1), { past: past.slice(0, -1), future: [config, ...future] }]
  if (turn.actions === 'redo') return [future[0], { past: [...past, config], future: future.slice(1) }]
  const next = turn.actions.reduce((result, action) => tryAction(action, result), config)
  const isSameStep = turn.undoGroup !== undefined && turn.undoGroup === undoGroup
  const steps = { past: isSameStep ? past : [...past, config].slice(-historyLimit), future: [] }
  return [next === config ? undefined : next, steps]
}

/** Undo and redo have no actions. */
const listActions = ({ actions }: Turn): readonly Action[] => (typeof actions === 'string' ? [] : actions)

/** Starts loading the code or charts that a turn needs. Returns null if all of them are loaded. */
function startMissingLoads(turn: Turn): Promise<unknown> | null {
  if (!actionsModule) return loadActions()
  const { listRequiredCharts } = actionsModule
  const missingCharts = listActions(turn)
    .flatMap((action) => listRequiredCharts(getWizardState().config, action))
    .filter((chart) => !otherCharts.has(chart))
  return missingCharts.length > 0 ? Promise.all(missingCharts.map(loadOtherChart)) : null
}

/** Removes a turn from the queue, and shows its config if it changed anything. */
function finishTurn(turn: Turn, [config, steps]: ReturnType<typeof computeOutcome>, catalog: Catalog): void {
  const before = getWizardState()
  turns = turns.slice(1)
  if (config) {
    undoGroup = turn.undoGroup
    // Mark changed lines only after an edit: undo and replaced texts show what the user has already seen.
    const viewBeforeEdit =
      steps.future.length === 0 && config.text === before.config.text ? before.view : null
    // A field and the values file are painted first; rules and templates run after that frame.
    const isTyped = listActions(turn)[0]?.type === 'field'
    const isShownEarly = isTyped && showOptimistic(config, steps)
    if (!isShownEarly) showConfig(config, catalog, { ...steps, before: viewBeforeEdit })
    if (turn.control) rememberAnswer({ control: turn.control, before, after: getWizardState() })
  }
  turn.onDone?.()
}

/** Waits for a load. If it fails, the turn is dropped. */
async function awaitLoad<Result>(turn: Turn, load: Promise<Result>): Promise<Result | null> {
  useWaitingTurns.setState(turns, true)
  return trackLoad(load).catch((error: unknown) => {
    reportLoadFailure(error)
    turns = turns.filter((queuedTurn) => queuedTurn !== turn)
    return null
  })
}

/** Performs the queued turns in order. It is synchronous unless something must be loaded. */
async function processTurns(): Promise<void> {
  isWorking = true
  try {
    while (turns[0]) {
      const turn = turns[0]
      const pendingLoad = startMissingLoads(turn)
      if (pendingLoad) {
        await awaitLoad(turn, pendingLoad)
        continue
      }
      const outcome = computeOutcome(turn)
      const [nextConfig] = outcome
      const chartLoad = nextConfig && loadConfigCharts(nextConfig)
      const activateCharts = chartLoad ? await awaitLoad(turn, chartLoad) : null
      // A later answer may have replaced this turn while it waited.
      if (turns[0] === turn) finishTurn(turn, outcome, activateCharts?.() ?? getWizardState().catalog)
    }
  } finally {
    turns = []
    isWorking = false
    if (useWaitingTurns.getState().length > 0) useWaitingTurns.setState([], true)
  }
}

function enqueueTurn(turn: Turn): void {
  endFirstVerdict()
  // Only the last of several answers in a row counts.
  const isReplaced = turn.control !== undefined && turns.at(-1)?.control === turn.control
  turns = [...(isReplaced ? turns.slice(0, -1) : turns), turn]
  if (isWorking) return useWaitingTurns.setState(turns, true)
  void processTurns()
}

/**
 * The only way to change the config. Several actions are one undo step. While a chart loads, they wait their
 * turn.
 */
export const dispatch = (actions: Action | readonly Action[], options: TurnOptions = {}): void =>
  enqueueTurn({ ...options, actions: [actions].flat() })

export const dispatchEdit = (patch: Patch | ((config: Config) => Patch), options?: TurnOptions): void =>
  dispatch({ type: 'edit', patch }, options)

export const dispatchAnswer = (
  control: AnswerAction['control'],
  answer: string,
  options?: TurnOptions,
): void => dispatch({ type: 'answer', control, answer }, { control: getQuestionId(control), ...options })

export const undo = (): void => enqueueTurn({ actions: 'undo' })
export const redo = (): void => enqueueTurn({ actions: 'redo' })

/** Whether the config lacks actions that the user has already taken. */
export const hasPendingActions = (): boolean => turns.length > 0

/**
 * Returns the answer of a control that is still queued; null if there is none. The control shows it as
 * selected, so that the next click is a change.
 */
export const usePendingAnswer = (control: AnswerAction['control']): string | null =>
  useWaitingTurns(
    (waitingTurns) =>
      waitingTurns
        .flatMap(listActions)
        .filter((action) => action.type === 'answer')
        .findLast((action) => getQuestionId(action.control) === getQuestionId(control))?.answer ?? null,
  )

/** Replaces the state and its history. Resolves once a form can be shown; findings and outputs follow. */
export async function initialiseState(
  config: Config = defaultConfig,
  { past, future }: UndoSteps = { past: [], future: [] },
): Promise<void> {
  const isFromPackage = isPackageId(config.chart)
  const catalog = isFromPackage
    ? (await loadAnyChart(config.chart))?.catalog
    : await loadCatalog(config.chart)
  if (!catalog) throw new Error(`Chart ${config.chart} is not offered`)
  turns = []
  showConfig(config, catalog, { past, future, before: null })
}
