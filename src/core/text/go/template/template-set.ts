import { HelmError, isBeyondOurEngine, lookupFeature } from '../helm-error.ts'
import { Evaluator, type EvaluatorEnvironment } from './evaluate.ts'
import type { MissingKeyMode } from './fields-and-arguments.ts'
import type { GoFunctionTable } from './function.ts'
import { templateFunctions } from './functions/index.ts'
import { isBlankTemplate, parseGoTemplate } from './parser.ts'
import { createGoError, createUnsupportedError, type GoFunction, type GoValue } from './value.ts'
import { WorkBudget } from './work-budget.ts'
import type { Statement, TemplateProgram } from './syntax-tree.ts'

// Parses the template files of a chart into a set of named templates, and runs them. This is the entry point
// of our Go template engine.

/** A named template and its file. */
interface Template {
  readonly body: readonly Statement[]
  /** This is null for a template that comes from a string in the values, not from a file. */
  readonly file: SourceFile | null
}

export interface SourceFile {
  readonly name: string
  readonly text: string
}

/** Templates by name: those that a file defines, and the file itself under its own name. */
export type TemplateSet = ReadonlyMap<string, Template>

function parseText(templateText: string, extraFunctions: GoFunctionTable = {}): TemplateProgram {
  const isKnownFunction = (name: string): boolean =>
    templateFunctions.has(name) || Object.hasOwn(extraFunctions, name)
  return parseGoTemplate(templateText, isKnownFunction)
}

/** Parses files into one set; of two templates with the same name, the later one wins, unless it is blank. */
export function parseTemplateFiles(files: readonly SourceFile[]): TemplateSet {
  const templates = new Map<string, Template>()
  for (const file of files) {
    const { body, definedTemplates } = parseFile(file)
    for (const [name, definedBody] of definedTemplates)
      addTemplate(templates, name, { body: definedBody, file })
    addTemplate(templates, file.name, { body, file })
  }
  return templates
}

function parseFile(file: SourceFile): TemplateProgram {
  try {
    return parseText(file.text)
  } catch (error) {
    throw needsLocation(error) ? addLocation(error, file.name) : error
  }
}

function addTemplate(templates: Map<string, Template>, name: string, template: Template): void {
  const isBlankRedefinition = isBlankTemplate(template.body) && templates.has(name)
  if (!isBlankRedefinition) templates.set(name, template)
}

/** The errors that `addLocation` has created. */
const locatedErrors = new WeakSet<HelmError>()

/**
 * Checks whether a file name or line should be added to an error. An error that passes through several
 * includes gets only the first, innermost location. A message from the chart's `fail` gets none.
 */
function needsLocation(error: unknown): error is HelmError {
  return error instanceof HelmError && error.kind !== 'fail' && !locatedErrors.has(error)
}

function addLocation(error: HelmError, location: string): HelmError {
  const locatedError = new HelmError(error.kind, `${location}: ${error.message}`)
  locatedErrors.add(locatedError)
  return locatedError
}

function formatFileAndLine(file: SourceFile, offset: number): string {
  const lineNumber = file.text.slice(0, offset).split('\n').length
  return `${file.name}:${lineNumber}`
}

/**
 * Deeper nesting is reported as unsupported, because each level takes room on JavaScript's stack. Helm itself
 * only rejects a template that includes itself 1000 times.
 */
const maxIncludeDepth = 400

/** Optional input of a run besides its templates. */
export interface RunContext {
  /** The current time for templates, in milliseconds since 1970; without it, date functions fail. */
  readonly now?: number | undefined
  /** Functions besides those of Helm. */
  readonly functions?: GoFunctionTable
  /** What a missing map key yields. The default is Helm's mode `zero`, in which it yields nil. */
  readonly missingKey?: MissingKeyMode
  /**
   * Creates the evaluator of a template, in place of the usual one. `file` is null for a template in the
   * values.
   */
  createEvaluator?(environment: EvaluatorEnvironment, data: GoValue, file: SourceFile | null): Evaluator
  /**
   * Supplies the output for an `include` of a template that is not in the set. Returns undefined if it does
   * not know the name either.
   */
  renderUnknownTemplate?(name: string, data: GoValue): string | undefined
}

/** What a `TemplateRun` shares with the copies that `copyWithTemplates` makes of it. */
interface SharedState {
  readonly budget: WorkBudget
  readonly context: RunContext
  /** Caches the parsed form of each string that `tpl` has rendered. */
  readonly programsByText: Map<string, TemplateProgram>
  includeDepth: number
  lookupCount: number
}

