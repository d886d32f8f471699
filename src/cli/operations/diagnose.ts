import { describeUnreadyPods } from '../../core/cluster/host/index.ts'
import { derive } from '../../core/derive.ts'
import {
  defaultConfig,
  type Finding,
  isPathPrefix,
  type JsonObject,
  deriveTopology,
} from '../../core/index.ts'
import {
  type DiagnosisInput,
  diagnoseInput,
  loadDiagnosisReferenceData,
  type SettingAtFault,
} from '../../diagnosis/index.ts'
import { buildRunbook } from '../../core/operate/runbook/runbook.ts'
import { type ReadingIo, createCliEnvironment, type OptionsWithInlineFiles } from '../command.ts'
import { openHostFacts } from '../host-files.ts'
import { type LoadedRelease, loadRelease, chooseInstaller, getExplicitReleaseNames } from '../load-release.ts'
import { checkValues } from '../lint/check-values.ts'
import { clusterOption, defineInstallerOption, valuesOptions } from '../options/common.ts'
import type { OptionTable, OptionValues } from '../options/table.ts'
import { type TeamFile, loadTeamFile } from '../team-file.ts'
import { UsageError } from '../usage-error.ts'
import type { DiagnosisReport, SettingFacts } from '../diagnosis-report.ts'
import { collectNotes, type OperationIo, type WithNotes } from './notes.ts'
import type { PathOrText } from '../read-input.ts'
import { readPathOrText, getInputName } from '../read-input.ts'
import { reportAndUnwrapImport } from '../print-remarks.ts'
import { readReleaseContext } from '../lint/release-context.ts'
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
    ...clusterOption,
    help: 'facts about the host cluster, from the output of kubectl (see "cluster --help"): which pods of the virtual cluster are not ready, and on which nodes',
  },
} as const satisfies OptionTable

interface DiagnoseRequest extends OptionsWithInlineFiles<
  OptionValues<typeof diagnoseOptions>,
  'file' | 'cluster'
> {
  /** Pods, events, log lines or the output of a tool. */
  readonly text: PathOrText
}

/** Finds the cause of an error in a text. @throws UsageError */
export const runDiagnosis = (
  request: DiagnoseRequest,
  io: OperationIo = {},
): Promise<DiagnosisReport & WithNotes> => collectNotes(io, (operationIo) => findCause(operationIo, request))

async function findCause(io: ReadingIo, request: DiagnoseRequest): Promise<DiagnosisReport> {
  const { file, cluster } = request
  const team = await loadTeamFile(io, request, file?.[0])
  if (request.text === '-' && file?.includes('-'))
    throw new UsageError('standard input can be the text or the values file, not both')
  // The version in a header comment is ignored: if outdated, it would rule out true causes, and end up in
  // commands. The release gets no default name or namespace, because the text may supply them.
  const noDefaultNames = { name: '', namespace: '' }
  const loaded = file ? await loadRelease(io, { ...request, ignoresHeader: true }, noDefaultNames) : null
  const { name, text, encoding } = await readPathOrText(io, request.text)
  if (encoding === null) throw new UsageError(`${name} is not a text file`)
  const input = buildDiagnosisInput(io, text, request, loaded)
  const facts = await openHostFacts(io, cluster, [request.text, ...(file ?? [])])
  const result = diagnoseInput(input, await loadDiagnosisReferenceData())
  if (result.kind === 'too-long') throw new UsageError(result.message)
  const podProblems = facts ? describeUnreadyPods(facts, text, input.release) : []
  // The text may be newer than the host facts, so a healthy answer stays, and unready pods only become notes.
  if (result.kind === 'healthy')
    for (const podProblem of podProblems) io.err(`${cluster?.map(getInputName).join(', ')}: ${podProblem}\n`)
  const diagnosis =
    result.kind === 'healthy' ? result : { ...result, state: [...result.state, ...podProblems] }
  return { diagnosis, input, name, describeSetting: createSettingDescriber(loaded, team) }
}

