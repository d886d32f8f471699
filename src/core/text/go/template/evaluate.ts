import { sortGoKeys } from '../print.ts'
import { convertArgument } from './function.ts'
import {
  createGoError,
  type GoValue,
  formatActionOutput,
  unwrapGoObject,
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
import { TemplateVariableScope } from './variable-scope.ts'
import type {
  TextStatement,
  Statement,
  Pipeline,
  Expression,
  PipelineCommand,
  BranchStatement,
} from './syntax-tree.ts'
import {
  type MissingKeyMode,
  type PipedArgument,
  type CallArguments,
  noArguments,
  nilToNoValue,
  readMapKey,
  rejectArgumentsOfField,
  createMissingFieldError,
  countArguments,
  checkArgumentCount,
  getParameterType,
} from './fields-and-arguments.ts'

// Executes a parsed Go template, like the Go package text/template. `dot` is the current value, which a
// template writes as `.`. Go has two kinds of nothing: "no value" is `undefined` here, and any field of it is
// no value again; nil is `null`, and reading a field of it fails.

/** What an evaluator needs from the rendering that it is part of. */
export interface EvaluatorEnvironment extends TemplateEngineServices {
  readonly budget: WorkBudget
  /** The offset of the current statement in its template, for messages. */
  statementOffset: number
  readonly missingKey: MissingKeyMode
  findFunction(name: string): GoFunction | undefined
}

/**
 * These functions read all nested values of their arguments, so the work budget is charged for each nested
 * value.
 */
const deeplyReadingFunctions = new Set(
  `toYaml toJson toPrettyJson toRawJson mustToYaml mustToJson mustToPrettyJson mustToRawJson deepCopy mustDeepCopy deepEqual has
  mustHas uniq mustUniq without mustWithout toString toStrings print println printf quote squote cat join sortAlpha`.split(
    /\s+/,
  ),
)

/** `range` over an integer builds all entries first, so the integer must be below this limit. */
const rangeIntegerLimit = 100_000n

/** How a statement ended: normally, or with `break` or `continue`. */
type ControlFlow = 'done' | 'break' | 'continue'

/**
 * Executes one template, with its own variables. Subclasses can override the protected methods to trace
 * values.
 */
export class Evaluator {
  protected readonly environment: EvaluatorEnvironment
  private readonly scope: TemplateVariableScope
  private output = ''

  constructor(environment: EvaluatorEnvironment, data: GoValue) {
    this.environment = environment
    this.scope = new TemplateVariableScope(data)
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

  private runStatements(dot: GoValue, body: readonly Statement[]): ControlFlow {
    for (const statement of body) {
      const controlFlow = this.runStatement(dot, statement)
      if (controlFlow !== 'done') return controlFlow
    }
    return 'done'
  }

  private runStatement(dot: GoValue, statement: Statement): ControlFlow {
    this.environment.budget.chargeSteps(1)
    if (statement.type === 'text') {
      this.write(this.renderTextStatement(statement))
      return 'done'
    }
    if (statement.type === 'break' || statement.type === 'continue') return statement.type
    this.environment.statementOffset = statement.offset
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
    const isAssignment = pipeline.variableNames.length > 0
    if (isAssignment) return
    this.environment.budget.chargeForValue(value)
    this.write(this.formatActionValue(value))
  }

  protected renderTextStatement({ text }: TextStatement): string {
    return text
  }

  protected formatActionValue(value: GoValue): string {
    return formatActionOutput(value)
  }

  /** Runs an `if`, `with` or `range`. The variables that it declares end with it. */
  private runBranch(dot: GoValue, branch: BranchStatement): ControlFlow {
    const outerVariableCount = this.scope.variableCount
    const controlFlow = branch.type === 'range' ? this.runRange(dot, branch) : this.runIfOrWith(dot, branch)
    this.scope.truncate(outerVariableCount)
    return controlFlow
  }

  private runIfOrWith(dot: GoValue, branch: BranchStatement): ControlFlow {
    const value = this.evaluatePipeline(dot, branch.pipeline)
    if (!isGoValueNonEmpty(value)) return this.runStatements(dot, branch.elseBody)
    return this.runStatements(branch.type === 'with' ? value : dot, branch.body)
  }

  private runRange(dot: GoValue, branch: BranchStatement): ControlFlow {
    const collection = this.evaluateCommands(dot, branch.pipeline.commands)
    const entries = this.listRangeEntries(collection)
    if (entries.length === 0) return this.runStatements(dot, branch.elseBody)
    const outerVariableCount = this.scope.variableCount
    for (const [key, item] of entries) {
      this.environment.budget.chargeSteps(1)
      this.setLoopVariables(branch.pipeline, key, item)
      const controlFlow = this.runStatements(item, branch.body)
      this.scope.truncate(outerVariableCount)
      if (controlFlow === 'break') break
    }
    return 'done'
  }

  /**
   * Returns the keys and items of a `range`: a list with its indices, a map by its sorted keys, or the whole
   * numbers below an integer.
   */
  protected listRangeEntries(collection: GoValue): readonly (readonly [key: GoValue, item: GoValue])[] {
    const value = unwrapGoObject(collection)
    if (value === undefined || value === null) return []
    if (isGoList(value)) return value.map((item, index) => [new GoInt(index, 'int'), item])
    if (isGoMap(value)) return sortGoKeys(value).map((key) => [key, value[key] ?? null])
    if (value instanceof GoInt && value.value < rangeIntegerLimit) {
      return Array.from({ length: Math.max(Number(value.value), 0) }, (_, index) => {
        const item = new GoInt(index, value.kind)
        return [item, item]
      })
    }
    throw createGoError(`range can't iterate over ${getGoType(value)}`)
  }

  /** Sets the variables of `range $item := …` or `range $key, $item := …`. */
  private setLoopVariables(pipeline: Pipeline, key: GoValue, item: GoValue): void {
    const keyName = pipeline.variableNames.at(-2)
    const itemName = pipeline.variableNames.at(-1)
    if (keyName !== undefined) this.setVariable(pipeline, keyName, key)
    if (itemName !== undefined) this.setVariable(pipeline, itemName, item)
  }

  private setVariable({ isReassignment }: Pipeline, name: string, value: GoValue): void {
    if (isReassignment) this.scope.assign(name, value)
    else this.scope.declare(name, value)
  }

  /** Returns the value of a pipeline, and assigns it to the pipeline's variables. */
  private evaluatePipeline(dot: GoValue, pipeline: Pipeline): GoValue {
    const value = this.evaluateCommands(dot, pipeline.commands)
    for (const name of pipeline.variableNames) this.setVariable(pipeline, name, value)
    return value
  }

  private evaluateCommands(dot: GoValue, commands: readonly PipelineCommand[]): GoValue {
    let lastResult: PipedArgument | null = null
    for (const command of commands) {
      lastResult = { value: nilToNoValue(this.evaluateCommand(dot, command, lastResult)) }
    }
    return lastResult?.value
  }

  /** Evaluates a lone expression, or calls a function or method with arguments. */
  private evaluateCommand(
    dot: GoValue,
    command: PipelineCommand,
    pipedArgument: PipedArgument | null,
  ): GoValue {
    const [head] = command
    if (command.length === 1 && !pipedArgument) {
      if (head.type === 'nil') throw createGoError('nil is not a command')
      return this.evaluateExpression(dot, head)
    }
    const callArguments = { expressions: command.slice(1), pipedArgument }
    if (head.type === 'function') return this.evaluateFunctionByName(dot, head.name, callArguments)
    // Only a method call remains, such as `.Files.Get "a"`.
    const hasFields = head.type === 'field' || head.type === 'variable' || head.type === 'chain'
    const methodName = hasFields ? head.path.at(-1) : undefined
    if (!hasFields || methodName === undefined) {
      throw createGoError(`can't give argument to non-function ${head.type}`)
    }
    const receiver = this.evaluateExpression(dot, { ...head, path: head.path.slice(0, -1) })
    return this.evaluateMember(dot, receiver, methodName, callArguments)
  }

  private evaluateExpression(dot: GoValue, expression: Expression): GoValue {
    switch (expression.type) {
      case 'dot':
        return dot
      case 'field':
        return this.followPath(dot, dot, expression.path)
      case 'variable':
        return this.followPath(dot, this.scope.get(expression.name), expression.path)
      case 'chain':
        return this.followPath(
          dot,
          nilToNoValue(this.evaluateExpression(dot, expression.base)),
          expression.path,
        )
      case 'function':
        return this.evaluateFunctionByName(dot, expression.name, noArguments)
      case 'pipeline':
        return this.evaluatePipeline(dot, expression.pipeline)
      case 'nil':
        return null
      case 'number':
        return expression.isWrittenAsFloat ? expression.float : new GoInt(expression.int ?? 0n, 'int')
      case 'bool':
      case 'string':
        return expression.value
    }
  }

  /** Reads a chain of fields, such as `.a.b.c`. */
  private followPath(dot: GoValue, start: GoValue, fieldNames: readonly string[]): GoValue {
    let value = start
    for (const name of fieldNames) {
      if (isGoMap(value)) value = readMapKey(value, name, this.environment.missingKey)
      else value = this.evaluateMember(dot, value, name, noArguments)
    }
    return value
  }

  /**
   * Evaluates `.name` as a method or a field of a receiver. Only a `GoObject` has such members. For any other
   * receiver, the result is an error or no value.
   */
  private evaluateMember(
    dot: GoValue,
    receiver: GoValue,
    name: string,
    callArguments: CallArguments,
  ): GoValue {
    const { missingKey } = this.environment
    if (receiver instanceof GoObject) return this.evaluateObjectMember(dot, receiver, name, callArguments)
    if (receiver === null) throw createGoError(`nil pointer evaluating interface {}.${name}`)
    if (receiver === undefined) {
      if (missingKey === 'error') throw createGoError(`nil data; no entry for key "${name}"`)
      return undefined
    }
    rejectArgumentsOfField(name, callArguments)
    throw createMissingFieldError(name, receiver)
  }

  private evaluateObjectMember(
    dot: GoValue,
    object: GoObject,
    name: string,
    callArguments: CallArguments,
  ): GoValue {
    const method = object.methods[name]
    if (method) return this.evaluateCall(dot, name, method, callArguments)
    // Reading the fields throws if we support the object only in part.
    const fields = object.data
    rejectArgumentsOfField(name, callArguments)
    if (isGoMap(fields) && Object.hasOwn(fields, name)) return fields[name]
    throw createMissingFieldError(name, object)
  }

  private evaluateFunctionByName(dot: GoValue, name: string, callArguments: CallArguments): GoValue {
    if (name === 'and' || name === 'or') return this.evaluateAndOr(dot, name, callArguments)
    const goFunction = this.environment.findFunction(name)
    if (!goFunction) throw createGoError(`function "${name}" not defined`)
    return this.evaluateCall(dot, name, goFunction, callArguments)
  }

  /** Evaluates the arguments of a function or method, applies it, and charges the work budget for that. */
  private evaluateCall(
    dot: GoValue,
    name: string,
    goFunction: GoFunction,
    callArguments: CallArguments,
  ): GoValue {
    const { budget } = this.environment
    checkArgumentCount(name, goFunction, countArguments(callArguments))
    const values = this.evaluateArguments(dot, goFunction, callArguments)
    if (deeplyReadingFunctions.has(name)) {
      for (const value of values) budget.chargeForValue(value as GoValue)
    }
    const result = this.applyGoFunction(name, goFunction, values)
    if (typeof result === 'string') budget.chargeForString(result.length)
    else if (isGoList(result)) budget.chargeSteps(result.length)
    return result
  }

  protected applyGoFunction(_name: string, goFunction: GoFunction, values: readonly unknown[]): GoValue {
    return goFunction.call(values, this.environment)
  }

  private evaluateArguments(dot: GoValue, goFunction: GoFunction, callArguments: CallArguments): unknown[] {
    const { expressions, pipedArgument } = callArguments
    const values: unknown[] = []
    for (const [index, expression] of expressions.entries()) {
      values.push(this.evaluateArgument(dot, expression, getParameterType(goFunction, index)))
    }
    if (pipedArgument)
      values.push(
        this.convertToParameterType(pipedArgument.value, getParameterType(goFunction, expressions.length)),
      )
    return values
  }

  /** A number literal has no type of its own, so a whole one fits an `int` parameter. */
  private evaluateArgument(dot: GoValue, expression: Expression, type: ParameterType): unknown {
    if (expression.type === 'number' && type === 'int') {
      if (expression.int === null) throw createGoError('expected integer')
      return Number(expression.int)
    }
    const canBeNil = type === 'any' || type === 'map'
    if (expression.type === 'nil' && !canBeNil) throw createGoError(`cannot assign nil to ${type}`)
    return this.convertToParameterType(this.evaluateExpression(dot, expression), type)
  }

  /** Throws Go's error if the value does not fit the parameter. */
  protected convertToParameterType(value: GoValue, type: ParameterType): unknown {
    return convertArgument(value, type)
  }

  /**
   * `or` stops at the first true value, and `and` at the first false one. Later arguments are not evaluated.
   */
  private evaluateAndOr(dot: GoValue, name: 'and' | 'or', callArguments: CallArguments): GoValue {
    if (countArguments(callArguments) === 0) {
      throw createGoError(`wrong number of args for ${name}: want at least 1 got 0`)
    }
    let value: GoValue
    for (const expression of callArguments.expressions) {
      value = this.evaluateArgument(dot, expression, 'any') as GoValue
      const isTrue = isGoValueNonEmpty(value)
      const isDecided = name === 'or' ? isTrue : !isTrue
      if (isDecided) return value
    }
    return callArguments.pipedArgument ? callArguments.pipedArgument.value : value
  }
}
