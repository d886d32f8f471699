import type { Json, JsonObject, Path } from '../../text/json.ts'
import { createYamlLocator } from '../../text/values/locate.ts'
import { readValues } from '../../text/values/yaml.ts'

// Converts between the lines of a YAML document and the paths of its fields. Line numbers begin at 1.

/** The line number of a field that we cannot find in the text. No real line has it. */
const unknownLineNumber = 0

/** Returns a function that finds the number of the line on which a field begins. */
export function createStartLineFinder(text: string): (path: Path) => number {
  const locate = createYamlLocator(text)
  const lines = text.split('\n')
  const getLine = (lineNumber: number): string => lines[lineNumber - 1] ?? ''
  return (path) => {
    const lineNumber = locate(path)?.startLine ?? unknownLineNumber
    // For a multi-line string in a list, the locator gives the first line of the content. The list item
    // begins one line above, at `- |`.
    const isBelowDash = isFirstLineOfListString(getLine(lineNumber), getLine(lineNumber - 1))
    return isBelowDash ? lineNumber - 1 : lineNumber
  }
}

/** Matches the line that starts a multi-line string in a list: `- |` or `- |-`. */
const listStringStartPattern = /^(?: *- )+\|[-+\d]*$/

/**
 * The content of a multi-line string starts with an empty line, or with a line that is indented more than the
 * dash.
 */
function isFirstLineOfListString(line: string, lineAbove: string): boolean {
  if (!listStringStartPattern.test(lineAbove)) return false
  // We must check the indentation, because an embedded manifest may happen to end with the text `- |`.
  const indentation = line.search(/\S/)
  return line === '' || indentation > lineAbove.indexOf('-')
}

interface FieldStarts {
  /**
   * The path of the field that begins on each line. A list item and its first key share a line, and the key
   * wins.
   */
  readonly pathsByStartLine: ReadonlyMap<number, Path>
  /**
   * The path of the last field that we cannot find in the text, or an empty path if we have found all fields.
   */
  readonly unlocatedPath: Path
}

function findFieldStarts(text: string): FieldStarts {
  const findStartLine = createStartLineFinder(text)
  const pathsByStartLine = new Map<number, Path>()
  const visit = (node: Json, path: Path): void => {
    if (path.length > 0) pathsByStartLine.set(findStartLine(path), path)
    if (typeof node !== 'object' || node === null) return
    for (const [key, child] of Object.entries(node as JsonObject)) {
      visit(child, [...path, key])
    }
  }
  const document = readValues(text)
  if (document.ok) visit(document.values, [])
  return { pathsByStartLine, unlocatedPath: pathsByStartLine.get(unknownLineNumber) ?? [] }
}

/**
 * Returns the path of each line of a YAML document. The lines of a multi-line string are numbered like list
 * items: the line below `script: |` has the path `script.0`.
 */
export function listYamlLinePaths(text: string): readonly Path[] {
  const { pathsByStartLine, unlocatedPath } = findFieldStarts(text)
  const lineCount = text.split('\n').length - 1 // The text ends with a line break.
  const linePaths: Path[] = []
  let currentField: { path: Path; startLine: number } | undefined
  for (let lineNumber = 1; lineNumber <= lineCount; lineNumber++) {
    const startingPath = pathsByStartLine.get(lineNumber)
    if (startingPath) {
      currentField = { path: startingPath, startLine: lineNumber }
      linePaths.push(startingPath)
    } else if (currentField) {
      const indexInField = lineNumber - currentField.startLine - 1
      linePaths.push([...currentField.path, String(indexInField)])
    } else {
      // No field that we have found begins on or above this line. Our best guess is a field that we have
      // missed.
      linePaths.push(unlocatedPath)
    }
  }
  return linePaths
}
