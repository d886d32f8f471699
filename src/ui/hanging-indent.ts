/** Columns of code on a phone. */
const columns = 42

/** Sets `--hang` to the column at which a wrapped line of code continues: further in than it begins, so that it does not look like a key. */
export function hangingIndent(line: string): React.CSSProperties {
  const [start = '', indent = ''] = /^((?: |- )*)\S*/.exec(line) ?? []
  return {
    '--hang': `${Math.min(indent.length + 2, columns / 2)}ch`,
    // A first word that does not fit would leave its indentation alone on a line.
    ...(start.length > columns && { wordBreak: 'break-all' }),
  } as React.CSSProperties
}
