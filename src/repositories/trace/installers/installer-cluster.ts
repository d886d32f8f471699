import { getBaseName } from '../../../core/text/basics.ts'
import { hasExternalPlaceholder, findPlaceholderPaths } from '../../../core/text/values/placeholders.ts'
import { type FileLine, type TracedCluster, type TracedString, toVersionOrRangeFields } from '../index.ts'
import type { LocatedInstallation } from './installer-files.ts'
import { type FileSpan, getSpanStart, traceValues, type WordFinder } from './installer-places.ts'
import type { MergedValues } from './installer-values.ts'

// Turns one installation (a Helm command, a Helmfile entry or a Terraform block) into a traced virtual
// cluster, whose name, version and values know the file and line that set them.
//
// A span is a range of lines in a file. `span` has the lines of the installation. If the installation is
// inside a Terraform module, `moduleCallSpan` has the lines of the `module` block that calls it.

interface RepositoryLookups {
  /** Finds the line on which a word is written: in the given spans, or else in the given files. */
  readonly findWord: WordFinder
  readonly getLines: (filePath: string) => readonly string[]
}

/**
 * Matches a version that a shell, a template or Terraform fills in, as in `--version "$VERSION"` or
 * `version = var.chart`.
 */
const computedVersionPattern =
  /(?:^\s*|--)(?:chart[-_])?version[\s:="']{1,40}(?:\$|\{\{|(?:local|var|each|include|dependency)\.)/

export function traceInstallation(
  installation: LocatedInstallation,
  mergedValues: MergedValues,
  { findWord, getLines }: RepositoryLookups,
): TracedCluster {
  const { parsedInstallation, span, moduleCallSpan } = installation
  const cluster = createCluster(installation, mergedValues, findWord)
  const computedVersionLocation = findComputedVersionLine(moduleCallSpan ?? span, getLines)
  // The wizard prints its own Helm command for an upgrade. If it does not know all that the installation
  // passes to Helm, that command cannot replace the user's. For Terraform, no Helm command is printed.
  const isTerraform = parsedInstallation.kind === 'terraform'
  const hasUnknownInputs =
    !isTerraform && !usesOnlyKnownValuesFiles(installation, mergedValues, getLines(span.filePath))
  if (!computedVersionLocation) return { ...cluster, hasUnknownInputs }
  return { ...cluster, computedVersionLocation, hasUnknownInputs }
}

function createCluster(
  installation: LocatedInstallation,
  { values, files: valuesFiles, notes }: MergedValues,
  findWord: WordFinder,
): TracedCluster {
  const { parsedInstallation, span, moduleCallSpan, variableFilePaths } = installation
  // `unmergedInputs` has what the installation passes to Helm, as it is written there.
  const { release, chart, installer, unmergedInputs } = parsedInstallation
  // The installation of a Terraform module starts at the block that calls the module.
  const outermostSpan = moduleCallSpan ?? span
  const startLocation = getSpanStart(outermostSpan)
  const addLocation = (word: string | null | undefined): TracedString | null => {
    if (!word || hasExternalPlaceholder(word)) return null
    const location = findWord(word, [outermostSpan, span], variableFilePaths) ?? startLocation
    return { kind: 'scalar', value: word, location }
  }
  const name = addLocation(release.name)
  // If the name is unknown, reports name the cluster after its `file`. A values file such as
  // `values/team-a.yaml` says more than a script such as `deploy.sh`, so the last values file becomes the
  // `file` then.
  const isNamedAfterValuesFile = !name && !moduleCallSpan
  const lastValuesFilePath = valuesFiles.at(-1)?.filePath ?? startLocation.file
  return {
    tool: unmergedInputs.tool,
    // A release is protected if Terraform has `prevent_destroy` for it.
    ...(installer?.isProtected && { installerObject: { isProtected: true } }),
    name: name ?? createPlaceholderName(unmergedInputs.rawReleaseName, startLocation),
    namespace: addLocation(release.namespace),
    ...toVersionOrRangeFields(addLocation(chart.version)),
    ...(chart.gitChart && { gitChart: chart.gitChart }),
    values: traceValues(values, valuesFiles, parsedInstallation, getSpanStart(span)),
    commandValuesFiles: valuesFiles.map(({ filePath }) => filePath),
    installingBlock: getInstallingBlock(installation),
    unreadableValues: [],
    importNotes: notes,
    file: isNamedAfterValuesFile ? lastValuesFilePath : startLocation.file,
    // When two versions of a repository are compared, this key tells apart clusters of the same name.
    comparisonKey: startLocation.file,
  }
}

/** Represents an unknown name: as the installer writes it, such as `preview-${PR}`, or else as `${name}`. */
function createPlaceholderName(writtenName: string | null | undefined, location: FileLine): TracedString {
  const value = writtenName && hasExternalPlaceholder(writtenName) ? writtenName : '${name}'
  return { kind: 'scalar', value, location }
}

/**
 * Returns the Terraform block or Helmfile entry of a release, with the call of its module if there is one.
 */
function getInstallingBlock({
  parsedInstallation: { definition },
  span,
  moduleCallSpan,
  moduleArguments = {},
}: LocatedInstallation): TracedCluster['installingBlock'] {
  if (!definition) return undefined
  const moduleCall = moduleCallSpan && {
    file: moduleCallSpan.filePath,
    line: moduleCallSpan.firstLine,
    inputs: moduleArguments,
  }
  return { definition, file: span.filePath, call: moduleCall }
}

function findComputedVersionLine(
  { filePath, firstLine, lastLine }: FileSpan,
  getLines: RepositoryLookups['getLines'],
): FileLine | null {
  const spanLines = getLines(filePath).slice(firstLine, lastLine + 1)
  const indexInSpan = spanLines.findIndex((line) => computedVersionPattern.test(line))
  // The lines of a span are counted from 0, and those of the result from 1.
  return indexInSpan < 0 ? null : { file: filePath, line: firstLine + indexInSpan + 1 }
}

/**
 * Checks whether an installation is a command that passes only values files to Helm, and we know the whole
 * content of these files.
 */
function usesOnlyKnownValuesFiles(
  { parsedInstallation, span }: LocatedInstallation,
  { values, files, notes }: MergedValues,
  scriptLines: readonly string[],
): boolean {
  const { kind, hasUnreproducibleOptions, unmergedInputs } = parsedInstallation
  if (kind !== 'command') return false
  // "Other options" are those that the wizard's command would drop, such as another kubectl context.
  if (hasUnreproducibleOptions || unmergedInputs.setOptions.length > 0) return false
  // The import leaves a note for whatever it has missed or guessed.
  if (notes.length > 0 || files.length === 0) return false
  // Each layer is one source of values: either a file, or values that are written in the script.
  const hasInlineValues = unmergedInputs.layers.some(
    (layer) => !('file' in layer) && Object.keys(layer.values).length > 0,
  )
  if (hasInlineValues) return false

  const commandLineCount = span.lastLine - span.firstLine + 1
  const restOfScript = scriptLines.toSpliced(span.firstLine, commandLineCount).join('\n')
  // If the script mentions a values file elsewhere, it may edit that file, for example with `sed -i`.
  const mayScriptEditFiles = files.some(({ filePath }) => restOfScript.includes(getBaseName(filePath)))
  return !mayScriptEditFiles && findPlaceholderPaths(values).length === 0
}
