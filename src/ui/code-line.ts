// Splits a line of YAML or Terraform into the parts that get syntax colours where there is no editor.

interface CodeLineParts {
  /** The leading white space, including the dashes of YAML lists. */
  readonly indent: string
  readonly key: string | undefined
  readonly rest: string
  readonly isComment: boolean
}

const indentPattern = /(?:\s|- )*/
/** Matches a name in double quotes, in single quotes, or without quotes. */
const keyNamePattern = /"[^"]*"|'[^']*'|[\w./-]+/
/** Matches the colon that ends a YAML key, as in `size: 5Gi`. */
const yamlKeyEndPattern = /:(?=\s|$)/
/** Matches the position where a Terraform key ends, as in `size = 5`. */
const terraformKeyEndPattern = /(?= += )/

const keySource = `(?:${keyNamePattern.source})(?:${yamlKeyEndPattern.source}|${terraformKeyEndPattern.source})`
const linePattern = new RegExp(`^(?<indent>${indentPattern.source})(?<key>${keySource})?(?<rest>.*)$`, 's')

/** Splits a line: `- size: 5Gi` has the indent "- ", the key "size:" and the rest " 5Gi". */
export function splitCodeLine(text: string): CodeLineParts {
  const { indent = '', key, rest = '' } = linePattern.exec(text)?.groups ?? {}
  return { indent, key, rest, isComment: key === undefined && rest.startsWith('#') }
}
