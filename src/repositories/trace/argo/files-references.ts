import { getBaseName } from '../../../core/text/basics.ts'
import { compileGlob } from '../../../core/text/go/glob.ts'
import { isNamedLikeValuesFile } from '../about-vcluster.ts'

// Tells from the text of a chart's templates which of its files they may read with `.Files`.

/** Matches each `.Files`, with the method and its argument, such as `"a"`, `(printf "a/%s"` or `$path`. */
const referencePattern =
  /\.Files\b(?:\.(?<method>\w+)\s+(?:(?<printf>\(\s*printf\s+)?["`](?<literal>[^"`\n]*)["`]|(?<variable>\$\w+)(?![\w.]))?)?/g
/** Matches `range $path, $_ := .Files.Glob`, and a loop over all files. */
const loopPattern = /\brange\s+(?:(?<variable>\$\w+)\s*,\s*\$\w+\s*:=\s*)?\(?(?:\$\w*)?\.Files\b(?<glob>\.)?/g
/** Helm does not offer these files in `.Files`. */
const chartFilePattern =
  /^(?:templates\/|charts\/|values\.(?:yaml|schema\.json)$|(?:Chart|requirements)\.(?:yaml|lock)$)/
const documentationPattern = /^(?:README|CHANGELOG|LICENSE)\b/i

/**
 * Returns a test for paths that start at the chart's folder.
 * @param valuesText the values of the chart, from which a template may take the name of a file
 */
export function createFilesReadCheck(code: string, valuesText: string): (path: string) => boolean {
  const loops = [...code.matchAll(loopPattern)].map(({ groups = {} }) => groups)
  const mayBeComputed = (path: string): boolean => {
    const name = getBaseName(path)
    const hasOtherPurpose = documentationPattern.test(name) || isNamedLikeValuesFile(path)
    return !hasOtherPurpose || code.includes(name) || valuesText.includes(name)
  }
  const checks = [...code.matchAll(referencePattern)].flatMap(({ groups = {} }) => {
    const { method, printf, literal, variable } = groups
    // The pattern of the loop has a check of its own.
    if (variable && loops.some((loop) => loop['variable'] === variable)) return []
    if (literal === undefined || (printf && literal.startsWith('%'))) return [mayBeComputed]
    if (printf) return [compileGlob(literal.replaceAll(/%\w/g, '**'), 'gobwas')]
    return [method === 'Glob' ? compileGlob(literal, 'gobwas') : (path: string) => path === literal]
  })
  const readsAll = loops.some(({ glob }) => !glob)
  return (path) => {
    if (checks.length === 0 || chartFilePattern.test(path)) return false
    // `.helmignore` decides which files the chart has.
    return readsAll || path === '.helmignore' || checks.some((check) => check(path))
  }
}
