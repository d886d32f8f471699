import { expect, test } from 'vitest'
import { loadChartOfMinor } from '../../../chart/load-version.ts'
import { summariseHostCluster } from '../../../cluster/host/host-cluster.ts'
import type { HostNode } from '../../../cluster/host/host-facts.ts'
import type { JsonObject } from '../../../text/json.ts'
import { splitDottedPath, setAtPath } from '../../../text/values/tree.ts'
import { findKubernetesTypeProblems } from '../../language/rejected-values.ts'
import { buildRuleInput } from '../../rule-input.ts'
import { buildExampleConfig } from '../../engine/example-config.ts'
import { runRules } from '../../engine/findings.ts'
import type { RuleExample } from '../../engine/rule.ts'
import { buildRestrictedSecurityContexts } from '../../../chart/facts/restricted-contexts.ts'
import { buildBackupJobManifest, defaultBackupJob } from '../../../chart/generators/backup-job.ts'
import { nestedValues } from '../../../cluster/changes/rendered-release.fixture.ts'

const version = await loadChartOfMinor('0.36')

function found(example: RuleExample, hasPlatform = false) {
  if (!version) throw new Error('no chart')
  const config = buildExampleConfig({ versions: { to: '0.36' } }, example)
  const cluster = { ...config.cluster, ...(config.host && summariseHostCluster(config.host)) }
  return runRules(
    buildRuleInput({ ...config, cluster }, version, {
      findKubernetesRejections: findKubernetesTypeProblems,
      hasVclusterPlatform: hasPlatform,
    }),
  )
}

const messagesOf = (example: RuleExample, hasPlatform = false): readonly string[] =>
  found(example, hasPlatform).map(({ severity, rule }) => `${severity} ${rule}`)

const at = (path: string, value: JsonObject[string]): RuleExample => ({
  overrides: setAtPath({}, splitDottedPath(path), value),
})
const inZones = (...zones: readonly (string | null)[]) => ({
  nodes: zones.map((zone, index): HostNode => ({
    name: `n${index}`,
    zone,
    ready: true,
    schedulable: true,
    runsControlPlane: true,
    isControlPlane: false,
    taints: [],
  })),
})
const three = (scheduling: JsonObject): RuleExample =>
  at('controlPlane', {
    backingStore: { etcd: { embedded: { enabled: true } } },
    statefulSet: { highAvailability: { replicas: 3 }, scheduling },
  })
const [node, zone] = ['kubernetes.io/hostname', 'topology.kubernetes.io/zone']
const labelSelector = { matchLabels: { app: 'vcluster' } }
const apart = (topologyKey: string) =>
  three({
    affinity: {
      podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey, labelSelector }] },
    },
  })
const spread = (topologyKey: string) =>
  three({
    topologySpreadConstraints: [
      { topologyKey, labelSelector, maxSkew: 1, minDomains: 3, whenUnsatisfiable: 'DoNotSchedule' },
    ],
  })
const nodeSelectorTerms = [{ matchExpressions: [{ key: 'cores', operator: 'Gt', values: ['many'] }] }]
const many = three({
  affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } },
})

test.each<readonly [string, RuleExample]>([
  ['warning antiaffinity-needs-nodes', { ...apart(node), host: inZones('a', 'b') }],
  ['warning antiaffinity-needs-nodes', { ...apart(node), cluster: { nodes: 2 } }],
  ['warning antiaffinity-needs-nodes', { ...apart(zone), host: inZones('a', 'b', 'b') }],
  ['error spread-zone-label-missing', { ...spread(zone), host: inZones(null, null, null) }],
  ['error spread-needs-zones', { ...spread(zone), host: { ...inZones(null, null, null), platform: 'aks' } }],
  ['warning spread-needs-zones', { ...spread(node), host: inZones('a', 'b') }],
  ['warning affinity-shape', many],
  ['error no-node-fits', { ...many, host: inZones('a') }],
  ['warning ingress-class', { ...at('controlPlane.ingress.enabled', true), host: { ingressClasses: [] } }],
  ['warning value-filled-later', at('controlPlane.ingress.host', '{{ .Release.Name }}.example.org')],
  ['info value-filled-later', at('controlPlane.ingress.host', '{{ .name }}.example.org')],
  [
    'warning kubernetes-rejects',
    at('privateNodes', { enabled: true, autoUpgrade: { podSecurityContext: { runAsUsr: 1 } } }),
  ],
])('%s (%#)', (expected, example) => expect(messagesOf(example)).toContain(expected))

