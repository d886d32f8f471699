import * as z from 'zod/mini'
import {
  isSameJson,
  formatValidators,
  isObject,
  type Json,
  type JsonObject,
  asList,
  asMap,
} from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import type { InputRow } from '../../ui/RowsInput.tsx'
import type { RowColumn, RowShape } from '../../wizard/form/row-shape.ts'
import { createParserSchema } from '../base/form/field.ts'
import { type ControlCodec, formatInputText } from './codecs.ts'

// Converts between a map or list in the values and the rows of text cells in which the form edits it. A
// "shape" describes the columns. In a map, the columns are key and value. In a list of objects, each column
// edits one `property` of an item; a list of scalars has one column without a property.

/** An entry of a map or an item of a list while it is being edited. */
export interface EditableRow extends InputRow {
  /**
   * The original cells and value of the row. Cells that still have these texts keep their value and its type.
   */
  readonly given?: { readonly cells: readonly string[]; readonly value: Json }
}

const isSingleLine = (value: Json): boolean => typeof value !== 'object' && !String(value).includes('\n')

/**
 * Checks whether a row can show a list item completely. `implied` properties have no column and are added
 * when the item is written. `nested` converts an item with nested keys to flat properties, and back.
 */
function fitsItem({ columns, derivedProperties, itemConverter }: RowShape, item: Json): boolean {
  if (!columns[0]?.property) return isSingleLine(item)
  const fits = ([key, part]: [string, Json]): boolean => {
    const column = columns.find(({ property }) => property === key)
    if (!column) return derivedProperties?.properties.includes(key) ?? false
    return isSingleLine(part) && (part === '' || (column.options?.includes(formatInputText(part)) ?? true))
  }
  const properties = itemConverter && isObject(item) ? itemConverter.read(item) : item
  return isObject(properties) && Object.entries(properties).every(fits)
}

/** Checks whether rows can show a value completely. In a map, null removes an entry of the default. */
export function fitsRows(shape: RowShape, value: Json, chartDefault: Json | undefined): boolean {
  // If the rows stand for a whole `section` of the values, it is first converted to a map or list.
  const { sectionConverter, ...plainShape } = shape
  if (sectionConverter) {
    const rows = isObject(value) ? sectionConverter.read(value) : undefined
    return rows !== undefined && fitsRows(plainShape, rows, undefined)
  }
  if (shape.type === 'array')
    return Array.isArray(value) && asList(value).every((item) => fitsItem(shape, item))
  const fits = ([key, part]: [string, Json]): boolean =>
    part === null ? Object.hasOwn(asMap(chartDefault), key) : isSingleLine(part)
  return isObject(value) && Object.entries(value).every(fits)
}

/**
 * If the user types a column's separator (`sign`), moves the text after it into that column. For example,
 * `a=b:NoSchedule` fills three cells.
 */
export function splitTypedCells({ columns }: RowShape, row: EditableRow): EditableRow {
  const cells = [...row.cells]
  for (const [targetIndex, { separator, options }] of columns.entries()) {
    if (!separator) continue
    // Look for the separator in an earlier cell that the user has changed.
    const sourceIndex = cells.findIndex(
      (cell, index) => index < targetIndex && cell !== row.given?.cells[index] && cell.includes(separator),
    )
    if (sourceIndex < 0) continue
    const [head = '', ...tail] = (cells[sourceIndex] ?? '').split(separator)
    const movedText = tail.join(separator).trim()
    if (options && !options.includes(movedText)) continue
    cells[sourceIndex] = head.trim()
    cells[targetIndex] = movedText
  }
  return { ...row, cells }
}

const isCellUntouched = ({ cells, given }: EditableRow, index: number): boolean =>
  cells[index] === given?.cells[index]
const isRowUntouched = (row: EditableRow): boolean =>
  row.cells.every((_, index) => isCellUntouched(row, index))
const isBlank = (row: EditableRow): boolean =>
  !isRowUntouched(row) && row.cells.every((cell) => cell.trim() === '')

/** The text of a cell. Spaces count only in values without a format. */
function readCellText({ columns }: RowShape, row: EditableRow, index: number): string {
  const text = row.cells[index] ?? ''
  const isName = (index === 0 && columns.length > 1) || columns[index]?.isRequired
  if (isCellUntouched(row, index)) return text
  const parsed = columns[index]?.parse?.(text, row.cells)
  if (parsed?.ok) return parsed.value
  return isName || columns[index]?.format ? text.trim() : text
}

/**
 * Returns why the text of a cell is invalid, or null. Untouched cells are not checked, because the rules
 * report errors that came with the file.
 */
function validateCell(shape: RowShape, row: EditableRow, index: number, column: RowColumn): string | null {
  const { title, format, options, isRequired, parse } = column
  // A custom parser also sees the other cells, so it runs if any of them has changed.
  if (parse ? isRowUntouched(row) : isCellUntouched(row, index)) return null
  const text = readCellText(shape, row, index)
  if (text === '' && (isRequired || (index === 0 && !options))) return t`The ${title()} is missing.`
  const parsed = format && text !== '' ? formatValidators[format](text) : parse?.(text, row.cells)
  return parsed && !parsed.ok ? parsed.reason : null
}

