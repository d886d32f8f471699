import {
  diff,
  equals,
  formatPath,
  fragmentYaml,
  get,
  isPrefix,
  type Json,
  type JsonObject,
  type Path,
} from '../../core/index.ts'
import { t, translate } from '../../i18n/index.ts'
import { itemsOf, joinItems } from '../set-ups/items.ts'
import { fieldPlacesOf } from '../steps/pages.ts'
import type { SummaryRow } from './row.ts'

/** A value, or one document in a text of manifests. */
export interface SettingPart {
  readonly path: Path
  /** `CronJob/backup` */
  readonly document?: string
  readonly value: Json | undefined
}

/** The documents of a text of manifests; empty unless they add up to the whole text. */
function documentsOf({ path, value }: SettingPart): readonly SettingPart[] {
  if (typeof value !== 'string') return []
  const items = itemsOf(path.join('.'), value)
  const isUnique = new Set(items.map(({ key }) => key)).size === items.length
  if (!isUnique || joinItems(path.join('.'), items) !== value.replace(/^---\n/, '').replace(/\n?$/, '\n'))
    return []
  return items.map(({ key, entries }) => ({ path, document: key, value: entries[0] }))
}

export const partId = ({ path, document }: Omit<SettingPart, 'value'>): string =>
  JSON.stringify([path, document])

function partsOf(whole: SettingPart): ReadonlyMap<string, SettingPart> {
  const documents = documentsOf(whole)
  return new Map((documents.length > 0 ? documents : [whole]).map((part) => [partId(part), part]))
}

/** The parts of `actual` that differ from `expected`. Those that it lacks have no value. */
export const differingParts = (expected: JsonObject, actual: JsonObject): readonly SettingPart[] =>
  diff(expected, actual).flatMap(({ path, before, after }) => {
    const [old, now] = [partsOf({ path, value: before }), partsOf({ path, value: after })]
    const parts = [...new Map([...old, ...now])]
      .filter(([id]) => !equals(old.get(id)?.value, now.get(id)?.value))
      .map(([id, part]) => ({ ...part, value: now.get(id)?.value }))
    // The same documents may be in another order.
    return parts.length > 0 ? parts : { path, value: after }
  })

/** The components have fields with the same titles. */
export function withComponent(title: string, path: Path): string {
  const component = path[1] === 'coredns' ? 'CoreDNS' : path[2] === 'etcd' ? 'etcd' : ''
  return title.includes(component) ? title : `${component}: ${title}`
}

export const valueWords = (value: Json): string =>
  typeof value === 'boolean' ? (value ? t`On` : t`Off`) : fragmentYaml(value)

/** Names a setting by its field, or else by its path. */
export function settingRow(part: SettingPart, defaults: JsonObject): SummaryRow {
  const { path, document, value } = part
  const [field] = fieldPlacesOf(path).flatMap(({ entry, step }) =>
    entry && 'path' in entry && !entry.lens && isPrefix(entry.path.split('.'), path)
      ? { ...entry, step }
      : [],
  )
  const keys = field ? path.slice(field.path.split('.').length) : []
  const title = field ? withComponent(translate(field.title), path) : formatPath(path)
  const usual = get(defaults, path) ?? ''
  const unset =
    usual === '' || typeof usual === 'object' ? t`Not set` : t`${valueWords(usual)} (chart default)`
  return {
    id: partId(part),
    title: [title, ...keys, ...(document?.split(/[/\n]/, 1) ?? [])].join(': '),
    words: value === undefined ? unset : valueWords(value),
    ...(field && { note: document ?? formatPath(path) }),
    step: field?.step ?? 'settings',
    path,
    isCode: value !== undefined && typeof value !== 'boolean',
  }
}
