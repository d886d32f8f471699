import { getChartMinor } from '../../core/cluster/changes/index.ts'
import { diffValues, formatPath, type JsonObject } from '../../core/index.ts'
import type { PlanFile, PlanStep } from '../../operate/plan/plan.ts'
import type { LoadedChange } from './load-change.ts'

// We cannot rewrite all values of an installer's file, such as Argo CD's `parameters`. The user then gets
// plain values, and edits the file by hand.

/** Says how the running file must change to get these values. */
export function describeEditsByHand(change: LoadedChange, values: JsonObject): string {
  const edits = formatSettingEdits(change, change.runningRelease.overrides, values)
  return `${introduceEdits(change)}: ${edits}.`
}

/** Lists the edits for each file of a plan, from one to the next. */
export function buildManualEditBlocks(change: LoadedChange, files: readonly PlanFile[]): PlanStep['blocks'] {
  const items = files.map(({ state }, index) => {
    const { overrides: oldValues } = files[index - 1]?.state ?? change.runningRelease
    return `${getChartMinor(state)}: ${formatSettingEdits(change, oldValues, state.overrides)}`
  })
  const text = `These files have only values. ${introduceEdits(change)}, in the upgrade to each version:`
  return [
    { kind: 'text', introducesNextBlock: true, text },
    { kind: 'list', items },
  ]
}

function introduceEdits({ runningSide: { kind, file } }: LoadedChange): string {
  return kind === 'argo-cd' && /\bparameters\b/.test(file ?? '')
    ? 'Keep your Application, and edit its parameters and values by hand'
    : 'Keep your file, and edit its values by hand'
}

/** Names the settings without their values, which may be secret: `remove a.b, set c.d`. */
function formatSettingEdits(change: LoadedChange, oldValues: JsonObject, newValues: JsonObject): string {
  // The running values have been converted, so their paths are not those of the file.
  if (change.hasLegacyRunningValues && oldValues === change.runningRelease.overrides)
    return 'replace all values'
  return diffValues(oldValues, newValues)
    .map(({ path, after }) => `${after === undefined ? 'remove' : 'set'} ${formatPath(path)}`)
    .join(', ')
}
