import { listTerraformDefinitions } from '../../core/exchange/import/index.ts'
import { getBaseName } from '../../core/text/basics.ts'
import { findPlaceholderPaths } from '../../core/text/values/placeholders.ts'
import { stripYamlComments } from '../evaluate/about-vcluster.ts'
import { findRepositoryInstallations, type LocatedInstallation } from './installer-files.ts'
import {
  fingerprintTerraformLoops,
  fingerprintTerraformRelease,
  indexTerraform,
  type TerraformIndex,
} from './unevaluated-terraform.ts'

// We cannot run scripts or fully evaluate Terraform, so a change to them may affect a virtual cluster without
// showing in its values. This file therefore builds a "fingerprint": the source text on which the unevaluated
// parts may depend. If the fingerprint differs between two versions of a repository, the effect is reported
// as unknown.
//
// An "installation" is one command of a script, or one block of Terraform, that installs vCluster.

/** The inputs that we could not evaluate, for one installation. */
export interface UnevaluatedInputs {
  readonly filePath: string
  /** Undefined if the name is computed. */
  readonly releaseName: string | undefined
  /**
   * True if the installation is in a loop whose items we tried to work out, and could not. It can then stand
   * for any number of virtual clusters.
   */
  readonly isInUnknownLoop: boolean
  /**
   * The lines of the script around the command, or Terraform definitions as JSON. It is empty if everything
   * was evaluated.
   */
  readonly fingerprint: string
  /** The other files that the fingerprint may refer to. */
  readonly mentionedFiles: readonly (readonly [filePath: string, text: string])[]
}

type TextsByFilePath = ReadonlyMap<string, string>

/**
 * Matches the Terraform resources that can create a virtual cluster without Helm. They are not among the
 * installations, so their loops get a fingerprint of their own.
 */
const manifestResourcePattern = /"(?:kubernetes_manifest|loft_virtual_cluster)/

/** Lists the unevaluated inputs of all scripts and modules. */
export function listUnevaluatedInputs(textsByFilePath: TextsByFilePath): readonly UnevaluatedInputs[] {
  // By default, the search skips files that take no values from other files. We need those files too, because
  // they can also have unevaluated parts.
  const shouldIncludeSelfContained = true
  const installations = findRepositoryInstallations(textsByFilePath, shouldIncludeSelfContained)
  const manifestResourceFiles = [...textsByFilePath].filter(
    ([filePath, text]) => filePath.endsWith('.tf') && manifestResourcePattern.test(text),
  )
  // Returning here avoids parsing all Terraform files.
  if (installations.length === 0 && manifestResourceFiles.length === 0) return []
  const terraform = indexTerraform(textsByFilePath)
  return [
    ...installations.map((installation) => getInstallationInputs(installation, terraform, textsByFilePath)),
    ...manifestResourceFiles.map(([filePath]) => getManifestLoopInputs(filePath, terraform, textsByFilePath)),
  ]
}

function getInstallationInputs(
  installation: LocatedInstallation,
  terraform: TerraformIndex,
  textsByFilePath: TextsByFilePath,
): UnevaluatedInputs {
  // `unmergedInputs` describes the command or block as it is written: its tool, and any loop around it.
  const { release, unmergedInputs } = installation.parsedInstallation
  const { tool, loopState } = unmergedInputs
  // An installation inside a Terraform module belongs to the file that calls the module.
  const filePath = installation.moduleCallSpan?.filePath ?? installation.span.filePath
  const fingerprint =
    tool === 'terraform'
      ? fingerprintTerraformRelease(terraform, installation)
      : fingerprintScript(installation, textsByFilePath)
  return {
    filePath,
    releaseName: release.name,
    isInUnknownLoop: loopState === 'unknown',
    fingerprint,
    mentionedFiles: listMentionedFiles(fingerprint, filePath, textsByFilePath),
  }
}

/**
 * `listTerraformDefinitions` lists the `for_each` or `count` of a resource under a name such as
 * `loop.kubernetes_manifest.team`.
 */
const manifestLoopNamePattern = /^loop\.(?:kubernetes_manifest|loft_virtual_cluster)/

/**
 * Returns the inputs on which the loops of a file's `kubernetes_manifest` and `loft_virtual_cluster`
 * resources depend.
 */
function getManifestLoopInputs(
  filePath: string,
  terraform: TerraformIndex,
  textsByFilePath: TextsByFilePath,
): UnevaluatedInputs {
  const definitions = listTerraformDefinitions(textsByFilePath.get(filePath) ?? '')
  const loopNames: string[] = []
  for (const { name, value: loopExpression } of definitions) {
    const hasLoop = loopExpression !== null
    if (hasLoop && manifestLoopNamePattern.test(name)) loopNames.push(name)
  }
  const fingerprint = fingerprintTerraformLoops(terraform, filePath, loopNames)
  return {
    filePath,
    releaseName: undefined,
    // We do not try to work out the items of these loops. Any change to them shows in the fingerprint.
    isInUnknownLoop: false,
    fingerprint,
    mentionedFiles: listMentionedFiles(fingerprint, filePath, textsByFilePath),
  }
}

