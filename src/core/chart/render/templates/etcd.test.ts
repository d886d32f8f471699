import { describe, expect, it } from 'vitest'
import type { Json, JsonObject } from '../../../text/json.ts'
import { openTestChart } from '../../open-chart.fixture.ts'
import { getAtPath } from '../../../text/values/tree.ts'
import { setting } from '../testing/setting.fixture.ts'

const at = (node: Json | undefined, path: string): Json | undefined =>
  getAtPath(node ?? null, path.split('.'))

const store = (name: 'etcd' | 'database', settings: JsonObject): JsonObject => ({
  controlPlane: { backingStore: { [name]: settings } },
})

const on = { enabled: true }

const etcd = async (settings: JsonObject, release = 'my'): Promise<Json | undefined> =>
  (
    await openTestChart(store('etcd', { deploy: { enabled: true, statefulSet: settings } }), { release })
  ).documents('etcd-statefulset.yaml')[0]

const pod = 'spec.template.spec'
const container = `${pod}.containers.0`

describe('the etcd StatefulSet', () => {
  it.each([
    [0, ''],
    [-1, ''],
    [
      2,
      'my-etcd-0=https://my-etcd-0.my-etcd-headless.team:2380,my-etcd-1=https://my-etcd-1.my-etcd-headless.team:2380',
    ],
  ])('%i members', async (replicas, members) =>
    expect(at(await etcd({ highAvailability: { replicas } }), `${container}.command.6`)).toBe(
      `--initial-cluster=${members}`,
    ),
  )

  it('limits the number of members, so that a typo does not freeze the page', async () => {
    await expect(etcd({ highAvailability: { replicas: 3_000_000_000 } })).rejects.toMatchObject({
      kind: 'render',
      message: expect.stringContaining('10000 members'),
      valuesPath: 'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas'.split('.'),
    })
  })

  it.each<[string, Json, string]>([
    ['labels.own', 'a', 'metadata.labels.own'],
    ['pods.annotations', { a: 'b' }, 'spec.template.metadata.annotations'],
    ['scheduling.affinity', { nodeAffinity: {} }, `${pod}.affinity`],
    ['scheduling.nodeSelector', { a: 'b' }, `${pod}.nodeSelector`],
    ['scheduling.priorityClassName', 'high', `${pod}.priorityClassName`],
    ['scheduling.tolerations', [{ key: 'a' }], `${pod}.tolerations`],
    ['scheduling.topologySpreadConstraints', [{ maxSkew: 1 }], `${pod}.topologySpreadConstraints`],
    ['security.podSecurityContext', { fsGroup: 1 }, `${pod}.securityContext`],
    ['security.containerSecurityContext', { runAsUser: 1 }, `${container}.securityContext`],
    ['imagePullPolicy', 'Always', `${container}.imagePullPolicy`],
  ])('copies %s', async (name, value, field) =>
    expect(at(await etcd(setting(name, value)), field)).toEqual(value),
  )

  it.each([
    ['env', `${container}.env`],
    ['persistence.addVolumeMounts', `${container}.volumeMounts`],
    ['persistence.addVolumes', `${pod}.volumes`],
  ])("appends %s to the chart's items", async (name, field) => {
    const items = [{ name: 'a' }, { name: 'b' }]
    const usual = at(await etcd({}), field) as readonly Json[]
    expect(at(await etcd(setting(name, items)), field)).toEqual([...usual, ...items])
  })

  it.each([
    ['v1.26.9', undefined],
    ['v1.27.0', { whenDeleted: 'Delete' }],
  ])('host %s: retention policy %j', async (kubeVersion, policy) => {
    const statefulSet = setting('persistence.volumeClaim.retentionPolicy', 'Delete')
    const { documents } = await openTestChart(store('etcd', { deploy: { ...on, statefulSet } }), {
      kubeVersion,
    })
    expect(at(documents('etcd-statefulset.yaml')[0], 'spec.persistentVolumeClaimRetentionPolicy')).toEqual(
      policy,
    )
  })

  it.each<[JsonObject, number[]]>([
    [{ embedded: { enabled: true, migrateFromDeployedEtcd: true } }, [1, 1]],
    [{ embedded: { enabled: false, migrateFromDeployedEtcd: true } }, [0, 0]],
    [{ deploy: { enabled: true, service: { enabled: false } } }, [1, 0]],
    [{ deploy: { enabled: true, statefulSet: { enabled: false } } }, [0, 1]],
  ])('with %j, the numbers of StatefulSets and Services are %j', async (settings, counts) => {
    const { documents } = await openTestChart(store('etcd', settings))
    expect(['etcd-statefulset.yaml', 'etcd-service.yaml'].map((file) => documents(file).length)).toEqual(
      counts,
    )
  })

  it('keeps the empty volume next to claim templates', async () => {
    const object = await etcd({
      persistence: {
        volumeClaim: { enabled: false },
        volumeClaimTemplates: [{ metadata: { name: 'data' } }],
      },
    })
    expect(at(object, 'spec.template.spec.volumes.1')).toEqual({ name: 'data', emptyDir: {} })
    expect(at(object, 'spec.volumeClaimTemplates.0.metadata.name')).toBe('data')
  })

  it('gives global annotations priority, except empty ones', async () => {
    const { documents } = await openTestChart({
      controlPlane: {
        advanced: { globalMetadata: { annotations: { a: 'global', b: '' } } },
        backingStore: {
          etcd: { deploy: { enabled: true, service: { annotations: { a: 'own', b: 'own' } } } },
        },
      },
    })
    expect(at(documents('etcd-service.yaml')[0], 'metadata.annotations')).toEqual({ a: 'global', b: 'own' })
  })

  it.each([
    [true, 0],
    [false, 4],
  ])('chart 0.27, control plane elsewhere: %s, documents: %i', async (headless, count) => {
    const { documents } = await openTestChart(
      { ...store('etcd', { deploy: on }), experimental: { isolatedControlPlane: { headless } } },
      { minor: '0.27' },
    )
    const files = [
      'etcd-service.yaml',
      'etcd-statefulset.yaml',
      'etcd-headless-service.yaml',
      'statefulset.yaml',
    ]
    expect(files.flatMap(documents)).toHaveLength(count)
  })
})
