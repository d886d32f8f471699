import {
  expandShellArguments,
  expandShellVariables,
  type ShellVariableLookup,
  readShellWords,
} from './shell-words.ts'
import { trackScriptVariables } from './variables.ts'

// Unrolls shell loops such as `for team in a b; do vcluster create $team; done`, so that each virtual cluster
// is found.

/** Captures the indentation, the variable and the items of `for team in a b`. */
const loopHeader = /^([ \t]*)@?for +(\w+) +in +([^;\n]{1,500})/
const installVerb = /\bcreate\b|\b(?:install|upgrade)\b/

/** A script is read once for each pass, so larger loops and scripts keep their variable. */
const maxPasses = 50
const maxScriptLength = 100_000

/**
 * Returns one copy of the script for each pass through the `for` loops that install vCluster and have known
 * items. In each copy, an assignment replaces the header of the loop, so that every line keeps its number.
 */
export function unrollLoops(text: string): readonly string[] {
  if (text.length > maxScriptLength || !/\bfor +\w+ +in /.test(text)) return [text]
  const lines = text.split('\n')
  const getLineVariables = trackScriptVariables(text)
  let passes: readonly (readonly string[])[] = [lines]
  for (const [index, line] of lines.entries()) {
    const [header, indent = '', name = '', itemsText = ''] = loopHeader.exec(line) ?? []
    if (header === undefined || !installsUsingVariable(name, findLoopBody(lines, index, indent))) continue
    const items = listLoopItems(itemsText, getLineVariables(index))
    if (items.length === 0 || items.length * passes.length > maxPasses) continue
    passes = passes.flatMap((pass) =>
      items.map((item) => pass.with(index, `${indent}${name}=${item}${line.slice(header.length)}`)),
    )
  }
  return passes.map((pass) => pass.join('\n'))
}

/** More lines than the body of a real loop has. */
const maxBodyLines = 200

/** Returns the lines from the header to `done`, or none if the end is not found. */
function findLoopBody(lines: readonly string[], start: number, indent: string): readonly string[] {
  const rest = lines.slice(start, start + maxBodyLines)
  const end = rest.findIndex((line, index) =>
    index === 0 ? /; *done\b/.test(line) : line.startsWith(`${indent}done`),
  )
  return rest.slice(0, end + 1)
}

const installsUsingVariable = (name: string, body: readonly string[]): boolean =>
  body.some((line) => /vcluster|helm/i.test(line) && installVerb.test(line)) &&
  new RegExp(String.raw`\$\{?${name}\b`).test(body.join('\n'))

/**
 * Lists the items of a loop: words, `{1..3}` or `$(seq 3)`. The list is empty if any item is only known when
 * the script runs.
 */
function listLoopItems(itemsText: string, variables: ShellVariableLookup): readonly string[] {
  const sequence = /^\$\$?\(seq ([^()]*)\)/.exec(itemsText)?.[1]
  const range =
    sequence === undefined
      ? /^\{(\d+)\.\.(\d+)\}\s*$/.exec(itemsText)
      : /^(?:(\d+) )?(\d+)$/.exec(expandShellVariables(sequence.replaceAll('"', ''), variables))
  if (range) {
    const [first, last] = [Number(range[1] ?? 1), Number(range[2])]
    // One item more than the limit is enough for the caller to reject the loop.
    return Array.from({ length: Math.min(last - first + 1, maxPasses + 1) }, (_, step) =>
      String(first + step),
    )
  }
  const items = readShellWords(itemsText, 0).words.flatMap((word) => expandShellArguments(word, variables))
  return items.every((item) => /^[\w./-]+$/.test(item)) ? items : []
}
