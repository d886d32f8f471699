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
  | { readonly type: 'chain'; readonly from: Expression; readonly path: readonly string[] }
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
  readonly isFloat: boolean
}

/** The part of a pipeline between two `|`: an operand, or a function with its arguments. */
export type PipelineStage = readonly [Expression, ...Expression[]]

/** Commands that pass their result to the next one, such as `$x := .name | quote`. */
export interface Pipeline {
  /** The variables that receive the result, such as `['$x']`. */
  readonly targets: readonly string[]
  /** True for `$x = …`, and false for the declaration `$x := …`. */
  readonly assigns: boolean
  readonly commands: readonly PipelineStage[]
}

export type Statement =
  | WrittenText
  | { readonly type: 'action'; readonly at: number; readonly pipeline: Pipeline }
  | Branch
  /** A call of another template, from `template` or `block`. */
  | {
      readonly type: 'template'
      readonly at: number
      readonly name: string
      readonly pipeline: Pipeline | null
    }
  | { readonly type: 'break' }
  | { readonly type: 'continue' }

/** Text outside of actions. */
export interface WrittenText {
  readonly type: 'text'
  readonly text: string
  readonly at: number
}

export interface Branch {
  readonly type: 'if' | 'with' | 'range'
  readonly at: number
  readonly pipeline: Pipeline
  readonly body: readonly Statement[]
  readonly otherwise: readonly Statement[]
}

export interface TemplateProgram {
  readonly body: readonly Statement[]
  /** The body of each `define` and `block`, by its name. */
  readonly defined: ReadonlyMap<string, readonly Statement[]>
}
