import {
  defaultConfig,
  type JsonObject,
  type LoadedChart,
  mergeValuesInOrder,
  inferReleaseNameFromSelectors,
  type InstallerId,
  type Release,
} from '../core/index.ts'
import {
  describeVersionFromComment,
  dropHeaderVersion,
  locateValuesAlsoInReferencedFiles,
  getVersionKnownOnlyFromHeader,
  type ImportedRelease,
  type ImportOptions,
  type ImportResult,
  importFilesAsRelease,
  type TextWithNewValues,
  writeValuesBackOrExtract,
} from '../core/exchange/import/index.ts'
import { listSecrets } from '../core/cluster/secrets/index.ts'
import {
  addsSecretToCommittableFile,
  type ValuesSource,
  type NamedFile,
  listSourceFiles,
} from '../repositories/index.ts'
import { loadChartOption, importPackageSupport, findBuiltInMinorOrNewest } from './charts.ts'
import { type NamedText, type PathOrText, type ReadingIo, helmTemplateDefaults } from './command.ts'
import { addDependencyVersions } from './read-files.ts'
import { printRemarks } from './print-remarks.ts'
import { type HelmSetOptionValues, applyHelmSetOptions } from './set-values.ts'
import { readPathOrText } from './read-input.ts'
import { loadBuiltInChartOrThrow, warnIfVersionUnverified } from './built-in-charts.ts'

// Turns the files and options of a command into one release: its values, its name and namespace, and its
// chart.
//
// `--chart` names either a version of our built-in chart, or the path of a chart that the user supplies
// (`userChart`). The user's chart may be a wrapper chart, which has vCluster as a dependency. The values
// files of a wrapper chart have vCluster's values below a key, such as `vcluster:`.
//
// The "header" of a values file is the comment at its top. It may state the chart version.

/** Options that identify the virtual cluster and its values. */
export interface ReleaseInput extends HelmSetOptionValues {
  readonly file?: readonly PathOrText[] | undefined
  readonly chart?: string | undefined
  /** The release name. */
  readonly name?: string | undefined
  readonly namespace?: string | undefined
  /**
   * The `--release` option, which says which virtual cluster to load if the files contain several. Without
   * it, `name` selects the virtual cluster.
   */
  readonly release?: string | undefined
  /**
   * A finished import, which is used in place of importing a file. A scan of a folder sets this if it has
   * already merged the values from the files of a repository.
   */
  readonly releaseFromRepository?: ImportedRelease | undefined
  /**
   * Supplies only the name, version and installer, while the values are imported from the file as usual. A
   * scan of a folder sets this for a release in a single file, because other files may state those three
   * facts.
   */
  readonly releaseFromSingleFile?: ImportedRelease | undefined
  /** The file's content, if it has already been read. Replaces `file`. */
  readonly alreadyReadFile?: NamedText | undefined
  /** Objects in other files, such as ConfigMaps and Secrets, from which the file may take values. */
  readonly valuesSources?: readonly ValuesSource[] | undefined
  /** Ignores the chart version in the header. Setting `chart` has that effect too. */
  readonly ignoresHeader?: boolean
}

/** The release that a command is about: its values, and the chart that they are for. */
export interface LoadedRelease {
  /** The input files. For a wrapper chart, only the vCluster part of each, with the original line numbers. */
  readonly inputFiles: readonly NamedText[]
  /** Puts a new text for the vCluster part back into the whole file. Only for a single input file. */
  readonly insertIntoWrapperValues: (text: string) => string
  /**
   * Other files that supply some of the values, such as the file of a ConfigMap that a HelmRelease refers to.
   */
  readonly referencedFiles: readonly NamedFile[]
  readonly importResult: ImportResult
  /**
   * Returns the text of the input file with `values` in place of its current values. Returns null if that
   * would add a secret to the file, such as a password from a Secret that the file refers to. Only for a
   * single input file.
   */
  readonly rewriteValuesInFile: (
    imported: ImportedRelease,
    values: JsonObject,
  ) => Promise<TextWithNewValues | null>
  readonly chart: LoadedChart
  /** The chart version, if only the header states it. */
  readonly versionFromComment: string | undefined
  /** The name and namespace of the release. */
  readonly release: Pick<Release, 'name' | 'namespace'>
  /**
   * The fields of `release` that neither the options nor the files give, so that they have default values.
   */
  readonly defaultedFields: readonly ('name' | 'namespace')[]
}

