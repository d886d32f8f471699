import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { encodeBase64, sha256 } from '../../../text/go/encodings.ts'
import { toYaml } from '../../../text/go/to-yaml.ts'
import type { Json, JsonObject } from '../../../text/json.ts'
import { openTestChart } from '../../open-chart.fixture.ts'
import { computeEffectiveValues } from '../../../text/values/coalesce.ts'
import { getAtPath } from '../../../text/values/tree.ts'
import { renderConfigYaml } from './config-secret.ts'

type ChartOptions = Parameters<typeof openTestChart>[1]

const at = (node: Json | undefined, path: string): Json | undefined =>
  getAtPath(node ?? null, path.split('.'))

const workload = async (overrides: JsonObject, options?: ChartOptions): Promise<Json | undefined> =>
  (await openTestChart(overrides, options)).documents('statefulset.yaml')[0]

const failure = async (overrides: JsonObject, options?: ChartOptions): Promise<string> =>
  (await openTestChart(overrides, options)).failure('statefulset.yaml')

const statefulSet = (settings: JsonObject): JsonObject => ({ controlPlane: { statefulSet: settings } })

const store = (name: 'etcd' | 'database', settings: JsonObject): JsonObject => ({
  controlPlane: { backingStore: { [name]: settings } },
})

const on = { enabled: true }

describe('kind and claim', () => {
  const claim = (enabled: Json): JsonObject => statefulSet({ persistence: { volumeClaim: { enabled } } })
  it.each([
    ['by default', {}, '0.36', 'StatefulSet'],
    ['with an external database', store('database', { external: on }), '0.36', 'Deployment'],
    ['with deployed etcd', store('etcd', { deploy: on }), '0.36', 'Deployment'],
    ['with external etcd', store('etcd', { external: on }), '0.36', 'Deployment'],
    ['without a claim', claim(false), '0.36', 'Deployment'],
    ['with "true" as text', claim('true'), '0.36', 'StatefulSet'],
    ['with "True" as text', claim('True'), '0.36', 'Deployment'],
    [
      'with embedded etcd and no claim',
      computeEffectiveValues(claim(false), store('etcd', { embedded: on })),
      '0.36',
      'StatefulSet',
    ],
    [
      'with the same in 0.20',
      computeEffectiveValues(claim(false), store('etcd', { embedded: on })),
      '0.20',
      'Deployment',
    ],
    [
      'with its own templates',
      statefulSet({ persistence: { volumeClaim: { enabled: false }, volumeClaimTemplates: [{}] } }),
      '0.36',
      'StatefulSet',
    ],
  ] as const)('%s', async (_, overrides, minor, kind) =>
    expect(at(await workload(overrides, { minor }), 'kind')).toBe(kind),
  )

  it('checks stores only if that affects the claim', async () => {
    const two = store('etcd', { deploy: on, embedded: on })
    expect(await failure(two)).toBe('fail controlPlane.backingStore')
    expect(await failure(computeEffectiveValues(claim(true), two))).toBe('renders')
  })

  it('gives embedded etcd an empty volume if it has no claim', async () => {
    const object = await workload(computeEffectiveValues(claim(false), store('etcd', { embedded: on })))
    expect(at(object, 'spec.template.spec.volumes')).toContainEqual({ name: 'data', emptyDir: {} })
    expect(at(object, 'spec.volumeClaimTemplates')).toBeUndefined()
  })

  it.each([
    ['v1.26.9', undefined],
    ['v1.27.0', { whenDeleted: 'Retain' }],
  ])('host %s: retention policy %j', async (kubeVersion, policy) =>
    expect(at(await workload({}, { kubeVersion }), 'spec.persistentVolumeClaimRetentionPolicy')).toEqual(
      policy,
    ),
  )
})

it.each<[string, Json]>([
  ['affinity', { nodeAffinity: {} }],
  ['tolerations', [{ key: 'a' }]],
  ['topologySpreadConstraints', [{ maxSkew: 1 }]],
])('copies scheduling.%s to the pod', async (key, value) =>
  expect(
    at(await workload(statefulSet({ scheduling: { [key]: value } })), `spec.template.spec.${key}`),
  ).toEqual(value),
)

