import { expect, test } from 'vitest'
import { applyPatch, defaultConfig, type JsonObject, type StatedClusterFacts } from '../../core/index.ts'
import { getDottedValue } from '../form/conditions.ts'
import { buildOverridesWithSecretReferences } from './secret-references.ts'

const rewritten = (overrides: JsonObject, cluster: Partial<StatedClusterFacts> = {}) =>
  buildOverridesWithSecretReferences(
    applyPatch(defaultConfig, { overrides, cluster: { tool: 'argo-cd', ...cluster } }),
  )
const inPods = (statefulSet: JsonObject) => ({ controlPlane: { statefulSet } })
const referring = (statefulSet: JsonObject) =>
  getDottedValue(rewritten(inPods(statefulSet)) ?? {}, 'controlPlane.statefulSet')

const proxy = (name: string, login: string) => ({ name, value: `http://${login}@proxy.example:3128` })
const reference = (name: string, key = name, secret = 'control-plane-env') => ({
  name,
  valueFrom: { secretKeyRef: { name: secret, key } },
})

test('each sidecar gets its own key, also for a proxy', () => {
  const sidecars = (env: (name: string) => JsonObject) =>
    ['a', 'b'].map((name) => ({ name, env: [env(name)] }))
  expect(
    referring({ sidecarContainers: sidecars((name) => proxy('HTTPS_PROXY', `${name}:Zq7hunter2x`)) }),
  ).toEqual({
    sidecarContainers: sidecars((name) => reference('HTTPS_PROXY', `${name}.HTTPS_PROXY`)),
  })
})

const password = { name: 'DB_PASSWORD', value: 'Zq7hunter2x' }
const level = { name: 'LEVEL', value: 'on' }

const withEtcd = (own: JsonObject, etcd: JsonObject) => ({
  controlPlane: {
    statefulSet: { env: [level, own, level] },
    backingStore: { etcd: { deploy: { statefulSet: { env: [etcd] } } } },
  },
})

test('the control plane and etcd get a Secret each, and other variables stay', () =>
  expect(rewritten(withEtcd(password, password))).toEqual(
    withEtcd(reference('DB_PASSWORD'), reference('DB_PASSWORD', 'DB_PASSWORD', 'etcd-env')),
  ))

const fleet = { kind: 'pull-requests', names: [], repository: '' } as const

test.each<[string, JsonObject, Partial<StatedClusterFacts>?]>([
  ['for Helm', inPods({ env: [password] }), { tool: 'helm' }],
  ['for pull requests', inPods({ env: [password] }), { fleet }],
  ['without a password', inPods({ env: [level] })],
  ['for a password that refers to a variable', inPods({ env: [proxy('URL', '$(USER):Zq7hunter2x')] })],
  ['for a password outside a variable', inPods({ labels: { token: 'Zq7hunter2x' }, probes: [[password]] })],
  ['for a variable of a plugin', { plugins: { ours: { env: [password] } } }],
])('offers no references %s', (_, overrides, cluster) => expect(rewritten(overrides, cluster)).toBeNull())

test('proxies with the same login keep their addresses, and share a Secret', () => {
  const env = (login: string) => [
    proxy('http_proxy', login),
    { name: 'HTTPS_PROXY', value: `https://${login}@other.example` },
  ]
  const others = ['MY_HTTP_PROXY', 'HTTP_PROXY_URL']
  expect(
    referring({ env: [...env('a:Zq7hunter2x'), ...others.map((name) => proxy(name, 'b:Yk8tiger3z'))] }),
  ).toEqual({
    env: expect.arrayContaining([
      ...env('$(PROXY_USERNAME):$(PROXY_PASSWORD)'),
      ...others.map((name) => reference(name)),
      reference('PROXY_USERNAME', 'username', 'proxy-login'),
      reference('PROXY_PASSWORD', 'password', 'proxy-login'),
    ]),
  })
})

test.each([
  ['http://a:Zq7hunter2x@proxy.example', 'http://b:Yk8tiger3z@proxy.example'],
  ['a:Zq7hunter2x@proxy.example:3128', 'b:Yk8tiger3z@proxy.example:3128'],
])('proxies with different logins do not share one: %s', (http, https) =>
  expect(
    referring({
      env: [
        { name: 'HTTP_PROXY', value: http },
        { name: 'HTTPS_PROXY', value: https },
      ],
    }),
  ).toEqual({ env: [reference('HTTP_PROXY'), reference('HTTPS_PROXY')] }),
)

test('a proxy without a login does not get that of another', () => {
  const open = { name: 'HTTP_PROXY', value: 'http://cache.example' }
  expect(referring({ env: [open, proxy('HTTPS_PROXY', 'a:Zq7hunter2x')] })).toEqual({
    env: [open, reference('HTTPS_PROXY')],
  })
})
