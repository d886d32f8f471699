import { describeUnreadyPods } from '../../core/cluster/host/index.ts'
import { derive } from '../../core/derive.ts'
import {
  defaultConfig,
  type Finding,
  isPathPrefix,
  type JsonObject,
  type LoadedChart,
  deriveTopology,
} from '../../core/index.ts'
import type { ImportedRelease } from '../../core/exchange/import/index.ts'
import {
  type DiagnosisInput,
  diagnoseInput,
  loadDiagnosisReferenceData,
  type SettingAtFault,
} from '../../diagnosis/index.ts'
import { buildRunbook } from '../../core/operate/runbook/runbook.ts'
import {
  type PathOrText,
  type ReadingIo,
  createCliDeriveOptions,
  type OptionsWithInlineFiles,
} from '../command.ts'
import { loadHostFactsAndPrintSummary } from '../host-files.ts'
import { type LoadedRelease, loadRelease, chooseInstaller, getExplicitReleaseNames } from '../load-release.ts'
import { checkValues } from '../lint/check-values.ts'
import { hostFactFilesOption, defineInstallerOption, valuesOptions } from '../options/common.ts'
import type { OptionTable, OptionValues } from '../options/table.ts'
import { type TeamFile, loadTeamFile } from '../team-file.ts'
import { UsageError } from '../usage-error.ts'
import type { DiagnosisReport, SettingInValuesFile } from '../diagnosis-report.ts'
import { collectStderrLines, type OperationIo, type WithStderrLines } from './stderr-lines.ts'
import { readPathOrText, getInputName } from '../read-input.ts'
import { reportAndUnwrapImport } from '../print-remarks.ts'
import { buildConfigWithoutValues } from '../lint/config-without-values.ts'
import { addTeamDefaults } from '../team-options.ts'

// The work behind `diagnose`, shared by the command, the library and the MCP server. It reads the pasted
// output, and optionally a values file and host facts, which narrow down the cause.

export const diagnoseOptions = {
  file: {
    ...valuesOptions.file,
    help: 'values file, HelmRelease, Application or other file that "convert" reads; several are merged like in Helm. It rules out causes, and shows the setting behind the error and the installer',
  },
  name: {
    type: 'string',
    argument: 'NAME',
    help: 'release name',
    defaultDescription: 'from the file, else from the text',
  },
  namespace: {
    type: 'string',
    argument: 'NS',
    help: 'namespace of the release',
    defaultDescription: 'from the file, else from the text',
  },
  installer: defineInstallerOption('from the file, else from the text'),
  cluster: {
    ...hostFactFilesOption,
    help: 'facts about the host cluster, from the output of kubectl (see "cluster --help"): which pods of the virtual cluster are not ready, and on which nodes',
  },
} as const satisfies OptionTable

type DiagnosisInstaller = Required<DiagnosisInput>['installer']

interface DiagnoseRequest extends OptionsWithInlineFiles<
  OptionValues<typeof diagnoseOptions>,
  'file' | 'cluster'
> {
  /**
   * Where to read the pasted pods, events, log lines or output of a tool: a path, `-`, or a file in memory.
   */
  readonly text: PathOrText
}

/**
 * Finds the cause of an error in a text.
 * @throws UsageError
 */
export function runDiagnosis(
  request: DiagnoseRequest,
  io: OperationIo = {},
): Promise<DiagnosisReport & WithStderrLines> {
  return collectStderrLines(io, (collectingIo) => findCause(request, collectingIo))
}

async function findCause(request: DiagnoseRequest, io: ReadingIo): Promise<DiagnosisReport> {
  const teamFile = await loadTeamFile(io, request, request.file?.[0])
  const loadedRelease = await loadOptionalRelease(request, io)
  const pastedFile = await readPathOrText(io, request.text)
  if (pastedFile.encoding === null) throw new UsageError(`${pastedFile.name} is not a text file`)

  const input = buildDiagnosisInput(io, pastedFile.text, request, loadedRelease)
  const diagnosis = await diagnoseWithHostFacts(input, request, io)
  return {
    diagnosis,
    input,
    inputFileName: pastedFile.name,
    lookUpSetting: createSettingLookup(loadedRelease, teamFile),
  }
}

/** Returns null if the user gave no values file. */
async function loadOptionalRelease(request: DiagnoseRequest, io: ReadingIo): Promise<LoadedRelease | null> {
  const valuesFiles = request.file
  if (!valuesFiles) return null
  if (request.text === '-' && valuesFiles.includes('-')) {
    throw new UsageError('standard input can be the text or the values file, not both')
  }
  // The version in a header comment is ignored: if outdated, it would rule out true causes, and end up in
  // commands. The release gets no default name or namespace, because the text may supply them.
  const noDefaultNames = { name: '', namespace: '' }
  return loadRelease(io, { ...request, ignoresHeader: true }, noDefaultNames)
}

/** Diagnoses the text, and adds the pods that are not ready according to the files of `--cluster`. */
async function diagnoseWithHostFacts(
  input: DiagnosisInput,
  request: DiagnoseRequest,
  io: ReadingIo,
): Promise<DiagnosisReport['diagnosis']> {
  const hostFactFiles = request.cluster
  const otherInputs = [request.text, ...(request.file ?? [])]
  const hostFacts = await loadHostFactsAndPrintSummary(io, hostFactFiles, otherInputs)
  const diagnosis = diagnoseInput(input, await loadDiagnosisReferenceData())
  if (diagnosis.kind === 'too-long') throw new UsageError(diagnosis.message)

  const podSentences = hostFacts ? describeUnreadyPods(hostFacts, input.text, input.release) : []
  if (diagnosis.kind !== 'healthy') return { ...diagnosis, state: [...diagnosis.state, ...podSentences] }
  // The text may be newer than the host facts, so a healthy answer stays, and the pods are only mentioned on
  // standard error.
  for (const sentence of podSentences) {
    io.err(`${hostFactFiles?.map(getInputName).join(', ')}: ${sentence}\n`)
  }
  return diagnosis
}

