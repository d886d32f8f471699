import { inputLimits } from '../../text/values/limits.ts'
import { countLeading } from '../../text/basics.ts'
import {
  expandShellArguments,
  expandShellVariables,
  scriptFolderPlaceholder,
  createShellPlaceholder,
  unquoteShellWord,
  type ShellVariable,
  type ShellVariableLookup,
  replaceScriptFolderCommands,
  shellWordPattern,
  readShellWords,
} from './shell-words.ts'

// Tracks the variables of a script, Makefile, Dockerfile or pipeline without running it. Indentation stands
// in for control flow: a more deeply indented assignment is taken to be in a branch.

interface Assignment {
  readonly line: number
  /** Undefined if it is only known when the script runs. */
  readonly value: ShellVariable | undefined
  readonly block: Block
}

/**
 * Lines with the same indentation, such as a branch or a function. `start` is the line before them, `end` the
 * one after.
 */
interface Block {
  readonly indent: number
  readonly start: number
  end: number
}

/**
 * Returns a function that gives the variables in each line (counted from 0). A variable that has different
 * values in different branches is unknown after them.
 */
export function trackScriptVariables(text: string): (line: number) => ShellVariableLookup {
  const assignmentsByName = new Map<string, Assignment[]>()
  const varyingNames = new Set<string>()
  const namesTestedForEmptiness = new Set([...text.matchAll(/-z +"?\$\{?(\w+)/g)].map(([, name]) => name))
  // Variables that repeat each other would grow exponentially, so only this many characters are handed out.
  let budget = 4 * inputLimits.textCharacters
  // Without an earlier assignment, `looksAhead` allows the next one below the line.
  const getLineVariables =
    (line: number, looksAhead = true): ShellVariableLookup =>
    (name) => {
      const assignments = assignmentsByName.get(name) ?? []
      const count = countLeading(assignments, (assignment) => assignment.line <= line)
      const previous = assignments[count - 1]
      const next = looksAhead ? assignments[count] : undefined
      const fallback = varyingNames.has(name) ? undefined : (previous ?? next)
      const value = (findAssignmentInScope(line, previous, next) ?? fallback)?.value
      budget -= value?.text.length ?? 0
      return budget > 0 ? value : undefined
    }
  for (const place of scanLines(text)) {
    const { line, block } = place
    const variables = getLineVariables(line, false)
    for (const { name, value: rawValue, isAppended, isConditional } of parseLineAssignments(
      text,
      place,
      variables,
    )) {
      const assignments = assignmentsByName.get(name) ?? []
      const previous = assignments.at(-1)
      // If the value is just a placeholder such as `${1}`, the variable's own name is the better placeholder.
      const isUnknown =
        rawValue.text === ''
          ? namesTestedForEmptiness.has(name)
          : rawValue.text !== scriptFolderPlaceholder && /^\$\{[^{}]*\}$/.test(rawValue.text)
      const value = rawValue.words === undefined && isUnknown ? undefined : rawValue
      const isBranch = previous !== undefined && (isConditional || block.indent > previous.block.indent)
      // Ignore an option of the script that overrides a default.
      if (isBranch && !isAppended && /^\$\{(?:\d|OPTARG)/.test(rawValue.text)) continue
      // `if [ -z "$NAME" ]` sets a default.
      const isDefault =
        isBranch &&
        new RegExp(`-z +"?\\$\\{?${name}\\b`).test(
          text.slice(Math.max(0, place.offset - 80), place.offset + 80),
        )
      if (isDefault) {
        if (!previous.value?.text) assignments.push({ line, value, block: previous.block })
        continue
      }
      if (previous && (previous.value?.text !== value?.text || isAppended)) varyingNames.add(name)
      if (isAppended) {
        const appended = appendToVariable(
          variables(name) ?? { text: createShellPlaceholder(name) },
          rawValue,
          isBranch,
        )
        assignments.push({ line, value: appended, block: previous?.block ?? block })
      } else assignments.push({ line, value: isBranch && isConditional ? undefined : value, block })
      assignmentsByName.set(name, assignments)
    }
  }
  return getLineVariables
}

/** Picks the assignment before or after a line that certainly applies to it, if there is one. */
function findAssignmentInScope(
  line: number,
  previous?: Assignment,
  next?: Assignment,
): Assignment | undefined {
  if (previous && line < previous.block.end) return previous
  // In a pipeline, the variables of a step can follow its command.
  if (next?.value?.isSetBeforeShellRuns && next.block.start <= line) return next
  return undefined
}

/** Returns the result of `+=`. Only the running script knows whether a branch adds its part. */
function appendToVariable(current: ShellVariable, addition: ShellVariable, isBranch: boolean): ShellVariable {
  const part = isBranch ? createShellPlaceholder(addition.text.trim()) : addition.text
  const text = current.text + (isBranch || addition.words || addition.isSetBeforeShellRuns ? ' ' : '') + part
  if (!addition.words) return { ...current, text }
  return { text, words: [...(current.words ?? [current.text]), ...(isBranch ? [part] : addition.words)] }
}

interface ScriptLine {
  readonly line: number
  /** The line without its indentation. `offset` is where this content starts in the text. */
  readonly content: string
  readonly offset: number
  readonly block: Block
  /** Whether the line is an entry of a YAML map of variables. */
  readonly isEntry: boolean
}

/** Maps of variables in GitHub Actions, GitLab, Azure Pipelines, Ansible, Task and Compose. */
const variableMap = /^(- +)?(?:env|variables|vars|environment|(?:[\w.]+\.)?set_fact):[ \t]*$/

function* scanLines(text: string): Generator<ScriptLine> {
  const root: Block = { indent: 0, start: 0, end: Infinity }
  const openBlocks: Block[] = []
  // The map of variables that we are in: the indentation of its key, and that of its entries once one is
  // seen.
  let currentMap: { readonly block: Block; readonly indent: number; entries?: number } | null = null
  let nextOffset = 0
  for (const [line, rawLine] of text.split('\n').entries()) {
    const [content, indent, start] = [rawLine.trim(), rawLine.search(/\S/), nextOffset]
    nextOffset += rawLine.length + 1
    if (content === '' || content.startsWith('#')) continue
    for (let last = openBlocks.at(-1); last && last.indent > indent; last = openBlocks.at(-1)) {
      last.end = line
      openBlocks.pop()
    }
    if (indent > (openBlocks.at(-1)?.indent ?? 0)) openBlocks.push({ indent, start: line - 1, end: Infinity })
    const block = openBlocks.at(-1) ?? root
    if (currentMap && indent <= currentMap.indent) currentMap = null
    if (currentMap) currentMap.entries ??= indent
    yield {
      line,
      content,
      offset: start + indent,
      block: currentMap?.block ?? block,
      isEntry: currentMap?.entries === indent,
    }
    const head = variableMap.exec(content)
    if (head) currentMap = { block, indent: indent + (head[1]?.length ?? 0) }
  }
}

interface ParsedAssignment {
  readonly name: string
  readonly value: ShellVariable
  readonly isAppended?: boolean
  /** Whether it follows `&&`, `||`, `then` or a pattern of `case`. */
  readonly isConditional?: boolean
}

/** Make, just, PowerShell and Groovy allow spaces around the sign. */
const spacedAssignment =
  /^(?:(?:export|override|def)[ \t]+|\$(?:env:)?)?([A-Za-z_][\w-]*)(?:[ \t]*([:?]=)|[ \t]+(\+?=))(?![=~])/
/** A default that is set if there is no value: `: "${SIZE:=small}"`. */
const defaultAssignment = /^:[ \t]+"?(\$\{([A-Za-z_]\w*):?=[^{}]*\})/
/**
 * Matches the place where `NAME=` starts, after `export` and the like. Captures a condition before it, such
 * as `&&`.
 */
const assignmentStart =
  /(?:^(?:[-$][ \t]+)?|(&&|\|\||\bthen\b|\belse\b|\)(?=[ \t]))[ \t]*|;[ \t]*)(?:(?:export|local|readonly|declare|typeset|set|ARG|ENV)[ \t]+(?:-\w+[ \t]+)*)?(?=[A-Za-z_]\w*\+?=)/g
/** Captures the name, the `+` of `+=`, and the `(` that starts an array. */
const assignmentTarget = /[ \t]*([A-Za-z_]\w*)(\+?)=(\()?/y

/** Longer lines are data. */
const maxLineLength = 2000

/** Yields the assignments of a line lazily, because each can use the variable that the previous one set. */
function* parseLineAssignments(
  text: string,
  { content, offset, isEntry }: ScriptLine,
  variables: ShellVariableLookup,
): Generator<ParsedAssignment> {
  if (content.length > maxLineLength) return
  // The forms of tools: `NAME: value` in a YAML map, or `NAME := value`.
  const [head, name, colonOperator, plainOperator] =
    (isEntry ? /^([\w-]+):(?= )/ : spacedAssignment).exec(content) ?? []
  if (head !== undefined && name !== undefined) {
    if (colonOperator === '?=' && variables(name)) return
    // The rest of the line, including lines that a backslash continues.
    const rest = /(?:\\\r?\n|.)*/.exec(text.slice(offset + head.length, offset + maxLineLength))?.[0] ?? ''
    const valueText = rest
      .replaceAll(/\\\r?\n/g, ' ')
      .replace(/\s#.*/, '')
      .trim()
    const value = expandShellVariables(valueText.replace(/^(["'])([^"']*)\1,?$/, '$2'), variables)
    // We cannot know a text that continues in the following lines, or the result of a function.
    const isComputed = /^(?:[|>@[{`]|[\w-]+\()/.test(valueText)
    yield {
      name,
      value: { text: isComputed ? createShellPlaceholder(name) : value, isSetBeforeShellRuns: true },
      isAppended: plainOperator === '+=',
    }
    return
  }
  // The forms of a shell.
  const [, expansion, presetName] = defaultAssignment.exec(content) ?? []
  if (expansion !== undefined && presetName !== undefined)
    yield { name: presetName, value: { text: expandShellVariables(expansion, variables) } }
  let consumedLength = 0
  for (const { index, 0: start, 1: condition } of content.matchAll(assignmentStart)) {
    if (index < consumedLength) continue
    const from = offset + index + start.length
    const { list, length } = parseShellAssignments(text.slice(from, from + 2 * maxLineLength), variables)
    yield* list.map((assignment) => ({ ...assignment, isConditional: condition !== undefined }))
    consumedLength = index + start.length + length
  }
}

/**
 * Parses `A=1 B=(2 3)` at the start of a text. The list is empty if a command follows, because the variables
 * then apply only to that command.
 */
function parseShellAssignments(
  text: string,
  variables: ShellVariableLookup,
): { readonly list: readonly ParsedAssignment[]; readonly length: number } {
  const list: ParsedAssignment[] = []
  let position = 0
  for (;;) {
    assignmentTarget.lastIndex = position
    const [head, name = '', plus, bracket] = assignmentTarget.exec(text) ?? []
    if (head === undefined) break
    position += head.length
    if (bracket === undefined) {
      shellWordPattern.lastIndex = position
      const rawValue = shellWordPattern.exec(text)?.[0] ?? ''
      position += rawValue.length
      const isCommand =
        rawValue.startsWith('`') ||
        text.charAt(position) === '(' ||
        replaceScriptFolderCommands(rawValue).startsWith('"$(')
      list.push({
        name,
        value: { text: isCommand ? createShellPlaceholder(name) : unquoteShellWord(rawValue, variables) },
        isAppended: plus === '+',
      })
    } else {
      const { words: items, end } = readShellWords(text, position, { isArray: true })
      const words =
        text.charAt(end) === ')'
          ? items.flatMap((item) => expandShellArguments(item, variables))
          : [createShellPlaceholder(name)]
      position = end + 1
      list.push({ name, value: { text: words.join(' '), words }, isAppended: plus === '+' })
    }
  }
  const isFollowedByCommand = /^[ \t]+[\w./"$]/.test(text.slice(position, position + 80))
  return { list: isFollowedByCommand ? [] : list, length: position }
}
