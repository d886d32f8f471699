import { beforeAll, describe, expect, it } from 'vitest'
import type { JsonObject } from '../../text/json.ts'
import { computeEffectiveValues } from '../../text/values/coalesce.ts'
import { type Catalog, chartMinorsNewestFirst } from './catalog.ts'
import { loadCatalog } from './load-catalog.ts'
import { validateValues } from './validate.ts'
import { endsOf } from '../../../testing/test-depth.setup.ts'

let catalog: Catalog
beforeAll(async () => {
  catalog = (await loadCatalog('0.36')) as Catalog
})
const check = (overrides: JsonObject): ReturnType<typeof validateValues> =>
  validateValues(catalog, computeEffectiveValues(catalog.defaults, overrides))

it.each(endsOf(chartMinorsNewestFirst))(
  'accepts the defaults of %s and leaves its schema unchanged',
  async (minor) => {
    const facts = (await loadCatalog(minor)) as Catalog
    const before = JSON.stringify(facts.schema)
    expect(validateValues(facts, facts.defaults)).toEqual([])
    expect(JSON.stringify(facts.schema)).toBe(before)
  },
)

const target = (name: string): JsonObject => ({
  experimental: {
    proxy: { customResources: { 'a.b/v1': { enabled: true, targetVirtualCluster: { name } } } },
  },
})

describe('accepts', () => {
  it.each<[string, JsonObject]>([
    [
      'whole numbers written with a fraction',
      { controlPlane: { statefulSet: { highAvailability: { replicas: 3.0 } } } },
    ],
    [
      'text for a switch',
      { controlPlane: { statefulSet: { persistence: { volumeClaim: { enabled: 'auto' } } } } },
    ],
    ['true for it', { controlPlane: { statefulSet: { persistence: { volumeClaim: { enabled: true } } } } }],
    ['a deleted section', { sync: null, telemetry: null }],
    ['anything below global', { global: { any: { thing: [null] } } }],
    ['free keys', { plugins: { 'my.plugin': { image: 'x' } } }],
  ])('%s', (_, overrides) => {
    expect(check(overrides)).toEqual([])
  })
})

describe('rejects', () => {
  it.each<[JsonObject, string[], string]>([
    [{ controlplane: {} }, ['controlplane'], '"controlPlane"?'],
    [{ sync: { toHost: { pod: {} } } }, ['sync', 'toHost', 'pod'], '"pods"?'],
    [{ qwertyuiop: 1 }, ['qwertyuiop'], '"qwertyuiop"'],
    [
      { controlPlane: { statefulSet: { command: 'x' } } },
      ['controlPlane', 'statefulSet', 'command'],
      'a list',
    ],
    [
      { controlPlane: { statefulSet: { highAvailability: { replicas: 1.5 } } } },
      ['controlPlane', 'statefulSet', 'highAvailability', 'replicas'],
      'a whole number',
    ],
    [
      { controlPlane: { statefulSet: { labels: { 'a/b c#%~d': true } } } },
      ['controlPlane', 'statefulSet', 'labels', 'a/b c#%~d'],
      'a string',
    ],
    [
      { policies: { resourceQuota: { enabled: 1 } } },
      ['policies', 'resourceQuota', 'enabled'],
      'true, false or a string',
    ],
    [{ deploy: { metallb: [] } }, ['deploy', 'metallb'], 'a map'],
    [{ plugins: 'x' }, ['plugins'], 'a map'],
    [{ serviceCIDR: {} }, ['serviceCIDR'], 'a string'],
    [
      { sync: { toHost: { pods: { patches: [{ expression: 'x' }] } } } },
      ['sync', 'toHost', 'pods', 'patches', '0'],
      '"path"',
    ],
    [
      { integrations: { certManager: { enabled: { now: null } } } },
      ['integrations', 'certManager', 'enabled'],
      'true or false',
    ],
    [{ controlPlane: { coredns: { nothing: null } } }, ['controlPlane', 'coredns', 'nothing'], '"nothing"'],
    [{ global: { a: ['x\u007f'] } }, ['global', 'a', '0'], 'control character'],
  ])('%j', (overrides, path, part) => {
    expect(check(overrides)).toEqual([{ kind: 'schema', message: expect.stringContaining(part), path }])
  })

  it('reports every violation once', () => {
    const rejections = check({
      foo: 1,
      sync: { fromHost: { customResources: { x: {} } } },
      controlPlane: { proxy: { port: 'x' } },
    })
    expect(rejections.map(({ path }) => path?.join('.') ?? '').toSorted()).toEqual([
      'controlPlane.proxy.port',
      'foo',
      'sync.fromHost.customResources.x',
      'sync.fromHost.customResources.x',
    ])
  })

  it('names the format that a name must match', () => {
    expect(check(target('ok-1'))).toEqual([])
    expect(check(target('Not OK'))).toMatchObject([{ message: expect.stringContaining('must match') }])
  })

  it('limits the output for hostile files', () => {
    const many = Object.fromEntries(Array.from({ length: 200_000 }, (_, index) => [`k${index}`, 1]))
    const { length } = check({ sync: many })
    expect(length).toBeGreaterThan(0)
    expect(length).toBeLessThanOrEqual(100)
    const [rejection] = check({ ['x'.repeat(10_000)]: 1 })
    expect(rejection?.message.length).toBeLessThan(200)
  })

  it.each(['__proto__', 'constructor', 'toString'])('treats %s as an unknown key', (key) => {
    const overrides = JSON.parse(`{${JSON.stringify(key)}: {"a": 1}}`) as JsonObject
    expect(check(overrides)).toMatchObject([{ kind: 'schema', path: [key] }])
  })
})
