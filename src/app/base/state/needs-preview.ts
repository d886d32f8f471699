import {
  apply,
  diffValues,
  isSameJson,
  type Fix,
  getAtPath,
  isObject,
  type Json,
} from '../../../core/index.ts'
import type { Config } from '../../../core/config.ts'

// Decides whether the user sees a diff before a fix is applied.

/** Checks whether `after` still contains `before`, perhaps with more keys, items or lines. */
function isValuePreserved(before: Json | undefined, after: Json | undefined): boolean {
  if (before === undefined || before === after) return true
  if (Array.isArray(before))
    return (
      Array.isArray(after) && before.every((item) => after.some((newItem) => isValuePreserved(item, newItem)))
    )
  if (isObject(before))
    return (
      isObject(after) && Object.entries(before).every(([key, value]) => isValuePreserved(value, after[key]))
    )
  // A text is preserved if the fix only appends lines to it.
  return typeof before === 'string' && typeof after === 'string' && after.startsWith(`${before.trimEnd()}\n`)
}

/**
 * Checks whether the changes are those of one form field. A field other than a switch may write the same
 * value for several components.
 */
function isSingleFieldChange([first, ...others]: ReturnType<typeof diffValues>): boolean {
  return others.every(
    ({ path, before, after }) =>
      typeof before !== 'boolean' &&
      path.at(-1) === first?.path.at(-1) &&
      isSameJson(before, first?.before) &&
      isSameJson(after, first?.after),
  )
}

/** Whether a fix removes the whole block of a feature, such as `sleepMode`, which is more than a field. */
const removesFeature = ({ edits = [] }: Fix['patch'], { overrides }: Config): boolean =>
  edits.some(({ op, path }) => op === 'unset' && getAtPath(overrides, [...path, 'enabled']) !== undefined)

/**
 * Checks whether a fix removes or replaces settings, so that its changes are shown first. A fix that changes
 * or resets one field needs no preview, because its title describes it fully. In a running virtual cluster,
 * even that may restart pods.
 */
export function needsPreview({ kind, patch }: Fix, config: Config): boolean {
  if (kind === 'safe') return false
  const fixedConfig = apply(config, patch)
  const changes = diffValues(config.overrides, fixedConfig.overrides)
  if (changes.every(({ before, after }) => isValuePreserved(before, after))) return false
  const isSmall =
    isSingleFieldChange(changes) && !removesFeature(patch, config) && fixedConfig.chart === config.chart
  const isRunning = config.cluster.previous !== null
  return !isSmall || isRunning
}
