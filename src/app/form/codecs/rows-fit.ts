import { isObject, type Json, asList, asMap } from '../../../core/index.ts'
import type { RowShape } from '../../../wizard/form/row-shape.ts'
import { formatInputText } from './codecs.ts'

// Checks whether the form can show a map or list as rows of text cells without losing anything. If not, the
// value is edited as YAML. A `RowShape` describes the columns.

export function canShowAsRows(shape: RowShape, value: Json, chartDefault: Json | undefined): boolean {
  const { sectionConverter, ...innerShape } = shape
  if (sectionConverter) {
    // The rows edit a map or list inside the value, such as `byName` in
    // `{ enabled: true, mappings: { byName } }`.
    const innerValue = isObject(value) ? sectionConverter.read(value) : undefined
    return innerValue !== undefined && canShowAsRows(innerShape, innerValue, undefined)
  }
  if (shape.type === 'array') {
    return Array.isArray(value) && asList(value).every((item) => canShowListItem(shape, item))
  }
  return canShowMap(value, chartDefault)
}

function canShowMap(map: Json, chartDefault: Json | undefined): boolean {
  if (!isObject(map)) return false
  return Object.entries(map).every(([key, value]) => {
    // Null removes an entry of the default. The rows show that by leaving the entry out.
    if (value === null) return Object.hasOwn(asMap(chartDefault), key)
    return isSingleLineScalar(value)
  })
}

function canShowListItem(shape: RowShape, item: Json): boolean {
  // In a list of objects, each column edits one property. The column of a list of scalars has no property.
  const isListOfObjects = Boolean(shape.columns[0]?.property)
  if (!isListOfObjects) return isSingleLineScalar(item)
  if (!isObject(item)) return false
  // The converter flattens an item with nested keys. It returns undefined if a row cannot show all of them.
  const flatItem = shape.itemConverter ? shape.itemConverter.read(item) : item
  if (!isObject(flatItem)) return false
  return Object.entries(flatItem).every(([property, value]) => canShowProperty(shape, property, value))
}

function canShowProperty({ columns, derivedProperties }: RowShape, property: string, value: Json): boolean {
  const column = columns.find((candidate) => candidate.property === property)
  // A derived property, such as the `operator` of a toleration, needs no column, because it follows from the
  // others.
  if (!column) return derivedProperties?.properties.includes(property) ?? false
  if (!isSingleLineScalar(value)) return false
  if (value === '' || !column.options) return true
  return column.options.includes(formatInputText(value))
}

/** Whether a value is a boolean, a number or a string without line breaks. Null is none of these. */
function isSingleLineScalar(value: Json): boolean {
  return typeof value !== 'object' && !String(value).includes('\n')
}
