import { expect, test } from 'vitest'
import { applyPatch } from '../../apply.ts'
import { loadCatalog } from '../../chart/catalog/load-catalog.ts'
import { defaultConfig, type Edit } from '../../config.ts'
import { buildValuesFileText } from './file-text.ts'
import type { Json } from '../../text/json.ts'
import { minimiseOverrides } from '../../text/values/coalesce.ts'
import { splitDottedPath } from '../../text/values/tree.ts'
import { readValues } from '../../text/values/yaml.ts'

const catalog = await loadCatalog(defaultConfig.chart)

/** The file after edits; null removes a value. */
function edited(text: string, ...changes: readonly (readonly [path: string, value: Json])[]): string {
  const read = readValues(text)
  if (!catalog || !read.ok) throw new Error(`Cannot be read: ${text}`)
  const edits = changes.map(([path, value]): Edit =>
    value === null
      ? { op: 'unset', path: splitDottedPath(path) }
      : { op: 'set', path: splitDottedPath(path), value },
  )
  const config = applyPatch(defaultConfig, { text, overrides: read.values, edits })
  return buildValuesFileText(config, catalog, minimiseOverrides(catalog.defaults, config.overrides))
}

const ingress = 'controlPlane.ingress'
const mark = '    # host: TO FILL IN, the address of the API\n'
const open = `controlPlane:\n  ingress:\n    enabled: true\n${mark}`

test('a generated file has a comment in place of a missing value', () => {
  expect(edited('', [`${ingress}.enabled`, true])).toBe(open)
  expect(edited('', [`${ingress}.enabled`, true], [`${ingress}.host`, 'a.corp'])).not.toContain('#')
})

test('a missing value of an edited file is marked, one of the user is not', () => {
  const rest = 'sync: {} # mine\n'
  expect(edited(rest, [`${ingress}.enabled`, true])).toBe(`${rest}${open}`)
  const own = 'controlPlane:\n  ingress:\n    enabled: true\n'
  expect(edited(own, ['sync.toHost.ingresses.enabled', true])).not.toContain('#')
})

test('a value replaces its mark and stays in its place', () => {
  const text = `${open}    labels:\n      a: b # mine\n`
  const filled = edited(text, [`${ingress}.host`, 'a.corp'])
  expect(filled).toBe(text.replace(mark, '    host: a.corp\n'))
  expect(edited(filled, [`${ingress}.host`, null])).toBe(text)
})

test('a mark goes with the setting that needs it', () => {
  expect(edited(`a: 1\n${open}`, [ingress, null])).toBe('a: 1\n')
  expect(edited(`${open}b: 1\n`, [`${ingress}.enabled`, false])).not.toContain('TO FILL IN')
})

test('other edits keep a mark, even if its map goes', () => {
  const text =
    'controlPlane:\n  advanced:\n    # defaultImageRegistry: TO FILL IN, ours\n    globalMetadata:\n      annotations:\n        a: b\n'
  expect(edited(text, ['a', 1])).toBe(`${text}a: 1\n`)
  const bare = edited(`${text}a: 1\n`, ['controlPlane.advanced', null])
  expect(bare).toBe('# controlPlane.advanced.defaultImageRegistry: TO FILL IN,\n#   ours\na: 1\n')
  expect(edited(bare, ['controlPlane.advanced.defaultImageRegistry', 'r.corp'])).toBe(
    'a: 1\ncontrolPlane:\n  advanced:\n    defaultImageRegistry: r.corp\n',
  )
})

test('a claim without a name stays valid YAML', () => {
  const volume = [{ name: 'data', persistentVolumeClaim: {} }]
  const path = 'controlPlane.statefulSet.persistence.dataVolume'
  const text = edited('', [path, volume])
  expect(text).toContain(
    '          # persistentVolumeClaim.claimName: TO FILL IN,\n          #   the name of your volume claim\n',
  )
  const filled = edited(text, [`${path}.0.persistentVolumeClaim.claimName`, 'disk'])
  expect(filled).toContain('claimName: disk')
  expect(filled).not.toContain('#')
})

