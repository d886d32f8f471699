import { describe, expect, it } from 'vitest'
import type { Json, JsonObject } from '../../../text/json.ts'
import { openTestChart } from '../../open-chart.fixture.ts'
import { HelmError } from '../context.ts'

const documents = async (file: string, overrides: JsonObject) =>
  (await openTestChart(overrides)).objects(file)

const account = (section: string, values: JsonObject, global: JsonObject = {}): JsonObject => ({
  controlPlane: { advanced: { [section]: values, globalMetadata: { annotations: global } } },
})

const annotated = async (text: string): Promise<unknown> => {
  const overrides = account('serviceAccount', { annotations: { a: text, z: 'end' } })
  return (await documents('serviceaccount.yaml', overrides))[0]?.metadata
}

describe('service accounts', () => {
  it('prefer their own annotations to the global ones, unless they are empty', async () => {
    const overrides = account(
      'serviceAccount',
      { annotations: { a: 'own', b: '' } },
      { a: 'all', b: 'all', c: 'all' },
    )
    const [object] = await documents('serviceaccount.yaml', overrides)
    expect(object?.metadata).toHaveProperty('annotations', { a: 'own', b: 'all', c: 'all' })
  })

  it('let the user override built-in labels', async () => {
    const [object] = await documents(
      'serviceaccount.yaml',
      account('serviceAccount', { labels: { app: 'mine' } }),
    )
    expect(object?.metadata).toMatchObject({ labels: { app: 'mine', release: 'my', heritage: 'Helm' } })
  })

  it('quote their name, unlike bindings', async () => {
    const overrides = account('serviceAccount', { name: '0755' })
    const [object] = await documents('serviceaccount.yaml', overrides)
    const [binding] = await documents('rolebinding.yaml', overrides)
    expect(object?.metadata).toHaveProperty('name', '0755')
    expect(binding).toMatchObject({ subjects: [{ name: 493 }] })
  })

  it("pass the control plane's pull secrets to workloads, even without its account", async () => {
    const advanced = {
      serviceAccount: { enabled: false, imagePullSecrets: [{ name: 'a' }] },
      workloadServiceAccount: { imagePullSecrets: [{ name: 'b' }] },
    }
    const overrides = { controlPlane: { advanced } }
    expect(await documents('serviceaccount.yaml', overrides)).toEqual([])
    const [object] = await documents('workload-serviceaccount.yaml', overrides)
    expect(object).toHaveProperty('imagePullSecrets', [{ name: 'a' }, { name: 'b' }])
  })

  it('contain strings as YAML reads them from the chart', async () => {
    expect(await annotated('a\u2028b')).toHaveProperty('annotations', { a: 'a\u2028b', z: 'end' })
    expect(await annotated('  a\n b\n')).toHaveProperty('annotations', { a: '  a\n b\n', z: 'end' })
    await expect(annotated('a\nb\u2028c')).rejects.toThrow(expect.objectContaining({ kind: 'manifest' }))
  })

  it('lose the newline of their last string at the end of the document', async () => {
    const annotations = { a: 'x\n', z: ' y\nz\n' }
    const [object] = await documents('serviceaccount.yaml', account('serviceAccount', { annotations }))
    expect(object?.metadata).toHaveProperty('annotations', { a: 'x\n', z: ' y\nz' })
  })

  it.each([
    ['workload-serviceaccount.yaml', { serviceAccount: { imagePullSecrets: null } }],
    ['serviceaccount.yaml', { serviceAccount: { annotations: null } }],
    ['workload-serviceaccount.yaml', { globalMetadata: { annotations: null } }],
  ])('fail in %s with %j', async (file, advanced) => {
    await expect(documents(file, { controlPlane: { advanced } })).rejects.toThrow(HelmError)
  })
})

type ChartOptions = Parameters<typeof openTestChart>[1]

/** The parsed of one chart template. */
const parsed = async (file: string, overrides: JsonObject, options?: ChartOptions): Promise<Json[]> =>
  (await openTestChart(overrides, options)).documents(file)

const kind = (expected: string) => expect.objectContaining({ kind: expected })

const host = (manifests: string, manifestsTemplate = ''): JsonObject => ({
  experimental: { deploy: { host: { manifests, manifestsTemplate } } },
})

describe('manifests of the user', () => {
  it.each<[string, string, Json[]]>([
    ['', '', []],
    ['# note', '', [null]],
    ['a: 1\n---\n\n---\nb: 2', '', [{ a: 1 }, { b: 2 }]],
    ['a: "{{ .Release.Name }}"', '', [{ a: '{{ .Release.Name }}' }]],
    ['a: 1', 'b: {{ .Release.Name }}', [{ a: 1 }, { b: 'my' }]],
    ['', 'b: {{ include "vcluster.kind" . }}', [{ b: 'StatefulSet' }]],
    ['', 'b: {{ include "vcluster.clusterRoleName" $ }}', [{ b: 'vc-my-v-team' }]],
    ['a: <no value>', 'b: {{ .Values.none }}', [{ a: null }, { b: null }]],
    // Helm trims white space at the end of each document, including the newline of a last block scalar
    ['a: |\n  b\n---\nc: |\n  d\n', '', [{ a: 'b' }, { c: 'd' }]],
    ['a: |\n  b\nc: d', '', [{ a: 'b\n', c: 'd' }]],
  ])('with %j and the template %j', async (manifests, template, expected) => {
    expect(await parsed('manifests.yaml', host(manifests, template))).toEqual(expected)
  })

  it.each([
    ['a: b: c', '', 'manifest'],
    ['', '{{ .Values.a.b }}', 'render'],
    ['', '{{ include "no.such" . }}', 'render'],
    ['', '{{ if }}', 'render'],
  ])('fails with %j and the template %j', async (manifests, template, expected) => {
    await expect(parsed('manifests.yaml', host(manifests, template))).rejects.toEqual(kind(expected))
  })
})
