import { t } from '../../i18n/index.ts'
import { isObject, type Json, type JsonObject, type Path } from '../../core/text/json.ts'
import { getYamlErrorReason } from '../../core/text/values/yaml.ts'
import type { ValuesOrFile } from '../found-release.ts'
import {
  createImportFailure,
  type ImportFailure,
  type ImportNote,
  createMissingValuesNote,
} from '../result.ts'
import { readTemplatedValues } from '../templates.ts'
import { fillTerraformVariables, type TerraformValuesByName } from './terraform-defaults.ts'
import type { Heredoc } from './hcl-scanner.ts'

// Reads the list `values` of a `helm_release` in Terraform. Our HCL parser has already turned `yamlencode(…)`
// into a map, and every expression that it cannot evaluate into a string, such as `${file("a.yaml")}`.

export interface ParsedTerraformFile {
  readonly text: string
  readonly lineCount: number
  /** Returns the line, from 1, of an offset in the text. */
  readonly getLineNumber: (offset: number) => number
  readonly getVariablesAndLocals: () => TerraformValuesByName
}

export interface TerraformValuesList {
  readonly ok: true
  /** The values or the file of each item, in the order in which Helm merges them. */
  readonly layers: readonly ValuesOrFile[]
  readonly notes: readonly ImportNote[]
  /**
   * The heredoc of the last item that is a YAML text. Findings point to lines of this heredoc. Null if no
   * item is a YAML text, or if the last such item is a quoted string.
   */
  readonly lastHeredoc: Heredoc | null
}

/** Matches a string that is only an expression, such as `${var.values}`. */
const soleExpressionPattern = /^\$\{.*\}$/
/** Matches `${file("a.yaml")}`, `${file(var.path)}` and the start of `${templatefile("a.yaml", …)}`. */
const fileCallPattern = /^\$\{(?:template)?file\( ?(?:"(?<path>[^"]*)"|(?<variable>[\w.-]+)) ?(?:\)\}$|,)/

const maxShownExpressionLength = 100

/** Reads the items of `values`. Each is a map, a YAML text or an expression. Fails on invalid YAML. */
export function readTerraformValuesList(
  items: readonly Json[],
  heredocs: readonly Heredoc[],
  file: ParsedTerraformFile,
): TerraformValuesList | ImportFailure {
  const layers: ValuesOrFile[] = []
  const notes: ImportNote[] = []
  let lastHeredoc: Heredoc | null = null
  for (const [index, item] of items.entries()) {
    if (item === null) continue
    const isYamlText = typeof item === 'string' && !soleExpressionPattern.test(item)
    if (isObject(item)) {
      layers.push({ values: item })
    } else if (isYamlText) {
      const itemHeredoc = heredocs.find((heredoc) => heredoc.text === item) ?? null
      const parsed = parseYamlItem(item, itemHeredoc, file)
      if (!parsed.ok) return parsed
      layers.push({ values: parsed.values })
      lastHeredoc = itemHeredoc
    } else {
      const expression = typeof item === 'string' ? item : JSON.stringify(item)
      const note = createUnevaluatedValuesNote({ path: ['values', String(index)], expression })
      notes.push(note)
      const filePath = findFileCallPath(expression, file)
      if (filePath !== null) layers.push({ file: filePath, missingFileNote: note })
    }
  }
  return { ok: true, layers, notes, lastHeredoc }
}

/**
 * Parses an item that is a YAML text. For a heredoc, a failure has the line of the error in the Terraform
 * file. The position of a quoted string is unknown, so there the failure has the line within the string.
 */
function parseYamlItem(
  yamlText: string,
  heredoc: Heredoc | null,
  file: ParsedTerraformFile,
): { readonly ok: true; readonly values: JsonObject } | ImportFailure {
  const parsed = readTemplatedValues(yamlText)
  if (parsed.ok) return parsed
  const linesBeforeText = file.getLineNumber(heredoc?.start ?? 0) - 1
  return createImportFailure(
    'unreadable',
    t`The text in values: ${getYamlErrorReason(parsed)}`,
    linesBeforeText + parsed.line,
  )
}

/**
 * Returns the path in a call of `file` or `templatefile`, with known variables filled in. Returns null for
 * other expressions.
 */
function findFileCallPath(expression: string, file: ParsedTerraformFile): string | null {
  const call = fileCallPattern.exec(expression)
  if (!call) return null
  const { path: quotedPath, variable: variableName = '' } = call.groups ?? {}
  // In `file(var.path)`, the variable is treated like the quoted path `"${var.path}"`.
  const writtenPath = quotedPath ?? `\${${variableName}}`
  return fillTerraformVariables(writtenPath, file.getVariablesAndLocals()).text
}

/**
 * Creates a note that values are missing, because only Terraform can evaluate an expression. `path` leads to
 * the expression within the `helm_release` block.
 */
export function createUnevaluatedValuesNote({
  path,
  expression,
}: {
  readonly path: Path
  readonly expression: string
}): ImportNote {
  const shownExpression = expression.slice(0, maxShownExpressionLength)
  const message = t`Terraform reads these values from ${shownExpression}. Provide that text, or the output of "helm get values RELEASE".`
  return createMissingValuesNote(message, path)
}
