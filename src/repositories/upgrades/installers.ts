import {
  type EvaluatedRepository,
  type FileLine,
  type TracedCluster,
  toNormalizedPath,
  type TracedString,
  toVersionOrRangeFields,
} from '../evaluate/index.ts'
import { isPlaceholder, findPlaceholderPaths } from '../../core/text/values/placeholders.ts'
import { memoize } from '../evaluate/memoize.ts'
import {
  findReadmeInstallations,
  findInstallations,
  type InstallationInFile,
  isReadme,
} from './installer-files.ts'
import { listCandidatePaths } from './installer-paths.ts'
import {
  type FileSpan,
  getSpanStart,
  traceValues,
  createWordFinder,
  type WordFinder,
} from './installer-places.ts'
import {
  createValuesReader,
  type MergedValues,
  mergeValuesLayers,
  resolveValuesPaths,
} from './installer-values.ts'
import { toNamePattern } from './labels.ts'
import { createValuesFileGuesser } from './likely-files.ts'
import { getBaseName } from '../../core/text/basics.ts'

// Evaluates the installers other than Flux and Argo CD: scripts, workflows, Helmfiles and Terraform modules.
// Each release is joined with the values files that it names. An installation has the lines of its command or
// block (`span`), and those of the `call` of its Terraform module, if any.

/**
 * Matches a version that a shell, a template or Terraform fills in, as in `--version "$VERSION"` or
 * `version = var.chart`.
 */
