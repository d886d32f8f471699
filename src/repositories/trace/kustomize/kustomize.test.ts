import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { Json, JsonObject } from '../../../core/text/json.ts'
import { buildFolder } from '../build-folder.ts'
import { openRepository } from '../repository.ts'
import { toPlainJson } from '../traced.ts'

interface RecordedBuild {
  readonly name: string
  readonly files: Readonly<Record<string, string>>
  readonly folder: string
  /** Null if Kustomize rejects the folder. */
  readonly objects: readonly JsonObject[] | null
}

/** What Kustomize 5.7 and 5.8 built from small repositories. */
const recorded = readFileSync(join(import.meta.dirname, 'recorded-builds.jsonl'), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as RecordedBuild)

/** Objects as text, in any order. Hashes have their own form. */
const asTexts = (objects: readonly JsonObject[]): readonly string[] =>
  objects
    .map((object) => {
      const data = trimmed(object['data'] ?? {})
      return JSON.stringify(sorted({ ...object, type: null, data }), null, 1)
    })
    .map((text) => text.replaceAll(/-[0-9a-z]{10}"/g, '-HASH"'))
    .toSorted()

/** Printed YAML may end with a line break. */
const trimmed = (data: Json): Json => JSON.parse(JSON.stringify(data).replaceAll('\\n"', '"')) as Json

const sorted = (value: Json): Json => {
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return (value as readonly Json[]).map(sorted)
  return Object.fromEntries(
    Object.entries(value)
      .toSorted(([a], [b]) => (a < b ? -1 : 1))
      .map(([key, inner]) => [key, sorted(inner)]),
  )
}

test.each(recorded)('$name', ({ files, folder, objects }) => {
  const repository = openRepository(new Map(Object.entries(files)))
  const built = buildFolder(repository, folder === '.' ? '' : folder)
  expect(asTexts(built.map((resource) => toPlainJson(resource)))).toEqual(asTexts(objects ?? []))
  expect(repository.gaps.length > 0).toBe(objects === null)
})

function build(files: Readonly<Record<string, string>>) {
  const object = '{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {}}'
  const repository = openRepository(new Map(Object.entries({ 'a.yaml': object, ...files })))
  const objects = buildFolder(repository, '').map((resource) => toPlainJson(resource))
  return { objects, reasons: repository.gaps.map(({ reason }) => reason).join() }
}

test.each([
  ['patch: []', '', 'kustomization.yaml:1: unknown field "patch"'],
  ['patches: [{file: a.yaml}]', '', 'unknown field "file"'],
  ['resources: [b]', 'resource: []', 'b/kustomization.yaml:1: unknown field'],
  ['resources: [b]', 'kind: Component', 'b is a Component'],
  ['components: [b]', 'resources: []', 'is not a Component'],
])('rejects %s with %s', (outer, inner, reason) => {
  expect(build({ 'kustomization.yaml': outer, 'b/kustomization.yaml': inner }).reasons).toContain(reason)
})

const patched = (operations: readonly JsonObject[]) =>
  build({
    'kustomization.yaml': '{resources: [a.yaml], patches: [{path: p.yaml, target: {name: a}}]}',
    'p.yaml': operations.map((operation) => `- ${JSON.stringify(operation)}`).join('\n'),
  }).objects[0]

test('a copy in a JSON patch does not change with its source', () => {
  const object = patched([
    { op: 'add', path: '/data/a', value: { b: [1] } },
    { op: 'add', path: '/data/a/b/-', value: 2 },
    { op: 'copy', from: '/data', path: '/data/c' },
    { op: 'remove', path: '/data/a/b/0' },
  ])
  expect(object?.['data']).toEqual({ a: { b: [2] }, c: { a: { b: [1, 2] } } })
})

test('applies thousands of operations to one map', () => {
  const operations = Array.from({ length: 10_000 }, (_, n) => ({ op: 'add', path: `/data/k${n}`, value: 1 }))
  expect(Object.keys(patched(operations)?.['data'] ?? {})).toHaveLength(10_000)
})
