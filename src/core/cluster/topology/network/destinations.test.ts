import { describe, expect, test } from 'vitest'
import type { JsonObject } from '../../../text/json.ts'
import { listEgressDestinations, listRequiredNoProxyEntries } from './destinations.ts'

const release = { name: 'shop', namespace: 'team' }
const toS3 = (url: string, more = {}) => ({
  snapshots: { auto: { storage: { type: 's3', s3: { url, ...more } } } },
})
const atServer = (server: string) =>
  toS3(`s3://backups?url=${btoa(server)}`, { credential: { secretName: 's3' } })
const withEnv = (variables: Record<string, string>) => ({
  controlPlane: { statefulSet: { env: Object.entries(variables).map(([name, value]) => ({ name, value })) } },
})
const withStore = (backingStore: JsonObject) => ({ controlPlane: { backingStore } })
const proxy = { HTTPS_PROXY: 'http://proxy.example:3128' }

describe('what the network policy must open', () => {
  test.each([
    ['nothing for the defaults', {}, []],
    ['the agent for S3 without keys', toS3('s3://backups'), ['identity 80']],
    ['no agent with a Secret', toS3('s3://backups', { credential: { secretName: 's3' } }), []],
    ['an own S3 server', atServer('https://s3.corp.example:9000'), ['bucket 9000']],
    [
      'only the proxy in front of it',
      { ...atServer('https://s3.corp.example:9000'), ...withEnv(proxy) },
      ['proxy 3128'],
    ],
    [
      'both if it is exempt',
      { ...atServer('https://s3.corp.example:9000'), ...withEnv({ ...proxy, NO_PROXY: '.corp.example' }) },
      ['proxy 3128', 'bucket 9000'],
    ],
    [
      'each endpoint of etcd',
      withStore({
        etcd: { external: { enabled: true, endpoint: 'https://a.example:2379/,b.example:12379' } },
      }),
      ['external-etcd 2379', 'external-etcd 12379'],
    ],
    [
      'the port of a database, not a number in its password',
      withStore({ database: { external: { enabled: true, dataSource: 'postgres://vc:1/2@db.example/x' } } }),
      ['database 5432'],
    ],
  ])('%s', (_, values, expected) => {
    const closed = listEgressDestinations(values, { release, platform: 'eks' }).filter(
      ({ requiredEgressRule }) => requiredEgressRule,
    )
    expect(closed.map(({ kind, port }) => `${kind} ${port}`)).toEqual(expected)
  })
})

test('NO_PROXY has a server that only the host cluster resolves', () => {
  expect(listRequiredNoProxyEntries(atServer('http://minio:9000'), release)).toContain('minio')
  expect(listRequiredNoProxyEntries(atServer('https://s3.corp.example'), release)).toEqual(
    listRequiredNoProxyEntries({}, release),
  )
})
