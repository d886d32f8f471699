import { describe, expect, it } from 'vitest'
import { type Json, type JsonObject, asList } from '../../../text/json.ts'
import { templatePart } from '../../../text/values/template-part.fixture.ts'
import { read } from '../../../text/values/tree.ts'
import { openTestChart } from '../../open-chart.fixture.ts'
import { setting } from '../testing/setting.fixture.ts'

/** A list in the spec of the control-plane pod. */
const podList = async (field: string, overrides: JsonObject): Promise<readonly Json[]> =>
  asList(await templatePart(`spec.template.spec.${field}`, 'statefulset.yaml', overrides))

const persistence = 'controlPlane.statefulSet.persistence'

describe('plugins', () => {
  const common = {
    image: 'own',
    name: 'mine',
    imagePullPolicy: 'Never',
    command: ['run'],
    args: ['--fast'],
    securityContext: { runAsUser: 1 },
    volumeMounts: [{ name: 'a', mountPath: '/a' }],
    resources: { limits: { cpu: '1m' } },
  }

  it('an init container has the fields of its plugin', async () => {
    const [first] = await podList('initContainers', { plugins: { a: common } })
    expect(first).toEqual(common)
  })

  it.each([{ command: ['run'] }, { args: ['--fast'] }])(
    '%j replaces the whole default command',
    async (words) => {
      const [first] = await podList('initContainers', { plugins: { a: { image: 'own', ...words } } })
      expect(first).toEqual({ name: 'a', image: 'own', ...words, volumeMounts: expect.anything() })
    },
  )

  it("a sidecar has the fields of its plugin, and the chart's variables first", async () => {
    const own = {
      ...common,
      workingDir: '/work',
      env: [{ name: 'A', value: 'b' }],
      envFrom: [{ secretRef: { name: 'a' } }],
      lifecycle: { preStop: {} },
      livenessProbe: { periodSeconds: 1 },
      readinessProbe: { periodSeconds: 2 },
      startupProbe: { periodSeconds: 3 },
      volumeDevices: [{ name: 'a' }],
    }
    const env = [
      { name: 'VCLUSTER_PLUGIN_ADDRESS', value: 'localhost:14000' },
      { name: 'VCLUSTER_PLUGIN_NAME', value: 'a' },
      ...own.env,
    ]
    expect((await podList('containers', { plugin: { a: own } })).slice(1)).toEqual([{ ...own, env }])
  })

  it.each<[JsonObject, boolean]>([
    [{ plugins: { a: { image: 'own' } } }, true],
    [{ plugin: { a: { image: 'own', version: 'v2' } } }, true],
    [{ plugin: { a: { version: 'v2' } } }, false],
    [{ plugin: { a: { image: 'own' } } }, false],
    [{ plugins: { a: null } }, false],
    [{ plugins: null }, false],
  ])('%j needs the volume for plugins: %s', async (overrides, isNeeded) => {
    const names = (await podList('volumes', overrides)).map((volume) => read.string(volume, ['name']))
    expect(names.includes('plugins')).toBe(isNeeded)
  })

  it('the default registry applies to plugins', async () => {
    const registry = setting('controlPlane.advanced.defaultImageRegistry', 'mirror')
    const [first] = await podList('initContainers', { ...registry, plugins: { a: { image: 'own' } } })
    expect(first).toHaveProperty('image', 'mirror/own')
  })
})

it("the user's data volume replaces the empty one", async () => {
  const dataVolume = [{ name: 'data', hostPath: { path: '/data' } }]
  const volumes = await podList(
    'volumes',
    setting(persistence, { dataVolume, volumeClaim: { enabled: false } }),
  )
  expect(volumes.filter((volume) => read.string(volume, ['name']) === 'data')).toEqual(dataVolume)
})

it('names the setting if there is no volume for binaries', async () => {
  const { failure } = await openTestChart(setting(`${persistence}.binariesVolume`, []))
  expect(failure('statefulset.yaml')).toBe(`manifest ${persistence}.binariesVolume`)
})

it('names the backing stores that conflict', async () => {
  const etcd = { embedded: { enabled: true }, deploy: { enabled: true } }
  await expect(podList('volumes', setting('controlPlane.backingStore.etcd', etcd))).rejects.toThrow(
    'etcd.embedded and etcd.deploy',
  )
})
