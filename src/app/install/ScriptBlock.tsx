import { useState } from 'react'
import { type Script, joinScriptParts } from '../../core/exchange/installers/index.ts'
import { CopyButton } from '../../ui/ExportButtons.tsx'
import { buildHangingIndentStyle } from '../../ui/hanging-indent.ts'
import { Icon } from '../../ui/Icon.tsx'
import styles from './InstallSteps.module.css'
import { messages } from './messages.ts'

// Displays a shell script with a copy button. A script has three parts: its input (such as inline values),
// and the text before and after that input.

/** An input with more lines than this is collapsed. */
const maxShownInputLines = 8

/** Matches each line together with its line break, which the last line may lack. */
const linePattern = /[^\n]*\n|[^\n]+/g

/** Matches the ` \` of Bash, or the backtick of PowerShell, that continues a command in the next line. */
const lineContinuationPattern = / [\\`]$/

/** Creating the namespace does not say what the rest of a script is for. */
const namespaceLinePattern = /^kubectl get namespace .*\n/

/**
 * Matches an option after white space, such as `-f` or `--namespace=team-a`. The length is limited, so that
 * the rest of a long option can still wrap.
 */
const optionPattern = /(?<=\s)(--?[a-z]\S{0,32})/

interface ScriptBlockProps {
  readonly script: Script
  readonly isAlwaysExpanded?: boolean
  /** Labels the collapsed input. By default, it is called values. */
  readonly describeInput?: (lineCount: number) => string
}

/** A long input is collapsed on screen, but it is always copied in full. */
export function ScriptBlock({
  script,
  isAlwaysExpanded = false,
  describeInput = messages.valuesLineCount,
}: ScriptBlockProps): React.JSX.Element {
  const { textBeforeInput, input, textAfterInput } = script
  const [isExpanded, setExpanded] = useState(false)
  // Every line of the input ends with a line break, so the last item of the split is empty.
  const inputLineCount = input.split('\n').length - 1
  const isCollapsible = inputLineCount > maxShownInputLines && !isAlwaysExpanded
  const isInputShown = !isCollapsible || isExpanded
  // PowerShell has the command behind its input.
  const commands =
    script.shell === 'powershell' && input ? textAfterInput.replace("'@ | ", '') : textBeforeInput
  const firstLine =
    commands.replace(namespaceLinePattern, '').split('\n', 1)[0]?.replace(lineContinuationPattern, '') ?? ''
  return (
    <div className={styles['commands']}>
      <div className={styles['copy']}>
        <CopyButton getText={() => joinScriptParts(script)} contentName={firstLine} />
      </div>
      <pre>
        <ScriptLines text={textBeforeInput} />
        {isCollapsible && (
          <button type="button" aria-expanded={isExpanded} onClick={() => setExpanded(!isExpanded)}>
            <Icon name={isExpanded ? 'chevron-down' : 'chevron-right'} size={12} />
            {describeInput(inputLineCount)}
          </button>
        )}
        {isCollapsible && '\n'}
        {isInputShown && <ScriptLines text={input} />}
        <ScriptLines text={textAfterInput} />
      </pre>
    </div>
  )
}

/** Wrapped lines keep their indentation. */
const ScriptLines = ({ text }: { readonly text: string }): React.JSX.Element[] | undefined =>
  text.match(linePattern)?.map((line, index) => (
    // Lines have no other identity than their position.
    // oxlint-disable-next-line react/no-array-index-key
    <span key={index} className={styles['line']} style={buildHangingIndentStyle(line)}>
      {keepOptionsUnbroken(line)}
    </span>
  ))

/**
 * Puts each option into a `span`, which the style sheet keeps on one line. If an option were broken after a
 * hyphen, it would look like a different option.
 */
const keepOptionsUnbroken = (text: string): React.ReactNode =>
  text.split(optionPattern).map((part, index) =>
    // The captured options are at the odd indexes. Parts have no other identity than their position.
    // oxlint-disable-next-line react/no-array-index-key
    index % 2 === 0 ? part : <span key={index}>{part}</span>,
  )
