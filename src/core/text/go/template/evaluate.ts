import { sortGoKeys } from '../print.ts'
import { convertArgument } from './function.ts'
import {
  createGoError,
  type GoValue,
  formatActionOutput,
  unwrapGoObject,
  getMapEntryOrZeroValue,
  GoInt,
  GoObject,
  isGoList,
  isGoMap,
  isGoValueNonEmpty,
  getGoType,
  type ParameterType,
  type TemplateEngineServices,
  type GoFunction,
} from './value.ts'
import { WorkBudget } from './work-budget.ts'
import type {
  TextStatement,
  Statement,
  Pipeline,
  Expression,
  PipelineCommand,
  BranchStatement,
} from './syntax-tree.ts'

// Executes a parsed Go template, like the Go package text/template. `dot` is the current value, which a
// template writes as `.`. A pipeline's `targets` are the variables that receive its value, and `assigns` is
// true for `=` and false for `:=`.

/** The visible variables, innermost last. */
export class Scope {
  private readonly names: string[] = ['$']
  private readonly values: GoValue[]

  constructor(root: GoValue) {
    this.values = [root]
  }

  get size(): number {
    return this.names.length
  }

  /** Removes the variables declared since the scope had this size. */
  shrink(size: number): void {
    this.names.length = size
    this.values.length = size
  }

  declare(name: string, value: GoValue): void {
    this.names.push(name)
    this.values.push(value)
  }

  assign(name: string, value: GoValue): void {
    this.values[this.indexOf(name)] = value
  }

  get(name: string): GoValue {
    return this.values[this.indexOf(name)]
  }

  private indexOf(name: string): number {
    const index = this.names.lastIndexOf(name)
    if (index < 0) throw createGoError(`undefined variable "${name}"`)
    return index
  }
}

/**
 * Go's option `missingkey`, which decides what reading a key that a map lacks does:
 * - `default` yields no value, on which any further field can be read;
 * - `zero` yields nil, on which reading a field fails;
 * - `error` fails at once.
 */
export type MissingKey = 'default' | 'zero' | 'error'

/** What an evaluator needs from the rendering that it is part of. */
export interface Environment extends TemplateEngineServices {
  readonly budget: WorkBudget
  /** Offset of the current statement, for messages. */
  at: number
  readonly missingKey: MissingKey
  functionNamed(name: string): GoFunction | undefined
}

/** Functions that read all of their arguments, including nested values. */
const deeplyReadingFunctions = new Set(
  `toYaml toJson toPrettyJson toRawJson mustToYaml mustToJson mustToPrettyJson mustToRawJson deepCopy mustDeepCopy deepEqual has
  mustHas uniq mustUniq without mustWithout toString toStrings print println printf quote squote cat join sortAlpha`.split(
    /\s+/,
  ),
)

/** How a statement ended: normally, or with `break` or `continue`. */
type Signal = 'done' | 'break' | 'continue'

const maxRangeCount = 100_000n

/**
 * The arguments of a call: those in the template and, if `piped` is true, the result of the previous command
 * in `last`.
 */
interface CallArguments {
  readonly args: readonly Expression[]
  readonly piped: boolean
  readonly last: GoValue
}
const noArguments: CallArguments = { args: [], piped: false, last: undefined }

/**
 * Executes one template, with its own variables. Subclasses can override the protected methods to trace
 * values.
 */
export class Evaluator {
  protected readonly environment: Environment
  private readonly scope: Scope
  private output = ''

  constructor(environment: Environment, data: GoValue) {
    this.environment = environment
    this.scope = new Scope(data)
  }

  /** Returns the output of a template body. */
  run(body: readonly Statement[]): string {
    this.runStatements(this.scope.get('$'), body)
    return this.output
  }

  private write(text: string): void {
    this.environment.budget.chargeForOutput(text.length)
    this.output += text
  }

  private runStatements(dot: GoValue, body: readonly Statement[]): Signal {
    for (const statement of body) {
      const signal = this.runStatement(dot, statement)
      if (signal !== 'done') return signal
    }
    return 'done'
  }

  private runStatement(dot: GoValue, statement: Statement): Signal {
    this.environment.budget.chargeSteps(1)
    if (statement.type === 'text') {
      this.write(this.writtenText(statement))
      return 'done'
    }
    if (statement.type === 'break' || statement.type === 'continue') return statement.type
    this.environment.at = statement.offset
    if (statement.type === 'action') {
      this.runAction(dot, statement.pipeline)
      return 'done'
    }
    if (statement.type === 'template') {
      const data = statement.pipeline ? this.evaluatePipeline(dot, statement.pipeline) : undefined
      this.write(this.environment.include(statement.name, data))
      return 'done'
    }
    return this.runBranch(dot, statement)
  }