test('pods that find their nodes cause no error', () => {
  const examples = [apart(node), apart(zone), spread(node), spread(zone)].map((example) => ({
    ...example,
    host: inZones('a', 'b', 'c'),
  }))
  const all = [...examples, { ...apart(zone), host: inZones('a', null, null) }].flatMap((item) =>
    messagesOf(item),
  )
  expect(all.filter((line) => line.startsWith('error'))).toEqual([])
})

const kindFor = (tag: string) =>
  found(at('controlPlane.statefulSet.image.tag', tag)).find(({ rule }) => rule === 'image-tag-v')?.fix?.kind

test('only a tag that exists is a safe fix', () => {
  expect(['v0.36.0', 'v0.36.99', 'v0.30.0', 'v1.33.4'].map(kindFor)).toEqual([
    'safe',
    'confirm',
    'confirm',
    'confirm',
  ])
})

test('replicas on the only node share it for certain', () =>
  expect(found({ ...three({}), host: inZones('a') }).map(({ message }) => message)).toContain(
    'All 3 control-plane pods share the only node.',
  ))

test('the store is named once, and not at all if a template chooses it', () => {
  expect(
    messagesOf({ cluster: { intent: 'production' } }).filter((line) => line.includes('sqlite')),
  ).toHaveLength(1)
  expect(messagesOf({}, true).filter((line) => line.includes(' stor'))).toEqual([])
})

const level = { 'policies.podSecurityStandard': 'privileged' }
const job = buildBackupJobManifest({ ...defaultBackupJob, store: 'sqlite' })
const jobPath = 'experimental.deploy.host.manifestsTemplate'

test.each<[JsonObject, RegExp]>([
  [{}, /^dns .*CoreDNS pods \(seccompProfile\)\. fix$/],
  [{ ...level, [jobPath]: job }, /^$/],
  [{ 'controlPlane.coredns.embedded': true }, /^$/],
  [{ 'controlPlane.coredns.overwriteManifests': 'kind: Deployment' }, /^$/],
  [{ ...level, 'controlPlane.coredns.security.podSecurityContext.fsGroup': 1 }, /^dns .*seccompProfile/],
  [{ ...level, [jobPath]: job.replace('drop: [ALL]', '') }, /^nothing .*backup job.*manifestsTemplate\.$/],
  [
    { ...level, 'controlPlane.statefulSet.sidecarContainers': [{ name: 'a', image: 'a' }] },
    /^api .*sidecarContainers\[0]\.securityContext\.$/,
  ],
])('"restricted" judges every pod beside a compliant control plane: %#', (settings, expected) => {
  const security = buildRestrictedSecurityContexts({ userId: 1 })
  const overrides = nestedValues({
    'controlPlane.statefulSet.security': security,
    'controlPlane.distro.k8s.securityContext': security.containerSecurityContext,
    ...settings,
  })
  const lines = found({
    overrides,
    host: { namespaces: [{ name: 'vcluster-my-vcluster', enforce: 'restricted' }] },
  })
    .filter(({ rule }) => rule === 'namespace-rejects-pods')
    .map(({ stops = 'nothing', message, fix }) => `${stops} ${message}${fix ? ' fix' : ''}`)
  expect(lines.join('\n')).toMatch(expected)
})
