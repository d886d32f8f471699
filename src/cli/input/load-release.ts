import {
  formatChartVersion,
  defaultConfig,
  type JsonObject,
  type LoadedChart,
  inferReleaseNameFromSelectors,
  type InstallerId,
  type Release,
} from '../../core/index.ts'
import {
  describeVersionFromHeader,
  getVersionKnownOnlyFromHeader,
  type ImportedRelease,
  type ImportOptions,
  type ImportResult,
  type TextWithNewValues,
  writeValuesBackOrExtract,
} from '../../import/index.ts'
import { findPrivateTextsNewToFile, listSecrets } from '../../core/cluster/secrets/index.ts'
import {
  addsSecretToCommittableFile,
  findNewestMinorInRange,
  type ValuesSource,
  type NamedFile,
} from '../../repositories/index.ts'
import { loadChartOption, chooseImportTarget } from './charts.ts'
import { type NamedText, type PathOrText, type ReadingIo, helmTemplateDefaults } from '../command.ts'
import { importValues } from './import-values.ts'
import { printRemarks } from './print-remarks.ts'
import type { HelmSetOptionValues } from './set-values.ts'
import { readPathOrText } from './read-input.ts'
import { loadChartVersionOrThrow, warnIfVersionUnverified } from './built-in-charts.ts'

// Turns the files and options of a command into one release: its values, its chart, and its name and
// namespace.
//
// A "wrapper chart" is a chart of the user that has vCluster as a dependency. Its values files have
// vCluster's values below a key, such as `vcluster:`.
//
// The "header" of a values file is the comment at its top. It may state the chart version.

/** Options that identify the virtual cluster and its values. */
export interface ReleaseInput extends HelmSetOptionValues {
  readonly file?: readonly PathOrText[] | undefined
  /** The `--chart` option: a version, or the path of the user's own chart. */
  readonly chart?: string | undefined
  /** The release name. */
  readonly name?: string | undefined
  readonly namespace?: string | undefined
  /**
   * The `--release` option. If the files contain several releases, it selects one. Without it, `name` does.
   */
  readonly release?: string | undefined
  /** Ignores the chart version in the header. Setting `chart` has that effect too. */
  readonly ignoresHeader?: boolean
  /** The file's content, if it has already been read. Replaces `file`. */
  readonly alreadyReadFile?: NamedText | undefined
  /** Objects in other files, such as ConfigMaps and Secrets, from which the file may take values. */
  readonly valuesSources?: readonly ValuesSource[] | undefined

  // If `lint` has found the release by scanning a folder, the scan sets one of the next two fields.

  /**
   * The release with its values, which the scan has merged from several files. The input file is then not
   * imported again.
   */
  readonly finishedImport?: ImportedRelease | undefined
  /**
   * The name, namespace, chart version and installer, which the scan may have found anywhere in the folder.
   * The values still come from the input file.
   */
  readonly identityFromFolder?: ImportedRelease | undefined
}

/** Checks whether the release was found by a scan of a folder. */
export const isFromFolderScan = ({ finishedImport, identityFromFolder }: ReleaseInput): boolean =>
  (finishedImport ?? identityFromFolder) !== undefined

type NameAndNamespace = Pick<Release, 'name' | 'namespace'>

/** The release that a command is about: its values, and the chart that they are for. */
export interface LoadedRelease {
  /** The input files. For a wrapper chart, only the vCluster part of each, with the original line numbers. */
  readonly inputFiles: readonly NamedText[]
  /** Puts a new text for the vCluster part back into the whole file. Only for a single input file. */
  readonly replaceInWholeFile: (text: string) => string
  /**
   * Other files that supply some of the values, such as the file of a ConfigMap that a HelmRelease refers to.
   */
  readonly referencedFiles: readonly NamedFile[]
  readonly importResult: ImportResult
  /**
   * Returns the text of the input file with `values` in place of its current values. Only for a single input
   * file. There are two special results:
   * - If we cannot find the place of the values in the file, the text has only the values. `isWholeFile` is
   *   then false.
   * - The result is null if the file would gain a secret, such as a password from a Secret that the file
   *   refers to.
   */
  readonly rewriteValuesInFile: (
    imported: ImportedRelease,
    values: JsonObject,
  ) => Promise<TextWithNewValues | null>
  readonly chart: LoadedChart
  /** Neither the options nor the files name a chart that we have. */
  readonly isChartAssumed: boolean
  /** The chart version, if only the header states it. */
  readonly versionFromHeader: string | undefined
  readonly release: NameAndNamespace
  /**
   * The fields of `release` that have default values, because neither the options nor the files give them.
   */
  readonly defaultedFields: readonly ('name' | 'namespace')[]
}

