import { t } from '../../../i18n/index.ts'
import type { Lifetime } from '../../chart/catalog/lifetimes.ts'
import { readItemType } from '../../chart/catalog/schema.ts'
import { parseKubernetesType } from '../../chart/facts/kubernetes-types.ts'
import { getNextMinor } from '../../text/formats/minor.ts'
import { type Json, isObject } from '../../text/json.ts'
import {
  getSettingDefault,
  getSettingValueType,
  type EditorChartData,
  type TypedSetting,
} from './typed-setting.ts'

// Describes the type, the default and the availability of a setting for an editor's completions and hover
// texts.

const maxDefaultLength = 60

/** Nothing is known about the chart versions before this one. */
const oldestKnownMinor = '0.20'

const displayNamesByType: Readonly<Record<string, () => string>> = {
  boolean: () => t`boolean`,
  string: () => t`string`,
  integer: () => t`whole number`,
  number: () => t`number`,
  object: () => t`map`,
  array: () => t`list`,
  any: () => t`any value`,
  'string|boolean': () => t`auto, true or false`,
  'int-or-string': () => t`whole number or string`,
}

/** Returns a line such as `boolean · default false`. */
export function formatTypeAndDefault(chartData: EditorChartData, setting: TypedSetting): string {
  const parts = [formatSettingTypeName(chartData, setting)]
  const defaultText = formatShortDefault(chartData, setting)
  if (defaultText !== null) parts.push(t`default ${defaultText}`)
  return parts.join(' · ')
}

/** Returns a name such as `string`, `Affinity` or `list of Toleration`. */
export function formatSettingTypeName(chartData: EditorChartData, setting: TypedSetting): string {
  const type = getSettingValueType(setting)
  if (type === 'array') {
    const itemType = findItemType(chartData, setting)
    const isItemTypeInformative = itemType !== undefined && itemType !== 'any' && itemType !== 'object'
    if (isItemTypeInformative) return t`list of ${translateTypeName(itemType)}`
  }
  // Only a struct has `structFields`, the types of its fields. The nearest struct is then the setting
  // itself.
  const isKubernetesStruct = type === 'object' && Boolean(setting.kubernetesType?.structFields)
  if (isKubernetesStruct && setting.nearestStructName) return setting.nearestStructName
  return translateTypeName(type)
}

/**
 * Returns the type of a list's items. Prefers the name of a Kubernetes struct, such as `Toleration`, which is
 * more precise than the type in the chart's schema.
 */
function findItemType({ catalog }: EditorChartData, listSetting: TypedSetting): string | undefined {
  if (listSetting.kubernetesType) {
    const kubernetesItemType = parseKubernetesType(listSetting.kubernetesType.itemTypeText)
    const isStruct = kubernetesItemType.structFields !== null
    if (isStruct) return kubernetesItemType.name
  }
  const { schema } = listSetting.chartSchemaNode
  return schema['type'] === 'array' ? readItemType(catalog.schema, schema) : undefined
}

/** The names of Kubernetes types stay as they are. */
function translateTypeName(type: string): string {
  return displayNamesByType[type]?.() ?? type
}

/**
 * Formats the default as one line. Returns null if there is none, if it is too long, or if the setting is a
 * section with settings of its own.
 */
export function formatShortDefault(chartData: EditorChartData, setting: TypedSetting): string | null {
  const defaultValue = getSettingDefault(chartData, setting)
  const isSection = isObject(defaultValue) && setting.chartSchemaNode.schema['properties'] !== undefined
  if (defaultValue === undefined || isSection) return null
  const defaultText = formatValue(defaultValue)
  return defaultText.length > maxDefaultLength ? null : defaultText
}

function formatValue(value: Json): string {
  if (value === '') return '""'
  return typeof value === 'string' ? value : JSON.stringify(value)
}

/** Says which chart versions have a setting. */
export function formatSettingLifetime(lifetime: Lifetime): string {
  const firstVersion = lifetime.first === oldestKnownMinor ? t`0.20 or earlier` : lifetime.first
  if (lifetime.last === null) return t`Available since ${firstVersion}.`
  return t`Available from ${firstVersion} to ${lifetime.last}; removed in ${getNextMinor(lifetime.last)}.`
}
