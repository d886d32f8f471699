import { formatCommandText, type Json, type JsonObject, parseIpAddress } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { getDottedValue, withDottedValue } from '../../form/conditions.ts'
import type { FieldEntry, Lens } from '../../form/step.ts'
import { withKeyedItem, withoutOwnedValues } from '../../set-ups/items.ts'
import type { SetUp } from '../../set-ups/set-up.ts'
import {
  annotationStorage,
  configMapStorage,
  type FileStorage,
  zonesAnnotationName,
  zonesConfigMapKey,
  zonesFileName,
} from './zones-file-storage.ts'
import { apiServerVolumeOrder } from '../access/flags.ts'
import { withForwardedZones, dnsZoneRows, parseForwardedZones } from './forwarded-zones.ts'

// The set-up "DNS zones of your company", which makes CoreDNS forward domains to the user's own DNS servers.
// It has three parts: the field of the form, the updates after a change, and a rule for the network policy.
//
// The zones are written into a file that CoreDNS imports. A "storage" is the setting that holds the text of
// that file: a ConfigMap or, for embedded CoreDNS, a pod annotation that is mounted as a file.
//
// The default Corefile of every chart imports /etc/coredns/custom/*.server, so zones need no overwriteConfig.
// Sources: loft-sh/vcluster chart/templates/_coredns.tpl@v0.20.0, pkg/coredns/template.go@v0.36.1.

const importedFolder = '/etc/coredns/custom'
const corednsPath = 'controlPlane.coredns'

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

// Embedded CoreDNS needs a volume and a mount that present the annotation as a file.
const volumeName = 'dns-zones'
const volumesPath = 'controlPlane.statefulSet.persistence.addVolumes'
const mountsPath = 'controlPlane.statefulSet.persistence.addVolumeMounts'

/** Checks whether an item in the list of volumes or mounts is ours. The `key` of such an item is its name. */
const isZonesVolume = ({ key }: { readonly key: string }): boolean => key === volumeName

/**
 * Tells the form which values belong to the zones, keeps them consistent after a change, and adds a restart
 * of CoreDNS to the installation.
 */
export const dnsZonesSetUp: SetUp = {
  // This setting belongs to the zones as a whole.
  ownedPaths: [`${annotationStorage.path}.${zonesAnnotationName}`],
  // These settings also hold items of the user and of other set-ups. Only the items that pass the test belong
  // to the zones.
  ownsItemByListPath: {
    [volumesPath]: isZonesVolume,
    [mountsPath]: isZonesVolume,
    [configMapStorage.path]: ({ key }) => key === zonesConfigMapKey,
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
  return hasAnnotation ? withAnnotationVolume(newValues) : withoutAnnotationVolume(newValues)
}

function withAnnotationVolume(values: JsonObject): JsonObject {
  const annotationFile = {
    path: zonesFileName,
    fieldRef: { fieldPath: `metadata.annotations['${zonesAnnotationName}']` },
  }
  const volume = { name: volumeName, downwardAPI: { items: [annotationFile] } }
  const mount = { name: volumeName, mountPath: importedFolder, readOnly: true }
  // Our volume stands before the volumes that other set-ups add for the API server. With a fixed order, the
  // lists are the same whichever set-up the user chooses first.
  const nameOrder = [volumeName, ...apiServerVolumeOrder]
  const valuesWithVolume = withKeyedItem(
    values,
    volumesPath,
    { key: volumeName, elements: [volume] },
    nameOrder,
  )
  return withKeyedItem(valuesWithVolume, mountsPath, { key: volumeName, elements: [mount] }, nameOrder)
}

function withoutAnnotationVolume(values: JsonObject): JsonObject {
  return withoutOwnedValues(values, {
    ownsItemByListPath: { [volumesPath]: isZonesVolume, [mountsPath]: isZonesVolume },
  })
}

/** A list in the network policy, such as the egress rules of the workloads. */
interface PolicyList {
  /** The dotted path of the list in the values; null if the chart does not have the list. */
  readonly path: string | null
  /** What the list must contain. */
  readonly items: readonly Json[]
}

const dnsPorts = ['UDP', 'TCP'].map((protocol) => ({ port: 53, protocol }))

/**
 * Returns the lists of the network policy, with one more egress rule. That rule lets CoreDNS reach the DNS
 * servers of the zones, which the policy would otherwise block.
 * @param egressPaths the paths of the two lists with egress rules
 */
export function withDnsServerEgressRule<List extends PolicyList>(
  egressPaths: Readonly<Record<'controlPlaneEgress' | 'workloadEgress', string | null>>,
  values: JsonObject,
  lists: readonly List[],
): readonly List[] {
  // Embedded CoreDNS runs in the control plane. Otherwise, CoreDNS is one of the workloads.
  const egressPath = isCorednsEmbedded(values) ? egressPaths.controlPlaneEgress : egressPaths.workloadEgress
  return lists.map((list) => {
    if (list.path !== egressPath) return list
    const peers = listDnsServerPeers(values)
    if (peers.length === 0) return list
    const egressRule = { to: peers, ports: dnsPorts }
    return { ...list, items: [...list.items, egressRule] }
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
