// The syntax tree of a Go template. An "action" is the part between `{{` and `}}`. All offsets are positions
// in the text of the template.

export type Expression =
  /** `.`, the current value. */
  | { readonly type: 'dot' }
  | { readonly type: 'nil' }
  | { readonly type: 'bool'; readonly value: boolean }
  | { readonly type: 'string'; readonly value: string }
  | NumberLiteral
  /** Fields of the current value: `.a.b`. */
  | { readonly type: 'field'; readonly path: readonly string[] }
  /** A variable, with or without fields: `$x.a.b`. */
  | { readonly type: 'variable'; readonly name: string; readonly path: readonly string[] }
  /** Fields of a result: `(first $list).a.b`. */
  | { readonly type: 'chain'; readonly base: Expression; readonly path: readonly string[] }
  | { readonly type: 'function'; readonly name: string }
  /** A pipeline in parentheses. */
  | { readonly type: 'pipeline'; readonly pipeline: Pipeline }

/** A number in a template. It has no Go type yet: `2.0` can be passed as an int or as a float. */
export interface NumberLiteral {
  readonly type: 'number'
  /** Null if the number is not whole. */
  readonly int: bigint | null
  readonly float: number
  /** True for `2.0` and `1e3`, which become floats unless a parameter requires an int. */
  readonly isWrittenAsFloat: boolean
}

/** The part of a pipeline between two `|`: an operand, or a function with its arguments. */
export type PipelineCommand = readonly [Expression, ...Expression[]]

/** Commands that pass their result to the next one, such as `$x := .name | quote`. */
export interface Pipeline {
  /** The variables that receive the result, such as `['$x']`. */
  readonly variableNames: readonly string[]
  /** True for `$x = …`, and false for the declaration `$x := …`. */
  readonly isReassignment: boolean
  readonly commands: readonly PipelineCommand[]
}

export type Statement =
  | TextStatement
  | { readonly type: 'action'; readonly offset: number; readonly pipeline: Pipeline }
  | BranchStatement
  /** A call of another template, from `template` or `block`. */
  | {
      readonly type: 'template'
      readonly offset: number
      readonly name: string
      readonly pipeline: Pipeline | null
    }
  | { readonly type: 'break' }
  | { readonly type: 'continue' }

/** Text outside of actions. */
export interface TextStatement {
  readonly type: 'text'
  readonly text: string
  readonly offset: number
}

export interface BranchStatement {
  readonly type: 'if' | 'with' | 'range'
  readonly offset: number
  readonly pipeline: Pipeline
  readonly body: readonly Statement[]
  readonly elseBody: readonly Statement[]
}

export interface TemplateProgram {
  readonly body: readonly Statement[]
  /** The body of each `define` and `block`, by its name. */
  readonly definedTemplates: ReadonlyMap<string, readonly Statement[]>
}