/** Returns the position and message of the first invalid cell or repeated key; null if all rows are valid. */
export function findInvalidCell(shape: RowShape, typedRows: readonly EditableRow[]) {
  const rows = typedRows.map((row) => splitTypedCells(shape, row))
  const keys = rows.map((row) => readCellText(shape, row, 0))
  for (const [rowIndex, row] of rows.entries()) {
    if (isBlank(row)) continue
    for (const [index, column] of shape.columns.entries()) {
      const message = validateCell(shape, row, index, column)
      if (message !== null) return { row: rowIndex, column: index, message }
    }
    const key = keys[rowIndex] ?? ''
    if (shape.type === 'object' && key !== '' && keys.indexOf(key) < rowIndex)
      return { row: rowIndex, column: 0, message: t`The key ${key} appears twice.` }
  }
  return null
}

function readCellValue(
  shape: RowShape,
  row: EditableRow,
  index: number,
  originalValue: Json | undefined,
): Json {
  if (isCellUntouched(row, index) && originalValue !== undefined) return originalValue
  const text = readCellText(shape, row, index)
  // Up to 15 digits convert to a number without loss.
  return shape.columns[index]?.isNumeric && /^\d{1,15}$/.test(text) ? Number(text) : text
}

function readItem(shape: RowShape, row: EditableRow): Json {
  if (row.given && isRowUntouched(row)) return row.given.value
  if (!shape.columns[0]?.property) return readCellValue(shape, row, 0, undefined)
  const originalItem = asMap(row.given?.value)
  const parts = shape.columns.map(
    ({ property = '' }, index) =>
      [property, readCellValue(shape, row, index, originalItem[property])] as const,
  )
  const item = Object.fromEntries(parts.filter(([, part]) => part !== ''))
  return shape.itemConverter?.write(item) ?? shape.derivedProperties?.add(item) ?? item
}

/** Helm merges a map with its default, so the value has only what differs, and null for a removed entry. */
function readMap(shape: RowShape, rows: readonly EditableRow[], chartDefault: JsonObject): JsonObject {
  const keys = new Set(rows.map((row) => readCellText(shape, row, 0)))
  // A row that comes from the default (`row.defaultText`) is written only if the user gave it a value.
  const isOverride = (row: EditableRow): boolean =>
    row.defaultText === undefined || row.cells[1]?.trim() !== '' || isRowUntouched(row)
  return Object.fromEntries([
    ...rows
      .filter(isOverride)
      .map((row) => [readCellText(shape, row, 0), readCellValue(shape, row, 1, row.given?.value)]),
    ...Object.keys(chartDefault).flatMap((key) => (keys.has(key) ? [] : [[key, null]])),
  ]) as JsonObject
}

const buildRow = (value: Json, parts: readonly (Json | undefined)[]): EditableRow => {
  const cells = parts.map(formatInputText)
  return { cells, given: { cells, value } }
}

function buildMapRows(overrides: JsonObject, chartDefault: JsonObject): readonly EditableRow[] {
  return Object.entries({ ...chartDefault, ...overrides }).flatMap(([key, part]) => {
    if (part === null) return []
    const row = Object.hasOwn(overrides, key) ? buildRow(part, [key, part]) : { cells: [key, ''] }
    return [
      Object.hasOwn(chartDefault, key) ? { ...row, defaultText: formatInputText(chartDefault[key]) } : row,
    ]
  })
}

/** Converts between a map or list and its rows. Blank rows are ignored. */
export function createRowsCodec(
  shape: RowShape,
  chartDefault: Json | undefined,
): ControlCodec<readonly EditableRow[]> {
  const { sectionConverter, ...plainShape } = shape
  if (sectionConverter) {
    const { schema, write } = createRowsCodec(plainShape, undefined)
    const wrap = z.transform((rows: Json | undefined) =>
      rows === undefined ? rows : sectionConverter.write(rows),
    )
    return { write: (value) => write(sectionConverter.read(asMap(value))), schema: z.pipe(schema, wrap) }
  }
  const isMap = shape.type === 'object'
  const listColumnValues = (item: Json) =>
    shape.columns.map(({ property }) =>
      property ? (shape.itemConverter?.read(asMap(item)) ?? asMap(item))[property] : item,
    )
  return {
    write: (value) =>
      isMap
        ? buildMapRows(asMap(value), asMap(chartDefault))
        : asList(value ?? chartDefault).map((item) => buildRow(item, listColumnValues(item))),
    schema: createParserSchema((typedRows: readonly EditableRow[]) => {
      const fault = findInvalidCell(shape, typedRows)
      if (fault)
        return {
          ok: false,
          reason: typedRows.length > 1 ? t`Row ${fault.row + 1}: ${fault.message}` : fault.message,
        }
      const rows = typedRows.map((row) => splitTypedCells(shape, row)).filter((row) => !isBlank(row))
      const { sortItems = (items) => items } = shape
      const value = isMap
        ? readMap(shape, rows, asMap(chartDefault))
        : sortItems(rows.map((row) => readItem(shape, row)))
      return { ok: true, value: isSameJson(value, isMap ? {} : asList(chartDefault)) ? undefined : value }
    }),
  }
}
