import type { Json } from '../../core/index.ts'
import type * as Api from '../api.d.ts'
import { type PathOrText, type ReadingIo } from '../command.ts'
import { createHostFactsLoader } from '../input/host-files.ts'
import { type LintedRelease, checkRelease, checkTarget, type LintRequest } from '../lint/check.ts'
import { type Coverage, listGapFindings } from '../lint/coverage.ts'
import { findTargets } from '../lint/find-targets.ts'
import { getLintExitCode, type LintInput, type ReportOptions } from '../lint/options.ts'
import { formatLintReport, buildJsonReport } from '../lint/report.ts'
import { addSharedHostFindings } from '../lint/shared-host.ts'
import type { LintTargets } from '../lint/folder-targets.ts'
import { KnownSecrets } from '../secrets/known-secrets.ts'
import { isTeamFile, type TeamFile, loadTeamFile } from '../input/team-file.ts'
import { UsageError } from '../usage-error.ts'
import { collectStderrLines, type OperationIo, type WithStderrLines } from './stderr-lines.ts'
import { getInputName } from '../input/read-input.ts'

// The work behind `lint`, shared by the command, the library, the language server and the MCP server. There
// are two ways to name what is checked:
//
// - Files and folders as positional arguments (`input.paths`). Each release found in them is a "target".
// - Values files after `-f` (`input.file`). They are merged into the configuration of a single release.

export interface LintResult {
  readonly releases: readonly LintedRelease[]
  /** How much of the folders was checked; null if no folder was given. */
  readonly coverage: Coverage | null
  /** 1 if a finding has at least the severity of `failOn`. */
  readonly exitCode: 0 | 1
  /** The secrets of all inputs. */
  readonly secrets: KnownSecrets
}

/**
 * Checks all releases in the input. A caller that passes no `io` can only lint files in memory.
 * @throws UsageError
 */
export function runLint(input: LintInput, io: OperationIo = {}): Promise<LintResult & WithStderrLines> {
  return collectStderrLines(io, (collectingIo) => lintReleases(input, collectingIo))
}

async function lintReleases(input: LintInput, callerIo: ReadingIo): Promise<LintResult> {
  const { secrets = new KnownSecrets() } = callerIo
  const io = { ...callerIo, secrets }
  const request = await prepareLint(input, io)
  const lintTargets = await resolveLintPaths(input, io)
  // Without positional arguments, there are no targets, and the merged files of `-f` are checked.
  const releases = lintTargets
    ? await checkAllTargets(lintTargets, request, io)
    : [await checkRelease(request, io)]
  // A gap is a part of a folder that could not be checked, such as a broken file. It is reported as a
  // finding.
  const coverage = lintTargets?.coverage ? await attachTeamRulesToGaps(lintTargets.coverage, input, io) : null
  const gapFindings = listGapFindings(coverage).map(({ finding }) => finding)

  // Each release has its own `failOn`, because its team can set a default for that option.
  const releaseExitCodes = releases.map(({ verdict, failOn }) => getLintExitCode(verdict.findings, failOn))
  const gapExitCode = getLintExitCode(gapFindings, input.failOn)
  const hasFailed = gapExitCode === 1 || releaseExitCodes.includes(1)
  return { releases, coverage, exitCode: hasFailed ? 1 : 0, secrets }
}

/**
 * Returns the request for the checks: the input, and a function that loads the host facts of `--cluster`.
 * That function caches the facts. It is called once here, so that errors in the files of `--cluster` are
 * reported before any release is read.
 * @throws UsageError
 */
export async function prepareLint(input: LintInput, io: ReadingIo): Promise<LintRequest> {
  const loadHostFacts = input.loadHostFacts ?? createHostFactsLoader(io, { namespace: input.namespace })
  // The loader also gets the values files, to check that facts and values do not both come from standard
  // input.
  const valuesInputs = input.file ?? input.paths
  await loadHostFacts(input.cluster, valuesInputs)
  return { ...input, loadHostFacts }
}

