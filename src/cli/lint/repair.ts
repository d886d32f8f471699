import { type DeriveOptions, deriveManifests } from '../../core/derive.ts'
import {
  apply,
  diffValues,
  isSameJson,
  type Finding,
  applyAllSafeFixes,
  formatPath,
  emptyStartingPoint,
  type PathChange,
} from '../../core/index.ts'
import { type ExitCode, type Io, printUnredacted, createCliEnvironment } from '../command.ts'
import { getErrorMessage, UsageError } from '../usage-error.ts'
import { type ImportedRelease, readInput } from '../../core/exchange/import/index.ts'
import { perform } from '../../wizard/actions/perform.ts'
import { type AcceptanceSources, createTeamCheck, type LintVerdict, addFileFindings } from './check-values.ts'
import { toPrintableLine } from '../safe-text.ts'
import { formatLintReport, createFindingFilter, type ListOptions } from './report.ts'
import { describeSurroundings } from './surroundings.ts'
import { deriveWithoutAssumedNames, type UnknownRelease } from './unknown-namespace.ts'
import type { LoadedRelease } from '../load-release.ts'
import { findNearestMinor } from '../charts.ts'
import { getLintExitCode, type FailOn, type ReportOptions } from './options.ts'
import type { Release, Config } from '../../core/config.ts'
import type { NamedText } from '../read-input.ts'

// `lint --fix` for a single file: applies the safe fixes, and prints or saves the result.

/** A configuration with its findings, and the inputs that are needed to check it again after a fix. */
export interface Fixable extends AcceptanceSources, Pick<LoadedRelease, 'chart'> {
  readonly importResult: ImportedRelease
  readonly verdict: LintVerdict & { readonly config: Config }
  /** Which of name and namespace the user did not give. */
  readonly unknown: UnknownRelease
  readonly failOn: FailOn | undefined
}

/**
 * `rewrite` puts new values into the text, and `whole` puts that text back into the file of a wrapper chart.
 */
interface Repair
  extends Fixable, Pick<LoadedRelease, 'restoreWholeFile' | 'rewriteValuesInFile' | 'versionFromComment'> {
  readonly source: NamedText
  readonly options: ReportOptions & ListOptions
  /** The file to write; null to print the values. */
  readonly file: string | null
}

const buildEnvironment = ({ importResult, ...sources }: Fixable): DeriveOptions => ({
  ...createCliEnvironment(),
  ...describeSurroundings(importResult, sources),
  findScalarSpelling: importResult.findSpelling,
  hasVclusterPlatform: importResult.kind === 'platform',
  convertedFromDistro: importResult.convertedFromDistro,
  team: createTeamCheck(importResult, sources),
})

/**
 * Identifies a finding by its rule and path, without list indices: these shift when a fix removes an earlier
 * item.
 */
const getSubjectKey = ({ rule, paths: [path = []] }: Finding): string =>
  JSON.stringify([rule, path.filter((key) => !/^\d+$/.test(key))])

/**
 * Applies the safe fixes of the findings that `lint` prints with these options, and returns the new
 * configuration.
 */
export function applySafeFixes(request: Fixable, options: ListOptions): ReturnType<typeof applyAllSafeFixes> {
  const { verdict, chart, importResult, failOn, unknown } = request
  const environment = buildEnvironment(request)
  const isPrinted = createFindingFilter({ verdict, failOn, find: importResult.locateValue }, options)
  const printed = new Set(verdict.findings.filter(isPrinted).map(getSubjectKey))
  const charts = {
    getCatalog: () => chart.catalog,
    renderManifests: (config: Config) => deriveManifests(config, chart),
  }
  const fixed = applyAllSafeFixes(
    verdict.config,
    (next) => deriveWithoutAssumedNames(next, chart, environment, unknown),
    {
      shouldFix: (finding) => printed.has(getSubjectKey(finding)),
      // `perform` applies a fix as the page does, with its side effects. It also pins an inferred purpose,
      // but the next run will infer that again from the fixed file. So take `cluster` from the plain `apply`.
      applyFix: (config, patch) => ({
        ...perform({ ...config, start: emptyStartingPoint }, { type: 'fix', patch }, charts),
        cluster: apply(config, patch).cluster,
      }),
    },
  )
  const remaining = new Set(fixed.findings.map(getFindingKey))
  return { ...fixed, applied: fixed.applied.filter((finding) => !remaining.has(getFindingKey(finding))) }
}

const getFindingKey = ({ rule, paths, message }: Finding): string => JSON.stringify([rule, paths, message])

function nameChange({ before, after }: PathChange): string {
  if (after === undefined) return 'removed'
  return before === undefined ? 'added' : 'changed'
}

/**
 * Lists the paths of the changed settings, one per line. Their values are left out, because they may be
 * secret.
 */