  private runAction(dot: GoValue, pipeline: Pipeline): void {
    const value = this.evaluatePipeline(dot, pipeline)
    // An assignment prints nothing. `budget` is charged for all work, to stop hostile templates.
    if (pipeline.variableNames.length > 0) return
    this.environment.budget.chargeForValue(value)
    this.write(this.printed(value))
  }

  protected writtenText({ text }: TextStatement): string {
    return text
  }

  protected printed(value: GoValue): string {
    return formatActionOutput(value)
  }

  private runBranch(dot: GoValue, branch: BranchStatement): Signal {
    const size = this.scope.size
    const value = this.evaluatePipeline(dot, branch.pipeline, branch.type === 'range')
    const signal =
      branch.type === 'range' ? this.runRange(dot, branch, value) : this.runCondition(dot, branch, value)
    this.scope.shrink(size)
    return signal
  }

  private runCondition(dot: GoValue, branch: BranchStatement, value: GoValue): Signal {
    if (!isGoValueNonEmpty(value)) return this.runStatements(dot, branch.elseBody)
    return this.runStatements(branch.type === 'with' ? value : dot, branch.body)
  }

  private runRange(dot: GoValue, branch: BranchStatement, value: GoValue): Signal {
    const items = this.entries(value)
    if (items.length === 0) return this.runStatements(dot, branch.elseBody)
    const size = this.scope.size
    for (const [key, item] of items) {
      this.environment.budget.chargeSteps(1)
      this.setTargets(branch.pipeline, key, item)
      const signal = this.runStatements(item, branch.body)
      this.scope.shrink(size)
      if (signal === 'break') break
    }
    return 'done'
  }

  /**
   * Returns the entries of a range: a list with its indices, a map by its sorted keys, the whole numbers
   * below a number.
   */
  protected entries(collection: GoValue): readonly (readonly [GoValue, GoValue])[] {
    const value = unwrapGoObject(collection)
    if (value === undefined || value === null) return []
    if (isGoList(value)) return value.map((item, index) => [new GoInt(index, 'int'), item])
    if (isGoMap(value)) return sortGoKeys(value as never).map((key) => [key, value[key] ?? null])
    if (value instanceof GoInt && value.value < maxRangeCount)
      return Array.from({ length: Math.max(Number(value.value), 0) }, (_, i) => {
        const item = new GoInt(i, value.kind)
        return [item, item]
      })
    throw createGoError(`range can't iterate over ${getGoType(value)}`)
  }

  private setTargets({ variableNames, isReassignment }: Pipeline, key: GoValue, item: GoValue): void {
    const [first, second] = variableNames
    if (first === undefined) return
    if (second === undefined) this.setTarget(first, item, isReassignment)
    else {
      this.setTarget(first, key, isReassignment)
      this.setTarget(second, item, isReassignment)
    }
  }

  private setTarget(name: string, value: GoValue, assigns: boolean): void {
    if (assigns) this.scope.assign(name, value)
    else this.scope.declare(name, value)
  }

  /**
   * Returns the value of a pipeline and assigns it to the pipeline's variables. In a `range`, the loop
   * assigns them instead.
   */
  private evaluatePipeline(dot: GoValue, pipeline: Pipeline, isRange = false): GoValue {
    let value: GoValue
    let piped = false
    for (const command of pipeline.commands) {
      // The nil that a command returns counts as no value (undefined), on which fields can still be read.
      value = this.evaluateCommand(dot, command, piped, value) ?? undefined
      piped = true
    }
    if (!isRange)
      for (const name of pipeline.variableNames) this.setTarget(name, value, pipeline.isReassignment)
    return value
  }

  private evaluateCommand(dot: GoValue, command: PipelineCommand, piped: boolean, last: GoValue): GoValue {
    const [first] = command
    if (command.length === 1 && !piped) {
      if (first.type === 'nil') throw createGoError('nil is not a command')
      return this.evaluateExpression(dot, first)
    }
    const callArguments = { args: command.slice(1), piped, last }
    if (first.type === 'function') return this.call(dot, first.name, callArguments)
    if (first.type !== 'field' && first.type !== 'variable' && first.type !== 'chain')
      throw createGoError(`can't give argument to non-function ${first.type}`)
    const name = first.path.at(-1)
    if (name === undefined) throw createGoError(`can't give argument to non-function ${first.type}`)
    const receiver = this.evaluateExpression(dot, { ...first, path: first.path.slice(0, -1) })
    return this.evaluateMember(dot, receiver, name, callArguments)
  }

  private evaluateExpression(dot: GoValue, expression: Expression): GoValue {
    switch (expression.type) {
      case 'field':
        return this.followPath(dot, dot, expression.path)
      case 'variable':
        return this.followPath(dot, this.scope.get(expression.name), expression.path)
      case 'chain':
        return this.followPath(
          dot,
          this.evaluateExpression(dot, expression.base) ?? undefined,
          expression.path,
        )
      case 'function':
        return this.call(dot, expression.name, noArguments)
      case 'pipeline':
        return this.evaluatePipeline(dot, expression.pipeline)
      case 'bool':
      case 'string':
        return expression.value
      case 'number':
        return expression.isWrittenAsFloat ? expression.float : new GoInt(expression.int ?? 0n, 'int')
      case 'nil':
        return null
      case 'dot':
        break
    }
    return dot
  }

