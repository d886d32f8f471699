import { getBaseName } from '../../../core/text/basics.ts'
import { compileGlob } from '../../../core/text/go/glob.ts'
import { isNamedLikeValuesFile } from '../about-vcluster.ts'
import type { ReadChecks } from '../traced-cluster.ts'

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
 * @param valuesText the values of the chart, from which a template may take the name of a file
 */
export function createFilesReadChecks(code: string, valuesText: string): ReadChecks {
  const loops = [...code.matchAll(loopPattern)].map(({ groups = {} }) => groups)
  const mayBeComputed = (path: string): boolean => {
    const name = getBaseName(path)
    const hasOtherPurpose = documentationPattern.test(name) || isNamedLikeValuesFile(path)
    return !hasOtherPurpose || code.includes(name) || valuesText.includes(name)
  }
  const checks = [...code.matchAll(referencePattern)].flatMap(({ groups = {} }): readonly ReadChecks[] => {
    const { method, printf, literal, variable } = groups
    // The pattern of the loop has a check of its own.
    if (variable && loops.some((loop) => loop['variable'] === variable)) return []
    if (literal === undefined || (printf && literal.startsWith('%')))
      return [{ mayRead: mayBeComputed, mayReadBelow: () => true }]
    if (printf) return [createGlobChecks(literal.replaceAll(/%\w/g, '**'))]
    if (method === 'Glob') return [createGlobChecks(literal)]
    return [
      { mayRead: (path) => path === literal, mayReadBelow: (folder) => literal.startsWith(`${folder}/`) },
    ]
  })
  const readsAll = loops.some(({ glob }) => !glob)
  const isOffered = (path: string): boolean => checks.length > 0 && !chartFilePattern.test(path)
  return {
    // `.helmignore` decides which files the chart has.
    mayRead: (path) =>
      isOffered(path) && (readsAll || path === '.helmignore' || checks.some(({ mayRead }) => mayRead(path))),
    mayReadBelow: (folder) =>
      isOffered(`${folder}/`) && (readsAll || checks.some(({ mayReadBelow }) => mayReadBelow(folder))),
  }
}

function createGlobChecks(glob: string): ReadChecks {
  const [fixedStart = ''] = glob.split(/[*?[{\\]/, 1)
  // Of the wildcards, only `**` and a class can match a slash.
  const maxDepth = /\*\*|\[/.test(glob) ? Infinity : glob.split('/').length
  return {
    mayRead: compileGlob(glob, 'gobwas'),
    mayReadBelow: (folder) =>
      folder.split('/').length < maxDepth &&
      (fixedStart.startsWith(`${folder}/`) || folder.startsWith(fixedStart)),
  }
}
