import { isObject, type Path } from '../core/text/json.ts'
import { mergeValuesInOrder } from '../core/text/values/coalesce.ts'
import type { FileEncoding } from '../core/text/values/decode-file.ts'
import { isSameJson, getAtPath } from '../core/text/values/tree.ts'
import { keepHeaderVersionUnlessOutdated } from './versions/header-version.ts'
import { findTargetAndCompatibleMinors } from './versions/minors.ts'
import { importFileText } from './read-input.ts'
import {
  createCautionNote,
  type EnclosingChart,
  type ImportedRelease,
  type ImportOptions,
  type ImportResult,
  type ReleaseDefinition,
  type ReleaseNameAndNamespace,
  type ValueLocator,
} from './result.ts'
import { t } from '../i18n/index.ts'
import { listIgnoredNullNotes } from './notes/ignored-null-notes.ts'

// Imports several files as one release, like `helm install -f a.yaml -f b.yaml`, and finds the file and line
// that set a value.
//
// A values file that is downloaded from the wizard starts with a "header comment", which names the chart
// version, the release and its namespace. That comment can be out of date, so other sources win over it.

interface InputFile {
  readonly name: string
  readonly text: string
  /** Null if the file is not text. */
  readonly encoding?: FileEncoding | null | undefined
  readonly dependencyVersion?: ImportOptions['dependencyVersion']
  readonly enclosingChart?: ImportOptions['enclosingChart']
}

/** The result of importing one file on its own. */
interface ImportedFile {
  readonly name: string
  /** The release as this file alone describes it. */
  readonly fileRelease: ImportedRelease
}

/** Reads files that are installed together. As in Helm, later files override earlier ones. */
export async function importFilesAsRelease(
  files: readonly InputFile[],
  options: ImportOptions,
): Promise<ImportResult> {
  const importedFiles: ImportedFile[] = []
  for (const { name, text, encoding, dependencyVersion, enclosingChart } of files) {
    const result = await importFileText(text, {
      ...options,
      encoding,
      dependencyVersion,
      enclosingChart,
      path: name,
    })
    if (!result.ok) return { ...result, file: name }
    importedFiles.push({
      name,
      fileRelease: enclosingChart ? await addEnclosingChart(result, enclosingChart) : result,
    })
  }
  const soleFile = importedFiles.length === 1 ? importedFiles[0] : undefined
  if (!soleFile) {
    const merged = await mergeFiles(importedFiles)
    // One file may name the release whose defaults another one has.
    const printedBy =
      merged.declaredChart && !merged.declaredChart.isFromHeader ? merged.exactChartVersion : null
    const needsVersion = merged.versionOfDefaults !== undefined && typeof options.printedBy !== 'string'
    return needsVersion && printedBy ? importFilesAsRelease(files, { ...options, printedBy }) : merged
  }
  const release = soleFile.fileRelease
  if (!release.enclosingChart?.usesOnlyOwnValues) return release
  return { ...release, notes: [...release.notes, ...(await listIgnoredNullNotes(release))] }
}

async function addEnclosingChart(
  release: ImportedRelease,
  enclosingChart: EnclosingChart,
): Promise<ImportedRelease> {
  const { base, ...chartWithoutBase } = enclosingChart
  if (!base) return { ...release, enclosingChart }
  const note = createCautionNote(t`These values are read on top of ${base.name}, as in Helm.`)
  return locateValuesAlsoInReferencedFiles({ ...release, enclosingChart, notes: [...release.notes, note] }, [
    { ...base, enclosingChart: chartWithoutBase },
  ])
}

