import { useState } from 'react'
import { findBlocks, findVisibleLine } from '../../editor/blocks.ts'
import { toEditorText } from '../../editor/text.ts'
import { t } from '../../i18n/index.ts'
import styles from './FoldedText.module.css'
import { PlainText, type PlainTextProps } from './PlainText.tsx'

interface FoldedTextProps extends PlainTextProps {
  readonly autoFoldPattern?: RegExp | undefined
}

/**
 * Read-only text in which the blocks that match `foldedBlocks` are collapsed, as in the editor. A "line" is a
 * position in the full text, and a "row" is one in the displayed text.
 */
export function FoldedText({ autoFoldPattern, ...props }: FoldedTextProps): React.JSX.Element {
  const [openedNames, setOpenedNames] = useState<readonly string[]>([])
  const text = toEditorText(props.text)
  const blocks = findBlocks(text, autoFoldPattern)
  const closedBlocks = blocks.filter(({ name }) => !openedNames.includes(name))
  const lines = text.split('\n')
  const visibleLineNumbers = lines
    .map((_, index) => index + 1)
    // A hidden line maps to the first line of its block, and a visible one to itself.
    .filter((line) => findVisibleLine(closedBlocks, line) === line)
  const findRow = (line: number): number =>
    visibleLineNumbers.indexOf(findVisibleLine(closedBlocks, line)) + 1
  // A request to scroll to a line is converted to a row only once, because opening a block would otherwise
  // repeat it.
  const convertRequest = () => ({
    asked: props.lineRequest,
    reveal: props.lineRequest && { ...props.lineRequest, line: findRow(props.lineRequest.line) },
  })
  const [{ asked: originalRequest, reveal }, setRequest] = useState(convertRequest)
  if (originalRequest !== props.lineRequest) setRequest(convertRequest())
  if (blocks.length === 0) return <PlainText {...props} />
  const renderToggle = (row: number): React.ReactNode => {
    const name = blocks.find(({ line }) => line === visibleLineNumbers[row - 1])?.name
    if (name === undefined) return null
    const isOpen = openedNames.includes(name)
    return (
      <button
        type="button"
        className={styles['unfold']}
        aria-label={t`Show the folded lines`}
        aria-expanded={isOpen}
        onClick={() =>
          setOpenedNames(isOpen ? openedNames.filter((other) => other !== name) : [...openedNames, name])
        }
      />
    )
  }
  return (
    <PlainText
      label={props.label}
      text={visibleLineNumbers.map((line) => lines[line - 1]).join('\n')}
      lineNumbers={visibleLineNumbers}
      highlightedLines={props.highlightedLines?.map(findRow)}
      linesAboveRemovals={props.linesAboveRemovals?.map(findRow) ?? []}
      markers={props.markers?.map((marker) => ({ ...marker, startLine: findRow(marker.startLine) }))}
      lineRequest={reveal}
      renderEnd={renderToggle}
    />
  )
}
