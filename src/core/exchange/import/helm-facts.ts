import { t } from '../../../i18n/index.ts'
import type { Json } from '../../text/json.ts'
import { get } from '../../text/values/tree.ts'
import { readOptions } from './command.ts'
import { textAt } from './found-release.ts'
import type { ImportNote } from './result.ts'

/** What an output or a command of Helm says about a release, apart from its values. */
export interface ReleaseFacts {
  readonly name?: string
  readonly namespace?: string
  readonly chart?: string
  readonly version?: string
  readonly revision?: string
  readonly status?: string
}

type Field = keyof ReleaseFacts

/** Variables and placeholders are no names, and commands are printed with them. */
const forms: Readonly<Record<Field, RegExp>> = {
  name: /^[a-z\d][a-z\d.-]{0,62}$/,
  namespace: /^[a-z\d][a-z\d-]{0,62}$/,
  chart: /^[\w.-]{1,100}$/,
  version: /^v?\d[\w.+-]{0,60}$/,
  revision: /^\d{1,9}$/,
  status: /^[a-z-]{1,20}$/,
}

function factsOf(read: (field: Field) => string | null | undefined): ReleaseFacts {
  const fields = Object.keys(forms) as readonly Field[]
  return Object.fromEntries(
    fields.flatMap((field) => {
      const value = read(field) ?? ''
      return forms[field].test(value) ? [[field, value]] : []
    }),
  )
}

/** `vcluster-0.35.1`, as `helm list` prints it. */
function listedChart(cell: string): Pick<ReleaseFacts, 'chart' | 'version'> | null {
  const [, chart, version] = /^([a-z].*?)-v?(\d+\.\d+\.\d+[\w.+-]*)$/i.exec(cell.slice(0, 200)) ?? []
  return chart === undefined || version === undefined ? null : { chart, version }
}

/** Lines such as `NAME: a`. */
export const factsInLines = (lines: readonly string[]): ReleaseFacts =>
  factsOf((field) => {
    const label = `${field.toUpperCase()}:`
    return lines
      .find((line) => line.startsWith(label))
      ?.slice(label.length)
      .trim()
  })

/** A row of `helm list`; null for any other line. The date has spaces, so the later columns are found from the chart. */
export function factsInRow(line: string): ReleaseFacts | null {
  const cells = line.trim().split(/\s+/)
  const at = cells.findIndex((cell, index) => index > 1 && listedChart(cell) !== null)
  if (at < 0) return null
  const [name, namespace, revision] = cells
  const row = { name, namespace, revision, status: cells[at - 1], ...listedChart(cells[at] ?? '') }
  return factsOf((field) => (field === 'status' && at < 4 ? null : row[field]))
}

/** `helm get metadata`, `helm status` or an item of `helm list` as JSON or YAML; null for anything else. */
export function factsInRecord(record: Json): ReleaseFacts | null {
  const text = (...path: readonly string[]): string | null => {
    const value = get(record, path)
    return typeof value === 'number' ? String(value) : textAt(record, path)
  }
  if (text('name') === null) return null
  if (text('info', 'status') !== null) {
    const own: Partial<Record<Field, string | null>> = {
      chart: text('chart', 'metadata', 'name'),
      version: text('chart', 'metadata', 'version') ?? labelledVersion(text('manifest') ?? ''),
      revision: text('version'),
      status: text('info', 'status'),
    }
    return factsOf((field) => (field in own ? own[field] : text(field)))
  }
  if (['chart', 'status', 'revision'].some((field) => text(field) === null)) return null
  return { ...factsOf((field) => text(field)), ...listedChart(text('chart') ?? '') }
}

/** The chart version in the labels of manifests. */
export const labelledVersion = (manifest: string): string | null =>
  /\bchart: *"?vcluster-(\d+\.\d+\.\d+[^"\s]*)/.exec(manifest)?.[1] ?? null

/** A command that prints values. */
export interface ValuesCommand {
  readonly facts: ReleaseFacts
  readonly hasDefaults: boolean
}

/** Each `helm get values` and `helm get all` in a command line. */
export function valuesCommands(line: string): readonly ValuesCommand[] {
  return [...line.slice(0, 1000).matchAll(/\bhelm(?:\.exe)?[ \t]([^|>;&#]*)/g)].flatMap(
    ({ 1: rest = '' }) => {
      const words = rest.replaceAll(/["'\\`]/g, '').trim()
      const { positional, all, has } = readOptions(words.split(/\s+/))
      const [verb, what, name] = positional
      if (verb !== 'get' || (what !== 'values' && what !== 'all')) return []
      const said: Partial<Record<Field, string | undefined>> = {
        name,
        namespace: all('namespace', 'n').at(-1),
        revision: all('revision').at(-1),
      }
      return [{ facts: factsOf((field) => said[field]), hasDefaults: has('all') || has('a') }]
    },
  )
}

/** Name and namespace for a command, with placeholders for what is not known. */
const argumentsOf = ({ name = 'NAME', namespace = 'NAMESPACE' }: ReleaseFacts): string =>
  `${name} --namespace ${namespace}`

/** Says that an output has no values, and how to get them. */
export const valuesMissing = (facts: ReleaseFacts): string =>
  t`The values are missing from this output of Helm. Add the output of "${`helm get values ${argumentsOf(facts)}`}".`

/** A note unless the revision is deployed: Helm prints the latest revision, even if it never ran. */
export function noteStatus(facts: ReleaseFacts): readonly ImportNote[] {
  const { status = 'deployed' } = facts
  if (status === 'deployed') return []
  const history = `helm history ${argumentsOf(facts)}`
  const message = status.startsWith('pending')
    ? t`The release has the status ${status}: an operation is running or was interrupted, and Helm rejects upgrades until it ends. Check "${history}".`
    : t`The release has the status ${status}, so its version and values may not be the ones that run. Find the deployed revision with "${history}".`
  return [{ kind: 'changed', path: [], message }]
}
