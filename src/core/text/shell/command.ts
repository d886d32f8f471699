import { type Change, changeOfCall, hasVerb } from './changes.ts'

/** One program that a command runs. Files are named as in the shell, so a name may contain a variable. */
export interface ProgramCall {
  readonly program: string
  /** Its verb and arguments, without options. */
  readonly args: readonly string[]
  readonly reads: readonly string[]
  readonly writes: readonly string[]
  readonly changes: Change
}

/** Text for a POSIX shell, without a final newline. Code decides by the calls, and only prints the text. */
export interface Command {
  readonly text: string
  readonly calls: readonly ProgramCall[]
}

/** Quotes any string as a single POSIX shell word. Plain words stay unquoted. */
export const shellQuote = (text: string): string =>
  /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`

/** Text for the shell itself, printed unquoted: variables, files and redirections. Input in it is already quoted. */
interface Syntax {
  readonly shell: string
  /** The word without its quotation marks. */
  readonly name?: string
  readonly file?: 'reads' | 'writes'
  readonly isRedirection?: true
}

/** An argument: quoted, unless it is for the shell. */
export type Word = string | Syntax

/** An option, without a value or with one: `['--namespace', 'team']`. */
export type Option = readonly [name: string, value?: Word]

/** A command that the first one runs elsewhere, after `--`. */
interface Inner {
  readonly inner: readonly (Word | Option)[]
}

export type CommandPart = Word | Option | Inner

export const wordText = (word: Word): string => (typeof word === 'string' ? shellQuote(word) : word.shell)
const nameOf = (word: Word): string => (typeof word === 'string' ? word : (word.name ?? word.shell))

/** Text in which the shell replaces variables: `expanded('pod/$leader')`. */
export const expanded = (text: string): Syntax => ({ shell: `"${text}"`, name: text })

/** A variable that the reader sets. The command fails if it is empty. */
export const variable = (name: string): Syntax => ({ shell: `"\${${name}:?}"`, name: `$${name}` })

/** One word of several pieces: `joined('pod/', variable('POD'))`. */
export const joined = (...words: readonly Word[]): Word =>
  words.every((word) => typeof word === 'string')
    ? words.join('')
    : { shell: words.map(wordText).join(''), name: words.map(nameOf).join('') }

/** The name of a file that the program reads. */
export const inputFile = (file: Word): Syntax => ({
  shell: wordText(file),
  name: nameOf(file),
  file: 'reads',
})

/** The name of a file or folder that the program writes. */
export const outputFile = (file: Word): Syntax => ({ ...inputFile(file), file: 'writes' })

/** Writes the output of a command to a file. */
export const into = (file: Word): Syntax => ({
  ...outputFile(file),
  shell: `> ${wordText(file)}`,
  isRedirection: true,
})

/** Reads the input of a command from a file. */
export const outOf = (file: Word): Syntax => ({
  ...inputFile(file),
  shell: `< ${wordText(file)}`,
  isRedirection: true,
})

/** A command that runs elsewhere: `kubectl exec POD -- COMMAND`. */
export const inner = (...parts: Inner['inner']): Inner => ({ inner: parts })

const isOption = (part: CommandPart): part is Option => Array.isArray(part)
const isInner = (part: CommandPart): part is Inner => typeof part === 'object' && 'inner' in part
const isRedirection = (part: CommandPart): part is Syntax =>
  typeof part === 'object' && 'isRedirection' in part
const isArgument = (part: CommandPart): part is Word =>
  !isOption(part) && !isInner(part) && !isRedirection(part)

/**
 * An option and its value are one word. As two, an option whose value is optional would take none, and the value would become another
 * argument: `kubectl delete --cascade orphan` deletes an object called "orphan", and all pods.
 */
const partText = (part: Word | Option): string => {
  if (!isOption(part)) return wordText(part)
  const [name, value] = part
  return value === undefined ? name : `${name}=${wordText(value)}`
}

/** The pieces between which a line may end. Arguments that begin with a dash follow `--`, so that they are not read as options. */
function pieces(parts: readonly CommandPart[]): readonly string[] {
  const own = parts.filter((part): part is Word | Option => !isInner(part) && !isRedirection(part))
  const others = parts.filter(isInner).flatMap((part) => part.inner.map(partText))
  const last = parts.filter(isRedirection).map((part) => part.shell)
  const args = own.filter(isArgument)
  if (!args.some((word) => nameOf(word).startsWith('-') && (typeof word === 'string' || word.file)))
    return [...own.map(partText), ...(others.length > 0 ? ['--', ...others] : []), ...last]
  return [...own.filter(isOption).map(partText), '--', ...args.map(partText), ...others, ...last]
}

/** A command that runs another one changes what that one changes. */
function callOf(verb: string, parts: readonly CommandPart[]): ProgramCall {
  const [program = '', ...args] = [...verb.split(' '), ...parts.filter(isArgument).map(nameOf)]
  const words = parts.flatMap((part) => (isInner(part) ? [] : [isOption(part) ? (part[1] ?? '') : part]))
  const files = (use: Syntax['file']): readonly string[] =>
    words.filter((word) => typeof word !== 'string' && word.file === use).map(nameOf)
  const [other, ...otherArgs] = parts.find(isInner)?.inner.filter(isArgument).map(nameOf) ?? []
  return {
    program,
    args,
    reads: files('reads'),
    writes: files('writes'),
    changes: other === undefined ? changeOfCall(program, args) : changeOfCall(other, otherArgs),
  }
}

/** Maximum length of a line, including the continuation: what fits next to a form. */
const width = 72

/**
 * A program with its verb (`kubectl delete`), then arguments and options. Long commands continue on the next line. Every command that the
 * product prints comes from here.
 */
export function command(verb: string, ...parts: readonly CommandPart[]): Command {
  const [first = '', ...others] = pieces(parts)
  const lines = [first === '' || first.startsWith('-') ? verb : `${verb} ${first}`]
  if (first.startsWith('-')) others.unshift(first)
  for (const piece of others) {
    const longer = `${lines.at(-1)} ${piece}`
    if (longer.length + ' \\'.length <= width) lines[lines.length - 1] = longer
    else lines.push(`  ${piece}`)
  }
  return { text: lines.join(' \\\n'), calls: [callOf(verb, parts)] }
}

/** The text of a command that is shown by itself, and is not part of a procedure. */
export const commandText = (verb: string, ...parts: readonly CommandPart[]): string =>
  command(verb, ...parts).text

/** The same on a single line, for a command within a sentence. */
export const inlineCommand = (verb: string, ...parts: readonly CommandPart[]): string =>
  [verb, ...pieces(parts)].join(' ')

/** Whether a call is one of these programs, each with an optional verb: `helm upgrade`. */
export const isCallOf = ({ program, args }: ProgramCall, ...verbs: readonly string[]): boolean =>
  verbs.some((verb) => hasVerb([program, ...args], verb))

export const changesCluster = ({ calls }: Pick<Command, 'calls'>): boolean =>
  calls.some(({ changes }) => changes === 'cluster')
