import { expect, test } from 'vitest'
import { applyPatch, getAtPath, type Config, type Platform } from '../../core/index.ts'
import { clicked, faultsOf, firstVisit, viewOf } from './wander.fixture.ts'
import { sampleOf } from '../../testing/test-depth.setup.ts'

const platforms = ['eks', 'gke', 'aks', 'openshift', 'bare-metal', 'kind'] as const

const access = ['api-access: load-balancer', 'api-access: node-port', 'api-access: ingress']
const workloads = ['cloud-identity: on', 'metrics: on', 'ingresses: on', 'real-nodes: on']
const isolation = ['quota: on', 'network-isolation: on', 'pod-security: restricted']

const pairsOf = (some: readonly string[], others: readonly string[]) =>
  some.flatMap((text) => others.map((other) => [text, other] as const))

/** The wander test covers the other order. */
const pairs = [...pairsOf(access, workloads), ...pairsOf([...access, ...workloads], isolation)]

/** Only the user knows the allowed networks, and the namespace of the Ingress controller. */
const asked: Readonly<Record<string, string>> = {
  'lb-public': 'api-access: load-balancer',
  'isolation-blocks-ingress': 'ingresses: on',
}

const startOn = (platform: Platform): Config => clicked(firstVisit(), `platform: ${platform}`)

test.each(platforms)('pairs from Access, Workloads and Isolation cause no fault on %s', (platform) => {
  const start = startOn(platform)
  const known = faultsOf(start)
  const faults = sampleOf(pairs, platforms.length, platforms.indexOf(platform)).flatMap((pair) =>
    faultsOf(clicked(start, ...pair))
      .filter((rule) => !known.includes(rule) && !pair.includes(asked[rule] ?? ''))
      .map((rule) => `${pair.join(' and ')}: ${rule}`),
  )
  expect(faults).toEqual([])
})

const rulesOf = (config: Config) => viewOf(config).findings.map(({ rule }) => rule)

test.each(['eks', 'gke', 'aks'] as const)(
  'network isolation leaves a way to the DNS of a node on %s',
  (platform) => {
    const isolated = clicked(startOn(platform), 'network-isolation: on')
    const path = ['policies', 'networkPolicy', 'controlPlane']
    expect(rulesOf(isolated)).not.toContain('netpol-node-dns')
    expect(rulesOf(applyPatch(isolated, { edits: [{ op: 'unset', path }] }))).toContain('netpol-node-dns')
    expect(getAtPath(clicked(isolated, 'platform: bare-metal').overrides, path)).toBeUndefined()
  },
)

const checksOn = (platform: Platform) =>
  viewOf(clicked(startOn(platform), 'api-access: load-balancer', 'cloud-identity: on'))
    .manualHostChecks.map(({ id }) => id)
    .filter((id) => /load-balancer|metadata/.test(id))

test('conditions of the load balancer and of cloud identities are host checks', () => {
  expect((['eks', 'gke', 'bare-metal'] as const).map(checksOn)).toEqual([
    [],
    ['software/gke-metadata-server'],
    ['software/load-balancer'],
  ])
})
