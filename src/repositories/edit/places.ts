import {
  isSameJson,
  getAtPath,
  type JsonObject,
  memoizePerObject,
  type Path,
  readValues,
} from '../../core/index.ts'
import { read } from '../../core/text/values/tree.ts'
import { getTracedValue, type TracedValue } from '../evaluate/traced.ts'
import {
  type BlockExtent,
  listYamlBlocks,
  findBlockOfKey,
  listEntriesOnLine,
  type YamlBlock,
} from '../evaluate/yaml-blocks.ts'
import type { NamedFile } from '../upgrades/identify.ts'
import type { TracedClusterWithFiles } from '../upgrades/imported-cluster.ts'

// Finds the places in the user's files from which a virtual cluster takes its values, and those to which new
// values can be written. A "block" is a YAML document, or the YAML in a literal string inside one.

/** A block that holds some of a virtual cluster's values. */
export interface ValueBlock {
  readonly file: NamedFile
  readonly block: YamlBlock
  /** The path of the values in the block, such as `spec.values` in a HelmRelease. */
  readonly valuesPath: Path
}

/**
 * Finds the block that sets the value at `path`. Returns null if the value is not written as a key, as in a
 * parameter or a JSON patch.
 */
export function findValueBlock(cluster: TracedClusterWithFiles, path: Path): ValueBlock | null {
  const node = path.length === 0 ? undefined : getTracedValue(cluster.values, path)
  if (!node) return null
  const { file: filePath, line } = node.location
  const file = cluster.getFile(filePath)
  const match = findBlockOfKey(file, line, path)
  return match && { file, block: match.block, valuesPath: match.at }
}

function* walkPaths(node: TracedValue, path: Path): Generator<Path> {
  yield path
  if (node.kind === 'map') for (const [key, value] of node.entries) yield* walkPaths(value, [...path, key])
}

/** Lists all blocks from which a virtual cluster takes values. */
export function listValueBlocks(cluster: TracedClusterWithFiles): readonly ValueBlock[] {
  const blocksByKey = new Map<string, ValueBlock>()
  for (const path of walkPaths(cluster.values, [])) {
    const valueBlock = findValueBlock(cluster, path)
    if (valueBlock) blocksByKey.set(formatPlaceKey(valueBlock), valueBlock)
  }
  return [...blocksByKey.values()]
}

/** A place to which values can be written. Unlike a `ValueBlock`, it may have none yet. */
export interface ValuesPlace extends Omit<ValueBlock, 'block'> {
  readonly block: BlockExtent
}

/** Returns a text that identifies a place, for use in maps and comparisons. */
export const formatPlaceKey = ({ file, block, valuesPath }: ValuesPlace): string =>
  JSON.stringify([file.name, block.start, valuesPath])

/**
 * Checks whether we can edit a file. SOPS files and Helm's lock files have a checksum, and an encoding other
 * than UTF-8 would be lost.
 */
export const isWritableFile = ({ name, encoding = 'utf-8', text }: NamedFile): boolean =>
  encoding === 'utf-8' && !name.endsWith('.lock') && !/^sops:/m.test(text)

/**
 * Checks whether a file name is unsafe in a patch or command: it could leave the folder, enter `.git`, or be
 * read as an option or as another line. Names from a zip file can contain anything.
 */
export const isUnsafePath = (name: string): boolean => /^[-/:]|(?:^|\/)\.(?:\.|git)\/|[\p{Cc}\\]/iu.test(name)

/** Parses a block, once. Returns null if it is not a map. */
export const parseBlockContent = memoizePerObject(({ text }: BlockExtent): JsonObject | null => {
  const content = readValues(text)
  return content.ok ? content.values : null
})

/**
 * Checks whether a place takes any setting. A wrapper chart, which has vCluster as a dependency, passes on
 * only what is below that dependency's key, and `global`.
 */
export const isBelowWrapperKey = (
  { wrapperChart }: TracedClusterWithFiles,
  { valuesPath }: ValuesPlace,
): boolean => !wrapperChart || valuesPath.at(-1) === wrapperChart.key.at(-1)