/**
 * Combines the pasted text with what the values file reveals, if there is one.
 * @throws UsageError
 */
function buildDiagnosisInput(
  io: ReadingIo,
  text: string,
  request: DiagnoseRequest,
  loadedRelease: LoadedRelease | null,
): DiagnosisInput {
  const importedRelease =
    loadedRelease && reportAndUnwrapImport(io, loadedRelease.inputFiles, loadedRelease.importResult)
  const { name, namespace } = loadedRelease ? getExplicitReleaseNames(loadedRelease) : request
  const chartVersion = importedRelease?.exactChartVersion
  const input: DiagnosisInput = {
    text,
    values: importedRelease?.values ?? null,
    valuesFileNames: loadedRelease?.inputFiles.map((file) => file.name) ?? [],
    // An empty name or namespace is left out, so that the pasted text can supply it.
    release: { ...(name && { name }), ...(namespace && { namespace }) },
    ...(chartVersion && { chartVersion }),
    installer: resolveInstallerDetails(request, importedRelease),
  }
  if (!loadedRelease || !importedRelease) return input
  return {
    ...input,
    valuesAnalysis: renderAsNewInstallation(loadedRelease.chart, importedRelease.values),
    buildRunbook: createRunbookBuilder(loadedRelease.chart, importedRelease.values),
  }
}

/**
 * Takes the installer from `--installer` or the values file. If neither names one but the file reveals
 * details of the installation, Helm is assumed.
 */
function resolveInstallerDetails(
  request: DiagnoseRequest,
  importedRelease: ImportedRelease | null,
): DiagnosisInstaller {
  let installer: DiagnosisInstaller = chooseInstaller(request.installer, importedRelease?.installer ?? null)
  if (importedRelease?.hasUnknownInputs) installer = { tool: 'helm', ...installer, areInputsKnown: false }
  // A wrapper chart, which has vCluster as a dependency, keeps the values of vCluster under this key.
  const wrapperKey = importedRelease?.wrapperKey
  if (wrapperKey !== undefined) installer = { tool: 'helm', ...installer, wrapper: wrapperKey }
  return installer
}

/** Renders the values and runs the rules. The release names do not matter for this. */
function renderAsNewInstallation(
  chart: LoadedChart,
  overrides: JsonObject,
): NonNullable<DiagnosisInput['valuesAnalysis']> {
  return derive({ ...defaultConfig, chart: chart.catalog.minor, overrides }, chart, createCliDeriveOptions())
}

/**
 * Returns a function that builds the runbook of the values file, once the diagnosis knows which release the
 * text is about.
 */
function createRunbookBuilder(
  chart: LoadedChart,
  values: JsonObject,
): NonNullable<DiagnosisInput['buildRunbook']> {
  const { catalog } = chart
  return (release, installer, context) => {
    const config = {
      ...defaultConfig,
      chart: catalog.minor,
      release: { ...release, isUpgrade: true },
      cluster: { ...defaultConfig.cluster, previous: { chart: catalog.minor, values, installer } },
      overrides: values,
    }
    const view = derive(config, chart, createCliDeriveOptions())
    const topology = deriveTopology(view.effectiveValues, catalog.minor)
    return buildRunbook({ config, view, catalog, context, topology })
  }
}

/**
 * Returns a function that looks up a setting in the values file, with what `lint` finds about it. `lint` runs
 * on first use.
 */
function createSettingLookup(
  loadedRelease: LoadedRelease | null,
  teamFile: TeamFile | null,
): DiagnosisReport['lookUpSetting'] {
  if (!loadedRelease?.importResult.ok)
    return (): SettingInValuesFile => ({ fileAndLine: null, findingTitles: [], fixTitle: null })
  const { importResult, inputFiles } = loadedRelease
  let allFindings: readonly Finding[] | null = null
  return ({ path }: SettingAtFault, ruleId: string | null): SettingInValuesFile => {
    const location = importResult.locateValue(path)
    // If the setting is not in the file, the location is that of its nearest parent, so fewer keys are found.
    const isSetInFile = location?.foundKeyCount === path.length
    allFindings ??= lintAsUpgrade(loadedRelease, teamFile)
    const settingFindings = allFindings.filter(({ paths }) =>
      paths.some((findingPath) => isPathPrefix(path, findingPath)),
    )
    return {
      fileAndLine: isSetInFile ? `${location.file ?? inputFiles[0]?.name}:${location.startLine}` : null,
      fixTitle: allFindings.find((finding) => finding.rule === ruleId)?.fix?.title ?? null,
      findingTitles: settingFindings.map(({ title }) => title),
    }
  }
}

/** Finds what `lint --upgrade` would, that is, for a release that exists already. */
function lintAsUpgrade(loadedRelease: LoadedRelease, teamFile: TeamFile | null): readonly Finding[] {
  const { importResult, inputFiles, chart } = loadedRelease
  const options = addTeamDefaults({ upgrade: true }, 'diagnose', teamFile)
  const configWithoutValues = buildConfigWithoutValues(options, loadedRelease)
  const team = teamFile?.team ?? null
  return checkValues(importResult, configWithoutValues, chart, { files: inputFiles, team }).findings
}
