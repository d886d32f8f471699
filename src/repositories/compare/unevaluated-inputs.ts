import { listTerraformDefinitions } from '../../import/index.ts'
import { findPlaceholderPaths } from '../../core/text/values/placeholders.ts'
import { stripYamlComments } from '../trace/about-vcluster.ts'
import { findRepositoryInstallations, type LocatedInstallation } from '../trace/installers/installer-files.ts'
import { listMentionedFiles } from './mentioned-files.ts'
import {
  fingerprintTerraformLoops,
  fingerprintTerraformRelease,
  indexTerraform,
  type TerraformIndex,
} from './unevaluated-terraform.ts'
import { splitNumberedLines } from '../../core/text/values/positions.ts'

// We cannot run scripts or fully evaluate Terraform, so a change to them may affect a virtual cluster without
// showing in its values. This file therefore builds a "fingerprint": the source text on which the unevaluated
// parts may depend. If the fingerprint differs between two versions of a repository, the effect is reported
// as unknown.
//
// An "installation" is one command of a script, or one block of Terraform, that installs vCluster.

/** The inputs that we could not evaluate. They usually belong to one installation. */
export interface UnevaluatedInputs {
  readonly filePath: string
  /** Undefined if the name is computed. */
  readonly releaseName: string | undefined
  /**
   * True for an installation in a loop with unknown items. The installation can then stand for any number of
   * virtual clusters.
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
  const { release } = installation.parsedInstallation
  // The installer, such as `terraform`, and what we know about a loop around the command or block.
  const { tool, loopState } = installation.parsedInstallation.unmergedInputs
  // An installation inside a Terraform module belongs to the file that calls the module.
  const filePath = installation.moduleCallSpan?.filePath ?? installation.span.filePath
  const fingerprint =
    tool === 'terraform'
      ? fingerprintTerraformRelease(terraform, installation)
      : fingerprintScript(installation, textsByFilePath)
  return {
    filePath,
    releaseName: release.name,
    isInUnknownLoop: loopState === 'unknown' || loopState === 'too-long',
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
    // This flag is only about installations, and these resources are not installations.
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
  const scriptLines = splitNumberedLines(textsByFilePath.get(span.filePath) ?? '')
  const commandLines = scriptLines.slice(span.firstLine, span.lastLine + 1)
  const command = commandLines.join('\n')
  if (!hasUnknownParts(parsedInstallation, command)) return ''

  const otherLines = scriptLines.toSpliced(span.firstLine, commandLines.length)
  // A loop that begins on a line of the command is an input too.
  const loopHead = loopHeadPattern.exec(command)?.[0] ?? ''
  // Shell comments start with `#`, like those of YAML.
  const code = stripYamlComments([...otherLines, loopHead].join('\n'))
  // The script may set the chart version in a line such as `VERSION=0.34.1`. A change of that line has a
  // known effect, so the version is left out of the fingerprint. Spacing does not matter either.
  const { version } = parsedInstallation.chart
  const codeWithoutVersion = version ? code.replaceAll(version, '') : code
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
