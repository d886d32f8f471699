import { expect, test } from 'vitest'
import { loadChartOfMinor } from '../../../chart/load-version.ts'
import { hasDefect } from '../../../chart/facts/defects.ts'
import { nestedValues } from '../../../cluster/changes/rendered-release.fixture.ts'
import type { JsonObject } from '../../../text/json.ts'
import { buildExampleConfig } from '../../engine/example-config.ts'
import { runRules } from '../../engine/findings.ts'
import { findKubernetesTypeProblems } from '../../language/rejected-values.ts'
import { buildRuleInput } from '../../rule-input.ts'

async function findFinding(rule: string, values: JsonObject, chart = '0.36') {
  const loadedChart = await loadChartOfMinor(chart)
  if (!loadedChart) throw new Error('no chart')
  const config = buildExampleConfig({}, { chart, overrides: nestedValues(values) })
  const input = buildRuleInput(config, loadedChart, { findKubernetesRejections: findKubernetesTypeProblems })
  return runRules(input).find((finding) => finding.rule === rule)
}

const pod = 'controlPlane.statefulSet'
const store = 'controlPlane.backingStore'
const quota = (operator: string, priorityClassName: string) => ({
  'policies.limitRange.enabled': false,
  'policies.resourceQuota': {
    enabled: true,
    quota: { 'count/pods': 0 },
    scopeSelector: { matchExpressions: [{ scopeName: 'PriorityClass', operator, values: ['tenant'] }] },
  },
  [`${pod}.scheduling`]: { priorityClassName },
})
const sqlite = (file: string) => ({
  [`${store}.database.external`]: { enabled: true, dataSource: `sqlite://${file}` },
  [`${pod}.persistence.dataVolume`]: [{ name: 'data', persistentVolumeClaim: { claimName: 'a' } }],
})
const ownVolumes = {
  [`${store}.etcd.deploy.enabled`]: true,
  [pod]: { highAvailability: { replicas: 3 }, persistence: { dataVolume: [{ name: 'data', emptyDir: {} }] } },
}
const noLimits = {
  'controlPlane.distro.k8s.apiServer.extraArgs': [
    '--max-requests-inflight=0',
    '--max-mutating-requests-inflight=0',
    '--enable-priority-and-fairness=false',
  ],
}
const unusedPort = {
  'controlPlane.service.kubeletNodePort': 30444,
  'networking.advanced.proxyKubelets.byHostname': false,
}
const oss = { [`${pod}.image.repository`]: 'loft-sh/vcluster-oss' }
const template = { 'experimental.deploy.vcluster.manifestsTemplate': '# {{ now }}' }
const endpoints = { [`${store}.etcd.external`]: { enabled: true, endpoint: 'a:2379,b:2379' } }

/** Without `stops`, the rule must report nothing. */
test.each<{ rule: string; values: JsonObject; chart?: string; stops?: string }>([
  { rule: 'quota-own-pods', values: quota('In', '') },
  { rule: 'quota-own-pods', values: quota('In', 'tenant'), stops: 'nothing' },
  { rule: 'quota-own-pods', values: quota('NotIn', ''), stops: 'nothing' },
  { rule: 'quota-too-small', values: quota('In', '') },
  { rule: 'db-sqlite-as-external', values: sqlite('/data/state.db') },
  { rule: 'db-sqlite-as-external', values: sqlite('/tmp/state.db'), stops: 'nothing' },
  { rule: 'datavolume-replicas', values: ownVolumes },
  { rule: 'inflight-sum', values: noLimits },
  { rule: 'nodeport-wrong-type', values: unusedPort },
  {
    rule: 'kubernetes-no-pod',
    values: { 'controlPlane.advanced.serviceAccount.enabled': false },
    stops: 'nothing',
  },
  { rule: 'image-oss-pro-feature', values: { ...oss, 'sleep.auto.afterInactivity': '1h' }, stops: 'nothing' },
  { rule: 'image-oss-pro-feature', values: { ...oss, 'controlPlane.coredns.embedded': true }, stops: 'api' },
  { rule: 'helm-functions-in-template', values: template, chart: '0.21', stops: 'nothing' },
  { rule: 'helm-functions-in-template', values: template, chart: '0.22', stops: 'api' },
  { rule: 'external-etcd-endpoint-list', values: endpoints, stops: 'api' },
])('$rule claims only a certain outage (case %#: $stops)', async ({ rule, values, chart, stops }) => {
  const finding = await findFinding(rule, values, chart)
  expect(finding && (finding.stops ?? 'nothing')).toBe(stops)
})

test.each([
  { rule: 'image-tag-v', image: { tag: 'v0.36.1' } },
  { rule: 'image-deprecated', image: { repository: 'loft-sh/vcluster' } },
  { rule: 'image-repository-registry', image: { repository: 'ghcr.io/loft-sh/vcluster-pro' } },
])('the fix of $rule needs confirmation only behind a private registry', async ({ rule, image }) => {
  const values = { [`${pod}.image`]: image }
  const mirrored = { ...values, 'controlPlane.advanced.defaultImageRegistry': 'mirror.example.com' }
  expect((await findFinding(rule, values))?.fix?.kind).toBe('safe')
  expect((await findFinding(rule, mirrored))?.fix?.kind).toBe('confirm')
})

test.each([
  { id: 'default-class-on-host', affected: '0.21.0 0.21.1' },
  { id: 'volume-class-mismatch', affected: '0.21.0 0.21.1 0.21.2 0.21.4 0.22.1' },
] as const)('the defect $id is in $affected, but not in the releases around them', ({ id, affected }) => {
  const versions = '0.20.6 0.21.0 0.21.1 0.21.2 0.21.4 0.21.5 0.22.1 0.22.2 0.23.0'.split(' ')
  expect(versions.filter((version) => hasDefect(version, id)).join(' ')).toBe(affected)
})
