import { expect, test } from 'vitest'
import { madeUpRelease, splitFleetValues } from './split.ts'

const term = (name: string, more = {}) => ({
  labelSelector: { matchLabels: { app: 'etcd', release: name } },
  ...more,
})

test('a setting with the name belongs to each virtual cluster, and a list stays whole', () => {
  const values = {
    a: { hosts: ['x', madeUpRelease.name], size: 1, none: {} },
    b: { [madeUpRelease.name]: { on: true } },
    c: null,
  }
  const { sharedValues, getClusterOverrides } = splitFleetValues(values)
  expect(sharedValues).toEqual({ a: { size: 1, none: {} }, c: null })
  expect(getClusterOverrides('$&')).toEqual({ a: { hosts: ['x', '$&'] }, b: { '$&': { on: true } } })
})

test('a selector loses the name only if it cannot match another release', () => {
  const wide = (name: string) => ({
    listed: [term(name, { namespaces: ['a'] })],
    all: [term(name, { namespaceSelector: {} })],
  })
  const others = [term('other'), { labelSelector: {} }]
  const { sharedValues, getClusterOverrides } = splitFleetValues({
    own: [term(madeUpRelease.name)],
    others,
    ...wide(madeUpRelease.name),
  })
  const labelSelector = {
    matchLabels: { app: 'etcd' },
    matchExpressions: [{ key: 'release', operator: 'Exists' }],
  }
  expect(sharedValues).toEqual({ own: [{ labelSelector }], others })
  const tier = { key: 'tier', operator: 'Exists' }
  const narrow = {
    labelSelector: { ...term(madeUpRelease.name).labelSelector, matchExpressions: [tier] },
  }
  expect(splitFleetValues(narrow).sharedValues).toHaveProperty('labelSelector.matchExpressions.0', tier)
  expect(getClusterOverrides('blue')).toEqual(wide('blue'))
})

test('a section whose settings all have the name leaves no empty section in the shared values', () => {
  const { sharedValues } = splitFleetValues({ a: { b: { host: madeUpRelease.name } }, c: 1 })
  expect(sharedValues).toEqual({ c: 1 })
})
