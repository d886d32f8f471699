import { t } from '../../i18n/index.ts'
import type { Json } from '../../core/text/json.ts'
import { getAtPath } from '../../core/text/values/tree.ts'
import { type FoundRelease, keepLiteralNameAndNamespace, readNonEmptyText } from '../found-release.ts'
import { type ImportNote, createCautionNote } from '../result.ts'

// Extracts the facts about a release (name, namespace, chart, version, revision and status) from the outputs
// of Helm's commands.

/** The facts about a release, apart from its values, that an output or command of Helm contains. */
export interface HelmFacts {
  readonly name?: string
  readonly namespace?: string
  readonly chart?: string
  readonly version?: string
  readonly revision?: string
  readonly status?: string
}

type FactName = keyof HelmFacts
type UncheckedFacts = Partial<Record<FactName, string | null | undefined>>

/**
 * The form that each fact must have. The facts are inserted into commands that we print, so variables and
 * placeholders must not pass as names.
 */
const validPatternsByFact: Readonly<Record<FactName, RegExp>> = {
  name: /^[a-z\d][a-z\d.-]{0,62}$/,
  namespace: /^[a-z\d][a-z\d-]{0,62}$/,
  chart: /^[\w.-]{1,100}$/,
  version: /^v?\d[\w.+-]{0,60}$/,
  revision: /^\d{1,9}$/,
  status: /^[a-z-]{1,20}$/,
}
const factNames = Object.keys(validPatternsByFact) as readonly FactName[]

/** Matches a chart as `helm list` prints it, such as `vcluster-0.35.1`. */
const versionedChartPattern = /^(?<chart>[a-z].*?)-v?(?<version>\d+\.\d+\.\d+[\w.+-]*)$/i
/** Limits the work of `versionedChartPattern` on very long words. */
const maxVersionedChartLength = 200
/** Matches a label such as `chart: vcluster-0.30.1`. */
const chartLabelPattern = /\bchart: *"?vcluster-(?<version>\d+\.\d+\.\d+[^"\s]*)/

/** In a row of `helm list`, at least the name and the namespace precede the chart. */
const minCellsBeforeChart = 2
/** With name, namespace, revision and status before the chart, the row is long enough to have a status. */
const minCellsBeforeChartWithStatus = 4

/** Drops the facts that are missing or do not have a valid form. */
export function keepValidHelmFacts(uncheckedFacts: UncheckedFacts): HelmFacts {
  const validFacts: Partial<Record<FactName, string>> = {}
  for (const factName of factNames) {
    const value = uncheckedFacts[factName] ?? ''
    if (validPatternsByFact[factName].test(value)) validFacts[factName] = value
  }
  return validFacts
}

/** Parses lines such as `NAME: a` and `STATUS: deployed`. */
export function parseHelmFactLines(lines: readonly string[]): HelmFacts {
  const facts: UncheckedFacts = {}
  for (const factName of factNames) {
    const label = `${factName.toUpperCase()}:`
    const labelledLine = lines.find((line) => line.startsWith(label))
    facts[factName] = labelledLine?.slice(label.length).trim()
  }
  return keepValidHelmFacts(facts)
}

/**
 * Parses a row of `helm list`, or returns null for any other line. A full row looks like `team-a teams 3
 * 2026-01-02 10:00:00 +0000 UTC deployed vcluster-0.35.1`. The date contains spaces and columns may be
 * missing, so the chart is found by its form, and the status is the cell before it.
 */
export function parseHelmListRow(line: string): HelmFacts | null {
  const cells = line.trim().split(/\s+/)
  const chartIndex = cells.findIndex(
    (cell, index) => index >= minCellsBeforeChart && splitVersionedChart(cell) !== null,
  )
  if (chartIndex < 0) return null
  const [name, namespace, revision] = cells
  const status = chartIndex >= minCellsBeforeChartWithStatus ? cells[chartIndex - 1] : null
  const chartAndVersion = splitVersionedChart(cells[chartIndex] ?? '')
  return keepValidHelmFacts({ name, namespace, revision, status, ...chartAndVersion })
}

