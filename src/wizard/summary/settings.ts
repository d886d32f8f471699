import {
  diffValues,
  isSameJson,
  formatPath,
  dumpYamlFragment,
  getAtPath,
  isPathPrefix,
  type Json,
  type JsonObject,
  type Path,
} from '../../core/index.ts'
import { t, translate } from '../../i18n/index.ts'
import { splitSettingIntoItems, joinItems } from '../set-ups/items.ts'
import { findFormLocations } from '../steps/field-index.ts'
import type { SummaryRow } from './row.ts'

// Builds the summary's rows for single settings that no answer of the wizard explains. A setting with several
// manifests is split, so that only the manifests that differ are shown.

/** A value, or one document in a text of manifests. */
export interface SettingPart {
  readonly path: Path
  /** The kind and name of the manifest: `CronJob/backup`. */
  readonly document?: string
  readonly value: Json | undefined
}

/** Splits a text into its manifests. Returns none unless they add up to the whole text. */
function splitIntoManifests({ path, value }: SettingPart): readonly SettingPart[] {
  if (typeof value !== 'string') return []
  const items = splitSettingIntoItems(path.join('.'), value)
  const isUnique = new Set(items.map(({ key }) => key)).size === items.length
  // Joined manifests have no leading `---`, and end in a line break.
  const normalisedText = value.replace(/^---\n/, '').replace(/\n?$/, '\n')
  if (!isUnique || joinItems(path.join('.'), items) !== normalisedText) return []
  return items.map(({ key, elements }) => ({ path, document: key, value: elements[0] }))
}

export const getSettingPartId = ({ path, document }: Omit<SettingPart, 'value'>): string =>
  JSON.stringify([path, document])

function indexParts(setting: SettingPart): ReadonlyMap<string, SettingPart> {
  const documents = splitIntoManifests(setting)
  return new Map((documents.length > 0 ? documents : [setting]).map((part) => [getSettingPartId(part), part]))
}

/**
 * Lists the parts of `actual` that differ from `expected`. Parts that `actual` lacks have the value
 * undefined.
 */
export const listDifferingParts = (expected: JsonObject, actual: JsonObject): readonly SettingPart[] =>
  diffValues(expected, actual).flatMap(({ path, before, after }) => {
    const [oldParts, newParts] = [indexParts({ path, value: before }), indexParts({ path, value: after })]
    const parts = [...new Map([...oldParts, ...newParts])]
      .filter(([id]) => !isSameJson(oldParts.get(id)?.value, newParts.get(id)?.value))
      .map(([id, part]) => ({ ...part, value: newParts.get(id)?.value }))
    // The same documents may be in another order.
    return parts.length > 0 ? parts : { path, value: after }
  })

function findComponentName(path: Path): string | null {
  // `controlPlane.coredns.…`
  if (path[1] === 'coredns') return 'CoreDNS'
  // `controlPlane.backingStore.etcd.…`
  return path[2] === 'etcd' ? 'etcd' : null
}

/**
 * Puts "etcd" or "CoreDNS" in front of a title that lacks it, because the components have fields with the
 * same titles.
 */
export function withComponentPrefix(title: string, path: Path): string {
  const component = findComponentName(path)
  return component === null || title.includes(component) ? title : `${component}: ${title}`
}

export function formatSettingValue(value: Json): string {
  if (typeof value !== 'boolean') return dumpYamlFragment(value)
  return value ? t`On` : t`Off`
}

/** Builds the row for a setting. Its title is that of the setting's field, or else its path. */
export function buildSettingRow(part: SettingPart, defaults: JsonObject): SummaryRow {
  const { path, document, value } = part
  const [field] = findFormLocations(path).flatMap(({ entry, stepId }) =>
    entry && 'path' in entry && !entry.lens && isPathPrefix(entry.path.split('.'), path)
      ? { ...entry, step: stepId }
      : [],
  )
  const extraKeys = field ? path.slice(field.path.split('.').length) : []
  const title = field ? withComponentPrefix(translate(field.title), path) : formatPath(path)
  const defaultValue = getAtPath(defaults, path) ?? ''
  const unsetText =
    defaultValue === '' || typeof defaultValue === 'object'
      ? t`Not set`
      : t`${formatSettingValue(defaultValue)} (chart default)`
  // The `Kind` of `Kind/name`.
  const manifestKind = document?.split(/[/\n]/, 1) ?? []
  return {
    id: getSettingPartId(part),
    title: [title, ...extraKeys, ...manifestKind].join(': '),
    valueText: value === undefined ? unsetText : formatSettingValue(value),
    ...(field && { secondaryText: document ?? formatPath(path) }),
    stepId: field?.step ?? 'settings',
    path,
    isCode: value !== undefined && typeof value !== 'boolean',
  }
}
