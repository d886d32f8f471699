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
import type { ListedObject } from './manifest-objects.ts'
import { yieldToEventLoop } from '../../base/loading/scheduling.ts'

// Computes in the background which settings each line of the manifests comes from. The result is called an
// "explanation".

/** The search waits until the user stops typing. */
const delayMs = 60

/** After this time, the search yields to the main thread, so that the browser can handle input and paint. */
const sliceMs = 5

function startTracing({
  config,
  catalog,
  view,
}: WizardState): Iterable<TraceProgress> | AsyncIterable<TraceProgress> {
  const loadedChart = getLoadedChart()
  if (!loadedChart) return []
  // If Helm rejects the values, trace them without their placeholders, as `renderConfig` does: a placeholder
  // for a number is invalid.
  const overrides =
    loadedChart.chart.validate(view.effective, catalog.chartVersion).length > 0
      ? removePlaceholders(view.minimalOverrides)
      : view.minimalOverrides
  const input = {
    overrides,
    release: config.release,
    kubeVersion: config.cluster.kubeVersion ?? defaultKubeVersion,
  }
  // A chart from a package is traced in its worker, any other on the main thread.
  return (
    remoteTracers.get(loadedChart.chart)?.(input) ??
    streamTraceProgress({ ...loadedChart, catalog: getCatalogToInstall(config, catalog) }, input)
  )
}

/**
 * Traces the origins of all lines. Calls `report` twice: after the user's values are traced, and again after
 * the chart defaults.
 */
async function explain(
  objects: readonly ListedObject[],
  signal: AbortSignal,
  report: (explanation: ManifestExplanation | 'too-large') => void,
): Promise<void> {
  // Wait until the manifests match the values. A load failure is ignored here, because the page reports it.
  await waitUntilReady().catch(() => {})
  const state = getShownMemberState('first-member')
  const paths: (readonly Path[])[] = []
  for (const { text } of objects) {
    if (signal.aborted) return
    paths.push(listYamlLinePaths(text))
    await yieldToEventLoop()
  }
  const traces: SettingTrace[] = []
  let sliceStart = performance.now()
  for await (const progress of startTracing(state)) {
    if (performance.now() - sliceStart > sliceMs) {
      await yieldToEventLoop()
      sliceStart = performance.now()
    }
    if (signal.aborted) return
    // The progress is a list of new traces, or a word: `too-large`, or the phase that has ended (`all` is the
    // last).
    if (progress === 'too-large') report(progress)
    else if (typeof progress !== 'string') traces.push(...progress)
    else
      report({
        objects,
        traces: [...traces],
        lines: explainLines(objects, paths, traces, state.view),
        areDefaultsTraced: progress === 'all',
      })
  }
}

/**
 * The latest explanation, computed only while the calling component is mounted. It is outdated if its
 * `objects` differ from the argument.
 */
export function useExplanation(objects: readonly ListedObject[]): ManifestExplanation | 'too-large' | null {
  const [latest, setLatest] = useState<ManifestExplanation | 'too-large' | null>(null)
  useEffect(() => {
    const search = new AbortController()
    const timer = setTimeout(() => {
      if (objects.length > 0) void explain(objects, search.signal, setLatest)
    }, delayMs)
    return () => {
      clearTimeout(timer)
      search.abort()
    }
  }, [objects])
  return latest
}
