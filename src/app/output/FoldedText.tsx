import { useEffect, useState } from 'react'
import { create } from 'zustand'
import { findAutoFoldRanges, findVisibleLine } from '../../editor/fold-ranges.ts'
import { stripBomAndCrlf } from '../../editor/text.ts'
import { t } from '../../i18n/index.ts'
import styles from './FoldedText.module.css'
import { PlainText, type PlainTextProps } from './PlainText.tsx'

// A read-only text in which long blocks are folded to their first line, as in the editor. A line number
// counts the lines of the full text, and a row number counts only the visible lines. Both start at 1.

interface FoldedTextProps extends PlainTextProps {
  /** Matches the start of each block that is folded at first. */
  readonly autoFoldPattern?: RegExp | undefined
}

// This state lasts while another tab is selected.
const useUnfoldedBlockNames = create<readonly string[]>()(() => [])
const lastRequestsByLabel = new Map<string, PlainTextProps['lineRequest']>()

export function FoldedText({ autoFoldPattern, ...props }: FoldedTextProps): React.JSX.Element {
  const unfoldedBlockNames = useUnfoldedBlockNames()
  const text = stripBomAndCrlf(props.text)
  const foldableBlocks = findAutoFoldRanges(text, autoFoldPattern)
  const foldedBlocks = foldableBlocks.filter(({ name }) => !unfoldedBlockNames.includes(name))
  const { visibleText, visibleLineNumbers, toRowNumber } = foldText(text, foldedBlocks)
  const rowRequest = useRowRequest(props, toRowNumber)
  if (foldableBlocks.length === 0) return <PlainText {...props} lineRequest={rowRequest} />

  function toggleBlock(blockName: string): void {
    const otherNames = unfoldedBlockNames.filter((name) => name !== blockName)
    const names = unfoldedBlockNames.includes(blockName) ? otherNames : [...otherNames, blockName]
    useUnfoldedBlockNames.setState(names, /* replace */ true)
  }

  /** Only the first row of a block has a button. */
  function renderFoldButton(rowNumber: number): React.ReactNode {
    const lineNumber = visibleLineNumbers[rowNumber - 1]
    const block = foldableBlocks.find(({ firstLine }) => firstLine === lineNumber)
    if (!block) return null
    return (
      <button
        type="button"
        className={styles['unfold']}
        aria-label={t`Show the folded lines`}
        aria-expanded={unfoldedBlockNames.includes(block.name)}
        onClick={() => toggleBlock(block.name)}
      />
    )
  }

  // `PlainText` gets only the visible text, so every line number for it becomes a row number.
  return (
    <PlainText
      label={props.label}
      text={visibleText}
      lineNumbers={visibleLineNumbers}
      highlightedLines={props.highlightedLines?.map(toRowNumber)}
      linesAboveRemovals={props.linesAboveRemovals?.map(toRowNumber) ?? []}
      markers={props.markers?.map((marker) => ({ ...marker, startLine: toRowNumber(marker.startLine) }))}
      lineRequest={rowRequest}
      renderLineSuffix={renderFoldButton}
    />
  )
}

/**
 * Leaves out all but the first line of each folded block. `toRowNumber` maps a line that is left out to the
 * row of its block.
 */
function foldText(text: string, foldedBlocks: ReturnType<typeof findAutoFoldRanges>) {
  const lines = text.split('\n')
  const allLineNumbers = lines.map((_, index) => index + 1)
  const isVisible = (lineNumber: number): boolean => findVisibleLine(foldedBlocks, lineNumber) === lineNumber
  const visibleLineNumbers = allLineNumbers.filter(isVisible)
  const visibleText = visibleLineNumbers.map((lineNumber) => lines[lineNumber - 1]).join('\n')
  const toRowNumber = (lineNumber: number): number =>
    visibleLineNumbers.indexOf(findVisibleLine(foldedBlocks, lineNumber)) + 1
  return { visibleText, visibleLineNumbers, toRowNumber }
}

/**
 * Converts a request to scroll to a line into a request to scroll to its row. The result stays the same
 * object until `lineRequest` changes. Each new object makes the text scroll, and that must not happen when
 * the user unfolds a block, or returns to the tab.
 */
function useRowRequest(
  { label, lineRequest }: PlainTextProps,
  toRowNumber: (lineNumber: number) => number,
): PlainTextProps['lineRequest'] {
  function convertRequest() {
    const isNew = lineRequest && lineRequest !== lastRequestsByLabel.get(label)
    const rowRequest = isNew ? { ...lineRequest, line: toRowNumber(lineRequest.line) } : null
    return { lineRequest, rowRequest }
  }
  const [lastConversion, setLastConversion] = useState(convertRequest)
  // If state is set during rendering, React renders again at once, before anything is shown.
  if (lastConversion.lineRequest !== lineRequest) setLastConversion(convertRequest())
  useEffect(() => void lastRequestsByLabel.set(label, lineRequest), [label, lineRequest])
  return lastConversion.rowRequest
}
