import { parsersByFormat, type Json } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import type { InputRow } from '../../../ui/RowsInput.tsx'
import type { RowColumn, RowShape } from '../../../wizard/form/row-shape.ts'

// The form edits a map or list as rows of text cells, whose columns a `RowShape` describes. This file tidies
// and validates what the user has typed into those cells.

/** An entry of a map or an item of a list while it is being edited. */
export interface EditableRow extends InputRow {
  /**
   * The original cells and value of the row; unset for a new row. A cell that still has its original text is
   * "untouched", and keeps its value with its type. Do not rename `given`: the browser saves invalid rows
   * with this name, to restore them after a reload.
   */
  readonly given?: { readonly cells: readonly string[]; readonly value: Json }
}

/** The position of an invalid cell, counted from 0, and the reason. */
interface InvalidCell {
  readonly row: number
  readonly column: number
  readonly message: string
}

/** In a map, the first column has the keys. */
export const mapKeyColumnIndex = 0

export function isCellUntouched({ cells, given: original }: EditableRow, columnIndex: number): boolean {
  return cells[columnIndex] === original?.cells[columnIndex]
}

export function isRowUntouched(row: EditableRow): boolean {
  return row.cells.every((_, columnIndex) => isCellUntouched(row, columnIndex))
}

/**
 * Whether the user has added a row without filling it in, or has emptied it. An empty item that came with the
 * file does not count, because it must be kept.
 */
export function isRowLeftBlank(row: EditableRow): boolean {
  return !isRowUntouched(row) && row.cells.every((cell) => cell.trim() === '')
}

/**
 * If the user has typed the separator of a later column, moves the text after it into that column. For
 * example, `a=b:NoSchedule` fills three cells.
 */
export function splitCellsAtSeparators({ columns }: RowShape, row: EditableRow): EditableRow {
  const originalCells = row.given?.cells
  const cells = [...row.cells]
  for (const [targetIndex, { separator, options }] of columns.entries()) {
    if (!separator) continue
    const earlierCells = cells.slice(0, targetIndex)
    const sourceIndex = earlierCells.findIndex((cell, index) => {
      const isEdited = cell !== originalCells?.[index]
      return isEdited && cell.includes(separator)
    })
    if (sourceIndex === -1) continue
    const sourceText = earlierCells[sourceIndex] ?? ''

    const [keptText = '', ...laterPieces] = sourceText.split(separator)
    const movedText = laterPieces.join(separator).trim()
    const fitsTargetColumn = !options || options.includes(movedText)
    if (!fitsTargetColumn) continue
    cells[sourceIndex] = keptText.trim()
    cells[targetIndex] = movedText
  }
  return { ...row, cells }
}

/**
 * Returns the text of a cell in the form in which it goes into the values. An untouched cell stays as it is.
 */
export function normaliseCellText({ columns }: RowShape, row: EditableRow, columnIndex: number): string {
  const text = row.cells[columnIndex] ?? ''
  if (isCellUntouched(row, columnIndex)) return text
  const column = columns[columnIndex]
  const parseResult = column?.parse?.(text, row.cells)
  if (parseResult?.ok) return parseResult.value
  // Spaces around a free text may be intended, but not around a key, a required cell or a value with a
  // format.
  const isKeyColumn = columnIndex === mapKeyColumnIndex && columns.length > 1
  const shouldTrim = isKeyColumn || column?.isRequired || column?.format
  return shouldTrim ? text.trim() : text
}

/** Returns the first invalid cell or repeated key; null if all rows are valid. */
export function findInvalidCell(shape: RowShape, enteredRows: readonly EditableRow[]): InvalidCell | null {
  const isMap = shape.type === 'object'
  const earlierKeys = new Set<string>()
  for (const [rowIndex, enteredRow] of enteredRows.entries()) {
    const row = splitCellsAtSeparators(shape, enteredRow)
    if (isRowLeftBlank(row)) continue
    for (const columnIndex of shape.columns.keys()) {
      const message = findCellError(shape, row, columnIndex)
      if (message !== null) return { row: rowIndex, column: columnIndex, message }
    }
    const key = normaliseCellText(shape, row, mapKeyColumnIndex)
    const isRepeatedKey = isMap && key !== '' && earlierKeys.has(key)
    if (isRepeatedKey)
      return { row: rowIndex, column: mapKeyColumnIndex, message: t`The key ${key} appears twice.` }
    earlierKeys.add(key)
  }
  return null
}

/**
 * Returns why a cell is invalid, or null. Untouched cells are not checked, because errors that came with the
 * file are reported as findings.
 */
function findCellError(shape: RowShape, row: EditableRow, columnIndex: number): string | null {
  const column = shape.columns[columnIndex]
  if (!column) return null
  // A custom parser also sees the other cells, so it runs if any of them has changed.
  const isUntouched = column.parse ? isRowUntouched(row) : isCellUntouched(row, columnIndex)
  if (isUntouched) return null

  const text = normaliseCellText(shape, row, columnIndex)
  if (text === '' && mustBeFilledIn(column, columnIndex)) return t`The ${column.title()} is missing.`
  if (text !== '' && column.format) {
    const formatResult = parsersByFormat[column.format](text)
    return formatResult.ok ? null : formatResult.reason
  }
  const parseResult = column.parse?.(text, row.cells)
  return parseResult && !parseResult.ok ? parseResult.reason : null
}

/** The first column is always required, unless it is a drop-down, which has an empty option. */
function mustBeFilledIn(column: RowColumn, columnIndex: number): boolean {
  if (column.isRequired) return true
  const isDropDown = column.options !== undefined
  return columnIndex === 0 && !isDropDown
}
