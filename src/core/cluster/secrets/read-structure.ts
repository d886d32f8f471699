import { limits } from '../../text/values/limits.ts'
import type { YamlNode } from '../../text/values/nodes.ts'
import { rootsOf } from '../../text/values/read-nodes.ts'
import { closingQuote } from '../../text/values/tolerant-reader.ts'
import type { Extent } from '../../text/values/positions.ts'
import type { KeyedNode } from './walk.ts'

/** A value in a text. The extent of a scalar is its content, without quotes or the header of a block. */
export interface TextBranch extends KeyedNode<TextBranch>, Extent {
  readonly quote: string
  /** The offset of the `|` or `>` of a block scalar. */
  readonly header?: number
  /** Whether it stands where its anchor is. */
  readonly isAlias?: boolean
  readonly hasJsonKey?: boolean
}

const collection = (key: string, children: readonly TextBranch[]): TextBranch => ({
  key,
  text: null,
  children,
  start: 0,
  end: 0,
  quote: '',
})

const scalar = (source: string, key: string, start: number, end: number, quote = ''): TextBranch => ({
  key,
  text: source.slice(start, end),
  children: [],
  start,
  end,
  quote,
})

const action = /\{\{[^{}\n]*\}\}/g

/** Makes a Go template valid YAML with the same offsets: lines of actions become blank, and other actions become words. */
function withoutActions(source: string): string {
  if (!source.includes('{{')) return source
  return source.replaceAll(/^.+$/gm, (line) =>
    line.replaceAll(action, '').trim() === ''
      ? ' '.repeat(line.length)
      : line.replaceAll(action, (found) => 'x'.repeat(found.length)),
  )
}

/** The documents of a YAML or JSON text, and the keys in them; null if it is neither, or only a scalar. */
export function parseStructure(
  source: string,
): { roots: readonly TextBranch[]; keys: readonly Extent[] } | null {
  if (source.length > limits.length) return null
  const anchors = new Map<string, readonly [branch: TextBranch, length: number]>()
  const keys: Extent[] = []
  // Aliases may repeat as much as the text contains, times this.
  let budget = source.length * 4

  function resolve(node: YamlNode, key: string): TextBranch {
    const [target, length = 0] = anchors.get(node.anchor ?? '') ?? []
    if (!target) return scalar(source, key, node.start, node.end)
    budget -= length
    return budget < 0 ? collection(key, []) : { ...aliasOf(target), key }
  }

  function content(node: YamlNode, key: string): TextBranch {
    const { kind, children, start, body, end, quote } = node
    // Passwords that YAML reads as something else: `!abc`, `&abc`, `{abc}`.
    if (kind === 'empty') return scalar(source, key, start, end)
    if (kind === 'map' && node.isFlow && children.length === 1 && !children[0]?.hasColon)
      return scalar(source, key, body, end)
    if (kind === 'scalar') return scalar(source, key, body + quote.length, end - quote.length, quote)
    if (kind === 'block-scalar')
      return { ...scalar(source, key, Math.min(Math.max(node.innerStart, body), end), end), header: body }
    return collection(
      key,
      children.map(({ keyNode, value, written }) => {
        if (keyNode) keys.push(keyNode)
        return { ...convert(value, written), hasJsonKey: keyNode?.quote === '"' }
      }),
    )
  }

  function convert(node: YamlNode, key: string): TextBranch {
    if (node.kind === 'alias') return resolve(node, key)
    const branch = content(node, key)
    if (node.anchor !== null) anchors.set(node.anchor, [branch, node.end - node.start])
    return branch
  }

  const roots = rootsOf(withoutActions(source)).map((root) => convert(root, ''))
  return roots.length > 0 && roots.every(({ text }) => text === null) ? { roots, keys } : null
}

const aliasOf = (branch: TextBranch): TextBranch => ({
  ...branch,
  isAlias: true,
  children: branch.children.filter(({ isAlias }) => !isAlias).map(aliasOf),
})

