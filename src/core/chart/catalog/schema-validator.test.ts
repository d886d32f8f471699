import { expect, test } from 'vitest'
import type { JsonObject } from '../../text/json.ts'
import { SchemaValidator } from './schema-validator.ts'

const ports = { $defs: { port: { type: 'integer' } } }
const address = 'https://example.com/schema'

/** Each accepts `{ port: 1 }` and rejects `{ port: 'one' }`. */
const references: Readonly<Record<string, JsonObject>> = {
  'to a definition': { ...ports, properties: { port: { $ref: '#/$defs/port' } } },
  'to a definition of draft 4': {
    $schema: 'http://json-schema.org/draft-04/schema#',
    definitions: { port: { type: 'integer' } },
    properties: { port: { $ref: '#/definitions/port' } },
  },
  'by the address of the schema': {
    $id: address,
    ...ports,
    properties: { port: { $ref: `${address}#/$defs/port` } },
  },
  'below another address': {
    $defs: { port: { type: 'boolean' } },
    properties: { port: { $id: address, ...ports, allOf: [{ $ref: '#/$defs/port' }] } },
  },
  'to a property': {
    properties: { port: { $ref: '#/properties/other' }, other: { type: 'integer' } },
  },
  'with escaped characters': {
    $defs: { 'a/port': { type: 'integer' } },
    properties: { port: { $ref: '#/$defs/a~1port' } },
  },
}

test.each(Object.entries(references))('follows references %s', (_name, schema) => {
  const validator = new SchemaValidator(schema)
  expect([validator.accepts({ port: 1 }), validator.accepts({ port: 'one' })]).toEqual([true, false])
  expect(validator.validate({ port: 1 })).toEqual([])
  expect(validator.validate({ port: 'one' }).map(({ keyword }) => keyword)).toContain('type')
})

test('reads draft 6 and a mix of drafts, and checks a setting that is called $schema', () => {
  const validator = new SchemaValidator({
    $schema: 'http://json-schema.org/draft-06/schema#',
    properties: { $schema: { $schema: 'http://json-schema.org/draft-04/schema#', type: 'integer' } },
  })
  expect([validator.accepts({ $schema: 1 }), validator.accepts({ $schema: 'one' })]).toEqual([true, false])
})
