import { useMemo } from 'react'
import { asMap, getAtPath, isSameJson, mergeValuesInOrder } from '../../../core/index.ts'
import { RowsInput } from '../../../ui/RowsInput.tsx'
import type { RowColumn, RowShape } from '../../../wizard/form/row-shape.ts'
import { findRowShape } from '../../../wizard/form/find-row-shape.ts'
import type { ControlProps } from './controls.tsx'
import { controlMessages } from '../messages.ts'
import { type EditableRow, findInvalidCell, splitCellsAtSeparators } from '../codecs/row-cells.ts'
import { createRowsCodec } from '../codecs/rows-codec.ts'
import { useSettingInput } from './use-setting.ts'
import { SettingFrame } from './SettingFrame.tsx'
import { retryUntilRendered } from '../../base/loading/when-rendered.ts'
import { dispatch } from '../../base/state/dispatch.ts'
import { getWizardState } from '../../base/state/store.ts'
import { pasteYaml } from '../codecs/pasted-rows.ts'
import { buildSetAction } from './use-setting-form-field.ts'

// Edits a map or a short list as rows of inputs, such as key and value. A `RowShape` describes the columns.

/** Finds the first item of a YAML list: `--v=3` in `- --v=3`, and `a` in `- name: a`. */
const firstItemPattern = /^- (?:name: )?(?<item>.+)$/m

export function RowsField({ setting, entry, ids }: ControlProps): React.JSX.Element {
  // A field with a lens edits only a part of the setting, and that part has its own shape and default.
  const { lens } = entry
  const shape = lens ? lens.rowShape : findRowShape(setting)
  if (!shape) throw new Error(`${entry.path} has no rows`)
  const codec = useMemo(
    () => createRowsCodec(shape, lens ? lens.defaultValue : setting.default),
    [shape, lens, setting],
  )
  const { content: rows, error, onChange, onFocus, onBlur, onReset } = useSettingInput(setting, codec, entry)
  const rowsWhileUnset = codec.toContent(undefined)
  // When the user leaves a cell, text that was typed for several columns, such as `key=value`, is distributed
  // over them.
  const handleCellBlur = (hasLeftAllRows: boolean): void => {
    const splitRows = rows.map((row) => splitCellsAtSeparators(shape, row))
    if (!haveSameCells(splitRows, rows)) onChange(splitRows)
    if (hasLeftAllRows) onBlur()
  }
  const handlePaste = (text: string, rowIndex: number, columnIndex: number): number | null => {
    const result = pasteYaml(text, { shape, setting, hasLens: Boolean(lens), rows, rowIndex, columnIndex })
    if (!result) return null
    // If the pasted value is too complex for rows, a YAML box takes their place.
    retryUntilRendered(() => focusYamlBox(ids.control))
    if ('rows' in result) {
      onChange(result.rows)
      return result.lastPastedIndex
    }
    const oldSection = asMap(getAtPath(getWizardState().config.overrides, setting.path))
    dispatch(buildSetAction({ setting, entry }, mergeValuesInOrder([oldSection, result.section])))
    return rowIndex
  }
  return (
    <SettingFrame
      id={ids.control}
      entry={entry}
      setting={setting}
      error={error}
      onReset={onReset}
      hasSeveralInputs
      isFullWidth={rows.length > 0}
    >
      <RowsInput
        rowNoun={shape.rowNoun()}
        columns={buildInputColumns(shape, entry.example)}
        rows={rows}
        isDefault={haveSameCells(rows, rowsWhileUnset)}
        invalidCell={error === null ? null : findInvalidCell(shape, rows)}
        labelledBy={ids.title}
        describedBy={ids.describedBy({ hasError: error !== null })}
        onChange={onChange}
        onPaste={handlePaste}
        onFocus={onFocus}
        onBlur={handleCellBlur}
      />
    </SettingFrame>
  )
}

function focusYamlBox(id: string): boolean {
  const box = document.getElementById(id)
  if (document.activeElement === document.body) box?.focus()
  return box !== null
}

/** Compares only the texts in the cells, and ignores the original value that each row remembers. */
function haveSameCells(rows: readonly EditableRow[], otherRows: readonly EditableRow[]): boolean {
  return isSameJson(
    rows.map(({ cells }) => cells),
    otherRows.map(({ cells }) => cells),
  )
}

/**
 * Builds the translated columns for `RowsInput`. A list with one column shows the first item of the field's
 * example as its placeholder.
 */
function buildInputColumns({ columns }: RowShape, yamlExample: string | undefined) {
  const hasSingleColumn = columns.length === 1
  const firstExampleItem = hasSingleColumn
    ? yamlExample?.match(firstItemPattern)?.groups?.['item']
    : undefined
  return columns.map((column) => {
    const example = column.example ?? firstExampleItem
    return {
      title: column.title(),
      placeholder: example ? controlMessages.example(example) : column.title(),
      getRowPlaceholder: column.getRowPlaceholder,
      prefixSymbol: column.separator,
      isWide: column.isWide,
      prefixWord: column.prefixWord?.(),
      options: buildDropDownOptions(column),
    }
  })
}

/** Returns undefined for a column with a text input. The first option stands for no value. */
function buildDropDownOptions({ options, optionLabels, emptyOptionLabel }: RowColumn) {
  if (!options) return undefined
  return ['', ...options].map((value) => {
    const getLabel = value === '' ? emptyOptionLabel : optionLabels?.[value]
    return { value, label: getLabel?.() ?? value }
  })
}
