import { HelmError } from '../helm-error.ts'
import { Evaluator, type Environment, type MissingKey } from './evaluate.ts'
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
  /** Null for a template in the values. */
  readonly file: SourceFile | null
}

export interface SourceFile {
  readonly name: string
  readonly text: string
}

/** Templates by name: those that a file defines, and the file itself under its own name. */
export type TemplateSet = ReadonlyMap<string, Template>

const parseText = (text: string, extraFunctions?: GoFunctionTable): TemplateProgram =>
  parseGoTemplate(
    text,
    (name) =>
      templateFunctions.has(name) || (extraFunctions !== undefined && Object.hasOwn(extraFunctions, name)),
  )

/** Parses files into one set; of two templates with the same name, the later one wins, unless it is blank. */
export function parseTemplateFiles(files: readonly SourceFile[]): TemplateSet {
  const templates = new Map<string, Template>()
  for (const file of files) {
    const { body, definedTemplates } = runWithErrorLocation(file, null, () => parseText(file.text))
    for (const [name, templateBody] of [...definedTemplates, [file.name, body] as const])
      addTemplate(templates, name, { body: templateBody, file })
  }
  return templates
}

function addTemplate(templates: Map<string, Template>, name: string, template: Template): void {
  if (!isBlankTemplate(template.body) || !templates.has(name)) templates.set(name, template)
}

/** Errors that already contain their location. */
const locatedErrors = new WeakSet<HelmError>()

/**
 * Adds the file and line to an error; messages from the chart's `fail` stay unchanged. Without `getOffset`,
 * only the file is added.
 */
function runWithErrorLocation<T>(file: SourceFile | null, getOffset: (() => number) | null, run: () => T): T {
  try {
    return run()
  } catch (error) {
    if (!file || !(error instanceof HelmError) || error.kind === 'fail' || locatedErrors.has(error))
      throw error
    const line = getOffset ? `:${file.text.slice(0, getOffset()).split('\n').length}` : ''
    const withLocation = new HelmError(error.kind, `${file.name}${line}: ${error.message}`)
    locatedErrors.add(withLocation)
    throw withLocation
  }
}

/** Maximum nesting of templates; Helm rejects a template that includes itself 1000 times. */
const maxIncludeDepth = 400

/** Optional input of a run besides its templates. */
export interface RunContext {
  /** The current time for templates, in milliseconds since 1970; without it, date functions fail. */
  readonly now?: number | undefined
  /** Functions besides those of Helm. */
  readonly functions?: GoFunctionTable
  /** Helm uses `zero`, which applies if none is set. */
  readonly missingKey?: MissingKey
  /**
   * Creates the evaluator of a template, in place of the usual one. `file` is null for a template in the
   * values.
   */
  evaluator?(environment: Environment, data: GoValue, file: SourceFile | null): Evaluator
  /** Output of named templates that are not available as text; undefined if there is none of that name. */
  named?(name: string, data: GoValue): string | undefined
}

/** State shared by all executions of one run. */
interface SharedState {
  readonly budget: WorkBudget
  readonly context: RunContext
  /** Caches the parsed form of each string that `tpl` has rendered. */
  readonly texts: Map<string, TemplateProgram>
  depth: number
}

/** One run of templates, which implements `include` and `tpl`. */
export class TemplateRun implements Environment {
  /** The offset of the current statement, for messages. */
  at = 0
  private readonly templates: TemplateSet
  private readonly shared: SharedState

  private constructor(templates: TemplateSet, shared: SharedState) {
    this.templates = templates
    this.shared = shared
  }

  static start(templates: TemplateSet, budget: WorkBudget, context: RunContext): TemplateRun {
    return new TemplateRun(templates, { budget, context, texts: new Map(), depth: 0 })
  }

  get budget(): WorkBudget {
    return this.shared.budget
  }

  get nowMs(): number {
    const { now } = this.shared.context
    if (now === undefined) throw createUnsupportedError('use of the time')
    return now
  }

  get missingKey(): MissingKey {
    return this.shared.context.missingKey ?? 'zero'
  }

  functionNamed(name: string): GoFunction | undefined {
    return templateFunctions.get(name) ?? this.shared.context.functions?.[name]
  }

  include(name: string, data: GoValue): string {
    const template = this.templates.get(name)
    if (template) return this.execute(template, data)
    const text = this.shared.context.named?.(name, data)
    if (text === undefined) throw createGoError(`no template "${name}" associated with template "gotpl"`)
    return text
  }

  /** Helm's `tpl`: the string can use all templates; its own definitions are not visible to others. */
  renderString(text: string, data: GoValue): string {
    return removeNoValueMarkers(this.renderPlain(text, data))
  }

  /** Go's own output of a string as a template, with `<no value>` for missing values. */
  renderPlain(text: string, data: GoValue): string {
    if (!text.includes('{{')) return text
    const { body, definedTemplates } = this.parseCached(text)
    const run = definedTemplates.size === 0 ? this : this.extendTemplates(definedTemplates)
    return run.execute({ body, file: null }, data)
  }

  private extendTemplates(defined: TemplateProgram['definedTemplates']): TemplateRun {
    const templates = new Map(this.templates)
    for (const [name, body] of defined) addTemplate(templates, name, { body, file: null })
    return new TemplateRun(templates, this.shared)
  }

  private parseCached(text: string): TemplateProgram {
    const { texts } = this.shared
    let program = texts.get(text)
    if (!program) {
      this.budget.chargeForString(text.length)
      program = parseText(text, this.shared.context.functions)
      texts.set(text, program)
    }
    return program
  }

  private execute({ body, file }: Template, data: GoValue): string {
    this.shared.depth++
    if (this.shared.depth > maxIncludeDepth) throw createUnsupportedError('nesting of templates this deep')
    const callerOffset = this.at
    const { context } = this.shared
    const run = (): string => (context.evaluator?.(this, data, file) ?? new Evaluator(this, data)).run(body)
    const output = runWithErrorLocation(file, () => this.at, run)
    this.at = callerOffset
    this.shared.depth--
    return output
  }
}

/** Removes `<no value>`, which Go prints for a missing value. Helm does the same. */
export const removeNoValueMarkers = (text: string): string => text.replaceAll('<no value>', '')
