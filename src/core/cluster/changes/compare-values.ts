import { t } from '../../../i18n/index.ts'
import type { Json, JsonObject } from '../../text/json.ts'
import { type PathChange, diffValues, formatPath } from '../../text/values/tree.ts'

// Compares two sets of Helm values, and describes each difference for the user.

export interface ValueChange extends PathChange {
  readonly kind: 'added' | 'removed' | 'changed'
  /** For example `sync.toHost.pods.enabled: true becomes false`. */
  readonly description: string
}

const maxShownValueLength = 60

/** Lists the settings that differ between two sets of values, in the order of the newer one. */
export function compareValues(before: JsonObject, after: JsonObject): readonly ValueChange[] {
  return diffValues(before, after).map((change) => ({
    ...change,
    kind: classifyChange(change),
    description: describeChange(change),
  }))
}

function classifyChange({ before, after }: PathChange): ValueChange['kind'] {
  if (before === undefined) return 'added'
  return after === undefined ? 'removed' : 'changed'
}

function describeChange({ path, before, after }: PathChange): string {
  const pathText = formatPath(path)
  if (before === undefined) return t`${pathText}: set to ${formatShortValue(after)}`
  if (after === undefined) return t`${pathText}: ${formatShortValue(before)} is removed`
  return t`${pathText}: ${formatShortValue(before)} becomes ${formatShortValue(after)}`
}

/** Formats a value as JSON, but a non-empty string without quotes. A long result is cut off. */
function formatShortValue(value: Json | undefined): string {
  if (value === undefined) return t`nothing`
  const text = typeof value === 'string' && value !== '' ? value : JSON.stringify(value)
  return text.length > maxShownValueLength ? `${text.slice(0, maxShownValueLength)}…` : text
}
