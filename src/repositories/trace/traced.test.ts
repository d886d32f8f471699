import { expect, test } from 'vitest'
import { linesByPath } from './argo/repository.fixture.ts'
import { buildFolder } from './build-folder.ts'
import { toVersionOrRangeFields } from './traced-cluster.ts'
import { openRepository } from './repository.ts'
import { parseTracedFile, parseEmbeddedValues } from './read-traced.ts'
import {
  getTracedValue,
  walkTracedLeaves,
  mergeTraced,
  toPlainJson,
  setTraced,
  getTracedString,
  traceJson,
  type TracedMap,
} from './traced.ts'

function readMap(text: string, file = 'a.yaml'): TracedMap {
  const read = parseTracedFile(text, file)
  const [document] = read.ok ? read.documents : []
  if (document?.kind !== 'map') throw new Error('not a map')
  return document
}

test('each value knows its line, also behind aliases, merges and document separators', () => {
  const text = [
    '# fleet',
    '---',
    'defaults: &defaults',
    '  memory: 1Gi',
    '  cpu: 1',
    'control:',
    '  <<: *defaults',
    '  cpu: 2',
    'names: [a,',
    '  b]',
    'labels: {}',
    'example.com/owner: *defaults',
    'empty:',
  ].join('\r\n')
  expect(linesByPath(readMap(text), 'values')).toEqual({
    'values.defaults.memory': 'a.yaml:4',
    'values.defaults.cpu': 'a.yaml:5',
    'values.control.memory': 'a.yaml:4',
    'values.control.cpu': 'a.yaml:8',
    'values.names[0]': 'a.yaml:9',
    'values.names[1]': 'a.yaml:10',
    'values.labels': 'a.yaml:11',
    'values.example\\.com/owner.memory': 'a.yaml:4',
    'values.example\\.com/owner.cpu': 'a.yaml:5',
    'values.empty': 'a.yaml:13',
  })
})

test('values in a string keep the lines of their file', () => {
  const object = readMap('data:\n  values.yaml: |\n    # size\n    replicas: 3\n  quoted: "replicas: 2"\n')
  const lines = ['values.yaml', 'quoted'].map((key) => {
    const scalar = getTracedValue(object, ['data', key])
    const read = scalar?.kind === 'scalar' ? parseEmbeddedValues(scalar) : null
    return read?.ok ? linesByPath(read.values) : null
  })
  expect(lines).toEqual([{ replicas: 'a.yaml:4' }, { replicas: 'a.yaml:5' }])
})

test('a merge replaces lists and keeps nulls, like Helm', () => {
  const merged = mergeTraced(readMap('a: {b: 1, c: [1, 2]}\nd: 1'), readMap('a: {c: [3]}\nd: null', 'b.yaml'))
  expect(toPlainJson(merged)).toEqual({ a: { b: 1, c: [3] }, d: null })
  expect(linesByPath(merged)).toEqual({ 'a.b': 'a.yaml:1', 'a.c[0]': 'b.yaml:1', d: 'b.yaml:2' })
})

test('a value is set and removed by its path', () => {
  const at = { file: 'set.yaml', line: 7 }
  const changed = setTraced(readMap('a: {b: 1}'), ['a', 'list', 1, 'name'], traceJson('x', at))
  expect(toPlainJson(changed)).toEqual({ a: { b: 1, list: [null, { name: 'x' }] } })
  expect(getTracedString(changed, ['a', 'list', '1', 'name'])?.location).toEqual(at)
  expect(toPlainJson(setTraced(changed, ['a', 'list', 0], undefined))).toEqual({
    a: { b: 1, list: [{ name: 'x' }] },
  })
  expect(toPlainJson(setTraced(changed, ['a', 'list'], undefined))).toEqual({ a: { b: 1 } })
})

test('an unreadable file is reported with its line, and the others are read', () => {
  const repository = openRepository(
    new Map([
      ['./apps/a.yaml', 'kind: A\n---\nkind: [\n'],
      ['apps/b.yaml', 'kind: List\nitems:\n  - kind: B\n'],
      ['apps/below/c.yaml', 'kind: C'],
    ]),
  )
  const kinds = buildFolder(repository, 'apps').map((object) => object.entries.get('kind'))
  expect(kinds).toMatchObject([{ value: 'B', location: { file: 'apps/b.yaml', line: 3 } }, { value: 'C' }])
  expect(repository.gaps).toMatchObject([{ file: 'apps/a.yaml', line: 3 }])
})

test('a version is exact only with all three numbers', () => {
  const fields = ['0.34.2', 'v0.34.2-rc.1', '0.34', '0.34.x', '>=0.34.0'].map((version) => {
    const text = getTracedString(readMap(`v: "${version}"`), ['v'])
    return toVersionOrRangeFields(text).version !== null
  })
  expect(fields).toEqual([true, true, false, false, false])
  expect([...walkTracedLeaves(readMap('a: 1'))].map(([path]) => path)).toEqual(['a'])
})
