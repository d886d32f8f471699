import { loadAll } from 'js-yaml'
import { assert, expect, test } from 'vitest'
import { convertToPowershell, joinScriptParts } from '../../core/exchange/installers/index.ts'
import { applyPatch, defaultConfig, type JsonObject } from '../../core/index.ts'
import { delivered } from './deliver.fixture.ts'
import { read } from '../../core/text/values/tree.ts'

const password = 'Zq7hunter2x'
const scratch = { name: 'scratch', ephemeral: { volumeClaimTemplate: { spec: {} } } }
const cronJob = {
  apiVersion: 'batch/v1',
  kind: 'CronJob',
  metadata: { name: 'report' },
  spec: { jobTemplate: { spec: { template: { spec: { volumes: [scratch] } } } } },
}
const config = {
  ...defaultConfig,
  release: { name: 'shop', namespace: 'n'.repeat(63), isUpgrade: false },
  overrides: {
    controlPlane: {
      backingStore: { etcd: { deploy: { enabled: true } } },
      statefulSet: {
        env: [{ name: 'DB_PASSWORD', value: password }],
        pods: { labels: { team: 'red', tier: 'api' } },
        scheduling: {
          topologySpreadConstraints: [
            {
              maxSkew: 1,
              topologyKey: 'zone',
              whenUnsatisfiable: 'DoNotSchedule',
              labelSelector: { matchLabels: { tier: 'api' } },
            },
          ],
        },
      },
    },
    experimental: { deploy: { host: { manifests: JSON.stringify(cronJob) } } },
    policies: { resourceQuota: { enabled: true } },
  },
}
const trial = delivered(config, 'flux').buildTrial?.()
assert(trial)
const command = joinScriptParts(trial.dryRun)
const objects = loadAll(command.trim().split('\n').slice(1, -1).join('\n')) as JsonObject[]
const [controlPlane, etcd, claim, coredns] = objects
const claimName = 'shop-trial-etcd-3of12'

test('the trial has a pod for each workload, their claims, the Roles, the workloads, and then the limits', () =>
  expect(
    objects.map((object) => `${read.string(object, ['kind'])} ${read.string(object, ['metadata', 'name'])}`),
  ).toEqual([
    'Pod shop-trial-control-plane-1of12',
    'Pod shop-trial-etcd-2of12',
    'PersistentVolumeClaim shop-trial-etcd-3of12',
    'Pod shop-trial-coredns-4of12',
    'Pod shop-trial-other-5of12',
    'ClusterRole shop-trial-role-6of12',
    'Role shop-trial-role-7of12',
    'Deployment shop-trial-control-plane-8of12',
    'StatefulSet shop-trial-etcd-9of12',
    'CronJob shop-trial-other-10of12',
    'ResourceQuota shop-trial-limits-11of12',
    'LimitRange shop-trial-limits-12of12',
  ]))

test('created by mistake, the objects start, bind and match nothing', () => {
  for (const pod of [controlPlane, etcd, coredns]) expect(pod).toHaveProperty('spec.schedulingGates.0.name')
  expect(etcd).toHaveProperty('spec.volumes.0.persistentVolumeClaim.claimName', claimName)
  expect(claim).toHaveProperty('spec.selector.matchLabels')
  expect(objects.slice(-2).map(({ spec }) => spec)).toEqual([{}, { limits: [] }])
  expect(controlPlane).toHaveProperty('metadata.labels', {
    app: 'wizard.trial',
    release: 'wizard.trial',
    team: 'red',
    'vcluster-wizard/trial': 'shop',
  })
})

test('created by mistake, the workloads start and bind nothing, and label what they create', () => {
  const [deployment, statefulSet, job] = objects.slice(-5)
  for (const workload of [deployment, statefulSet]) {
    const labels = {
      'vcluster-wizard/trial': 'shop',
      'vcluster-wizard/trial-workload': read.string(workload, ['metadata', 'name']),
    }
    expect(workload).toHaveProperty('spec.selector', { matchLabels: labels })
    expect(workload).toMatchObject({
      spec: {
        replicas: 1,
        template: {
          metadata: { labels: { ...labels, app: 'wizard.trial' } },
          spec: { schedulingGates: [{}] },
        },
      },
    })
  }
  expect(statefulSet).toHaveProperty('spec.volumeClaimTemplates.0.spec.selector')
  expect(job).toHaveProperty('spec.suspend', true)
  expect(job).toHaveProperty(
    'spec.jobTemplate.spec.template.spec.volumes.0.ephemeral.volumeClaimTemplate.spec.selector',
  )
})

test('the pods have an owner that needs no rights', () => {
  expect(controlPlane).toHaveProperty('metadata.ownerReferences.0.kind', 'ReplicaSet')
  expect(command).not.toContain('blockOwnerDeletion')
})

test('the pods do not depend on the service account and LimitRange of the release', () => {
  expect(controlPlane).not.toHaveProperty('spec.serviceAccountName')
  expect(etcd).toHaveProperty('spec.containers.0.resources.limits.cpu', '1')
})

test('the command contains no secret', () => {
  expect(command).toContain('DB_PASSWORD')
  expect(command).not.toContain(password)
})

test('PowerShell can create a namespace with a long name', () =>
  expect(convertToPowershell(joinScriptParts(trial.createNamespace))).toMatch(
    /^kubectl get namespace n+; if \(\$LASTEXITCODE\) \{ kubectl create namespace n+ \}/,
  ))

test('a running virtual cluster has no trial', () => {
  const running = applyPatch(config, { cluster: { previous: { chart: config.chart, values: {} } } })
  expect(delivered(running, 'helm').buildTrial).toBeNull()
})
