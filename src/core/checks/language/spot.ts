import type { Catalog } from '../../chart/catalog/catalog.ts'
import type { Lifetime, KnownSettingsTree } from '../../chart/catalog/lifetimes.ts'
import { type PathTreeNode, findChildForSegment } from '../../text/values/pattern-tree.ts'
import {
  type ChartSettingType,
  readSchemaType,
  getChildSchemaNode,
  getRootSchemaNode,
  type ChartSchemaNode,
} from '../../chart/catalog/schema.ts'
import { type KubernetesType, parseKubernetesType } from '../../chart/facts/kubernetes-types.ts'
import { type Path, type Json, isObject } from '../../text/json.ts'
import { getAtPath } from '../../text/values/tree.ts'
import {
  kubernetesTypeTree,
  getKubernetesForm,
  type KubernetesForm,
  removeListOrMapMark,
  resolveKubernetesTypeName,
  getChildKubernetesType,
} from './kubernetes-type-lookup.ts'

// Looks up the type, keys and values of a setting for an editor. There are two sources: the chart's schema
// and, for a setting that the chart passes on to Kubernetes, its Kubernetes type.

/** A path in the values, with what the chart's schema and Kubernetes say about it. */
export interface Spot {
  readonly path: Path
  readonly chart: ChartSchemaNode
  /** This is null if the chart alone defines the type. */
  readonly kubernetes: KubernetesType | null
  /**
   * The Kubernetes struct to which the setting belongs. It is `Toleration` for `tolerations`,
   * `tolerations[0]` and `tolerations[0].key`.
   */
  readonly owner: string | null
  readonly isRequired: boolean
  /**
   * The node of this path in the tree that maps settings to Kubernetes types. It is undefined where the tree
   * has ended, as inside a Kubernetes type.
   */
  readonly fields: PathTreeNode<string> | undefined
}

/** What an editor must know about a chart version for completions, hover texts and problems. */
export interface LanguageData {
  readonly catalog: Catalog
  /** Tells in which chart versions a setting was added and removed. */
  readonly lifetimes: (path: Path) => Lifetime | null
  /** The settings of all chart versions. */
  readonly settings: KnownSettingsTree
  /** Returns the translated help for a setting, if there is any. */
  readonly help: (path: Path) => string | undefined
  /** Suggests values beyond those in the schemas, in display order. */
  readonly choices?: (path: Path) => readonly string[] | undefined
}

export type SpotType = ChartSettingType | KubernetesForm

/** The Kubernetes side of a setting. */
interface KubernetesTyping {
  readonly type: KubernetesType
  readonly nearestStructName: string | null
}

/** Source: the kubernetes.io reference of well-known labels, and capabilities(7). */
const commonValuesByField: ReadonlyMap<string, readonly string[]> = new Map([
  ['PodAffinityTerm.topologyKey', ['kubernetes.io/hostname', 'topology.kubernetes.io/zone']],
  ['TopologySpreadConstraint.topologyKey', ['kubernetes.io/hostname', 'topology.kubernetes.io/zone']],
  ['EmptyDirVolumeSource.medium', ['Memory']],
  ['PodDNSConfigOption.name', ['ndots']],
])

/** Returns null if the chart version has no setting at the path. */
export function findSpot(chartData: LanguageData, path: Path): Spot | null {
  let setting: Spot | null = {
    path: [],
    chart: getRootSchemaNode(chartData.catalog),
    kubernetes: null,
    owner: null,
    isRequired: false,
    fields: kubernetesTypeTree,
  }
  for (const segment of path) {
    setting = findChildSpot(chartData, setting, segment)
    if (!setting) return null
  }
  return setting
}

/**
 * Returns the setting under a key or index. Returns null unless both the chart's schema and the parent's
 * Kubernetes type allow it.
 */
export function findChildSpot(chartData: LanguageData, parent: Spot, segment: string): Spot | null {
  const schemaNode = getChildSchemaNode(chartData.catalog, parent.chart, segment)
  if (!schemaNode) return null
  const typeTreeNode = parent.fields && findChildForSegment(parent.fields, segment)
  const isInsideKubernetesType = parent.kubernetes !== null
  const typing = isInsideKubernetesType ? findTypingInParent(parent, segment) : findTypingInTree(typeTreeNode)
  if (isInsideKubernetesType && !typing) return null
  // Kubernetes requires a field only inside its struct. A chart setting that merely borrows the type of such
  // a field is optional.
  const isRequiredByKubernetes = isInsideKubernetesType && typing?.type.isRequired === true
  return {
    path: [...parent.path, segment],
    chart: schemaNode,
    kubernetes: typing?.type ?? null,
    owner: typing?.nearestStructName ?? null,
    isRequired: schemaNode.isRequired || isRequiredByKubernetes,
    fields: typeTreeNode,
  }
}

