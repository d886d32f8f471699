import { apply, type Config, diff, type Fix, isObject, type Json } from '../../../core/index.ts'

/** Whether a value is still there, perhaps with more keys, items or lines. */
function isKept(before: Json | undefined, after: Json | undefined): boolean {
  if (before === undefined || before === after) return true
  if (Array.isArray(before))
    return Array.isArray(after) && before.every((item) => after.some((one) => isKept(item, one)))
  if (isObject(before))
    return isObject(after) && Object.entries(before).every(([key, value]) => isKept(value, after[key]))
  return typeof before === 'string' && typeof after === 'string' && after.startsWith(`${before.trimEnd()}\n`)
}

/**
 * Whether a fix removes or replaces settings, so that its changes are shown first. The title of a fix that replaces a single number or word
 * says everything; in a running virtual cluster, even that may restart pods.
 */
export function needsPreview({ kind, patch }: Fix, config: Config): boolean {
  if (kind === 'safe') return false
  const changes = diff(config.overrides, apply(config, patch).overrides)
  if (changes.every(({ before, after }) => isKept(before, after))) return false
  const isSmall = changes.length === 1 && ['string', 'number'].includes(typeof changes[0]?.after)
  return !isSmall || config.cluster.previous !== null
}
