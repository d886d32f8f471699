import { expect, test } from 'vitest'
import type { ChartSetting, Json } from '../../../core/index.ts'
import type { RowShape } from '../../../wizard/form/row-shape.ts'
import { findRowShape } from '../../../wizard/form/find-row-shape.ts'
import type { EditableRow } from './row-cells.ts'
import { createRowsCodec } from './rows-codec.ts'
import { canShowAsRows } from './rows-fit.ts'

function shape(key: string, type: ChartSetting['type'], of: ChartSetting['type'] = 'any'): RowShape {
  const found = findRowShape({ path: ['a', key], type, itemType: of })
  if (!found) throw new Error(`${key} has no rows`)
  return found
}
const shapes = {
  labels: shape('nodeSelector', 'object'),
  map: shape('byName', 'object', 'string'),
  list: shape('args', 'array', 'string'),
  tolerations: shape('tolerations', 'array'),
  ports: shape('service.spec.ports', 'array'),
  groups: shape('apiGroups', 'array', 'string'),
  env: shape('env', 'array'),
  mounts: shape('addVolumeMounts', 'array'),
}

function read(name: keyof typeof shapes, rows: readonly EditableRow[], fallback?: Json): Json | undefined {
  const reading = createRowsCodec(shapes[name], fallback).contentParser.safeParse(rows)
  return reading.success ? reading.data : reading.error.issues[0]?.message
}
const rowsOf = (
  name: keyof typeof shapes,
  value: Json | undefined,
  fallback?: Json,
): readonly EditableRow[] => createRowsCodec(shapes[name], fallback).toContent(value)
const edit = (
  rows: readonly EditableRow[],
  at: number,
  column: number,
  text: string,
): readonly EditableRow[] =>
  rows.map((row, index) => (index === at ? { ...row, cells: row.cells.with(column, text) } : row))

test.each<[keyof typeof shapes, string[][], Json | undefined]>([
  [
    'labels',
    [
      ['example.com/a.b', '1'],
      [' ', ''],
    ],
    { 'example.com/a.b': '1' },
  ],
  ['labels', [['pool = infra', '']], { pool: 'infra' }],
  ['labels', [['', '']], undefined],
  ['labels', [['', 'x']], 'The key is missing.'],
  [
    'labels',
    [
      ['a', ''],
      ['a=b', ''],
    ],
    'Row 2: The key a appears twice.',
  ],
  ['list', [['--v=3'], [''], [' b']], ['--v=3', ' b']],
  ['groups', [['""'], [''], ['apps']], ['', 'apps']],
  ['env', [['OPTS=a=b', '']], [{ name: 'OPTS', value: 'a=b' }]],
  ['tolerations', [['a=b:NoSchedule', '', '']], [{ key: 'a', value: 'b', effect: 'NoSchedule' }]],
  ['tolerations', [['a', 'b:NoExecute', '']], [{ key: 'a', value: 'b', effect: 'NoExecute' }]],
  ['tolerations', [['a:NoSchedule', '', '']], [{ key: 'a', operator: 'Exists', effect: 'NoSchedule' }]],
  ['tolerations', [['', '', 'NoSchedule']], 'The key is missing.'],
])('%s: %j means %j', (name, rows, expected) => {
  expect(
    read(
      name,
      rows.map((cells) => ({ cells })),
    ),
  ).toEqual(expected)
})

test('rejects an unknown effect and an invalid label', () => {
  expect(read('tolerations', [{ cells: ['a=b:Never', '', ''] }])).toBeTypeOf('string')
  expect(read('labels', [{ cells: ['pool: infra', ''] }])).toBeTypeOf('string')
})

test('keeps a key that is a built-in property of objects', () => {
  expect(Object.keys(read('map', [{ cells: ['__proto__', 'x'] }]) as object)).toEqual(['__proto__'])
})

test('keeps untouched cells as they are, with their types', () => {
  const map = rowsOf('map', { 'a=b': 1, c: true, d: 2 })
  expect(read('map', edit(edit(map, 1, 0, 'e'), 2, 1, '3'))).toEqual({ 'a=b': 1, e: true, d: '3' })
  const kept: Json[] = [{ operator: 'Exists' }, { key: 'a', operator: 'Equal' }]
  const rows = rowsOf('tolerations', [...kept, { key: 'b', operator: 'Exists' }])
  expect(read('tolerations', edit(rows, 2, 1, 'c'))).toEqual([...kept, { key: 'b', value: 'c' }])
})

test('writes only the differences to the default of a map', () => {
  const fallback = { a: '1', b: '2', c: '3' }
  const rows = rowsOf('map', undefined, fallback)
  expect(read('map', rows, fallback)).toBeUndefined()
  const value = read('map', edit(rows, 0, 1, 'x').slice(0, 2), fallback)
  expect(value).toEqual({ a: 'x', c: null })
  expect(rowsOf('map', value, fallback).map(({ cells }) => cells)).toEqual([
    ['a', 'x'],
    ['b', ''],
  ])
})

