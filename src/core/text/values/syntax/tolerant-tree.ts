// The result of `parseTolerantly`: the structure of a YAML text that may be incomplete or invalid. A "flow"
// value uses braces or brackets, and a "block" value starts with `|` or `>`.

/** The structure of a values text, derived from its indentation. */
export interface TolerantTree {
  readonly text: string
  readonly root: TolerantNode
  readonly lines: readonly TolerantLine[]
  /** The offset of each line. */
  readonly lineStarts: readonly number[]
  /** The nodes whose value lacks its closing quote, bracket or brace. */
  readonly unclosedNodes: readonly TolerantNode[]
}

/** A key with its value, or a list item. */
export interface TolerantNode {
  /** The key without quotes, or the index of an item. */
  readonly keyOrIndex: string
  readonly isItem: boolean
  readonly parent: TolerantNode | null
  /** The line of the key or dash, from 0. */
  readonly lineIndex: number
  /** The column of the key or dash, from 0; -1 for the root. */
  readonly column: number
  /** The offsets of the key with its quotes, or of an item's dash. */
  readonly start: number
  readonly end: number
  /** The offsets of the value, without comments. Both offsets are equal if the node has no value. */
  valueStart: number
  valueEnd: number
  valueKind: TolerantValueKind
  readonly children: TolerantNode[]
}

/** What follows a key or dash on its line. */
export type TolerantValueKind = 'none' | 'scalar' | 'block' | 'flow'

export interface TolerantLine {
  readonly kind: LineKind
  readonly start: number
  /** The offset before the line break. */
  readonly end: number
  readonly indent: number
  /** The offset of the `#`, or the end of the line if there is no comment. */
  readonly commentStart: number
  /**
   * The dashes and the key on the line, from left to right. If the line continues a string or a flow value,
   * this is the node to which that value belongs.
   */
  readonly nodes: readonly TolerantNode[]
}

type LineKind =
  /** The line has a key or dashes. */
  | 'entries'
  /** The line has a key that is still being typed, or continues an unquoted scalar. */
  | 'without-colon'
  | 'blank'
  | 'comment'
  /** The line is inside a block scalar or quoted string that began on an earlier line. */
  | 'text'
  /** The line is inside a flow list or map that began on an earlier line. */
  | 'flow'
  /** The line is `---`, `...` or a directive. */
  | 'marker'
