import { inputLimits } from '../../text/values/limits.ts'
import type { YamlNode } from '../../text/values/syntax/nodes.ts'
import type { OffsetRange } from '../../text/values/positions.ts'
import { parseYamlRoots } from '../../text/values/syntax/read-nodes.ts'
import { copyNodeAsAlias, createCollectionNode, createScalarNode, type PositionedNode } from './text-node.ts'

// Reads valid YAML or JSON as a tree of keys and values with their offsets, so that secrets can be found by
// their keys and replaced in place.

interface ParsedStructure {
  /** There is one root for each document. */
  readonly roots: readonly PositionedNode[]
  /** The positions of all keys in the text. */
  readonly keys: readonly OffsetRange[]
}

interface AnchoredValue {
  readonly node: PositionedNode
  readonly characterCount: number
}

/** The state while the parser's nodes are converted to ours. */
interface Conversion {
  readonly source: string
  readonly valuesByAnchor: Map<string, AnchoredValue>
  readonly keyPositions: OffsetRange[]
  remainingAliasCharacters: number
}

/** All aliases together may expand to this multiple of the text's length. */
const maxAliasExpansion = 4

/** Matches an action of a Go template, such as `{{ .Release.Name }}`. */
export const templateActionPattern = /\{\{[^{}\n]*\}\}/g
const nonEmptyLinePattern = /^.+$/gm

/**
 * Returns null if the text is too long, is neither YAML nor JSON, or has a document that is only a scalar.
 */
export function parseStructure(source: string): ParsedStructure | null {
  if (source.length > inputLimits.textCharacters) return null
  const conversion: Conversion = {
    source,
    valuesByAnchor: new Map(),
    keyPositions: [],
    remainingAliasCharacters: source.length * maxAliasExpansion,
  }
  const yamlRoots = parseYamlRoots(maskTemplateActions(source))
  const roots = yamlRoots.map((yamlRoot) => convertNode(yamlRoot, '', conversion))
  // Only a scalar has a `text`.
  const hasScalarRoot = roots.some((root) => root.text !== null)
  if (roots.length === 0 || hasScalarRoot) return null
  return { roots, keys: conversion.keyPositions }
}

/**
 * Turns a Go template into valid YAML with the same offsets. A line with only actions becomes blank, and any
 * other action becomes a word such as `xxxx`.
 */
function maskTemplateActions(source: string): string {
  if (!source.includes('{{')) return source
  return source.replaceAll(nonEmptyLinePattern, (line) => {
    const hasOnlyActions = line.replaceAll(templateActionPattern, '').trim() === ''
    if (hasOnlyActions) return ' '.repeat(line.length)
    return line.replaceAll(templateActionPattern, (action) => 'x'.repeat(action.length))
  })
}

function convertNode(yamlNode: YamlNode, key: string, conversion: Conversion): PositionedNode {
  if (yamlNode.kind === 'alias') return resolveAlias(yamlNode, key, conversion)
  const node = convertScalar(yamlNode, key, conversion.source) ?? convertCollection(yamlNode, key, conversion)
  if (yamlNode.anchor !== null) {
    conversion.valuesByAnchor.set(yamlNode.anchor, { node, characterCount: yamlNode.end - yamlNode.start })
  }
  return node
}

/** An alias without an anchor, such as `*abc`, is read as a scalar. One beyond the limit is read as empty. */
function resolveAlias(alias: YamlNode, key: string, conversion: Conversion): PositionedNode {
  const anchoredValue = conversion.valuesByAnchor.get(alias.anchor ?? '')
  if (!anchoredValue) return createScalarNode(conversion.source, key, alias)
  conversion.remainingAliasCharacters -= anchoredValue.characterCount
  if (conversion.remainingAliasCharacters < 0) return createCollectionNode(key, [])
  return { ...copyNodeAsAlias(anchoredValue.node), key }
}

/** Converts a scalar, or a password that YAML mistakes for something else. Returns null for a map or list. */
function convertScalar(yamlNode: YamlNode, key: string, source: string): PositionedNode | null {
  const { kind, children, start, startAfterAnchorAndTag: valueStart, end, quote } = yamlNode
  // YAML reads the passwords `!abc` and `&abc` as an empty value with a tag or an anchor.
  if (kind === 'empty') return createScalarNode(source, key, { start, end })

  // YAML reads the password `{abc}` as a map with one key.
  const isWordInBraces = kind === 'map' && yamlNode.isFlow && children.length === 1 && !children[0]?.hasColon
  if (isWordInBraces) return createScalarNode(source, key, { start: valueStart, end })

  if (kind === 'scalar') {
    const betweenQuotes = { start: valueStart + quote.length, end: end - quote.length }
    return createScalarNode(source, key, betweenQuotes, quote)
  }
  return kind === 'block-scalar' ? convertBlockScalar(yamlNode, key, source) : null
}

function convertBlockScalar(yamlNode: YamlNode, key: string, source: string): PositionedNode {
  const { startAfterAnchorAndTag: indicatorOffset, unquotedStart, end } = yamlNode
  // `unquotedStart` is the start of the text after the `|` or `>`. In an empty block it is -1, so it is
  // clamped.
  const contentStart = Math.min(Math.max(unquotedStart, indicatorOffset), end)
  return {
    ...createScalarNode(source, key, { start: contentStart, end }),
    blockIndicatorOffset: indicatorOffset,
  }
}

function convertCollection(yamlNode: YamlNode, key: string, conversion: Conversion): PositionedNode {
  const children: PositionedNode[] = []
  for (const { keyNode, value, keyAsWritten } of yamlNode.children) {
    if (keyNode) conversion.keyPositions.push(keyNode)
    const child = convertNode(value, keyAsWritten, conversion)
    children.push({ ...child, hasDoubleQuotedKey: keyNode?.quote === '"' })
  }
  return createCollectionNode(key, children)
}
