import { type JsonObject, mergeValuesInOrder, type Path } from '../../core/index.ts'
import {
  dropHeaderVersion,
  locateValuesAlsoInReferencedFiles,
  type ImportedRelease,
  type ImportOptions,
  type ImportResult,
  importFilesAsRelease,
} from '../../import/index.ts'
import { type ValuesSource, type NamedFile, listSourceFiles } from '../../repositories/index.ts'
import { importPackageSupport } from './charts.ts'
import type { NamedText, ReadingIo } from '../command.ts'
import { addEnclosingCharts } from './enclosing-chart.ts'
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

  // `lint` can scan a whole folder for releases. Each release that it finds has one of these two fields:

  /** The scan has merged the values from several files. Its result is used instead of importing `files`. */
  readonly finishedImport: ImportedRelease | undefined
  /**
   * The values are imported from `files`. The name, namespace, chart version and installer are taken from
   * this result of the scan, which may have found them in another file, such as a script.
   */
  readonly identityFromFolder: ImportedRelease | undefined
}

interface SplitFiles {
  /** The files with only their vCluster part. Without a wrapper chart, that is the whole file. */
  readonly vclusterFiles: readonly NamedText[]
  /** The merged wrapper values of all files. Empty without a wrapper chart. */
  readonly wrapperValues: JsonObject
  /** Returns the whole text of the first file, with its vCluster part replaced by a new text. */
  readonly replaceInWholeFile: (vclusterText: string) => string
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
  const firstResult = request.finishedImport ?? (await importFiles(io, splitFiles.vclusterFiles, request))
  if (!firstResult.ok) return { ...splitFiles, importResult: firstResult, referencedFiles: [] }
  let imported = request.ignoresHeaderVersion ? dropHeaderVersion(firstResult) : firstResult
  if (request.hasChartOption) imported = dropMissingChartVersion(imported)

  // 3. If a value comes from a ConfigMap, for example, let its position point into the file of that
  //    ConfigMap.
  const referencedFiles = [...listSourceFiles(imported.usedObjects, request.valuesSources)]
  imported = await locateValuesAlsoInReferencedFiles(imported, referencedFiles)
  if (imported.enclosingChart?.base) referencedFiles.push(imported.enclosingChart.base)

  // 4. Apply options such as `--set`. They can change both vCluster's values and the wrapper values.
  const withOptions = await applyHelmSetOptions(io, request.setOptions, {
    imported,
    vclusterPath: request.vclusterPath ?? [],
    wrapperValues: splitFiles.wrapperValues,
  })
  return {
    ...splitFiles,
    wrapperValues: withOptions.wrapperValues,
    importResult: withOptions.imported,
    referencedFiles,
  }
}

/** A chart that the user names wins over the version in the files, so that version needs no package. */
export function dropMissingChartVersion(imported: ImportedRelease): ImportedRelease {
  const { missingChartVersion: _, ...otherFields } = imported
  return otherFields
}

async function splitOffWrapperValues(
  files: readonly NamedText[],
  vclusterPath: Path | undefined,
): Promise<SplitFiles> {
  if (!vclusterPath) return { vclusterFiles: files, wrapperValues: {}, replaceInWholeFile: (text) => text }
  // The code for the user's own charts is loaded on demand.
  const { extractVclusterSection } = await importPackageSupport()
  const parts = files.map((file) => ({ file, section: extractVclusterSection(file.text, vclusterPath) }))
  return {
    vclusterFiles: parts.map(({ file, section }) => ({ ...file, text: section.text })),
    wrapperValues: mergeValuesInOrder(parts.map(({ section }) => section.wrapperValues)),
    replaceInWholeFile: parts[0]?.section.replaceInWholeFile ?? ((text) => text),
  }
}

async function importFiles(
  io: ReadingIo,
  vclusterFiles: readonly NamedText[],
  { importOptions, hasChartOption, identityFromFolder, vclusterPath }: ValuesRequest,
): Promise<ImportResult> {
  // A scan of the folder, or the user's own chart in `--chart`, has already dealt with a wrapper chart.
  const isChartKnown = vclusterPath !== undefined || identityFromFolder !== undefined
  const files = isChartKnown
    ? vclusterFiles
    : await addEnclosingCharts(io, vclusterFiles, vclusterFiles[0]?.name)
  const filesToImport = hasChartOption
    ? files.map((file) => ({ ...file, dependencyVersion: undefined }))
    : files
  const importResult = await importFilesAsRelease(filesToImport, importOptions)
  if (!importResult.ok || !identityFromFolder) return importResult

  // `release` holds the name and the namespace.
  const { release, exactChartVersion, declaredChart, installer, missingChartVersion } = identityFromFolder
  return {
    ...dropMissingChartVersion(importResult),
    release,
    exactChartVersion,
    declaredChart,
    installer,
    ...(missingChartVersion && { missingChartVersion }),
  }
}
