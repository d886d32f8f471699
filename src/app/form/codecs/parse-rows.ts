import { isSameJson, type Json, type JsonObject, type Parsed, asList, asMap } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import type { RowShape } from '../../../wizard/form/row-shape.ts'
import {
  type EditableRow,
  findInvalidCell,
  isCellUntouched,
  isRowLeftBlank,
  isRowUntouched,
  mapKeyColumnIndex,
  normaliseCellText,
  splitCellsAtSeparators,
} from './row-cells.ts'

// The form edits a map or list as rows of text cells. This file converts such rows back to the map or list.
//
// A `RowShape` describes the columns. A map has the columns key and value, a list of objects has a column for
// each property, and a list of scalars has one column.
//
// A row that shows a value from the values file remembers that value and its cell texts in the field `given`.
// A row or cell is "untouched" while it still has the given text.

type Rows = readonly EditableRow[]

/**
 * Validates the rows and converts them to a map or list, ignoring blank rows. The value is undefined if it
 * would change nothing, so that the setting is unset.
 */
export function parseRows(
  shape: RowShape,
  enteredRows: Rows,
  chartDefault: Json | undefined,
): Parsed<Json | undefined> {
  const invalidCell = findInvalidCell(shape, enteredRows)
  if (invalidCell) {
    const { row: rowIndex, message } = invalidCell
    return { ok: false, reason: enteredRows.length > 1 ? t`Row ${rowIndex + 1}: ${message}` : message }
  }
  // If the user has typed `a=b` into one cell, the text is split over two cells.
  const splitRows = enteredRows.map((row) => splitCellsAtSeparators(shape, row))
  const rows = splitRows.filter((row) => !isRowLeftBlank(row))

  const isMap = isMapShape(shape)
  const value = isMap ? convertRowsToMap(shape, rows, asMap(chartDefault)) : convertRowsToList(shape, rows)
  // Helm merges a map with its default, whereas a list replaces its default.
  const valueWithoutEffect = isMap ? {} : asList(chartDefault)
  return { ok: true, value: isSameJson(value, valueWithoutEffect) ? undefined : value }
}

export function isMapShape(shape: RowShape): boolean {
  return shape.type === 'object'
}

const mapValueColumnIndex = 1

/** Whether the value of a key, or else an item of the list, is edited as text and written as a string. */
export function hasTextColumn(shape: RowShape | undefined, key: string): boolean {
  if (!shape || shape.sectionConverter) return false
  const column = isMapShape(shape)
    ? shape.columns[mapValueColumnIndex]
    : shape.columns.find(({ property = '' }) => property === key)
  return column !== undefined && !column.isNumeric && !column.options
}

/**
 * Returns the overrides for a map. The rows also show the entries of the chart default. If the user has
 * removed the row of such an entry, the entry is overridden with null, so that Helm deletes it.
 */
function convertRowsToMap(shape: RowShape, rows: Rows, defaults: JsonObject): JsonObject {
  const rowKeys = new Set<string>()
  const overrides = new Map<string, Json>()
  for (const row of rows) {
    const key = normaliseCellText(shape, row, mapKeyColumnIndex)
    rowKeys.add(key)
    if (!isOverride(row)) continue
    overrides.set(key, convertCellToValue(shape, row, mapValueColumnIndex, row.given?.value))
  }
  for (const defaultKey of Object.keys(defaults)) {
    if (!rowKeys.has(defaultKey)) overrides.set(defaultKey, null)
  }
  return Object.fromEntries(overrides)
}

/** Checks whether the row of a map sets a value, instead of leaving an entry at its chart default. */
function isOverride(row: EditableRow): boolean {
  const hasDefault = row.defaultText !== undefined
  if (!hasDefault) return true
  // An entry from the values file stays until the user edits it, even an empty one such as `team: ''`.
  if (row.given && isRowUntouched(row)) return true
  // Otherwise, an empty value cell stands for the default.
  return row.cells[mapValueColumnIndex]?.trim() !== ''
}

function convertRowsToList(shape: RowShape, rows: Rows): Json {
  const items = rows.map((row) => convertRowToItem(shape, row))
  if (!shape.sortItems) return items
  // A wrong order that came from the file or a paste is left to its finding.
  const givenItems = rows.flatMap(({ given }) => (given ? [given.value] : []))
  return isSameJson(shape.sortItems(givenItems), givenItems) ? shape.sortItems(items) : items
}

function convertRowToItem(shape: RowShape, row: EditableRow): Json {
  if (row.given && isRowUntouched(row)) return row.given.value
  const isListOfObjects = Boolean(shape.columns[0]?.property)
  if (!isListOfObjects) return convertCellToValue(shape, row, /* columnIndex */ 0)
  const newItem = buildItemFromCells(shape, row)
  if (!row.given) return newItem

  // The cells do not show everything, such as `protocol: UDP`. So the item gets only what the edit changes.
  const givenItem = asMap(row.given.value)
  const oldItem = buildItemFromCells(shape, { ...row, cells: row.given.cells })
  const editedKeys = new Set(
    shape.columns.filter((_, index) => !isCellUntouched(row, index)).map(({ property }) => property),
  )
  const keptEntries = Object.entries(givenItem).filter(
    ([key, value]) => key in newItem || !(editedKeys.has(key) || isSameJson(value, oldItem[key])),
  )
  const changedEntries = Object.entries(newItem).filter(([key, value]) => !isSameJson(value, oldItem[key]))
  return Object.fromEntries([...keptEntries, ...changedEntries])
}

function buildItemFromCells(shape: RowShape, row: EditableRow): JsonObject {
  const givenItem = asMap(row.given?.value)
  const givenProperties = shape.itemConverter?.read(givenItem) ?? givenItem
  const properties: Record<string, Json> = {}
  for (const [columnIndex, { property = '' }] of shape.columns.entries()) {
    const value = convertCellToValue(shape, row, columnIndex, givenProperties[property])
    if (value !== '') properties[property] = value
  }
  // Some properties are edited in another form. For example, the boolean `readOnly` of a volume mount is
  // edited as text, and must be converted back.
  if (shape.itemConverter) return shape.itemConverter.write(properties)
  // Some properties have no column, because they follow from the others. For example, the `operator` of a
  // toleration depends on whether the toleration has a value.
  if (shape.derivedProperties) return shape.derivedProperties.add(properties)
  return properties
}

/** Matches a whole number of up to 15 digits, which converts to a JavaScript number without loss. */
const safeIntegerPattern = /^\d{1,15}$/

/**
 * Returns the value of a cell. An untouched cell keeps its given value, so that the boolean `true` does not
 * become the string `"true"`.
 */
function convertCellToValue(shape: RowShape, row: EditableRow, columnIndex: number, givenValue?: Json): Json {
  if (givenValue !== undefined && isCellUntouched(row, columnIndex)) return givenValue
  const text = normaliseCellText(shape, row, columnIndex)
  const column = shape.columns[columnIndex]
  if (column?.acceptsEmptyString && ['""', "''"].includes(text.trim())) return ''
  const isNumber = column?.isNumeric && safeIntegerPattern.test(text)
  return isNumber ? Number(text) : text
}
