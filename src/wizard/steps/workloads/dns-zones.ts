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
import { administratorBindingKey, initManifestsPath } from '../access/administrators.ts'
import { volumeOrder } from '../access/flags.ts'
import { writeZoneFile, dnsZoneRows, parseZoneFile } from './zone-file.ts'

// The field "DNS zones of your company", which makes CoreDNS forward domains to the user's own DNS servers.
// The zones are written to a file that CoreDNS imports. That file is kept in a ConfigMap or, for embedded
// CoreDNS, in a pod annotation.
//
// The default Corefile of every chart imports /etc/coredns/custom/*.server, so zones need no overwriteConfig.
// Sources: loft-sh/vcluster chart/templates/_coredns.tpl@v0.20.0, pkg/coredns/template.go@v0.36.1.
const customFolder = '/etc/coredns/custom'
const fileName = 'zones.server'
const zonesName = 'dns-zones'
const corednsPath = 'controlPlane.coredns'
const annotationsPath = 'controlPlane.statefulSet.pods.annotations'
const volumesPath = 'controlPlane.statefulSet.persistence.addVolumes'
const mountsPath = 'controlPlane.statefulSet.persistence.addVolumeMounts'
const configMapKey = 'ConfigMap/coredns-custom'

/** The setting in which the zone file is kept, and how to read and write it there. */
interface ZoneFileStorage {
  readonly path: string
  readonly read: (settingValue: Json | undefined) => Json | undefined
  readonly write: (settingValue: Json | undefined, file: string | undefined) => Json | undefined
}

function withKey(map: Json | undefined, key: string, text: string | undefined): JsonObject | undefined {
  const entries = Object.entries({ ...asMap(map), [key]: text }).filter(([, value]) => value !== undefined)
  return entries.length > 0 ? (Object.fromEntries(entries) as JsonObject) : undefined
}

/** Returns the ConfigMap `coredns-custom` from the manifests, or a new one without data. */
function readConfigMap(manifests: Json | undefined): JsonObject {
  const [text] =
    splitSettingIntoItems(initManifestsPath, manifests).findLast(({ key }) => key === configMapKey)
      ?.elements ?? []
  const parsedYaml = typeof text === 'string' ? parseYaml(text) : null
  return parsedYaml?.ok
    ? asMap(parsedYaml.value)
    : { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'coredns-custom', namespace: 'kube-system' } }
}

/** The pods of CoreDNS mount this ConfigMap of the virtual cluster, if it exists. */
const configMapStorage: ZoneFileStorage = {
  path: initManifestsPath,
  read: (manifests) => getAtPath(readConfigMap(manifests), ['data', fileName]),
  write: (manifests, file) => {
    const configMap = readConfigMap(manifests)
    const data = withKey(configMap['data'], fileName, file)
    const item = {
      key: configMapKey,
      elements: data ? [`${dumpYamlFragment({ ...configMap, data })}\n`] : [],
    }
    const values = withDottedValue({}, initManifestsPath, manifests)
    return getDottedValue(
      withKeyedItem(values, initManifestsPath, item, [configMapKey, administratorBindingKey]),
      initManifestsPath,
    )
  },
}

/**
 * Embedded CoreDNS reads the files of the control plane. An annotation exists before its pod starts, and a
 * change restarts it.
 */
const annotationStorage: ZoneFileStorage = {
  path: annotationsPath,
  read: (map) => asMap(map)[zonesName],
  write: (map, file) => withKey(map, zonesName, file),
}

const isEmbedded = (values: JsonObject): boolean => getDottedValue(values, `${corednsPath}.embedded`) === true
const chooseStorage = (values: JsonObject): ZoneFileStorage =>
  isEmbedded(values) ? annotationStorage : configMapStorage
const readZoneFile = (values: JsonObject, storage: ZoneFileStorage): Json | undefined =>
  storage.read(getDottedValue(values, storage.path))
const withZoneFile = (values: JsonObject, storage: ZoneFileStorage, file: string | undefined): JsonObject =>
  withDottedValue(values, storage.path, storage.write(getDottedValue(values, storage.path), file))

/** Checks whether CoreDNS runs with a Corefile that imports the zones. */
const importsZones = (values: JsonObject): boolean =>
  getDottedValue(values, `${corednsPath}.enabled`) !== false &&
  ['overwriteConfig', 'overwriteManifests']
    .map((key) => getDottedValue(values, `${corednsPath}.${key}`))
    .every((text) => typeof text !== 'string' || text === '' || text.includes(customFolder))

const readZones = (values: JsonObject): JsonObject =>
  importsZones(values) ? parseZoneFile(readZoneFile(values, chooseStorage(values))) : {}