function splitVersionedChart(text: string): Pick<HelmFacts, 'chart' | 'version'> | null {
  const { chart, version } = versionedChartPattern.exec(text.slice(0, maxVersionedChartLength))?.groups ?? {}
  return chart === undefined || version === undefined ? null : { chart, version }
}

/**
 * Reads the parsed JSON or YAML of `helm status`, of `helm get metadata`, or of an item of `helm list`.
 * Returns null for anything else.
 */
export function parseHelmFactsFromJson(output: Json): HelmFacts | null {
  if (readTextOrNumber(output, ['name']) === null) return null
  const isStatusOutput = readTextOrNumber(output, ['info', 'status']) !== null
  return isStatusOutput ? parseStatusOutput(output) : parseMetadataOrListItem(output)
}

/** `helm status` prints the release as Helm stores it. There, the field `version` is the revision. */
function parseStatusOutput(storedRelease: Json): HelmFacts {
  const { chart } = readStoredChartAndName(storedRelease)
  return keepValidHelmFacts({
    name: readTextOrNumber(storedRelease, ['name']),
    namespace: readTextOrNumber(storedRelease, ['namespace']),
    chart: chart.name,
    version: chart.version,
    revision: readTextOrNumber(storedRelease, ['version']),
    status: readTextOrNumber(storedRelease, ['info', 'status']),
  })
}

/**
 * In the output of `helm get metadata` and of `helm list`, the fields have the names of our facts. The
 * exception is the version: `helm list` appends it to the chart, as in `chart: vcluster-0.35.1`.
 */
function parseMetadataOrListItem(output: Json): HelmFacts | null {
  const facts: UncheckedFacts = {}
  for (const factName of factNames) facts[factName] = readTextOrNumber(output, [factName])
  if (!facts.chart || !facts.status || !facts.revision) return null
  return { ...keepValidHelmFacts(facts), ...splitVersionedChart(facts.chart) }
}

function readTextOrNumber(output: Json, path: readonly string[]): string | null {
  const value = getAtPath(output, path)
  return typeof value === 'number' ? String(value) : readNonEmptyText(output, path)
}

/**
 * Reads the chart, name and namespace of a stored release. That is the JSON that Helm keeps for a release,
 * and that `helm status` prints.
 */
export function readStoredChartAndName(storedRelease: Json): Pick<FoundRelease, 'chart' | 'release'> {
  const readText = (...path: readonly string[]): string | null => readNonEmptyText(storedRelease, path)
  return {
    chart: {
      name: readText('chart', 'metadata', 'name'),
      version:
        readText('chart', 'metadata', 'version') ?? findChartVersionInLabels(readText('manifest') ?? ''),
      versionSource: t`the chart of the release`,
    },
    release: keepLiteralNameAndNamespace(readText('name'), readText('namespace')),
  }
}

export function findChartVersionInLabels(manifest: string): string | null {
  return chartLabelPattern.exec(manifest)?.groups?.['version'] ?? null
}

/** Formats name and namespace for a command, with placeholders for unknown ones. */
const formatReleaseArguments = ({ name = 'NAME', namespace = 'NAMESPACE' }: HelmFacts): string =>
  `${name} --namespace ${namespace}`

/** Says that an output has no values, and how to get them. */
export function explainMissingHelmValues(facts: HelmFacts): string {
  const valuesCommand = `helm get values ${formatReleaseArguments(facts)}`
  return t`The values are missing from this output of Helm. Add the output of "${valuesCommand}".`
}

/** Returns a note if the revision is not deployed. Helm prints the latest revision, even if it never ran. */
export function listHelmStatusNotes(facts: HelmFacts): readonly ImportNote[] {
  const { status = 'deployed' } = facts
  if (status === 'deployed') return []
  const historyCommand = `helm history ${formatReleaseArguments(facts)}`
  const message = status.startsWith('pending')
    ? t`The release has the status ${status}: an operation is running or was interrupted, and Helm rejects upgrades until it ends. Check "${historyCommand}".`
    : t`The release has the status ${status}, so its version and values may not be the ones that run. Find the deployed revision with "${historyCommand}".`
  return [createCautionNote(message)]
}