type ReleaseNames = LoadedRelease['release']

/** The chart that `--chart` names; null without that option. */
type ChartOption = Awaited<ReturnType<typeof loadChartOption>> | null

/** The input files, split into the values of vCluster and those of a wrapper chart. */
interface SplitFiles {
  readonly vclusterFiles: readonly NamedText[]
  /** For each file, the values outside the vCluster part. The list is empty without a wrapper chart. */
  readonly wrapperValuesByFile: readonly JsonObject[]
  /** Puts a new text for the vCluster part back into the first file. */
  readonly insertIntoWrapperValues: (vclusterText: string) => string
}

interface ImportedFiles {
  readonly importResult: ImportResult
  readonly referencedFiles: readonly NamedFile[]
}

/** Without a file, the chart defaults are used. */
export const emptyValuesFile: NamedText = { name: 'values', text: '' }

/**
 * Loads the release that a command is about. Chart and names come from the options, else from the files, else
 * from the defaults. Notes about the files go to standard error.
 * @param defaultNames A command that imitates `helm template` passes the object `helmTemplateDefaults`
 *   itself. No name is then guessed from the values, because Helm would not do that.
 * @throws UsageError
 */
export async function loadRelease(
  io: ReadingIo,
  input: ReleaseInput,
  defaultNames: ReleaseNames,
): Promise<LoadedRelease> {
  // Report an unknown chart first, whatever the files contain.
  const chartOption = input.chart === undefined ? null : await loadChartOption(io, input.chart)
  await warnIfVersionUnverified(io, input.chart)

  const files = await readInputFiles(io, input)
  const { vclusterFiles, wrapperValuesByFile, insertIntoWrapperValues } = await splitFiles(files, chartOption)
  const importedFiles = await importFiles(io, input, vclusterFiles, chartOption)
  const { importResult, wrapperValues } = await applySetOptions(io, input, chartOption, {
    importResult: importedFiles.importResult,
    wrapperValues: mergeValuesInOrder(wrapperValuesByFile),
  })
  // Registers the secrets in the values, so that they are hidden in the output.
  if (importResult.ok) io.secrets?.addInput(importResult.values)

  const chart =
    getChartOfOption(chartOption, wrapperValues) ??
    (await loadChartForFiles(io, input, vclusterFiles, importResult))
  const versionFromComment = reportVersionFromHeader(io, vclusterFiles, importResult)
  return {
    inputFiles: vclusterFiles,
    insertIntoWrapperValues,
    referencedFiles: importedFiles.referencedFiles,
    importResult,
    rewriteValuesInFile: createFileRewriter(
      vclusterFiles[0] ?? emptyValuesFile,
      buildImportOptions(input, chartOption),
    ),
    chart,
    versionFromComment,
    ...resolveNames(input, importResult, defaultNames),
  }
}

/** Returns the release name and namespace, each only if the options or the files give it. */
export function getExplicitReleaseNames({ release, defaultedFields }: LoadedRelease): Partial<ReleaseNames> {
  const names: { name?: string; namespace?: string } = {}
  if (!defaultedFields.includes('name')) names.name = release.name
  if (!defaultedFields.includes('namespace')) names.namespace = release.namespace
  return names
}

/** Whether the file was found in a folder. Notes that would repeat for many files are then left out. */
export const isFromFolderScan = ({ releaseFromRepository, releaseFromSingleFile }: ReleaseInput): boolean =>
  (releaseFromRepository ?? releaseFromSingleFile) !== undefined

/** Without any file, it returns one empty file. */
async function readInputFiles(io: ReadingIo, input: ReleaseInput): Promise<readonly NamedText[]> {
  if (input.alreadyReadFile) {
    io.secrets?.addInput(input.alreadyReadFile.text, input.alreadyReadFile.name)
    return [input.alreadyReadFile]
  }
  const files: NamedText[] = []
  for (const file of input.file ?? []) files.push(await readPathOrText(io, file))
  return files.length > 0 ? files : [emptyValuesFile]
}

