import { createGoError, type GoValue } from './value.ts'

// Holds the variables of a running Go template.

interface Variable {
  readonly name: string
  value: GoValue
}

/** A stack of the visible variables. A later declaration hides an earlier one of the same name. */
export class TemplateVariableScope {
  private readonly variables: Variable[]

  /** `$` always exists, and starts as the data that the template was called with. */
  constructor(templateData: GoValue) {
    this.variables = [{ name: '$', value: templateData }]
  }

  get variableCount(): number {
    return this.variables.length
  }

  /** Removes the variables that were declared since the scope had this many. */
  truncate(variableCount: number): void {
    this.variables.length = variableCount
  }

  declare(name: string, value: GoValue): void {
    this.variables.push({ name, value })
  }

  assign(name: string, value: GoValue): void {
    this.requireVariable(name).value = value
  }

  get(name: string): GoValue {
    return this.requireVariable(name).value
  }

  private requireVariable(name: string): Variable {
    const variable = this.variables.findLast((candidate) => candidate.name === name)
    if (!variable) throw createGoError(`undefined variable "${name}"`)
    return variable
  }
}
