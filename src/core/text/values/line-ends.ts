// On Windows, the editor of 1.6.0 and earlier ended each line in CR CR LF. Helm 4.2 drops the extra CR, but
// a plain YAML parser reads it as a blank line, which changes scripts and other block strings.

export const hasDamagedLineEnds = (text: string): boolean => text.includes('\r\r\n')

/** The lookbehind keeps the search linear. */
const damagedLineEndPattern = /(?<!\r)\r{2,}\n/g

export interface RepairedText {
  readonly text: string
  /** The text as it is stored, if its line ends had to be repaired. A patch must start from it. */
  readonly damagedText?: string | undefined
}

export function repairLineEnds(text: string): RepairedText {
  if (!hasDamagedLineEnds(text)) return { text }
  return { text: text.replaceAll(damagedLineEndPattern, '\r\n'), damagedText: text }
}

export const convertToLf = (text: string): string => repairLineEnds(text).text.replaceAll(/\r\n?/g, '\n')
