import { isBlank } from '../../text/paste/step.ts'
import type { TextOrigin } from './embedded-text.ts'

/** A line, and its own line break: empty at the end of a text without one. */
interface Line {
  readonly text: string
  readonly end: string
}

const linesOf = (text: string): readonly Line[] =>
  [...text.matchAll(/([^\r\n]*)(\r\n|\r|\n|$)/g)]
    .filter(({ 0: all }) => all !== '')
    .map(({ 1: line = '', 2: end = '' }) => ({ text: line, end }))

/** The number of equal items at the start of two lists. */
function sharedStart(a: readonly string[], b: readonly string[]): number {
  const most = Math.min(a.length, b.length)
  let length = 0
  while (length < most && a[length] === b[length]) length++
  return length
}

/**
 * Writes the changed lines of an embedded text into the text around it. All other lines keep their line breaks, trailing spaces and
 * indentation. Null if the lines to change are not there as such: for example in quotes, folded or encoded.
 */
export function transplant(
  input: string,
  { text, line, column }: TextOrigin,
  changed: string,
): string | null {
  const [old, wanted] = [text, changed].map((one) => one.split(/\r\n?|\n/)) as [string[], string[]]
  const start = sharedStart(old, wanted)
  const rest = [old.slice(start).toReversed(), wanted.slice(start).toReversed()] as const
  const end = old.length - sharedStart(...rest)
  if (start === end && old.length === wanted.length) return input
  const outer = linesOf(input)
  // A document may start on the line of its marker.
  const lead = outer[line]?.text === `---${old[0]}` ? '---' : ' '.repeat(column)
  const before = (index: number): string => (index === 0 ? lead : ' '.repeat(column))
  const [first, last] = [old.findIndex((one) => !isBlank(one)), old.findLastIndex((one) => !isBlank(one))]
  const isThere = (inner: string, index: number): boolean => {
    const whole = outer[line + index]?.text ?? ''
    // Around the values, blank lines stand for the text that contains them.
    const isAround = isBlank(inner) && (index < first || index > last)
    return isAround || whole === before(index) + inner || (isBlank(inner) && isBlank(whole))
  }
  // The neighbours confirm the place of added lines.
  for (let index = Math.max(0, start - 1); index < Math.min(old.length, end + 1); index++)
    if (!isThere(old[index] ?? '', index)) return null
  let next = start
  const written = wanted.slice(start, wanted.length - (old.length - end)).map((inner, index): Line => {
    const known = old.slice(next, end).indexOf(inner)
    if (known >= 0) next += known + 1
    const own = known < 0 ? undefined : outer[line + next - 1]
    return own ?? { text: isBlank(inner) ? '' : before(start + index) + inner, end: '' }
  })
  const near = outer[line + start] ?? outer[line + start - 1]
  return joined([...outer.slice(0, line + start), ...written, ...outer.slice(line + end)], outer, near)
}

/** New lines get the line break of their neighbour, and the text still ends with a line break or without one. */
function joined(lines: readonly Line[], old: readonly Line[], near: Line | undefined): string {
  const usual = near?.end || old.find(({ end }) => end !== '')?.end || '\n'
  const isOpen = old.at(-1)?.end === ''
  const last = lines.length - 1
  return lines.map(({ text, end }, index) => text + (isOpen && index === last ? '' : end || usual)).join('')
}
