import {
  asMap,
  formatCommandText,
  dumpYamlFragment,
  getAtPath,
  type Json,
  type JsonObject,
  parseIpAddress,
  parseYaml,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { getDottedValue, withDottedValue } from '../../form/conditions.ts'
import type { FieldEntry, Lens } from '../../form/step.ts'
import { splitSettingIntoItems, withKeyedItem, withoutOwnedValues } from '../../set-ups/items.ts'
import type { SetUp } from '../../set-ups/set-up.ts'
import { administratorBindingKey, virtualClusterManifestsPath } from '../access/administrators.ts'
import { apiServerVolumeOrder } from '../access/flags.ts'
import { withForwardedZones, dnsZoneRows, parseForwardedZones } from './forwarded-zones.ts'

// The field "DNS zones of your company", which makes CoreDNS forward domains to the user's own DNS servers.
// The forwarding rules are server blocks in a file that CoreDNS imports. That file is kept in a ConfigMap or,
// for embedded CoreDNS, in a pod annotation that is mounted as a file.
//
// The default Corefile of every chart imports /etc/coredns/custom/*.server, so zones need no overwriteConfig.
// Sources: loft-sh/vcluster chart/templates/_coredns.tpl@v0.20.0, pkg/coredns/template.go@v0.36.1.

const importedFolder = '/etc/coredns/custom'
const fileName = 'zones.server'
const annotationName = 'dns-zones'
const volumeName = 'dns-zones'
const corednsPath = 'controlPlane.coredns'
const annotationsPath = 'controlPlane.statefulSet.pods.annotations'
const volumesPath = 'controlPlane.statefulSet.persistence.addVolumes'
const mountsPath = 'controlPlane.statefulSet.persistence.addVolumeMounts'
const configMapKey = 'ConfigMap/coredns-custom'

/** The setting in which the file with the zones is kept. */
interface FileStorage {
  readonly path: string
  readonly readFileText: (settingValue: Json | undefined) => Json | undefined
  /** Returns the new value of the setting. Without `fileText`, the file is removed. */
  readonly withFileText: (settingValue: Json | undefined, fileText: string | undefined) => Json | undefined
}

/** The pods of CoreDNS mount the ConfigMap `coredns-custom` of the virtual cluster, if it exists. */
const configMapStorage: FileStorage = {
  path: virtualClusterManifestsPath,
  readFileText: (manifests) => getAtPath(readConfigMap(manifests), ['data', fileName]),
  withFileText: withFileInConfigMap,
}

/**
 * Embedded CoreDNS reads files in the pod of the control plane, where a downward API volume presents the
 * annotation as a file. An annotation suits this because it is there when the pod starts, and changing it
 * restarts the pod.
 */
const annotationStorage: FileStorage = {
  path: annotationsPath,
  readFileText: (annotations) => asMap(annotations)[annotationName],
  withFileText: (annotations, fileText) => setOrRemoveKey(annotations, annotationName, fileText),
}

/** One field for each storage. At most one of the fields is shown. */
export const dnsZoneFields: readonly FieldEntry[] = [configMapStorage, annotationStorage].map((storage) => ({
  path: storage.path,
  lens: buildZonesLens(storage),
  title: 'DNS zones of your company',
  help: 'CoreDNS forwards each zone to its own servers.',
  example: 'corp.example: 10.0.0.2 10.0.0.3',
  when: (_, { effectiveValues }) =>
    canImportZones(effectiveValues) && chooseStorage(effectiveValues) === storage,
}))

// The volumes, the mounts and the manifests are lists that also hold "items" of the user and of other
// set-ups. We recognise our items by their key. The key of a volume or mount is its name, and the key of a
// manifest is `kind/name`.
const isZonesVolumeItem = ({ key }: { readonly key: string }): boolean => key === volumeName
const zonesVolumeTestsByListPath = { [volumesPath]: isZonesVolumeItem, [mountsPath]: isZonesVolumeItem }

/**
 * Tells the form which values belong to the zones, keeps them consistent after a change, and adds a restart
 * of CoreDNS to the installation.
 */
export const dnsZonesSetUp: SetUp = {
  // This setting belongs to the zones as a whole.
  ownedPaths: [`${annotationsPath}.${annotationName}`],
  // In each of these lists, only the items that pass the test belong to the zones.
  ownsItemByListPath: {
    ...zonesVolumeTestsByListPath,
    [virtualClusterManifestsPath]: ({ key }) => key === configMapKey,
  },
  updateAfterChange: (before, after) => {
    const oldValues = before.config.overrides
    const newValues = moveFileToNewStorage(oldValues, after.config.overrides)
    return addOrRemoveVolume(oldValues, newValues)
  },
  listPostInstallSteps: (values) => {
    const needsRestart = !isCorednsEmbedded(values) && Object.keys(readServersByZone(values)).length > 0
    if (!needsRestart) return []
    return [
      {
        id: 'dns-zones',
        title: t`Load the DNS zones`,
        note: t`CoreDNS reads the zones only when it starts, and may have started before they existed. Repeat this after you change them.`,
        commands: [
          formatCommandText('kubectl rollout restart', 'deployment/coredns', ['--namespace', 'kube-system']),
        ],
        runsInVirtualCluster: true,
      },
    ]
  },
}

/** Lets the field edit the zones as a map, although the setting holds them as the text of a file. */
function buildZonesLens(storage: FileStorage): Lens {
  return {
    partName: 'dns-zones',
    // This is the type of each value in the map: the servers of one zone, separated by spaces.
    type: 'string',
    rowShape: dnsZoneRows,
    read: (settingValue) => {
      const serversByZone = parseForwardedZones(storage.readFileText(settingValue))
      return Object.keys(serversByZone).length > 0 ? serversByZone : undefined
    },
    write: (settingValue, serversByZone) => {
      const newFileText = withForwardedZones(storage.readFileText(settingValue), serversByZone)
      return storage.withFileText(settingValue, newFileText)
    },
  }
}

function readServersByZone(values: JsonObject): JsonObject {
  if (!canImportZones(values)) return {}
  return parseForwardedZones(readStoredFile(values, chooseStorage(values)))
}

/** Checks whether CoreDNS runs with a Corefile that imports the zones. */
function canImportZones(values: JsonObject): boolean {
  if (getDottedValue(values, `${corednsPath}.enabled`) === false) return false
  return ['overwriteConfig', 'overwriteManifests'].every((key) => {
    const customText = getDottedValue(values, `${corednsPath}.${key}`)
    const isOverwritten = typeof customText === 'string' && customText !== ''
    return !isOverwritten || customText.includes(importedFolder)
  })
}

function isCorednsEmbedded(values: JsonObject): boolean {
  return getDottedValue(values, `${corednsPath}.embedded`) === true
}

function chooseStorage(values: JsonObject): FileStorage {
  return isCorednsEmbedded(values) ? annotationStorage : configMapStorage
}

function readStoredFile(values: JsonObject, storage: FileStorage): Json | undefined {
  return storage.readFileText(getDottedValue(values, storage.path))
}

function withStoredFile(values: JsonObject, storage: FileStorage, fileText: string | undefined): JsonObject {
  const settingValue = storage.withFileText(getDottedValue(values, storage.path), fileText)
  return withDottedValue(values, storage.path, settingValue)
}

/** Moves the file when CoreDNS becomes embedded or stops being embedded. */
function moveFileToNewStorage(oldValues: JsonObject, newValues: JsonObject): JsonObject {
  const oldStorage = chooseStorage(oldValues)
  const newStorage = chooseStorage(newValues)
  if (oldStorage === newStorage) return newValues
  const fileText = readStoredFile(newValues, oldStorage)
  if (typeof fileText !== 'string') return newValues
  const valuesWithoutFile = withStoredFile(newValues, oldStorage, undefined)
  return withStoredFile(valuesWithoutFile, newStorage, fileText)
}

/** Adds the volume when the annotation appears, and removes the volume when the annotation disappears. */
function addOrRemoveVolume(oldValues: JsonObject, newValues: JsonObject): JsonObject {
  const hadAnnotation = readStoredFile(oldValues, annotationStorage) !== undefined
  const hasAnnotation = readStoredFile(newValues, annotationStorage) !== undefined
  if (hadAnnotation === hasAnnotation) return newValues
  if (hasAnnotation) return withAnnotationVolume(newValues)
  return withoutOwnedValues(newValues, { ownsItemByListPath: zonesVolumeTestsByListPath })
}

/**
 * Sets our item in the list at `listPath`, or removes our item if `content` is undefined.
 * @param keyOrder the keys of our item and of the items of other set-ups, in the order in which they must
 *   stand. With a fixed order, the list is the same whichever set-up the user chooses first.
 */
function withOwnItem(
  values: JsonObject,
  listPath: string,
  { key, content }: { readonly key: string; readonly content: Json | undefined },
  keyOrder: readonly string[],
): JsonObject {
  // In general, an item can span several `elements` of a list. Ours is one element, or none once it is
  // removed.
  const elements = content === undefined ? [] : [content]
  return withKeyedItem(values, listPath, { key, elements }, keyOrder)
}

/** Adds the volume and the mount that present the annotation to the control plane as a file. */
function withAnnotationVolume(values: JsonObject): JsonObject {
  const annotationFile = {
    path: fileName,
    fieldRef: { fieldPath: `metadata.annotations['${annotationName}']` },
  }
  const volume = { name: volumeName, downwardAPI: { items: [annotationFile] } }
  const mount = { name: volumeName, mountPath: importedFolder, readOnly: true }
  // Our volume stands before the volumes that other set-ups add for the API server.
  const keyOrder = [volumeName, ...apiServerVolumeOrder]
  const valuesWithVolume = withOwnItem(values, volumesPath, { key: volumeName, content: volume }, keyOrder)
  return withOwnItem(valuesWithVolume, mountsPath, { key: volumeName, content: mount }, keyOrder)
}

/** Returns the ConfigMap `coredns-custom` from the manifests, or a new one without data. */
function readConfigMap(manifests: Json | undefined): JsonObject {
  const manifestItems = splitSettingIntoItems(virtualClusterManifestsPath, manifests)
  // The only element of a manifest item is its YAML text.
  const configMapText = manifestItems.findLast(({ key }) => key === configMapKey)?.elements[0]
  const parsedYaml = typeof configMapText === 'string' ? parseYaml(configMapText) : null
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
  const data = setOrRemoveKey(configMap['data'], fileName, fileText)
  const configMapText = data ? `${dumpYamlFragment({ ...configMap, data })}\n` : undefined
  // Our ConfigMap stands before the manifest with which another set-up grants access to administrators.
  const keyOrder = [configMapKey, administratorBindingKey]

  // A field hands us only its own setting, but `withOwnItem` edits whole Helm values. So we put the setting
  // into otherwise empty values, edit them, and take the setting out again.
  const path = virtualClusterManifestsPath
  const oldValues = withDottedValue({}, path, manifests)
  const newValues = withOwnItem(oldValues, path, { key: configMapKey, content: configMapText }, keyOrder)
  return getDottedValue(newValues, path)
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

// The user can turn on a network policy, which would keep CoreDNS from reaching the DNS servers of the zones.
// The rest of this file provides the rule that allows this traffic.

/** One setting of the network policy, with the rules that it must contain. */
interface PolicyRuleList {
  /** The dotted path of the setting; null if the chart does not have it. */
  readonly path: string | null
  /** The rules. */
  readonly items: readonly Json[]
}

const dnsPorts = ['UDP', 'TCP'].map((protocol) => ({ port: 53, protocol }))

/**
 * Adds an egress rule for the DNS servers of the zones to the network policy.
 * @param egressPaths the settings with the egress rules of the control plane, and of the workloads
 * @param ruleLists all settings of the policy. They may have further fields of the caller, which are kept.
 */
export function withDnsServerEgressRule<RuleList extends PolicyRuleList>(
  egressPaths: Readonly<Record<'controlPlaneEgress' | 'workloadEgress', string | null>>,
  values: JsonObject,
  ruleLists: readonly RuleList[],
): readonly RuleList[] {
  // Embedded CoreDNS runs in the control plane. Otherwise, CoreDNS is one of the workloads.
  const egressPath = isCorednsEmbedded(values) ? egressPaths.controlPlaneEgress : egressPaths.workloadEgress
  return ruleLists.map((ruleList) => {
    if (ruleList.path !== egressPath) return ruleList
    const peers = listDnsServerPeers(values)
    if (peers.length === 0) return ruleList
    return { ...ruleList, items: [...ruleList.items, { to: peers, ports: dnsPorts }] }
  })
}

/** Returns a network policy peer for each DNS server: `{ ipBlock: { cidr: '10.0.0.2/32' } }`. */
function listDnsServerPeers(values: JsonObject): readonly JsonObject[] {
  const serverTexts = Object.values(readServersByZone(values)).filter((text) => typeof text === 'string')
  const servers = new Set(serverTexts.flatMap((text) => text.split(/\s+/)))
  const peers: JsonObject[] = []
  for (const server of servers) {
    const address = parseIpAddress(server, { isStrict: true })
    if (address) peers.push({ ipBlock: { cidr: `${server}/${address.addressBits}` } })
  }
  return peers
}
