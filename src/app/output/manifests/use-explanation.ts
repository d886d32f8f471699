import { useEffect, useState } from 'react'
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
  readonly upToDate: ManifestExplanation | null
  /**
   * The explanation that was computed last. Just after an edit, it still describes the objects before that
   * edit.
   */
  readonly lastComputed: ManifestExplanation | null
  readonly areValuesTooLarge: boolean
}

/** Traces the objects again whenever they change, as long as the calling component is mounted. */
export function useExplanation(objects: readonly DisplayedManifest[]): ExplanationState {
  const [lastResult, setLastResult] = useState<TracingResult | null>(null)
  useEffect(() => {
    const abortController = new AbortController()
    const timer = setTimeout(() => {
      if (objects.length > 0) void traceObjects(objects, abortController.signal, setLastResult)
    }, tracingDelayMs)
    return () => {
      clearTimeout(timer)
      abortController.abort()
    }
  }, [objects])
  if (lastResult === 'too-large') return { upToDate: null, lastComputed: null, areValuesTooLarge: true }
  const isUpToDate = lastResult?.objects === objects
  return { upToDate: isUpToDate ? lastResult : null, lastComputed: lastResult, areValuesTooLarge: false }
}

/**
 * Calls `onResult` after the user's values are traced, and again after the chart defaults are. If the values
 * exceed the limits for tracing, the result is `too-large`.
 */
async function traceObjects(
  objects: readonly DisplayedManifest[],
  signal: AbortSignal,
  onResult: (result: TracingResult) => void,
): Promise<void> {
  // Wait until the manifests match the values. A load failure is ignored here, because the page reports it.
  await waitUntilReady().catch(() => {})
  // In a fleet of several virtual clusters, this is the state of the one that the page shows.
  const state = getShownMemberState('first-member')
  const linePathsByObject = await listLinePathsByObject(objects, signal)
  if (!linePathsByObject) return

  const traces: SettingTrace[] = []
  let lastPauseTime = performance.now()
  for await (const progress of startTracing(state)) {
    if (performance.now() - lastPauseTime > maxBlockingMs) {
      await yieldToEventLoop()
      lastPauseTime = performance.now()
    }
    if (signal.aborted) return
    if (isTraceBatch(progress)) {
      traces.push(...progress)
    } else if (progress === 'too-large') {
      onResult(progress)
    } else {
      // A phase has ended: `yours` for the user's values, or `all` for the chart defaults too.
      const lines = explainLines(objects, linePathsByObject, traces, state.view)
      onResult({ objects, traces: [...traces], lines, areDefaultsTraced: progress === 'all' })
    }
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

function startTracing({
  config,
  catalog,
  view,
}: WizardState): Iterable<TraceProgress> | AsyncIterable<TraceProgress> {
  const loadedChart = getLoadedChart()
  if (!loadedChart) return []
  const isRejectedByHelm = loadedChart.chart.validate(view.effectiveValues, catalog.chartVersion).length > 0
  const input = {
    // A placeholder in the place of a number is invalid. As in `renderConfig`, rejected values are therefore
    // used without their placeholders.
    overrides: isRejectedByHelm ? removePlaceholders(view.minimalOverrides) : view.minimalOverrides,
    release: config.release,
    kubeVersion: config.cluster.kubeVersion ?? defaultKubeVersion,
  }
  // Only a chart from a package that the user has opened has a worker.
  const traceInWorker = remoteTracers.get(loadedChart.chart)
  if (traceInWorker) return traceInWorker(input)
  return streamTraceProgress({ ...loadedChart, catalog: getCatalogToInstall(config, catalog) }, input)
}
