import { toNormalizedPath } from '../index.ts'
import { getBaseName, getFolderPath } from '../../../core/text/basics.ts'

// The wizard generates shell scripts and Terraform modules that install one virtual cluster for each values
// file in a folder. This file unrolls such a loop, so that each pass can be read like a script for a single
// cluster. The examples below show the pass for the values file `clusters/shop.yaml`.

/** A script or module as it runs for one values file. Each line keeps its number. */
interface LoopPass {
  readonly text: string
  /** The values file of this pass. The list is empty for a script without a loop. */
  readonly valuesPaths: readonly string[]
}

/** A loop that was found in a script or module. */
interface Loop {
  /** The head of the loop, followed by its body. The closing `done` or `}` is not included. */
  readonly text: string
  /** The loop variable, such as `file`. */
  readonly variable: string
  /** The folder with the values files, relative to the script. */
  readonly folder: string
  readonly body: string
}

type TextsByFilePath = ReadonlyMap<string, string>

// Each pass is a copy of the whole script that must be parsed, so these limits bound the work.
const maxPasses = 200
const maxScriptLength = 20_000

/**
 * Returns a copy of the script for each values file that its loop finds, with the name of the cluster and its
 * chart version filled in. A script without such a loop is returned as it is.
 */
export function unrollLoopOverValuesFiles(
  scriptText: string,
  scriptPath: string,
  textsByFilePath: TextsByFilePath,
): readonly LoopPass[] {
  const unchangedScript = [{ text: scriptText, valuesPaths: [] }]
  if (scriptText.length > maxScriptLength) return unchangedScript
  const isTerraform = scriptPath.endsWith('.tf')
  const loop = findLoop(scriptText, { isTerraform })
  if (!loop) return unchangedScript

  const scriptFolder = getFolderPath(scriptPath)
  const valuesPaths = listValuesFiles(toNormalizedPath(scriptFolder, loop.folder), textsByFilePath)
  if (valuesPaths.length === 0 || valuesPaths.length > maxPasses) return unchangedScript

  const readRelativeFile = (relativePath: string): string =>
    textsByFilePath.get(toNormalizedPath(scriptFolder, relativePath)) ?? ''
  return valuesPaths.map((valuesPath) => {
    const clusterName = getBaseName(valuesPath).slice(0, -'.yaml'.length)
    const passText = isTerraform
      ? formatTerraformPass(loop, clusterName, readRelativeFile)
      : formatShellPass(loop, clusterName, textsByFilePath.get(valuesPath) ?? '')
    return { text: scriptText.replace(loop.text, () => passText), valuesPaths: [valuesPath] }
  })
}

/** The head of a shell loop is `for file in clusters/*.yaml`. The body ends before `done`. */
const shellLoopPattern =
  /\bfor (?<variable>\w+) in (?<folder>[\w./-]+)\/\*\.yaml(?=;|$)(?<body>[^]*?)(?=^[ \t]*done\b)/m

/**
 * The head of a Terraform loop is the expression after `for_each = `, which lists the cluster names:
 * `toset([for file in fileset("${path.module}/clusters", "*.yaml") : trimsuffix(file, ".yaml")])`
 *
 * The body ends before the `}` that closes the block.
 */
const terraformLoopPattern =
  /(?<=\bfor_each = )toset\(\[for (?<variable>\w+) in fileset\("\$\{path\.module\}\/(?<folder>[\w./-]+)", "\*\.yaml"\) : trimsuffix\(\k<variable>, "\.yaml"\)\]\)(?<body>[^]*?)(?=^\})/m

function findLoop(scriptText: string, { isTerraform }: { readonly isTerraform: boolean }): Loop | null {
  const match = (isTerraform ? terraformLoopPattern : shellLoopPattern).exec(scriptText)
  if (!match) return null
  const { variable = '', folder = '', body = '' } = match.groups ?? {}
  return { text: match[0], variable, folder, body }
}