/**
 * Finds the releases in the files and folders that are given as positional arguments (`paths`), and validates
 * any team file among them. Returns null if there are no such arguments.
 * @throws UsageError if they contain no release
 */
export async function resolveLintPaths(input: LintInput, io: ReadingIo): Promise<LintTargets | null> {
  const { paths = [], file: filesToMerge, skipOtherFiles = false } = input
  if (paths.length === 0) return null
  if (filesToMerge)
    throw new UsageError('-f merges files, and other files are checked one by one: use only one of both')

  // A Git hook passes all changed files, which may include the file with the team's rules.
  const teamFiles = paths.filter((path) => isTeamFile(getInputName(path)))
  for (const teamFile of teamFiles) await validateTeamFile(teamFile, io)

  const releasePaths = paths.filter((path) => !isTeamFile(getInputName(path)))
  // With `--skip-other-files`, files that are not about vCluster are ignored, even if no file is left.
  const lintTargets = await findTargets(io, releasePaths, skipOtherFiles)
  const hasGaps = Boolean(lintTargets.coverage?.gaps.length)
  const hasNothingToCheck = lintTargets.targets.length === 0 && !hasGaps && teamFiles.length === 0
  if (hasNothingToCheck && !skipOtherFiles) {
    throw new UsageError(`no vCluster configuration in ${paths.map(getInputName).join(', ')}`)
  }
  return lintTargets
}

/**
 * Loads the file as if it were given with `--config`.
 * @throws UsageError if it has mistakes
 */
async function validateTeamFile(teamFile: PathOrText, io: ReadingIo): Promise<void> {
  await loadTeamFile(io, { config: teamFile }, /* valuesFile */ undefined)
}

/**
 * Adds the rules of the responsible team to each gap, because they can change the severity of its finding.
 */
async function attachTeamRulesToGaps(coverage: Coverage, input: LintInput, io: ReadingIo): Promise<Coverage> {
  const teamFilesByFilePath = new Map<string, TeamFile | null>()
  const gaps: Coverage['gaps'][number][] = []
  for (const gap of coverage.gaps) {
    const filePath = gap.file.name
    if (!teamFilesByFilePath.has(filePath))
      teamFilesByFilePath.set(filePath, await loadTeamFile(io, input, filePath))
    gaps.push({ ...gap, team: teamFilesByFilePath.get(filePath)?.team ?? null })
  }
  return { ...coverage, gaps }
}

/** Checks each release by itself, and then for conflicts with the others on its host cluster. */
async function checkAllTargets(
  lintTargets: LintTargets,
  request: LintRequest,
  io: ReadingIo,
): Promise<readonly LintedRelease[]> {
  const { targets } = lintTargets
  const releases: LintedRelease[] = []
  for (const [index, target] of targets.entries()) {
    io.progress?.(`${index + 1} of ${targets.length} configurations checked`)
    releases.push(await checkTarget(target, { ...request, valuesSources: lintTargets.valuesSources }, io))
  }
  io.progress?.('') // Clears the progress line.
  return addSharedHostFindings(targets, releases)
}

/** Formats the report for people, without secrets. */
export const formatLintText = (
  { releases, coverage, secrets }: LintResult,
  options: Pick<ReportOptions, 'verbose' | 'all'> = {},
): string => secrets.redactText(formatLintReport(releases, { ...options, output: 'text' }, coverage))

/** Lists all findings as the library returns them, without secrets. */
export function listRedactedFindings({ releases, coverage, secrets }: LintResult): readonly Api.Finding[] {
  const findings = buildJsonReport(releases, { secrets, includeText: true }, coverage)
  // The casts are safe, because hiding secrets changes only strings, not the shape of the findings.
  return secrets.redactJson(findings as unknown as Json) as unknown as typeof findings
}
