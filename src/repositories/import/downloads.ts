import { secretsFolder } from '../../core/exchange/installers/index.ts'
import { secretValuesFile } from '../../core/exchange/installers/shared/private-files.ts'
import {
  getBaseName,
  addVclusterPrefix,
  readFileHeader,
  listPathsLeftInSecretsFile,
} from '../../core/index.ts'
import { getFolderPath } from '../../core/text/basics.ts'
import { listClusterFilePaths, type TracedCluster, toVersionOrRangeFields } from '../trace/traced-cluster.ts'
import type { EvaluatedRepository } from '../trace/index.ts'
import { toNormalizedPath } from '../trace/repository.ts'
import { parseTracedFile } from '../trace/read-traced.ts'
import {
  type FileLine,
  isTracedMap,
  getTracedMap,
  mergeTraced,
  getTracedString,
  type TracedMap,
  createTracedMap,
  type TracedString,
} from '../trace/traced.ts'
import { splitNumberedLines } from '../../core/text/values/positions.ts'

// Finds the virtual clusters in files that a user has downloaded from this wizard and committed. If a
// download has secrets, its installer is in a private folder that stays out of Git, so the normal evaluation
// misses its clusters. We recognise the values file of such a download by a comment, which lists the secret
// settings.
//
// Such a download has one of two layouts:
// - For one virtual cluster: a values file, and beside it a second values file with the secrets.
// - For a fleet: a shared values file, and beside it `clusters/NAME.yaml` with the parameters of each virtual
//   cluster. The ApplicationSet that joins them is in the private folder.

/** Adds the virtual clusters of such downloads, unless the repository already uses their files. */
export function addClustersFromWizardDownloads(
  repository: EvaluatedRepository,
  textsByPath: ReadonlyMap<string, string>,
): EvaluatedRepository {
  const usedPaths = new Set(
    [...repository.clusters, ...repository.unreferencedClusters].flatMap(listClusterFilePaths),
  )
  const valuesFilePaths = [...textsByPath]
    .filter(([path, text]) => !usedPaths.has(path) && hasSecretSettingsComment(text))
    .map(([path]) => path)
  const downloadedClusters = valuesFilePaths.flatMap((valuesFilePath) =>
    traceDownload(valuesFilePath, textsByPath, usedPaths),
  )
  const downloadedPaths = new Set(downloadedClusters.flatMap(listClusterFilePaths))
  return {
    ...repository,
    clusters: [...repository.clusters, ...downloadedClusters],
    // A fully evaluated file is not imported again on its own.
    isFileCoveredByEvaluation: (path) =>
      downloadedPaths.has(path) || repository.isFileCoveredByEvaluation(path),
  }
}

/** Checks whether a values file has the comment that lists its secret settings. */
function hasSecretSettingsComment(text: string): boolean {
  const settingsToSkip = {}
  return listPathsLeftInSecretsFile(text, settingsToSkip).length > 0
}

/** Returns the virtual clusters of the download whose values file is at `valuesFilePath`. */
function traceDownload(
  valuesFilePath: string,
  textsByPath: ReadonlyMap<string, string>,
  usedPaths: ReadonlySet<string>,
): readonly TracedCluster[] {
  const values = readYamlMap(valuesFilePath, textsByPath)
  if (!values) return []

  const downloadFolder = getFolderPath(valuesFilePath)
  const clustersFolder = toNormalizedPath(downloadFolder, 'clusters')
  const parameterPaths = [...textsByPath.keys()].filter((path) => getFolderPath(path) === clustersFolder)
  const isFleet = parameterPaths.length > 0
  if (isFleet) {
    const unusedPaths = parameterPaths.filter((path) => !usedPaths.has(path))
    const parameterMaps = unusedPaths
      .map((path) => readYamlMap(path, textsByPath))
      .filter((parameters) => parameters !== null)
    return parameterMaps
      .map((parameters) => traceFleetCluster(values, parameters))
      .filter((cluster) => cluster !== null)
  }

  const secretValues = readYamlMap(toNormalizedPath(downloadFolder, secretValuesFile), textsByPath)
  if (!secretValues) return []
  const valuesText = textsByPath.get(valuesFilePath) ?? ''
  const cluster = traceSingleCluster(valuesText, values, secretValues)
  return cluster ? [cluster] : []
}

/**
 * Reads a file as traced YAML, in which each value knows its file and line. Returns null if the file is
 * missing or invalid.
 */
function readYamlMap(path: string, textsByPath: ReadonlyMap<string, string>): TracedMap | null {
  const text = textsByPath.get(path)
  if (text === undefined) return null
  const result = parseTracedFile(text, path)
  if (!result.ok) return null
  return result.documents.find(isTracedMap) ?? createTracedMap({ file: path, line: 1 })
}

function createTracedString(value: string, location: FileLine): TracedString {
  return { kind: 'scalar', value, location }
}

/** Takes the name, namespace and version from the header comment of the values file. */
function traceSingleCluster(
  valuesText: string,
  values: TracedMap,
  secretValues: TracedMap,
): TracedCluster | null {
  const header = readFileHeader(valuesText)
  if (!header) return null
  const valuesFilePath = values.location.file
  // The parsed header has no line number, so we take the first line that mentions its version.
  const headerLineIndex = splitNumberedLines(valuesText).findIndex((line) =>
    line.includes(` ${header.version}`),
  )
  const headerLine = { file: valuesFilePath, line: headerLineIndex + 1 }
  return {
    tool: 'helm',
    name: createTracedString(header.name, headerLine),
    namespace: createTracedString(header.namespace, headerLine),
    ...toVersionOrRangeFields(createTracedString(header.version, headerLine)),
    isVersionFromHeader: true,
    values: mergeTraced(values, secretValues),
    // These are the files that the `helm` command of the download passes with `--values`.
    commandValuesFiles: [valuesFilePath, secretValues.location.file],
    unreadableValues: [],
    file: valuesFilePath,
  }
}

/**
 * Takes the version and overrides from the parameters in `clusters/NAME.yaml`, and the name from that path.
 */
function traceFleetCluster(sharedValues: TracedMap, parameters: TracedMap): TracedCluster | null {
  const version = getTracedString(parameters, ['version'])
  const overrides = getTracedMap(parameters, ['overrides'])
  if (!version || !overrides) return null
  const parametersPath = version.location.file
  const name = getBaseName(parametersPath).replace(/\.yaml$/, '')
  // The wizard always gives the ApplicationSet this path, name and namespace.
  const applicationSetPath = `${secretsFolder}/applicationset.yaml`
  const applicationSet = { kind: 'ApplicationSet', name: 'vclusters', namespace: 'argocd' } as const
  return {
    tool: 'argo-cd',
    // No line has the name or the namespace, so both point to the line of the version.
    name: createTracedString(name, version.location),
    namespace: createTracedString(addVclusterPrefix(name), version.location),
    ...toVersionOrRangeFields(version),
    values: mergeTraced(sharedValues, overrides),
    // This marks the shared file as part of the virtual cluster, even if all its values are overridden.
    commandValuesFiles: [sharedValues.location.file],
    // The secret values are in the ApplicationSet, of which Git has no copy, not even an encrypted one.
    unreadableValues: [{ name: applicationSetPath, encryptedText: null }],
    installerObject: {
      name: addVclusterPrefix(name),
      namespace: applicationSet.namespace,
      owners: [applicationSet],
    },
    file: parametersPath,
    // When two versions of a repository are compared, a virtual cluster is recognised by its name and this
    // key. The key is the outermost file that installs the virtual cluster, so all members of the fleet share
    // it.
    comparisonKey: applicationSetPath,
  }
}
