import {
  asMap,
  commandText,
  fragmentYaml,
  get,
  type Json,
  type JsonObject,
  parseIpAddress,
  parseYaml,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { valueAt, withValue } from '../../form/conditions.ts'
import type { FieldEntry, Lens } from '../../form/step.ts'
import { itemsOf, withItem, withoutOwned } from '../../set-ups/items.ts'
import type { SetUp } from '../../set-ups/set-up.ts'
import { administratorsKey, initManifests } from '../access/administrators.ts'
import { volumeOrder } from '../access/flags.ts'
import { fileWithZones, zoneRows, zonesInFile } from './zone-file.ts'

// The default Corefile of every chart imports /etc/coredns/custom/*.server, so zones need no overwriteConfig.
// Sources: loft-sh/vcluster chart/templates/_coredns.tpl@v0.20.0, pkg/coredns/template.go@v0.36.1.
const folder = '/etc/coredns/custom'
const fileName = 'zones.server'
const name = 'dns-zones'
const coredns = 'controlPlane.coredns'
const annotations = 'controlPlane.statefulSet.pods.annotations'
const volumes = 'controlPlane.statefulSet.persistence.addVolumes'
const mounts = 'controlPlane.statefulSet.persistence.addVolumeMounts'
const configMapKey = 'ConfigMap/coredns-custom'

/** Where the file with the zones is kept. */
interface Home {
  readonly path: string
  readonly read: (whole: Json | undefined) => Json | undefined
  readonly write: (whole: Json | undefined, file: string | undefined) => Json | undefined
}

function withKey(map: Json | undefined, key: string, text: string | undefined): JsonObject | undefined {
  const entries = Object.entries({ ...asMap(map), [key]: text }).filter(([, value]) => value !== undefined)
  return entries.length > 0 ? (Object.fromEntries(entries) as JsonObject) : undefined
}

function configMapIn(manifests: Json | undefined): JsonObject {
  const [text] = itemsOf(initManifests, manifests).findLast(({ key }) => key === configMapKey)?.entries ?? []
  const read = typeof text === 'string' ? parseYaml(text) : null
  return read?.ok
    ? asMap(read.value)
    : { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'coredns-custom', namespace: 'kube-system' } }
}

/** The pods of CoreDNS mount this ConfigMap of the virtual cluster, if it exists. */
const inConfigMap: Home = {
  path: initManifests,
  read: (manifests) => get(configMapIn(manifests), ['data', fileName]),
  write: (manifests, file) => {
    const configMap = configMapIn(manifests)
    const data = withKey(configMap['data'], fileName, file)
    const item = { key: configMapKey, entries: data ? [`${fragmentYaml({ ...configMap, data })}\n`] : [] }
    const values = withValue({}, initManifests, manifests)
    return valueAt(withItem(values, initManifests, item, [configMapKey, administratorsKey]), initManifests)
  },
}

/** Embedded CoreDNS reads the files of the control plane. An annotation exists before its pod starts, and a change restarts it. */
const inAnnotation: Home = {
  path: annotations,
  read: (map) => asMap(map)[name],
  write: (map, file) => withKey(map, name, file),
}

const isEmbedded = (values: JsonObject): boolean => valueAt(values, `${coredns}.embedded`) === true
const homeOf = (values: JsonObject): Home => (isEmbedded(values) ? inAnnotation : inConfigMap)
const fileAt = (values: JsonObject, home: Home): Json | undefined => home.read(valueAt(values, home.path))
const withFile = (values: JsonObject, home: Home, file: string | undefined): JsonObject =>
  withValue(values, home.path, home.write(valueAt(values, home.path), file))

/** Whether CoreDNS runs with a Corefile that imports the zones. */
const importsZones = (values: JsonObject): boolean =>
  valueAt(values, `${coredns}.enabled`) !== false &&
  ['overwriteConfig', 'overwriteManifests']
    .map((key) => valueAt(values, `${coredns}.${key}`))
    .every((text) => typeof text !== 'string' || text === '' || text.includes(folder))

