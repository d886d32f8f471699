import { truncateToCommentLimit } from '../../repositories/index.ts'
import { runBatch } from '../batch.ts'
import { type ExitCode, type Io, printUnredacted } from '../command.ts'
import { UsageError } from '../usage-error.ts'
import { openHostFacts } from '../host-files.ts'
import { readNamedFiles } from '../read-files.ts'
import { formatClustersReport } from './clusters-report.ts'
import { formatRepositoriesReport } from './repositories-report.ts'
import { planClusters } from '../operations/plan-clusters.ts'
import { planRepositories, type Repositories } from '../operations/plan-repositories.ts'
import { planChange, writeUpgradeFile } from '../operations/plan.ts'
import { toLogSafeJson } from '../safe-text.ts'
import { loadTeamFile } from '../team-file.ts'
import { formatPlan } from './report.ts'
import { checkChartOption, type PlanOptions, planOptions, normaliseChartOptions } from './options.ts'
import { toFlag } from '../options/table.ts'
import { defineCommand } from '../options/define-command.ts'
import { printConfig } from '../team-options.ts'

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
  run: async (options, io, positionals) => {
    if (options.batch) {
      await runBatch(io, 'plan')
      return 0
    }
    const listsRunningClusters = options.cluster && !options.from && !options.to && !options.printConfig
    if (positionals.length > 0 || listsRunningClusters)
      return printNextUpgrades(positionals, await normaliseChartOptions(io, options), io)
    const repositories = await readRepositories(io, options)
    if (!repositories) return printChangePlan(options, io)
    const { affected, found: difference, isPossible } = await planRepositories(repositories, io)
    await io.out(limitReport(options, formatRepositoriesReport(options.output, affected, difference)))
    return isPossible ? 0 : 1
  },
})

/** Shortens a Markdown report to what fits into a comment on a pull request. */
const limitReport = ({ output }: PlanOptions, report: string): string =>
  output === 'markdown' ? truncateToCommentLimit(report) : report

async function printChangePlan(options: PlanOptions, io: Io): Promise<ExitCode> {
  if (options.printConfig) {
    const team = await loadTeamFile(io, options, options.to?.[0])
    await printConfig(io, 'plan', await normaliseChartOptions(io, options), team)
    return 0
  }
  const { output, values, onlyValues } = options
  const version = onlyValues ?? values
  if (version !== undefined) {
    const file = await writeUpgradeFile(options, { version, isOnlyValues: onlyValues !== undefined }, io)
    if (file.ok) await printUnredacted(io, file.text)
    return file.ok ? 0 : 1
  }
  const result = await planChange(options, io)
  if (!result.ok) return 1
  await io.out(
    output === 'json'
      ? `${toLogSafeJson(result.report, 2)}\n`
      : limitReport(options, formatPlan(result, output)),
  )
  return result.isPossible ? 0 : 1
}

async function printNextUpgrades(names: readonly string[], options: PlanOptions, io: Io): Promise<ExitCode> {
  const { fromChart: chart, cluster, output: _, ...otherOptions } = options
  const [unexpectedOption] = Object.keys(otherOptions)
  if (unexpectedOption !== undefined)
    throw new UsageError(
      `${toFlag(unexpectedOption)} is about one change: use --from and --to, without other files`,
    )
  checkChartOption(chart)
  const facts = await openHostFacts(io, cluster, names)
  // The facts are not those of a host cluster, and there is nothing else to report on.
  if (!facts && names.length === 0) return 1
  const { fleet, isPossible } = await planClusters({ inputs: names, chart, facts }, io)
  await io.out(limitReport(options, formatClustersReport(fleet, options.output)))
  return isPossible ? 0 : 1
}

/** Reads the two versions of a repository if `--from` and `--to` are folders. Otherwise returns null. */
async function readRepositories(io: Io, options: PlanOptions): Promise<Repositories | null> {
  const { from = [], to = [] } = options
  const [old] = from
  const [next] = to
  if (old === undefined || next === undefined || from.length > 1 || to.length > 1) return null
  // `listFilesRecursively` gives a list only for a folder.
  const folderCount = [await io.listFilesRecursively?.(old), await io.listFilesRecursively?.(next)].filter(
    Boolean,
  ).length
  if (folderCount === 0) return null
  if (folderCount === 1)
    throw new UsageError('--from and --to take two folders or two files, not one of each')
  const { from: _, to: __, output: ___, chart, ...otherOptions } = await normaliseChartOptions(io, options)
  const [unexpectedOption] = Object.keys(otherOptions)
  if (unexpectedOption !== undefined)
    throw new UsageError(
      `${toFlag(unexpectedOption)} is about one virtual cluster: use --from and --to with files`,
    )
  checkChartOption(chart)
  const read = async (folder: string) => ({ folder, files: await readNamedFiles(io, folder) })
  return { from: await read(old), to: await read(next), chart }
}
