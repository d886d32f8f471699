import { isObject, type Path } from '../../text/json.ts'
import { mergeValuesFiles } from '../../text/values/coalesce.ts'
import type { FileEncoding } from '../../text/values/decode-file.ts'
import { isSameJson, getAtPath } from '../../text/values/tree.ts'
import { acceptHeaderVersion } from './header-version.ts'
import { findFittingCharts } from './minors.ts'
import { readInput } from './read-input.ts'
import type {
  ImportedRelease,
  ImportOptions,
  ImportResult,
  ReleaseDefinition,
  ReleaseNameAndNamespace,
  ValueLocator,
} from './result.ts'

// Imports several files as one release, like `helm install -f a.yaml -f b.yaml`.

interface InputFile {
  readonly name: string
  readonly text: string
  /** Null if it is not text. */
  readonly encoding?: FileEncoding | null | undefined
  readonly dependencyVersion?: ImportOptions['dependencyVersion']
}

/** An imported file, by its name. */
type NamedImport = readonly [name: string, ImportedRelease]

/** Reads files that are installed together. As in Helm, later ones override earlier ones. */
export async function importFilesAsRelease(
  files: readonly InputFile[],
  options: ImportOptions,
): Promise<ImportResult> {
  const imports: NamedImport[] = []
  for (const { name, text, encoding, dependencyVersion } of files) {
    const result = await readInput(text, { ...options, encoding, dependencyVersion, path: name })
    if (!result.ok) return { ...result, file: name }
    imports.push([name, result])
  }
  const [first] = imports
  if (!first || imports.length > 1) return mergeFiles(imports)
  const [, onlyRelease] = first
  return onlyRelease
}

async function mergeFiles(files: readonly NamedImport[]): Promise<ImportedRelease> {
  const releases = files.map(([, release]) => release)
  const values = mergeValuesFiles(releases.map((release) => release.values))
  const collectWithFileName = <Item>(
    getItems: (release: ImportedRelease) => readonly Item[],
  ): readonly (Item & { file: string })[] =>
    files.flatMap(([file, release]) => getItems(release).map((item) => ({ ...item, file })))
  // Later files win, but the header comment of a values file (`isFile`) never wins over an installer's file.
  const releasesByPriority = [
    ...releases.filter(({ isValuesFile }) => isValuesFile),
    ...releases.filter(({ isValuesFile }) => !isValuesFile),
  ]
  const releasesWithoutHeaderVersion = releases.filter(({ declaredChart }) => !declaredChart?.isFromHeader)
  const versionSources = releasesWithoutHeaderVersion.some(
    ({ exactChartVersion, declaredChart }) => exactChartVersion !== null || declaredChart,
  )
    ? releasesWithoutHeaderVersion
    : releases
  const merged: ImportedRelease = {
    ok: true,
    kind: releases.some(({ kind }) => kind === 'platform') ? 'platform' : 'values',
    title: files.map(([name]) => name).join(', '),
    values,
    locateValue: (path) => locateInFiles(files, path),
    // Looks up how a value is spelled, in the last file that sets it.
    findSpelling: (path, value) =>
      releases
        .findLast((release) => getAtPath(release.values, path) !== undefined)
        ?.findSpelling(path, value) ?? null,
    release: releasesByPriority.reduce<ReleaseNameAndNamespace>(
      (names, { release }) => ({ ...names, ...release }),
      {},
    ),
    installer: releases.findLast(({ installer }) => installer)?.installer ?? null,
    ...(releases.some(({ hasUnknownInputs }) => hasUnknownInputs) && { hasUnknownInputs: true }),
    // The last object or block that installs the release.
    definition: collectWithFileName(({ installer, definition }) =>
      definition && (installer || isHelmfileRelease(definition)) ? [definition] : [],
    ).at(-1),
    wrapperKey: releases.findLast(({ wrapperKey }) => wrapperKey)?.wrapperKey,
    exactChartVersion:
      versionSources.findLast(({ exactChartVersion }) => exactChartVersion !== null)?.exactChartVersion ??
      null,
    declaredChart: versionSources.findLast(({ declaredChart }) => declaredChart)?.declaredChart ?? null,
    ...(await findFittingCharts(values)),
    convertedFromDistro:
      releases.findLast(({ convertedFromDistro }) => convertedFromDistro !== null)?.convertedFromDistro ??
      null,
    // Merged files have no single original text.
    valuesFileText: null,
    file: null,
    valuesOrigin: null,
    isValuesFile: false,
    syntaxDefects: collectWithFileName(({ syntaxDefects }) => syntaxDefects),
    notes: collectWithFileName(({ notes }) => notes),
    usedObjects: releases.flatMap(({ usedObjects }) => usedObjects),
    hasValuesFromSecret: releases.some(({ hasValuesFromSecret }) => hasValuesFromSecret),
  }
  return merged.declaredChart?.isFromHeader ? acceptHeaderVersion(merged) : merged
}

/** Checks whether this is a release of a Helmfile, from its path (`at`) in the file. */
const isHelmfileRelease = (definition: ReleaseDefinition): boolean =>
  definition.format === 'yaml' && definition.objectPath[0] === 'releases'

/**
 * Returns the release with a `find` that also locates values in the other files from which they were merged.
 */
export async function extendLocatorToFiles(
  release: ImportedRelease,
  files: readonly InputFile[],
): Promise<ImportedRelease> {
  const parts: NamedImport[] = []
  for (const { name, text } of files) {
    const part = await readInput(text, { shouldReadLikeHelm: true })
    if (part.ok) parts.push([name, part])
  }
  const find: ValueLocator = (path) => {
    // Another version of a template, or a value that is overridden, can have the same path.
    const value = getAtPath(release.values, path)
    const isSource = ([, part]: NamedImport): boolean => {
      const partValue = getAtPath(part.values, path)
      return partValue === undefined || isObject(partValue) || isSameJson(partValue, value)
    }
    // `depth` is the number of keys of the path that were found.
    const [placeInRelease, placeInPart] = [
      release.locateValue(path),
      locateInFiles(parts.filter(isSource), path),
    ]
    return placeInPart && placeInPart.depth > (placeInRelease?.depth ?? 0) ? placeInPart : placeInRelease
  }
  return parts.length === 0 ? release : { ...release, locateValue: find }
}

/** Locates a path in the last file that has all of it, else in the last file with the longest part of it. */
function locateInFiles(files: readonly NamedImport[], path: Path): ReturnType<ValueLocator> {
  let best: ReturnType<ValueLocator> = null
  for (const [file, { locateValue }] of files) {
    const place = locateValue(path)
    if (place && place.depth >= (best?.depth ?? 0)) best = { ...place, file }
  }
  return best
}
