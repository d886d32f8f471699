/** Values by their whole name, such as `github.ref`. */
export type Context = Record<string, string>

/** Evaluates the part of GitHub's expressions that our workflows use. @throws for anything else */
export function evaluate(expression: string, context: Context): string | boolean {
  const evaluateParts = (operator: string): (string | boolean)[] =>
    expression.split(operator).map((part) => evaluate(part.trim(), context))
  if (expression.includes('||')) return evaluateParts('||').reduce((a, b) => a || b)
  if (expression.includes('&&')) return evaluateParts('&&').reduce((a, b) => a && b)
  if (expression.includes('==')) return evaluateParts('==').reduce((a, b) => a === b)
  if (expression.includes('!=')) return evaluateParts('!=').reduce((a, b) => a !== b)
  if (/^'[^']*'$/.test(expression)) return expression.slice(1, -1)
  if (/^(?:steps|needs)\.[\w-]+\.outputs\.[\w-]+$/.test(expression)) return context[expression] ?? ''
  // Also for an unset variable, whose default may be the address of a real server.
  const value = context[expression]
  if (value === undefined) throw new Error(`The rehearsal cannot evaluate: ${expression}`)
  return value
}

export const interpolate = (text: string, context: Context): string =>
  text.replaceAll(/\$\{\{(.*?)\}\}/g, (_, expression: string) => String(evaluate(expression.trim(), context)))
