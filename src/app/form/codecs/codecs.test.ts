import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Json } from '../../../core/index.ts'
import { createOptionCodec } from './codecs.ts'
import { createTextCodec } from './text-codec.ts'
import { createYamlCodec } from './yaml-codec.ts'

const value = (read: { success: boolean; data?: Json | undefined }): unknown =>
  read.success ? (read.data ?? 'unset') : 'refused'

test.each([
  ['string', undefined, '', 'unset'],
  ['string', undefined, ' a ', ' a '],
  ['string', 'quantity', ' 5Gi ', '5Gi'],
  ['string', 'quantity', '5Gx', 'refused'],
  ['any', 'quantity', '1', '1'],
  ['any', undefined, '1', 1],
  ['any', undefined, '50%', '50%'],
  ['integer', 'positive', '3', 3],
  ['integer', 'positive', '0', 'refused'],
  ['integer', undefined, '-1', -1],
  ['integer', undefined, '1.5', 'refused'],
  ['integer', undefined, 'three', 'refused'],
] as const)('text of type %s, format %s: %j means %j', (type, format, text, expected) => {
  expect(value(createTextCodec({ type }, format).contentParser.safeParse(text))).toBe(expected)
})

test('rejects text that violates the schema', () => {
  expect(
    createTextCodec({ type: 'string', pattern: '^a' }, undefined).contentParser.safeParse('b'),
  ).toMatchObject({
    success: false,
  })
  expect(
    createTextCodec({ type: 'string', minLength: 3 }, undefined).contentParser.safeParse('b'),
  ).toMatchObject({
    success: false,
  })
})

test.each([
  ['array', '- a', ['a']],
  ['array', 'a: 1', 'refused'],
  ['object', 'a: 1', { a: 1 }],
  ['object', '- a', 'refused'],
  ['object', '', 'unset'],
  ['object', '# nothing yet', 'unset'],
  ['any', 'true', true],
] as const)('YAML of type %s: %j means %j', (type, text, expected) => {
  expect(value(createYamlCodec({ type }).contentParser.safeParse(text))).toEqual(expected)
})

test('reports the line of a YAML error', () => {
  expect(
    createYamlCodec({ type: 'object' }).contentParser.safeParse('a: 1\nb: [').error?.issues,
  ).toMatchObject([{ params: { line: expect.any(Number) } }])
})

test('deletes a default with null in YAML', () => {
  expect(createYamlCodec({ type: 'object' }).contentParser.safeParse('null')).toEqual({
    success: true,
    data: null,
  })
})

const word = fc.constantFrom(
  'yes',
  '012',
  'a: b',
  '- c',
  'a#b',
  ' # c',
  'x.y/z',
  '',
  'two\nlines',
  '{{ .a }}',
  '1e3',
  '~',
)
const json = fc.letrec<{ value: Json }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    word,
    fc.boolean(),
    fc.integer(),
    fc.array(tie('value')),
    fc.dictionary(word, tie('value'), { noNullPrototype: true }),
  ),
})).value

test('reads back YAML that it wrote', async () => {
  await fc.assert(
    fc.property(fc.dictionary(word, json, { minKeys: 1, noNullPrototype: true }), (map) => {
      const codec = createYamlCodec({ type: 'object' })
      expect(codec.contentParser.safeParse(codec.toContent(map))).toEqual({ success: true, data: map })
    }),
    { numRuns: 50 },
  )
})

test('shows the default of a choice and supports booleans', () => {
  const codec = createOptionCodec({ type: 'string|boolean', default: 'auto' })
  expect(codec.toContent(undefined)).toBe('auto')
  expect(codec.toContent(false)).toBe('false')
  expect(codec.contentParser.safeParse('true')).toEqual({ success: true, data: true })
  expect(codec.contentParser.safeParse('auto')).toEqual({ success: true, data: 'auto' })
})

test.each([
  ['cpu', '2 cores', 'Enter cores or millicores, such as 2 or 500m. Did you mean 2?'],
  ['cpu', '250 m', 'Enter cores or millicores, such as 2 or 500m. Did you mean 250m?'],
  ['cpu', '2 GB', 'Enter cores or millicores, such as 2 or 500m.'],
  ['memory', '512mb', 'Enter a size, such as 512Mi. Did you mean 512Mi?'],
  ['size', 'large', 'Enter a size, such as 10Gi.'],
])('the hint for a quantity fits %s', (key, text, message) =>
  expect(
    createTextCodec({ type: 'string', path: ['a', key] }, 'quantity').contentParser.safeParse(text).error
      ?.issues,
  ).toMatchObject([{ message }]),
)
