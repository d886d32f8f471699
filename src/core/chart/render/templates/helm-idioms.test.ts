import { describe, expect, it } from 'vitest'
import { HelmError } from '../context.ts'
import { renderAccessModes, emulateLegacyPluginMergeBug, emulateSingleQuotedValue } from './helm-idioms.ts'

const mounts = (name: string) => ({ volumeMounts: [{ mountPath: '/plugins', name }] })

it.each([
  ['nothing', [], []],
  ['one as it is', [{ name: 'a', ...mounts('x') }], [{ name: 'a', ...mounts('x') }]],
  [
    'the last of each key',
    [
      { name: 'a', imagePullPolicy: 'Always', ...mounts('x') },
      { name: 'b', ...mounts('y') },
    ],
    [{ name: 'b', imagePullPolicy: 'Always', ...mounts('y') }],
  ],
  [
    'a number that a hyphen makes a text',
    [
      { name: 'a', ...mounts('x'), resources: { limits: { cpu: 1 } } },
      { name: 'b', ...mounts('y') },
    ],
    [{ name: 'b', ...mounts('y'), resources: { limits: { cpu: '1-' } } }],
  ],
] as const)('keeps %s', (_, containers, expected) =>
  expect(emulateLegacyPluginMergeBug(containers as never)).toEqual(expected),
)

it('rejects a hyphen after quotes', () => {
  const quoted = { name: 'a', ...mounts('x'), resources: { limits: { cpu: '1' } } }
  expect(() => emulateLegacyPluginMergeBug([quoted, { name: 'b', ...mounts('y') }])).toThrow(HelmError)
})

describe('emulateSingleQuotedValue', () => {
  it.each([
    ['registry.k8s.io/etcd:3.6.8-0', 'registry.k8s.io/etcd:3.6.8-0'],
    ['a # b: "c"', 'a # b: "c"'],
    ["it''s", "it's"],
    ['a\nb', 'a b'],
    ['ü', 'ü'],
  ])('%j reads as %j', (text, expected) => expect(emulateSingleQuotedValue(text)).toBe(expected))

  it('rejects a string that ends the quotes', () =>
    expect(() => emulateSingleQuotedValue("it's")).toThrow(HelmError))
})

it.each([
  [['ReadWriteOnce'], ['ReadWriteOnce']],
  [['ReadWriteOnce', 'ReadWriteMany'], ['ReadWriteOnce ReadWriteMany']],
  [['yes'], [true]],
  [['a, b'], ['a', 'b']],
  [[], []],
  [undefined, null],
])('the access modes %j read as %j', (modes, expected) => expect(renderAccessModes(modes)).toEqual(expected))
