import { inputLimits } from '../../text/values/limits.ts'
import type { YamlNode } from '../../text/values/nodes.ts'
import { parseYamlRoots } from '../../text/values/read-nodes.ts'
import type { Extent } from '../../text/values/positions.ts'
import type { KeyedNode } from './walk.ts'
import { findClosingQuote } from '../../text/values/scan-line.ts'

// Reads a text as a tree of keys and values with their offsets, so that secrets can be found by their keys
// and replaced in place. `parseStructure` handles valid YAML and JSON, and `outlineStructure` guesses the
// tree of any other text from its indentation.

/** A value in a text. The extent of a scalar is its content, without quotes or the header of a block. */
export interface TextBranch extends KeyedNode<TextBranch>, Extent {
  readonly quote: string
  /** The offset of the `|` or `>` of a block scalar. */
  readonly header?: number
  /** Whether it is the value of an alias. Its offsets are then those of the anchored value. */
  readonly isAlias?: boolean
  readonly hasJsonKey?: boolean
}

const createCollection = (key: string, children: readonly TextBranch[]): TextBranch => ({
  key,
  text: null,
  children,
  start: 0,
  end: 0,
  quote: '',
})

const createScalar = (source: string, key: string, start: number, end: number, quote = ''): TextBranch => ({
  key,
  text: source.slice(start, end),
  children: [],
  start,
  end,
  quote,
})

const templateActionPattern = /\{\{[^{}\n]*\}\}/g

/**
 * Makes a Go template valid YAML with the same offsets: lines of actions become blank, and other actions
 * become words.
 */
function maskTemplateActions(source: string): string {
  if (!source.includes('{{')) return source
  return source.replaceAll(/^.+$/gm, (line) =>
    line.replaceAll(templateActionPattern, '').trim() === ''
      ? ' '.repeat(line.length)
      : line.replaceAll(templateActionPattern, (match) => 'x'.repeat(match.length)),
  )
}

/** The documents of a YAML or JSON text, and the keys in them; null if it is neither, or only a scalar. */
export function parseStructure(
  source: string,
): { roots: readonly TextBranch[]; keys: readonly Extent[] } | null {
  if (source.length > inputLimits.textCharacters) return null
  const anchors = new Map<string, readonly [branch: TextBranch, length: number]>()
  const keys: Extent[] = []
  // Limits the expansion of aliases to 4 times the length of the text.
  let aliasBudget = source.length * 4

  function resolveAlias(node: YamlNode, key: string): TextBranch {
    const [target, length = 0] = anchors.get(node.anchor ?? '') ?? []
    if (!target) return createScalar(source, key, node.start, node.end)
    aliasBudget -= length
    return aliasBudget < 0 ? createCollection(key, []) : { ...copyAsAlias(target), key }
  }

  function convertContent(node: YamlNode, key: string): TextBranch {
    // A node's `start` includes its tag and anchor, and its `body` begins after them.
    const { kind, children, start, startAfterAnchorAndTag, end, quote } = node
    // Passwords that YAML reads as something else: `!abc`, `&abc`, `{abc}`.
    if (kind === 'empty') return createScalar(source, key, start, end)
    if (kind === 'map' && node.isFlow && children.length === 1 && !children[0]?.hasColon)
      return createScalar(source, key, startAfterAnchorAndTag, end)
    if (kind === 'scalar')
      return createScalar(source, key, startAfterAnchorAndTag + quote.length, end - quote.length, quote)
    if (kind === 'block-scalar')
      return {
        ...createScalar(
          source,
          key,
          Math.min(Math.max(node.unquotedStart, startAfterAnchorAndTag), end),
          end,
        ),
        header: startAfterAnchorAndTag,
      }
    return createCollection(
      key,
      children.map(({ keyNode, value, keyAsWritten: childKey }) => {
        if (keyNode) keys.push(keyNode)
        return { ...convert(value, childKey), hasJsonKey: keyNode?.quote === '"' }
      }),
    )
  }

  function convert(node: YamlNode, key: string): TextBranch {
    if (node.kind === 'alias') return resolveAlias(node, key)
    const branch = convertContent(node, key)
    if (node.anchor !== null) anchors.set(node.anchor, [branch, node.end - node.start])
    return branch
  }

  const roots = parseYamlRoots(maskTemplateActions(source)).map((root) => convert(root, ''))
  return roots.length > 0 && roots.every(({ text }) => text === null) ? { roots, keys } : null
}

const copyAsAlias = (branch: TextBranch): TextBranch => ({
  ...branch,
  isAlias: true,
  children: branch.children.filter(({ isAlias }) => !isAlias).map(copyAsAlias),
})

