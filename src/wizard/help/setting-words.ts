import {
  type ChartSetting,
  type ChartSettingType,
  dumpYamlFragment,
  groupItems,
  isObject,
  type Json,
  type Lifetime,
  chartMinorsNewestFirst,
  type Path,
} from '../../core/index.ts'
import { pluralSuffix, t } from '../../i18n/index.ts'
import { findHelpText } from './index.ts'
import { findTranslatedSettingTitle } from './setting-title.ts'
import { fieldsWithoutLens } from '../steps/field-index.ts'
import type { FormState, FieldEntry, FieldFormat } from '../form/step.ts'
import { formatFullPath } from '../search/path-text.ts'

// Describes any setting of the chart in words: its type, allowed values, default and versions. It also
// provides a form field for every setting, including those that no wizard step has.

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
 * Describes which values a setting accepts in addition to its type; null if any value of the type is valid.
 */
export function describeAllowedValues(
  { pattern, minLength }: ChartSetting,
  { options, format }: FieldEntry,
): string | null {
  const parts = [
    options && options.filter((option) => option !== '').join(', '),
    format && formatDescriptions[format](),
    pattern !== undefined && t`must match ${pattern}`,
    minLength !== undefined && t`at least ${minLength} character${pluralSuffix(minLength)}`,
  ].filter((part) => typeof part === 'string')
  return parts.length > 0 ? parts.join('; ') : null
}

/** Formats a default as in a values file, or describes a missing or empty one. May have several lines. */
export function describeDefaultValue(value: Json | undefined): string {
  if (value === undefined || value === null) return t`not set`
  if (value === '') return t`empty`
  if (Array.isArray(value) && value.length === 0) return t`empty list`
  if (isObject(value) && Object.keys(value).length === 0) return t`empty map`
  return dumpYamlFragment(value)
}

/**
 * Accepted values of strings that no step covers, by the end of their path. Sources: the Kubernetes API
 * reference (containers, taints, label selectors, network policies, admission webhooks, Ingress), the Pod
 * Security Standards, and the sections of snapshots.auto.storage.
 */
const optionsByPathEnd: Readonly<Record<string, readonly string[]>> = {
  imagePullPolicy: ['', 'IfNotPresent', 'Always', 'Never'],
  'taints.[].effect': ['NoSchedule', 'PreferNoSchedule', 'NoExecute'],
  'matchExpressions.[].operator': ['In', 'NotIn', 'Exists', 'DoesNotExist'],
  'addVolumeMounts.[].mountPropagation': ['', 'None', 'HostToContainer', 'Bidirectional'],
  'ports.[].protocol': ['', 'TCP', 'UDP', 'SCTP'],
  'webhooks.[].failurePolicy': ['', 'Fail', 'Ignore'],
  'webhooks.[].matchPolicy': ['', 'Exact', 'Equivalent'],
  'webhooks.[].sideEffects': ['', 'None', 'NoneOnDryRun'],
  'webhooks.[].reinvocationPolicy': ['', 'Never', 'IfNeeded'],
  'controlPlane.ingress.pathType': ['Exact', 'Prefix', 'ImplementationSpecific'],
  'policies.podSecurityStandard': ['', 'privileged', 'baseline', 'restricted'],
  'logging.encoding': ['console', 'json'],
  'snapshots.auto.storage.type': ['', 's3', 'oci', 'container', 'azure'],
}

/** The number of keys in the longest path of `optionsByPathEnd`. */
const maxPathEndKeys = 4

/** Returns the accepted values of a string, if they are known. The path uses `[]` for list items. */
function findKnownOptions(genericPath: readonly string[]): readonly string[] | undefined {
  for (let start = Math.max(0, genericPath.length - maxPathEndKeys); start < genericPath.length; start++) {
    const pathEnd = genericPath.slice(start).join('.')
    if (Object.hasOwn(optionsByPathEnd, pathEnd)) return optionsByPathEnd[pathEnd]
  }
  return undefined
}

/** Replaces indices with `[]`, as in catalogs. */
const withoutIndexes = (path: Path): Path => path.map((key) => (/^\d+$/.test(key) ? '[]' : key))

/** Creates a field for a setting without one, from its help and type. Without help, the path is shown. */
export function buildGenericField({ path, type, description = '' }: ChartSetting): FieldEntry {
  const options = type === 'string' ? findKnownOptions(withoutIndexes(path)) : undefined
  const key = path.at(-1) ?? ''
  return {
    path: formatFullPath(path),
    title: findTranslatedSettingTitle(path) ?? key,
    help: findHelpText(path) ?? description,
    ...(options && { options }),
    ...(type === 'integer' && key === 'replicas' && { format: 'natural' as const }),
  }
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

/**
 * Describes the type of a setting: `integer`, `list of strings`, `map of strings`. `of` is the type of its
 * items.
 */
export function describeSettingType({ type, itemType }: Pick<ChartSetting, 'type' | 'itemType'>): string {
  if (itemType && type === 'array') return listTypeNames[itemType]()
  if (itemType && type === 'object') return mapTypeNames[itemType]()
  return typeNames[type]()
}

/**
 * Describes which chart versions have a setting: `in versions 0.20 to 0.32`. Versions before the oldest
 * supported one are unknown.
 */
export function describeSettingVersions({ first, last }: Lifetime): string {
  // `minors` starts with the newest version. `last` is missing if the setting still exists.
  const newest = chartMinorsNewestFirst[0] ?? first
  const lastVersion = last ?? newest
  if (first === lastVersion) return t`in version ${first} only`
  const isInAllVersions = first === chartMinorsNewestFirst.at(-1) && lastVersion === newest
  return isInAllVersions
    ? t`in all versions, ${first} to ${lastVersion}`
    : t`in versions ${first} to ${lastVersion}`
}

const fieldsByPath = groupItems(fieldsWithoutLens, ({ path }) => path)

/**
 * Finds the wizard's field for a path. If there are two, it takes the one that is shown for the config.
 * Returns null if no step has it.
 */
export function findWizardField(path: Path, { config, view }: FormState): FieldEntry | null {
  // The wizard has no keys with dots.
  const entries = path.some((key) => key.includes('.')) ? [] : (fieldsByPath.get(path.join('.')) ?? [])
  return entries.find(({ when }) => when?.(config, view) !== false) ?? entries.at(-1) ?? null
}
