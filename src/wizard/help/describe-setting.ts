import {
  type ChartSetting,
  type ChartSettingType,
  dumpYamlFragment,
  isObject,
  type Json,
  type Lifetime,
  chartMinorsNewestFirst,
} from '../../core/index.ts'
import { pluralSuffix, t } from '../../i18n/index.ts'
import type { FieldEntry, FieldFormat } from '../form/step.ts'

// Describes any setting of the chart in words: its type, allowed values, default and versions.

const formatDescriptions: Readonly<Record<FieldFormat, () => string>> = {
  quantity: () => t`a Kubernetes quantity: 500m, 2Gi`,
  'go-duration': () => t`a duration: 15s, 1m30s`,
  'dns-label': () => t`a DNS label: lowercase letters, digits and hyphens, at most 63`,
  'dns-subdomain': () => t`a DNS name: labels with dots, at most 253 characters`,
  'image-tag': () => t`an image tag: at most 128 letters, digits, dots, hyphens and underscores`,
  'image-registry': () => t`a registry host, with a port if needed`,
  'image-repository': () => t`an image path without the registry host`,
  port: () => t`a port: 1 to 65535`,
  natural: () => t`0 or more`,
  positive: () => t`1 or more`,
}

/**
 * Describes which values a setting accepts, beyond its type. The limits come from the chart's schema and from
 * the setting's form field. Returns null if any value of the type is valid.
 */
export function describeAllowedValues(
  { pattern, minLength }: ChartSetting,
  { options, format }: FieldEntry,
): string | null {
  const limits: string[] = []
  if (options) limits.push(options.filter((option) => option !== '').join(', '))
  if (format) limits.push(formatDescriptions[format]())
  if (pattern !== undefined) limits.push(t`must match ${pattern}`)
  if (minLength !== undefined) limits.push(t`at least ${minLength} character${pluralSuffix(minLength)}`)
  return limits.length > 0 ? limits.join('; ') : null
}

/** Formats a default as in a values file, or describes a missing or empty one. May have several lines. */
export function describeDefaultValue(value: Json | undefined): string {
  if (value === undefined || value === null) return t`not set`
  if (value === '') return t`empty`
  if (Array.isArray(value) && value.length === 0) return t`empty list`
  if (isObject(value) && Object.keys(value).length === 0) return t`empty map`
  return dumpYamlFragment(value)
}

type TypeNames = Readonly<Record<ChartSettingType, () => string>>

const typeNames: TypeNames = {
  boolean: () => t`true or false`,
  string: () => t`string`,
  integer: () => t`integer`,
  number: () => t`number`,
  object: () => t`map`,
  array: () => t`list`,
  any: () => t`any YAML`,
  'string|boolean': () => t`auto, true or false`,
}

const listTypeNames: TypeNames = {
  boolean: () => t`list of booleans`,
  string: () => t`list of strings`,
  integer: () => t`list of integers`,
  number: () => t`list of numbers`,
  object: () => t`list of maps`,
  array: () => t`list of lists`,
  any: () => t`list of any values`,
  'string|boolean': () => t`list of strings or booleans`,
}

const mapTypeNames: TypeNames = {
  boolean: () => t`map of booleans`,
  string: () => t`map of strings`,
  integer: () => t`map of integers`,
  number: () => t`map of numbers`,
  object: () => t`map of maps`,
  array: () => t`map of lists`,
  any: () => t`map of any values`,
  'string|boolean': () => t`map of strings or booleans`,
}

/** Describes the type of a setting: `integer`, `list of strings`, `map of strings`. */
export function describeSettingType({ type, itemType }: Pick<ChartSetting, 'type' | 'itemType'>): string {
  if (itemType && type === 'array') return listTypeNames[itemType]()
  if (itemType && type === 'object') return mapTypeNames[itemType]()
  return typeNames[type]()
}

/** Describes which of the supported chart versions have a setting: `in versions 0.20 to 0.32`. */
export function describeSettingVersions({ first: firstMinor, last }: Lifetime): string {
  const newestMinor = chartMinorsNewestFirst[0] ?? firstMinor
  const oldestMinor = chartMinorsNewestFirst.at(-1)
  // A setting that still exists has no last version.
  const lastMinor = last ?? newestMinor
  if (firstMinor === lastMinor) return t`in version ${firstMinor} only`
  const isInAllVersions = firstMinor === oldestMinor && lastMinor === newestMinor
  return isInAllVersions
    ? t`in all versions, ${firstMinor} to ${lastMinor}`
    : t`in versions ${firstMinor} to ${lastMinor}`
}
