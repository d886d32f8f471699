import {
  asList,
  asMap,
  type ChartSetting,
  isObject,
  type Json,
  type JsonObject,
  preparePastedYaml,
} from '../../../core/index.ts'
import { createRow, insertRows } from '../../../ui/input-rows.ts'
import type { RowShape } from '../../../wizard/form/row-shape.ts'
import { formatInputText } from './codecs.ts'
import { hasTextColumn, isMapShape } from './parse-rows.ts'
import { type EditableRow, isRowLeftBlank, splitCellsAtSeparators } from './row-cells.ts'
import { convertValueToRows } from './rows-codec.ts'
import { canShowAsRows } from './rows-fit.ts'
import { createYamlCodec } from './yaml-codec.ts'

// Reads YAML that is pasted into rows. A pasted row remembers its value like a row of the file, so it keeps
// keys that have no column.

type Rows = readonly EditableRow[]

interface PasteTarget {
  readonly shape: RowShape
  readonly setting: Pick<ChartSetting, 'path' | 'default'>
  /** A lens has no YAML box to fall back on, and relies on its columns to validate each text. */
  readonly hasLens: boolean
  readonly rows: Rows
  readonly rowIndex: number
  readonly columnIndex: number
}

/** All rows after the paste, or a section that has more than rows can hold. */
type PasteResult =
  | { readonly rows: Rows; readonly lastPastedIndex: number }
  | { readonly section: JsonObject }

const yamlParser = createYamlCodec({ type: 'any' }).contentParser

/** Returns null unless the text is a list or map that fits the setting. */
export function pasteYaml(text: string, target: PasteTarget): PasteResult | null {
  if (isMeantAsText(text, target)) return null
  const { shape, setting } = target
  const yamlText = preparePastedYaml(text, setting.path, (key) => hasTextColumn(shape, key))
  const value = yamlParser.safeParse(yamlText).data
  if (!shape.sectionConverter || !isSection(value)) return pasteCollection(value, target)
  if (!canShowAsRows(shape, value, undefined)) return { section: value }
  return pasteCollection(shape.sectionConverter.read(value), target)
}

function isMeantAsText(text: string, { shape, rows, rowIndex, columnIndex }: PasteTarget): boolean {
  const isValueOfPair = isMapShape(shape) ? columnIndex > 0 : shape.columns[columnIndex]?.separator === '='
  // For example, `[::1]` after `--bind-address=`.
  const continuesCell = Boolean(rows[rowIndex]?.cells[columnIndex]) && /^\[[^"'\s]*\]$/.test(text)
  return isValueOfPair || continuesCell
}

const isCollection = (value: Json | undefined): boolean => typeof value === 'object' && value !== null

const isSection = (value: Json | undefined): value is JsonObject =>
  isObject(value) && Object.values(value).some(isCollection) && !('byName' in value)

function pasteCollection(value: Json | undefined, target: PasteTarget): PasteResult | null {
  const [[key, child] = ['', null], ...otherEntries] = Object.entries(asMap(value))
  // The source may have another name for the setting, such as `args` for `extraArgs`.
  if (otherEntries.length === 0 && /^\w+$/.test(key) && isCollection(child))
    return pasteCollection(child, target)
  if (isMapShape(target.shape)) return pasteMap(asMap(value), target)
  return pasteList(isObject(value) ? [value] : asList(value), target)
}

function pasteList(items: readonly Json[], target: PasteTarget): PasteResult | null {
  const { shape } = target
  const properties = [
    ...shape.columns.flatMap(({ property }) => property ?? []),
    ...(shape.derivedProperties?.properties ?? []),
  ]
  const fitsList = (item: Json): boolean =>
    isObject(item) ? properties.some((property) => property in item) : typeof item !== 'object'
  if (items.length === 0 || !items.every(fitsList)) return null
  const pastedRows = items.flatMap((item) => {
    if (isObject(item) || properties.length === 0) return convertValueToRows(shape, [item], undefined)
    // A short form, such as `- TZ=UTC`, counts as typed.
    return splitCellsAtSeparators(shape, createRow(shape.columns, formatInputText(item)))
  })
  return insertRows(pastedRows, target, isRowLeftBlank)
}

/** A key that has a row keeps its place, and a null removes its default. */
function pasteMap(map: JsonObject, target: PasteTarget): PasteResult | null {
  const { shape, setting, hasLens, rows } = target
  const entries = Object.entries(map)
  // `note=see: here` is the short form of a pair.
  const fitsMap = ([key, value]: [string, Json]): boolean =>
    value === null ? Object.hasOwn(asMap(setting.default), key) : !key.includes('=') && !isCollection(value)
  if (entries.length === 0 || !entries.every(fitsMap)) return null
  const pastedRows = convertValueToRows(shape, map, undefined).map((row) =>
    hasLens ? { cells: row.cells } : row,
  )
  const pastedRowsByKey = new Map(pastedRows.map((row) => [row.cells[0], row]))
  const oldKeys = new Set(rows.map(({ cells: [key] }) => key))
  const addedRows = pastedRows.filter(({ cells: [key] }) => key === '' || !oldKeys.has(key))
  const updatedRows = rows.map((row) =>
    isRowLeftBlank(row) ? row : { ...row, ...pastedRowsByKey.get(row.cells[0]) },
  )
  const result = insertRows(addedRows, { ...target, rows: updatedRows }, isRowLeftBlank)
  const keptRows = result.rows.filter(({ cells: [key = ''] }) => map[key] !== null)
  return { rows: keptRows, lastPastedIndex: Math.min(result.lastPastedIndex, keptRows.length - 1) }
}
