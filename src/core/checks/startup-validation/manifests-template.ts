import { t } from '../../../i18n/index.ts'
import { HelmError } from '../../text/go/helm-error.ts'
import { parseGoTemplate } from '../../text/go/template/parser.ts'
import { countSubstring } from './grammars.ts'

// The control plane runs the `manifestsTemplate` for the virtual cluster as a plain Go template, without the
// functions of Helm. This file checks that it can be parsed.

/** Matches the name of a function that is built into Go templates. */
const builtInFunctionNamePattern =
  /^(?:and|or|not|len|index|slice|print|printf|println|eq|ne|lt|le|gt|ge|call|html|js|urlquery)$/

/**
 * Matches a parser error about a well-known Helm function, such as `function "quote" not defined`. Only these
 * functions are named in our messages, because any other word may be part of a secret.
 */
const helmFunctionErrorPattern =
  /^function "(?<name>quote|squote|default|include|tpl|required|toYaml|toJson|n?indent|b64enc|b64dec|upper|lower|replace|trunc|trim)"/

/** Matches `${VAR}` and `${{ … }}`, which other tools replace before the control plane sees them. */
const placeholderPattern = /\$\{\{[^{}]*\}\}|\$\{\w[^{}]*\}/g

/** A number is valid both in plain text and inside `{{ }}`. */
const placeholderSubstitute = '0'

/**
 * The parser searches all declared variables for each use, so a template with this many is too slow to check.
 */
const variableCountLimit = 1000

/**
 * Returns why the control plane cannot parse the template. Returns null if it can, or if the template has too
 * many variables to check. Source: pkg/k8s/k8s.go@v0.36.1.
 */
export function findManifestsTemplateParseError(template: string): string | null {
  const declaredVariableCount = countSubstring(template, ':=')
  if (declaredVariableCount >= variableCountLimit) return null
  try {
    const templateWithoutPlaceholders = template.replace(placeholderPattern, placeholderSubstitute)
    const isFunctionDefined = (name: string): boolean => builtInFunctionNamePattern.test(name)
    parseGoTemplate(templateWithoutPlaceholders, isFunctionDefined)
    return null
  } catch (error) {
    if (!(error instanceof HelmError)) throw error
    return explainParserError(error.message)
  }
}

function explainParserError(parserMessage: string): string {
  const helmFunctionName = helmFunctionErrorPattern.exec(parserMessage)?.groups?.['name']
  if (helmFunctionName)
    return t`This is not a Helm template: the function ${helmFunctionName} does not exist here.`
  if (parserMessage.startsWith('function ')) {
    return t`The template calls a function that Go does not have. Braces for other programs belong in manifests.`
  }
  if (parserMessage.startsWith('undefined variable')) {
    return t`The template uses an undeclared variable. Braces for other programs belong in manifests.`
  }
  return t`The text is not a valid Go template. Braces for other programs belong in manifests.`
}
