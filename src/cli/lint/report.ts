import {
  type HostCheck,
  formatPath,
  type Finding,
  severities,
  type Severity,
  type LoadedChart,
} from '../../core/index.ts'
import type * as Api from '../api.d.ts'
import { fileRules } from '../documented-rules.ts'
import { toLogSafeJson, toLogSafeText, toPrintableLine } from '../safe-text.ts'
import type { ValueLocator } from '../../core/exchange/import/index.ts'
import { type LintVerdict } from './check-values.ts'
import { type Coverage, describeCoverage, reportGaps } from './coverage.ts'
import { isProminent, locateFindings, mergeEqualFindings, type LocatedFinding } from './locate.ts'
import { formatSarif } from './sarif.ts'
import type { LintTarget } from './folder-targets.ts'
import type { FailOn, ReportOptions } from './options.ts'
import type { OptionalFactId } from '../../core/config.ts'
import { toFindingsJson } from './findings-json.ts'

// Formats the findings of `lint` as text or JSON. `sarif.ts` has the third format.

/** A configuration with its findings. */
export interface CheckedConfiguration {
  /** The file of findings without a place. */
  readonly name: string
  readonly verdict: LintVerdict
  readonly chart: LoadedChart
  /** The chart version, if a header comment has decided it. */
  readonly headerVersion?: string | undefined
  /** From the options or the team's file. */
  readonly failOn: FailOn | undefined
  /** Finds the position of a setting in the files. */
  readonly find?: ValueLocator | undefined
  /** Its label, and whether anything installs it, if it was found in a folder. */
  readonly cluster?: LintTarget['cluster']
}

interface LocatedConfiguration extends CheckedConfiguration {
  /** The findings, each with its position. */
  readonly found: readonly LocatedFinding[]
}

/** Converts a finding and its range to JSON. Lines and columns start at 1, and the end is exclusive. */
function toLocationJson({
  finding,
  span,
  file,
}: LocatedFinding): Omit<Api.Finding, 'path' | 'fix'> & { readonly file: string } {
  const { rule, severity, title, message } = finding
  const { startLine: line, startColumn: column, endLine, endColumn } = span
  return { file, line, column, endLine, endColumn, rule, severity, title, message }
}

/**
 * Lists the parts that were not checked, and then the findings of each configuration. Only the fixes are
 * redacted here; the caller hides secrets in the rest.
 */
export function buildJsonReport(
  checked: readonly CheckedConfiguration[],
  secrets: ReportOptions['secrets'],
  coverage: Coverage | null,
): readonly Api.Finding[] {
  const findings = checked
    .map(locateConfiguration)
    .flatMap(({ verdict: { config }, chart, found, cluster, headerVersion }) => {
      const json = toFindingsJson(
        found.map(({ finding }) => finding),
        { config, version: chart, secrets },
      )
      const clusterFields = cluster && { cluster: cluster.uniqueLabel, installed: cluster.isInstallerFound }
      return json.flatMap((details, index) => {
        const locatedFinding = found[index]
        return locatedFinding
          ? [
              {
                ...toLocationJson(locatedFinding),
                ...details,
                ...clusterFields,
                ...(headerVersion && { headerVersion }),
              },
            ]
          : []
      })
    })
  return [
    ...reportGaps(coverage).map((gap) => ({ ...toLocationJson(gap), path: [], fix: null })),
    ...findings,
  ]
}

/**
 * Prints `FILE:LINE:COLUMN severity rule message` for each finding, grouped by severity, and then a summary.
 */