describe('unquoted values, read as YAML', () => {
  it.each([
    [
      { persistence: { volumeClaim: { size: '10' } } },
      'spec.volumeClaimTemplates.0.spec.resources.requests.storage',
      10,
    ],
    [
      { persistence: { volumeClaim: { storageClass: 'fast # ssd' } } },
      'spec.volumeClaimTemplates.0.spec.storageClassName',
      'fast',
    ],
    [{ scheduling: { priorityClassName: 'yes' } }, 'spec.template.spec.priorityClassName', true],
    [{ scheduling: { podManagementPolicy: '' } }, 'spec.podManagementPolicy', null],
    [{ workingDir: '0755' }, 'spec.template.spec.containers.0.workingDir', 493],
    [{ highAvailability: { replicas: null } }, 'spec.replicas', null],
    [
      { pods: { annotations: { vClusterConfigHash: 'mine' } } },
      'spec.template.metadata.annotations.vClusterConfigHash',
      'mine',
    ],
    [{ labels: { app: 'mine' } }, 'metadata.labels.app', 'mine'],
    [{ resources: null }, 'spec.template.spec.containers.0.resources', null],
  ] as const)('%j', async (settings, path, expected) =>
    expect(at(await workload(statefulSet(settings)), path)).toBe(expected),
  )

  it.each([
    [{ workingDir: 'a: b' }],
    [{ persistence: { binariesVolume: [] } }],
    [{ persistence: { binariesVolume: null } }],
  ])('%j breaks the manifest', async (settings) =>
    expect(await failure(statefulSet(settings))).toMatch(/^manifest/),
  )

  it.each([
    ['0.33', ['123', '123', '123']],
    ['0.32', [123, '123', 123]],
    ['0.20', ['123', 123, 123]],
  ])('release 123 in chart %s: label, selector and pod label %j', async (minor, expected) => {
    const object = await workload({}, { minor, release: '123' })
    const paths = [
      'metadata.labels.release',
      'spec.selector.matchLabels.release',
      'spec.template.metadata.labels.release',
    ]
    expect(paths.map((path) => at(object, path))).toEqual(expected)
  })
})

it.each([
  ['0.36', '1.0.0+a@b', 'vcluster-1.0.0_a_b'],
  ['0.36', 'v'.repeat(80), `vcluster-${'v'.repeat(54)}`],
  ['0.28', '1.0.0+a@b', 'vcluster-1.0.0+a@b'],
])('chart %s of version %s is labelled %s', async (minor, chartVersion, label) => {
  const { context } = await openTestChart({}, { minor, chartVersion })
  expect(context.versionSpecific.formatChartLabel(context)).toBe(label)
})

const configPath = ['data', 'config.yaml']

const hashPath = 'spec.template.metadata.annotations.vClusterConfigHash'

const hash = (values: JsonObject): string => sha256(encodeBase64(toYaml(values)))

describe('the config Secret', () => {
  it('excludes node pools from the hash, but not from the Secret', async () => {
    const { context, documents } = await openTestChart({ privateNodes: { autoNodes: [{ provider: 'x' }] } })
    const { autoNodes: _, ...rest } = context.values['privateNodes'] as JsonObject
    expect(at(documents('statefulset.yaml')[0], hashPath)).toBe(
      hash({ ...context.values, privateNodes: rest }),
    )
    expect(getAtPath(documents('config-secret.yaml')[0] ?? null, configPath)).toBe(
      encodeBase64(toYaml(context.values)),
    )
  })

  it('hashes all values in 0.27, where k3s works without private nodes', async () => {
    const k3s = { privateNodes: null, controlPlane: { distro: { k3s: on } } }
    const { context, documents } = await openTestChart(k3s, { minor: '0.27' })
    expect(at(documents('statefulset.yaml')[0], hashPath)).toBe(hash(context.values))
    const since = await openTestChart(k3s, { minor: '0.28' })
    expect(since.failure('statefulset.yaml')).toBe('render privateNodes')
  })

  it('adds capabilities for kube-vip to the Secret, but not to the hash', async () => {
    const kubeVip = { controlPlane: { advanced: { kubeVip: on } } }
    const { context, documents } = await openTestChart(kubeVip)
    const before = context.values
    const { autoNodes: _, ...rest } = before['privateNodes'] as JsonObject
    const [object] = documents('statefulset.yaml')
    expect(at(object, hashPath)).toBe(hash({ ...before, privateNodes: rest }))
    expect(at(object, 'spec.template.spec.containers.0.securityContext.capabilities')).toEqual({
      add: ['NET_ADMIN', 'NET_RAW'],
    })
    const config = getAtPath(documents('config-secret.yaml')[0] ?? null, configPath)
    expect(config).toBe(encodeBase64(toYaml(context.values)))
    expect(config).not.toBe(encodeBase64(toYaml(before)))
  })
})

describe('renderConfigYaml', () => {
  it('equals toYaml of the whole tree, however often and in whatever order sections are reused', async () => {
    const sections = fc.dictionary(fc.stringMatching(/^[a-z][A-Za-z0-9]{0,6}$/), fc.jsonValue(), {
      maxKeys: 6,
    })
    await fc.assert(
      fc.property(sections, sections, (item, other) => {
        const first = item as JsonObject
        const mixed = { ...(other as JsonObject), ...first }
        for (const values of [first, mixed, first]) expect(renderConfigYaml(values)).toBe(toYaml(values))
      }),
    )
  })

  it('writes a reused section under its new key', () => {
    const shared = { a: 1 }
    expect(renderConfigYaml({ first: shared })).toBe('first:\n  a: 1')
    expect(renderConfigYaml({ first: shared, second: shared })).toBe('first:\n  a: 1\nsecond:\n  a: 1')
  })

  it.each([
    [{}, '{}'],
    [{ fine: 1, broken: { text: '\u007f' } }, ''],
  ])('%j', (values, text) => expect(renderConfigYaml(values)).toBe(text))
})
