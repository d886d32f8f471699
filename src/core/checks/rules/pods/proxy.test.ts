import { expect, test } from 'vitest'
import { loadChartOfMinor } from '../../../chart/load-version.ts'
import { defaultConfig } from '../../../config.ts'
import { derive } from '../../../derive.ts'
import type { JsonArray, JsonObject } from '../../../text/json.ts'

const chart = await loadChartOfMinor('0.36')
const release = { ...defaultConfig.release, name: 'shop', namespace: 'team' }

function severityOf(controlPlane: JsonObject): string | undefined {
  if (!chart) throw new Error('No chart')
  const { findings } = derive(
    { ...defaultConfig, chart: '0.36', release, overrides: { controlPlane } },
    chart,
  )
  return findings.find(({ rule }) => rule === 'no-proxy-incomplete')?.severity
}

const proxy = { name: 'HTTPS_PROXY', value: 'http://proxy.example.com:3128' }
const secret = { secretKeyRef: { name: 'proxy', key: 'value' } }
const deploy = { deploy: { enabled: true } }
const external = (endpoint: string): JsonObject => ({ external: { enabled: true, endpoint } })
const embedded = { embedded: { enabled: true } }

test.each<[JsonObject, string, string | undefined]>([
  [deploy, '*', undefined],
  [deploy, '10.96.0.1, SHOP-etcd:2379', undefined],
  [deploy, '10.0.0.0/8,shop-etcd:2380', 'error'],
  [deploy, '10.0.0.0/8,.shop-etcd,*-etcd,etcd,shop-etcd.team.svc', 'error'],
  [deploy, '10.0.0.0/8 shop-etcd', 'error'],
  [deploy, 'shop-etcd,127.0.0.1,169.254.169.254,10.*,kubernetes.default.svc', 'warning'],
  [{ deploy: { enabled: true, service: { enabled: false } } }, '10.0.0.0/8,shop-etcd', 'error'],
  [external('etcd.corp.example:2379'), '10.0.0.0/8,*.corp.example', undefined],
  [external('etcd.corp.example:2379'), '10.0.0.0/8,corp.example', undefined],
  [external('etcd.corp.example:2379'), '10.0.0.0/8,.etcd.corp.example,rp.example', 'warning'],
  [external('10.1.2.3:2379'), '10.0.0.0/8', undefined],
  [external('172.32.0.1:2379'), '172.16.0.0/12', 'warning'],
  [external('[fd00::1]:2379'), 'fd00::/8', undefined],
  [embedded, '10.0.0.0/8,.svc', 'warning'],
  [embedded, '10.0.0.0/8,.team', undefined],
])('%j with NO_PROXY=%s gives %s', (etcd, value, severity) => {
  const statefulSet = { env: [proxy, { name: 'NO_PROXY', value }], highAvailability: { replicas: 3 } }
  expect(severityOf({ backingStore: { etcd }, statefulSet })).toBe(severity)
})

const complete = 'shop-etcd,10.0.0.0/8'
const own = { name: 'OWN', value: complete }
const reference = { name: 'NO_PROXY', value: '.svc,$(OWN)' }

test.each<[string, JsonArray, string | undefined]>([
  ['lowercase', [{ ...proxy, name: 'https_proxy' }], 'error'],
  ['an empty proxy', [{ ...proxy, value: '' }], undefined],
  ['a proxy from a Secret', [{ name: 'HTTPS_PROXY', valueFrom: secret }], 'error'],
  ['a proxy in the pod', [{ ...proxy, value: 'http://localhost:3128' }], 'warning'],
  ['no_proxy', [proxy, { name: 'no_proxy', value: complete }], undefined],
  [
    'both spellings',
    [proxy, { name: 'NO_PROXY', value: '.svc' }, { name: 'no_proxy', value: complete }],
    'error',
  ],
  ['NO_PROXY from a Secret', [proxy, { name: 'NO_PROXY', valueFrom: secret }], undefined],
  ['an earlier variable', [proxy, own, reference], undefined],
  ['a later variable', [proxy, reference, own], 'error'],
  ['an unknown variable', [proxy, { name: 'OWN', valueFrom: secret }, reference], undefined],
])('reads %s as the container does', (_, env, severity) => {
  const backingStore = { etcd: deploy }
  expect(severityOf({ backingStore, statefulSet: { env } })).toBe(severity)
  expect(severityOf({ backingStore, distro: { k8s: { enabled: true, env } } })).toBe(severity)
})
