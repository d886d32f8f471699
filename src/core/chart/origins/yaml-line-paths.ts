import type { Json, JsonObject, Path } from '../../text/json.ts'
import { createYamlLocator } from '../../text/values/locate.ts'
import { readValues } from '../../text/values/yaml.ts'

// Converts between the lines of a YAML document and the paths of its fields. Line numbers begin at 1.

/** Matches the line that starts a block scalar in a list: `- |` or `- |-`. */
const listBlockScalarPattern = /^(?: *- )+\|[-+\d]*$/

/** The line number of a field that cannot be located. It is as if the field began above the first line. */
const unknownLineNumber = 0

/**
 * Returns the path of each line of a YAML document, which is empty before the first key. The lines of a
 * multi-line string are numbered like list items: the line below `script: |` has the path `script.0`.
 */
export function listYamlLinePaths(text: string): readonly Path[] {
  const pathsByStartLine = mapStartLinesToPaths(text)
  const lineCount = text.split('\n').length - 1 // The text ends with a line break.
  const unlocatedFieldPath = pathsByStartLine.get(unknownLineNumber)
  const linePaths: Path[] = []
  let currentField: { path: Path; nextInnerLineIndex: number } | undefined
  for (let lineNumber = 1; lineNumber <= lineCount; lineNumber++) {
    const startingPath = pathsByStartLine.get(lineNumber)
    if (startingPath) {
      currentField = { path: startingPath, nextInnerLineIndex: 0 }
      linePaths.push(startingPath)
    } else if (currentField) {
      linePaths.push([...currentField.path, String(currentField.nextInnerLineIndex)])
      currentField.nextInnerLineIndex++
    } else {
      // No located field has begun yet, so the line can only belong to a field that was not located.
      linePaths.push(unlocatedFieldPath ?? [])
    }
  }
  return linePaths
}

/** Returns a function that finds the number of the line on which a field begins. */
export function createStartLineFinder(text: string): (path: Path) => number {
  const locate = createYamlLocator(text)
  const lines = text.split('\n')
  const getLine = (lineNumber: number): string => lines[lineNumber - 1] ?? ''
  return (path) => {
    const lineNumber = locate(path)?.startLine ?? unknownLineNumber
    // For a block scalar in a list, the locator gives the first line of the content. We want the line above.
    const isBelowDash = isFirstLineOfListScalar(getLine(lineNumber), getLine(lineNumber - 1))
    return isBelowDash ? lineNumber - 1 : lineNumber
  }
}

function isFirstLineOfListScalar(line: string, lineAbove: string): boolean {
  if (!listBlockScalarPattern.test(lineAbove)) return false
  // The line above may only look like `- |`, and really be the last line of a string. Then `line` is the next
  // field, which is indented less than the content of a block scalar would be.
  const indentation = line.search(/\S/)
  return line === '' || indentation > lineAbove.indexOf('-')
}

/** If several fields begin on one line, such as a list item and its first key, the innermost counts. */
function mapStartLinesToPaths(text: string): ReadonlyMap<number, Path> {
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
  return pathsByStartLine
}
