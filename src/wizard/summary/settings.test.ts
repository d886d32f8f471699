import { describe, expect, test } from 'vitest'
import type { Json, JsonObject } from '../../core/index.ts'
import { withDottedValue } from '../form/conditions.ts'
import { listDifferingSettingsAndManifests, buildSettingRow, withComponentPrefix } from './settings.ts'

test('the differing parts are changed, added and removed values', () =>
  expect(
    listDifferingSettingsAndManifests({ a: 1, b: [1], c: 'x', d: 'x' }, { a: 2, b: [1, 2], d: 'x', e: null }),
  ).toEqual([
    { path: ['a'], value: 2 },
    { path: ['b'], value: [1, 2] },
    { path: ['e'], value: null },
    { path: ['c'], value: undefined },
  ]))

describe('a text of manifests', () => {
  const path = ['deploy', 'manifests']
  const [a = '', b = '', c = ''] = ['a', 'b', 'c'].map((name) => `kind: Job\nmetadata:\n  name: ${name}\n`)
  const edited = `${b}spec: {}\n`
  const partsOf = (before: string, after: string) =>
    listDifferingSettingsAndManifests({ deploy: { manifests: before } }, { deploy: { manifests: after } })

  test.each([`${edited}---\n${c}`, `---\n${edited}---\n${c.trim()}`])('is compared by document: %j', (text) =>
    expect(partsOf(`${a}---\n${b}---\n${c}`, text)).toEqual([
      { path, manifestKey: 'Job/a', value: undefined },
      { path, manifestKey: 'Job/b', value: edited },
    ]),
  )

  test('is shown whole if only the order differs', () =>
    expect(partsOf(`${a}---\n${b}`, `${b}---\n${a}`)).toEqual([{ path, value: `${b}---\n${a}` }]))

  test.each([`${b}---\n${edited}`, `${a}--- {kind: Hidden}\n${b}`])(
    'is shown whole if its documents would hide a part: %j',
    (text) => expect(partsOf(b, text)).toContainEqual({ path, value: text }),
  )
})

test.each([
  ['Replicas', 'controlPlane.statefulSet.replicas', 'Replicas'],
  ['Replicas', 'controlPlane.coredns.deployment.replicas', 'CoreDNS: Replicas'],
  ['Replicas', 'controlPlane.backingStore.etcd.deploy', 'etcd: Replicas'],
  ['Embedded etcd', 'controlPlane.backingStore.etcd.embedded', 'Embedded etcd'],
])('%s at %s has the title "%s"', (title, path, whole) =>
  expect(withComponentPrefix(title, path.split('.'))).toBe(whole),
)

const rowAt = (path: string, value: Json | undefined, defaults: JsonObject = {}) =>
  buildSettingRow({ path: path.split('.'), value }, defaults)

test.each<[value: Json | undefined, usual: Json | undefined, words: string, isCode: boolean]>([
  [true, false, 'On', false],
  [false, true, 'Off', false],
  [3, 1, '3', true],
  [['a', 'b'], [], '- a\n- b', true],
  [undefined, false, 'Off (chart default)', false],
  [undefined, '5Gi', '5Gi (chart default)', false],
  [undefined, '', 'Not set', false],
  [undefined, { a: 1 }, 'Not set', false],
  [undefined, undefined, 'Not set', false],
])('%j with the default %j reads %j', (value, usual, words, isCode) =>
  expect(rowAt('a.b', value, withDottedValue({}, 'a.b', usual))).toMatchObject({ valueText: words, isCode }),
)

test.each([
  ['controlPlane.statefulSet.scheduling.nodeSelector', 'Node selector', 'scheduling'],
  ['controlPlane.coredns.deployment.nodeSelector.pool', 'CoreDNS: Node selector: pool', 'scheduling'],
])('%s is named by its field, with the path as a note', (path, title, step) =>
  expect(rowAt(path, 'x')).toMatchObject({ title, stepId: step, secondaryText: path, path: path.split('.') }),
)

test.each(['no.such.setting', 'controlPlane.coredns'])(
  '%s has no field, and is named by its path',
  (path) => {
    expect(rowAt(path, null)).toMatchObject({ title: path, stepId: 'settings' })
    expect(rowAt(path, null)).not.toHaveProperty('note')
  },
)

test.each([
  ['CronJob/backup', 'CronJob'],
  ['Odd\nkind/x', 'Odd'],
])('the manifest %j is named by its kind', (manifestKey, kind) => {
  const path = 'experimental.deploy.host.manifestsTemplate'.split('.')
  expect(buildSettingRow({ path, manifestKey, value: 'x' }, {})).toMatchObject({
    title: `Extra host manifests: ${kind}`,
    secondaryText: manifestKey,
  })
})
