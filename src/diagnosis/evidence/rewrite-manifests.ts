import { isObject, type JsonObject, parseJson } from '../../core/text/json.ts'
import { parseYaml } from '../../core/text/values/yaml.ts'
import { formatAsDescription } from './format-description.ts'

// Finds manifests (Kubernetes objects in JSON or YAML) in pasted output, and rewrites them as
// `kubectl describe` would show them, so that later code reads only one format.

/** Two versions of the same pasted lines. */
export interface PastedLines {
  /** Without the quote marks of a mail, and with `\"` turned into `"`. */
  readonly cleanLines: readonly string[]
  /** With their backslash escapes intact, which JSON needs. */
  readonly rawLines: readonly string[]
}

export interface RewrittenText {
  readonly lines: readonly string[]
  /** For each of `lines`, the index of the pasted line that it was made from. */
  readonly originalLineIndexes: readonly number[]
}

/** The lines that look like one manifest. `end` is the index of the line after them. */
interface ManifestSpan {
  readonly format: 'yaml' | 'json'
  readonly start: number
  readonly end: number
}

/**
 * On average, a line is parsed at most this often, so that many broken manifests cannot cause quadratic time.
 */
const maxParsesPerLine = 3

/** Matches a lone `{`, or one with the first key of a Kubernetes object. Logs in JSON do not match. */
const jsonStartPattern = /^\s*\{\s*$|^\s*\{\s*"(?:apiVersion|kind|items|metadata)"/

/** Matches a string in JSON, also if its closing quote is missing. */
const jsonStringPattern = /"(?:[^"\\]|\\.)*"?/g

const yamlStartPattern = /^(?:apiVersion|kind): /

/**
 * Matches a line that can continue a manifest in YAML: an empty or indented one, a list item, or a key.
 * `error:` is not a key, but begins a message of kubectl.
 */
const yamlContinuationPattern = /^(?:$|\s|- |(?!error:)[a-z]\w*:(?: |$))/

/** Replaces each manifest with its description. All other lines stay as they are. */
export function rewriteManifestsAsDescriptions(pastedLines: PastedLines): RewrittenText {
  const { cleanLines } = pastedLines
  const lines: string[] = []
  const originalLineIndexes: number[] = []
  const addLine = (line: string, originalLineIndex: number): void => {
    lines.push(line)
    originalLineIndexes.push(originalLineIndex)
  }
  const readManifest = createManifestReader(pastedLines)
  let lineIndex = 0
  while (lineIndex < cleanLines.length) {
    const manifest = readManifest(lineIndex)
    if (manifest) {
      // An empty line separates the description from the text before it.
      const descriptionLines = ['', ...formatAsDescription(manifest.object)]
      for (const line of descriptionLines) addLine(line, lineIndex)
      lineIndex = manifest.end
    } else {
      addLine(cleanLines[lineIndex] ?? '', lineIndex)
      lineIndex++
    }
  }
  return { lines, originalLineIndexes }
}

/**
 * Returns a function that parses the manifest which begins at a line. That function returns null if there is
 * none, or if too many lines have been parsed.
 */
function createManifestReader(pastedLines: PastedLines) {
  const { cleanLines, rawLines } = pastedLines
  let remainingLineBudget = maxParsesPerLine * cleanLines.length
  return (start: number): { object: JsonObject; end: number } | null => {
    if (remainingLineBudget <= 0) return null
    const span = findManifestSpan(pastedLines, start)
    if (!span) return null
    remainingLineBudget -= span.end - span.start
    // Cleaning breaks escaped quotes, so the raw lines are tried first. A manifest that was quoted in a mail
    // parses only from the clean lines.
    const object = parseManifest(rawLines, span) ?? parseManifest(cleanLines, span)
    return object ? { object, end: span.end } : null
  }
}

function findManifestSpan({ cleanLines, rawLines }: PastedLines, start: number): ManifestSpan | null {
  const firstLine = cleanLines[start] ?? ''
  if (yamlStartPattern.test(firstLine))
    return { format: 'yaml', start, end: findEndOfYaml(cleanLines, start) }
  if (jsonStartPattern.test(firstLine)) return { format: 'json', start, end: findEndOfJson(rawLines, start) }
  return null
}

function findEndOfYaml(lines: readonly string[], start: number): number {
  let end = start + 1
  while (end < lines.length && yamlContinuationPattern.test(lines[end] ?? '')) end++
  return end
}

/** Returns the index of the line after the one in which all braces are closed. */
function findEndOfJson(lines: readonly string[], start: number): number {
  let openBraceCount = 0
  for (let lineIndex = start; lineIndex < lines.length; lineIndex++) {
    const lineWithoutStrings = (lines[lineIndex] ?? '').replaceAll(jsonStringPattern, '')
    for (const [brace] of lineWithoutStrings.matchAll(/[{}]/g)) {
      openBraceCount += brace === '{' ? 1 : -1
    }
    if (openBraceCount <= 0) return lineIndex + 1
  }
  return lines.length
}

function parseManifest(lines: readonly string[], { format, start, end }: ManifestSpan): JsonObject | null {
  const text = lines.slice(start, end).join('\n')
  if (format === 'yaml') {
    const parseResult = parseYaml(text)
    return parseResult.ok && isObject(parseResult.value) ? parseResult.value : null
  }
  const value = parseJson(text)
  if (!isObject(value)) return null
  const isKubernetesObject = ['kind', 'items', 'metadata'].some((key) => key in value)
  return isKubernetesObject ? value : null
}