/** Indentation, the dashes of lists, and a key. */
const lineStart =
  /([ \t]*)((?:- +){0,20})(?:(["']?)([\w./-]+)\3 *:(?=\s|$)[ \t]*)?(?:[&!][\w!-]* +(?=[^\s#])){0,2}/y

function endOfLine(source: string, from: number): number {
  const end = source.indexOf('\n', from)
  return end < 0 ? source.length : end
}

/** The end of the last line after an offset that is indented more than a column. */
function endOfIndented(source: string, from: number, column: number): number {
  let end = from
  for (let at = from + 1; at < source.length;) {
    const stop = endOfLine(source, at)
    const indent = source.slice(at, stop).search(/\S/)
    if (indent >= 0 && indent <= column) break
    if (indent >= 0) end = stop
    at = stop + 1
  }
  return end
}

/** The scalar that starts at an offset. With a key in a column, it includes the lines that are indented more. */
function scalarAt(source: string, key: string, start: number, column: number): TextBranch {
  const lineEnd = endOfLine(source, start)
  const line = source.slice(start, lineEnd)
  const end = key === '' ? lineEnd : endOfIndented(source, lineEnd, column)
  const [quote] = line
  if (/^[|>][-+\d]*\s*(?:#.*\s*)?$/.test(line))
    return { ...scalar(source, key, Math.min(lineEnd + 1, end), end), header: start }
  if (quote === '"' || quote === "'") {
    const closed = closingQuote(source, start + 1, end, quote)
    if (closed > 0 && !/\w/.test(source[closed] ?? ''))
      return scalar(source, key, start + 1, closed - 1, quote)
  }
  const comment = line.search(/\s#/)
  return scalar(
    source,
    key,
    start,
    start + source.slice(start, comment < 0 ? end : start + comment).trimEnd().length,
  )
}

/** Each alias repeats the work for its anchor. */
const longestAnchored = 500

interface Level {
  readonly column: number
  readonly children: TextBranch[]
}

/** The structure that the indentation shows, for a text that is not valid YAML: half typed, cut off, or mixed with prose. */
export function outlineStructure(source: string): readonly TextBranch[] {
  const roots: TextBranch[] = []
  const anchors = new Map<string, TextBranch>()
  let levels: Level[] = []
  const add = (column: number, branch: TextBranch): void => {
    while ((levels.at(-1)?.column ?? -1) >= column) levels.pop()
    if (levels.length === 0) {
      const children: TextBranch[] = []
      levels.push({ column: -1, children })
      roots.push(collection('', children))
    }
    levels.at(-1)?.children.push(branch)
  }
  const open = (column: number, key: string): void => {
    const children: TextBranch[] = []
    add(column, collection(key, children))
    if (levels.length < limits.depth) levels.push({ column, children })
  }
  for (let at = 0; at < source.length; at = endOfLine(source, at) + 1) {
    lineStart.lastIndex = at
    const [lead = '', indent = '', dashes = '', , key = ''] = lineStart.exec(source) ?? []
    const column = indent.length + dashes.length
    at += lead.length
    const rest = source.slice(at, endOfLine(source, at)).trim()
    // The dash of a list may stand in the column of its key.
    if (dashes !== '' && key !== '') open(indent.length + 0.5, '')
    if (key === '' && /^(?:---$|--- |```)/.test(rest)) levels = []
    else if (key !== '' && /^(?:#|$|[[{]$)/.test(rest)) open(column, key)
    else if (key !== '' || !/^(?:#|$|\{\{)/.test(rest)) {
      const value = scalarAt(source, key, at, column)
      const target = anchors.get(value.text?.replace(/^\*/, '&') ?? '')
      const anchor = /&[\w-]+/.exec(lead)?.[0]
      if (anchor !== undefined && value.end - value.start < longestAnchored) anchors.set(anchor, value)
      add(
        key === '' && dashes !== '' ? indent.length + 0.5 : column,
        target ? { ...aliasOf(target), key } : value,
      )
      at = Math.max(at, value.end - 1)
    }
  }
  return roots
}

/** The outermost pairs of braces, which may be JSON or YAML inside another text. */
export function bracesIn(source: string): readonly Extent[] {
  const pairs: Extent[] = []
  const open: number[] = []
  for (const { 0: sign, index } of source.matchAll(
    /[{}]|(?<=[:,{[] ?)(?:"(?:[^"\\\n]|\\.){0,2000}"|'[^'\n]{0,2000}')/g,
  )) {
    if (sign === '{') open.push(index)
    const start = sign === '}' ? open.pop() : undefined
    if (start === undefined) continue
    while ((pairs.at(-1)?.start ?? -1) > start) pairs.pop()
    pairs.push({ start, end: index + 1 })
  }
  return pairs
}
