import { type Json, type JsonObject, asMap, asList } from '../../text/json.ts'
import { readGoValue } from './read-go-value.ts'
import type { CellsByColumn } from './read-table.ts'

// Reverses `kubectl get -o custom-columns`: it rebuilds an object from a row of the table. The cell `web` in
// a column with the JSONPath `.metadata.name` becomes `{ metadata: { name: 'web' } }`.

/** One step of a JSONPath. */
type JsonPathStep =
  | { readonly kind: 'key'; readonly key: string }
  | { readonly kind: 'every-item' }
  | { readonly kind: 'item-with-type'; readonly type: string }

/** Matches one step: `.key` (in which `\.` is a literal dot), `[*]`, or `[?(@.type=='Ready')]`. */
const stepPattern = /\.(?<key>(?:[^.[\\]|\\.)+)|\[\*\]|\[\?\(@\.type=='(?<type>\w+)'\)\]/g

/** Returns a function that converts a row to an object, given the JSONPath for each column title. */
export function createRowReader(
  jsonPathsByTitle: Readonly<Record<string, string>>,
): (row: CellsByColumn) => JsonObject {
  const columns = Object.entries(jsonPathsByTitle).map(([title, jsonPath]) => ({
    title,
    steps: parseJsonPath(jsonPath),
  }))
  return (row) => {
    let object: Json = {}
    for (const { title, steps } of columns) {
      const cell = row[title]
      if (cell !== undefined) object = writeCell(object, steps, cell)
    }
    return asMap(object)
  }
}

function parseJsonPath(jsonPath: string): readonly JsonPathStep[] {
  return [...jsonPath.matchAll(stepPattern)].map((match): JsonPathStep => {
    const { key, type } = match.groups ?? {}
    if (key !== undefined) return { kind: 'key', key: key.replaceAll(String.raw`\.`, '.') }
    if (type !== undefined) return { kind: 'item-with-type', type }
    return { kind: 'every-item' }
  })
}

/** Returns a copy of `parent` in which the cell is written at the JSONPath that the steps describe. */
function writeCell(parent: Json | undefined, steps: readonly JsonPathStep[], cell: string): Json {
  const [step, ...laterSteps] = steps
  if (step === undefined) return parseCell(cell)
  if (step.kind === 'every-item') {
    // The cell lists one value for each item, separated by commas.
    const items = asList(parent)
    const updatedItems = cell
      .split(',')
      .map((itemText, index) => writeCell(items[index], laterSteps, itemText))
    return [...updatedItems, ...items.slice(updatedItems.length)]
  }
  if (step.kind === 'item-with-type') {
    // For example, `[?(@.type=='Ready')].status` gives `[{ type: 'Ready', status: cell }]`. This replaces the
    // whole list, so only one column can write to such a list.
    return [writeCell({ type: step.type }, laterSteps, cell)]
  }
  const map = asMap(parent)
  return { ...map, [step.key]: writeCell(map[step.key], laterSteps, cell) }
}

function parseCell(cell: string): Json {
  // kubectl prints maps and lists as Go does: `map[a:1]`, `[a b]`.
  const isCollection = cell.startsWith('map[') || cell.startsWith('[')
  return isCollection ? readGoValue(cell) : cell
}
