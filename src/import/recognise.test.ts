import { expect, it, test } from 'vitest'
import { importText } from './import-text.ts'

const values = { telemetry: { enabled: false } }
const yaml = 'telemetry: {enabled: false}'
const hcl = '{ telemetry = { enabled = false } }'
const flux = (rest: string, version = '0.33.1'): string =>
  `apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: a}\nspec:\n  chart: {spec: {chart: vcluster, version: ${version}}}\n  ${rest}\n`
const argo = (source: string): string =>
  `apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: a}\nspec:\n  source: {targetRevision: 0.33.1, ${source}}`
const release = (rest: string): string => `name = "a"\nchart = "vcluster"\nversion = "0.33.1"\n${rest}\n}\n`
const resource = `resource "helm_release" "a" {\n${release(`values = [yamlencode(${hcl})]`)}`

test.each([
  flux(`values: {${yaml}}`, '"${V:=0.33.1}"'),
  argo(`repoURL: oci://ghcr.io/loft-sh/charts/vcluster, path: ., helm: {valuesObject: {${yaml}}}`),
  `- vars:\n    v: 0.33.1\n  tasks:\n    - helm: {name: a, chart_ref: loft/vcluster, chart_version: "{{ v }}", values: {${yaml}}}`,
  `kind: Release\nmetadata: {name: a}\nspec: {chart: {url: https://example.com/vcluster-0.33.1.tgz}, values: {${yaml}}}`,
  `{name: a, info: {status: deployed}, config: {${yaml}}, chart: {metadata: {name: vcluster, version: 0.33.1}}}`,
  `$ helm list\nNAME\tNAMESPACE\tCHART\na\tb\tvcluster-0.33.1\n$ helm -n b get values a\nUSER-SUPPLIED VALUES:\n${yaml}`,
  `install.go:1: [debug] CHART PATH: /a/vcluster-0.33.1.tgz\nNAME: a\nUSER-SUPPLIED VALUES:\n${yaml}`,
  release(`values = [yamlencode(${hcl})]`),
  `/*\n${resource.replaceAll('"a"', '"old"')}*/\n${resource}`,
  `resource "helm_release" "b" {\n  chart = "nginx"\n  values = ["a: b: c"]\n}\n${resource}`,
  `locals { v = ${hcl} }\nresource helm_release a {\n${release('timeout = var.t # a, b\nvalues = [yamlencode(local.v)]')}`,
  `resource "loft_virtual_cluster" "a" {\nname = "a"\nchart_version = "0.33.1"\nvalues = "${yaml}"\n}`,
  `apiVersion: management.loft.sh/v1
kind: VirtualClusterInstance
metadata: {name: a}
spec: {templateRef: {name: t}, parameters: "isOn: false"}
---
apiVersion: management.loft.sh/v1
kind: VirtualClusterTemplate
metadata: {name: t}
spec:
  template: {helmRelease: {chart: {version: 0.24.0}}}
  versions:
    - version: 1.0.0
      parameters: [{variable: isOn, defaultValue: "true"}]
      template: {helmRelease: {chart: {version: 0.33.1}, values: "telemetry: {enabled: {{ .Values.isOn }} }"}}`,
])('finds name, version and values in %j', async (text) => {
  expect(await importText(text)).toMatchObject({
    release: { name: 'a' },
    exactChartVersion: '0.33.1',
    values,
  })
})

test.each([
  `spec:\n  values: {${yaml}}`,
  `spec:\n  versions:\n    - template: {helmRelease: {values: "${yaml}"}}`,
  `apiVersion: v1\nkind: ConfigMap\ndata: {vcluster.yaml: "${yaml}"}`,
  'apiVersion: v1\nkind: Secret\ndata: {values.yaml: dGVsZW1ldHJ5OiB7ZW5hYmxlZDogZmFsc2V9}',
])('finds the values in %j', async (text) => {
  expect(await importText(text)).toMatchObject({ values })
})

it('reads a version that is a number in YAML', async () => {
  expect(await importText(flux('', '0.30'))).toMatchObject({ declaredChart: { minor: '0.30' } })
})

test.each([
  [flux(`values:\n  ${yaml}`), 'belong in spec.values'],
  [argo(`chart: vcluster, helm: {valueObject: {${yaml}}}`), 'belong in spec.source.helm.valuesObject'],
  [flux(`values: [{${yaml}}]`), 'is a list'],
  [flux('values:\n    {{- toYaml .Values.a | nindent 4 }}'), 'inserts {{- toYaml'],
  [flux(`values:\n    {{- if .Values.a }}\n    ${yaml}\n    {{- end }}`), 'all branches'],
  [`${flux('')}---\n${flux('values: a: b')}`, 'Another document cannot be read. Line 13'],
  [`${flux('')}apiVersion: v1\nkind: Namespace\nspec: {}`, 'begins in line 7'],
  ['# Guide\n\nUse these values\nnow.\n\n```yaml\ncontrolPlane:\n  a: b: c\n```\n\nDone: a', 'Line 8'],
  ['tenant:\n  sync: {toHost: {}}', 'are in tenant'],
  ['Name: a\nAPI Version:  helm.toolkit.fluxcd.io/v2\nKind: HelmRelease', 'kubectl describe'],
  ['NAME  NAMESPACE  REVISION  CHART\na  b  1  vcluster-0.33.1', 'helm get values a --namespace b'],
])('names what it cannot read in %j', async (text, message) => {
  const read = await importText(text)
  expect(read.ok ? read.notes.map((note) => note.message).join() : read.message).toContain(message)
})

it('finds the namespace in which Flux keeps the release', async () => {
  expect(await importText(flux('storageNamespace: b'))).toMatchObject({
    installer: { storageNamespace: 'b' },
  })
  expect(await importText(flux(''))).not.toHaveProperty('installer.storageNamespace')
})
