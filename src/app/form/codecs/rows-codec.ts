import * as z from 'zod/mini'
import { type Json, type JsonObject, asList, asMap } from '../../../core/index.ts'
import type { RowShape } from '../../../wizard/form/row-shape.ts'
import { createParserSchema } from '../../base/form/field.ts'
import { type ControlCodec, formatInputText } from './codecs.ts'
import { isMapShape, parseRows } from './parse-rows.ts'
import type { EditableRow } from './row-cells.ts'

// The form edits a map or list as rows of text cells. These rows are the "content" of the form control. This
// file creates the "codec" of such a control: `toContent` converts the value of a setting to rows, and
// `contentParser` converts the rows back.
//
// A `RowShape` describes the columns. A map has the columns key and value, a list of objects has a column for
// each property, and a list of scalars has one column.

type Rows = readonly EditableRow[]

export function createRowsCodec(shape: RowShape, chartDefault: Json | undefined): ControlCodec<Rows> {
  // Some settings are a "section", which has the map or list further inside. For example, in the section
  // `{ enabled: true, mappings: { byName } }`, the rows edit only the map `byName`.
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

/**
 * Returns the rows for a setting. Helm merges a map with its default, so the rows of a map show both. A list
 * replaces its default.
 */
export function convertValueToRows(
  shape: RowShape,
  value: Json | undefined,
  chartDefault: Json | undefined,
): Rows {
  if (isMapShape(shape)) return convertMapToRows(asMap(value), asMap(chartDefault))
  return asList(value ?? chartDefault).map((item) => convertItemToRow(shape, item))
}

/**
 * Creates a row that shows a value. The row remembers the value and its texts as `given`, so that the value
 * can be kept exactly if the user does not edit the row.
 */
function createRowForValue(value: Json, cellValues: readonly (Json | undefined)[]): EditableRow {
  const cells = cellValues.map(formatInputText)
  return { cells, given: { cells, value } }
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
    const row = isOverridden ? createRowForValue(value, [key, value]) : { cells: [key, ''] }
    const hasDefault = Object.hasOwn(defaults, key)
    rows.push(hasDefault ? { ...row, defaultText: formatInputText(defaults[key]) } : row)
  }
  return rows
}

function convertItemToRow({ columns, itemConverter }: RowShape, item: Json): EditableRow {
  // Some properties are edited in another form. For example, the boolean `readOnly` of a volume mount is
  // converted to text.
  const properties = itemConverter?.read(asMap(item)) ?? asMap(item)
  // In a list of scalars, the only column has no `property`, and shows the whole item.
  const cellValues = columns.map(({ property, acceptsEmptyString }) => {
    if (acceptsEmptyString && item === '') return '""'
    return property ? properties[property] : item
  })
  return createRowForValue(item, cellValues)
}