/** Matches `for team in a b; do`, up to the end of its line. */
const loopHeadPattern = /\b(?:for|while) .*/

/**
 * Returns the script without its install command, because any line may decide an unknown part of that
 * command. Returns an empty fingerprint if all parts of the command are known.
 */
function fingerprintScript(
  { parsedInstallation, span }: LocatedInstallation,
  textsByFilePath: TextsByFilePath,
): string {
  const scriptLines = (textsByFilePath.get(span.filePath) ?? '').split('\n')
  const commandLines = scriptLines.slice(span.firstLine, span.lastLine + 1)
  const command = commandLines.join('\n')
  if (!hasUnknownParts(parsedInstallation, command)) return ''

  const otherLines = scriptLines.toSpliced(span.firstLine, commandLines.length)
  // A loop that begins on a line of the command is an input too.
  const loopHead = loopHeadPattern.exec(command)?.[0] ?? ''
  // Shell comments start with `#`, like those of YAML.
  const code = stripYamlComments([...otherLines, loopHead].join('\n'))
  // A known version is compared elsewhere, and spacing does not matter.
  const codeWithoutVersion = code.replaceAll(parsedInstallation.chart.version ?? '', '')
  return codeWithoutVersion.replaceAll(/\s+/g, ' ').trim()
}

/** Matches `--namespace "team-$ID"`. */
const computedNamespacePattern = /(?:-n|namespace)[ =:"']+[\w-]*[${]/
/** Matches `--version "$VERSION"`. */
const computedVersionPattern = /version[ =:"']+[${]/
/** Matches the start of `0.34.1` or `v0.34.1`. */
const versionNumberPattern = /^v?\d/

function hasUnknownParts(
  { release, chart, values }: LocatedInstallation['parsedInstallation'],
  command: string,
): boolean {
  const hasComputedName = release.name === undefined
  const hasComputedNamespace = release.namespace === undefined && computedNamespacePattern.test(command)
  const hasComputedVersion =
    !versionNumberPattern.test(chart.version ?? '') && computedVersionPattern.test(command)
  const hasComputedValues = findPlaceholderPaths(values).length > 0
  return hasComputedName || hasComputedNamespace || hasComputedVersion || hasComputedValues
}

/** Matches code that uses a whole folder. */
const folderUsePattern = new RegExp(
  [
    // Terraform's `fileset(…`, the shell's `ls …` and `find …`, or the `source` of a Terraform module as
    // JSON.
    /\b(?:fileset\(|ls |find |source":)[^)\n]{1,100}/.source,
    // A folder before a wildcard or variable, as in `teams/$NAME`.
    /[\w.-]{1,100}"?\/[*$]/.source,
  ].join('|'),
  'g',
)

/** Matches what precedes the wildcard in `for file in *.yaml`. */
const beforeShellWildcard = / in /.source
/**
 * Matches what precedes the wildcard in `fileset(path.module, \"*.yaml\")`. A fingerprint of Terraform is
 * JSON, so the quote is escaped.
 */
const beforeTerraformWildcard = /path\.\w+, ?\\"/.source
/** Matches a wildcard without a folder, and captures an ending such as `.yaml`. */
const wildcardPattern = new RegExp(
  String.raw`(?:${beforeTerraformWildcard}|${beforeShellWildcard})\*(?<ending>[\w.-]+)`,
  'g',
)

/**
 * Lists the files that a fingerprint mentions: by name, by a wildcard, or by their folder. The installer's
 * own file is left out.
 */
function listMentionedFiles(
  fingerprint: string,
  installerPath: string,
  textsByFilePath: TextsByFilePath,
): UnevaluatedInputs['mentionedFiles'] {
  const words = new Set(fingerprint.split(/[^\w.*-]+/))
  const folderUses = fingerprint.match(folderUsePattern) ?? []
  const folderNames = new Set(folderUses.flatMap((code) => code.split(/[^\w.-]+/)))
  const fileEndings = [...fingerprint.matchAll(wildcardPattern)].map(
    (match) => match.groups?.['ending'] ?? '',
  )
  return [...textsByFilePath].filter(([filePath]) => {
    if (filePath === installerPath) return false
    if (words.has(getBaseName(filePath))) return true
    if (fileEndings.some((ending) => filePath.endsWith(ending))) return true
    const parentFolderNames = filePath.split('/').slice(0, -1)
    return parentFolderNames.some((name) => folderNames.has(name))
  })
}
