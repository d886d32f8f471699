import { t } from '../../../i18n/index.ts'
import type { Catalog } from '../../chart/catalog/catalog.ts'
import type { Lifetime, KnownSettingsTree } from '../../chart/catalog/lifetimes.ts'
import { type PathTreeNode, findChildForSegment } from '../../text/values/pattern-tree.ts'
import {
  type ChartSettingType,
  readSchemaType,
  readItemType,
  getChildSchemaNode,
  getRootSchemaNode,
  type ChartSchemaNode,
} from '../../chart/catalog/schema.ts'
import { type KubernetesType, parseKubernetesType } from '../../chart/facts/kubernetes-types.ts'
import { getNextMinor } from '../../text/formats/minor.ts'
import { type Path, type Json, isObject } from '../../text/json.ts'
import { getAtPath } from '../../text/values/tree.ts'
import {
  kubernetesTypeTree,
  getKubernetesForm,
  type KubernetesForm,
  resolveKubernetesTypeName,
  getChildKubernetesType,
} from './kubernetes.ts'

// Looks up what an editor needs to know about a setting. A `Spot` is a path in the values together with its
// node in the chart's schema and, if the chart passes it on to Kubernetes, its Kubernetes type.

/** A place in the values of a chart version, with the chart's schema and the Kubernetes type. */
export interface Spot {
  readonly path: Path
  readonly chart: ChartSchemaNode
  /** Null if the chart alone defines the type. */
  readonly kubernetes: KubernetesType | null
  /** The Kubernetes type at this place, or the one that contains this field. */
  readonly owner: string | null
  readonly isRequired: boolean
  /**
   * The remaining subtree of the table that maps settings to Kubernetes types; undefined inside a Kubernetes
   * type.
   */
  readonly fields: PathTreeNode<string> | undefined
}

/** The data that completions, hover texts and problems are based on. */
export interface LanguageData {
  readonly catalog: Catalog
  /** When a setting was added and removed, from `loadLifetimeLookup`. */
  readonly lifetimes: (path: Path) => Lifetime | null
  /** All settings of all chart versions. */
  readonly settings: KnownSettingsTree
  /** Help for a setting in the reader's language; undefined if there is none. */
  readonly help: (path: Path) => string | undefined
  /** Suggested values beyond those in the schemas, in display order. */
  readonly choices?: (path: Path) => readonly string[] | undefined
}

/** Returns the chart's default, also inside free-form fields. */
export const getSpotDefault = ({ catalog }: LanguageData, { path }: Spot): Json | undefined =>
  getAtPath(catalog.defaults, path)

const maxDefaultLength = 60

/**
 * Formats the default as one line. Returns null if there is none, if it is too long, or if the spot is a
 * section.
 */
export function formatSpotDefault(language: LanguageData, spot: Spot): string | null {
  const value = getSpotDefault(language, spot)
  if (value === undefined || (isObject(value) && spot.chart.schema['properties'] !== undefined)) return null
  const text = formatValue(value)
  return text.length > maxDefaultLength ? null : text
}

function formatValue(value: Json): string {
  if (value === '') return '""'
  return typeof value === 'string' ? value : JSON.stringify(value)
}

export type SpotType = ChartSettingType | KubernetesForm

/** Returns the type that the chart defines, or else that of Kubernetes. */
export function getSpotType({ chart, kubernetes }: Spot): SpotType {
  const type = readSchemaType(chart.schema)
  return type === 'any' && kubernetes ? getKubernetesForm(kubernetes) : type
}

