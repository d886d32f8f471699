import { describe, expect, it } from 'vitest'
import { buildBackupJobManifest, defaultBackupJob } from '../../../chart/generators/backup-job.ts'
import type { JsonObject } from '../../../text/json.ts'
import { computeQuotaUsage } from './quota-usage.ts'

const values = {
  policies: { limitRange: { enabled: true, default: { cpu: '1' }, defaultRequest: { cpu: '250m' } } },
}
const limited = (cpu: string, more: JsonObject = {}): JsonObject => ({
  resources: { limits: { cpu } },
  ...more,
})
const pod = (spec: JsonObject): JsonObject => ({ kind: 'Pod', spec })
const claim = (storageClassName: string): JsonObject => ({
  kind: 'PersistentVolumeClaim',
  spec: { storageClassName, resources: { requests: { storage: '1k' } } },
})
const template = { spec: { containers: [{}] } }

describe('computeQuotaUsage', () => {
  it.each<[string, JsonObject, pods: number, requests: number, limits: number]>([
    ['the defaults of the LimitRange', { kind: 'Deployment', spec: { replicas: 2, template } }, 2, 0.5, 2],
    ['a limit as the missing request', pod({ containers: [limited('2')] }), 1, 2, 2],
    ['all containers of a pod', pod({ containers: [limited('2'), {}] }), 1, 2.25, 3],
    ['fractions exactly', pod({ containers: [limited('100m'), limited('0.2')] }), 1, 0.3, 0.3],
    ['a larger init container instead', pod({ initContainers: [limited('3')], containers: [{}] }), 1, 3, 3],
    [
      'a sidecar on top',
      pod({ initContainers: [limited('3', { restartPolicy: 'Always' })], containers: [{}] }),
      1,
      3.25,
      4,
    ],
    ['a running CronJob', { kind: 'CronJob', spec: { jobTemplate: { spec: { template } } } }, 1, 0.25, 1],
    ['nothing of other namespaces', { ...pod({ containers: [{}] }), metadata: { namespace: 'b' } }, 0, 0, 0],
  ])('counts %s', (_, object, ...expected) => {
    const share = computeQuotaUsage([object], values, 'a')
    expect(['count/pods', 'requests.cpu', 'limits.cpu'].map((key) => share.get(key) ?? 0)).toEqual(expected)
  })

  it.each([
    { bound: 'max', requests: 2, limits: 2 },
    { bound: 'min', requests: 2, limits: 0 },
  ])('counts the $bound of a LimitRange that has no default', ({ bound, requests, limits }) => {
    const policies = { limitRange: { enabled: true, [bound]: { cpu: 2 } } }
    const usage = computeQuotaUsage([pod({ containers: [{}] })], { policies }, 'a')
    expect([usage.get('requests.cpu'), usage.get('limits.cpu')]).toEqual([requests, limits])
  })

  it('counts the claim for backups, which the chart does not render', () => {
    const experimental = { deploy: { host: { manifestsTemplate: buildBackupJobManifest(defaultBackupJob) } } }
    expect(computeQuotaUsage([], { experimental }, 'a').get('requests.storage')).toBe(32 * 2 ** 30)
  })

  it('counts the claims of each replica and separate claims, also by storage class', () => {
    const members = { kind: 'StatefulSet', spec: { replicas: 3, volumeClaimTemplates: [claim('fast')] } }
    expect(Object.fromEntries(computeQuotaUsage([members, claim('slow')], values, 'a'))).toMatchObject({
      'requests.storage': 4000,
      'count/persistentvolumeclaims': 4,
      'fast.storageclass.storage.k8s.io/requests.storage': 3000,
      'slow.storageclass.storage.k8s.io/persistentvolumeclaims': 1,
    })
  })
})
