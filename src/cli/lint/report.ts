import type * as Api from '../api.d.ts'
import { toLogSafeJson } from '../safe-text.ts'
import { type Coverage, listGapFindings } from './coverage.ts'
import { toFindingsJson } from './findings-json.ts'
import { hideQuotesInFindings } from './hide-quotes.ts'
import type { LocatedFinding } from './locate.ts'
import type { ReportOptions } from './options.ts'
import {
  type CheckedConfiguration,
  combineReportFindings,
  locateConfigurationFindings,
} from './report-findings.ts'
import { formatSarif } from './sarif.ts'
import { formatLintTextReport } from './text-report.ts'

// Formats the report of `lint` as text, SARIF or JSON. This file chooses the format, and builds the JSON
// itself.

const jsonIndent = 2

/**
 * Reports the findings of all configurations together. `coverage` says which parts of the folders could not
 * be checked, and is null if the user named only files. The result must still be redacted before it is shown.
 */
export function formatLintReport(
  checkedConfigurations: readonly CheckedConfiguration[],
  options: ReportOptions,
  coverage: Coverage | null = null,
): string {
  const configurations = options.includeText
    ? checkedConfigurations
    : checkedConfigurations.map((checked) => ({ ...checked, verdict: hideQuotesInFindings(checked.verdict) }))
  if (options.output === 'json') {
    const findingsJson = buildJsonReport(configurations, options, coverage)
    return `${toLogSafeJson(findingsJson, jsonIndent)}\n`
  }
  const locatedConfigurations = configurations.map(locateConfigurationFindings)
  if (options.output === 'sarif') return formatSarif(combineReportFindings(locatedConfigurations, coverage))
  return formatLintTextReport(locatedConfigurations, options, coverage)
}

type FixOptions = Pick<ReportOptions, 'secrets' | 'includeText'>

/** Lists the parts that were not checked, and then the findings of each configuration. */
export function buildJsonReport(
  configurations: readonly CheckedConfiguration[],
  options: FixOptions,
  coverage: Coverage | null,
): readonly Api.Finding[] {
  const findingsJson = configurations.flatMap((configuration) => listFindingsAsJson(configuration, options))
  const gapsJson = listGapFindings(coverage).map((gapFinding) => ({
    ...toPositionAndTextJson(gapFinding),
    path: [],
    fix: null,
  }))
  return [...gapsJson, ...findingsJson]
}

function listFindingsAsJson(
  configuration: CheckedConfiguration,
  { secrets, includeText = false }: FixOptions,
): readonly Api.Finding[] {
  const { verdict, chart, locatedFindings, cluster, headerVersion } =
    locateConfigurationFindings(configuration)
  // `toFindingsJson` converts each finding with its path and fix, but without its position in a file. It gets
  // all findings at once, because it limits the total size of their fixes.
  const findingsWithoutPosition = toFindingsJson(
    locatedFindings.map(({ finding }) => finding),
    { config: verdict.config, chart, secrets, includeText },
  )
  const clusterFields = cluster ? { cluster: cluster.uniqueLabel, installed: cluster.isInstallerFound } : {}
  // `headerVersion` is the chart version, if it was taken from a comment at the top of the values file.
  const versionField = headerVersion ? { headerVersion } : {}

  const findingsJson: Api.Finding[] = []
  for (const [index, locatedFinding] of locatedFindings.entries()) {
    const findingWithoutPosition = findingsWithoutPosition[index]
    // This check is only for the compiler: both lists have the same findings in the same order.
    if (!findingWithoutPosition) continue
    const findingJson = {
      ...toPositionAndTextJson(locatedFinding),
      ...findingWithoutPosition,
      ...clusterFields,
      ...versionField,
    }
    findingsJson.push(findingJson)
  }
  return findingsJson
}

/** Lines and columns start at 1, and the end is exclusive. */
function toPositionAndTextJson({
  finding,
  span,
  file,
}: LocatedFinding): Omit<Api.Finding, 'path' | 'fix'> & { readonly file: string } {
  const { rule, severity, title, message } = finding
  const { startLine: line, startColumn: column, endLine, endColumn } = span
  return { file, line, column, endLine, endColumn, rule, severity, title, message }
}
