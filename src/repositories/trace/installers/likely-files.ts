import { looksLikeValuesFile } from '../files/identify.ts'

// Guesses which values files a script passes to Helm if no file has exactly the path in its command. That
// happens when the script changes its folder, copies the file, or has a variable in the path.

/** Returns the paths of the likely files. There can be several, because a variable matches any text. */
export type ValuesFileGuesser = (writtenPath: string, scriptPath: string) => readonly string[]

/** Each search looks at all values files, so the searches are limited. A real repository needs far fewer. */
const maxSearches = 200

/** Matches an absolute path, one that starts with `~`, a URL, and `-` for the standard input. */
const outsideRepositoryPattern = /^[/~-]|:\/\//
/** Matches `./` or `../../` at the start of a path. */
const relativePrefixPattern = /^(?:\.\.?\/)+/
/** Matches `${NAME}` and `{{ name }}`. */
const variablePattern = /\$?\{+[^{}]*\}+/
/**
 * Matches what remains of a path such as `${DIR}/values.yaml` without its variables, which would fit almost
 * any values file.
 */
const genericPathPattern = /^[/.]*(?:values)?(?:\.?ya?ml)?$/

export function createValuesFileGuesser(textsByFilePath: ReadonlyMap<string, string>): ValuesFileGuesser {
  let valuesFilePaths: readonly string[] | undefined
  let searchCount = 0
  return (writtenPath, scriptPath) => {
    if (outsideRepositoryPattern.test(writtenPath)) return []
    searchCount++
    if (searchCount > maxSearches) return []
    valuesFilePaths ??= [...textsByFilePath]
      .filter(([name, text]) => looksLikeValuesFile({ name, text }))
      .map(([name]) => name)
    return chooseLikelyFiles(writtenPath, valuesFilePaths, textsByFilePath.get(scriptPath) ?? '')
  }
}

function chooseLikelyFiles(
  writtenPath: string,
  valuesFilePaths: readonly string[],
  scriptText: string,
): readonly string[] {
  // A leading `../` is dropped, because the script may run in any folder. For example,
  // `../teams/${TEAM}.yaml` gives `/teams/` and `.yaml`.
  const literalParts = writtenPath.replace(relativePrefixPattern, '/').split(variablePattern)
  const matchingPaths = valuesFilePaths.filter((filePath) => endsWithParts(`/${filePath}`, literalParts))
  const isGeneric = genericPathPattern.test(literalParts.join(''))
  const hasVariable = literalParts.length > 1
  // A path with a variable may stand for several files. A path without one must match exactly one file.
  if (!isGeneric && (hasVariable || matchingPaths.length === 1)) return matchingPaths

  // The path alone does not tell, so only a file that the script mentions elsewhere counts.
  const mentionedPaths = matchingPaths.filter((filePath) => mentionsFile(scriptText, filePath))
  return mentionedPaths.length === 1 ? mentionedPaths : []
}

/** Checks whether a path ends with these parts, with any text between them. */
function endsWithParts(filePath: string, [firstPart = '', ...laterParts]: readonly string[]): boolean {
  // The first part must begin where the name of a folder or file begins.
  const anchoredFirstPart = firstPart === '' || firstPart.startsWith('/') ? firstPart : `/${firstPart}`
  const lastPart = laterParts.at(-1)
  if (lastPart === undefined) return filePath.endsWith(anchoredFirstPart)
  const middleParts = laterParts.slice(0, -1)
  let offset = 0
  for (const part of [anchoredFirstPart, ...middleParts]) {
    const partOffset = filePath.indexOf(part, offset)
    if (partOffset < 0) return false
    offset = partOffset + part.length + 1 // A variable has at least one character.
  }
  return filePath.slice(offset).endsWith(lastPart)
}

/**
 * Checks whether a script mentions a file such as `teams/a/values.yaml`: as `a/values.yaml`, or by changing
 * to the folder `a`, with `cd` or with the `working-directory` of a CI step.
 */
function mentionsFile(scriptText: string, filePath: string): boolean {
  const segments = filePath.split('/')
  const name = segments.at(-1) ?? ''
  const folder = segments.at(-2)
  if (folder === undefined) return false
  const phrases = [`${folder}/${name}`, `cd ${folder}\n`, `cd ${folder} `, `directory: ${folder}\n`]
  return phrases.some((phrase) => scriptText.includes(phrase))
}