const computedVersionPattern =
  /(?:^\s*|--)(?:chart[-_])?version[\s:="']{1,40}(?:\$|\{\{|(?:local|var|each|include|dependency)\.)/

/**
 * Adds the virtual clusters of these installers to an evaluated repository.
 * @param texts by path, from the root of the repository
 */
export function addScriptAndModuleClusters(
  repository: EvaluatedRepository,
  texts: ReadonlyMap<string, string>,
): EvaluatedRepository {
  const readValuesFile = createValuesReader(texts)
  const guessFiles = createValuesFileGuesser(texts)
  const findWord = createWordFinder(texts)
  const getLines = memoize((filePath) => (texts.get(filePath) ?? '').split('\n'))
  const coveredPaths = new Set<string>()
  const covers = (path: string): boolean => coveredPaths.has(path) || repository.isFileFullyEvaluated(path)

  const clustersByKey = new Map<string, readonly TracedCluster[]>()
  for (const installation of [...findInstallations(texts), ...findReadmeInstallations(texts)]) {
    const { parsedInstallation, span, moduleCallSpan } = installation
    for (const resolvedPaths of resolveValuesPaths(installation, texts, guessFiles)) {
      const merged = mergeValuesLayers(installation, resolvedPaths, readValuesFile)
      if (isReadmeExample(installation, merged, covers)) continue
      for (const { filePath } of [span, moduleCallSpan ?? span, ...merged.files]) coveredPaths.add(filePath)

      const key = formatDuplicateKey(installation, merged)
      if (clustersByKey.has(key)) continue
      const computedVersionAt = findComputedVersionLine(moduleCallSpan ?? span, getLines)
      const cluster = {
        ...createCluster(installation, merged, findWord),
        ...(computedVersionAt && { computedVersionLocation: computedVersionAt }),
        hasUnknownInputs:
          parsedInstallation.kind !== 'terraform' &&
          !isOrdinaryCommand(installation, merged, getLines(span.filePath)),
      }
      const chartFolder = listChartFolders(installation).find((folder) =>
        texts.has(toNormalizedPath(folder, 'Chart.yaml')),
      )
      clustersByKey.set(
        key,
        chartFolder === undefined ? [cluster] : unwrapLocalChart(cluster, chartFolder, repository),
      )
    }
  }
  return {
    ...repository,
    clusters: [repository.clusters, ...clustersByKey.values()].flat(),
    isFileFullyEvaluated: covers,
  }
}

/** A command in a README is only an example, unless it names a values file that nothing else installs. */
function isReadmeExample(
  { span }: InstallationInFile,
  { files }: MergedValues,
  isInstalled: (filePath: string) => boolean,
): boolean {
  if (!isReadme(span.filePath)) return false
  const lastValuesFile = files.at(-1)
  return !lastValuesFile || isInstalled(lastValuesFile.filePath)
}

/**
 * A Makefile or workflow often repeats a script's command, and then gets the same key. Each call of a module
 * has a key of its own.
 */
const formatDuplicateKey = (
  { parsedInstallation, span, moduleCallSpan }: InstallationInFile,
  { files, values }: MergedValues,
): string =>
  JSON.stringify([
    parsedInstallation.release,
    parsedInstallation.release.name ?? toNamePattern(parsedInstallation.unmergedInputs.rawReleaseName ?? ''),
    parsedInstallation.chart.version,
    files.map(({ filePath }) => filePath),
    values,
    parsedInstallation.kind === 'command' ? null : (moduleCallSpan ?? span),
  ])

function findComputedVersionLine(
  { filePath, firstLine, lastLine }: FileSpan,
  getLines: (filePath: string) => readonly string[],
): FileLine | null {
  const offset = getLines(filePath)
    .slice(firstLine, lastLine + 1)
    .findIndex((text) => computedVersionPattern.test(text))
  return offset < 0 ? null : { file: filePath, line: firstLine + offset + 1 }
}

/** If a chart in the repository has vCluster as a dependency, those dependencies are the real clusters. */
function unwrapLocalChart(
  cluster: TracedCluster,
  chartFolder: string,
  repository: EvaluatedRepository,
): readonly TracedCluster[] {
  const dependencies = repository.listWrapperClusters(chartFolder, cluster.values)
  if (dependencies.length === 0) return [cluster]
  return dependencies.map(({ version, versionRange, values, wrapperChart }) => ({
    ...cluster,
    hasUnknownInputs: cluster.tool !== 'terraform',
    version,
    versionRange,
    values,
    wrapperChart,
  }))
}

/** Lists the folders in which the chart may be, unless it comes from a Helm repository. */
const listChartFolders = ({
  parsedInstallation: { chart, kind },
  span,
  moduleCallSpan,
}: InstallationInFile): readonly string[] =>
  chart.name?.includes('/') && !chart.repository
    ? listCandidatePaths(
        chart.name,
        { filePath: span.filePath, callerPath: (moduleCallSpan ?? span).filePath },
        kind === 'command',
      )
    : []

/**
 * Checks whether a command passes nothing but values files, which we have all read. If the rest of the script
 * mentions one of them, it may edit that file first.
 */
function isOrdinaryCommand(
  { parsedInstallation, span }: InstallationInFile,
  { values, files, notes }: MergedValues,
  script: readonly string[],
): boolean {
  const { kind, hasOtherOptions, unmergedInputs } = parsedInstallation
  if (kind !== 'command' || hasOtherOptions || unmergedInputs.setOptions.length > 0 || notes.length > 0)
    return false
  const restOfScript = script.toSpliced(span.firstLine, span.lastLine - span.firstLine + 1).join('\n')
  return (
    files.length > 0 &&
    unmergedInputs.layers.every((layer) => 'file' in layer || Object.keys(layer.values).length === 0) &&
    files.every(({ filePath }) => !restOfScript.includes(getBaseName(filePath))) &&
    findPlaceholderPaths(values).length === 0
  )
}

function createCluster(
  { parsedInstallation, span, moduleCallSpan, moduleArguments = {}, variableFilePaths }: InstallationInFile,
  { values, files, notes }: MergedValues,
  findWord: WordFinder,
): TracedCluster {
  const start = getSpanStart(moduleCallSpan ?? span)
  const traceWord = (value: string | null | undefined): TracedString | null =>
    value == null || value === '' || isPlaceholder(value)
      ? null
      : {
          kind: 'scalar',
          value,
          location: findWord(value, [moduleCallSpan ?? span, span], variableFilePaths) ?? start,
        }
  const name = traceWord(parsedInstallation.release.name)
  const { tool, rawReleaseName } = parsedInstallation.unmergedInputs
  return {
    tool,
    ...(parsedInstallation.installer?.isProtected && { installerObject: { isProtected: true } }),
    // An unknown name stays a placeholder.
    name: name ?? {
      kind: 'scalar',
      value: isPlaceholder(rawReleaseName) && rawReleaseName ? rawReleaseName : '${name}',
      location: start,
    },
    namespace: traceWord(parsedInstallation.release.namespace),
    ...toVersionOrRangeFields(traceWord(parsedInstallation.chart.version)),
    values: traceValues(values, files, parsedInstallation, getSpanStart(span)),
    commandValuesFiles: files.map(({ filePath }) => filePath),
    installingBlock: parsedInstallation.definition && {
      definition: parsedInstallation.definition,
      file: span.filePath,
      call: moduleCallSpan && {
        file: moduleCallSpan.filePath,
        line: moduleCallSpan.firstLine,
        inputs: moduleArguments,
      },
    },
    unreadableValues: [],
    importNotes: notes,
    // A release without a name is named after its `file`, for which the last values file is the better
    // choice.
    file: name || moduleCallSpan ? start.file : (files.at(-1)?.filePath ?? start.file),
    comparisonKey: start.file,
  }
}
