import {
  applyPatch,
  diffValues,
  isSameJson,
  type Fix,
  getAtPath,
  isObject,
  type Json,
  type PathChange,
  type Config,
} from '../../../core/index.ts'

// Decides whether the user sees a diff before a fix is applied.

/** Checks whether a fix removes or replaces settings, so that its changes are shown first. */
export function needsPreview({ kind, patch, caution }: Fix, config: Config): boolean {
  if (kind === 'safe') return false
  if (patch.text !== undefined || caution !== undefined) return true
  const fixedConfig = applyPatch(config, patch)
  const changes = diffValues(config.overrides, fixedConfig.overrides)
  const isOnlyAdding = changes.every(({ before, after }) => isValuePreserved(before, after))
  if (isOnlyAdding) return false
  // In a running virtual cluster, even one changed field may restart pods, so it always gets a preview.
  const isClusterRunning = config.cluster.previous !== null
  if (isClusterRunning) return true
  const isSwitchingChart = fixedConfig.chart !== config.chart
  if (isSwitchingChart || isRemovingFeature(patch, config)) return true
  // The title of the fix is enough to describe the change of one form field.
  return !isSingleFieldChange(changes)
}

/** Checks whether `after` still contains `before`, perhaps with more keys, items or lines. */
function isValuePreserved(before: Json | undefined, after: Json | undefined): boolean {
  if (before === undefined || before === after) return true
  if (Array.isArray(before)) {
    if (!Array.isArray(after)) return false
    return before.every((item) => after.some((newItem) => isValuePreserved(item, newItem)))
  }
  if (isObject(before)) {
    if (!isObject(after)) return false
    return Object.entries(before).every(([key, value]) => isValuePreserved(value, after[key]))
  }
  // A text is preserved if the fix only appends lines to it.
  return typeof before === 'string' && typeof after === 'string' && after.startsWith(`${before.trimEnd()}\n`)
}

/**
 * Checks whether one form field could have made all these changes. One field can change the same key of
 * several components in the same way, such as `replicas` of etcd and of the control plane from 1 to 3.
 */
function isSingleFieldChange([firstChange, ...otherChanges]: readonly PathChange[]): boolean {
  return otherChanges.every(({ path, before, after }) => {
    // The form field for a boolean edits only one setting, so a second changed boolean belongs to a second
    // field.
    const isBooleanSetting = typeof before === 'boolean'
    if (isBooleanSetting) return false
    const hasSameKey = path.at(-1) === firstChange?.path.at(-1)
    if (!hasSameKey) return false
    return isSameJson(before, firstChange?.before) && isSameJson(after, firstChange?.after)
  })
}

/** Checks whether a fix removes a whole block that has an `enabled` key, such as `sleepMode`. */
function isRemovingFeature({ edits = [] }: Fix['patch'], { overrides }: Config): boolean {
  return edits.some(
    ({ op, path }) => op === 'unset' && getAtPath(overrides, [...path, 'enabled']) !== undefined,
  )
}