/** Indentation, the dashes of lists, and a key. */
const lineStartPattern =
  /([ \t]*)((?:- +){0,20})(?:(["']?)([\w./-]+)\3 *:(?=\s|$)[ \t]*)?(?:[&!][\w!-]* +(?=[^\s#])){0,2}/y

function findLineEnd(source: string, from: number): number {
  const end = source.indexOf('\n', from)
  return end < 0 ? source.length : end
}

/** The end of the last line after an offset that is indented more than a column. */
function findIndentedBlockEnd(source: string, from: number, column: number): number {
  let end = from
  for (let offset = from + 1; offset < source.length;) {
    const lineEnd = findLineEnd(source, offset)
    const indent = source.slice(offset, lineEnd).search(/\S/)
    if (indent >= 0 && indent <= column) break
    if (indent >= 0) end = lineEnd
    offset = lineEnd + 1
  }
  return end
}

/**
 * Reads the scalar that starts at an offset. If it has a key, it includes the lines that are indented more
 * than the key's `column`.
 */
function readScalar(source: string, key: string, start: number, column: number): TextBranch {
  const lineEnd = findLineEnd(source, start)
  const line = source.slice(start, lineEnd)
  const end = key === '' ? lineEnd : findIndentedBlockEnd(source, lineEnd, column)
  const [quote] = line
  // The header of a block scalar, such as `|-`.
  if (/^[|>][-+\d]*\s*(?:#.*\s*)?$/.test(line))
    return { ...createScalar(source, key, Math.min(lineEnd + 1, end), end), header: start }
  if (quote === '"' || quote === "'") {
    const afterClosingQuote = findClosingQuote(source, start + 1, end, quote)
    if (afterClosingQuote > 0 && !/\w/.test(source[afterClosingQuote] ?? ''))
      return createScalar(source, key, start + 1, afterClosingQuote - 1, quote)
  }
  const commentIndex = line.search(/\s#/)
  return createScalar(
    source,
    key,
    start,
    start + source.slice(start, commentIndex < 0 ? end : start + commentIndex).trimEnd().length,
  )
}

/** Longer values are not followed through aliases, because each alias repeats the work for its anchor. */
const maxAnchoredLength = 500

/** A map or list that is still open, and the column of its key. */
interface Level {
  readonly column: number
  readonly children: TextBranch[]
}

/**
 * The structure that the indentation shows, for a text that is not valid YAML: half typed, cut off, or mixed
 * with prose.
 */
export function outlineStructure(source: string): readonly TextBranch[] {
  const roots: TextBranch[] = []
  const anchors = new Map<string, TextBranch>()
  let levels: Level[] = []
  const add = (column: number, branch: TextBranch): void => {
    while ((levels.at(-1)?.column ?? -1) >= column) levels.pop()
    if (levels.length === 0) {
      const children: TextBranch[] = []
      levels.push({ column: -1, children })
      roots.push(createCollection('', children))
    }
    levels.at(-1)?.children.push(branch)
  }
  const openCollection = (column: number, key: string): void => {
    const children: TextBranch[] = []
    add(column, createCollection(key, children))
    if (levels.length < inputLimits.depth) levels.push({ column, children })
  }
  for (let offset = 0; offset < source.length; offset = findLineEnd(source, offset) + 1) {
    lineStartPattern.lastIndex = offset
    const [prefix = '', indent = '', dashes = '', , key = ''] = lineStartPattern.exec(source) ?? []
    const column = indent.length + dashes.length
    offset += prefix.length
    const rest = source.slice(offset, findLineEnd(source, offset)).trim()
    // The dash of a list may be in the same column as its parent key. Half a column more makes the item a
    // child of that key.
    if (dashes !== '' && key !== '') openCollection(indent.length + 0.5, '')
    // A document separator or a code fence closes everything. A key without a value opens a collection.
    // Anything else is a scalar, unless it is only a comment or a template action.
    if (key === '' && /^(?:---$|--- |```)/.test(rest)) levels = []
    else if (key !== '' && /^(?:#|$|[[{]$)/.test(rest)) openCollection(column, key)
    else if (key !== '' || !/^(?:#|$|\{\{)/.test(rest)) {
      const value = readScalar(source, key, offset, column)
      const target = anchors.get(value.text?.replace(/^\*/, '&') ?? '')
      const anchor = /&[\w-]+/.exec(prefix)?.[0]
      if (anchor !== undefined && value.end - value.start < maxAnchoredLength) anchors.set(anchor, value)
      add(
        key === '' && dashes !== '' ? indent.length + 0.5 : column,
        target ? { ...copyAsAlias(target), key } : value,
      )
      offset = Math.max(offset, value.end - 1)
    }
  }
  return roots
}

/** The outermost pairs of braces, which may be JSON or YAML inside another text. */
export function findOutermostBraces(source: string): readonly Extent[] {
  const pairs: Extent[] = []
  const openBraces: number[] = []
  // Quoted strings are matched too, so that braces within them are skipped.
  for (const { 0: sign, index } of source.matchAll(
    /[{}]|(?<=[:,{[] ?)(?:"(?:[^"\\\n]|\\.){0,2000}"|'[^'\n]{0,2000}')/g,
  )) {
    if (sign === '{') openBraces.push(index)
    const start = sign === '}' ? openBraces.pop() : undefined
    if (start === undefined) continue
    while ((pairs.at(-1)?.start ?? -1) > start) pairs.pop()
    pairs.push({ start, end: index + 1 })
  }
  return pairs
}
