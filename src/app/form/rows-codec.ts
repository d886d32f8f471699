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

// Converts between a map or list in the values and the rows of text cells in which the form edits it. The
// first half of the file converts a value to rows, and the second half converts the rows back.
//
// A `RowShape` describes the columns. A map has the columns key and value, a list of objects has a column for
// each property, and a list of scalars has one column.

type Rows = readonly EditableRow[]

export function createRowsCodec(shape: RowShape, chartDefault: Json | undefined): ControlCodec<Rows> {
  if (shape.sectionConverter) return createSectionCodec(shape, shape.sectionConverter)
  return createPlainCodec(shape, chartDefault)
}

/** Creates the codec for a setting that is itself the map or list. */
function createPlainCodec(shape: RowShape, chartDefault: Json | undefined): ControlCodec<Rows> {
  return {
    toContent: (value) => convertValueToRows(shape, value, chartDefault),
    contentParser: createParserSchema((rows: Rows) => parseRows(shape, rows, chartDefault)),
  }
}

/**
 * Creates the codec for a "section": a setting that has the map or list further inside. For example, in the
 * section `{ enabled: true, mappings: { byName } }`, the rows edit only the map `byName`.
 */
function createSectionCodec(
  shape: RowShape,
  { read: extractInnerValue, write: buildSection }: NonNullable<RowShape['sectionConverter']>,
): ControlCodec<Rows> {
  const innerCodec = createPlainCodec(shape, /* chartDefault */ undefined)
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
 * Creates a row that remembers its original cells and value. A row or cell is "untouched" while its text
 * equals the original text.
 */
function createRowWithOriginal(value: Json, cellValues: readonly (Json | undefined)[]): EditableRow {
  const cells = cellValues.map(formatInputText)
  // The original is stored as `given`, because saved drafts use that name.
  return { cells, given: { cells, value } }
}

/** Returns the original cells and value of a row, or undefined if the row has no original. */
function getOriginal(row: EditableRow): EditableRow['given'] {
  return row.given
}

/**
 * Creates a row for each entry of the default and of the overrides. If an entry has a default, the row shows
 * that default as the placeholder (`defaultText`) of its value cell.
 */
function convertMapToRows(overrides: JsonObject, defaults: JsonObject): Rows {
  const rows: EditableRow[] = []
  for (const [key, value] of Object.entries({ ...defaults, ...overrides })) {
    const isRemoved = value === null
    if (isRemoved) continue
    const isOverridden = Object.hasOwn(overrides, key)
    const row = isOverridden ? createRowWithOriginal(value, [key, value]) : { cells: [key, ''] }
    const hasDefault = Object.hasOwn(defaults, key)
    rows.push(hasDefault ? { ...row, defaultText: formatInputText(defaults[key]) } : row)
  }
  return rows
}

function convertItemToRow(shape: RowShape, item: Json): EditableRow {
  const columnProperties = toColumnProperties(shape, asMap(item))
  // In a list of scalars, the only column has no `property`, and shows the whole item.
  const cellValues = shape.columns.map(({ property }) => (property ? columnProperties[property] : item))
  return createRowWithOriginal(item, cellValues)
}

/**
 * Returns the properties that the columns edit. Usually, these are the properties of the item. A shape has an
 * `itemConverter` if the columns need another form. For example, the boolean `readOnly` of a volume mount is
 * edited as text.
 */
function toColumnProperties({ itemConverter }: RowShape, item: JsonObject): JsonObject {
  return itemConverter?.read(item) ?? item
}

/** Builds an item from the properties that the columns edit. */
function fromColumnProperties(shape: RowShape, columnProperties: JsonObject): JsonObject {
  if (shape.itemConverter) return shape.itemConverter.write(columnProperties)
  // Some properties have no column, because they follow from the others. For example, the `operator` of a
  // toleration depends on whether the toleration has a value.
  if (shape.derivedProperties) return shape.derivedProperties.add(columnProperties)
  return columnProperties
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
  // If the user has typed `a=b` into one cell, the text is split over two cells.
  const splitRows = enteredRows.map((row) => splitCellsAtSeparators(shape, row))
  const rows = splitRows.filter((row) => !isRowLeftBlank(row))

  const isMap = isMapShape(shape)
  const value = isMap ? convertRowsToMap(shape, rows, asMap(chartDefault)) : convertRowsToList(shape, rows)
  const valueWithoutEffect = isMap ? {} : asList(chartDefault)
  return { ok: true, value: isSameJson(value, valueWithoutEffect) ? undefined : value }
}

const mapValueColumnIndex = 1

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
    overrides.set(key, convertCellToValue(shape, row, mapValueColumnIndex, getOriginal(row)?.value))
  }
  for (const defaultKey of Object.keys(defaults)) {
    if (!rowKeys.has(defaultKey)) overrides.set(defaultKey, null)
  }
  return Object.fromEntries(overrides)
}

/** Checks whether the row stands for an entry of the default, and the user gave it no value. */
function usesDefaultValue(row: EditableRow): boolean {
  const hasDefault = row.defaultText !== undefined
  const isValueCellEmpty = row.cells[mapValueColumnIndex]?.trim() === ''
  // In a map, only a row that was created from an override has an original.
  const isCreatedFromOverride = getOriginal(row) !== undefined
  // An override such as `team: ''` must stay, although its value cell is empty.
  const mustKeepOverride = isCreatedFromOverride && isRowUntouched(row)
  return hasDefault && isValueCellEmpty && !mustKeepOverride
}

function convertRowsToList(shape: RowShape, rows: Rows): Json {
  const items = rows.map((row) => convertRowToItem(shape, row))
  return shape.sortItems ? shape.sortItems(items) : items
}

function convertRowToItem(shape: RowShape, row: EditableRow): Json {
  const original = getOriginal(row)
  if (original && isRowUntouched(row)) return original.value
  const isListOfObjects = Boolean(shape.columns[0]?.property)
  if (!isListOfObjects) return convertCellToValue(shape, row, /* columnIndex */ 0)

  const originalItem = asMap(original?.value)
  const columnProperties: Record<string, Json> = {}
  for (const [columnIndex, { property = '' }] of shape.columns.entries()) {
    const value = convertCellToValue(shape, row, columnIndex, originalItem[property])
    if (value !== '') columnProperties[property] = value
  }
  return fromColumnProperties(shape, columnProperties)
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
