// Builds the rows of a `RowsInput`, for pasted lines and pasted YAML alike.

/** Creates a row that is empty except for `text` in its first text input. */
export function createRow(columns: readonly { readonly options?: unknown }[], text: string) {
  const firstTextIndex = columns.findIndex(({ options }) => !options)
  return { cells: columns.map((_, index) => (index === firstTextIndex ? text : '')) }
}

/** Inserts below the row at `rowIndex` or, if that is blank, in its place. */
export function insertRows<Row>(
  pastedRows: readonly Row[],
  { rows, rowIndex }: { readonly rows: readonly Row[]; readonly rowIndex: number },
  isBlank: (row: Row) => boolean,
) {
  const row = rows[rowIndex]
  const rowsAbove = rows.slice(0, row && isBlank(row) ? rowIndex : rowIndex + 1)
  return {
    rows: [...rowsAbove, ...pastedRows, ...rows.slice(rowIndex + 1)],
    lastPastedIndex: rowsAbove.length + pastedRows.length - 1,
  }
}
