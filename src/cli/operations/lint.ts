import type { Json } from '../../core/index.ts'
import type * as Api from '../api.d.ts'
import { type InputIo, inputName } from '../command.ts'
import { hostFactsOpener } from '../host-files.ts'
import { type CheckedFile, checkConfiguration, checkTarget, type LintRequest } from '../lint/check.ts'
import { type Coverage, gapFindings } from '../lint/coverage.ts'
import { findTargets } from '../lint/find-targets.ts'
import { exitCode, type LintInput, type ReportOptions } from '../lint/options.ts'
import { lintReport, reportJson } from '../lint/report.ts'
import { withSharedHosts } from '../lint/shared-host.ts'
import type { LintTargets } from '../lint/targets-below.ts'
import { KnownSecrets } from '../secrets/known-secrets.ts'
import { isTeamFile, type TeamFile, teamFor } from '../team-file.ts'
import { UsageError } from '../usage-error.ts'
import { collectNotes, type OperationIo, type WithNotes } from './notes.ts'

export interface LintResult {
  readonly configurations: readonly CheckedFile[]
  /** What became of the files in folders; null without a folder. */
  readonly coverage: Coverage | null
  /** 1 if a finding has at least the severity of `failOn`. */
  readonly exitCode: 0 | 1
  /** The secrets of all inputs. */
  readonly secrets: KnownSecrets
}

/**
 * Finds the problems of configurations. Without `io`, only texts are read. Its `err` receives each note as it arises.
 * @throws UsageError
 */
export const runLint = (input: LintInput, io: OperationIo = {}): Promise<LintResult & WithNotes> =>
  collectNotes(io, (own) => findProblems(input, own))

async function findProblems(input: LintInput, io: InputIo): Promise<LintResult> {
  const { secrets = new KnownSecrets() } = io
  const own = { ...io, secrets }
  const request = await prepareLint(input, own)
  const found = await findLintTargets(input, own)
  const configurations = found
    ? await checkAll(found, request, own)
    : [await checkConfiguration(request, own)]
  const coverage = found?.coverage ? await withTeams(found.coverage, input, own) : null
  const gaps = gapFindings(coverage).map(({ finding }) => finding)
  const fails =
    exitCode(gaps, input.failOn) === 1 ||
    configurations.some(({ verdict, failOn }) => exitCode(verdict.findings, failOn) === 1)
  return { configurations, coverage, exitCode: fails ? 1 : 0, secrets }
}

/** Reads the facts about the host cluster, so that their faults are reported first. @throws UsageError */
export async function prepareLint(input: LintInput, io: InputIo): Promise<LintRequest> {
  const { openFacts = hostFactsOpener(io) } = input
  await openFacts(input.cluster, input.file ?? input.paths)
  return { ...input, openFacts }
}

/** The virtual clusters in `paths`; null if there are no paths. @throws UsageError if they have none */
export async function findLintTargets(
  { paths = [], file, skipOtherFiles = false }: LintInput,
  io: InputIo,
): Promise<LintTargets | null> {
  if (paths.length === 0) return null
  if (file)
    throw new UsageError('-f merges files, and other files are checked one by one: use only one of both')
  // A hook names all changed files, which may include the rules.
  const teamFiles = paths.filter((path) => isTeamFile(inputName(path)))
  for (const config of teamFiles) await teamFor(io, { config }, undefined)
  const others = paths.filter((path) => !isTeamFile(inputName(path)))
  const found = await findTargets(io, others, skipOtherFiles)
  const isEmpty = found.targets.length === 0 && !found.coverage?.gaps.length && teamFiles.length === 0
  if (isEmpty && !skipOtherFiles)
    throw new UsageError(`no vCluster configuration in ${paths.map(inputName).join(', ')}`)
  return found
}

/** A gap is judged by the team of its file. */
async function withTeams(coverage: Coverage, input: LintInput, io: InputIo): Promise<Coverage> {
  const teams = new Map<string, TeamFile | null>()
  const gaps: Coverage['gaps'][number][] = []
  for (const gap of coverage.gaps) {
    const { name } = gap.file
    if (!teams.has(name)) teams.set(name, await teamFor(io, input, name))
    gaps.push({ ...gap, team: teams.get(name)?.team ?? null })
  }
  return { ...coverage, gaps }
}

async function checkAll(
  { targets, holders }: LintTargets,
  request: LintRequest,
  io: InputIo,
): Promise<readonly CheckedFile[]> {
  const all: CheckedFile[] = []
  for (const [index, target] of targets.entries()) {
    io.progress?.(`${index + 1} of ${targets.length} configurations checked`)
    all.push(await checkTarget(target, { ...request, holders }, io))
  }
  io.progress?.('')
  return withSharedHosts(targets, all)
}

/** The report for people, without secrets. */
export const lintText = (
  { configurations, coverage, secrets }: LintResult,
  options: Pick<ReportOptions, 'verbose' | 'all'> = {},
): string => secrets.hide(lintReport(configurations, { ...options, output: 'text' }, coverage))

/** All findings as the library returns them, without secrets. */
export function lintJson({ configurations, coverage, secrets }: LintResult): readonly Api.Finding[] {
  const findings = reportJson(configurations, secrets, coverage)
  // Hiding changes strings, not the shape.
  return secrets.hideInJson(findings as unknown as Json) as unknown as typeof findings
}
