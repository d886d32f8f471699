import { toNormalizedPath } from '../evaluate/index.ts'
import { getBaseName, getFolderPath } from '../../core/text/basics.ts'

// The wizard generates scripts and Terraform modules that install one virtual cluster for each values file in
// a folder. This module unrolls such a loop, so that each pass can be read like a script for a single
// cluster.

/** A script or module as it runs for one file of its loop. Each line keeps its number. */
interface FilePass {
  readonly text: string
  /** The values file of this pass. The list is empty if there is no loop. */
  readonly valuesPaths: readonly string[]
}

/**
 * Matches a loop over `FOLDER/*.yaml` up to its `done`.
 */
const shellLoop =
  /\bfor (?<variable>\w+) in (?<folder>[\w./-]+)\/\*\.yaml(?=;|$)(?<body>[^]*?)(?=^[ \t]*done\b)/m
/**
 * Matches `for_each = toset([for file in fileset(…) : trimsuffix(file, ".yaml")])` up to the end of its
 * block.
 */
const terraformLoop =
  /(?<=\bfor_each = )toset\(\[for (?<variable>\w+) in fileset\("\$\{path\.module\}\/(?<folder>[\w./-]+)", "\*\.yaml"\) : trimsuffix\(\k<variable>, "\.yaml"\)\]\)(?<body>[^]*?)(?=^\})/m

/**
 * These match the expressions that read the word after a fixed text from a file:
 * `$(sed -n 's/^PREFIX//p' "$file")` in a shell, and `regex("PREFIX(\\S+)", file(…))[0]` in Terraform.
 */
const sedExtraction = /\$\(sed -n 's\/\^([\w #:-]+)\/\/p' "\$(\w+)"\)/g
const regexExtraction = /regex\("([\w #:-]+)\(\\\\S\+\)", file\("\$\{path\.module\}\/([\w./-]+)"\)\)\[0\]/g

/**
 * If a loop ends by calling its own function without arguments, that call decides the values, so `"$@"` is
 * removed.
 */
function dropUnusedArguments(body: string): string {
  const lastLine = body.trimEnd().split('\n').at(-1)?.trim() ?? ''
  return body.includes(` ${lastLine}() {`) ? body.replace(' "$@"', '') : body
}

/** These limits are needed because each pass is read in full. */
const maxPasses = 200
const maxTextLength = 20_000

/**
 * Returns a copy of the text for each values file that its loop finds, with the name of the file and the
 * version in it filled in. Any other text is returned as it is.
 */
export function unrollFileLoop(
  text: string,
  path: string,
  texts: ReadonlyMap<string, string>,
): readonly FilePass[] {
  const isModule = path.endsWith('.tf')
  const loopPattern = isModule ? terraformLoop : shellLoop
  const loop = text.length > maxTextLength ? null : loopPattern.exec(text)
  if (!loop) return [{ text, valuesPaths: [] }]
  const [loopText] = loop
  const { variable = '', folder = '', body = '' } = loop.groups ?? {}
  const toRepositoryPath = (filePath: string): string => toNormalizedPath(getFolderPath(path), filePath)
  const valuesPaths = [...texts.keys()].filter(
    (filePath) => /\/\w[\w.-]*\.yaml$/.test(filePath) && getFolderPath(filePath) === toRepositoryPath(folder),
  )
  if (valuesPaths.length === 0 || valuesPaths.length > maxPasses) return [{ text, valuesPaths: [] }]
  const extractQuotedWord = (linePrefix: string, filePath: string): string | undefined => {
    const word = new RegExp(`^${linePrefix}([\\w.+-]+)\\r?$`, 'm').exec(texts.get(filePath) ?? '')?.[1]
    return word && `"${word}"`
  }
  // Each pass replaces the head of the loop by its one item, and fills that item into the body.
  const fillTerraformPass = (name: string): string =>
    `["${name}"]${body}`
      .replaceAll('${each.key}', name)
      .replaceAll(/= each\.key$/gm, `= "${name}"`)
      .replaceAll(
        regexExtraction,
        (expression, prefix: string, sourcePath: string) =>
          extractQuotedWord(prefix, toRepositoryPath(sourcePath)) ?? expression,
      )
  const fillShellPass = (name: string, filePath: string): string =>
    `${variable}=${folder}/${name}.yaml${dropUnusedArguments(body)}`
      .replaceAll(`$(basename "$${variable}" .yaml)`, name)
      .replaceAll(sedExtraction, (expression, prefix: string, fileVariable: string) => {
        if (fileVariable !== variable) return expression
        return extractQuotedWord(prefix, filePath) || expression
      })
  return valuesPaths.map((filePath) => {
    const name = getBaseName(filePath).slice(0, -'.yaml'.length)
    const passText = isModule ? fillTerraformPass(name) : fillShellPass(name, filePath)
    return { text: text.replace(loopText, () => passText), valuesPaths: [filePath] }
  })
}
