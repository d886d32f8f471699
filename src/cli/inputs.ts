import {
  defaultConfig,
  explainTemplateError,
  type JsonObject,
  type LoadedChart,
  mergeValuesFiles,
  renameToMatchSelectors,
  type RenderedValues,
  renderValues,
  type ToolId,
  removePlaceholders,
} from '../core/index.ts'
import {
  describeHeaderVersion,
  dropHeaderVersion,
  extendLocatorToFiles,
  getHeaderVersion,
  type ImportedRelease,
  type ImportResult,
  importFilesAsRelease,
  type ReplacedValues,
  replaceValues,
} from '../core/exchange/import/index.ts'
import { listSecrets } from '../core/cluster/secrets/index.ts'
import { exposesSecret, type ValuesSource, type NamedFile, listSourceFiles } from '../repositories/index.ts'
import { loadChart, importPackageSupport, findNearestMinor } from './charts.ts'
import {
  type CommandInput,
  describeRejection,
  type Input,
  type InputIo,
  notePatchRelease,
  readSource,
  renderDefaults,
  requireVersion,
} from './command.ts'
import { addDependencyVersions } from './read-files.ts'
import { type FileRemark, listFileRemarks } from './remarks.ts'
import { type SetOptions, applySetFlags } from './set-values.ts'
import type { Release } from '../core/config.ts'

// Turns the files and options of a command into one release: its values, its name and namespace, and its
// chart.
//
// A wrapper chart is the user's own chart that has vCluster as a dependency. Its values files have vCluster's
// values below a key, such as `vcluster:`.

/** Options that identify the virtual cluster and its values. */
export interface ReleaseInput extends SetOptions {
  readonly file?: readonly Input[] | undefined
  readonly chart?: string | undefined
  /** Selects the virtual cluster if the files contain several. Defaults to `name`. */
  readonly release?: string | undefined
  /** The result of evaluating the whole repository. If set, it is used instead of importing the files. */
  readonly evaluated?: ImportedRelease | undefined
  /**
   * The file as imported with the rest of its folder. Supplies the name, version and installer that other
   * files give it.
   */
  readonly inFolder?: ImportedRelease | undefined
  /** The file's content, if it has already been read. Replaces `file`. */
  readonly source?: CommandInput | undefined
  /** Objects in other files, such as ConfigMaps and Secrets, from which the file may take values. */
  readonly holders?: readonly ValuesSource[] | undefined
  /** Ignores the version in a header comment, as `chart` does. */
  readonly ignoresHeader?: boolean
  readonly name?: string | undefined
  readonly namespace?: string | undefined
}

/** The release that a command is about: its values, and the chart that they are for. */
export interface LoadedRelease {
  /** The input files. For a wrapper chart, only the vCluster part of each, with the original line numbers. */
  readonly sources: readonly CommandInput[]
  /** Puts a new text for the vCluster part back into the whole file. Only for a single input file. */
  readonly whole: (text: string) => string
  /**
   * Other files that supply some of the values, such as the file of a ConfigMap that a HelmRelease refers to.
   */
  readonly parts: readonly NamedFile[]
  readonly imported: ImportResult
  /**
   * Returns the text of the input file with `values` in place of its current values; null if that would add a
   * secret to it, such as one of a Secret that it refers to. Only for a single input file.
   */
  readonly rewrite: (imported: ImportedRelease, values: JsonObject) => Promise<ReplacedValues | null>
  readonly version: LoadedChart
  /** The chart version, if a header comment has decided it. */
  readonly headerVersion: string | undefined
  readonly release: Pick<Release, 'name' | 'namespace'>
  /**
   * The fields of `release` that neither the options nor the files give, so that they have default values.
   */
  readonly assumed: readonly ('name' | 'namespace')[]
}

/** Returns the release name and namespace, each only if the options or the files give it. */
export const getStatedRelease = ({ release, assumed }: LoadedRelease): Partial<LoadedRelease['release']> => ({
  ...(!assumed.includes('name') && { name: release.name }),
  ...(!assumed.includes('namespace') && { namespace: release.namespace }),
})

/** Without a file, the chart defaults are used. */
export const noFile: CommandInput = { name: 'values', text: '' }

