import { extractFirstDocument, splitDocuments } from '../../core/text/values/documents.ts'
import { limitMessages, inputLimits } from '../../core/text/values/limits.ts'
import { parseYamlRoots } from '../../core/text/values/syntax/read-nodes.ts'
import { parseYaml, getYamlErrorReason } from '../../core/text/values/yaml.ts'
import { traceDocument } from './trace-document.ts'
import {
  mergeTraced,
  type FileLine,
  type LineLocator,
  type TracedValue,
  createTracedMap,
  type TracedMap,
  type TracedScalar,
} from './traced.ts'

// Parses YAML into "traced" values, which carry the file and line where they are written. The YAML may be a
// whole file, or a string inside another YAML file.

/** The reason why a text cannot be parsed. */
export interface TracedParseFailure {
  readonly ok: false
  readonly message: string
  readonly location: FileLine
}

export type TracedParseResult =
  | { readonly ok: true; readonly documents: readonly TracedValue[] }
  | TracedParseFailure

/**
 * The tool whose YAML rules apply. Helm reads "boolean words" such as `yes` and `off` as booleans, and
 * Kustomize keeps them as text. Our parser reads them like Helm, so for Kustomize they are turned back into
 * text.
 */
export type YamlDialect = 'helm' | 'kustomize'

/** Reads the YAML documents of a file, with the line of each value. Empty ones are left out. */
export function parseTracedFile(text: string, file: string, dialect?: YamlDialect): TracedParseResult {
  return parseTracedYaml(removeByteOrderMark(text), (line) => ({ file, line }), dialect)
}

function removeByteOrderMark(text: string): string {
  return text.startsWith('\ufeff') ? text.slice(1) : text
}

/** Reads the YAML documents in a string, such as a patch. */
export function parseEmbeddedYaml(scalar: TracedScalar, dialect?: YamlDialect): TracedParseResult {
  // A string that is written over several lines can locate each of its lines. Any other string has only one
  // location.
  const locateInString = scalar.locateLine ?? (() => scalar.location)
  return parseTracedYaml(String(scalar.value ?? ''), locateInString, dialect)
}

/** Reads the values in a string, such as those in a ConfigMap. An empty text is an empty map. */
export function parseEmbeddedValues(
  scalar: TracedScalar,
): { readonly ok: true; readonly values: TracedMap } | TracedParseFailure {
  const { location } = scalar
  const result = parseEmbeddedYaml({ ...scalar, value: removeByteOrderMark(String(scalar.value ?? '')) })
  if (!result.ok) return result
  let values = createTracedMap(location)
  for (const document of result.documents) {
    if (document.kind !== 'map')
      return { ok: false, message: 'the values are not a map of settings', location: document.location }
    values = mergeTraced(values, document)
  }
  return { ok: true, values }
}

/**
 * Reads the YAML documents of a text.
 * @param locateInText takes a line of the text, and optionally the columns of a value on that line. It
 *   returns where that is in the user's files.
 */
export function parseTracedYaml(
  text: string,
  locateInText: LineLocator,
  dialect: YamlDialect = 'helm',
): TracedParseResult {
  if (text.length > inputLimits.textCharacters)
    return { ok: false, message: limitMessages.textCharacters(text), location: locateInText(1) }
  const documentTexts = splitDocuments(text, inputLimits.documents)
  if (documentTexts.length > inputLimits.documents)
    return { ok: false, message: limitMessages.documents(documentTexts.length), location: locateInText(1) }
  const documents: TracedValue[] = []
  for (const { text: documentText, linesBefore } of documentTexts) {
    // This cuts the text at an end marker (`...`), after which nothing counts.
    const source = extractFirstDocument(documentText)
    // The document is parsed twice: into plain values, and into a syntax tree that knows the positions.
    const parsed = parseYaml(source)
    if (!parsed.ok)
      return {
        ok: false,
        message: getYamlErrorReason(parsed),
        location: locateInText(linesBefore + parsed.line),
      }
    const [syntaxTree] = parseYamlRoots(source)
    if (!syntaxTree) continue
    const locateInDocument: LineLocator = (line, startColumn, endColumn) =>
      locateInText(linesBefore + line, startColumn, endColumn)
    const restoresBooleanWords = dialect === 'kustomize' && hasBooleanWords(source)
    documents.push(
      traceDocument(parsed.value, syntaxTree, { source, locateInDocument, restoresBooleanWords }),
    )
  }
  return { ok: true, documents }
}

/** Checks whether a text may contain words such as `yes`, which Helm and Kustomize read differently. */
export const hasBooleanWords = (text: string): boolean =>
  /(?:^|[\s:,[{-])(?:y|n|yes|no|on|off)\b/im.test(text)
