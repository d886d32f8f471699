import { tokenizeTemplate, type Token, type TokenKind } from './lexer.ts'
import { parseCharacterLiteral, parseNumberLiteral } from './number-literals.ts'
import type {
  BranchStatement,
  Expression,
  Pipeline,
  PipelineCommand,
  Statement,
  TemplateProgram,
} from './syntax-tree.ts'
import { createGoError } from './value.ts'

// Parses a Go template into a syntax tree, with the same errors as Go's text/template. An "action" is the
// part between `{{` and `}}`.

const commandEndTokenKinds: readonly TokenKind[] = ['actionEnd', 'closingParenthesis', 'pipe']

/** The types of expressions that cannot follow a `|`. */
const nonExecutableTypes: readonly Expression['type'][] = ['bool', 'dot', 'nil', 'number', 'string']

/** Deeper nesting of bodies and parentheses is rejected. */
const maxDepth = 200

interface StatementList {
  readonly body: Statement[]
  /** The keyword after the statements, or null if they reach the end of the template. */
  readonly closingKeyword: 'end' | 'else' | null
}

/**
 * Parses a Go template.
 * @param isFunction whether a function with that name exists
 * @throws TemplateError if Go rejects the template
 */
export const parseGoTemplate = (source: string, isFunction: (name: string) => boolean): TemplateProgram =>
  new Parser(tokenizeTemplate(source), isFunction).parseProgram()

/** Checks whether a template contains only white space: such a definition never replaces another. */
export const isBlankTemplate = (body: readonly Statement[]): boolean =>
  body.every((statement) => statement.type === 'text' && statement.text.trim() === '')

class Parser {
  private readonly tokens: readonly Token[]
  private readonly isFunction: (name: string) => boolean
  private tokenIndex = 0
  private depth = 0
  private loopDepth = 0
  /** The offset in the template of the action that is being parsed. */
  private actionOffset = 0
  /** `$` always exists, and holds the data that the template was called with. */
  private variablesInScope = ['$']
  private readonly definitions = new Map<string, readonly Statement[]>()

  constructor(tokens: readonly Token[], isFunction: (name: string) => boolean) {
    this.tokens = tokens
    this.isFunction = isFunction
  }

  parseProgram(): TemplateProgram {
    const { body, closingKeyword } = this.parseStatements()
    if (closingKeyword !== null) throw createGoError(`unexpected {{${closingKeyword}}}`)
    return { body, definedTemplates: this.definitions }
  }

  private peek(): Token {
    return this.tokens[this.tokenIndex] ?? { kind: 'endOfTemplate', text: '' }
  }

  private take(): Token {
    const token = this.peek()
    this.tokenIndex++
    return token
  }

  private takeAfterSpace(): Token {
    this.skipSpace()
    return this.take()
  }

  /** Skips spaces, and the next token if it is of this kind. Returns whether it was. */
  private skipOptional(kind: TokenKind): boolean {
    this.skipSpace()
    if (this.peek().kind !== kind) return false
    this.take()
    return true
  }

  private skipSpace(): void {
    while (this.peek().kind === 'space') this.tokenIndex++
  }

  private expect(kind: TokenKind): Token {
    const token = this.takeAfterSpace()
    if (token.kind !== kind) throw createUnexpectedTokenError(token)
    return token
  }

  private enterLevel(): void {
    this.depth++
    if (this.depth > maxDepth) throw createGoError('the template is nested too deeply')
  }

  private leaveLevel(): void {
    this.depth--
  }

  /** Parses statements up to the end of the template, or up to and including the keyword `end` or `else`. */
  private parseStatements(): StatementList {
    this.enterLevel()
    const body: Statement[] = []
    for (let token = this.take(); token.kind !== 'endOfTemplate'; token = this.take()) {
      if (token.kind === 'text') {
        body.push({ type: 'text', text: token.text, offset: token.offset ?? 0 })
        continue
      }
      // Any other token is the `{{` of an action.
      this.actionOffset = token.offset ?? 0
      this.skipSpace()
      const keyword = this.peek().kind === 'keyword' ? this.take().text : null
      if (keyword === 'end' || keyword === 'else') {
        this.leaveLevel()
        return { body, closingKeyword: keyword }
      }
      if (keyword === 'define') this.parseDefine()
      else body.push(this.parseAction(keyword))
    }
    this.leaveLevel()
    return { body, closingKeyword: null }
  }

