import { groupItems } from '../../core/text/values/group-by.ts'
import { hasExternalPlaceholder } from '../../core/text/values/placeholders.ts'
import { memoize } from '../trace/memoize.ts'
import {
  getStringOrEmpty,
  getTracedItems,
  getTracedMap,
  getTracedValue,
  mapScalarsAndKeys,
  type TracedMap,
  type TracedValue,
  walkTracedLeaves,
} from '../trace/traced.ts'
import { serialiseValue } from './installer-object.ts'

// The templates and `condition` fields of a Helmfile read its state values: the `values` and `secrets` of the
// file and its environments. A field can thus change its meaning although its text stays the same. To let a
// comparison notice that, this file extends the text of each such field with the state values that it may
// read.

/** Reads the documents of a file that are maps. Returns none if there is no such file. */
export type HelmfileReader = (filePath: string) => readonly TracedMap[]

/** A single state value, with a path such as `shop.enabled`. */
interface StateValue {
  readonly path: string
  readonly value: TracedValue
}

/** Matches a whole condition, such as `shop.enabled`. */
const conditionPattern = /^(?<path>[\w.-]+)$/

/** Matches a text whose only template reads one value, such as `{{ .Values.shop.enabled }}`. */
const singleValueTemplatePattern = /^[^{]*\{\{[- ]*\.Values\.(?<path>[\w.]+)[- ]*\}\}[^{]*$/

/** Matches each word that could be a key, such as `Values`, `shop` and `enabled`. */
const wordPattern = /[\w-]+/g

/**
 * Returns a function that appends state values to the templates and the `condition` in one section of the
 * Helmfile, such as a release. For example, `{{ .Values.shop.enabled }}` gets a second line,
 * `shop.enabled="true"`.
 */
export function createStateValueAppender(
  helmfile: TracedMap,
  readRelativeFile: HelmfileReader,
): (section: TracedMap) => TracedMap {
  const stateValuesByFirstKey = groupItems(listStateValues(helmfile, readRelativeFile), ({ path }) =>
    getFirstKey(path),
  )
  const getAppendedLines = memoize((expression) => formatUsedValues(expression, stateValuesByFirstKey))
  return (section) => {
    const condition = getTracedValue(section, ['condition'])
    return mapScalarsAndKeys(section, (scalar) => {
      const isCondition = scalar === condition
      // A template such as `{{ … }}` counts as a placeholder.
      const readsStateValues = isCondition || hasExternalPlaceholder(scalar.value)
      if (!readsStateValues) return scalar
      const expression = String(scalar.value)
      return { ...scalar, value: expression + getAppendedLines(expression) }
    })
  }
}

/** Lists the state values of the Helmfile itself and of all its environments. */
function listStateValues(helmfile: TracedMap, readRelativeFile: HelmfileReader): readonly StateValue[] {
  const environments = getTracedMap(helmfile, ['environments'])?.entries.values() ?? []
  const entries = [helmfile, ...environments].flatMap((section) => [
    ...getTracedItems(section, ['values']),
    ...getTracedItems(section, ['secrets']),
  ])
  const stateValues: StateValue[] = []
  for (const entry of entries) {
    // An entry is a map of values, or the path of a file with such maps.
    const valueMaps = entry.kind === 'map' ? [entry] : readRelativeFile(getStringOrEmpty(entry, []))
    for (const valueMap of valueMaps) {
      for (const [path, value] of walkTracedLeaves(valueMap)) stateValues.push({ path, value })
    }
  }
  return stateValues
}

/** Both `shop.enabled` and `shop[0]` give `shop`. */
function getFirstKey(path: string): string {
  return path.split(/[.[]/, 1)[0] ?? ''
}

/** Returns one line for each state value that a template or condition may read. */
function formatUsedValues(
  expression: string,
  stateValuesByFirstKey: ReadonlyMap<string, readonly StateValue[]>,
): string {
  const words = new Set(expression.match(wordPattern))
  let usedValues = [...words].flatMap((word) => stateValuesByFirstKey.get(word) ?? [])
  // A complex template may read any value whose first key it mentions. For a simple one, we know the path.
  const simpleMatch = conditionPattern.exec(expression) ?? singleValueTemplatePattern.exec(expression)
  const usedPath = simpleMatch?.groups?.['path']
  if (usedPath !== undefined) usedValues = usedValues.filter(({ path }) => path.startsWith(usedPath))
  return usedValues.map(({ path, value }) => `\n${path}=${serialiseValue(value)}`).join('')
}
