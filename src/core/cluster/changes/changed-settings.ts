import { t } from '../../../i18n/index.ts'
import { storeDisplayNames } from '../topology/stores.ts'
import { type Json, type Path, isObject } from '../../text/json.ts'
import { redact } from '../secrets/redact.ts'
import { diffValues, getAtPath, isPathPrefix, setAtPath, splitDottedPath } from '../../text/values/tree.ts'
import { type ChangeEffect, summariseEffect } from './effect.ts'
import type { RenderedRelease } from './rendered-release.ts'
import { getReleaseStore } from './stores.ts'

// Finds the cause of an effect on a running virtual cluster, and formats the old and the new value of that
// cause. A cause has the type `Path | null`, and is one of three things:
// - A setting, given by its path.
// - The replacement of the whole backing store, such as SQLite by etcd. It is given as `storeReplacedMarker`.
// - The new chart version, given as null.

interface ValueTexts {
  readonly before: string
  readonly after: string
}

const backingStorePath = splitDottedPath('controlPlane.backingStore')
/** Callers can use this marker as the path of the backing store. Only `===` tells it apart from that path. */
const storeReplacedMarker: Path = [...backingStorePath]

/** Describes an effect in a sentence, with the old and new value of the setting that causes it. */
export function describeEffect(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
  effect: ChangeEffect,
): string {
  const changedPaths = listUserChangedPaths(runningRelease, newRelease)
  const causePath = findCauseOfEffect(effect, runningRelease, newRelease, changedPaths)
  const summary = summariseEffect(effect.name)
  const isSameChart = runningRelease.catalog.chartVersion === newRelease.catalog.chartVersion
  const isCauseUnknown = causePath === null && isSameChart
  if (isCauseUnknown) return summary
  const { before, after } = formatOldAndNewValue(runningRelease, newRelease, causePath)
  return before === after ? summary : t`From ${before} to ${after}: ${summary}`
}

/** Lists the settings that differ, and that the user has set in either release. */
export function listUserChangedPaths(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
): readonly Path[] {
  return diffValues(runningRelease.effectiveValues, newRelease.effectiveValues)
    .map(({ path }) => path)
    .filter((path) => isSetByUser(runningRelease, path) || isSetByUser(newRelease, path))
}

/**
 * Checks whether the user has set this path or a setting below it. A parent that the user has set to
 * something other than a map, such as null, counts too.
 */
export function isSetByUser({ overrides }: RenderedRelease, path: Path): boolean {
  let node: Json | undefined = overrides
  for (const key of path) {
    if (!isObject(node)) return node !== undefined
    node = Object.hasOwn(node, key) ? node[key] : undefined
  }
  return node !== undefined
}

/** Returns the cause of an effect. It is null if the user changed no setting that causes the effect. */
export function findCauseOfEffect(
  effect: ChangeEffect,
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
  changedPaths: readonly Path[],
): Path | null {
  // `effect.paths` lists the settings that can cause the effect, the most specific first.
  const mostSpecificPath = effect.paths[0] ?? null
  // A setting that the new chart rejects is the cause, whether or not it has changed.
  if (effect.name === 'chart-refuses') return mostSpecificPath

  // Replacing the store changes several settings, which count as one cause. An effect on the pods of etcd is
  // the exception: its cause is a single setting, which is found below.
  const isStoreReplaced =
    getReleaseStore(runningRelease) !== getReleaseStore(newRelease) &&
    effect.paths.some((path) => isPathPrefix(backingStorePath, path))
  if (isStoreReplaced && effect.affectedComponent !== 'etcd') return storeReplacedMarker

  // An effect may also name a whole section. That section is searched last, in case none of the listed
  // settings has changed.
  const suspectPaths = effect.fallbackSectionPath
    ? [...effect.paths, effect.fallbackSectionPath]
    : effect.paths
  for (const suspectPath of suspectPaths) {
    const cause = changedPaths.find((changedPath) => isPathPrefix(suspectPath, changedPath))
    if (cause) return cause
  }
  // A setting is dropped if a chart version between the two releases lacks it. It is then the cause even if
  // both releases have the same value.
  return effect.name === 'setting-dropped' ? mostSpecificPath : null
}

/**
 * Formats the old and the new value of a cause: two chart versions, two stores, or two values of a setting.
 */
export function formatOldAndNewValue(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
  path: Path | null,
): ValueTexts {
  const isCausedByChart = path === null
  if (isCausedByChart) {
    return { before: runningRelease.catalog.chartVersion, after: newRelease.catalog.chartVersion }
  }
  if (path === storeReplacedMarker) {
    return {
      before: storeDisplayNames[getReleaseStore(runningRelease)],
      after: storeDisplayNames[getReleaseStore(newRelease)],
    }
  }
  const before = formatRedactedSetting(runningRelease, path)
  const after = formatRedactedSetting(newRelease, path)
  const needsTypeHint = before === after && before !== t`not set`
  if (!needsTypeHint) return { before, after }

  // The two values look the same, but their types may differ, like the number 20 and the text "20". The text
  // then gets quotes.
  const wasText = typeof getAtPath(runningRelease.effectiveValues, path) === 'string'
  const isText = typeof getAtPath(newRelease.effectiveValues, path) === 'string'
  if (wasText === isText) return { before, after }
  return wasText ? { before: `"${before}"`, after } : { before, after: `"${after}"` }
}

const maxValueLength = 48

/** Formats the value at a path, shortened and without secrets. */
export function formatRedactedSetting({ effectiveValues }: RenderedRelease, path: Path): string {
  const value = getAtPath(effectiveValues, path)
  if (value === undefined || value === null || value === '') return t`not set`
  // Redaction depends on the keys, so it gets the value with its whole path.
  const valueInTree = setAtPath({}, path, value)
  const redactedValue = getAtPath(redact(valueInTree).values, path)
  const text = formatValue(redactedValue) || t`not set`
  return text.length > maxValueLength ? `${text.slice(0, maxValueLength)}…` : text
}

/** Formats a value on one line, with only the innermost keys: `{ limits: { cpu: 1 } }` becomes `cpu: 1`. */
function formatValue(value: Json | undefined): string {
  if (Array.isArray(value)) return value.map(formatValue).join(', ')
  if (!isObject(value)) return typeof value === 'string' ? value : JSON.stringify(value)
  return Object.entries(value)
    .map(([key, item]) => (isObject(item) ? formatValue(item) || key : `${key}: ${formatValue(item)}`))
    .join(', ')
}
