import type { Json } from '../../core/index.ts'
import type * as Api from '../api.d.ts'
import { type ReadingIo } from '../command.ts'
import { createHostFactsLoader } from '../host-files.ts'
import { type CheckedFile, checkConfiguration, checkTarget, type LintRequest } from '../lint/check.ts'
import { type Coverage, reportGaps } from '../lint/coverage.ts'
import { findTargets } from '../lint/find-targets.ts'
import { getLintExitCode, type LintInput, type ReportOptions } from '../lint/options.ts'
import { formatLintReport, buildJsonReport } from '../lint/report.ts'
import { addSharedHostFindings } from '../lint/shared-host.ts'
import type { LintTargets } from '../lint/folder-targets.ts'
import { KnownSecrets } from '../secrets/known-secrets.ts'
import { isTeamFile, type TeamFile, loadTeamFile } from '../team-file.ts'
import { UsageError } from '../usage-error.ts'
import { collectNotes, type OperationIo, type WithNotes } from './notes.ts'
import { getInputName } from '../read-input.ts'

// The work behind `lint`, shared by the command, the library, the language server and the MCP server. A
// "target" is one configuration to check. A "gap" is a part of a folder that could not be checked, such as a
// broken file.

export interface LintResult {
  readonly configurations: readonly CheckedFile[]
  /** How much of the folders was checked; null if no folder was given. */
  readonly coverage: Coverage | null
  /** 1 if a finding has at least the severity of `failOn`. */
  readonly exitCode: 0 | 1
  /** The secrets of all inputs. */
  readonly secrets: KnownSecrets
}

/**
 * Finds the problems of configurations. Without `io`, only texts are read. Its `err` receives each note as it
 * arises.
 * @throws UsageError
 */
export const runLint = (input: LintInput, io: OperationIo = {}): Promise<LintResult & WithNotes> =>
  collectNotes(io, (operationIo) => findProblems(input, operationIo))

async function findProblems(input: LintInput, io: ReadingIo): Promise<LintResult> {
  const { secrets = new KnownSecrets() } = io
  const ioWithSecrets = { ...io, secrets }
  const request = await prepareLint(input, ioWithSecrets)
  const lintTargets = await findLintTargets(input, ioWithSecrets)
  const configurations = lintTargets
    ? await checkAll(lintTargets, request, ioWithSecrets)
    : [await checkConfiguration(request, ioWithSecrets)]
  const coverage = lintTargets?.coverage
    ? await addGapTeams(lintTargets.coverage, input, ioWithSecrets)
    : null
  const gapFindings = reportGaps(coverage).map(({ finding }) => finding)
  const fails =
    getLintExitCode(gapFindings, input.failOn) === 1 ||
    configurations.some(({ verdict, failOn }) => getLintExitCode(verdict.findings, failOn) === 1)
  return { configurations, coverage, exitCode: fails ? 1 : 0, secrets }
}

/**
 * Reads the facts about the host cluster now, so that their faults are reported first. The request gets the
 * same loader (`openFacts`) for later use. @throws UsageError
 */
export async function prepareLint(input: LintInput, io: ReadingIo): Promise<LintRequest> {
  const { openFacts = createHostFactsLoader(io) } = input
  await openFacts(input.cluster, input.file ?? input.paths)
  return { ...input, openFacts }
}

/**
 * Finds the virtual clusters in `paths`. Returns null if there are no paths. @throws UsageError if they
 * contain none
 */
export async function findLintTargets(
  { paths = [], file, skipOtherFiles = false }: LintInput,
  io: ReadingIo,
): Promise<LintTargets | null> {
  if (paths.length === 0) return null
  if (file)
    throw new UsageError('-f merges files, and other files are checked one by one: use only one of both')
  // A Git hook passes all changed files, which may include the team's own file. That one is only validated.
  const teamFiles = paths.filter((path) => isTeamFile(getInputName(path)))
  for (const config of teamFiles) await loadTeamFile(io, { config }, undefined)
  const configurationPaths = paths.filter((path) => !isTeamFile(getInputName(path)))
  const lintTargets = await findTargets(io, configurationPaths, skipOtherFiles)
  const isEmpty =
    lintTargets.targets.length === 0 && !lintTargets.coverage?.gaps.length && teamFiles.length === 0
  if (isEmpty && !skipOtherFiles)
    throw new UsageError(`no vCluster configuration in ${paths.map(getInputName).join(', ')}`)
  return lintTargets
}

/**
 * Adds the team's rules to each part that could not be checked, because a team can change the severity of
 * that finding.
 */
async function addGapTeams(coverage: Coverage, input: LintInput, io: ReadingIo): Promise<Coverage> {
  const teams = new Map<string, TeamFile | null>()
  const gaps: Coverage['gaps'][number][] = []
  for (const gap of coverage.gaps) {
    const { name } = gap.file
    if (!teams.has(name)) teams.set(name, await loadTeamFile(io, input, name))
    gaps.push({ ...gap, team: teams.get(name)?.team ?? null })
  }
  return { ...coverage, gaps }
}

async function checkAll(
  { targets, holders }: LintTargets,
  request: LintRequest,
  io: ReadingIo,
): Promise<readonly CheckedFile[]> {
  const configurations: CheckedFile[] = []
  for (const [index, target] of targets.entries()) {
    io.progress?.(`${index + 1} of ${targets.length} configurations checked`)
    configurations.push(await checkTarget(target, { ...request, valuesSources: holders }, io))
  }
  io.progress?.('') // Clears the progress line.
  return addSharedHostFindings(targets, configurations)
}

/** Formats the report for people, without secrets. */
export const formatLintText = (
  { configurations, coverage, secrets }: LintResult,
  options: Pick<ReportOptions, 'verbose' | 'all'> = {},
): string => secrets.hide(formatLintReport(configurations, { ...options, output: 'text' }, coverage))

/** Lists all findings as the library returns them, without secrets. */
export function formatLintJson({ configurations, coverage, secrets }: LintResult): readonly Api.Finding[] {
  const findings = buildJsonReport(configurations, secrets, coverage)
  // Hiding changes strings, not the shape.
  return secrets.hideInJson(findings as unknown as Json) as unknown as typeof findings
}