/** Stands in if a command gets no file, so that the chart defaults are used. */
export const emptyValuesFile: NamedText = { name: 'values', text: '' }

/**
 * Loads the release that a command is about. Its chart, name and namespace come from the options, else from
 * the files, else from the defaults. Remarks about the files go to standard error.
 * @throws UsageError
 */
export async function loadRelease(
  io: ReadingIo,
  input: ReleaseInput,
  defaultNames: NameAndNamespace,
): Promise<LoadedRelease> {
  // 1. Load the chart that `--chart` names. This comes first, so that an unknown chart is reported whatever
  //    the files contain.
  const chartOption = input.chart === undefined ? null : await loadChartOption(io, input.chart)
  await warnIfVersionUnverified(io, input.chart)
  const hasChartOption = chartOption !== null
  // The user has a chart of their own if `--chart` is a path instead of a version.
  const userChart = chartOption?.userChart

  // 2. Import the values.
  const importOptions = buildImportOptions(input, chartOption?.chart)
  const { vclusterFiles, wrapperValues, replaceInWholeFile, importResult, referencedFiles } =
    await importValues(io, {
      files: await readInputFiles(io, input),
      importOptions,
      setOptions: input,
      valuesSources: input.valuesSources ?? [],
      hasChartOption,
      vclusterPath: userChart?.valuesPrefix,
      ignoresHeaderVersion: hasChartOption || input.ignoresHeader === true,
      finishedImport: input.finishedImport,
      identityFromFolder: input.identityFromFolder,
    })
  // Register the secrets in the values, so that they are hidden in the output.
  if (importResult.ok) io.secrets?.addRelease(importResult)

  // 3. Choose the chart. The user's own chart may be a wrapper chart, which also needs the values outside the
  //    vCluster part. Without `--chart`, the files decide.
  const chart = userChart
    ? userChart.withWrapperValues(wrapperValues)
    : (chartOption?.chart ?? (await loadChartForFiles(io, input, vclusterFiles, importResult)))

  return {
    inputFiles: vclusterFiles,
    replaceInWholeFile,
    referencedFiles,
    importResult,
    rewriteValuesInFile: createFileRewriter(vclusterFiles[0] ?? emptyValuesFile, importOptions),
    chart,
    isChartAssumed: !hasChartOption && importResult.ok && !isChartKnown(importResult),
    versionFromHeader: reportVersionFromHeader(io, vclusterFiles, importResult),
    ...resolveNames(input, importResult, defaultNames),
  }
}

/** A range, or no version at all, makes an installer take the newest chart. */
function isChartKnown({
  declaredChart,
  installsNewestChart,
  openChartVersion,
  targetMinor,
}: ImportedRelease): boolean {
  const range = openChartVersion ?? (installsNewestChart ? '*' : null)
  return declaredChart !== null || (range !== null && findNewestMinorInRange(range) === targetMinor)
}

function buildImportOptions(input: ReleaseInput, requestedChart: LoadedChart | undefined): ImportOptions {
  return {
    release: input.release ?? input.name,
    ...(requestedChart && chooseImportTarget(requestedChart)),
    shouldReadLikeHelm: true,
    objectsFromOtherFiles: (input.valuesSources ?? []).map(({ object }) => object),
  }
}