export const formatChangedPaths = (changes: readonly PathChange[]): string =>
  changes.map((change) => `  ${nameChange(change)} ${toPrintableLine(formatPath(change.path))}\n`).join('')

/**
 * Applies the safe fixes and lists them on standard error, prints or writes the values file with its
 * comments, and reports the remaining findings. A file is written only if everything except its values stays
 * as it is.
 */
export async function repairFile(request: Repair, io: Io): Promise<ExitCode> {
  const { source, restoreWholeFile, importResult, chart, options, failOn, file, team, versionFromComment } =
    request
  const { config } = request.verdict
  const fixed = applySafeFixes(request, options)
  // `damage` is text that Helm cannot read, which saving the file repairs.
  const isChanged = importResult.syntaxDefects.length > 0 || fixed.config.overrides !== config.overrides
  const replaced = isChanged
    ? await request.rewriteValuesInFile(importResult, fixed.config.overrides)
    : { text: source.text, isExact: true }
  if (!replaced) return reportWithoutFixing(request, io, 'a fix would copy a secret into it')
  const { text, isExact } = replaced

  // Import the new text again. It is saved only if it gives exactly the fixed values.
  const reimported = await readInput(text, {
    release: config.release.name,
    chart: findNearestMinor(chart),
    shouldReadLikeHelm: true,
  })
  const isLegacyFormat = importResult.convertedFromDistro !== null
  if (isLegacyFormat)
    io.err(
      `${source.name} was not changed: its values have the format before 0.20. "vcluster-wizard convert" prints them in the current one.\n`,
    )
  const isRoundTripExact = isExact && reimported.ok && isSameJson(reimported.values, fixed.config.overrides)
  if (file !== null && isLegacyFormat) return reportWithoutFixing(request, io)
  if (file !== null && !isRoundTripExact)
    return reportWithoutFixing(
      request,
      io,
      'its values cannot be replaced where they are. To print the fixed values, leave out --write',
    )
  if (file !== null && isChanged)
    await saveFixed(io, file, restoreWholeFile(text), restoreWholeFile(source.text))

  // Report what was fixed, and check the result for the findings that remain.
  for (const { rule, fix } of fixed.applied) io.err(`fixed ${rule}: ${fix?.title ?? ''}\n`)
  io.err(formatChangedPaths(diffValues(config.overrides, fixed.config.overrides)))
  io.err(adviseOnRename(config.release, fixed.config.release))
  const convertedFrom = reimported.ok ? reimported.convertedFromDistro : null
  const view = deriveWithoutAssumedNames(
    fixed.config,
    chart,
    {
      ...buildEnvironment(request),
      convertedFromDistro: convertedFrom,
      ...(reimported.ok && { team: createTeamCheck(reimported, { files: [{ ...source, text }], team }) }),
    },
    request.unknown,
  )
  const findings = reimported.ok ? addFileFindings(reimported, view.findings, team) : view.findings
  const remainingVerdict = {
    ...fixed,
    findings,
    checks: view.manualHostChecks,
    answers: view.hostCheckResults,
  }
  const find = reimported.ok ? reimported.locateValue : undefined
  const report = formatLintReport(
    [
      {
        name: source.name,
        verdict: remainingVerdict,
        chart: chart,
        headerVersion: versionFromComment,
        failOn,
        find,
      },
    ],
    options,
  )
  if (file === null) {
    if (!isExact) io.err(`${source.name}: only the values are printed, not the file around them.\n`)
    io.err(report)
    await printUnredacted(io, restoreWholeFile(text))
  } else await io.out(report)
  return getLintExitCode(findings, failOn)
}

/** Leaves the file as it is, and reports its findings. */
async function reportWithoutFixing(request: Repair, io: Io, reason?: string): Promise<ExitCode> {
  const { source, verdict, chart, versionFromComment, failOn, importResult, options, file } = request
  if (reason) io.err(`${source.name} was not changed: ${reason}.\n`)
  const report = formatLintReport(
    [
      {
        name: source.name,
        verdict,
        chart: chart,
        headerVersion: versionFromComment,
        failOn,
        find: importResult.locateValue,
      },
    ],
    options,
  )
  // Without `--write`, standard output is reserved for the values.
  if (file === null) io.err(report)
  else await io.out(report)
  return 2
}

/** @throws UsageError if the file cannot be written */
export async function saveFixed(io: Io, file: string, text: string, before: string): Promise<void> {
  try {
    await io.writeFile(file, text, before)
  } catch (error) {
    throw new UsageError(getErrorMessage(error), { cause: error })
  }
}

/**
 * A fix may change the release name or namespace. These are not part of the values file, so tell the user
 * which options to use.
 */
function adviseOnRename(before: Release, after: Release): string {
  return [
    before.name === after.name ? '' : `Install it with --name ${after.name}.\n`,
    before.namespace === after.namespace ? '' : `Install it with --namespace ${after.namespace}.\n`,
  ].join('')
}
