import * as z from 'zod/mini'
import { isSameJson, type Json, type JsonObject, type Parsed, asList, asMap } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import type { RowShape } from '../../wizard/form/row-shape.ts'
import { createParserSchema } from '../base/form/field.ts'
import { type ControlCodec, formatInputText } from './codecs.ts'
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

// Converts between a map or list in the values and the rows of text cells in which the form edits it. A
// `RowShape` describes the columns. A map has the columns key and value, a list of objects has a column for
// each property, and a list of scalars has one column.
//
// A row that is created from a value remembers that value and its cells in the property `given`. A row or
// cell is "untouched" while it equals what `given` has.

type Rows = readonly EditableRow[]

const mapValueColumnIndex = 1

export function createRowsCodec(shape: RowShape, chartDefault: Json | undefined): ControlCodec<Rows> {
  const { sectionConverter, ...innerShape } = shape
  if (sectionConverter) return wrapInSection(createRowsCodec(innerShape, undefined), sectionConverter)
  return {
    toContent: (value) => convertValueToRows(shape, value, chartDefault),
    contentParser: createParserSchema((rows: Rows) => parseRows(shape, rows, chartDefault)),
  }
}

/**
 * Adapts a codec to a setting in which the rows edit only an inner map or list, such as `byName` in
 * `{ enabled: true, mappings: { byName } }`.
 */
function wrapInSection(
  innerCodec: ControlCodec<Rows>,
  converter: NonNullable<RowShape['sectionConverter']>,
): ControlCodec<Rows> {
  const { read: extractInnerValue, write: buildSection } = converter
  const innerValueToSection = z.transform((innerValue: Json | undefined) =>
    innerValue === undefined ? undefined : buildSection(innerValue),
  )
  return {
    toContent: (section) => innerCodec.toContent(extractInnerValue(asMap(section))),
    contentParser: z.pipe(innerCodec.contentParser, innerValueToSection),
  }
}

/** Helm merges a map with its default, so the rows show both. A list replaces its default. */
function convertValueToRows(shape: RowShape, value: Json | undefined, chartDefault: Json | undefined): Rows {
  if (isMapShape(shape)) return convertMapToRows(asMap(value), asMap(chartDefault))
  return asList(value ?? chartDefault).map((item) => convertItemToRow(shape, item))
}

function isMapShape(shape: RowShape): boolean {
  return shape.type === 'object'
}

/**
 * An entry of the default that the user has not overridden gets an empty value cell. The form shows the
 * default value, `defaultText`, in that cell as a placeholder.
 */
function convertMapToRows(overrides: JsonObject, defaults: JsonObject): Rows {
  const rows: EditableRow[] = []
  for (const [key, value] of Object.entries({ ...defaults, ...overrides })) {
    const isRemoved = value === null
    if (isRemoved) continue
    const isOverridden = Object.hasOwn(overrides, key)
    const row = isOverridden ? createUntouchedRow(value, [key, value]) : { cells: [key, ''] }
    const hasDefault = Object.hasOwn(defaults, key)
    rows.push(hasDefault ? { ...row, defaultText: formatInputText(defaults[key]) } : row)
  }
  return rows
}

function convertItemToRow(shape: RowShape, item: Json): EditableRow {
  // `itemConverter` is for items that the columns cannot edit as they are. For example, it turns the boolean
  // `readOnly` of a volume mount into text.
  const flatItem = shape.itemConverter?.read(asMap(item)) ?? asMap(item)
  // In a list of scalars, the only column has no `property`, and shows the whole item.
  const cellValues = shape.columns.map(({ property }) => (property ? flatItem[property] : item))
  return createUntouchedRow(item, cellValues)
}

function createUntouchedRow(originalValue: Json, cellValues: readonly (Json | undefined)[]): EditableRow {
  const cells = cellValues.map(formatInputText)
  return { cells, given: { cells, value: originalValue } }
}

/**
 * Validates the rows and converts them to a map or list, ignoring blank rows. The value is undefined if it
 * would change nothing, so that the setting is unset.
 */
