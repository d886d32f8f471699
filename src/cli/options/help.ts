import { toFlag, type OptionDeclaration, type OptionTable } from './table.ts'

const maxColumns = 120

/** Formats the part of a command's help that lists its options, in two columns. */
export function formatOptionsHelp(table: OptionTable): string {
  const rows = Object.entries(table).map(([key, option]) => {
    const short = option.short === undefined ? '   ' : `-${option.short},`
    const argument = option.type === 'flag' ? '' : ` ${option.argument}`
    return { name: `  ${short} ${toFlag(key)}${argument}`, text: describeOption(option) }
  })
  const indent = Math.max(0, ...rows.map(({ name }) => name.length)) + 2
  return rows
    .map(
      ({ name, text }) =>
        name.padEnd(indent) + wrap(text, maxColumns - indent).join(`\n${' '.repeat(indent)}`),
    )
    .join('\n')
}

function describeOption(option: OptionDeclaration): string {
  const fallback = option.defaultDescription ?? (option.type === 'flag' ? undefined : option.default)
  const defaultText = fallback === undefined ? '' : ` (${fallback})`
  if (option.type !== 'choice') return option.help + defaultText
  const former = option.formerName ? `; formerly ${toFlag(option.formerName.key)}` : ''
  return `${option.help}: ${option.choices.join(', ')}${defaultText}${former}`
}

function wrap(text: string, width: number): readonly string[] {
  const lines: string[] = []
  for (const word of text.split(' ')) {
    const last = lines.at(-1)
    if (last !== undefined && last.length + word.length < width) lines[lines.length - 1] = `${last} ${word}`
    else lines.push(word)
  }
  return lines
}
