import { limits } from '../../text/values/limits.ts'
import { countLeading } from '../../text/basics.ts'
import {
  argumentsOf,
  expand,
  folderPlaceholder,
  placeholder,
  unquoted,
  type ShellVariable,
  type ShellVariables,
  withoutFolderCommands,
  word,
  wordsAt,
} from './shell-words.ts'

interface Assignment {
  readonly line: number
  /** Undefined if it is only known when the script runs. */
  readonly value: ShellVariable | undefined
  readonly block: Block
}

/** Lines with the same indentation, such as a branch or a function. `start` is the line before them, `end` the one after. */
interface Block {
  readonly indent: number
  readonly start: number
  end: number
}

/**
 * The variables of a script, Makefile, Dockerfile or pipeline in each of its lines, from 0. A variable that has different values in
 * different branches is unknown after them.
 */
export function variablesIn(text: string): (line: number) => ShellVariables {
  const found = new Map<string, Assignment[]>()
  const varying = new Set<string>()
  const required = new Set([...text.matchAll(/-z +"?\$\{?(\w+)/g)].map(([, name]) => name))
  // Variables that repeat each other would grow exponentially.
  let budget = 4 * limits.length
  const at =
    (line: number, looksAhead = true): ShellVariables =>
    (name) => {
      const all = found.get(name) ?? []
      const count = countLeading(all, (assignment) => assignment.line <= line)
      const [last, next] = [all[count - 1], looksAhead ? all[count] : undefined]
      // The variables of a step can follow its command.
      const own =
        last && line < last.block.end
          ? last
          : next?.value?.isOfTool && next.block.start <= line
            ? next
            : undefined
      const value = (own ?? (varying.has(name) ? undefined : (last ?? next)))?.value
      budget -= value?.text.length ?? 0
      return budget > 0 ? value : undefined
    }
  for (const place of placesIn(text)) {
    const { line, block } = place
    for (const { name, value: given, isAdded, isConditional } of assignmentsAt(
      text,
      place,
      at(line, false),
    )) {
      const all = found.get(name) ?? []
      const last = all.at(-1)
      // The name of a variable says more than that of its source, such as `$1`.
      const isUnknown =
        given.text === ''
          ? required.has(name)
          : given.text !== folderPlaceholder && /^\$\{[^{}]*\}$/.test(given.text)
      const own = given.words === undefined && isUnknown ? undefined : given
      const isBranch = last !== undefined && (isConditional || block.indent > last.block.indent)
      // An option of the script that overrides a default.
      if (isBranch && !isAdded && /^\$\{(?:\d|OPTARG)/.test(given.text)) continue
      // `if [ -z "$NAME" ]` sets a default.
      const isDefault =
        isBranch &&
        new RegExp(`-z +"?\\$\\{?${name}\\b`).test(
          text.slice(Math.max(0, place.offset - 80), place.offset + 80),
        )
      if (isDefault) {
        if (!last.value?.text) all.push({ line, value: own, block: last.block })
        continue
      }
      if (last && (last.value?.text !== own?.text || isAdded)) varying.add(name)
      if (isAdded) {
        const value = added(at(line, false)(name) ?? { text: placeholder(name) }, given, isBranch)
        all.push({ line, value, block: last?.block ?? block })
      } else all.push({ line, value: isBranch && isConditional ? undefined : own, block })
      found.set(name, all)
    }
  }
  return at
}

/** The result of `+=`. Only the running script knows whether a branch adds its part. */
function added(before: ShellVariable, more: ShellVariable, isBranch: boolean): ShellVariable {
  const part = isBranch ? placeholder(more.text.trim()) : more.text
  const text = before.text + (isBranch || more.words || more.isOfTool ? ' ' : '') + part
  if (!more.words) return { ...before, text }
  return { text, words: [...(before.words ?? [before.text]), ...(isBranch ? [part] : more.words)] }
}

interface Place {
  readonly line: number
  /** The line without its indentation, and the offset of that. */
  readonly own: string
  readonly offset: number
  readonly block: Block
  /** Whether the line is an entry of a YAML map of variables. */
  readonly isEntry: boolean
}

/** Maps of variables in GitHub Actions, GitLab, Azure Pipelines, Ansible, Task and Compose. */
const variableMap = /^(- +)?(?:env|variables|vars|environment|(?:[\w.]+\.)?set_fact):[ \t]*$/

function* placesIn(text: string): Generator<Place> {
  const root: Block = { indent: 0, start: 0, end: Infinity }
  const open: Block[] = []
  let map: { readonly block: Block; readonly indent: number; entries?: number } | null = null
  let next = 0
  for (const [line, whole] of text.split('\n').entries()) {
    const [own, indent, start] = [whole.trim(), whole.search(/\S/), next]
    next += whole.length + 1
    if (own === '' || own.startsWith('#')) continue
    for (let last = open.at(-1); last && last.indent > indent; last = open.at(-1)) {
      last.end = line
      open.pop()
    }
    if (indent > (open.at(-1)?.indent ?? 0)) open.push({ indent, start: line - 1, end: Infinity })
    const block = open.at(-1) ?? root
    if (map && indent <= map.indent) map = null
    if (map) map.entries ??= indent
    yield { line, own, offset: start + indent, block: map?.block ?? block, isEntry: map?.entries === indent }
    const head = variableMap.exec(own)
    if (head) map = { block, indent: indent + (head[1]?.length ?? 0) }
  }
}

interface Written {
  readonly name: string
  readonly value: ShellVariable
  readonly isAdded?: boolean
  /** Whether it follows `&&`, `||`, `then` or a pattern of `case`. */
  readonly isConditional?: boolean
}

/** Make, just, PowerShell and Groovy allow spaces around the sign. */
const spaced =
  /^(?:(?:export|override|def)[ \t]+|\$(?:env:)?)?([A-Za-z_][\w-]*)(?:[ \t]*([:?]=)|[ \t]+(\+?=))(?![=~])/
/** A default that is set if there is no value: `: "${SIZE:=small}"`. */
const preset = /^:[ \t]+"?(\$\{([A-Za-z_]\w*):?=[^{}]*\})/
const statement =
  /(?:^(?:[-$][ \t]+)?|(&&|\|\||\bthen\b|\belse\b|\)(?=[ \t]))[ \t]*|;[ \t]*)(?:(?:export|local|readonly|declare|typeset|set|ARG|ENV)[ \t]+(?:-\w+[ \t]+)*)?(?=[A-Za-z_]\w*\+?=)/g
const target = /[ \t]*([A-Za-z_]\w*)(\+?)=(\()?/y

/** Longer lines are data. */
const longest = 2000

/** Each is read only after the previous one is stored, because it can use that variable. */
function* assignmentsAt(
  text: string,
  { own, offset, isEntry }: Place,
  variables: ShellVariables,
): Generator<Written> {
  if (own.length > longest) return
  const [head, name, sign, other] = (isEntry ? /^([\w-]+):(?= )/ : spaced).exec(own) ?? []
  if (head !== undefined && name !== undefined) {
    if (sign === '?=' && variables(name)) return
    const rest = /(?:\\\r?\n|.)*/.exec(text.slice(offset + head.length, offset + longest))?.[0] ?? ''
    const plain = rest
      .replaceAll(/\\\r?\n/g, ' ')
      .replace(/\s#.*/, '')
      .trim()
    const value = expand(plain.replace(/^(["'])([^"']*)\1,?$/, '$2'), variables)
    // A text in the following lines, or the result of a function.
    const isOpen = /^(?:[|>@[{`]|[\w-]+\()/.test(plain)
    yield {
      name,
      value: { text: isOpen ? placeholder(name) : value, isOfTool: true },
      isAdded: other === '+=',
    }
    return
  }
  const [, given, preferred] = preset.exec(own) ?? []
  if (given !== undefined && preferred !== undefined)
    yield { name: preferred, value: { text: expand(given, variables) } }
  let done = 0
  for (const { index, 0: start, 1: condition } of own.matchAll(statement)) {
    if (index < done) continue
    const from = offset + index + start.length
    const { list, length } = shellAssignments(text.slice(from, from + 2 * longest), variables)
    yield* list.map((one) => ({ ...one, isConditional: condition !== undefined }))
    done = index + start.length + length
  }
}

/** `A=1 B=(2 3)` at the start of a text. None if a command follows, because they are then only for that. */
function shellAssignments(
  text: string,
  variables: ShellVariables,
): { readonly list: readonly Written[]; readonly length: number } {
  const list: Written[] = []
  let at = 0
  for (;;) {
    target.lastIndex = at
    const [head, name = '', plus, bracket] = target.exec(text) ?? []
    if (head === undefined) break
    at += head.length
    if (bracket === undefined) {
      word.lastIndex = at
      const written = word.exec(text)?.[0] ?? ''
      at += written.length
      const isCommand =
        written.startsWith('`') || text.charAt(at) === '(' || withoutFolderCommands(written).startsWith('"$(')
      list.push({
        name,
        value: { text: isCommand ? placeholder(name) : unquoted(written, variables) },
        isAdded: plus === '+',
      })
    } else {
      const { words: items, end } = wordsAt(text, at, true)
      const words =
        text.charAt(end) === ')' ? items.flatMap((one) => argumentsOf(one, variables)) : [placeholder(name)]
      at = end + 1
      list.push({ name, value: { text: words.join(' '), words }, isAdded: plus === '+' })
    }
  }
  return { list: /^[ \t]+[\w./"$]/.test(text.slice(at, at + 80)) ? [] : list, length: at }
}
