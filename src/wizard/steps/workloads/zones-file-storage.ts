import {
  asMap,
  dumpYamlFragment,
  getAtPath,
  type Json,
  type JsonObject,
  parseYaml,
} from '../../../core/index.ts'
import { joinItems, replaceItems, splitSettingIntoItems } from '../../set-ups/items.ts'
import { administratorBindingKey, virtualClusterManifestsPath } from '../access/administrators.ts'

// CoreDNS reads the user's DNS zones from a file. The Helm values can store the text of that file in two
// places: in a ConfigMap, or in an annotation of the control-plane pod. This module reads and writes the text
// in both places.

export const zonesFileName = 'zones.server'

/** A setting in which the text of the file is stored. */
export interface FileStorage {
  /** The dotted path of the setting. */
  readonly path: string
  readonly readFileText: (settingValue: Json | undefined) => Json | undefined
  /** Returns the new value of the setting. Without `fileText`, the file is removed. */
  readonly withFileText: (settingValue: Json | undefined, fileText: string | undefined) => Json | undefined
}

export const zonesAnnotationName = 'dns-zones'

/**
 * The storage for embedded CoreDNS, which runs in the pod of the control plane. An annotation suits this
 * because it is there when the pod starts, and changing it restarts the pod.
 */
export const annotationStorage: FileStorage = {
  path: 'controlPlane.statefulSet.pods.annotations',
  readFileText: (annotations) => asMap(annotations)[zonesAnnotationName],
  withFileText: (annotations, fileText) => setOrRemoveKey(annotations, zonesAnnotationName, fileText),
}

/**
 * Sets a key of a map, or removes the key if `text` is undefined. Returns undefined instead of an empty map.
 */
function setOrRemoveKey(
  map: Json | undefined,
  key: string,
  text: string | undefined,
): JsonObject | undefined {
  const entries = Object.entries({ ...asMap(map), [key]: text }).filter(([, value]) => value !== undefined)
  return entries.length > 0 ? (Object.fromEntries(entries) as JsonObject) : undefined
}

/**
 * The storage for CoreDNS in pods of its own. These pods mount the ConfigMap `coredns-custom` of the virtual
 * cluster, if it exists. The setting is one text with all manifests for the virtual cluster.
 */
export const configMapStorage: FileStorage = {
  path: virtualClusterManifestsPath,
  readFileText: (manifests) => getAtPath(readConfigMap(manifests), ['data', zonesFileName]),
  withFileText: withFileInConfigMap,
}

// The text with the manifests can be split into "items", one for each manifest. An item looks like
// `{ key: 'kind/name', elements: [yamlText] }`.

export const zonesConfigMapKey = 'ConfigMap/coredns-custom'

/** Returns the ConfigMap `coredns-custom` from the manifests, or a new one without data. */
function readConfigMap(manifests: Json | undefined): JsonObject {
  const items = splitSettingIntoItems(virtualClusterManifestsPath, manifests)
  const [yamlText] = items.findLast(({ key }) => key === zonesConfigMapKey)?.elements ?? []
  const parsedYaml = typeof yamlText === 'string' ? parseYaml(yamlText) : null
  if (parsedYaml?.ok) return asMap(parsedYaml.value)
  return {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'coredns-custom', namespace: 'kube-system' },
  }
}

/** Returns the manifests with the file set in the ConfigMap. A ConfigMap without data is removed. */
function withFileInConfigMap(manifests: Json | undefined, fileText: string | undefined): Json | undefined {
  const configMap = readConfigMap(manifests)
  const data = setOrRemoveKey(configMap['data'], zonesFileName, fileText)
  const configMapItems = data
    ? [{ key: zonesConfigMapKey, elements: [`${dumpYamlFragment({ ...configMap, data })}\n`] }]
    : []
  const oldItems = splitSettingIntoItems(virtualClusterManifestsPath, manifests)
  // Another set-up adds a manifest that grants access to administrators. A new ConfigMap goes before that
  // manifest, so that the order is the same whichever set-up the user chooses first.
  const newItems = replaceItems(oldItems, zonesConfigMapKey, configMapItems, isAdministratorBinding)
  return joinItems(virtualClusterManifestsPath, newItems)
}

function isAdministratorBinding({ key }: { readonly key: string }): boolean {
  return key === administratorBindingKey
}
