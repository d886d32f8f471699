import { memo } from 'react'
import { splitCodeLine } from '../../ui/code-line.ts'
import { buildHangingIndentStyle } from '../../ui/hanging-indent.ts'
import styles from './PlainText.module.css'

// The only part of `PlainText` that the first paint needs.

export type UnderlineSeverity = 'error' | 'warning'

interface LineProps {
  readonly lineNumber: number
  readonly text: string
  readonly isHighlighted?: boolean
  readonly hasMarginBar?: boolean
  readonly hasRemovalBelow?: boolean | undefined
  readonly suffix?: React.ReactNode
  /** If defined, this is shown in the margin instead of the line number. */
  readonly marginLabel?: number | string | undefined
  readonly severity?: UnderlineSeverity | undefined
}

const lineBreakPattern = /\r?\n/
const finalLineBreakPattern = /\r?\n$/

export const splitLines = (text: string): readonly string[] =>
  text.replace(finalLineBreakPattern, '').split(lineBreakPattern)

export const PlainLine = memo(function PlainLine(props: LineProps): React.JSX.Element {
  const { indent, key: yamlKey, rest, isComment } = splitCodeLine(props.text)
  // React omits an attribute that is undefined, but would write `false` as text.
  return (
    <span
      className={styles['line']}
      data-line={props.lineNumber}
      data-number={props.marginLabel}
      data-barred={props.hasMarginBar || undefined}
      data-marked={props.isHighlighted || undefined}
      data-gap={props.hasRemovalBelow || undefined}
      style={buildHangingIndentStyle(props.text)}
    >
      {indent}
      <span className={isComment ? styles['comment'] : undefined} data-severity={props.severity}>
        {yamlKey && <span className={styles['key']}>{yamlKey}</span>}
        {rest}
      </span>
      {props.suffix}
      {'\n'}
    </span>
  )
})
