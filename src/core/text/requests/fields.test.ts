import { expect, test } from 'vitest'
import type { JsonObject } from '../json.ts'
import {
  createCountSchema,
  withDefaultValue,
  booleanSchema,
  createObjectSchema,
  withDefaultNull,
  parseWithSchema,
  stringSchema,
  createEnumSchema,
} from './fields.ts'

const request = createObjectSchema({
  name: stringSchema,
  size: withDefaultValue(createCountSchema(5), 2),
  mode: withDefaultNull(createEnumSchema(['fast', 'safe'])),
  more: withDefaultValue(createObjectSchema({ isOn: withDefaultValue(booleanSchema, true) }), {}),
})
const defaults = { name: 'a', size: 2, mode: null, more: { isOn: true } }

test.each([
  ['{"name":"a"}', defaults],
  ['{"name":"a","size":null,"mode":null,"more":null}', defaults],
  [
    '{"name":"a","size":0,"mode":"safe","more":{"isOn":false}}',
    { name: 'a', size: 0, mode: 'safe', more: { isOn: false } },
  ],
  ['{"name":"a","unknown":1,"__proto__":{"size":5,"mode":"fast"}}', defaults],
])('%s is valid', (text, expected) => {
  expect(parseWithSchema(request, JSON.parse(text) as JsonObject)).toEqual({ ok: true, request: expected })
})

test.each([
  [{}, ['name'], 'name must be a string.'],
  [{ name: 'a', size: 6 }, ['size'], 'size must be a whole number from 0 to 5.'],
  [{ name: 'a', size: '1' }, ['size'], 'size must be a whole number from 0 to 5.'],
  [{ name: 'a', mode: 'toString' }, ['mode'], 'mode must be one of fast, safe.'],
  [{ name: 'a', more: [] }, ['more'], 'more must be an object with fields such as isOn.'],
  [{ name: 'a', more: { isOn: 1 } }, ['more', 'isOn'], 'more.isOn must be true or false.'],
])('%j is rejected', (given, path, message) => {
  expect(parseWithSchema(request, given)).toEqual({ ok: false, path, message })
})