/** Returns null if the parent's Kubernetes type has no such field or item. */
function findTypingInParent(parent: Spot, segment: string): KubernetesTyping | null {
  if (!parent.kubernetes) return null
  const typeText = getChildKubernetesType(parent.kubernetes, segment)
  if (typeText === undefined) return null
  const type = parseKubernetesType(typeText)
  return { type, nearestStructName: getStructName(type) ?? parent.owner }
}

/** Returns null if the chart does not pass the setting on to Kubernetes. */
function findTypingInTree(typeTreeNode: PathTreeNode<string> | undefined): KubernetesTyping | null {
  // The tree has references to types, such as `[]Toleration` (a list), or to fields, such as
  // `PodSpec.dnsPolicy`.
  const typeReference = typeTreeNode?.data ?? null
  if (typeReference === null) return null
  const typeText = resolveKubernetesTypeName(typeReference)
  if (typeText === undefined) return null
  const [baseTypeName = ''] = removeListOrMapMark(typeReference).split('.')
  return {
    type: parseKubernetesType(typeText),
    nearestStructName: getStructName(parseKubernetesType(baseTypeName)),
  }
}

function getStructName(type: KubernetesType): string | null {
  const isStruct = type.fields !== null
  return isStruct ? type.name : null
}

/** Returns the chart's default, also inside maps whose keys the schema does not define. */
export function getSpotDefault({ catalog }: LanguageData, setting: Spot): Json | undefined {
  return getAtPath(catalog.defaults, setting.path)
}

/** Returns the type that the chart defines, or else that of Kubernetes. */
export function getSpotType(setting: Spot): SpotType {
  const chartType = readSchemaType(setting.chart.schema)
  if (chartType === 'any' && setting.kubernetes) return getKubernetesForm(setting.kubernetes)
  return chartType
}

/**
 * Lists the keys that both the chart and Kubernetes define for a map, in schema order. A map that takes any
 * key has none.
 */
export function listSpotKeys(setting: Spot): readonly string[] {
  const chartProperties = setting.chart.schema['properties']
  const kubernetesFields = setting.kubernetes?.fields
  if (!isObject(chartProperties)) return Object.keys(kubernetesFields ?? {})
  const chartKeys = Object.keys(chartProperties)
  if (!kubernetesFields) return chartKeys
  return chartKeys.filter((key) => Object.hasOwn(kubernetesFields, key))
}

/**
 * Checks whether a setting is still in the schema although the chart refuses to render with it. A map also
 * counts if that holds for all its settings.
 */
export function isSpotRejected(chartData: LanguageData, setting: Spot): boolean {
  if (setting.chart.isRejectedByChart) return true
  if (setting.kubernetes) return false
  const keys = listSpotKeys(setting)
  return (
    keys.length > 0 && keys.every((key) => findChildSpot(chartData, setting, key)?.chart.isRejectedByChart)
  )
}

/**
 * Suggests keys for a map that takes any key: resource names if it takes quantities, and the keys of its
 * default.
 */
export function listCommonSpotKeys(chartData: LanguageData, setting: Spot): readonly string[] {
  const defaultValue = getSpotDefault(chartData, setting)
  const defaultKeys = isObject(defaultValue) ? Object.keys(defaultValue) : []
  return [...new Set([...listCommonResourceNames(setting), ...defaultKeys])]
}

function listCommonResourceNames(setting: Spot): readonly string[] {
  const isMapOfQuantities = setting.kubernetes?.name === '{}' && setting.kubernetes.item === 'quantity'
  if (!isMapOfQuantities) return []
  return setting.owner === 'VolumeResourceRequirements' ? ['storage'] : ['cpu', 'memory', 'ephemeral-storage']
}

/** Suggests values for a string field that also accepts others. */
export function listCommonSpotValues(setting: Spot): readonly string[] {
  const structName = setting.owner ?? ''
  const fieldName = setting.path.at(-1) ?? ''
  return commonValuesByField.get(`${structName}.${fieldName}`) ?? []
}

/** Lists the only values that Kubernetes accepts, or nothing if the field is not an enumeration. */
export function listSpotEnumValues(setting: Spot): readonly string[] {
  const enumValues = setting.kubernetes?.enumValues ?? []
  return enumValues.filter((value) => value !== '')
}
