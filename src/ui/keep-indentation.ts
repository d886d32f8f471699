// Indents the new line when the user presses Enter in a plain text area with YAML.

const spacesPerLevel = 2

/** Splits `  - name: a` into its leading spaces, the dashes of lists, and the content `name: a`. */
const linePattern = /^(?<spaces> *)(?<dashes>(?:- +)*)(?<content>.*)$/s

/** Matches content that starts with a key, such as `name: a` or `labels:`, but not a colon in a comment. */
const keyPattern = /^[^\s#][^#]*?:(?: |$)/

/** Matches the end of a line whose value follows on the next lines, as in `labels:` or `script: |-`. */
const blockStartPattern = /:(?: +[|>][-+]?)? *$/

/**
 * Returns the indentation for the line after a line of YAML. Below `- name: a`, it is that of `name`, and
 * below `key:` it is deeper.
 */
export function findNextIndentation(line: string): string {
  const { spaces = '', dashes = '', content = '' } = linePattern.exec(line)?.groups ?? {}
  if (!keyPattern.test(content)) return spaces
  const keyColumn = spaces.length + dashes.length
  return ' '.repeat(blockStartPattern.test(content) ? keyColumn + spacesPerLevel : keyColumn)
}

/** Makes Enter keep the indentation in a text area. */
export function keepIndentation(event: React.KeyboardEvent<HTMLTextAreaElement>): void {
  const { key, ctrlKey, metaKey, altKey, nativeEvent, currentTarget } = event
  const hasModifier = ctrlKey || metaKey || altKey
  if (key !== 'Enter' || hasModifier || nativeEvent.isComposing) return
  const textBeforeCursor = currentTarget.value.slice(0, currentTarget.selectionStart)
  const lineBeforeCursor = textBeforeCursor.slice(textBeforeCursor.lastIndexOf('\n') + 1)
  const indentation = findNextIndentation(lineBeforeCursor)
  if (indentation === '') return
  // This is the only way to insert text that the browser can undo. If it fails, Enter adds a plain line.
  // oxlint-disable-next-line typescript/no-deprecated
  if (document.execCommand?.('insertText', false, `\n${indentation}`)) event.preventDefault()
}