const zonesOf = (values: JsonObject): JsonObject =>
  importsZones(values) ? zonesInFile(fileAt(values, homeOf(values))) : {}

const lensOf = (home: Home): Lens => ({
  name,
  type: 'string',
  rows: zoneRows,
  read: (whole) => {
    const zones = zonesInFile(home.read(whole))
    return Object.keys(zones).length > 0 ? zones : undefined
  },
  write: (whole, zones) => home.write(whole, fileWithZones(home.read(whole), zones)),
})

export const zoneFields: readonly FieldEntry[] = [inConfigMap, inAnnotation].map((home) => ({
  path: home.path,
  lens: lensOf(home),
  title: 'DNS zones of your company',
  help: 'CoreDNS forwards each zone to its own servers.',
  example: 'corp.example: 10.0.0.2 10.0.0.3',
  when: (_, { effective }) => importsZones(effective) && homeOf(effective) === home,
}))

const dnsPorts = ['UDP', 'TCP'].map((protocol) => ({ port: 53, protocol }))

type NeededRules = readonly [path: string | null, rules: readonly Json[]]

/** Adds the rule for the servers of the zones to that list of the network policy which covers CoreDNS. */
export const withZoneServers = (
  lists: Readonly<Record<'controlPlaneTo' | 'workloadTo', string | null>>,
  values: JsonObject,
  needs: readonly NeededRules[],
): readonly NeededRules[] =>
  needs.map(([path, rules]) => {
    if (path !== (isEmbedded(values) ? lists.controlPlaneTo : lists.workloadTo)) return [path, rules]
    const servers = Object.values(zonesOf(values)).flatMap((one) =>
      typeof one === 'string' ? one.split(/\s+/) : [],
    )
    const to = [...new Set(servers)].flatMap((server) => {
      const address = parseIpAddress(server, true)
      return address ? [{ ipBlock: { cidr: `${server}/${address.bits}` } }] : []
    })
    return [path, to.length > 0 ? [...rules, { to, ports: dnsPorts }] : rules]
  })

const isOurs = ({ key }: { readonly key: string }): boolean => key === name
const volumeItems = { [volumes]: isOurs, [mounts]: isOurs }

function withVolume(values: JsonObject): JsonObject {
  const file = { path: fileName, fieldRef: { fieldPath: `metadata.annotations['${name}']` } }
  const add = (all: JsonObject, path: string, rest: JsonObject): JsonObject =>
    withItem(all, path, { key: name, entries: [{ name, ...rest }] }, [name, ...volumeOrder])
  return add(add(values, volumes, { downwardAPI: { items: [file] } }), mounts, {
    mountPath: folder,
    readOnly: true,
  })
}

export const dnsZones: SetUp = {
  settings: [`${annotations}.${name}`],
  items: { ...volumeItems, [initManifests]: ({ key }) => key === configMapKey },
  // The zones go where CoreDNS runs, and the annotation comes with its volume.
  needs: ({ config: { overrides: before } }, { config: { overrides: after } }) => {
    const [from, to] = [homeOf(before), homeOf(after)]
    const file = from === to ? undefined : fileAt(after, from)
    const values = typeof file === 'string' ? withFile(withFile(after, from, undefined), to, file) : after
    const [had, has] = [before, values].map((one) => fileAt(one, inAnnotation) !== undefined)
    if (had === has) return values
    return has ? withVolume(values) : withoutOwned(values, { items: volumeItems })
  },
  install: (values) =>
    isEmbedded(values) || Object.keys(zonesOf(values)).length === 0
      ? []
      : [
          {
            id: 'dns-zones',
            title: t`Load the DNS zones`,
            note: t`CoreDNS reads the zones only when it starts, and may have started before they existed. Repeat this after you change them.`,
            commands: [
              commandText('kubectl rollout restart', 'deployment/coredns', ['--namespace', 'kube-system']),
            ],
            isInside: true,
          },
        ],
}