/**
 * Renders the templates of a set, and implements Helm's `include` and `tpl`. The statements of each template
 * are run by an `Evaluator`, which calls back into this class for nested templates.
 */
export class TemplateRun implements EvaluatorEnvironment {
  /**
   * The offset of the current statement in its file, for error messages. The evaluator sets it for each
   * statement.
   */
  statementOffset = 0
  private readonly templates: TemplateSet
  private readonly shared: SharedState

  private constructor(templates: TemplateSet, shared: SharedState) {
    this.templates = templates
    this.shared = shared
  }

  static start(templates: TemplateSet, budget: WorkBudget, context: RunContext): TemplateRun {
    return new TemplateRun(templates, {
      budget,
      context,
      programsByText: new Map(),
      includeDepth: 0,
      lookupCount: 0,
    })
  }

  /** Starts a run that only renders strings, and has no template files. */
  static startWithoutTemplates(budget: WorkBudget, context: RunContext): TemplateRun {
    return TemplateRun.start(new Map(), budget, context)
  }

  get budget(): WorkBudget {
    return this.shared.budget
  }

  get nowMs(): number {
    const { now } = this.shared.context
    if (now === undefined) throw createUnsupportedError('use of the time')
    return now
  }

  get missingKey(): MissingKeyMode {
    return this.shared.context.missingKey ?? 'zero'
  }

  findFunction(name: string): GoFunction | undefined {
    return templateFunctions.get(name) ?? this.shared.context.functions?.[name]
  }

  include(name: string, data: GoValue): string {
    const template = this.templates.get(name)
    if (template) return this.execute(template, data)
    const text = this.shared.context.renderUnknownTemplate?.(name, data)
    if (text === undefined) throw createGoError(`no template "${name}" associated with template "gotpl"`)
    return text
  }

  noteLookup(): void {
    this.shared.lookupCount++
  }

  /** Implements Helm's `tpl`. The text can include every template of the set. */
  renderString(text: string, data: GoValue): string {
    const earlierLookupCount = this.shared.lookupCount
    try {
      return removeMissingValuePlaceholders(this.renderKeepingPlaceholders(text, data))
    } catch (error) {
      // With the object that `helm install` finds, the template may well work.
      const followsLookup = error instanceof HelmError && this.shared.lookupCount > earlierLookupCount
      throw followsLookup && !isBeyondOurEngine(error) ? createUnsupportedError(lookupFeature) : error
    }
  }

  /** Renders a string as Go itself does, with the placeholder `<no value>` for each missing value. */
  renderKeepingPlaceholders(text: string, data: GoValue): string {
    if (!text.includes('{{')) return text
    const { body, definedTemplates } = this.parseCached(text)
    // A template that the text defines must be visible only to that text, so it is added to a copy of this
    // run.
    const run = definedTemplates.size === 0 ? this : this.copyWithTemplates(definedTemplates)
    return run.execute({ body, file: null }, data)
  }

  private copyWithTemplates(definedTemplates: TemplateProgram['definedTemplates']): TemplateRun {
    const templates = new Map(this.templates)
    for (const [name, body] of definedTemplates) addTemplate(templates, name, { body, file: null })
    return new TemplateRun(templates, this.shared)
  }

  private parseCached(text: string): TemplateProgram {
    const { programsByText, context } = this.shared
    const cachedProgram = programsByText.get(text)
    if (cachedProgram) return cachedProgram
    this.budget.chargeForString(text.length)
    const program = parseText(text, context.functions)
    programsByText.set(text, program)
    return program
  }

  /**
   * Returns the output of a template. Afterwards, `statementOffset` points to the calling statement again.
   */
  private execute(template: Template, data: GoValue): string {
    this.shared.includeDepth++
    if (this.shared.includeDepth > maxIncludeDepth)
      throw createUnsupportedError('nesting of templates this deep')
    const callerOffset = this.statementOffset
    const output = this.evaluateWithErrorLocation(template, data)
    this.statementOffset = callerOffset
    this.shared.includeDepth--
    return output
  }

  private evaluateWithErrorLocation({ body, file }: Template, data: GoValue): string {
    try {
      const evaluator = this.shared.context.createEvaluator?.(this, data, file) ?? new Evaluator(this, data)
      return evaluator.run(body)
    } catch (error) {
      if (file && needsLocation(error))
        throw addLocation(error, formatFileAndLine(file, this.statementOffset))
      throw error
    }
  }
}

/** Removes `<no value>`, which Go prints for a missing value. Helm does the same. */
export const removeMissingValuePlaceholders = (text: string): string => text.replaceAll('<no value>', '')
