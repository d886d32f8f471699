import { useEffect, useState } from 'react'
import { pathsOfLines, type SettingTrace, traceSettings } from '../../../core/chart/origins/index.ts'
import { defaultKubeVersion, installedCatalog, type Path, withoutPlaceholders } from '../../../core/index.ts'
import { runTimeSliced } from '../../base/loading/first-paint.tsx'
import { shownCluster } from '../../base/state/shown-cluster.ts'
import { loadedChart, type WizardState } from '../../base/state/store.ts'
import { type Explanation, explainLines } from './explain-lines.ts'
import type { ListedObject } from './manifest-objects.ts'

/** The search waits until the user stops typing. */
const delayMs = 60

/** Yields after each small piece of work, and reports twice: with the user's values, and with the defaults too. */
function* explain(
  { config, catalog, view }: Pick<WizardState, 'config' | 'catalog' | 'view'>,
  objects: readonly ListedObject[],
  report: (explanation: Explanation | 'too-large') => void,
): Generator {
  const loaded = loadedChart()
  if (!loaded) return
  const version = { ...loaded, catalog: installedCatalog(config, catalog) }
  // As in `renderConfig`: a placeholder for a number is left out.
  const overrides =
    loaded.chart.rejections(view.effective).length > 0 ? withoutPlaceholders(view.minimal) : view.minimal
  const steps = traceSettings(version, {
    overrides,
    release: config.release,
    kubeVersion: config.cluster.kubeVersion ?? defaultKubeVersion,
  })
  if (!steps) {
    report('too-large')
    return
  }
  const paths: (readonly Path[])[] = []
  for (const { text } of objects) {
    yield
    paths.push(pathsOfLines(text))
  }
  const traces: SettingTrace[] = []
  for (const part of [steps.yours, steps.defaults]) {
    yield
    for (const found of part) yield traces.push(...found)
    report({
      objects,
      traces: [...traces],
      lines: explainLines(objects, paths, traces, view),
      isComplete: part === steps.defaults,
    })
  }
}

/** The latest explanation, which is computed only while a component asks for it. It is outdated unless it has these `objects`. */
export function useExplanation(objects: readonly ListedObject[]): Explanation | 'too-large' | null {
  const [latest, setLatest] = useState<Explanation | 'too-large' | null>(null)
  useEffect(() => {
    const state = shownCluster('first')
    // After a key, the file is ahead of the manifests for a moment.
    const work = explain({ ...state, ...state.complete }, objects, setLatest)
    const timer = setTimeout(() => objects.length > 0 && void runTimeSliced(work), delayMs)
    return () => {
      clearTimeout(timer)
      work.return(undefined)
    }
  }, [objects])
  return latest
}