test('JSON gets no comments', () => {
  const text = '{"controlPlane": {"ingress": {"enabled": false}}}\n'
  expect(edited(text, [`${ingress}.enabled`, true])).toBe(text.replace('false', 'true'))
})

const replicas = 'controlPlane.statefulSet.highAvailability.replicas'
const term = { labelSelector: {}, topologyKey: 'kubernetes.io/hostname' }
const spread = `controlPlane:
  # Ours
  # At most one of these pods per node
  statefulSet:
    highAvailability:
      replicas: 3
    scheduling:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - ${JSON.stringify(term)}
`

test('a comment of a starting point goes with its value; others stay', () => {
  expect(edited(spread, [replicas, 5])).toContain('# At most one of these pods per node\n')
  const freed = edited(spread, ['controlPlane.statefulSet.scheduling.affinity', null])
  expect(freed).toBe('controlPlane:\n  # Ours\n  statefulSet:\n    highAvailability:\n      replicas: 3\n')
  const elsewhere = `# At most one of these pods per node\n${spread}`
  expect(edited(elsewhere, ['controlPlane.statefulSet.scheduling', null])).toMatch(/^# At most one/)
})

test('a comment of a starting point changes with its value', () => {
  const text = `controlPlane:\n  backingStore:\n    etcd:\n      embedded:\n        enabled: true\n  # Each pod is an etcd member: install with 1 replica first, then with 3\n  statefulSet:\n    highAvailability:\n      replicas: 3\n`
  const wrapped = text.replace('member: ', 'member:\n  # ')
  for (const file of [text, wrapped]) expect(edited(file, [replicas, 5])).toBe(wrapped.replaceAll('3', '5'))
  expect(edited(text, [replicas, 1])).not.toContain('#')
})

test('the first line of a starting point goes with what it claims', () => {
  const count = 'controlPlane.statefulSet.highAvailability.replicas'
  const store = '  backingStore:\n    etcd:\n      embedded:\n        enabled: true\n'
  const apart = 'topologySpreadConstraints: [{ maxSkew: 1, whenUnsatisfiable: DoNotSchedule }]'
  const dns = '  coredns: { deployment: { replicas: 2 } }\n'
  const values = `controlPlane:\n${store}${dns}  statefulSet:\n    scheduling: { ${apart} }\n    highAvailability:\n      replicas: 3\n`
  const heading = '# Highly available on Google GKE, vCluster 0.38\n'
  expect(edited(heading + values, [count, 5])).toContain(heading)
  expect(edited(heading + values, [count, 1])).toMatch(/^# For vCluster 0\.38\n/)
  expect(edited(`# Highly available, says Ada\n${values}`, [count, 1])).toContain('says Ada')
})

test('a setting that a fix moves keeps its comment and its place', () => {
  const old = 'sleepMode:\n  enabled: true\n  autoSleep:\n    afterInactivity: 3h\n'
  const text = `a: 1\n\n# Sleep at night to save money\n${old}\nb: 2\n`
  expect(edited(text, ['sleepMode', null], ['sleep.auto.afterInactivity', '3h'])).toBe(
    text.replace(old, 'sleep:\n  auto:\n    afterInactivity: 3h\n'),
  )
})

test.each([
  ['on one line', ' ', '\n'],
  ['wrapped', '\n    # ', '\n'],
  ['wrapped with CRLF', '\n    # ', '\r\n'],
])('a comment goes with its value, and those around it stay: %s', (_, gap, eol) => {
  const file = (comment: string, key: string): string =>
    `policies:\n    # mine\n${comment}    # also mine\n    resourceQuota:\n      ${key}\n`.replaceAll(
      '\n',
      eol,
    )
  const text = file(
    `    # Limits what tenants and the control plane${gap}can use on the host\n`,
    'enabled: true',
  )
  expect(edited(text, ['policies.resourceQuota.enabled', false])).toBe(file('', 'enabled: false'))
})

test('a value replaces all lines of a wrapped mark, but no YAML that is commented out', () => {
  const wrapped = `${open.replace(', ', ',\n    #   ')}    #   mine: 1\n`
  expect(edited(wrapped, [`${ingress}.host`, 'a.corp'])).toBe(
    open.replace(mark, '    host: a.corp\n    #   mine: 1\n'),
  )
})
