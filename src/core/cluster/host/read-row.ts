import { type Json, type JsonObject, asMap, listOf } from '../../text/json.ts'
import { readGoValue } from './read-go-value.ts'
import type { CellsByColumn } from './read-table.ts'

/** A step of a JSONPath: a key, each item of a list, or the item with a type. */
type Step = { readonly key: string } | 'each' | { readonly type: string }

const stepsOf = (path: string): readonly Step[] =>
  [...path.matchAll(/\.((?:[^.[\\]|\\.)+)|\[\*\]|\[\?\(@\.type=='(\w+)'\)\]/g)].map(([, key, type]) =>
    key !== undefined ? { key: key.replaceAll(String.raw`\.`, '.') } : type === undefined ? 'each' : { type },
  )

/** Puts the cells of rows back where the JSONPaths of their columns took them from. */
export function createRowReader(
  columns: Readonly<Record<string, string>>,
): (row: CellsByColumn) => JsonObject {
  const paths = Object.entries(columns).map(([name, path]) => [name, stepsOf(path)] as const)
  return (row) => {
    let object: Json = {}
    for (const [name, steps] of paths) {
      const cell = row[name]
      if (cell !== undefined) object = place(object, steps, cell)
    }
    return asMap(object)
  }
}

function place(node: Json | undefined, [step, ...rest]: readonly Step[], cell: string): Json {
  if (step === undefined) return /^(?:map)?\[/.test(cell) ? readGoValue(cell) : cell
  if (step === 'each') {
    const items = listOf(node)
    const parts = cell.split(',')
    return [...parts.map((part, index) => place(items[index], rest, part)), ...items.slice(parts.length)]
  }
  if ('type' in step) return [place({ type: step.type }, rest, cell)]
  const map = asMap(node)
  return { ...map, [step.key]: place(map[step.key], rest, cell) }
}
