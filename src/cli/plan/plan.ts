import { truncateToCommentLimit } from '../../repositories/index.ts'
import { runBatch } from '../batch.ts'
import { type ExitCode, type Io, printUnredacted } from '../command.ts'
import { UsageError } from '../usage-error.ts'
import { loadHostFactsAndPrintSummary } from '../input/host-files.ts'
import { readNamedFiles } from '../input/read-files.ts'
import { formatClustersReport } from './clusters-report.ts'
import { formatRepositoriesReport } from './repositories-report.ts'
import { planClusters } from '../operations/plan-clusters.ts'
import { planRepositories } from '../operations/plan-repositories.ts'
import { planChange, createFileForUpgradeStep } from '../operations/plan.ts'
import { toLogSafeJson } from '../safe-text.ts'
import { loadTeamFile } from '../input/team-file.ts'
import { hideQuotesInReport } from './hide-quotes.ts'
import { formatPlan } from './report.ts'
import {
  assertChartVersionSupported,
  type PlanOptions,
  planOptions,
  normaliseChartOptions,
} from './options.ts'
import { toFlag } from '../options/table.ts'
import { defineCommand } from '../options/define-command.ts'
import { printEffectiveTeamSettings } from '../input/team-options.ts'

const usage = `Shows what a change does to a running virtual cluster, and the steps to apply it; or the next upgrade of many.

Usage: vcluster-wizard plan --from FILE --to FILE [options]
       vcluster-wizard plan FOLDER, FILE or ZIP ... [--from-chart VERSION] [--output FORMAT]
       vcluster-wizard plan --from FOLDER --to FOLDER [--chart VERSION] [--output FORMAT]
       vcluster-wizard plan --cluster FILE [FOLDER, FILE or ZIP ...]
       vcluster-wizard plan --batch < requests > answers`

const details = `A line of a batch is {"id", "from": {"chart", "values", "created"}, "to": {"chart", "values"}}; "values" is an object or the
text of a values file, "created" is optional, as are "name", "namespace" and "storageNamespace" on both sides. The answer is
{"id", "effects": [{"effect", "severity", "steps"}]}, or {"id", "error": {"kind", "message"}} for a line that cannot be understood.

Another release name or namespace, or another HelmRelease or Application, is a removal and a new installation, not an upgrade.

If another field of the installer changes and is not checked, the effect is unknown. Unchanged ones are listed under "Not checked".

A version that is newer than the built-in ones needs its package in --charts. Only the effects that follow from its manifests are
known, so such an upgrade exits with 1.

With files, folders or zip files instead of --from and --to, it lists all virtual clusters in them: chart version, support,
blockers and the next safe upgrade. --from-chart is then the version of those whose files have none. A folder is evaluated as
Flux, Argo CD, Kustomize and Helm do. With two folders for --from and --to, it lists the virtual clusters that differ.

With --cluster, it lists the running virtual clusters, and compares them with the files by namespace and name.

If a file only refers to whole sets of values (valuesFrom, Terraform files), the plan lists them and exits with 1. Add the
referenced ConfigMaps and Secrets to the file, or use the output of "helm get values".

Exit codes: 0 the change is possible, 1 it causes damage or is rejected, values are missing or the effect is unknown,
2 usage error.`

/** `vcluster-wizard plan`. */
export const planCommand = defineCommand({
  usage,
  options: planOptions,
  details,
  allowPositionals: true,
  run: runPlanCommand,
})

/** Chooses among the forms of the command that `usage` lists. The first one that fits the arguments runs. */
async function runPlanCommand(
  options: PlanOptions,
  io: Io,
  inputPaths: readonly string[],
): Promise<ExitCode> {
  if (options.batch) {
    await runBatch(io, 'plan')
    return 0
  }
  if (inputPaths.length > 0 || isAboutRunningClusters(options))
    return printNextUpgrades(inputPaths, options, io)

  if (options.includeText) throw new UsageError('--include-text is for a FOLDER, without --from and --to')
  const folders = await findFolderPair(options, io)
  if (folders) return printFolderComparison(folders, options, io)

  // The remaining forms are about a single change, from one file to another.
  if (options.printConfig) return printTeamSettings(options, io)
  // `--values 0.36` prints the whole file for that chart version, and `--only-values 0.36` only the values in
  // it.
  const requestedVersion = options.onlyValues ?? options.values
  if (requestedVersion !== undefined) return printFileForVersion(requestedVersion, options, io)
  return printChangePlan(options, io)
}

/**
 * `--cluster` lists the running virtual clusters, unless another option asks for a change or for the team's
 * settings.
 */
function isAboutRunningClusters({ cluster, from, to, printConfig: shouldPrintConfig }: PlanOptions): boolean {
  return Boolean(cluster) && !from && !to && !shouldPrintConfig
}