/** Merges the releases of several files into one. */
async function mergeFiles(files: readonly ImportedFile[]): Promise<ImportedRelease> {
  const fileReleases = files.map(({ fileRelease }) => fileRelease)
  const values = mergeValuesInOrder(fileReleases.map((fileRelease) => fileRelease.values))
  const hasUnknownInputs = fileReleases.some((fileRelease) => fileRelease.hasUnknownInputs)
  const lastConvertedRelease = fileReleases.findLast(
    ({ convertedFromDistro }) => convertedFromDistro !== null,
  )
  const mergedRelease: ImportedRelease = {
    ok: true,
    // One file that comes from vCluster Platform is enough to mark the whole release as such.
    kind: fileReleases.some(({ kind }) => kind === 'platform') ? 'platform' : 'values',
    title: files.map(({ name }) => name).join(', '),
    values,

    // These two functions tell where a value is written, and how it is spelled there, such as `yes` for true.
    locateValue: (path) => locateInFiles(files, path),
    findSpelling: (path, value) =>
      findLastReleaseWithPath(fileReleases, path)?.findSpelling(path, value) ?? null,

    // These fields tell how the release is installed. In general, the last file that has a field wins.
    release: mergeNameAndNamespace(fileReleases),
    installer: fileReleases.findLast(({ installer }) => installer)?.installer ?? null,
    ...(hasUnknownInputs && { hasUnknownInputs: true }),
    definition: findLastInstallerDefinition(files),
    // If vCluster is a dependency of a wrapper chart, its values are below this key.
    wrapperKey: fileReleases.findLast(({ wrapperKey }) => wrapperKey)?.wrapperKey,
    enclosingChart: fileReleases[0]?.enclosingChart,
    ...selectChartVersion(fileReleases),
    versionOfDefaults: fileReleases.findLast(({ versionOfDefaults }) => versionOfDefaults)?.versionOfDefaults,
    gitChart: fileReleases.findLast(({ gitChart }) => gitChart)?.gitChart,
    openChartVersion: fileReleases.findLast(({ openChartVersion }) => openChartVersion)?.openChartVersion,
    installsNewestChart: fileReleases.find((fileRelease) => fileRelease.installsNewestChart)
      ?.installsNewestChart,
    releasePatches: fileReleases.find(({ releasePatches }) => releasePatches)?.releasePatches,
    ...(await findTargetAndCompatibleMinors(values)),
    convertedFromDistro: lastConvertedRelease?.convertedFromDistro ?? null,

    // These fields hold the text of the one imported file, and the position of the values in that text. A
    // merged release has no single text.
    valuesFileText: null,
    file: null,
    valuesOrigin: null,
    isValuesFile: false,

    // These fields are collected from all files.
    syntaxDefects: files.flatMap(({ name, fileRelease }) => addFileName(fileRelease.syntaxDefects, name)),
    notes: files.flatMap(({ name, fileRelease }) => addFileName(fileRelease.notes, name)),
    // The used objects are those from which values were taken, such as ConfigMaps.
    usedObjects: fileReleases.flatMap(({ usedObjects }) => usedObjects),
    hasValuesFromSecret: fileReleases.some(({ hasValuesFromSecret }) => hasValuesFromSecret),
    valuesFromSecrets: fileReleases.flatMap(({ valuesFromSecrets = [] }) => valuesFromSecrets),
  }
  // A version from a header comment may be too old for the settings of the other files.
  return mergedRelease.declaredChart?.isFromHeader
    ? keepHeaderVersionUnlessOutdated(mergedRelease)
    : mergedRelease
}

function addFileName<Item>(items: readonly Item[], fileName: string): readonly (Item & { file: string })[] {
  return items.map((item) => ({ ...item, file: fileName }))
}

function findLastReleaseWithPath(
  fileReleases: readonly ImportedRelease[],
  path: Path,
): ImportedRelease | undefined {
  return fileReleases.findLast(({ values }) => getAtPath(values, path) !== undefined)
}

/**
 * Later files win, except that an installer's file, such as a HelmRelease, always wins over a values file.
 * The reason is that a values file states the name and namespace only in its header comment.
 */
function mergeNameAndNamespace(fileReleases: readonly ImportedRelease[]): ReleaseNameAndNamespace {
  const valuesFiles = fileReleases.filter(({ isValuesFile }) => isValuesFile)
  const installerFiles = fileReleases.filter(({ isValuesFile }) => !isValuesFile)
  let nameAndNamespace: ReleaseNameAndNamespace = {}
  for (const { release: nameAndNamespaceInFile } of [...valuesFiles, ...installerFiles]) {
    nameAndNamespace = { ...nameAndNamespace, ...nameAndNamespaceInFile }
  }
  return nameAndNamespace
}

/**
 * Selects the chart version, which a release has in two fields:
 * - `exactChartVersion` is a version such as `0.35.3`. It is null if the file names only a range.
 * - `declaredChart` has the minor version, such as `0.35`, and tells whether it is from a header comment.
 *
 * Each field is taken from the last file that has it. Header comments count only if no file names a version
 * in another way.
 */
