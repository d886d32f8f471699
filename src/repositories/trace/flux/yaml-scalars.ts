import { writeGoYamlString } from '../../../core/text/go/write-scalar.ts'
import type { Json } from '../../../core/text/json.ts'
import { parseYaml } from '../../../core/text/values/yaml.ts'

// Flux and the Flux Operator replace variables in the YAML text of an object, so the type of a value can
// change: `replicas: ${count}` becomes a number. To get the same result, we print a single string as YAML,
// replace its variables, and parse it again.

type ValueParseResult =
  | { readonly ok: true; readonly value: Json }
  | { readonly ok: false; readonly message: string }

/** Prints a string of one line as Go's YAML library does, with quotes if it needs them. */
export function printSingleLineYaml(text: string): string {
  // `isSingleLineKey` keeps a long string from being folded.
  return writeGoYamlString(text, { startColumn: 0, continuationIndent: 0, isSingleLineKey: true })
}

/** Parses the text that follows a key in YAML. For example, `3` gives a number, and `"3"` a string. */
export function parseYamlFieldValue(yamlText: string): ValueParseResult {
  const result = parseYaml(`value: ${yamlText}`)
  if (!result.ok) return { ok: false, message: result.message }
  const document = result.value as { readonly value: Json }
  return { ok: true, value: document.value }
}
