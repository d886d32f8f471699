import { t } from '../../../i18n/index.ts'
import { HelmError } from '../../text/go/helm-error.ts'
import { parseGoTemplate } from '../../text/go/template/parser.ts'

// The control plane runs the `manifestsTemplate` for the virtual cluster as a plain Go template, without the
// functions of Helm. This file checks that it can be parsed.

const goFunction =
  /^(?:and|or|not|len|index|slice|print|printf|println|eq|ne|lt|le|gt|ge|call|html|js|urlquery)$/
/** Only these are named in messages: any other word may be part of a secret. */
const helmFunction =
  /^function "(quote|squote|default|include|tpl|required|toYaml|toJson|n?indent|b64enc|b64dec|upper|lower|replace|trunc|trim)"/
/** The parser searches all declared variables for each use, so texts with more are too slow to check. */
const maxVariables = 1000

/**
 * Returns why the control plane cannot parse the template, or null if it can. Source: pkg/k8s/k8s.go@v0.36.1.
 */
export function findManifestsTemplateFault(text: string): string | null {
  if (text.split(':=').length > maxVariables) return null
  try {
    // Other tools replace `${VAR}` and `${{ … }}` before the control plane sees them.
    const withoutPlaceholders = text.replace(/\$\{\{[^{}]*\}\}|\$\{\w[^{}]*\}/g, '0')
    parseGoTemplate(withoutPlaceholders, (name) => goFunction.test(name))
    return null
  } catch (error) {
    if (!(error instanceof HelmError)) throw error
    const name = helmFunction.exec(error.message)?.[1]
    if (name) return t`This is not a Helm template: the function ${name} does not exist here.`
    if (error.message.startsWith('function '))
      return t`The template calls a function that Go does not have. Braces for other programs belong in manifests.`
    return error.message.startsWith('undefined variable')
      ? t`The template uses an undeclared variable. Braces for other programs belong in manifests.`
      : t`The text is not a valid Go template. Braces for other programs belong in manifests.`
  }
}