const buildZonesLens = (storage: ZoneFileStorage): Lens => ({
  partName: zonesName,
  type: 'string',
  rowShape: dnsZoneRows,
  read: (settingValue) => {
    const zones = parseZoneFile(storage.read(settingValue))
    return Object.keys(zones).length > 0 ? zones : undefined
  },
  write: (settingValue, zones) =>
    storage.write(settingValue, writeZoneFile(storage.read(settingValue), zones)),
})

export const dnsZoneFields: readonly FieldEntry[] = [configMapStorage, annotationStorage].map((storage) => ({
  path: storage.path,
  lens: buildZonesLens(storage),
  title: 'DNS zones of your company',
  help: 'CoreDNS forwards each zone to its own servers.',
  example: 'corp.example: 10.0.0.2 10.0.0.3',
  when: (_, { effective }) => importsZones(effective) && chooseStorage(effective) === storage,
}))

const dnsPorts = ['UDP', 'TCP'].map((protocol) => ({ port: 53, protocol }))

interface RequiredRules {
  readonly path: string | null
  readonly items: readonly Json[]
}

/**
 * Adds a rule that allows the DNS servers of the zones. It goes into the network policy's list for the
 * control plane if CoreDNS is embedded, and otherwise into that for workloads.
 */
export const withZoneServers = <List extends RequiredRules>(
  rulePaths: Readonly<Record<'controlPlaneEgress' | 'workloadEgress', string | null>>,
  values: JsonObject,
  lists: readonly List[],
): readonly List[] =>
  lists.map((list) => {
    if (list.path !== (isEmbedded(values) ? rulePaths.controlPlaneEgress : rulePaths.workloadEgress))
      return list
    const servers = Object.values(readZones(values)).flatMap((serverList) =>
      typeof serverList === 'string' ? serverList.split(/\s+/) : [],
    )
    const peers = [...new Set(servers)].flatMap((server) => {
      const address = parseIpAddress(server, { isStrict: true })
      return address ? [{ ipBlock: { cidr: `${server}/${address.addressBits}` } }] : []
    })
    return peers.length > 0 ? { ...list, items: [...list.items, { to: peers, ports: dnsPorts }] } : list
  })

const isZonesItem = ({ key }: { readonly key: string }): boolean => key === zonesName
const volumeItems = { [volumesPath]: isZonesItem, [mountsPath]: isZonesItem }

/** Adds the volume and the mount that present the annotation to the control plane as a file. */
function withVolume(values: JsonObject): JsonObject {
  const file = { path: fileName, fieldRef: { fieldPath: `metadata.annotations['${zonesName}']` } }
  const addItem = (baseValues: JsonObject, path: string, properties: JsonObject): JsonObject =>
    withKeyedItem(baseValues, path, { key: zonesName, elements: [{ name: zonesName, ...properties }] }, [
      zonesName,
      ...volumeOrder,
    ])
  return addItem(addItem(values, volumesPath, { downwardAPI: { items: [file] } }), mountsPath, {
    mountPath: customFolder,
    readOnly: true,
  })
}

export const dnsZonesSetUp: SetUp = {
  ownedPaths: [`${annotationsPath}.${zonesName}`],
  ownsItemByListPath: { ...volumeItems, [initManifestsPath]: ({ key }) => key === configMapKey },
  updateAfterChange: ({ config: { overrides: oldValues } }, { config: { overrides: newValues } }) => {
    // When CoreDNS becomes embedded or stops being so, move the zone file.
    const oldStorage = chooseStorage(oldValues)
    const newStorage = chooseStorage(newValues)
    const file = oldStorage === newStorage ? undefined : readZoneFile(newValues, oldStorage)
    const values =
      typeof file === 'string'
        ? withZoneFile(withZoneFile(newValues, oldStorage, undefined), newStorage, file)
        : newValues

    // The volume that mounts the annotation is added and removed together with it.
    const hadAnnotation = readZoneFile(oldValues, annotationStorage) !== undefined
    const hasAnnotation = readZoneFile(values, annotationStorage) !== undefined
    if (hadAnnotation === hasAnnotation) return values
    return hasAnnotation
      ? withVolume(values)
      : withoutOwnedValues(values, { ownsItemByListPath: volumeItems })
  },
  listPostInstallSteps: (values) =>
    isEmbedded(values) || Object.keys(readZones(values)).length === 0
      ? []
      : [
          {
            id: 'dns-zones',
            title: t`Load the DNS zones`,
            note: t`CoreDNS reads the zones only when it starts, and may have started before they existed. Repeat this after you change them.`,
            commands: [
              formatCommandText('kubectl rollout restart', 'deployment/coredns', [
                '--namespace',
                'kube-system',
              ]),
            ],
            runsInVirtualCluster: true,
          },
        ],
}