  /** Parses the rest of an action after its keyword, which is null for a plain pipeline. */
  private parseAction(keyword: string | null): Statement {
    switch (keyword) {
      case null:
        return { type: 'action', offset: this.actionOffset, pipeline: this.parsePipeline('actionEnd') }
      case 'if':
      case 'with':
      case 'range':
        return this.parseBranch(keyword)
      case 'break':
      case 'continue':
        if (this.loopDepth === 0) throw createGoError(`{{${keyword}}} outside {{range}}`)
        this.expect('actionEnd')
        return { type: keyword }
      case 'template':
        return this.parseTemplateCall()
      default:
        // The only remaining keyword is `block`.
        return this.parseBlock()
    }
  }

  private parseBranch(type: BranchStatement['type']): BranchStatement {
    const { actionOffset } = this
    const isRange = type === 'range'
    const outerVariableCount = this.variablesInScope.length
    const pipeline = this.parsePipeline('actionEnd', isRange)
    if (isRange) this.loopDepth++
    const { body, closingKeyword } = this.parseStatements()
    if (isRange) this.loopDepth--
    if (closingKeyword === null) throw createGoError(`unclosed {{${type}}}`)
    let elseBody: readonly Statement[] = []
    if (closingKeyword === 'else') elseBody = this.parseElse(type)
    else this.expect('actionEnd')
    // Forget the variables that the branch declared.
    this.variablesInScope.splice(outerVariableCount)
    return { type, offset: actionOffset, pipeline, body, elseBody }
  }

  /** Parses everything after the keyword `else`, including the final `{{ end }}`. */
  private parseElse(type: BranchStatement['type']): readonly Statement[] {
    this.skipSpace()
    const nextToken = this.peek()
    const isElseIfOrElseWith = type !== 'range' && nextToken.kind === 'keyword' && nextToken.text === type
    if (isElseIfOrElseWith) {
      this.take()
      this.enterLevel()
      const nestedBranch = this.parseBranch(type)
      this.leaveLevel()
      return [nestedBranch]
    }
    this.expect('actionEnd')
    const { body, closingKeyword } = this.parseStatements()
    if (closingKeyword !== 'end') throw createGoError(`expected {{end}} of {{${type}}}`)
    this.expect('actionEnd')
    return body
  }

  private parseDefine(): void {
    // The statements of the template itself have depth 1.
    const isAtTopLevel = this.depth <= 1
    if (!isAtTopLevel) throw createGoError('unexpected {{define}}')
    const name = this.expect('string').text
    this.expect('actionEnd')
    this.addDefinition(name, this.parseDefinitionBody(name))
  }

  private addDefinition(name: string, body: readonly Statement[]): void {
    const existingBody = this.definitions.get(name)
    if (existingBody && !isBlankTemplate(existingBody)) {
      if (isBlankTemplate(body)) return
      throw createGoError(`multiple definition of template "${name}"`)
    }
    this.definitions.set(name, body)
  }

  /** Parses the body of a separate template, which cannot access outer variables. */
  private parseDefinitionBody(name: string): readonly Statement[] {
    const outerVariables = this.variablesInScope
    const outerLoopDepth = this.loopDepth
    this.variablesInScope = ['$']
    this.loopDepth = 0
    const { body, closingKeyword } = this.parseStatements()
    if (closingKeyword !== 'end') throw createGoError(`unclosed definition of ${name}`)
    this.expect('actionEnd')
    this.variablesInScope = outerVariables
    this.loopDepth = outerLoopDepth
    return body
  }

  private parseTemplateCall(): Statement {
    const { actionOffset } = this
    const name = this.expect('string').text
    const pipeline = this.skipOptional('actionEnd') ? null : this.parsePipeline('actionEnd')
    return { type: 'template', offset: actionOffset, name, pipeline }
  }

  /** Parses `{{ block "name" pipeline }}…{{ end }}`, which defines a template and calls it. */
  private parseBlock(): Statement {
    const { actionOffset } = this
    const name = this.expect('string').text
    const pipeline = this.parsePipeline('actionEnd')
    this.addDefinition(name, this.parseDefinitionBody(name))
    return { type: 'template', offset: actionOffset, name, pipeline }
  }