function formatTextReport(
  configurations: readonly LocatedConfiguration[],
  options: ReportOptions,
  coverage: Coverage | null,
): string {
  const { verbose = false, colours } = options
  // Select the findings to print.
  const listed = configurations.map((configuration) => {
    const isListed = createFindingFilter(configuration, { ...options, isInFolder: coverage !== null })
    const shown = configuration.found.filter(({ finding }) => isListed(finding))
    return {
      ...configuration,
      found: [
        ...shown,
        ...mergeLicenceNotes(configuration.found.filter(({ finding }) => !isListed(finding))),
      ],
    }
  })
  const found = mergeFindings(configurations, coverage)
  const shown = mergeFindings(listed, coverage)

  // Print one block for each severity.
  const checks = configurations.flatMap(({ verdict }) => verdict.checks)
  const blocks = severities
    .map((severity) => shown.filter(({ finding }) => finding.severity === severity))
    .filter((block) => block.length > 0)
    .map((block) => block.map((finding) => formatFinding(finding, verbose)).join(''))
  const hiddenCount = found.length - shown.length
  // The hint has its own line, unless findings are hidden: then it is part of the summary.
  const missing = [...new Set(configurations.flatMap(listMissingOptions))].join(', ')
  const hint = missing === '' ? [] : [`add ${missing} for more precise findings`]
  const text = [
    ...blocks,
    ...(verbose && checks.length > 0
      ? [`check on the host cluster first\n${[...new Set(checks.map(formatHostCheck))].join('')}`]
      : []),
    ...(hiddenCount === 0 ? hint.map((line) => `${line}\n`) : []),
    ...(coverage ? [describeUninstalled(configurations) + describeCoverage(coverage)] : []),
    `${[formatSummary(found, shown), ...countUncheckedParts(found), ...(hiddenCount > 0 ? hint : [])].join('; ')}\n`,
  ].join('\n')
  return colours ? addColours(toLogSafeText(text)) : toLogSafeText(text)
}

/**
 * Merges the notes about settings that need a licence into one, if the user has not said whether there is
 * one. It is always printed, because most such control planes exit without a licence.
 */
function mergeLicenceNotes(found: readonly LocatedFinding[]): readonly LocatedFinding[] {
  const licenceNotes = found.filter(
    ({ finding }) => finding.missingFact === 'licence' && finding.severity === 'info',
  )
  const [first] = licenceNotes
  if (!first) return []
  const settings = licenceNotes.flatMap(({ finding }) => finding.paths.map(formatPath)).join(', ')
  return [
    {
      ...first,
      finding: { ...first.finding, message: `Needs a licence from vCluster Platform: ${settings}.` },
    },
  ]
}

/** The options that decide which findings are printed. */
export interface ListOptions extends Pick<ReportOptions, 'output' | 'verbose' | 'all'> {
  readonly isInFolder?: boolean
}

/**
 * Returns a function that tells whether a finding is printed. The text format leaves out notes about
 * defaults, and for a folder all notes, because they would hide the errors.
 */
export function createFindingFilter(
  { verdict, failOn, find = () => null }: Pick<CheckedConfiguration, 'verdict' | 'failOn' | 'find'>,
  { output, verbose, all, isInFolder }: ListOptions,
): (finding: Finding) => boolean {
  if (output === 'json' || output === 'sarif' || all || verbose || failOn === 'info') return () => true
  return (finding) => (isInFolder ? finding.severity !== 'info' : isProminent(finding, verdict.checks, find))
}

/** Escape codes of terminals for red, yellow and blue. */
const severityColours: Readonly<Record<Severity, number>> = { error: 31, warning: 33, info: 34 }

/** Colours the severity of each finding. The text has no escape codes of its own. */
const addColours = (text: string): string =>
  text.replaceAll(
    // Matches `file:3:1 error` at the start of a line.
    /^(\S.*?:\d+:\d+ )(error|warning|info)(?= )/gm,
    (_, place: string, severity: Severity) =>
      `${place}\u001b[${severityColours[severity]}m${severity}\u001b[0m`,
  )

/** Formats a check on the host cluster. Its command is joined into one line. */
const formatHostCheck = ({ title, command: shown, help }: HostCheck): string =>
  `  ${toPrintableLine(shown.replaceAll(/ \\\n\s*/g, ' '))}\n    ${toPrintableLine(title)}\n` +
  (help?.kind === 'manifest' ? help.text.replaceAll(/^(?=.)/gm, '      ') : '')

/** The option for each fact about the host cluster. */
const factOptions: Readonly<Record<OptionalFactId, string>> = {
  platform: '--platform',
  nodes: '--nodes',
  zones: '--zones',
  kubeVersion: '--kube-version',
  licence: '--licence',
}

