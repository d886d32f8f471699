/** The number of columns of code that fit on a phone. */
const phoneColumns = 42
/** A wrapped line continues this many columns to the right of its own indentation. */
const extraIndentColumns = 2
const maxIndentColumns = phoneColumns / 2

/** Matches the indentation, including the dashes of lists, and the first word: `  - name:`. */
const lineStartPattern = /^(?<indent>(?: |- )*)(?<firstWord>\S*)/

/**
 * Returns the style for a line of YAML that may wrap. `--hang` indents the continuation further than the line
 * itself, so that it does not look like a new key.
 */
export function buildHangingIndentStyle(line: string): React.CSSProperties {
  const { indent = '', firstWord = '' } = lineStartPattern.exec(line)?.groups ?? {}
  const hangColumns = Math.min(indent.length + extraIndentColumns, maxIndentColumns)
  const style = { '--hang': `${hangColumns}ch` } as React.CSSProperties
  // A first word that does not fit would leave its indentation alone on a line, so it may break anywhere.
  const isFirstWordTooLong = indent.length + firstWord.length > phoneColumns
  return isFirstWordTooLong ? { ...style, wordBreak: 'break-all' } : style
}
