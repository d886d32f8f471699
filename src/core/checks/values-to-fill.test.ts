import { expect, test } from 'vitest'
import { applyPatch } from '../apply.ts'
import { defaultConfig } from '../config.ts'
import { derive } from '../derive.ts'
import { loadChartOfMinor } from '../chart/load-version.ts'
import { formatPath } from '../text/values/tree.ts'
import { readValues } from '../text/values/yaml.ts'

const version = await loadChartOfMinor(defaultConfig.chart)

function openIn(text: string): readonly string[] {
  const read = readValues(text)
  if (!version || !read.ok) throw new Error(`Cannot be read: ${text}`)
  const { valuesToFill } = derive(applyPatch(defaultConfig, { text, overrides: read.values }), version)
  return valuesToFill.map(({ path }) => formatPath(path))
}

const volume = 'controlPlane: {statefulSet: {persistence: {dataVolume: [{name: data, persistentVolumeClaim: '

test.each<readonly [text: string, open: readonly string[]]>([
  ['', []],
  ['controlPlane: {ingress: {enabled: true}}', ['controlPlane.ingress.host']],
  ['controlPlane: {ingress: {enabled: true, host: my-host.com}}', ['controlPlane.ingress.host']],
  ['controlPlane: {ingress: {enabled: true, host: a.corp}}', []],
  ['controlPlane: {ingress: {enabled: false}}', []],
  [
    'controlPlane: {tlsRoute: {enabled: true}}',
    ['controlPlane.tlsRoute.host', 'controlPlane.tlsRoute.parentRefs'],
  ],
  ['controlPlane: {tlsRoute: {enabled: true, host: a.corp, spec: {parentRefs: [{name: a}]}}}', []],
  ['controlPlane: {service: {spec: {type: LoadBalancer}}}', []],
  [
    'controlPlane: {backingStore: {database: {external: {enabled: true}}}}',
    ['controlPlane.backingStore.database.external.dataSource'],
  ],
  ['controlPlane: {backingStore: {database: {external: {enabled: true, connector: a}}}}', []],
  [
    'controlPlane: {backingStore: {etcd: {external: {enabled: true}}}}',
    ['controlPlane.backingStore.etcd.external.endpoint'],
  ],
  [
    `${volume}{}}]}}}`,
    ['controlPlane.statefulSet.persistence.dataVolume[0].persistentVolumeClaim.claimName'],
  ],
  [`${volume}{claimName: a}}]}}}`, []],
])('finds what is missing in %s', (text, open) => expect(openIn(text)).toEqual(open))

const registry = 'controlPlane.advanced.defaultImageRegistry'

test.each<readonly [name: string, text: string, open: readonly string[]]>([
  [
    'a key in its map',
    'controlPlane:\n  advanced:\n    # defaultImageRegistry: TO FILL IN, it\n    a: 1\n',
    [registry],
  ],
  [
    'the last key',
    'controlPlane:\n  advanced:\n    a: 1\n    # defaultImageRegistry: TO FILL IN\nb: 1\n',
    [registry],
  ],
  ['a key without its maps', 'a: 1\n# controlPlane.advanced.defaultImageRegistry: TO FILL IN\n', [registry]],
  [
    'Windows line breaks',
    'controlPlane:\r\n  # advanced.defaultImageRegistry: TO FILL IN\r\n  a: 1\r\n',
    [registry],
  ],
  ['a file without keys', '# a: TO FILL IN\n', ['a']],
  ['an item of a list', 'a:\n  - b: 1\n    # c: TO FILL IN\n  - d: 1\n', ['a[0].c']],
  ['below a text', 'a:\n  b: x\n    # c: TO FILL IN\n', ['a.c']],
  ['a value that is set', 'a: 1\n# a: TO FILL IN\n', []],
  [
    'a missing value that is marked as well',
    'controlPlane:\n  ingress:\n    enabled: true\n    # host: TO FILL IN\n',
    ['controlPlane.ingress.host'],
  ],
  ['other comments', '# TO FILL IN: the host\n# b: to do\na: "# c: TO FILL IN"\n', []],
])('reads marks: %s', (_, text, open) => expect(openIn(text)).toEqual(open))

test('a variable of a shell is a value to fill in only in the page, for a new virtual cluster', () => {
  const statefulSet = {
    persistence: { volumeClaim: { storageClass: '${STORAGE_CLASS}' } },
    command: ['sh', '-c', 'exec ${PROGRAM}'],
    annotations: { template: '{{ .Data.key }}', price: 'US$TEN' },
  }
  const config = applyPatch(defaultConfig, { overrides: { controlPlane: { statefulSet } } })
  const upgrade = applyPatch(config, { release: { isUpgrade: true } })
  const listHelp = (given: typeof config, isInWebPage: boolean) =>
    version && derive(given, version, { isInWebPage }).valuesToFill.map(({ help }) => help)
  expect(listHelp(config, true)).toEqual(['Replace ${STORAGE_CLASS} with its value'])
  expect([listHelp(config, false), listHelp(upgrade, true)]).toEqual([[], []])
})