function parseRows(
  shape: RowShape,
  enteredRows: Rows,
  chartDefault: Json | undefined,
): Parsed<Json | undefined> {
  const invalidCell = findInvalidCell(shape, enteredRows)
  if (invalidCell) {
    const { row: rowIndex, message } = invalidCell
    return { ok: false, reason: enteredRows.length > 1 ? t`Row ${rowIndex + 1}: ${message}` : message }
  }
  const splitRows = enteredRows.map((row) => splitCellsAtSeparators(shape, row))
  const rows = splitRows.filter((row) => !isRowLeftBlank(row))

  const isMap = isMapShape(shape)
  const value = isMap ? convertRowsToMap(shape, rows, asMap(chartDefault)) : convertRowsToList(shape, rows)
  const valueWithoutEffect = isMap ? {} : asList(chartDefault)
  return { ok: true, value: isSameJson(value, valueWithoutEffect) ? undefined : value }
}

/**
 * Helm merges a map with its default, so the result has only the overrides, and null for each entry of the
 * default whose row was removed.
 */
function convertRowsToMap(shape: RowShape, rows: Rows, defaults: JsonObject): JsonObject {
  const rowKeys = new Set<string>()
  const overrides = new Map<string, Json>()
  for (const row of rows) {
    const key = normaliseCellText(shape, row, mapKeyColumnIndex)
    rowKeys.add(key)
    if (usesDefaultValue(row)) continue
    overrides.set(key, convertCellToValue(shape, row, mapValueColumnIndex, row.given?.value))
  }
  for (const defaultKey of Object.keys(defaults)) {
    if (!rowKeys.has(defaultKey)) overrides.set(defaultKey, null)
  }
  return Object.fromEntries(overrides)
}

/** Checks whether the row stands for an entry of the default, and the user gave it no value. */
function usesDefaultValue(row: EditableRow): boolean {
  // The row may have been created from an override such as `team: ''`. That override must stay, although its
  // value cell is empty.
  const isUnchangedOverride = row.given !== undefined && isRowUntouched(row)
  if (isUnchangedOverride) return false
  const hasDefault = row.defaultText !== undefined
  return hasDefault && row.cells[mapValueColumnIndex]?.trim() === ''
}

function convertRowsToList(shape: RowShape, rows: Rows): Json {
  const items = rows.map((row) => convertRowToItem(shape, row))
  return shape.sortItems ? shape.sortItems(items) : items
}

function convertRowToItem(shape: RowShape, row: EditableRow): Json {
  if (row.given && isRowUntouched(row)) return row.given.value
  const isListOfObjects = Boolean(shape.columns[0]?.property)
  if (!isListOfObjects) return convertCellToValue(shape, row, /* columnIndex */ 0)

  const originalItem = asMap(row.given?.value)
  const flatItem: Record<string, Json> = {}
  for (const [columnIndex, { property = '' }] of shape.columns.entries()) {
    const value = convertCellToValue(shape, row, columnIndex, originalItem[property])
    if (value !== '') flatItem[property] = value
  }
  // `itemConverter` turns the properties of the columns back into the real item. `derivedProperties` adds
  // properties that follow from the columns, such as the `operator` of a toleration.
  if (shape.itemConverter) return shape.itemConverter.write(flatItem)
  if (shape.derivedProperties) return shape.derivedProperties.add(flatItem)
  return flatItem
}

/** Matches a whole number of up to 15 digits, which converts to a JavaScript number without loss. */
const safeIntegerPattern = /^\d{1,15}$/

/**
 * An untouched cell keeps its original value, so that the boolean `true` does not become the string `"true"`.
 */
function convertCellToValue(
  shape: RowShape,
  row: EditableRow,
  columnIndex: number,
  originalValue?: Json,
): Json {
  if (originalValue !== undefined && isCellUntouched(row, columnIndex)) return originalValue
  const text = normaliseCellText(shape, row, columnIndex)
  const isNumber = shape.columns[columnIndex]?.isNumeric && safeIntegerPattern.test(text)
  return isNumber ? Number(text) : text
}
