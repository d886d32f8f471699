import { expect, test } from 'vitest'
import { writeHelmRelease } from '../plan/installers.fixture.ts'
import { tryRun } from '../try-run.fixture.ts'

const etcd = (endpoint: string) => ({ etcd: { external: { enabled: true, endpoint } } })
const database = (address: string) => ({
  database: { external: { enabled: true, dataSource: `postgres://${address}` } },
})
const writeRelease = (name: string, backingStore: object): string =>
  writeHelmRelease(`values: ${JSON.stringify({ controlPlane: { backingStore } })}`).replaceAll('shop', name)

test.each<{ red: object; blue?: object; host?: string; isShared: boolean }>([
  { red: etcd('a.example.com:2379'), blue: etcd('https://A.example.com:2379'), host: 'us', isShared: true },
  { red: database('a:${PW}@db.example.com/a'), blue: database('b@db.example.com:5432/a'), isShared: true },
  { red: database('db.example.com/a'), blue: database('db.example.com/b'), isShared: false },
  { red: database('db.example.com/${NAME}'), isShared: false },
  { red: etcd('etcd:2379'), isShared: false },
  { red: etcd('etcd-0.etcd:2379'), isShared: false },
  { red: etcd('127.0.0.1:2379'), isShared: false },
  { red: etcd('etcd:2379'), blue: etcd('etcd.red.svc.cluster.local:2379'), isShared: true },
  { red: etcd('etcd.data.svc:2379'), host: 'us', isShared: false },
])(
  'two virtual clusters get a warning only if they share a store: %j',
  async ({ red, blue = red, host = 'eu', isShared }) => {
    const files = {
      'repo/eu/red.yaml': writeRelease('red', red),
      [`repo/${host}/blue.yaml`]: writeRelease('blue', blue),
    }
    const { out } = await tryRun(['lint', 'repo'], files)
    expect(out.includes('warning store-shared')).toBe(isShared)
  },
)
