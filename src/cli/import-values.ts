import { type JsonObject, mergeValuesInOrder, type Path } from '../core/index.ts'
import {
  dropHeaderVersion,
  locateValuesAlsoInReferencedFiles,
  type ImportedRelease,
  type ImportOptions,
  type ImportResult,
  importFilesAsRelease,
} from '../core/exchange/import/index.ts'
import { type ValuesSource, type NamedFile, listSourceFiles } from '../repositories/index.ts'
import { importPackageSupport } from './charts.ts'
import type { NamedText, ReadingIo } from './command.ts'
import { addDependencyVersions } from './read-files.ts'
import { type HelmSetOptionValues, applyHelmSetOptions } from './set-values.ts'

// Imports the values of vCluster from the files of a command, and applies options such as `--set` to them.
//
// A "wrapper chart" is a chart of the user that has vCluster as a dependency. Its values files have
// vCluster's values below a key, such as `vcluster:`. The rest of such a file holds the "wrapper values".

interface ValuesRequest {
  readonly files: readonly NamedText[]
  readonly importOptions: ImportOptions
  readonly setOptions: HelmSetOptionValues
  /** Objects such as ConfigMaps from which the files may take values, each with the file that contains it. */
  readonly valuesSources: readonly ValuesSource[]
  /** Whether the user has passed `--chart`. */
  readonly hasChartOption: boolean
  /**
   * The path of vCluster's values in the user's own chart, such as `['vcluster']`. Undefined for a built-in
   * chart.
   */
  readonly vclusterPath: Path | undefined
  /**
   * Ignores a chart version that is stated in the header, which is the comment at the top of a values file.
   */
  readonly ignoresHeaderVersion: boolean
  /** If this is set, it is used instead of importing `files`. */
  readonly finishedImport: ImportedRelease | undefined
  /** If this is set, its name, namespace, chart version and installer replace those that `files` state. */
  readonly identityFromFolder: ImportedRelease | undefined
}

interface SplitFiles {
  /** The files with only their vCluster part. Without a wrapper chart, that is the whole file. */
  readonly vclusterFiles: readonly NamedText[]
  /** The merged wrapper values of all files. Empty without a wrapper chart. */
  readonly wrapperValues: JsonObject
  /** Puts a new text for the vCluster part back into the first file. */
  readonly insertIntoWrapperValues: (vclusterText: string) => string
}

interface ImportedValues extends SplitFiles {
  /** The values of vCluster and what the files say about the release, or the reason why the import failed. */
  readonly importResult: ImportResult
  /** The files of those `valuesSources` from which values were taken. */
  readonly referencedFiles: readonly NamedFile[]
}

export async function importValues(io: ReadingIo, request: ValuesRequest): Promise<ImportedValues> {
  // 1. Separate the vCluster part of each file from the wrapper values.
  const splitFiles = await splitOffWrapperValues(request.files, request.vclusterPath)

  // 2. Import the vCluster parts.
  const importResult = request.finishedImport ?? (await importFiles(io, splitFiles.vclusterFiles, request))
  if (!importResult.ok) return { ...splitFiles, importResult, referencedFiles: [] }
  let release = request.ignoresHeaderVersion ? dropHeaderVersion(importResult) : importResult

  // 3. If a value comes from a ConfigMap, for example, let its position point into the file of that
  //    ConfigMap.
  const referencedFiles = [...listSourceFiles(release.usedObjects, request.valuesSources)]
  release = await locateValuesAlsoInReferencedFiles(release, referencedFiles)

  // 4. Apply options such as `--set`. They can change both vCluster's values and the wrapper values.
  const { imported, wrapperValues } = await applyHelmSetOptions(io, request.setOptions, {
    imported: release,
    vclusterPath: request.vclusterPath ?? [],
    wrapperValues: splitFiles.wrapperValues,
  })
  return { ...splitFiles, wrapperValues, importResult: imported, referencedFiles }
}

async function splitOffWrapperValues(
  files: readonly NamedText[],
  vclusterPath: Path | undefined,
): Promise<SplitFiles> {
  if (!vclusterPath)
    return { vclusterFiles: files, wrapperValues: {}, insertIntoWrapperValues: (text) => text }
  // The code for the user's own charts is loaded on demand.
  const { extractVclusterSection } = await importPackageSupport()
  const parts = files.map((file) => ({ file, section: extractVclusterSection(file.text, vclusterPath) }))
  return {
    vclusterFiles: parts.map(({ file, section }) => ({ ...file, text: section.text })),
    wrapperValues: mergeValuesInOrder(parts.map(({ section }) => section.wrapperValues)),
    insertIntoWrapperValues: parts[0]?.section.replaceInWholeFile ?? ((text) => text),
  }
}

async function importFiles(
  io: ReadingIo,
  vclusterFiles: readonly NamedText[],
  { importOptions, hasChartOption, identityFromFolder }: ValuesRequest,
): Promise<ImportResult> {
  // If nothing else supplies the chart version, we look for a Chart.yaml beside each file. The Chart.yaml of
  // a wrapper chart has the version in its dependency on vCluster.
  const isVersionSupplied = hasChartOption || identityFromFolder !== undefined
  const filesToImport = isVersionSupplied ? vclusterFiles : await addDependencyVersions(io, vclusterFiles)
  const importResult = await importFilesAsRelease(filesToImport, importOptions)
  if (!importResult.ok || !identityFromFolder) return importResult

  const { release: nameAndNamespace, exactChartVersion, declaredChart, installer } = identityFromFolder
  return { ...importResult, release: nameAndNamespace, exactChartVersion, declaredChart, installer }
}
