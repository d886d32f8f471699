import { toNormalizedPath } from '../evaluate/index.ts'
import { getBaseName, getFolderPath } from '../../core/text/basics.ts'

// The wizard generates shell scripts and Terraform modules that install one virtual cluster for each values
// file in a folder. This file unrolls such a loop, so that each pass can be read like a script for a single
// cluster.

/** A script or module as it runs for one values file. Each line keeps its number. */
interface LoopPass {
  readonly text: string
  /** The values file of this pass. The list is empty for a script without a loop. */
  readonly valuesPaths: readonly string[]
}

/** A loop that was found in a script or module. */
interface Loop {
  /** The loop variable, such as `file`. */
  readonly variable: string
  /** The folder with the values files, relative to the script. */
  readonly folder: string
  readonly body: string
}

type TextsByFilePath = ReadonlyMap<string, string>

/** These limits are needed because each pass is read in full. */
const maxPasses = 200
const maxScriptLength = 20_000

/** Matches `for file in clusters/*.yaml`, and the body up to its `done`. */
const shellLoopPattern =
  /\bfor (?<variable>\w+) in (?<folder>[\w./-]+)\/\*\.yaml(?=;|$)(?<body>[^]*?)(?=^[ \t]*done\b)/m

/**
 * Matches this value of `for_each`, and the body up to the end of its block:
 * `toset([for file in fileset("${path.module}/clusters", "*.yaml") : trimsuffix(file, ".yaml")])`
 */
const terraformLoopPattern =
  /(?<=\bfor_each = )toset\(\[for (?<variable>\w+) in fileset\("\$\{path\.module\}\/(?<folder>[\w./-]+)", "\*\.yaml"\) : trimsuffix\(\k<variable>, "\.yaml"\)\]\)(?<body>[^]*?)(?=^\})/m

/**
 * Matches how a script reads the chart version from a comment in a values file:
 * `$(sed -n 's/^PREFIX//p' "$file")`.
 */
const shellVersionLookupPattern =
  /\$\(sed -n 's\/\^(?<linePrefix>[\w #:-]+)\/\/p' "\$(?<fileVariable>\w+)"\)/g

/** Matches the same in Terraform: `regex("PREFIX(\\S+)", file("${path.module}/clusters/shop.yaml"))[0]`. */
const terraformVersionLookupPattern =
  /regex\("(?<linePrefix>[\w #:-]+)\(\\\\S\+\)", file\("\$\{path\.module\}\/(?<relativePath>[\w./-]+)"\)\)\[0\]/g

/**
 * Matches the end of a path such as `clusters/shop.yaml`, but no hidden file, and no name with special
 * characters.
 */
const valuesFilePattern = /\/\w[\w.-]*\.yaml$/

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
  const match = (isTerraform ? terraformLoopPattern : shellLoopPattern).exec(scriptText)
  if (!match) return unchangedScript
  const [loopText] = match
  const { variable = '', folder = '', body = '' } = match.groups ?? {}
  const loop: Loop = { variable, folder, body }

  const scriptFolder = getFolderPath(scriptPath)
  const loopedPaths = listValuesFiles(toNormalizedPath(scriptFolder, folder), textsByFilePath)
  if (loopedPaths.length === 0 || loopedPaths.length > maxPasses) return unchangedScript

  const readRelativeFile = (relativePath: string): string =>
    textsByFilePath.get(toNormalizedPath(scriptFolder, relativePath)) ?? ''
  return loopedPaths.map((valuesPath) => {
    const clusterName = getBaseName(valuesPath).slice(0, -'.yaml'.length)
    const passText = isTerraform
      ? fillTerraformPass(loop, clusterName, readRelativeFile)
      : fillShellPass(loop, clusterName, textsByFilePath.get(valuesPath) ?? '')
    return { text: scriptText.replace(loopText, () => passText), valuesPaths: [valuesPath] }
  })
}

function listValuesFiles(folderPath: string, textsByFilePath: TextsByFilePath): readonly string[] {
  return [...textsByFilePath.keys()].filter(
    (filePath) => valuesFilePattern.test(filePath) && getFolderPath(filePath) === folderPath,
  )
}

/** Replaces the items of the loop by `["shop"]`, and fills that one item into the body. */
function fillTerraformPass(
  { body }: Loop,
  clusterName: string,
  readRelativeFile: (relativePath: string) => string,
): string {
  return `["${clusterName}"]${body}`
    .replaceAll('${each.key}', clusterName)
    .replaceAll(/= each\.key$/gm, `= "${clusterName}"`)
    .replaceAll(terraformVersionLookupPattern, (lookup, linePrefix: string, relativePath: string) => {
      const version = findVersionAfterPrefix(linePrefix, readRelativeFile(relativePath))
      return version === undefined ? lookup : `"${version}"`
    })
}

/** Replaces the head of the loop by `file=clusters/shop.yaml`, and fills that one item into the body. */
function fillShellPass({ variable, folder, body }: Loop, clusterName: string, valuesText: string): string {
  return `${variable}=${folder}/${clusterName}.yaml${dropUnusedArguments(body)}`
    .replaceAll(`$(basename "$${variable}" .yaml)`, clusterName)
    .replaceAll(shellVersionLookupPattern, (lookup, linePrefix: string, fileVariable: string) => {
      if (fileVariable !== variable) return lookup
      const version = findVersionAfterPrefix(linePrefix, valuesText)
      return version === undefined ? lookup : `"${version}"`
    })
}

/** Finds the line that consists of the prefix and one word, and returns that word. */
function findVersionAfterPrefix(linePrefix: string, valuesText: string): string | undefined {
  const linePattern = new RegExp(`^${linePrefix}(?<version>[\\w.+-]+)\\r?$`, 'm')
  return linePattern.exec(valuesText)?.groups?.['version']
}

/**
 * Removes `"$@"` from a loop body that defines `apply() { helm upgrade … "$@" }` and ends with a plain
 * `apply`. That call does the installation, and it passes no arguments, so `"$@"` is empty.
 */
function dropUnusedArguments(body: string): string {
  const lastLine = body.trimEnd().split('\n').at(-1)?.trim() ?? ''
  const endsWithCallOfOwnFunction = body.includes(` ${lastLine}() {`)
  return endsWithCallOfOwnFunction ? body.replace(' "$@"', '') : body
}
