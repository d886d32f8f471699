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
  kubernetesTypesBySettingTree,
  getKubernetesValueKind,
  type KubernetesValueKind,
  removeListOrMapMark,
  resolveReferenceToTypeText,
  getChildTypeText,
} from '../../chart/facts/kubernetes-type-lookup.ts'

// Looks up the type, keys and values of a setting for an editor. There are two sources:
// - The chart's schema describes every setting.
// - Some settings, such as `tolerations`, are copied into a Kubernetes object, so they also have a Kubernetes
//   type. `kubernetesTypesBySettingTree` lists these settings, with one node for each segment of their paths.

/** A path in the values, with what the chart's schema and Kubernetes say about it. */
export interface TypedSetting {
  readonly path: Path
  /** What the chart's schema says about the path. */
  readonly chartSchemaNode: ChartSchemaNode
  /** What Kubernetes expects at the path. It is null if the chart alone defines the type. */
  readonly kubernetesType: KubernetesType | null
  /**
   * The Kubernetes struct to which the setting belongs. For example, it is `Toleration` for the list
   * `tolerations`, for the item `tolerations[0]`, and for the field `tolerations[0].key`.
   */
  readonly nearestStructName: string | null
  readonly isRequired: boolean
  /** The node for this path in `kubernetesTypesBySettingTree`, if there is one. */
  readonly typeTreeNode: PathTreeNode<string> | undefined
}

/** What an editor must know about a chart version for completions, hover texts and problems. */
export interface EditorChartData {
  readonly catalog: Catalog
  /** Tells in which chart versions a setting was added and removed. */
  readonly findLifetime: (path: Path) => Lifetime | null
  /** The settings of all chart versions. */
  readonly knownSettings: KnownSettingsTree
  /** Returns the translated help for a setting, if there is any. */
  readonly findHelpText: (path: Path) => string | undefined
}

export type SettingValueType = ChartSettingType | KubernetesValueKind

/** Returns null if the chart version has no setting at the path. */
export function findTypedSetting(chartData: EditorChartData, path: Path): TypedSetting | null {
  let setting: TypedSetting | null = {
    path: [],
    chartSchemaNode: getRootSchemaNode(chartData.catalog),
    kubernetesType: null,
    nearestStructName: null,
    isRequired: false,
    typeTreeNode: kubernetesTypesBySettingTree,
  }
  for (const segment of path) {
    setting = findTypedChildSetting(chartData, setting, segment)
    if (!setting) return null
  }
  return setting
}

/**
 * Returns the setting under a key or index. Returns null if the chart's schema or the parent's Kubernetes
 * type has no such child.
 */
export function findTypedChildSetting(
  chartData: EditorChartData,
  parent: TypedSetting,
  segment: string,
): TypedSetting | null {
  const chartSchemaNode = getChildSchemaNode(chartData.catalog, parent.chartSchemaNode, segment)
  if (!chartSchemaNode) return null
  const child: TypedSetting = {
    path: [...parent.path, segment],
    chartSchemaNode,
    kubernetesType: null,
    nearestStructName: null,
    isRequired: chartSchemaNode.isRequired,
    typeTreeNode: parent.typeTreeNode && findChildForSegment(parent.typeTreeNode, segment),
  }
  // `tolerations` itself has its Kubernetes type in the tree.
  if (!parent.kubernetesType) return addKubernetesTypeFromTree(child)

  // Everything inside `tolerations` gets its Kubernetes type from its parent.
  const unparsedType = getChildTypeText(parent.kubernetesType, segment)
  if (unparsedType === undefined) return null
  const kubernetesType = parseKubernetesType(unparsedType)
  return {
    ...child,
    kubernetesType,
    nearestStructName: getStructName(kubernetesType) ?? parent.nearestStructName,
    isRequired: child.isRequired || kubernetesType.isRequiredField,
  }
}

/**
 * Adds the Kubernetes type that the tree lists for a setting. A setting that is not listed stays as it is.
 */
function addKubernetesTypeFromTree(setting: TypedSetting): TypedSetting {
  // An entry of the tree either is a type, such as `[]Toleration` for a list, or names a field whose type is
  // meant, such as `PodSpec.dnsPolicy`.
  const entry = setting.typeTreeNode?.data ?? null
  if (entry === null) return setting
  const unparsedType = resolveReferenceToTypeText(entry)
  if (unparsedType === undefined) return setting
  const kubernetesType = parseKubernetesType(unparsedType)
  return { ...setting, kubernetesType, nearestStructName: findStructNameInEntry(entry) }
}

/**
 * Returns `Toleration` for `[]Toleration`, and `PodSpec` for `PodSpec.dnsPolicy`. Returns null for
 * `[]string`, which names no struct.
 */