  private parsePipeline(closingToken: TokenKind, isRange = false): Pipeline {
    this.enterLevel()
    const assignment = this.parseAssignment(isRange)
    const commands: PipelineCommand[] = []
    let isCommandExpected = true
    while (!this.skipOptional(closingToken)) {
      if (!isCommandExpected) throw createUnexpectedTokenError(this.peek())
      const command = this.parseCommand()
      const followsPipe = commands.length > 0
      if (followsPipe && nonExecutableTypes.includes(command[0].type))
        throw createGoError('non executable command in pipeline')
      commands.push(command)
      isCommandExpected = this.skipOptional('pipe')
    }
    if (isCommandExpected) throw createGoError('missing value for command')
    this.leaveLevel()
    return { variableNames: assignment.variableNames, isReassignment: assignment.isReassignment, commands }
  }

  /**
   * Parses the variables before a pipeline: `$x :=`, `$x =` or, in a range, `$i, $x :=`. If there is no
   * assignment, it goes back to the token at which it started.
   */
  private parseAssignment(isRange: boolean): Pick<Pipeline, 'variableNames' | 'isReassignment'> {
    const startIndex = this.tokenIndex
    const names: string[] = []
    for (let token = this.takeAfterSpace(); token.kind === 'variable'; token = this.takeAfterSpace()) {
      names.push(token.text)
      const separator = this.takeAfterSpace()
      if (separator.kind === 'declare') {
        this.variablesInScope.push(...names)
        return { variableNames: names, isReassignment: false }
      }
      if (separator.kind === 'assign') {
        for (const name of names) this.requireVariable(name)
        return { variableNames: names, isReassignment: true }
      }
      if (separator.kind !== 'comma') break
      const allowsAnotherVariable = isRange && names.length === 1
      if (!allowsAnotherVariable) throw createGoError('too many declarations')
    }
    // No `:=` or `=` was found. A single variable is then an operand, but `$i, $x` is an error.
    if (names.length > 1) throw createGoError('range can only initialize variables')
    this.tokenIndex = startIndex
    return { variableNames: [], isReassignment: false }
  }

  private requireVariable(name: string): void {
    if (!this.variablesInScope.includes(name)) throw createGoError(`undefined variable "${name}"`)
  }

  private parseCommand(): PipelineCommand {
    const firstOperand = this.parseOperand()
    const args: Expression[] = []
    while (this.peek().kind === 'space') {
      this.skipSpace()
      if (commandEndTokenKinds.includes(this.peek().kind)) break
      args.push(this.parseOperand())
    }
    if (!commandEndTokenKinds.includes(this.peek().kind)) throw createUnexpectedTokenError(this.peek())
    return [firstOperand, ...args]
  }

  /** Parses a term with the fields that follow it, such as `$x.a.b`. */
  private parseOperand(): Expression {
    const term = this.parseTerm()
    const path: string[] = []
    while (this.peek().kind === 'field') path.push(this.take().text)
    if (path.length === 0) return term
    if (term.type === 'field' || term.type === 'variable') return { ...term, path: [...term.path, ...path] }
    if (term.type === 'function' || term.type === 'pipeline') return { type: 'chain', base: term, path }
    throw createGoError('unexpected . after term')
  }

  /** Parses a single token, or a pipeline in parentheses. */
  private parseTerm(): Expression {
    const token = this.take()
    const { kind, text } = token
    if (kind === 'dot' || kind === 'nil') return { type: kind }
    if (kind === 'bool') return { type: kind, value: text === 'true' }
    if (kind === 'string') return { type: kind, value: text }
    if (kind === 'number') return parseNumberLiteral(text)
    if (kind === 'char') return parseCharacterLiteral(text)
    if (kind === 'field') return { type: kind, path: [text] }
    if (kind === 'openingParenthesis')
      return { type: 'pipeline', pipeline: this.parsePipeline('closingParenthesis') }
    if (kind === 'variable') {
      this.requireVariable(text)
      return { type: kind, name: text, path: [] }
    }
    if (kind !== 'identifier') throw createUnexpectedTokenError(token)
    if (!this.isFunction(text)) throw createGoError(`function "${text}" not defined`)
    return { type: 'function', name: text }
  }
}

function createUnexpectedTokenError(token: Token): Error {
  const description = token.kind === 'endOfTemplate' ? 'end of template' : token.text || token.kind
  return createGoError(`unexpected ${description}`)
}