/** Combines the pasted text with what the values file reveals. `loaded` is null without a values file. */
function buildDiagnosisInput(
  io: ReadingIo,
  text: string,
  request: DiagnoseRequest,
  loaded: LoadedRelease | null,
): DiagnosisInput {
  const imported = loaded && reportAndUnwrapImport(io, loaded.inputFiles, loaded.importResult)
  const { name, namespace } = loaded ? getExplicitReleaseNames(loaded) : request
  const statedInstaller = chooseInstaller(request.installer, imported?.installer ?? null)
  const installer = imported?.hasUnknownInputs
    ? ({ tool: 'helm', ...statedInstaller, areInputsKnown: false } as const)
    : statedInstaller
  return {
    text,
    values: imported?.values ?? null,
    files: loaded?.inputFiles.map((source) => source.name) ?? [],
    release: { ...(name && { name }), ...(namespace && { namespace }) },
    ...(imported?.exactChartVersion && { chartVersion: imported.exactChartVersion }),
    // `wrapper` is the key under which a wrapper chart has the values of vCluster.
    installer:
      imported?.wrapperKey === undefined
        ? installer
        : { tool: 'helm', ...installer, wrapper: imported.wrapperKey },
    ...(loaded &&
      imported && {
        derived: deriveView(loaded, imported.values),
        runbookFor: createRunbookBuilder(loaded, imported.values),
      }),
  }
}

/** Renders the values file as a new installation. The release names do not matter for this. */
const deriveView = (
  { chart }: LoadedRelease,
  overrides: JsonObject,
): NonNullable<DiagnosisInput['derived']> =>
  derive({ ...defaultConfig, chart: chart.catalog.minor, overrides }, chart, createCliEnvironment())

/**
 * Returns a function that builds the runbook of the values file, once the diagnosis knows which release the
 * text is about.
 */
const createRunbookBuilder =
  ({ chart }: LoadedRelease, values: JsonObject): NonNullable<DiagnosisInput['runbookFor']> =>
  (release, installer, context) => {
    const { catalog } = chart
    const config = {
      ...defaultConfig,
      chart: catalog.minor,
      release: { ...release, isUpgrade: true },
      cluster: { ...defaultConfig.cluster, previous: { chart: catalog.minor, values, installer } },
      overrides: values,
    }
    const view = derive(config, chart, createCliEnvironment())
    return buildRunbook({
      config,
      view,
      catalog,
      context,
      topology: deriveTopology(view.effective, catalog.minor),
    })
  }

/**
 * Returns a function that looks up a setting in the values file, with what `lint` finds about it. `lint` runs
 * on first use.
 */
function createSettingDescriber(
  loaded: LoadedRelease | null,
  team: TeamFile | null,
): DiagnosisReport['describeSetting'] {
  if (!loaded?.importResult.ok) return () => ({ place: null, findings: [], fix: null })
  const { importResult, inputFiles, chart } = loaded
  let findings: readonly Finding[] | null = null
  const lint = (): readonly Finding[] =>
    checkValues(
      importResult,
      readReleaseContext(addTeamDefaults({ upgrade: true }, 'diagnose', team), loaded),
      chart,
      {
        files: inputFiles,
        team: team?.team ?? null,
      },
    ).findings
  return ({ path }: SettingAtFault, rule: string | null): SettingFacts => {
    const location = importResult.locateValue(path)
    // `find` falls back to the nearest parent of a setting, which has a smaller `depth`.
    const isSetInFile = location?.depth === path.length
    findings ??= lint()
    return {
      place: isSetInFile ? `${location.file ?? inputFiles[0]?.name}:${location.startLine}` : null,
      fix: findings.find((finding) => finding.rule === rule)?.fix?.title ?? null,
      findings: findings
        .filter((finding) => finding.paths.some((other) => isPathPrefix(path, other)))
        .map(({ title }) => title),
    }
  }
}
