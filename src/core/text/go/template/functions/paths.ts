import { defineGoFunction, type GoFunctionTable } from '../function.ts'

// Helm's template functions for slash-separated file paths, which port Go's package `path`.

/** Matches the last dot of a file name and what follows it, such as `.gz`. */
const extensionPattern = /\.[^./]*$/

const base = defineGoFunction(['string'], ([filePath]) => getLastElement(filePath))
const dir = defineGoFunction(['string'], ([filePath]) => getFolder(filePath))
const clean = defineGoFunction(['string'], ([filePath]) => cleanPath(filePath))
const ext = defineGoFunction(['string'], ([filePath]) => getExtension(filePath))
const isAbs = defineGoFunction(['string'], ([filePath]) => filePath.startsWith('/'))

/** The `os…` variants are for the paths of the operating system, which use slashes here as well. */
export const pathFunctions: GoFunctionTable = {
  base,
  osBase: base,
  dir,
  osDir: dir,
  clean,
  osClean: clean,
  ext,
  osExt: ext,
  isAbs,
  osIsAbs: isAbs,
}

/** Removes `.`, `..` and duplicate slashes: `a//b/../c` becomes `a/c`. */
function cleanPath(filePath: string): string {
  const isAbsolute = filePath.startsWith('/')
  const elements: string[] = []
  for (const element of filePath.split('/')) {
    if (element === '' || element === '.') continue
    if (element !== '..') {
      elements.push(element)
      continue
    }
    const hasFolderToLeave = elements.length > 0 && elements.at(-1) !== '..'
    if (hasFolderToLeave) elements.pop()
    // A relative path keeps a leading `..`, but there is nothing above the root.
    else if (!isAbsolute) elements.push(element)
  }
  const joinedElements = elements.join('/')
  if (isAbsolute) return `/${joinedElements}`
  return joinedElements === '' ? '.' : joinedElements
}

function getLastElement(filePath: string): string {
  if (filePath === '') return '.'
  return filePath.split('/').findLast((element) => element !== '') ?? '/'
}

function getFolder(filePath: string): string {
  const fileNameStart = filePath.lastIndexOf('/') + 1
  return cleanPath(filePath.slice(0, fileNameStart))
}

/** Returns `.gz` for `a/b.tar.gz`, and an empty string if there is no extension. */
function getExtension(filePath: string): string {
  return extensionPattern.exec(filePath)?.[0] ?? ''
}
