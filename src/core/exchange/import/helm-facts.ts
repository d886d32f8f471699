import { t } from '../../../i18n/index.ts'
import type { Json } from '../../text/json.ts'
import { get } from '../../text/values/tree.ts'
import { type FoundRelease, releaseOf, textAt } from './found-release.ts'
import { type ImportNote, noteChanged } from './result.ts'

/** What an output or a command of Helm says about a release, apart from its values. */
export interface HelmFacts {
  readonly name?: string
  readonly namespace?: string
  readonly chart?: string
  readonly version?: string
  readonly revision?: string
  readonly status?: string
}

type Field = keyof HelmFacts

/** Variables and placeholders are no names, and commands are printed with them. */
const forms: Readonly<Record<Field, RegExp>> = {
  name: /^[a-z\d][a-z\d.-]{0,62}$/,
  namespace: /^[a-z\d][a-z\d-]{0,62}$/,
  chart: /^[\w.-]{1,100}$/,
  version: /^v?\d[\w.+-]{0,60}$/,
  revision: /^\d{1,9}$/,
  status: /^[a-z-]{1,20}$/,
}

/** The fields that have a valid value. */
export function validFacts(read: (field: Field) => string | null | undefined): HelmFacts {
  const fields = Object.keys(forms) as readonly Field[]
  return Object.fromEntries(
    fields.flatMap((field) => {
      const value = read(field) ?? ''
      return forms[field].test(value) ? [[field, value]] : []
    }),
  )
}

/** `vcluster-0.35.1`, as `helm list` prints it. */
function listedChart(cell: string): Pick<HelmFacts, 'chart' | 'version'> | null {
  const [, chart, version] = /^([a-z].*?)-v?(\d+\.\d+\.\d+[\w.+-]*)$/i.exec(cell.slice(0, 200)) ?? []
  return chart === undefined || version === undefined ? null : { chart, version }
}

/** Lines such as `NAME: a`. */
export const factsInLines = (lines: readonly string[]): HelmFacts =>
  validFacts((field) => {
    const label = `${field.toUpperCase()}:`
    return lines
      .find((line) => line.startsWith(label))
      ?.slice(label.length)
      .trim()
  })

/** A row of `helm list`; null for any other line. The date has spaces, so the later columns are found from the chart. */
export function factsInRow(line: string): HelmFacts | null {
  const cells = line.trim().split(/\s+/)
  const at = cells.findIndex((cell, index) => index > 1 && listedChart(cell) !== null)
  if (at < 0) return null
  const [name, namespace, revision] = cells
  const row = { name, namespace, revision, status: cells[at - 1], ...listedChart(cells[at] ?? '') }
  return validFacts((field) => (field === 'status' && at < 4 ? null : row[field]))
}

/** `helm get metadata`, `helm status` or an item of `helm list` as JSON or YAML; null for anything else. */
export function factsInRecord(record: Json): HelmFacts | null {
  const text = (...path: readonly string[]): string | null => {
    const value = get(record, path)
    return typeof value === 'number' ? String(value) : textAt(record, path)
  }
  if (text('name') === null) return null
  if (text('info', 'status') !== null) {
    const { name: chart, version } = describedBy(record).chart
    const own: Partial<Record<Field, string | null>> = {
      chart,
      version,
      revision: text('version'),
      status: text('info', 'status'),
    }
    return validFacts((field) => (field in own ? own[field] : text(field)))
  }
  if (['chart', 'status', 'revision'].some((field) => text(field) === null)) return null
  return { ...validFacts((field) => text(field)), ...listedChart(text('chart') ?? '') }
}

/** The chart and name in Helm's record of a release, which it stores, and prints for `helm status`. */
export const describedBy = (record: Json): Pick<FoundRelease, 'chart' | 'release'> => ({
  chart: {
    name: textAt(record, ['chart', 'metadata', 'name']),
    version:
      textAt(record, ['chart', 'metadata', 'version']) ?? labelledVersion(textAt(record, ['manifest']) ?? ''),
    why: t`the chart of the release`,
  },
  release: releaseOf(textAt(record, ['name']), textAt(record, ['namespace'])),
})

/** The chart version in the labels of manifests. */
export const labelledVersion = (manifest: string): string | null =>
  /\bchart: *"?vcluster-(\d+\.\d+\.\d+[^"\s]*)/.exec(manifest)?.[1] ?? null

/** Name and namespace for a command, with placeholders for what is not known. */
const argumentsOf = ({ name = 'NAME', namespace = 'NAMESPACE' }: HelmFacts): string =>
  `${name} --namespace ${namespace}`

/** Says that an output has no values, and how to get them. */
export const valuesMissing = (facts: HelmFacts): string =>
  t`The values are missing from this output of Helm. Add the output of "${`helm get values ${argumentsOf(facts)}`}".`

/** A note unless the revision is deployed: Helm prints the latest revision, even if it never ran. */
export function noteStatus(facts: HelmFacts): readonly ImportNote[] {
  const { status = 'deployed' } = facts
  if (status === 'deployed') return []
  const history = `helm history ${argumentsOf(facts)}`
  const message = status.startsWith('pending')
    ? t`The release has the status ${status}: an operation is running or was interrupted, and Helm rejects upgrades until it ends. Check "${history}".`
    : t`The release has the status ${status}, so its version and values may not be the ones that run. Find the deployed revision with "${history}".`
  return [noteChanged(message)]
}