function selectChartVersion(
  fileReleases: readonly ImportedRelease[],
): Pick<ImportedRelease, 'exactChartVersion' | 'declaredChart' | 'missingChartVersion'> {
  const releasesWithoutHeader = fileReleases.filter(({ declaredChart }) => !declaredChart?.isFromHeader)
  const hasVersionOutsideHeader = releasesWithoutHeader.some(
    ({ exactChartVersion, declaredChart }) => exactChartVersion !== null || declaredChart !== null,
  )
  const candidates = hasVersionOutsideHeader ? releasesWithoutHeader : fileReleases
  const declaredChart = candidates.findLast((release) => release.declaredChart)?.declaredChart ?? null
  const { missingChartVersion } = candidates.findLast((release) => release.missingChartVersion) ?? {}
  return {
    ...(!declaredChart && missingChartVersion && { missingChartVersion }),
    exactChartVersion:
      candidates.findLast(({ exactChartVersion }) => exactChartVersion !== null)?.exactChartVersion ?? null,
    declaredChart,
  }
}

/** Returns the last Kubernetes object, Terraform block or Helmfile entry that installs the release. */
function findLastInstallerDefinition(files: readonly ImportedFile[]): ReleaseDefinition | undefined {
  for (const { name, fileRelease } of files.toReversed()) {
    const { definition, installer } = fileRelease
    if (!definition) continue
    // The import records no installer for a Helmfile, so its entries are recognised by their path.
    const isHelmfileEntry = definition.format === 'yaml' && definition.objectPath[0] === 'releases'
    if (installer || isHelmfileEntry) return { ...definition, file: name }
  }
  return undefined
}

/**
 * Returns a copy of the release whose `locateValue` also searches the files from which the release takes
 * values, such as the values files of an Argo CD Application.
 */
export async function locateValuesAlsoInReferencedFiles(
  release: ImportedRelease,
  referencedFiles: readonly InputFile[],
): Promise<ImportedRelease> {
  const importedFiles: ImportedFile[] = []
  for (const { name, text, enclosingChart } of referencedFiles) {
    const result = await importFileText(text, { shouldReadLikeHelm: true, enclosingChart })
    if (result.ok) importedFiles.push({ name, fileRelease: result })
  }
  if (importedFiles.length === 0) return release

  const locateValue: ValueLocator = (path) => {
    const locationInRelease = release.locateValue(path)
    const candidateFiles = importedFiles.filter(
      ({ fileRelease }) => !hasConflictingValue(fileRelease, release, path),
    )
    const locationInFiles = locateInFiles(candidateFiles, path)
    // A text may have only the first keys of a path, such as `sync` of `sync.toHost`. The more keys, the more
    // precise the location.
    const keysFoundInRelease = locationInRelease?.foundKeyCount ?? 0
    const isFileLocationMorePrecise =
      locationInFiles !== null && locationInFiles.foundKeyCount > keysFoundInRelease
    return isFileLocationMorePrecise ? locationInFiles : locationInRelease
  }
  return { ...release, locateValue }
}

/**
 * Checks whether a file has a scalar or list at the path that differs from the release's value. The release
 * has then taken its value from somewhere else, for example from a file that overrides this one.
 */
function hasConflictingValue(fileRelease: ImportedRelease, release: ImportedRelease, path: Path): boolean {
  const valueInFile = getAtPath(fileRelease.values, path)
  if (valueInFile === undefined || isObject(valueInFile)) return false
  return !isSameJson(valueInFile, getAtPath(release.values, path))
}

/**
 * Locates a path in the last file that has all of its keys, else in the last file that has the most of them.
 */
function locateInFiles(files: readonly ImportedFile[], path: Path): ReturnType<ValueLocator> {
  let bestLocation: ReturnType<ValueLocator> = null
  for (const { name, fileRelease } of files) {
    const location = fileRelease.locateValue(path)
    const mostKeysFound: number = bestLocation?.foundKeyCount ?? 0
    if (location && location.foundKeyCount >= mostKeysFound)
      bestLocation = { ...location, file: location.file ?? name }
  }
  return bestLocation
}
