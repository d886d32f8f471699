import { t } from '../../../i18n/index.ts'
import type { Json } from '../../text/json.ts'
import { getAtPath } from '../../text/values/tree.ts'
import { type FoundRelease, toNameAndNamespace, readNonEmptyText } from './found-release.ts'
import { type ImportNote, createCautionNote } from './result.ts'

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

type Field = keyof HelmFacts

/**
 * The facts are inserted into commands that we print, so variables and placeholders must not pass as names.
 */
const validPatterns: Readonly<Record<Field, RegExp>> = {
  name: /^[a-z\d][a-z\d.-]{0,62}$/,
  namespace: /^[a-z\d][a-z\d-]{0,62}$/,
  chart: /^[\w.-]{1,100}$/,
  version: /^v?\d[\w.+-]{0,60}$/,
  revision: /^\d{1,9}$/,
  status: /^[a-z-]{1,20}$/,
}

/** Reads each field and keeps those that have a valid value. */
export function collectValidHelmFacts(readField: (field: Field) => string | null | undefined): HelmFacts {
  const fields = Object.keys(validPatterns) as readonly Field[]
  return Object.fromEntries(
    fields.flatMap((field) => {
      const value = readField(field) ?? ''
      return validPatterns[field].test(value) ? [[field, value]] : []
    }),
  )
}

/** Splits a chart as `helm list` prints it, such as `vcluster-0.35.1`, into name and version. */
function parseChartCell(cell: string): Pick<HelmFacts, 'chart' | 'version'> | null {
  const [, chart, version] = /^([a-z].*?)-v?(\d+\.\d+\.\d+[\w.+-]*)$/i.exec(cell.slice(0, 200)) ?? []
  return chart === undefined || version === undefined ? null : { chart, version }
}

/** Parses lines such as `NAME: a`. */
export const parseHelmFactLines = (lines: readonly string[]): HelmFacts =>
  collectValidHelmFacts((field) => {
    const label = `${field.toUpperCase()}:`
    return lines
      .find((line) => line.startsWith(label))
      ?.slice(label.length)
      .trim()
  })

/**
 * Parses a row of `helm list`, or returns null for any other line. The date contains spaces, so later columns
 * are located relative to the chart.
 */
export function parseHelmListRow(line: string): HelmFacts | null {
  const cells = line.trim().split(/\s+/)
  // The columns are name, namespace, revision, date, status and chart.
  const chartIndex = cells.findIndex((cell, index) => index > 1 && parseChartCell(cell) !== null)
  if (chartIndex < 0) return null
  const [name, namespace, revision] = cells
  const row = {
    name,
    namespace,
    revision,
    status: cells[chartIndex - 1],
    ...parseChartCell(cells[chartIndex] ?? ''),
  }
  // If the chart is among the first four cells, there is no status column.
  const hasStatusColumn = chartIndex >= 4
  return collectValidHelmFacts((field) => (field === 'status' && !hasStatusColumn ? null : row[field]))
}

/**
 * Parses the JSON or YAML of `helm get metadata`, `helm status` or an item of `helm list`. Returns null for
 * anything else.
 */
export function parseHelmRecord(record: Json): HelmFacts | null {
  const readText = (...path: readonly string[]): string | null => {
    const value = getAtPath(record, path)
    return typeof value === 'number' ? String(value) : readNonEmptyText(record, path)
  }
  if (readText('name') === null) return null
  // Only `helm status` has `info`. There, `version` is the revision.
  if (readText('info', 'status') !== null) {
    const { name: chart, version } = describeHelmRecord(record).chart
    const statusFields: Partial<Record<Field, string | null>> = {
      chart,
      version,
      revision: readText('version'),
      status: readText('info', 'status'),
    }
    return collectValidHelmFacts((field) => (field in statusFields ? statusFields[field] : readText(field)))
  }
  if (['chart', 'status', 'revision'].some((field) => readText(field) === null)) return null
  return { ...collectValidHelmFacts((field) => readText(field)), ...parseChartCell(readText('chart') ?? '') }
}

/**
 * Reads the chart and the release name from the record that Helm stores for a release and prints for
 * `helm status`.
 */
export const describeHelmRecord = (record: Json): Pick<FoundRelease, 'chart' | 'release'> => ({
  chart: {
    name: readNonEmptyText(record, ['chart', 'metadata', 'name']),
    version:
      readNonEmptyText(record, ['chart', 'metadata', 'version']) ??
      findChartVersionInLabels(readNonEmptyText(record, ['manifest']) ?? ''),
    versionSource: t`the chart of the release`,
  },
  release: toNameAndNamespace(readNonEmptyText(record, ['name']), readNonEmptyText(record, ['namespace'])),
})

/** Reads the version from a label such as `chart: vcluster-0.30.1`. */
export const findChartVersionInLabels = (manifest: string): string | null =>
  /\bchart: *"?vcluster-(\d+\.\d+\.\d+[^"\s]*)/.exec(manifest)?.[1] ?? null

/** Formats name and namespace for a command, with placeholders for unknown ones. */
const formatReleaseArguments = ({ name = 'NAME', namespace = 'NAMESPACE' }: HelmFacts): string =>
  `${name} --namespace ${namespace}`

/** Says that an output has no values, and how to get them. */
export const explainMissingHelmValues = (facts: HelmFacts): string =>
  t`The values are missing from this output of Helm. Add the output of "${`helm get values ${formatReleaseArguments(facts)}`}".`

/** Returns a note if the revision is not deployed. Helm prints the latest revision, even if it never ran. */
export function noteHelmStatus(facts: HelmFacts): readonly ImportNote[] {
  const { status = 'deployed' } = facts
  if (status === 'deployed') return []
  const history = `helm history ${formatReleaseArguments(facts)}`
  const message = status.startsWith('pending')
    ? t`The release has the status ${status}: an operation is running or was interrupted, and Helm rejects upgrades until it ends. Check "${history}".`
    : t`The release has the status ${status}, so its version and values may not be the ones that run. Find the deployed revision with "${history}".`
  return [createCautionNote(message)]
}
