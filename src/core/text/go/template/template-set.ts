import { TemplateError } from '../template-error.ts'
import { Evaluator, type Environment, type MissingKey } from './evaluate.ts'
import type { WorkBudget, Functions } from './function.ts'
import { functions } from './functions/index.ts'
import { type Program, type Statement, isBlankTemplate, parse } from './parser.ts'
import { goError, unsupported, type GoFunction, type GoValue } from './value.ts'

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

const parseText = (text: string, more?: Functions): Program =>
  parse(text, (name) => functions.has(name) || (more !== undefined && Object.hasOwn(more, name)))

/** Parses files into one set; of two templates with the same name, the later one wins, unless it is blank. */
export function parseFiles(files: readonly SourceFile[]): TemplateSet {
  const set = new Map<string, Template>()
  for (const file of files) {
    const { body, defined } = located(file, null, () => parseText(file.text))
    for (const [name, own] of [...defined, [file.name, body] as const]) add(set, name, { body: own, file })
  }
  return set
}

function add(set: Map<string, Template>, name: string, template: Template): void {
  if (!isBlankTemplate(template.body) || !set.has(name)) set.set(name, template)
}

/** Errors that already contain their location. */
const placed = new WeakSet<TemplateError>()

/** Adds the file and line to an error; messages from the chart's `fail` stay unchanged. */
function located<T>(file: SourceFile | null, at: (() => number) | null, run: () => T): T {
  try {
    return run()
  } catch (error) {
    if (!file || !(error instanceof TemplateError) || error.kind === 'fail' || placed.has(error)) throw error
    const line = at ? `:${file.text.slice(0, at()).split('\n').length}` : ''
    const withLocation = new TemplateError(error.kind, `${file.name}${line}: ${error.message}`)
    placed.add(withLocation)
    throw withLocation
  }
}

/** Maximum nesting of templates; Helm rejects a template that includes itself 1000 times. */
const deepest = 400

/** Optional input of a run besides its templates. */
export interface RunContext {
  /** The current time for templates, in milliseconds since 1970; without it, date functions fail. */
  readonly now?: number | undefined
  /** Functions besides those of Helm. */
  readonly functions?: Functions
  /** Helm uses `zero`, which applies if none is set. */
  readonly missingKey?: MissingKey
  /** Creates the evaluator of a template, in place of the usual one. `file` is null for a template in the values. */
  evaluator?(environment: Environment, data: GoValue, file: SourceFile | null): Evaluator
  /** Output of named templates that are not available as text; undefined if there is none of that name. */
  named?(name: string, data: GoValue): string | undefined
}

/** State shared by all executions of one run. */
interface Shared {
  readonly budget: WorkBudget
  readonly context: RunContext
  readonly texts: Map<string, Program>
  depth: number
}

/** One run of templates, which implements `include` and `tpl`. */
export class Run implements Environment {
  at = 0
  private readonly templates: TemplateSet
  private readonly shared: Shared

  private constructor(templates: TemplateSet, shared: Shared) {
    this.templates = templates
    this.shared = shared
  }

  static start(templates: TemplateSet, budget: WorkBudget, context: RunContext): Run {
    return new Run(templates, { budget, context, texts: new Map(), depth: 0 })
  }

  get budget(): WorkBudget {
    return this.shared.budget
  }

  get now(): number {
    const { now } = this.shared.context
    if (now === undefined) throw unsupported('use of the time')
    return now
  }

  get missingKey(): MissingKey {
    return this.shared.context.missingKey ?? 'zero'
  }

  functionNamed(name: string): GoFunction | undefined {
    return functions.get(name) ?? this.shared.context.functions?.[name]
  }

  include(name: string, data: GoValue): string {
    const template = this.templates.get(name)
    if (template) return this.execute(template, data)
    const text = this.shared.context.named?.(name, data)
    if (text === undefined) throw goError(`no template "${name}" associated with template "gotpl"`)
    return text
  }

  /** Helm's `tpl`: the string can use all templates; its own definitions are not visible to others. */
  render(text: string, data: GoValue): string {
    return withoutNothing(this.renderPlain(text, data))
  }

  /** Go's own output of a string as a template, with `<no value>` for missing values. */
  renderPlain(text: string, data: GoValue): string {
    if (!text.includes('{{')) return text
    const { body, defined } = this.parsed(text)
    const run = defined.size === 0 ? this : this.with(defined)
    return run.execute({ body, file: null }, data)
  }

  private with(defined: Program['defined']): Run {
    const templates = new Map(this.templates)
    for (const [name, body] of defined) add(templates, name, { body, file: null })
    return new Run(templates, this.shared)
  }

  private parsed(text: string): Program {
    const { texts } = this.shared
    let program = texts.get(text)
    if (!program) {
      this.budget.text(text.length)
      texts.set(text, (program = parseText(text, this.shared.context.functions)))
    }
    return program
  }

  private execute({ body, file }: Template, data: GoValue): string {
    if (++this.shared.depth > deepest) throw unsupported('nesting of templates this deep')
    const { at } = this
    const { context } = this.shared
    const run = (): string => (context.evaluator?.(this, data, file) ?? new Evaluator(this, data)).run(body)
    const out = located(file, () => this.at, run)
    this.at = at
    this.shared.depth--
    return out
  }
}

/** Helm removes Go's output for missing values. */
export const withoutNothing = (text: string): string => text.replaceAll('<no value>', '')
