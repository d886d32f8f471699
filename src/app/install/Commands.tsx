import { useState } from 'react'
import { type Script, joinScriptParts } from '../../core/exchange/installers/index.ts'
import { CopyButton } from '../../ui/ExportButtons.tsx'
import { buildHangingIndentStyle } from '../../ui/hanging-indent.ts'
import { Icon } from '../../ui/Icon.tsx'
import styles from './InstallSteps.module.css'
import { messages } from './messages.ts'

// Displays a shell script with a copy button. A script consists of `before`, `input` (such as inline values)
// and `after`.

/** An input with more lines than this is collapsed. */
const maxShownInputLines = 8

interface CommandsProps {
  readonly script: Script
  /** Never collapses `script.input`. */
  readonly isWhole?: boolean
}

/** Long input is collapsed on screen, but always copied in full. */
export function Commands({ script, isWhole = false }: CommandsProps): React.JSX.Element {
  const { before, input, after } = script
  const inputLineCount = input.split('\n').length - 1
  const isLong = inputLineCount > maxShownInputLines && !isWhole
  const [isOpen, setOpen] = useState(false)
  // The copy button is named after the first line, without the `\` or backtick that continues it.
  const firstLine = before.split('\n', 1)[0]?.replace(/ [\\`]$/, '') ?? ''
  return (
    <div className={styles['commands']}>
      <div className={styles['copy']}>
        <CopyButton getText={() => joinScriptParts(script)} contentName={firstLine} />
      </div>
      <pre>
        <Lines text={before} />
        {isLong && (
          <button type="button" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
            <Icon name={isOpen ? 'chevron-down' : 'chevron-right'} size={12} />
            {messages.valueLines(inputLineCount)}
          </button>
        )}
        {isLong && '\n'}
        {(!isLong || isOpen) && <Lines text={input} />}
        <Lines text={after} />
      </pre>
    </div>
  )
}

/** Matches each line together with its line break, which the last one may lack. */
const linePattern = /[^\n]*\n|[^\n]+/g

/** Matches the start of an option after white space, such as `-f` or `--namespace=team-a`. */
const optionPattern = /(?<=\s)(--?[a-z]\S{0,32})/

/** Wrapped lines keep their indentation. */
const Lines = ({ text }: { readonly text: string }): React.ReactNode =>
  text.match(linePattern)?.map((line, index) => (
    // Lines have no other identity than their position.
    // oxlint-disable-next-line react/no-array-index-key
    <span key={index} className={styles['line']} style={buildHangingIndentStyle(line)}>
      <Words text={line} />
    </span>
  ))

/**
 * Prevents a line break in the first characters of an option: split after a hyphen, it would look like a
 * different option.
 */
const Words = ({ text }: { readonly text: string }): React.ReactNode =>
  text.split(optionPattern).map((part, index) =>
    // The captured options are at the odd indexes. Parts have no other identity than their position.
    // oxlint-disable-next-line react/no-array-index-key
    index % 2 === 0 ? part : <span key={index}>{part}</span>,
  )
