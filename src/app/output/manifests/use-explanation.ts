import { useEffect } from 'react'
import { create } from 'zustand'
import {
  listYamlLinePaths,
  type SettingTrace,
  streamTraceProgress,
  type TraceProgress,
} from '../../../core/chart/origins/index.ts'
import {
  defaultKubeVersion,
  getCatalogToInstall,
  type Path,
  removePlaceholders,
} from '../../../core/index.ts'
import { remoteTracers } from '../../base/loading/package-client.ts'
import { getShownMemberState } from '../../base/state/shown-cluster.ts'
import { getLoadedChart, waitUntilReady, type WizardState } from '../../base/state/store.ts'
import { type ManifestExplanation, explainLines } from './explain-lines.ts'
import type { DisplayedManifest } from './manifest-objects.ts'
import { yieldToEventLoop } from '../../base/loading/scheduling.ts'

// Traces in the background which settings each line of the manifests comes from. The result is called an
// "explanation".

/** Tracing starts only after this pause, so that it does not run while the user types. */
const tracingDelayMs = 60

/** After this time, tracing pauses so that the browser can handle input and paint. */
const maxBlockingMs = 5

type TracingResult = ManifestExplanation | 'too-large'

export interface ExplanationState {
  /** The explanation of the objects that are rendered now; null until it is computed. */
  readonly currentExplanation: ManifestExplanation | null
  /**
   * The explanation that was computed last. Just after an edit, it still describes the objects before that
   * edit.
   */
  readonly lastExplanation: ManifestExplanation | null
  readonly areValuesTooLarge: boolean
}

/** It lasts while another tab is selected, because the folds depend on it. */
const useLastResult = create<TracingResult | null>()(() => null)
const setLastResult = (result: TracingResult): void => useLastResult.setState(result, /* replace */ true)

/** Traces the objects again whenever they change, as long as the calling component is mounted. */
export function useExplanation(objects: readonly DisplayedManifest[]): ExplanationState {
  const lastResult = useLastResult()
  useEffect(() => {
    const result = useLastResult.getState()
    if (result !== 'too-large' && result?.objects === objects && result.areDefaultsTraced) return undefined
    const abortController = new AbortController()
    const timer = setTimeout(() => {
      if (objects.length > 0) void traceObjects(objects, abortController.signal, setLastResult)
    }, tracingDelayMs)
    return () => {
      clearTimeout(timer)
      abortController.abort()
    }
  }, [objects])
  if (lastResult === 'too-large')
    return { currentExplanation: null, lastExplanation: null, areValuesTooLarge: true }
  const isUpToDate = lastResult?.objects === objects
  return {
    currentExplanation: isUpToDate ? lastResult : null,
    lastExplanation: lastResult,
    areValuesTooLarge: false,
  }
}

/**
 * Tracing has two phases: first the user's values, then the chart defaults. This calls `onResult` at the end
 * of each phase, or with `too-large` if the values exceed the limits for tracing.
 */
async function traceObjects(
  objects: readonly DisplayedManifest[],
  signal: AbortSignal,
  onResult: (result: TracingResult) => void,
): Promise<void> {
  // Wait until the manifests match the values. A load failure is ignored here, because the page reports it.
  await waitUntilReady().catch(() => {})
  // In a fleet, this is the state of the member that the user has selected, or else of the first member.
  const state = getShownMemberState('first-member')
  const linePathsByObject = await listLinePathsByObject(objects, signal)
  if (!linePathsByObject) return

  const traces: SettingTrace[] = []
  let lastPauseTime = performance.now()
  // The stream has batches of traces. Between them are markers, which are strings that report the progress.
  for await (const tracesOrMarker of streamTracesAndMarkers(state)) {
    if (performance.now() - lastPauseTime > maxBlockingMs) {
      await yieldToEventLoop()
      lastPauseTime = performance.now()
    }
    if (signal.aborted) return
    if (isTraceBatch(tracesOrMarker)) {
      traces.push(...tracesOrMarker)
      continue
    }
    const marker = tracesOrMarker
    if (marker === 'too-large') {
      onResult('too-large')
      continue
    }
    // Any other marker ends a phase. The last phase ends with `all`.
    const lines = explainLines(objects, linePathsByObject, traces, state.view)
    onResult({ objects, traces: [...traces], lines, areDefaultsTraced: marker === 'all' })
  }
}

function isTraceBatch(progress: TraceProgress): progress is readonly SettingTrace[] {
  return typeof progress !== 'string'
}

/** Lists the YAML path of each line, with a pause after each object. Returns null if the signal aborts. */
async function listLinePathsByObject(
  objects: readonly DisplayedManifest[],
  signal: AbortSignal,
): Promise<readonly (readonly Path[])[] | null> {
  const linePathsByObject: (readonly Path[])[] = []
  for (const { text } of objects) {
    if (signal.aborted) return null
    linePathsByObject.push(listYamlLinePaths(text))
    await yieldToEventLoop()
  }
  return linePathsByObject
}

/** Yields batches of traces, and between them markers that say how far the tracing has got. */
function streamTracesAndMarkers({
  config,
  catalog,
  view,
}: WizardState): Iterable<TraceProgress> | AsyncIterable<TraceProgress> {
  const loadedChart = getLoadedChart()
  if (!loadedChart) return []
  const isRejectedByHelm = loadedChart.chart.validate(view.effectiveValues, catalog.chartVersion).length > 0
  const input = {
    // Helm rejects a placeholder in the place of a number. The manifests are then rendered without
    // placeholders, and tracing must use the same values.
    overrides: isRejectedByHelm ? removePlaceholders(view.minimalOverrides) : view.minimalOverrides,
    release: config.release,
    kubeVersion: config.cluster.kubeVersion ?? defaultKubeVersion,
  }
  // The user's package is traced in a worker of its own, and any other chart here in the page.
  const traceInWorker = remoteTracers.get(loadedChart.chart)
  if (traceInWorker) return traceInWorker(input)
  return streamTraceProgress({ ...loadedChart, catalog: getCatalogToInstall(config, catalog) }, input)
}