function findStructNameInEntry(entry: string): string | null {
  const [typeName = ''] = removeListOrMapMark(entry).split('.')
  return getStructName(parseKubernetesType(typeName))
}

/** Returns null for a type that is not a struct. Only a struct has fields. */
function getStructName(type: KubernetesType): string | null {
  const hasFields = type.structFields !== null
  return hasFields ? type.name : null
}

/** Returns the chart's default, also inside maps whose keys the schema does not define. */
export function getSettingDefault({ catalog }: EditorChartData, setting: TypedSetting): Json | undefined {
  return getAtPath(catalog.defaults, setting.path)
}

/** Returns the type that the chart defines, or else that of Kubernetes. */
export function getSettingValueType(setting: TypedSetting): SettingValueType {
  const chartType = readSchemaType(setting.chartSchemaNode.schema)
  if (chartType === 'any' && setting.kubernetesType) return getKubernetesValueKind(setting.kubernetesType)
  return chartType
}

/**
 * Lists the keys that the chart's schema or the Kubernetes type defines for a map. If both define keys, only
 * the keys that they share are listed, in schema order. A map that takes any key has no defined keys.
 */
export function listDefinedMapKeys(setting: TypedSetting): readonly string[] {
  const chartProperties = setting.chartSchemaNode.schema['properties']
  const kubernetesFields = setting.kubernetesType?.structFields
  if (!isObject(chartProperties)) return Object.keys(kubernetesFields ?? {})
  const chartKeys = Object.keys(chartProperties)
  if (!kubernetesFields) return chartKeys
  return chartKeys.filter((key) => Object.hasOwn(kubernetesFields, key))
}

/**
 * Checks whether a setting is still in the schema although the chart refuses to render with it. A map counts
 * as rejected if all settings in it are rejected.
 */
export function isSettingRejectedByChart(chartData: EditorChartData, setting: TypedSetting): boolean {
  if (setting.chartSchemaNode.isRejectedByChart) return true
  // The keys of a Kubernetes type are no settings of the chart, so they are not checked one by one.
  const isPassedToKubernetes = setting.kubernetesType !== null
  if (isPassedToKubernetes) return false
  const keys = listDefinedMapKeys(setting)
  return (
    keys.length > 0 &&
    keys.every((key) => findTypedChildSetting(chartData, setting, key)?.chartSchemaNode.isRejectedByChart)
  )
}

/**
 * Suggests keys for a map that takes any key. These are the keys of the map's default and, for a map of
 * quantities, resource names such as `cpu`.
 */
export function listCommonMapKeys(chartData: EditorChartData, setting: TypedSetting): readonly string[] {
  const defaultValue = getSettingDefault(chartData, setting)
  const defaultKeys = isObject(defaultValue) ? Object.keys(defaultValue) : []
  return [...new Set([...listCommonResourceNames(setting), ...defaultKeys])]
}

/** The name that every Kubernetes map type has, whatever the type of its entries. */
const mapTypeName = '{}'

function listCommonResourceNames(setting: TypedSetting): readonly string[] {
  const { kubernetesType } = setting
  const isMap = kubernetesType?.name === mapTypeName
  const isMapOfQuantities = isMap && kubernetesType.itemTypeText === 'quantity'
  if (!isMapOfQuantities) return []
  return setting.nearestStructName === 'VolumeResourceRequirements'
    ? ['storage']
    : ['cpu', 'memory', 'ephemeral-storage']
}

/** Source: the kubernetes.io reference of well-known labels, and capabilities(7). */
const commonValuesByField: ReadonlyMap<string, readonly string[]> = new Map([
  ['PodAffinityTerm.topologyKey', ['kubernetes.io/hostname', 'topology.kubernetes.io/zone']],
  ['TopologySpreadConstraint.topologyKey', ['kubernetes.io/hostname', 'topology.kubernetes.io/zone']],
  ['EmptyDirVolumeSource.medium', ['Memory']],
  ['PodDNSConfigOption.name', ['ndots']],
])

/** Suggests common values for a Kubernetes field that takes any string. */
export function listCommonFieldValues(setting: TypedSetting): readonly string[] {
  const structName = setting.nearestStructName ?? ''
  const fieldName = setting.path.at(-1) ?? ''
  return commonValuesByField.get(`${structName}.${fieldName}`) ?? []
}

/** Lists the only values that Kubernetes accepts, or nothing if the field is not an enumeration. */
export function listKubernetesEnumValues(setting: TypedSetting): readonly string[] {
  const enumValues = setting.kubernetesType?.enumValues ?? []
  // Some enumerations, such as `HostPathType`, include the empty string, which stands for "not set".
  return enumValues.filter((value) => value !== '')
}