/** Lists the options, such as `--nodes`, that would turn notes into warnings or remove them. */
const listMissingOptions = ({ found, verdict: { config } }: LocatedConfiguration): readonly string[] =>
  found.flatMap(({ finding: { missingFact } }) =>
    missingFact && config?.cluster[missingFact] === null ? [factOptions[missingFact]] : [],
  )

function formatFinding({ finding, span, file }: LocatedFinding, verbose: boolean): string {
  const { severity, rule, message, fix, why } = finding
  const line = `${toPrintableLine(file)}:${span.startLine}:${span.startColumn} ${severity} ${rule} ${toPrintableLine(message)}\n`
  if (!verbose) return line
  return `${line}${fix ? `    fix (${fix.kind}): ${toPrintableLine(fix.title)}\n` : ''}    why: ${toPrintableLine(why)}\n`
}

const describeUninstalled = (configurations: readonly CheckedConfiguration[]): string =>
  configurations
    .map(({ name, cluster }) =>
      cluster?.isInstallerFound === false
        ? `${toPrintableLine(name)}: ${toPrintableLine(cluster.uniqueLabel)} is checked, but we did not find what installs it\n`
        : '',
    )
    .join('')

/**
 * Counts the unchecked parts for the summary, so that a run that passes does not look complete if it is not.
 */
function countUncheckedParts(found: readonly LocatedFinding[]): readonly string[] {
  const count = found.filter(({ finding }) => finding.rule === fileRules.unchecked.id).length
  return count === 0 ? [] : [`${count} ${count === 1 ? 'part' : 'parts'} not checked`]
}

function formatSummary(found: readonly LocatedFinding[], shown: readonly LocatedFinding[]): string {
  if (found.length === 0) return 'no findings'
  const hiddenCount = found.length - shown.length
  const count = (severity: Severity): number =>
    found.filter(({ finding }) => finding.severity === severity).length
  const safe = shown.filter(({ finding }) => finding.fix?.kind === 'safe').length
  const [errors, warnings, infos] = [count('error'), count('warning'), count('info')]
  const more =
    hiddenCount === 0 ? '' : ` (--all prints ${hiddenCount === infos ? 'them' : `${hiddenCount} more`})`
  const counts = `${errors} ${errors === 1 ? 'error' : 'errors'}, ${warnings} ${warnings === 1 ? 'warning' : 'warnings'}, ${infos} info${more}`
  return safe > 0 ? `${counts}; ${safe} with a safe fix (--fix)` : counts
}

function locateConfiguration(configuration: CheckedConfiguration): LocatedConfiguration {
  const { name, verdict, find = () => null } = configuration
  return { ...configuration, found: locateFindings(name, verdict.findings, find) }
}

/**
 * Reports the findings in all configurations together, and what was not checked in folders, in the requested
 * format.
 */
export function formatLintReport(
  checked: readonly CheckedConfiguration[],
  options: ReportOptions,
  coverage: Coverage | null = null,
): string {
  if (options.output === 'json')
    return `${toLogSafeJson(buildJsonReport(checked, options.secrets, coverage), 2)}\n`
  const configurations = checked.map(locateConfiguration)
  return options.output === 'sarif'
    ? formatSarif(mergeFindings(configurations, coverage))
    : formatTextReport(configurations, options, coverage)
}

/** Lists the unchecked parts and the findings of all configurations, labelled with their virtual clusters. */
function mergeFindings(
  configurations: readonly LocatedConfiguration[],
  coverage: Coverage | null,
): readonly LocatedFinding[] {
  const labelled = configurations.flatMap(({ found, cluster }) => {
    // A single virtual cluster needs no label, unless the label has to say that we did not find what installs
    // it.
    if (!cluster || (configurations.length === 1 && cluster.isInstallerFound !== false)) return found
    const clusters = [
      cluster.isInstallerFound === false
        ? `${cluster.uniqueLabel} (we did not find what installs it)`
        : cluster.uniqueLabel,
    ]
    return found.map((finding) => ({ ...finding, clusters }))
  })
  return mergeEqualFindings([...reportGaps(coverage), ...labelled])
}