/** Separates the vCluster part of each file, if `--chart` names a chart that the user supplies. */
async function splitFiles(files: readonly NamedText[], chartOption: ChartOption): Promise<SplitFiles> {
  const userChart = chartOption?.userChart
  if (!userChart)
    return { vclusterFiles: files, wrapperValuesByFile: [], insertIntoWrapperValues: (text) => text }
  const packageSupport = await importPackageSupport()
  const parts = files.map((file) => ({
    file,
    section: packageSupport.extractVclusterSection(file.text, userChart.valuesPrefix),
  }))
  return {
    vclusterFiles: parts.map(({ file, section }) => ({ ...file, text: section.text })),
    wrapperValuesByFile: parts.map(({ section }) => section.wrapperValues),
    insertIntoWrapperValues: parts[0]?.section.replaceInWholeFile ?? ((text) => text),
  }
}

/** Imports the values, and follows their references to other files. */
async function importFiles(
  io: ReadingIo,
  input: ReleaseInput,
  files: readonly NamedText[],
  chartOption: ChartOption,
): Promise<ImportedFiles> {
  const hasChartOption = chartOption !== null
  // `--chart` or the scan of a folder supplies the chart version. Without them, a values file may still lie
  // beside the Chart.yaml of a wrapper chart, whose dependency on vCluster tells the version.
  const isVersionSupplied = hasChartOption || isFromFolderScan(input)
  const filesToImport = isVersionSupplied ? files : await addDependencyVersions(io, files)
  const importResult = await importUnlessAlreadyImported(input, filesToImport, chartOption)
  if (!importResult.ok) return { importResult, referencedFiles: [] }

  const shouldIgnoreHeaderVersion = hasChartOption || input.ignoresHeader
  const importedRelease = shouldIgnoreHeaderVersion ? dropHeaderVersion(importResult) : importResult
  const usedValuesSources = importedRelease.usedObjects
  const referencedFiles = [...listSourceFiles(usedValuesSources, input.valuesSources ?? [])]
  // Positions of settings must also be found in the referenced files.
  return {
    importResult: await locateValuesAlsoInReferencedFiles(importedRelease, referencedFiles),
    referencedFiles,
  }
}

async function importUnlessAlreadyImported(
  input: ReleaseInput,
  files: Parameters<typeof importFilesAsRelease>[0],
  chartOption: ChartOption,
): Promise<ImportResult> {
  if (input.releaseFromRepository) return input.releaseFromRepository
  const importResult = await importFilesAsRelease(files, buildImportOptions(input, chartOption))
  if (!importResult.ok || !input.releaseFromSingleFile) return importResult
  // The scan of the folder knows the names, version and installer better than the file alone.
  const { release: releaseNames, exactChartVersion, declaredChart, installer } = input.releaseFromSingleFile
  return { ...importResult, release: releaseNames, exactChartVersion, declaredChart, installer }
}

function buildImportOptions(input: ReleaseInput, chartOption: ChartOption): ImportOptions {
  const referableObjects = (input.valuesSources ?? []).map(({ object }) => object)
  return {
    release: input.release ?? input.name,
    chart: chartOption ? findBuiltInMinorOrNewest(chartOption.chart) : undefined,
    shouldReadLikeHelm: true,
    objectsFromOtherFiles: referableObjects,
  }
}

interface VclusterAndWrapperValues {
  readonly importResult: ImportResult
  readonly wrapperValues: JsonObject
}

/** Applies options such as `--set`, which can change the values of vCluster and those of a wrapper chart. */
async function applySetOptions(
  io: ReadingIo,
  input: ReleaseInput,
  chartOption: ChartOption,
  { importResult, wrapperValues }: VclusterAndWrapperValues,
): Promise<VclusterAndWrapperValues> {
  if (!importResult.ok) return { importResult, wrapperValues }
  const vclusterPath = chartOption?.userChart?.valuesPrefix ?? []
  const changed = await applyHelmSetOptions(io, input, {
    imported: importResult,
    vclusterPath,
    wrapperValues,
  })
  return { importResult: changed.imported, wrapperValues: changed.wrapperValues }
}