  private followPath(dot: GoValue, start: GoValue, path: readonly string[]): GoValue {
    let value = start
    for (const name of path) {
      if (isGoMap(value) && Object.hasOwn(value, name)) value = value[name] ?? null
      else value = this.evaluateMember(dot, value, name, noArguments)
    }
    return value
  }

  /**
   * `.name` of a value: a method or a field. A missing value has every field, but null in a map or list has
   * none.
   */
  private evaluateMember(dot: GoValue, value: GoValue, name: string, callArguments: CallArguments): GoValue {
    const { missingKey } = this.environment
    if (value === undefined && missingKey === 'error')
      throw createGoError(`nil data; no entry for key "${name}"`)
    if (value === undefined) return undefined
    if (value === null) throw createGoError(`nil pointer evaluating interface {}.${name}`)
    const method = value instanceof GoObject ? value.methods[name] : undefined
    if (method) return this.invoke(dot, name, method, callArguments)
    const fields = unwrapGoObject(value)
    if (callArguments.args.length > 0 || callArguments.piped)
      throw createGoError(`${name} is not a method but has arguments`)
    if (isGoMap(value) && !Object.hasOwn(value, name)) {
      if (missingKey === 'error') throw createGoError(`map has no entry for key "${name}"`)
      if (missingKey === 'default') return undefined
    }
    if (isGoMap(value))
      return name === 'AsMap' && getGoType(value) === 'common.Values'
        ? { ...value }
        : getMapEntryOrZeroValue(value, name)
    if (isGoMap(fields) && Object.hasOwn(fields, name)) return fields[name]
    throw createGoError(`can't evaluate field ${name} in type ${getGoType(value)}`)
  }

  private call(dot: GoValue, name: string, callArguments: CallArguments): GoValue {
    if (name === 'and' || name === 'or') return this.evaluateAndOr(dot, name, callArguments)
    const goFunction = this.environment.functionNamed(name)
    if (!goFunction) throw createGoError(`function "${name}" not defined`)
    return this.invoke(dot, name, goFunction, callArguments)
  }

  private invoke(
    dot: GoValue,
    name: string,
    goFunction: GoFunction,
    { args, piped, last }: CallArguments,
  ): GoValue {
    // `rest` is the type of any further arguments, or null if the function takes none.
    const { parameters, restParameterType } = goFunction
    const count = args.length + (piped ? 1 : 0)
    if (count < parameters.length || (count > parameters.length && restParameterType === null))
      throw createGoError(`wrong number of args for ${name}: want ${parameters.length} got ${count}`)
    const values: unknown[] = []
    for (const arg of args)
      values.push(this.evaluateArgument(dot, arg, parameters[values.length] ?? restParameterType ?? 'any'))
    if (piped) values.push(this.convert(last, parameters[args.length] ?? restParameterType ?? 'any'))
    if (deeplyReadingFunctions.has(name))
      for (const value of values) this.environment.budget.chargeForValue(value as GoValue)
    const result = this.result(name, goFunction, values)
    if (typeof result === 'string') this.environment.budget.chargeForString(result.length)
    else if (isGoList(result)) this.environment.budget.chargeSteps(result.length)
    return result
  }

  protected result(_name: string, goFunction: GoFunction, values: readonly unknown[]): GoValue {
    return goFunction.call(values, this.environment)
  }

  /** Returns the argument, if its type matches the parameter. */
  protected convert(value: GoValue, type: ParameterType): unknown {
    return convertArgument(value, type)
  }

  /** `and` and `or` stop at the first value that decides. */
  private evaluateAndOr(dot: GoValue, name: 'and' | 'or', { args, piped, last }: CallArguments): GoValue {
    if (args.length === 0 && !piped)
      throw createGoError(`wrong number of args for ${name}: want at least 1 got 0`)
    let value: GoValue
    for (const arg of args) {
      value = this.evaluateArgument(dot, arg, 'any') as GoValue
      // `or` stops at a true value, and `and` at a false one.
      if (isGoValueNonEmpty(value) === (name === 'or')) return value
    }
    return piped ? last : value
  }

  /** Converts an argument to the parameter's type: an untyped whole number becomes an `int`. */
  private evaluateArgument(dot: GoValue, expression: Expression, type: ParameterType): unknown {
    if (expression.type === 'number' && type === 'int') {
      if (expression.int === null) throw createGoError('expected integer')
      return Number(expression.int)
    }
    if (expression.type === 'nil' && type !== 'any' && type !== 'map')
      throw createGoError(`cannot assign nil to ${type}`)
    return this.convert(this.evaluateExpression(dot, expression), type)
  }
}
