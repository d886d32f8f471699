import type { Installation } from '../../../import/index.ts'
import type { FileSpan } from './installer-places.ts'

// Leaves out the installations of "self-contained" files. An installation is a command or block that installs
// one release, such as `helm install` or a `helm_release` resource.
//
// A file is self-contained if it is YAML or Terraform, and each of its installations can be understood from
// that file alone. For example, a workflow that has its values inline is self-contained. A workflow that
// names a values file is not. Self-contained files are imported one by one in a later step.

interface InstallationInFile {
  readonly parsedInstallation: Installation
  /** The lines of the command or block. */
  readonly span: FileSpan
  /** In a Terraform module that is called, the lines of the `module` block that calls it. Otherwise null. */
  readonly moduleCallSpan: FileSpan | null
}

export const isYamlFile = (filePath: string): boolean => /\.(?:ya?ml|gotmpl)$/.test(filePath)

/** Checks whether an installation takes values from a file. `layers` lists the sources of its values. */
export const usesValuesFiles = ({ unmergedInputs }: Installation): boolean =>
  unmergedInputs.layers.some((layer) => 'file' in layer)

/** Filters the installations of shell scripts, workflows and Helmfiles. */
export function omitSelfContainedScripts<Item extends InstallationInFile>(
  installations: readonly Item[],
): readonly Item[] {
  const filesToKeep = new Set<string>()
  for (const { parsedInstallation, span } of installations) {
    const isSelfContained = isYamlFile(span.filePath) && hasInlineValues(parsedInstallation)
    if (!isSelfContained) filesToKeep.add(span.filePath)
  }
  return installations.filter(({ span }) => filesToKeep.has(span.filePath))
}

/** Checks whether the values are written as YAML in the file of the installation. */
function hasInlineValues(installation: Installation): boolean {
  if (usesValuesFiles(installation)) return false
  // A release that is declared in YAML, as in a Helmfile, has its values in that YAML.
  if (installation.kind !== 'command') return true
  // `valuesOrigin` is the position of the YAML that a command reads, such as a here-document. It is null if
  // the command has only `--set` options.
  return installation.valuesOrigin !== null
}

/** Filters the installations of Terraform files. */
export function omitSelfContainedTerraformFiles<Item extends InstallationInFile>(
  installations: readonly Item[],
): readonly Item[] {
  const filesToKeep = new Set<string>()
  for (const { parsedInstallation, span, moduleCallSpan } of installations) {
    if (moduleCallSpan) {
      // A call connects the calling file with the called file, so neither is self-contained.
      filesToKeep.add(moduleCallSpan.filePath)
      filesToKeep.add(span.filePath)
    }
    const isTerragruntFile = span.filePath.endsWith('.hcl')
    if (isTerragruntFile || usesValuesFiles(parsedInstallation) || isInEvaluatedLoop(parsedInstallation)) {
      filesToKeep.add(span.filePath)
    }
  }
  return installations.filter(({ span }) => filesToKeep.has(span.filePath))
}

/**
 * Checks whether a block has a `count` or `for_each` loop whose items we have evaluated. The import of a
 * single file does not expand loops, so it would lose what we know about the items.
 */
function isInEvaluatedLoop({ unmergedInputs: { loopState } }: Installation): boolean {
  const isItemOfLoop = loopState === 'item'
  const isInEmptyLoop = loopState === 'empty'
  return isItemOfLoop || isInEmptyLoop || loopState === 'too-long'
}