test('shows the default of a list, and can empty it', () => {
  expect(read('list', rowsOf('list', undefined, ['a']), ['a'])).toBeUndefined()
  expect(read('list', [], ['a'])).toEqual([])
})

test.each<[keyof typeof shapes, Json]>([
  ['env', [{ name: 'A', valueFrom: { fieldRef: {} } }]],
  ['tolerations', [{ key: 'a', tolerationSeconds: 5 }]],
  ['tolerations', [{ key: 'a', effect: 'Never' }]],
  ['map', { a: 'two\nlines' }],
  ['map', { a: null }],
  ['list', null],
])('%s cannot show %j', (name, value) => {
  expect(canShowAsRows(shapes[name], value, undefined)).toBe(false)
})

const fromSecret = { name: 'TOKEN', valueFrom: { secretKeyRef: { name: 'api', key: 'token' } } }
const typedEnv = (...rows: string[][]) =>
  read(
    'env',
    rows.map((cells) => ({ cells })),
  )

test('takes a variable from a Secret, and writes it before the one that refers to it', () => {
  const url = { name: 'URL', value: 'https://$(TOKEN)@api' }
  expect(typedEnv([url.name, url.value, ''], ['TOKEN', ' api/token', 'secret'])).toEqual([fromSecret, url])
  expect(canShowAsRows(shapes.env, [fromSecret], [])).toBe(true)
  expect(read('env', edit(rowsOf('env', [fromSecret]), 0, 0, 'KEY'))).toEqual([
    { ...fromSecret, name: 'KEY' },
  ])
})

test.each(['', 'api', 'api/', 'API/token', 'api/a b', 'a/b/c'])(
  'rejects "%s" as the key of a Secret',
  (text) => {
    const rows = rowsOf('env', [{ name: 'A', value: text }])
    expect(read('env', edit(rows, 0, 2, 'secret'))).toContain('SECRET/KEY')
  },
)

test('leaves an optional Secret to the YAML box', () => {
  const secretKeyRef = { ...fromSecret.valueFrom.secretKeyRef, optional: true }
  expect(canShowAsRows(shapes.env, [{ name: 'A', valueFrom: { secretKeyRef } }], [])).toBe(false)
})

test.each([
  ['A=$(B) B=$(C) C=1', 'C B A'],
  ['A=$$(B) B=1', 'A B'],
  ['A=$(B) B=$(A)', 'A B'],
  ['A=1 B=$(A) A=$(A)2', 'A B A'],
])('writes %s in the order %s', (text, order) => {
  const written = typedEnv(...text.split(' ').map((row) => [row, '', '']))
  expect(written).toMatchObject(order.split(' ').map((name) => ({ name })))
})

test('a mount has a row, unless it has more than a row can show', () => {
  const mount = { name: 'tls', mountPath: '/tls' }
  const rows = rowsOf('mounts', [
    { ...mount, readOnly: false },
    { ...mount, subPath: 'ca', readOnly: true },
  ])
  expect(read('mounts', edit(rows, 1, 1, ' /ca '))).toEqual([
    { ...mount, readOnly: false },
    { name: 'tls', mountPath: '/ca', subPath: 'ca', readOnly: true },
  ])
  expect(read('mounts', edit(edit(rows, 0, 3, 'true'), 1, 3, ''))).toEqual([
    { ...mount, readOnly: true },
    { ...mount, subPath: 'ca' },
  ])
  expect(read('mounts', [{ cells: ['tls', '', '', ''] }])).toBe('The mount path is missing.')
  for (const more of [{ mountPropagation: 'None' }, { subPathExpr: '$(POD)' }, { readOnly: 'true' }])
    expect(canShowAsRows(shapes.mounts, [{ ...mount, ...more }], [])).toBe(false)
})

test.each([
  ['tolerations', { operator: 'Equal', value: 'b', key: 'a' }, 'c', { value: 'c' }],
  ['tolerations', { key: 'a', operator: 'Equal', value: 'b' }, '', { operator: 'Exists', value: undefined }],
  ['ports', { name: 'a', protocol: 'UDP', port: 1 }, '2', { port: 2 }],
  ['mounts', { readOnly: false, name: 'a', mountPath: '/a' }, '/b', { mountPath: '/b' }],
] as const)('an edited row of %s keeps the other keys of %j, in their order', (name, item, text, change) => {
  const written = read(name, edit(rowsOf(name, [item]), 0, 1, text))
  expect(JSON.stringify(written)).toBe(JSON.stringify([{ ...item, ...change }]))
})