/** Lists the values files that the installer of a virtual cluster names, including those without values. */
export const listValuesFiles = (cluster: TracedClusterWithFiles): readonly NamedFile[] =>
  [...(cluster.commandValuesFiles ?? []), ...(cluster.gitOpsValuesFiles ?? [])].map(cluster.getFile)

/**
 * Lists the places to which a virtual cluster's values can be written: first those that already have values,
 * then likely ones, such as an empty values file, or next to its version or name. The latter are guesses,
 * which `computeEditedFiles` verifies.
 */
export const listWritablePlaces = memoizePerObject(
  (cluster: TracedClusterWithFiles): readonly ValuesPlace[] => {
    const placesWithValues = listValueBlocks(cluster)
    const places = [
      ...placesWithValues,
      ...listPlacesInEmptyFiles(cluster, placesWithValues),
      ...guessPlacesNearVersionOrName(cluster),
    ]
    const uniquePlaces = new Map(places.map((place) => [formatPlaceKey(place), place])).values()
    return [...uniquePlaces].filter(
      ({ file, block }) => isWritableFile(file) && parseBlockContent(block) !== null,
    )
  },
)

/** Lists the last document of each values file that has no values for this cluster yet. */
function listPlacesInEmptyFiles(
  cluster: TracedClusterWithFiles,
  placesWithValues: readonly ValuesPlace[],
): readonly ValuesPlace[] {
  const { wrapperChart, getFile } = cluster
  const valuesFiles = [
    ...listValuesFiles(cluster),
    ...(wrapperChart ? [getFile(wrapperChart.valuesFile)] : []),
  ]
  const hasValues = (file: NamedFile): boolean =>
    placesWithValues.some((place) => place.file === file && isBelowWrapperKey(cluster, place))
  return valuesFiles
    .filter((file) => !hasValues(file))
    .flatMap((file) => {
      const lastDocument = listYamlBlocks(file).findLast(({ indent }) => indent === 0)
      return lastDocument ? [{ file, block: lastDocument, valuesPath: wrapperChart?.key ?? [] }] : []
    })
}

/** Guesses places in the blocks that have the version, name or namespace of a cluster. */
function guessPlacesNearVersionOrName(cluster: TracedClusterWithFiles): readonly ValuesPlace[] {
  const { version, versionRange, name, namespace, wrapperChart } = cluster
  const fileLines = [version, versionRange, name, namespace].flatMap((field) => field?.location ?? [])
  const places: ValuesPlace[] = []
  for (const { file: filePath, line } of fileLines) {
    const file = cluster.getFile(filePath)
    for (const { block, path: key } of listEntriesOnLine(file, line))
      for (const path of guessValuesPaths(parseBlockContent(block) ?? {}, key))
        places.push({ file, block, valuesPath: [...path, ...(wrapperChart?.key ?? [])] })
  }
  return places
}

/**
 * Guesses the paths at which a document accepts values, given that it has a virtual cluster's version or name
 * at `key`. For example, an Application with `spec.source.targetRevision` accepts them at
 * `spec.source.helm.valuesObject`.
 */
function guessValuesPaths(document: JsonObject, key: Path): readonly Path[] {
  const parent = key.slice(0, -1)
  if (document['kind'] === 'HelmRelease') return [['spec', 'values']]
  if (key.at(-1) === 'targetRevision') return guessArgoValuesPaths(document, parent)
  // The version of a chart in the repository is not in the Application, so only its name leads here.
  if (document['kind'] === 'Application' && getAtPath(document, ['spec', 'source', 'path']))
    return guessArgoValuesPaths(document, ['spec', 'source'])
  // An entry of Kustomize's `helmCharts`, such as `helmCharts[0]`.
  if (parent[0] === 'helmCharts' && parent.length === 2) return [[...parent, 'valuesInline']]
  // In the parameters for an ApplicationSet, any empty map may take the values, such as `overrides: {}`.
  return Object.entries(read.object(document, parent)).flatMap(([name, value]) =>
    isSameJson(value, {}) ? [[...parent, name]] : [],
  )
}

/** Argo CD ignores `helm.values` if `helm.valuesObject` exists, so adding it would drop those values. */
const guessArgoValuesPaths = (document: JsonObject, source: Path): readonly Path[] =>
  getAtPath(document, [...source, 'helm', 'values']) ? [] : [[...source, 'helm', 'valuesObject']]