/** Lists the virtual clusters in files, folders or the host cluster, each with its next safe upgrade. */
async function printNextUpgrades(
  inputPaths: readonly string[],
  rawOptions: PlanOptions,
  io: Io,
): Promise<ExitCode> {
  const options = await normaliseChartOptions(io, rawOptions)
  const unexpectedKey = findUnexpectedOption(options, [
    'fromChart',
    'charts',
    'cluster',
    'output',
    'includeText',
  ])
  if (unexpectedKey !== undefined) {
    throw new UsageError(
      `${toFlag(unexpectedKey)} is about one change: use --from and --to, without other files`,
    )
  }
  assertChartVersionSupported(options.fromChart)
  const hostFacts = await loadHostFactsAndPrintSummary(io, options.cluster, inputPaths, {
    needsVirtualClusters: true,
  })
  // The host facts are null if the user collected them from a virtual cluster by mistake. A message has then
  // been printed.
  const hasNothingToReport = !hostFacts && inputPaths.length === 0
  if (hasNothingToReport) return 1

  const input = { inputs: inputPaths, fallbackChartVersion: options.fromChart, hostFacts }
  const { assessment, hasBlockersOrGaps } = await planClusters(input, io)
  const { output, includeText = false } = options
  const report = formatClustersReport(assessment, output, { includeText })
  await io.out(truncateIfMarkdown(options, includeText ? report : hideQuotesInReport(report, output, io)))
  return hasBlockersOrGaps ? 1 : 0
}

interface FolderPair {
  readonly fromPath: string
  readonly toPath: string
}

/**
 * Returns null unless `--from` and `--to` each name one folder.
 * @throws UsageError if only one of them does
 */
async function findFolderPair({ from = [], to = [] }: PlanOptions, io: Io): Promise<FolderPair | null> {
  const [fromPath] = from
  const [toPath] = to
  if (fromPath === undefined || toPath === undefined || from.length > 1 || to.length > 1) return null
  const isFromFolder = await isFolder(fromPath, io)
  const isToFolder = await isFolder(toPath, io)
  if (isFromFolder !== isToFolder)
    throw new UsageError('--from and --to take two folders or two files, not one of each')
  return isFromFolder ? { fromPath, toPath } : null
}

async function isFolder(path: string, io: Io): Promise<boolean> {
  // For a path that is no folder, this returns no list at all.
  const filesInFolder = await io.listFilesRecursively?.(path)
  return Boolean(filesInFolder)
}

/** Compares two versions of a repository, and lists the virtual clusters that differ. */
async function printFolderComparison(
  { fromPath, toPath }: FolderPair,
  rawOptions: PlanOptions,
  io: Io,
): Promise<ExitCode> {
  const options = await normaliseChartOptions(io, rawOptions)
  const unexpectedKey = findUnexpectedOption(options, ['from', 'to', 'output', 'chart', 'charts'])
  if (unexpectedKey !== undefined) {
    throw new UsageError(
      `${toFlag(unexpectedKey)} is about one virtual cluster: use --from and --to with files`,
    )
  }
  assertChartVersionSupported(options.chart)
  const readVersion = async (folder: string) => ({
    folder,
    files: await readNamedFiles(io, folder),
    entries: await io.listFilesRecursively?.(folder),
  })
  const from = await readVersion(fromPath)
  const to = await readVersion(toPath)
  const { affectedClusters, difference, isSafeToApply } = await planRepositories(
    { from, to, chart: options.chart },
    io,
  )
  const report = formatRepositoriesReport(options.output, affectedClusters, difference)
  await io.out(truncateIfMarkdown(options, hideQuotesInReport(report, options.output, io)))
  return isSafeToApply ? 0 : 1
}

async function printTeamSettings(options: PlanOptions, io: Io): Promise<ExitCode> {
  const teamFile = await loadTeamFile(io, options, options.to?.[0])
  await printEffectiveTeamSettings(io, 'plan', await normaliseChartOptions(io, options), teamFile)
  return 0
}

/** Prints the file to deploy for one chart version of the upgrade, including its secrets. */
async function printFileForVersion(version: string, options: PlanOptions, io: Io): Promise<ExitCode> {
  const isOnlyValues = options.onlyValues !== undefined
  const file = await createFileForUpgradeStep(options, { version, isOnlyValues }, io)
  if (!file.ok) return 1
  await printUnredacted(io, file.text)
  return 0
}

async function printChangePlan(options: PlanOptions, io: Io): Promise<ExitCode> {
  const result = await planChange(options, io)
  if (!result.ok) return 1
  const { output } = options
  const report =
    output === 'json'
      ? hideQuotesInReport(`${toLogSafeJson(result.report, 2)}\n`, output, io)
      : formatPlan(result, output)
  await io.out(truncateIfMarkdown(options, report))
  return result.isSafeToApply ? 0 : 1
}

/**
 * Returns the key of the first option that is not allowed. `options` has keys only for what the user has
 * passed, and for `output`, which has a default.
 */
function findUnexpectedOption(
  options: PlanOptions,
  allowedKeys: readonly (keyof PlanOptions)[],
): string | undefined {
  return Object.keys(options).find((key) => !allowedKeys.some((allowedKey) => allowedKey === key))
}

/** Shortens a Markdown report to what fits into a comment on a pull request. */
function truncateIfMarkdown({ output }: PlanOptions, report: string): string {
  return output === 'markdown' ? truncateToCommentLimit(report) : report
}