/**
 * Matches the end of a path such as `clusters/shop.yaml`, but no hidden file, and no name with special
 * characters.
 */
const valuesFilePattern = /\/\w[\w.-]*\.yaml$/

function listValuesFiles(folderPath: string, textsByFilePath: TextsByFilePath): readonly string[] {
  return [...textsByFilePath.keys()].filter(
    (filePath) => valuesFilePattern.test(filePath) && getFolderPath(filePath) === folderPath,
  )
}

// Each values file states its chart version in a comment line, which consists of a fixed prefix and the
// version. The body of the loop has a "version lookup", an expression that reads this line. In a pass, the
// version replaces the lookup.

function findVersionAfterPrefix(linePrefix: string, valuesText: string): string | undefined {
  const linePattern = new RegExp(`^${linePrefix}(?<version>[\\w.+-]+)\\r?$`, 'm')
  return linePattern.exec(valuesText)?.groups?.['version']
}

/**
 * Matches `regex("PREFIX(\\S+)", file("${path.module}/clusters/shop.yaml"))[0]`.
 *
 * The two groups are the prefix and the path `clusters/shop.yaml`.
 */
const terraformVersionLookupPattern =
  /regex\("([\w #:-]+)\(\\\\S\+\)", file\("\$\{path\.module\}\/([\w./-]+)"\)\)\[0\]/g

/** Returns the text that replaces a Terraform loop in one pass. That text follows `for_each = `. */
function formatTerraformPass(
  { body }: Loop,
  clusterName: string,
  readRelativeFile: (relativePath: string) => string,
): string {
  const headWithOneCluster = `["${clusterName}"]`
  const textWithClusterName = `${headWithOneCluster}${body}`
    .replaceAll('${each.key}', clusterName)
    .replaceAll(/= each\.key$/gm, `= "${clusterName}"`)
  return textWithClusterName.replaceAll(
    terraformVersionLookupPattern,
    (lookup, linePrefix: string, relativePath: string) => {
      const version = findVersionAfterPrefix(linePrefix, readRelativeFile(relativePath))
      return version === undefined ? lookup : `"${version}"`
    },
  )
}

/** Matches `$(sed -n 's/^PREFIX//p' "$file")`. The two groups are the prefix and the variable `file`. */
const shellVersionLookupPattern = /\$\(sed -n 's\/\^([\w #:-]+)\/\/p' "\$(\w+)"\)/g

/** Returns the text that replaces a shell loop in one pass. The head becomes `file=clusters/shop.yaml`. */
function formatShellPass({ variable, folder, body }: Loop, clusterName: string, valuesText: string): string {
  const assignment = `${variable}=${folder}/${clusterName}.yaml`
  const textWithClusterName = `${assignment}${dropEmptyArgumentList(body)}`.replaceAll(
    `$(basename "$${variable}" .yaml)`,
    clusterName,
  )
  return textWithClusterName.replaceAll(
    shellVersionLookupPattern,
    (lookup, linePrefix: string, fileVariable: string) => {
      if (fileVariable !== variable) return lookup
      const version = findVersionAfterPrefix(linePrefix, valuesText)
      return version === undefined ? lookup : `"${version}"`
    },
  )
}

/**
 * Removes `"$@"` from the install command in a loop body of this form:
 *
 *     apply() {
 *       helm upgrade … "$@"
 *     }
 *     …
 *     apply
 *
 * The wizard generates such a body if etcd has several members. The call in the last line does the final
 * installation. That call passes no arguments, so `"$@"` is empty.
 */
function dropEmptyArgumentList(body: string): string {
  const lastLine = body.trimEnd().split('\n').at(-1)?.trim() ?? ''
  // If the last line is `apply`, the body must contain the indented definition `apply() {`.
  const expectedDefinition = ` ${lastLine}() {`
  return body.includes(expectedDefinition) ? body.replace(' "$@"', '') : body
}
