import { describe, expect, it, test } from 'vitest'
import { getAtPath } from '../core/text/values/tree.ts'
import { migrateSettingsToTargetMinor } from './versions/move-settings.ts'
import { importFileText } from './read-input.ts'
import type { ImportedRelease, ImportOptions } from './result.ts'

async function read(text: string, options?: ImportOptions): Promise<ImportedRelease> {
  const result = await importFileText(text, options)
  if (!result.ok) throw new Error(result.message)
  return result
}

describe('a VCluster of Cluster API', () => {
  const object = `apiVersion: controlplane.cluster.x-k8s.io/v1alpha1
kind: VCluster
metadata: {name: a, namespace: b}
spec:
  helmRelease:
    valuesObject: {telemetry: {enabled: false}}
`
  it('may be a control plane with a valuesObject', async () =>
    expect(await read(object)).toMatchObject({
      values: { telemetry: { enabled: false } },
      release: { name: 'a', namespace: 'b' },
      notes: [],
    }))

  it('cannot have both forms of values', () =>
    expect(read(`${object}    values: "sync: {}"\n`)).rejects.toThrow('both values and valuesObject'))
})

it('chooses no chart whose templates reject a setting', async () => {
  const { targetMinor, compatibleMinors } = await read('deploy: {volumeSnapshotController: {enabled: true}}')
  expect([targetMinor, compatibleMinors[0]]).toEqual(['0.35', '0.35'])
})

it('rejects a values file with a document that is a list', async () =>
  expect(await importFileText('sync: {}\n---\n- a\n', { shouldReadLikeHelm: true })).toMatchObject({
    reason: 'unreadable',
  }))

it('does not take what was cut off from all values for null', async () => {
  const { values, notes } = await read('COMPUTED VALUES:\ntelemetry:\n  enabled: false\n')
  expect(values).toEqual({ telemetry: { enabled: false } })
  expect(notes).toMatchObject([{ mayHideAnySetting: true }])
})

test.each(['vcluster create waits until it is ready.', 'helm install works with the vcluster chart'])(
  'the sentence %j is no command',
  async (sentence) =>
    expect((await read(`${sentence}\n\nUse \`vcluster create a\` first.\n`)).release).toEqual({ name: 'a' }),
)

describe('values before 0.20', () => {
  it('keep each mount of the user once, and none of the chart', async () => {
    const mount = '{name: ca, mountPath: /ca}'
    const text = `vcluster: {volumeMounts: [{mountPath: /data, name: data}, ${mount}]}\nsyncer: {extraVolumeMounts: [${mount}]}`
    const { values } = await read(text, { distro: 'k3s' })
    expect(getAtPath(values, ['controlPlane', 'statefulSet', 'persistence', 'addVolumeMounts'])).toEqual([
      { name: 'ca', mountPath: '/ca' },
    ])
  })

  test.each([
    ['vcluster: {isolation: {enabled: true}}', undefined],
    ['vcluster: {image: rancher/k3s, isolation: {enabled: true}}', true],
  ])('can be those of a dependency: %s', async (text, ingress) => {
    const { values } = await read(`ingress: {enabled: true}\n${text}`, { distro: 'k3s' })
    expect(getAtPath(values, ['controlPlane', 'ingress', 'enabled'])).toBe(ingress)
    expect(getAtPath(values, ['policies', 'resourceQuota', 'enabled'])).toBe(ingress ? undefined : true)
  })

  const present = '# mine\ncontrolPlane: {coredns: {embedded: true}}\n'

  it('move out of a current file, and add nothing', async () =>
    expect(
      (await migrateSettingsToTargetMinor(await read(`${present}fallbackHostDns: true\n`))).valuesFileText,
    ).toBe(`${present}networking:\n  advanced:\n    fallbackHostCluster: true\n`))

  test.each([
    'fallbackHostDns: true\nnetworking: {advanced: {fallbackHostCluster: false}}\n',
    'storage: {size: 8Gi, unheardOf: 1}\n',
  ])('stay in a current file if something would be lost: %j', async (old) =>
    expect((await migrateSettingsToTargetMinor(await read(present + old))).valuesFileText).toBe(
      present + old,
    ),
  )
})