/** Reads the files of a command. Without any, it returns one empty file. */
async function readInputFiles(io: InputIo, input: ReleaseInput): Promise<readonly CommandInput[]> {
  if (input.source) {
    io.secrets?.add(input.source.text, input.source.name)
    return [input.source]
  }
  const files: CommandInput[] = []
  for (const file of input.file ?? []) files.push(await readSource(io, file))
  return files.length > 0 ? files : [noFile]
}

/**
 * Reads the files of a command. Chart and release come from the options, else from the files, else from the
 * defaults. Notes about the files go to standard error. @throws UsageError
 */
export async function loadRelease(
  io: InputIo,
  input: ReleaseInput,
  defaults: LoadedRelease['release'],
): Promise<LoadedRelease> {
  // Report an unknown chart first, whatever the files contain.
  const chart = input.chart === undefined ? null : await loadChart(io, input.chart)
  await notePatchRelease(io, input.chart)
  const files = await readInputFiles(io, input)

  // In the user's wrapper chart, the values of vCluster are below a key. Only that part of each file is
  // imported.
  const userChart = chart?.own ?? null
  const packages = userChart && (await importPackageSupport())
  const sections = packages
    ? files.map(({ text }) => packages.extractVclusterSection(text, userChart.below))
    : []
  const vclusterPath = userChart?.below ?? []
  const sources = files.map((file, index) => ({ ...file, text: sections[index]?.text ?? file.text }))

  // Import the values, follow their references to other files, and apply the --set options.
  const { holders = [] } = input
  const options = {
    release: input.release ?? input.name,
    chart: chart ? findNearestMinor(chart.version) : undefined,
    asWritten: true,
    // The objects in other files to which the values may refer.
    around: holders.map(({ object }) => object),
  }
  const filesWithCharts = chart || isInFolder(input) ? sources : await addDependencyVersions(io, sources)
  const parsed =
    input.evaluated ??
    applyFolderIdentity(await importFilesAsRelease(filesWithCharts, options), input.inFolder)
  const withoutHeader = parsed.ok && (chart || input.ignoresHeader) ? dropHeaderVersion(parsed) : parsed
  // `taken` says from which of those objects the import took values.
  const referencedFiles = withoutHeader.ok ? [...listSourceFiles(withoutHeader.taken, holders)] : []
  const located = withoutHeader.ok
    ? await extendLocatorToFiles(withoutHeader, referencedFiles)
    : withoutHeader
  const wrapperValues = mergeValuesFiles(sections.map((section) => section.outer))
  const { imported, around: wrapperValuesWithFlags } = located.ok
    ? await applySetFlags(io, input, { imported: located, below: vclusterPath, around: wrapperValues })
    : { imported: located, around: wrapperValues }
  if (imported.ok) io.secrets?.add(imported.values)

  // Choose the chart version and the names.
  const importedNames = imported.ok ? imported.release : {}
  const version = chart?.version ?? (await chooseChartVersion(io, sources, imported, isInFolder(input)))
  const headerVersion = imported.ok ? getHeaderVersion(imported) : undefined
  if (headerVersion)
    printRemarks(io, sources, [{ kind: 'note', message: describeHeaderVersion(headerVersion) }])
  // `helm template` has a fixed default name, whatever the values. Other commands default to the name that
  // selectors in the values use.
  const defaultNames =
    imported.ok && defaults !== renderDefaults ? renameToMatchSelectors(imported.values, defaults) : defaults
  return {
    sources,
    whole: sections[0]?.restore ?? ((text) => text),
    parts: referencedFiles,
    imported,
    rewrite: async (release, values) => {
      const { name, text } = sources[0] ?? noFile
      const replaced = await replaceValues(text, release, values, options)
      const file = { name, before: text, after: replaced.text }
      return replaced.isExact && exposesSecret(file, listSecrets(values)) ? null : replaced
    },
    version: userChart ? userChart.with(wrapperValuesWithFlags) : version,
    headerVersion,
    release: {
      name: input.name ?? importedNames.name ?? defaultNames.name,
      namespace: input.namespace ?? importedNames.namespace ?? defaultNames.namespace,
    },
    assumed: (['name', 'namespace'] as const).filter(
      (part) => (input[part] ?? importedNames[part]) === undefined,
    ),
  }
}

