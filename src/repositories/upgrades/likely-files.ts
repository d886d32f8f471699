import { looksLikeValuesFile } from './identify.ts'

/** Guesses which values files a path in a script means, if no file has exactly that path. */
export type ValuesFileGuesser = (writtenPath: string, script: string) => readonly string[]

/** Each search looks at all values files, and a real repository needs few. */
const maxSearches = 200

/**
 * The path may be inexact because the script changes its folder, copies the file, or has a variable in the
 * path. Variables match any text, so the result can be several files. If the path is too general for that,
 * only a file that the script mentions elsewhere counts.
 */
export function createValuesFileGuesser(texts: ReadonlyMap<string, string>): ValuesFileGuesser {
  let valuesPaths: readonly string[] | undefined
  let searchCount = 0
  return (writtenPath, script) => {
    const isOutsideRepository = /^[/~-]|:\/\//.test(writtenPath)
    if (isOutsideRepository) return []
    searchCount++
    if (searchCount > maxSearches) return []
    valuesPaths ??= [...texts]
      .filter(([name, text]) => looksLikeValuesFile({ name, text }))
      .map(([name]) => name)
    // Drop a leading `./` or `../`, and split the path at its variables, such as `${NAME}` or `{{ name }}`.
    const parts = writtenPath.replace(/^(?:\.\.?\/)+/, '/').split(/\$?\{+[^{}]*\}+/)
    const matchingPaths = valuesPaths.filter((path) => matchesParts(`/${path}`, parts))
    // A path such as `${DIR}/values.yaml` would match almost any values file.
    const isGeneral = /^[/.]*(?:values)?(?:\.?ya?ml)?$/.test(parts.join(''))
    if (!isGeneral && (parts.length > 1 || matchingPaths.length === 1)) return matchingPaths
    const text = texts.get(script) ?? ''
    const mentionedPaths = matchingPaths.filter((path) => mentionsPath(text, path))
    return mentionedPaths.length === 1 ? mentionedPaths : []
  }
}

/** Checks whether a path ends with these parts, with any text between them. */
function matchesParts(path: string, [first = '', ...rest]: readonly string[]): boolean {
  const start = first === '' || first.startsWith('/') ? first : `/${first}`
  const last = rest.at(-1)
  if (last === undefined) return path.endsWith(start)
  let offset = 0
  for (const part of [start, ...rest.slice(0, -1)]) {
    const partIndex = path.indexOf(part, offset)
    if (partIndex < 0) return false
    offset = partIndex + part.length + 1 // A variable has at least one character.
  }
  return path.slice(offset).endsWith(last)
}

/** Checks whether a text has the name of a file with that of its folder, or changes to that folder. */
function mentionsPath(text: string, path: string): boolean {
  const [name = '', folder] = path.split('/').toReversed()
  if (folder === undefined) return false
  return [`${folder}/${name}`, `cd ${folder}\n`, `cd ${folder} `, `directory: ${folder}\n`].some((phrase) =>
    text.includes(phrase),
  )
}
