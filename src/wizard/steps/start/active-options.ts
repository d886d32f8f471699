import { getAtPath, listPodSettings, parseMinorNumber, runsWithoutRoot } from '../../../core/index.ts'
import type { ConfigWithView } from '../../form/step.ts'
import { allPresetOptions } from './presets.ts'

// Says which restrictions of Start are ticked. It is apart from their questions, which load later.

export function listActiveOptions(state: ConfigWithView): typeof allPresetOptions {
  return allPresetOptions.filter(({ id }) =>
    id === 'rootless' ? hasOnlyNonRootPods(state) : state.config.start.presetOptions.includes(id),
  )
}

function hasOnlyNonRootPods({
  config,
  view: { effectiveValues: values, topology },
}: ConfigWithView): boolean {
  if (getAtPath(values, ['policies', 'podSecurityStandard']) !== 'restricted') return false
  const podValues = { values, topology, chartMinor: parseMinorNumber(config.chart) ?? Infinity }
  return listPodSettings(podValues).every((pod) => runsWithoutRoot(pod, podValues))
}
