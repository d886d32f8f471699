import { loadAll } from 'js-yaml'
import { assert, expect, test } from 'vitest'
import { convertToPowershell, joinScriptParts } from '../../core/exchange/installers/index.ts'
import { applyPatch, defaultConfig, type JsonObject } from '../../core/index.ts'
import { delivered } from './deliver.fixture.ts'
import { read } from '../../core/text/values/tree.ts'

const password = 'Zq7hunter2x'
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
    policies: { resourceQuota: { enabled: true } },
  },
}
const { trial } = delivered(config, 'flux')
assert(trial)
const command = joinScriptParts(trial.dryRun)
const objects = loadAll(command.trim().split('\n').slice(1, -1).join('\n')) as JsonObject[]
const [controlPlane, etcd, claim, coredns] = objects
const claimName = 'shop-trial-etcd-3of6'

test('the trial has a pod for each workload, their claims and the Roles', () =>
  expect(
    objects.map((object) => `${read.string(object, ['kind'])} ${read.string(object, ['metadata', 'name'])}`),
  ).toEqual([
    'Pod shop-trial-control-plane-1of6',
    'Pod shop-trial-etcd-2of6',
    'PersistentVolumeClaim shop-trial-etcd-3of6',
    'Pod shop-trial-coredns-4of6',
    'ClusterRole shop-trial-role-5of6',
    'Role shop-trial-role-6of6',
  ]))

test('created by mistake, the objects start, bind and match nothing', () => {
  for (const pod of [controlPlane, etcd, coredns]) expect(pod).toHaveProperty('spec.schedulingGates.0.name')
  expect(etcd).toHaveProperty('spec.volumes.0.persistentVolumeClaim.claimName', claimName)
  expect(claim).toHaveProperty('spec.selector.matchLabels')
  expect(controlPlane).toHaveProperty('metadata.labels', {
    app: 'wizard.trial',
    release: 'wizard.trial',
    team: 'red',
    'vcluster-wizard/trial': 'shop',
  })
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
  expect(delivered(running, 'helm').trial).toBeNull()
})