/** Returns the chart that `--chart` names. A chart of the user needs the wrapper's values to render. */
function getChartOfOption(chartOption: ChartOption, wrapperValues: JsonObject): LoadedChart | undefined {
  if (chartOption?.userChart) return chartOption.userChart.withWrapperValues(wrapperValues)
  return chartOption?.chart
}

/** Matches a version with exactly three numbers, such as `0.30.3`. */
const patchVersionPattern = /^\d+\.\d+\.\d+$/

/** Loads the chart that the files name, or else the newest one that has all of their settings. */
async function loadChartForFiles(
  io: ReadingIo,
  input: ReleaseInput,
  files: readonly NamedText[],
  importResult: ImportResult,
): Promise<LoadedChart> {
  if (!importResult.ok) return loadBuiltInChartOrThrow(defaultConfig.chart)
  const { declaredChart, targetMinor } = importResult
  if (declaredChart) {
    const patchVersion = importResult.exactChartVersion?.match(patchVersionPattern)?.[0]
    return loadBuiltInChartOrThrow(patchVersion ?? declaredChart.minor)
  }
  // The files name no chart, so the import has set `targetMinor` to the newest version that fits the values.
  if (!isFromFolderScan(input) && targetMinor !== defaultConfig.chart) {
    const message = `Chart ${targetMinor} is used, the newest one with all of these settings.`
    printRemarks(io, files, [{ kind: 'note', message }])
  }
  return loadBuiltInChartOrThrow(targetMinor)
}

/** If only the header states the chart version, this prints a note and returns that version. */
function reportVersionFromHeader(
  io: ReadingIo,
  files: readonly NamedText[],
  importResult: ImportResult,
): string | undefined {
  const version = importResult.ok ? getVersionKnownOnlyFromHeader(importResult) : undefined
  if (version) printRemarks(io, files, [{ kind: 'note', message: describeVersionFromComment(version) }])
  return version
}

function resolveNames(
  input: ReleaseInput,
  importResult: ImportResult,
  defaultNames: ReleaseNames,
): Pick<LoadedRelease, 'release' | 'defaultedFields'> {
  const namesInFiles = importResult.ok ? importResult.release : {}
  // The values may reveal the release name, in a label selector that contains it. That name is better than
  // the default. But a command that imitates `helm template` must keep Helm's default names.
  const imitatesHelmTemplate = defaultNames === helmTemplateDefaults
  const fallbackNames =
    importResult.ok && !imitatesHelmTemplate
      ? inferReleaseNameFromSelectors(importResult.values, defaultNames)
      : defaultNames
  return {
    release: {
      name: input.name ?? namesInFiles.name ?? fallbackNames.name,
      namespace: input.namespace ?? namesInFiles.namespace ?? fallbackNames.namespace,
    },
    defaultedFields: (['name', 'namespace'] as const).filter(
      (field) => (input[field] ?? namesInFiles[field]) === undefined,
    ),
  }
}

function createFileRewriter(
  { name, text }: NamedText,
  importOptions: ImportOptions,
): LoadedRelease['rewriteValuesInFile'] {
  return async (importedRelease, values) => {
    const replacement = await writeValuesBackOrExtract(text, importedRelease, values, importOptions)
    // If the place of the values was not found, the result has only the values. It is never written over the
    // file, so it may contain secrets.
    if (!replacement.isWholeFile) return replacement
    const changedFile = { name, before: text, after: replacement.text }
    return addsSecretToCommittableFile(changedFile, listSecrets(values)) ? null : replacement
  }
}

/**
 * Returns the installer that a file describes, with its details. If `--installer` names a different
 * installer, it returns that one, without details.
 */
export function chooseInstaller(
  requestedId: InstallerId | undefined,
  importedInstaller: ImportedRelease['installer'],
): ImportedRelease['installer'] {
  if (requestedId === undefined || requestedId === importedInstaller?.tool) return importedInstaller
  return { tool: requestedId }
}
