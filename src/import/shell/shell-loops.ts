import {
  expandShellArguments,
  expandShellVariables,
  type ShellVariableLookup,
  readShellWords,
} from './shell-words.ts'
import { createVariableLookupByLine } from './variables.ts'

// Unrolls shell loops such as `for team in a b; do vcluster create $team; done`, so that each virtual cluster
// is found. Loops in a Makefile work too, where a recipe can start with `@` and `$` is written as `$$`.

type ScriptLines = readonly string[]

/** A `for` loop whose items are known. */
interface Loop {
  readonly indent: string
  readonly variableName: string
  readonly items: readonly string[]
  /** The rest of the first line after `for NAME in ITEMS`, such as `; do`. */
  readonly textAfterHeader: string
}

/** Each copy of a script is read in full, so loops that exceed these limits are not unrolled. */
const maxScriptCopies = 50
const maxScriptLength = 100_000
/** No real loop has this many lines. */
const maxLoopLines = 200

const anyLoopPattern = /\bfor +\w+ +in /
/** Matches `for team in a b` and `@for team in a b`. */
const loopHeaderPattern = /^(?<indent>[ \t]*)@?for +(?<variableName>\w+) +in +(?<itemsText>[^;\n]{1,500})/
const doneInSameLinePattern = /; *done\b/

const programPattern = /vcluster|helm/i
const installVerbPattern = /\bcreate\b|\b(?:install|upgrade)\b/

/** Matches `$(seq 1 3)` and `$$(seq 1 3)`. */
const seqCommandPattern = /^\$\$?\(seq (?<argumentsText>[^()]*)\)/
/** Matches `3` and `1 3`. */
const seqArgumentsPattern = /^(?:(?<first>\d+) )?(?<last>\d+)$/
/** Matches `{1..3}`. */
const braceRangePattern = /^\{(?<first>\d+)\.\.(?<last>\d+)\}\s*$/
/** Matches an item without placeholders or wildcards, such as `team-a`. */
const literalItemPattern = /^[\w./-]+$/

/**
 * Returns one copy of the script for each combination of items in the loops that install vCluster. In a copy,
 * an assignment such as `team=a` replaces `for team in a b`, so that every line keeps its number.
 */
export function unrollLoops(text: string): readonly string[] {
  if (text.length > maxScriptLength || !anyLoopPattern.test(text)) return [text]
  const lines = text.split('\n')
  const getLineVariables = createVariableLookupByLine(text)
  let scriptCopies: readonly ScriptLines[] = [lines]
  for (const lineIndex of lines.keys()) {
    const loop = parseInstallLoop(lines, lineIndex, getLineVariables(lineIndex))
    if (!loop || loop.items.length * scriptCopies.length > maxScriptCopies) continue
    scriptCopies = scriptCopies.flatMap((copy) => copyScriptForEachItem(copy, lineIndex, loop))
  }
  return scriptCopies.map((copy) => copy.join('\n'))
}

/**
 * Returns null unless the line starts a loop that has known items, installs something and uses its variable.
 */
function parseInstallLoop(
  lines: ScriptLines,
  lineIndex: number,
  lineVariables: ShellVariableLookup,
): Loop | null {
  const line = lines[lineIndex] ?? ''
  const header = loopHeaderPattern.exec(line)
  if (!header) return null
  const { indent = '', variableName = '', itemsText = '' } = header.groups ?? {}
  const loopLines = findLoopLines(lines, lineIndex, indent)
  if (!loopLines.some(isInstallLine) || !usesVariable(loopLines, variableName)) return null
  const items = listLoopItems(itemsText, lineVariables)
  if (items.length === 0) return null
  return { indent, variableName, items, textAfterHeader: line.slice(header[0].length) }
}

function copyScriptForEachItem(lines: ScriptLines, headerIndex: number, loop: Loop): readonly ScriptLines[] {
  return loop.items.map((item) => {
    const assignment = `${loop.variableName}=${item}`
    return lines.with(headerIndex, loop.indent + assignment + loop.textAfterHeader)
  })
}

/** Returns the lines from the header to `done`, or none if the end is not found. */
function findLoopLines(lines: ScriptLines, headerIndex: number, indent: string): ScriptLines {
  const searchedLines = lines.slice(headerIndex, headerIndex + maxLoopLines)
  const doneIndex = searchedLines.findIndex((line, index) =>
    index === 0 ? doneInSameLinePattern.test(line) : line.startsWith(`${indent}done`),
  )
  if (doneIndex === -1) return []
  return searchedLines.slice(0, doneIndex + 1)
}

function isInstallLine(line: string): boolean {
  return programPattern.test(line) && installVerbPattern.test(line)
}

/** Checks for `$name` or `${name}`. */
function usesVariable(lines: ScriptLines, name: string): boolean {
  return new RegExp(String.raw`\$\{?${name}\b`).test(lines.join('\n'))
}

/**
 * Lists the items of a loop: words, `{1..3}` or `$(seq 3)`. The list is empty if any item is only known when
 * the script runs.
 */
function listLoopItems(itemsText: string, lineVariables: ShellVariableLookup): readonly string[] {
  const range = matchNumberRange(itemsText, lineVariables)
  if (range) {
    const { first = '1', last } = range.groups ?? {}
    return listNumbers(Number(first), Number(last))
  }
  const startOffset = 0
  const { words } = readShellWords(itemsText, startOffset)
  const items = words.flatMap((word) => expandShellArguments(word, lineVariables))
  return items.every((item) => literalItemPattern.test(item)) ? items : []
}

/** Matches `{1..3}` or a call of `seq`. Either match has the group `last`, and usually `first`. */
function matchNumberRange(itemsText: string, lineVariables: ShellVariableLookup): RegExpExecArray | null {
  const seqArguments = seqCommandPattern.exec(itemsText)?.groups?.['argumentsText']
  if (seqArguments === undefined) return braceRangePattern.exec(itemsText)
  const expandedArguments = expandShellVariables(seqArguments.replaceAll('"', ''), lineVariables)
  return seqArgumentsPattern.exec(expandedArguments)
}

/** Stops at one item more than `maxScriptCopies`, which is enough for `unrollLoops` to reject the loop. */
function listNumbers(first: number, last: number): readonly string[] {
  const itemCount = Math.min(last - first + 1, maxScriptCopies + 1)
  return Array.from({ length: itemCount }, (_, step) => String(first + step))
}
