import { expect, test } from 'vitest'
import { parseAllDocuments } from 'yaml'
import {
  findChartSetting,
  getAtPath,
  type Json,
  type JsonObject,
  asList,
  type Config,
} from '../../../core/index.ts'
import { read } from '../../../core/text/values/tree.ts'
import { acted, clicked, faultsOf, firstVisit, inputOf, typed, viewOf } from '../../actions/wander.fixture.ts'
import { readField, buildFieldEdits } from '../../form/field-value.ts'
import { virtualClusterManifestsPath } from '../access/administrators.ts'
import { dnsZonesSetUp, dnsZoneFields } from './dns-zones.ts'
import { withForwardedZones, dnsZoneRows } from './forwarded-zones.ts'

const zones = { 'corp.example': '10.0.0.2 10.0.0.3', 'lab.example': 'fd00::53' }
const embedded = (config: Config, isOn = true): Config =>
  typed(config, 'controlPlane.coredns.embedded', isOn || undefined)

function fieldOf(config: Config) {
  const input = inputOf(config)
  const entry = dnsZoneFields.find(({ when }) => when?.(config, input.view))
  const facts = entry && findChartSetting(input.catalog, entry.path.split('.'))
  if (!entry || !facts) throw new Error('No field for zones')
  return [entry, facts, input] as const
}
const withZones = (config: Config, value: Json | undefined): Config =>
  acted(config, { type: 'field', edits: () => buildFieldEdits(...fieldOf(config), value) })

const objectsOf = (config: Config, kind: string) =>
  viewOf(config).manifests.flatMap(({ object }) => (object?.['kind'] === kind ? [object] : []))

const documentsOf = (config: Config): JsonObject[] =>
  parseAllDocuments(read.string(viewOf(config).effectiveValues, virtualClusterManifestsPath.split('.'))).map(
    (item) => item.toJS() as JsonObject,
  )

/** The addresses that a network policy opens for DNS. */
const openServers = (config: Config, policy: 'vc-work' | 'vc-cp') =>
  objectsOf(config, 'NetworkPolicy')
    .filter((object) => read.string(object, ['metadata', 'name']).startsWith(policy))
    .flatMap((object) => read.list(object, ['spec', 'egress']))
    .filter(
      (rule) => read.list(rule, ['ports']).filter((port) => getAtPath(port, ['port']) === 53).length === 2,
    )
    .flatMap((rule) => read.list(rule, ['to']).map((peer) => read.string(peer, ['ipBlock', 'cidr'])))
    .filter((cidr) => /^(?:10\.|fd00)/.test(cidr))

test.each(['0.20', '0.25', '0.36'])(
  'CoreDNS of %s gets a server block for each zone, and keeps its Corefile',
  (chart) => {
    const plain = clicked(firstVisit(), `chart: ${chart}`)
    const config = withZones(plain, zones)
    const [configMap = {}] = documentsOf(config)
    expect(configMap['metadata']).toEqual({ name: 'coredns-custom', namespace: 'kube-system' })
    expect(getAtPath(configMap, ['data', 'zones.server'])).toMatch(
      /^corp\.example:1053 \{[^}]*forward \. 10\.0\.0\.2 10\.0\.0\.3\n\}\nlab\.example:1053 \{[^}]*fd00::53\n\}\n$/,
    )
    expect(objectsOf(config, 'ConfigMap')).toEqual(objectsOf(plain, 'ConfigMap'))
    expect(readField(...fieldOf(config))).toEqual(zones)
    expect(faultsOf(config)).toEqual(faultsOf(plain))
    expect(dnsZonesSetUp.listPostInstallSteps?.(viewOf(config).effectiveValues, config)).toHaveLength(1)
    expect(withZones(config, undefined).overrides).toEqual(plain.overrides)
  },
)

test('embedded CoreDNS finds the zones in the folder that its Corefile imports', () => {
  const plain = embedded(firstVisit())
  const config = withZones(plain, zones)
  const pod = [...objectsOf(config, 'Deployment'), ...objectsOf(config, 'StatefulSet')]
    .map((object) => read.object(object, ['spec', 'template']))
    .find((object) => getAtPath(object, ['metadata', 'labels', 'app']) === 'vcluster')
  const [container = null] = read.list(pod ?? null, ['spec', 'containers'])
  const mount = read
    .list(container, ['volumeMounts'])
    .find((item) => getAtPath(item, ['mountPath']) === '/etc/coredns/custom')
  const volume = read
    .list(pod ?? null, ['spec', 'volumes'])
    .find((item) => getAtPath(item, ['name']) === getAtPath(mount ?? null, ['name']))
  const [file = null] = asList(getAtPath(volume ?? null, ['downwardAPI', 'items']))
  const [, annotation = ''] = /'(.*)'/.exec(read.string(file, ['fieldRef', 'fieldPath'])) ?? []
  expect(getAtPath(file, ['path'])).toMatch(/\.server$/)
  expect(getAtPath(pod ?? null, ['metadata', 'annotations', annotation])).toContain(
    'forward . 10.0.0.2 10.0.0.3',
  )
  expect(faultsOf(config)).toEqual(faultsOf(plain))
  expect(withZones(config, undefined).overrides).toEqual(plain.overrides)
  const inPods = withZones(firstVisit(), zones)
  expect(embedded(inPods).overrides).toEqual(config.overrides)
  expect(embedded(config, false).overrides).toEqual(inPods.overrides)
})

test.each(['0.25', '0.36'])(
  'the network policy of %s follows the servers, and where CoreDNS runs',
  (chart) => {
    const plain = clicked(firstVisit(), `chart: ${chart}`)
    const isolated = clicked(plain, 'network-isolation: on')
    const config = withZones(isolated, zones)
    expect(openServers(config, 'vc-work')).toEqual(['10.0.0.2/32', '10.0.0.3/32', 'fd00::53/128'])
    expect(clicked(withZones(plain, zones), 'network-isolation: on').overrides).toEqual(config.overrides)
    const changed = withZones(config, { 'corp.example': '10.9.9.9' })
    expect(openServers(changed, 'vc-work')).toEqual(['10.9.9.9/32'])
    expect(openServers(embedded(changed), 'vc-work')).toEqual([])
    expect(openServers(embedded(changed), 'vc-cp')).toEqual(['10.9.9.9/32'])
    expect(withZones(changed, undefined).overrides).toEqual(isolated.overrides)
  },
)

test('keeps other files of the ConfigMap, and the plugins of a zone', () => {
  const own = 'kind: ConfigMap\nmetadata:\n  name: coredns-custom\ndata:\n  mine.server: text\n'
  const config = withZones(withZones(typed(firstVisit(), virtualClusterManifestsPath, own), zones), undefined)
  expect(documentsOf(config)).toMatchObject([{ data: { 'mine.server': 'text' } }])
  const file = '# Ours\na.example:1053 {\n  log\n  forward . 10.0.0.1 {\n    force_tcp\n  }\n}\n'
  expect(withForwardedZones(file, { 'a.example': '10.0.0.2' })).toBe(file.replace('10.0.0.1', '10.0.0.2'))
})

test.each([
  [0, 'Corp.Example.', 'corp.example'],
  [0, 'cluster.local', null],
  [0, 'a {', null],
  [1, '10.0.0.2, 10.0.0.3,', '10.0.0.2 10.0.0.3'],
  [1, 'dns.example', null],
  [1, '10.0.0.010', null],
])('column %i reads "%s" as %s', (column, text, expected) => {
  const parsed = dnsZoneRows.columns[column]?.parse?.(text, [])
  expect(parsed?.ok ? parsed.value : null).toBe(expected)
})
