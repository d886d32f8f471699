import { describe, expect, it, test } from 'vitest'
import { createObjectSchema, parseWithSchema } from '../core/text/requests/fields.ts'
import { toRenderAnswer, renderLines, renderRequestFields } from './render-batch.ts'

describe('toRenderAnswer', () => {
  test.each([
    ['values', 'yaml'],
    ['schema', 'schema'],
    ['fail', 'template'],
    ['render', 'template'],
    ['manifest', 'template'],
  ] as const)('%s becomes an error of kind %s', (kind, expected) => {
    expect(toRenderAnswer({ ok: false, kind, message: 'why', line: 1 })).toEqual({
      error: { kind: expected, message: 'why' },
    })
    expect(toRenderAnswer({ ok: false, kind, message: 'why', path: ['a.b'] })).toEqual({
      error: { kind: expected, message: 'why', path: ['a.b'] },
    })
  })

  it('returns the rendered objects', () => {
    const docs = [{ source: 'templates/role.yaml', object: { kind: 'Role' } }]
    expect(toRenderAnswer({ ok: true, manifests: docs, config: 'a: 1', configHash: null })).toEqual({
      docs,
      config: 'a: 1',
      configHash: null,
    })
  })
})

const complete = {
  chart: '0.30',
  chartVersion: '0.30.0-x',
  release: { name: 'r', namespace: 'n', isUpgrade: true },
  kubeVersion: '1.33',
  values: 'sync: {}\n',
}

const defaults = {
  chart: '0.36',
  chartVersion: null,
  release: { name: 'release-name', namespace: 'default', isUpgrade: false },
  kubeVersion: '1.35',
  values: '',
}

describe('renderRequestFields', () => {
  test.each([
    ['all fields', complete, complete],
    ['only the chart', { chart: '0.36' }, defaults],
    [
      'part of a release',
      { chart: '0.36', release: { name: 'r' } },
      { ...defaults, release: { ...defaults.release, name: 'r' } },
    ],
    [
      'nulls',
      { chart: '0.36', release: null, kubeVersion: null, values: null, chartVersion: null },
      defaults,
    ],
  ])('read %s', (_, line, request) => {
    expect(parseWithSchema(createObjectSchema(renderRequestFields), line)).toEqual({ ok: true, request })
  })
})

describe('renderLines', () => {
  test.each([
    ['', null, 'yaml', undefined],
    ['{"id":"a",', null, 'yaml', undefined],
    ['[]', null, 'schema', undefined],
    ['null', null, 'schema', undefined],
    ['{"id":"a"}', 'a', 'schema', ['chart']],
    ['{"id":"a","chart":0.36}', 'a', 'schema', ['chart']],
    ['{"id":"a","chart":"9.99"}', 'a', 'schema', ['chart']],
    ['{"id":"a","chart":"0.36","chartVersion":1}', 'a', 'schema', ['chartVersion']],
    ['{"id":"a","chart":"0.36","values":{}}', 'a', 'schema', ['values']],
    ['{"id":"a","chart":"0.36","kubeVersion":1.3}', 'a', 'schema', ['kubeVersion']],
    ['{"id":"a","chart":"0.36","release":"r"}', 'a', 'schema', ['release']],
    ['{"id":"a","chart":"0.36","release":{"name":1}}', 'a', 'schema', ['release', 'name']],
    ['{"id":"a","chart":"0.36","release":{"namespace":[]}}', 'a', 'schema', ['release', 'namespace']],
    ['{"id":"a","chart":"0.36","release":{"isUpgrade":"yes"}}', 'a', 'schema', ['release', 'isUpgrade']],
  ])('rejects %s', async (line, id, kind, path) => {
    const error = { kind, message: expect.stringMatching(/\w/) as string, ...(path && { path }) }
    expect(JSON.parse(await renderLines([line]))).toEqual({ id, error })
  })
})