const typeNames: Readonly<Record<string, () => string>> = {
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

/** Returns the display name of a type. Names of Kubernetes types stay as they are. */
const translateTypeName = (type: string): string => typeNames[type]?.() ?? type

/** Describes the type in words: `list of Toleration`, `string`. */
export function formatSpotType({ catalog }: LanguageData, spot: Spot): string {
  const type = getSpotType(spot)
  const baseName = translateTypeName(type)
  if (type === 'array') {
    const item = parseKubernetesType(spot.kubernetes?.item ?? '')
    const chartItemType =
      spot.chart.schema['type'] === 'array' ? readItemType(catalog.schema, spot.chart.schema) : undefined
    // A Kubernetes struct has the more precise name.
    const itemType = item.fields ? item.name : chartItemType
    return itemType === undefined || itemType === 'any' || itemType === 'object'
      ? baseName
      : t`list of ${translateTypeName(itemType)}`
  }
  return type === 'object' && spot.kubernetes?.fields && spot.owner ? spot.owner : baseName
}

/** Describes type and default in one line. */
export function formatSpotDetail(language: LanguageData, spot: Spot): string {
  const defaultValue = formatSpotDefault(language, spot)
  return [
    formatSpotType(language, spot),
    ...(defaultValue === null ? [] : [t`default ${defaultValue}`]),
  ].join(' · ')
}

/** Lists the keys that a map's schema defines, in schema order. A map with free keys has none. */
export function listSpotKeys({ chart, kubernetes }: Spot): readonly string[] {
  const chartProperties = chart.schema['properties']
  const kubernetesProperties = kubernetes?.fields
  if (!isObject(chartProperties)) return Object.keys(kubernetesProperties ?? {})
  return Object.keys(chartProperties).filter(
    (key) => !kubernetesProperties || Object.hasOwn(kubernetesProperties, key),
  )
}

/** Returns the spot at a path, or null if the chart version has no such setting. */
export function findSpot(language: LanguageData, path: Path): Spot | null {
  let spot: Spot | null = {
    path: [],
    chart: getRootSchemaNode(language.catalog),
    kubernetes: null,
    owner: null,
    isRequired: false,
    fields: kubernetesTypeTree,
  }
  for (const segment of path) spot = spot && findChildSpot(language, spot, segment)
  return spot
}

/** Returns the spot of a key or item. Both the chart's schema and the Kubernetes type must allow it. */
export function findChildSpot(language: LanguageData, parent: Spot, segment: string): Spot | null {
  const chart = getChildSchemaNode(language.catalog, parent.chart, segment)
  if (!chart) return null
  const fields = parent.fields && findChildForSegment(parent.fields, segment)
  const typeInfo = findChildKubernetesType(parent, segment, fields)
  if (typeInfo === undefined) return null
  return {
    path: [...parent.path, segment],
    chart,
    kubernetes: typeInfo?.type ?? null,
    owner: typeInfo?.owner ?? null,
    isRequired: chart.isRequired || (parent.kubernetes !== null && typeInfo?.type.isRequired === true),
    fields,
  }
}

/**
 * Finds the Kubernetes type one level down, from the table or the parent type. Returns null if none applies,
 * and undefined if the parent type has no such field.
 */
function findChildKubernetesType(
  parent: Spot,
  segment: string,
  fields: PathTreeNode<string> | undefined,
): { type: KubernetesType; owner: string | null } | null | undefined {
  if (parent.kubernetes) {
    const childType = getChildKubernetesType(parent.kubernetes, segment)
    if (childType === undefined) return undefined
    const type = parseKubernetesType(childType)
    return { type, owner: type.fields ? type.name : parent.owner }
  }
  const name = fields?.data ?? null
  const text = name === null ? undefined : resolveKubernetesTypeName(name)
  if (name === null || text === undefined) return null
  // Both `[]Toleration` and `Toleration.key` have the owner `Toleration`. Only a struct can be an owner.
  const owner = parseKubernetesType(name.replace(/^\[\]|^\{\}|\..*$/g, ''))
  return { type: parseKubernetesType(text), owner: owner.fields ? owner.name : null }
}

/**
 * Checks whether the chart rejects a setting that its schema still has, or a map whose settings are all
 * rejected.
 */
export function isSpotRejected(language: LanguageData, spot: Spot): boolean {
  const keys = spot.kubernetes ? [] : listSpotKeys(spot)
  const areAllKeysRejected =
    keys.length > 0 && keys.every((key) => findChildSpot(language, spot, key)?.chart.isRejectedByChart)
  return spot.chart.isRejectedByChart || areAllKeysRejected
}

/** Says which chart versions have a setting. */
export function formatSettingLifetime({ first, last }: Lifetime): string {
  // Nothing is known about versions before the oldest one.
  const since = first === '0.20' ? t`0.20 or earlier` : first
  return last === null
    ? t`Available since ${since}.`
    : t`Available from ${since} to ${last}; removed in ${getNextMinor(last)}.`
}

/**
 * Suggests keys for a map with free keys: those of the default, and resource names if it takes quantities.
 */
export function listCommonSpotKeys(language: LanguageData, spot: Spot): readonly string[] {
  const defaultValue = getSpotDefault(language, spot)
  const takesQuantities = spot.kubernetes?.name === '{}' && spot.kubernetes.item === 'quantity'
  const resources =
    spot.owner === 'VolumeResourceRequirements' ? ['storage'] : ['cpu', 'memory', 'ephemeral-storage']
  return [
    ...new Set([
      ...(takesQuantities ? resources : []),
      ...(isObject(defaultValue) ? Object.keys(defaultValue) : []),
    ]),
  ]
}

/**
 * Common values for string fields, by type and field (kubernetes.io reference: well-known labels,
 * capabilities(7)).
 */
const commonValues: Readonly<Record<string, readonly string[]>> = {
  'PodAffinityTerm.topologyKey': ['kubernetes.io/hostname', 'topology.kubernetes.io/zone'],
  'TopologySpreadConstraint.topologyKey': ['kubernetes.io/hostname', 'topology.kubernetes.io/zone'],
  'EmptyDirVolumeSource.medium': ['Memory'],
  'PodDNSConfigOption.name': ['ndots'],
}

/** Suggests values for a string field that also accepts others. */
export function listCommonSpotValues({ owner, path }: Spot): readonly string[] {
  const field = `${owner ?? ''}.${path.at(-1) ?? ''}`
  return Object.hasOwn(commonValues, field) ? (commonValues[field] ?? []) : []
}

/** Lists the only values that Kubernetes accepts, or nothing if the field is not an enumeration. */
export const listSpotEnumValues = ({ kubernetes }: Spot): readonly string[] =>
  kubernetes?.enumValues?.filter((word) => word !== '') ?? []
