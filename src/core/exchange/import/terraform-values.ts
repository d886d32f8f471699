import { t } from '../../../i18n/index.ts'
import { isObject, type Json, type Path } from '../../text/json.ts'
import { getYamlErrorReason } from '../../text/values/yaml.ts'
import type { ValuesLayerSource } from './found-release.ts'
import {
  createImportFailure,
  type ImportFailure,
  type ImportNote,
  createMissingValuesNote,
} from './result.ts'
import { readTemplatedValues } from './templates.ts'
import { fillTerraformVariables, type TerraformValuesByName } from './terraform-defaults.ts'
import type { Heredoc } from './hcl-scanner.ts'

// Reads the list `values` of a `helm_release` in Terraform. Our HCL parser has already turned `yamlencode(…)`
// into a map, and every expression that it cannot evaluate into a string, such as `${file("a.yaml")}`.

export interface TerraformFile {
  readonly text: string
  readonly lineCount: number
  /** Returns the line, from 1, of an offset in the text. */
  readonly getLineNumber: (offset: number) => number
  /** Returns the values of the file's variables and locals. */
  readonly getDefaults: () => TerraformValuesByName
}

interface ValuesList {
  readonly ok: true
  /** The values or the file of each item, in the order in which Helm merges them. */
  readonly layers: readonly ValuesLayerSource[]
  readonly notes: readonly ImportNote[]
  /** The heredoc of the last item that is a YAML text. Null if that item is a quoted string. */
  readonly lastHeredoc: Heredoc | null
}

/** Reads the items of `values`. Each is a map, a YAML text or an expression. Fails on invalid YAML. */
export function readTerraformValuesList(
  items: readonly Json[],
  heredocs: readonly Heredoc[],
  file: TerraformFile,
): ValuesList | ImportFailure {
  const layers: ValuesLayerSource[] = []
  const notes: ImportNote[] = []
  let lastHeredoc: Heredoc | null = null
  for (const [index, item] of items.entries()) {
    if (item === null) continue
    if (isObject(item)) {
      layers.push({ values: item })
    } else if (typeof item === 'string' && !isExpression(item)) {
      lastHeredoc = heredocs.find((heredoc) => heredoc.text === item) ?? null
      const parsed = readTemplatedValues(item)
      if (!parsed.ok) {
        const line = file.getLineNumber(lastHeredoc?.start ?? 0) + parsed.line - 1
        return createImportFailure('unreadable', t`The text in values: ${getYamlErrorReason(parsed)}`, line)
      }
      layers.push({ values: parsed.values })
    } else {
      const expression = typeof item === 'string' ? item : JSON.stringify(item)
      const note = noteUnevaluatedValues(['values', String(index)], expression)
      notes.push(note)
      const filePath = findFileCallPath(expression)
      if (filePath !== null)
        layers.push({
          file: fillTerraformVariables(filePath, file.getDefaults()).text,
          missingFileNote: note,
        })
    }
  }
  return { ok: true, layers, notes, lastHeredoc }
}

const isExpression = (text: string): boolean => /^\$\{.*\}$/.test(text)

/** Matches `${file("a.yaml")}`, `${file(var.path)}` and the start of `${templatefile("a.yaml", …)}`. */
const fileCallPattern = /^\$\{(?:template)?file\( ?(?:"(?<path>[^"]*)"|(?<variable>[\w.-]+)) ?(?:\)\}$|,)/

/** Returns the path in a call of `file` or `templatefile`, or null for other expressions. */
function findFileCallPath(expression: string): string | null {
  const { path, variable } = fileCallPattern.exec(expression)?.groups ?? {}
  if (path !== undefined) return path
  return variable === undefined ? null : `\${${variable}}`
}

/** Creates a note that values are missing, because only Terraform can evaluate their expression. */
export function noteUnevaluatedValues(path: Path, expression: string): ImportNote {
  const message = t`Terraform reads these values from ${expression.slice(0, 100)}. Provide that text, or the output of "helm get values RELEASE".`
  return createMissingValuesNote(message, path)
}