/** Returns the input files, or one empty file if the command has none. */
async function readInputFiles(io: ReadingIo, input: ReleaseInput): Promise<readonly NamedText[]> {
  if (input.alreadyReadFile) {
    io.secrets?.addInput(input.alreadyReadFile.text, input.alreadyReadFile.name)
    return [input.alreadyReadFile]
  }
  const files: NamedText[] = []
  for (const file of input.file ?? []) files.push(await readPathOrText(io, file))
  return files.length > 0 ? files : [emptyValuesFile]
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
  if (!importResult.ok) return loadChartVersionOrThrow(defaultConfig.chart)
  const { declaredChart, targetMinor } = importResult
  if (declaredChart) {
    const patchVersion = importResult.exactChartVersion?.match(patchVersionPattern)?.[0]
    return loadChartVersionOrThrow(patchVersion ?? declaredChart.minor)
  }
  // The files name no chart, so the import has set `targetMinor` to the newest version that fits the values.
  // A scan of a folder prints no remark about that, because the remark would repeat for many files.
  if (!isFromFolderScan(input) && targetMinor !== defaultConfig.chart) {
    const message = `Chart ${formatChartVersion(targetMinor)} is used, the newest one with all of these settings.`
    printRemarks(io, files, [{ kind: 'note', message }])
  }
  return loadChartVersionOrThrow(targetMinor)
}

/** If only the header states the chart version, this prints a remark and returns that version. */
function reportVersionFromHeader(
  io: ReadingIo,
  files: readonly NamedText[],
  importResult: ImportResult,
): string | undefined {
  const version = importResult.ok ? getVersionKnownOnlyFromHeader(importResult) : undefined
  if (version) printRemarks(io, files, [{ kind: 'note', message: describeVersionFromHeader(version) }])
  return version
}

function resolveNames(
  input: ReleaseInput,
  importResult: ImportResult,
  defaultNames: NameAndNamespace,
): Pick<LoadedRelease, 'release' | 'defaultedFields'> {
  const namesInFiles = importResult.ok ? importResult.release : {}
  const name = input.name ?? namesInFiles.name
  const namespace = input.namespace ?? namesInFiles.namespace
  const statedNames = { name, namespace }
  const fallbackNames = chooseFallbackNames(importResult, defaultNames)
  return {
    release: { name: name ?? fallbackNames.name, namespace: namespace ?? fallbackNames.namespace },
    defaultedFields: (['name', 'namespace'] as const).filter((field) => statedNames[field] === undefined),
  }
}

/** Returns the name and namespace to use if neither the options nor the files state them. */
function chooseFallbackNames(importResult: ImportResult, defaultNames: NameAndNamespace): NameAndNamespace {
  // A command that imitates `helm template` has Helm's default name, `release-name`. Such a command must not
  // guess another name, because Helm does not.
  const imitatesHelmTemplate = defaultNames.name === helmTemplateDefaults.name
  if (imitatesHelmTemplate || !importResult.ok) return defaultNames
  // A label selector in the values may contain the release name. That name is better than the default.
  return inferReleaseNameFromSelectors(importResult.values, defaultNames)
}

function createFileRewriter(
  { name, text }: NamedText,
  importOptions: ImportOptions,
): LoadedRelease['rewriteValuesInFile'] {
  return async (importedRelease, values) => {
    const replacement = await writeValuesBackOrExtract(text, importedRelease, values, {
      ...importOptions,
      enclosingChart: importedRelease.enclosingChart,
    })
    // A text with only the values is never written over the file, so it may contain secrets.
    if (!replacement.isWholeFile) return replacement
    const changedFile = { name, before: text, after: replacement.text }
    const secrets = [...listSecrets(values), ...findPrivateTextsNewToFile(values, importedRelease, text)]
    return addsSecretToCommittableFile(changedFile, secrets) ? null : replacement
  }
}

/** Returns the release name and namespace, each only if the options or the files give it. */
export function getExplicitReleaseNames({
  release,
  defaultedFields,
}: LoadedRelease): Partial<NameAndNamespace> {
  const names: { name?: string; namespace?: string } = {}
  if (!defaultedFields.includes('name')) names.name = release.name
  if (!defaultedFields.includes('namespace')) names.namespace = release.namespace
  return names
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