/** Whether the file was found in a folder. Notes that would repeat for many files are then left out. */
export const isInFolder = ({ evaluated, inFolder }: ReleaseInput): boolean =>
  (evaluated ?? inFolder) !== undefined

/** Takes the name, version and installer from the rest of the folder, which a file alone may not state. */
function applyFolderIdentity(imported: ImportResult, inFolder: ImportedRelease | undefined): ImportResult {
  if (!imported.ok || !inFolder) return imported
  const { release, version, chart, installer } = inFolder
  return { ...imported, release, version, chart, installer }
}

/** Returns the chart version that the files name, or else the newest one that has all of their settings. */
async function chooseChartVersion(
  io: InputIo,
  sources: readonly CommandInput[],
  imported: ImportResult,
  isQuiet: boolean,
): Promise<LoadedChart> {
  if (!imported.ok) return requireVersion(defaultConfig.chart)
  const { chart: statedChart, target: newestFittingMinor } = imported
  if (statedChart) {
    const patchRelease = imported.version?.match(/^\d+\.\d+\.\d+$/)?.[0]
    return requireVersion(patchRelease ?? statedChart.minor)
  }
  if (!isQuiet && newestFittingMinor !== defaultConfig.chart)
    printRemarks(io, sources, [
      {
        kind: 'note',
        message: `Chart ${newestFittingMinor} is used, the newest one with all of these settings.`,
      },
    ])
  return requireVersion(newestFittingMinor)
}

/** Prints remarks on standard error. */
export function printRemarks(
  io: InputIo,
  sources: readonly CommandInput[],
  remarks: readonly FileRemark[],
): void {
  for (const { kind, message, line, file } of remarks) {
    const name = file ?? sources.map((source) => source.name).join(', ')
    const place = line === undefined ? name : `${name}:${line}`
    io.err(`${place}: ${kind === 'unreadable' ? 'Helm cannot read this file. ' : ''}${message}\n`)
  }
}

/**
 * Returns the imported release and prints the remarks on its files. If the import failed, prints the reason
 * and returns null.
 */
export function acceptImport(
  io: InputIo,
  sources: readonly CommandInput[],
  imported: ImportResult,
): ImportedRelease | null {
  if (imported.ok) {
    io.secrets?.add(imported.values)
    printRemarks(io, sources, listFileRemarks(imported))
    return imported
  }
  io.err(`${describeRejection(imported.file ?? sources[0]?.name ?? '', imported).join('\n')}\n`)
  return null
}

interface RenderingOptions {
  readonly isUpgrade: boolean
  readonly kubeVersion: string
  /**
   * False if the values may still contain placeholders such as `${NAME}`, which are then removed before
   * rendering. Default: true.
   */
  readonly isFilled?: boolean
}

/**
 * Renders the release as Helm would. If Helm would reject it, prints the reasons on standard error and
 * returns null.
 */
export function renderRelease(
  io: InputIo,
  loaded: LoadedRelease,
  { isUpgrade, kubeVersion, isFilled = true }: RenderingOptions,
): (RenderedValues & Pick<ImportedRelease, 'values'>) | null {
  const { sources, version, release } = loaded
  const imported = acceptImport(io, sources, loaded.imported)
  if (!imported) return null
  const { values } = imported
  const renderedValues = isFilled ? values : removePlaceholders(values)
  const result = renderValues(version, {
    text: renderedValues,
    release: { ...release, isUpgrade },
    kubeVersion,
  })
  if (result.ok) return { ...result, values }
  // For an error inside a template, name the setting that caused it, if we can tell.
  const {
    message,
    paths: [path],
  } = explainTemplateError(renderedValues, result)
  const rejected = result.kind === 'render' && path ? { message, path } : result
  io.err(`${describeRejection(sources[0]?.name ?? '', rejected, imported.find).join('\n')}\n`)
  return null
}

/** Returns the installer that a file describes, unless `--installer` names a different tool. */
export const chooseInstaller = (
  tool: ToolId | undefined,
  importedInstaller: ImportedRelease['installer'],
): ImportedRelease['installer'] =>
  tool === undefined || importedInstaller?.tool === tool ? importedInstaller : { tool }
