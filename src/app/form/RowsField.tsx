import { useMemo } from 'react'
import { isSameJson } from '../../core/index.ts'
import { RowsInput } from '../../ui/RowsInput.tsx'
import type { RowShape } from '../../wizard/form/row-shape.ts'
import { findRowShape } from '../../wizard/form/rows.ts'
import type { ControlProps } from './controls.tsx'
import { messages } from './messages.ts'
import { findInvalidCell, createRowsCodec, splitTypedCells } from './rows-codec.ts'
import { useValueField } from './use-setting.ts'
import { ValueField } from './ValueField.tsx'

// Edits a map or a short list as rows of inputs, such as key and value. A "shape" describes the columns. A
// "lens" makes the field edit only a part of a setting's value.

/** Finds the first item of a YAML list: `--v=3` in `- --v=3`, and `a` in `- name: a`. */
const firstItemPattern = /^- (?:name: )?(.+)$/m

/**
 * Translates the columns of a shape for `RowsInput`. A list of strings shows the first item of its example as
 * the placeholder.
 */
function buildColumns({ columns }: RowShape, example: string | undefined) {
  const firstExampleItem = columns.length === 1 ? example?.match(firstItemPattern)?.[1] : undefined
  return columns.map((column) => {
    const {
      title,
      separator,
      prefixWord,
      isWide,
      getRowPlaceholder,
      options,
      optionLabels,
      emptyOptionLabel: emptyLabel,
    } = column
    const shownExample = column.example ?? firstExampleItem
    const toOption = (value: string) => {
      const formatLabel = value === '' ? emptyLabel : optionLabels?.[value]
      return { value, label: formatLabel?.() ?? value }
    }
    return {
      title: title(),
      placeholder: shownExample ? messages.example(shownExample) : title(),
      getRowPlaceholder,
      prefixSymbol: separator,
      isWide,
      prefixWord: prefixWord?.(),
      // The first option stands for no value.
      options: options && ['', ...options].map(toOption),
    }
  })
}

export function RowsField({ facts, entry, ids }: ControlProps): React.JSX.Element {
  const { lens } = entry
  const shape = lens ? lens.rowShape : findRowShape(facts)
  if (!shape) throw new Error(`${entry.path} has no rows`)
  const codec = useMemo(
    () => createRowsCodec(shape, lens ? lens.defaultValue : facts.default),
    [shape, lens, facts],
  )
  const { content, error, change, onFocus, onBlur, reset } = useValueField(facts, codec, entry)
  const listCells = (rows: typeof content) => rows.map(({ cells }) => [...cells])
  // When a cell is left, text that was typed for several columns is distributed over them.
  const handleBlur = (hasLeftField: boolean): void => {
    const rows = content.map((row) => splitTypedCells(shape, row))
    if (!isSameJson(listCells(rows), listCells(content))) change(rows)
    if (hasLeftField) onBlur()
  }
  return (
    <ValueField
      id={ids.control}
      entry={entry}
      facts={facts}
      error={error}
      onReset={reset}
      group
      wide={content.length > 0}
    >
      <RowsInput
        rowNoun={shape.rowNoun()}
        columns={buildColumns(shape, entry.example)}
        rows={content}
        isDefault={isSameJson(listCells(content), listCells(codec.write(undefined)))}
        invalidCell={error === null ? null : findInvalidCell(shape, content)}
        labelledBy={ids.title}
        describedBy={ids.describedBy({ hasError: error !== null })}
        onChange={change}
        onFocus={onFocus}
        onBlur={handleBlur}
      />
    </ValueField>
  )
}
