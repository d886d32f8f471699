import { expect, test } from 'vitest'
import type { JsonObject } from '../../core/text/json.ts'
import { importText } from '../import-text.ts'

const flux = (spec: string): string => `
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: x, namespace: b}
spec:
  chart: {spec: {chart: vcluster, version: 0.36.1}}
  ${spec}
`
const configMap = (namespace: string, data: string): string => `
---
apiVersion: v1
kind: ConfigMap
metadata: {name: shared, namespace: ${namespace}}
data: {values.yaml: '${data}'}
`
const helmChart = (spec: string, kind = 'HelmChart'): string => `
---
apiVersion: helm.cattle.io/v1
kind: ${kind}
metadata: {name: x, namespace: kube-system}
spec: {${kind === 'HelmChart' ? 'chart: vcluster, version: 0.36.1, ' : ''}${spec}}
`
const terraform = (body: string): string => `resource "helm_release" "x" {
  chart = "vcluster"
  version = "0.36.1"
  ${body}
}`
const entry = (fields: string): string => `
releases:
  - {name: x, chart: loft/vcluster, version: 0.36.1, ${fields}}
`
const script = (command: string): string => `cat > v.yaml <<EOF
telemetry: {enabled: false}
EOF
${command}`

const off = { telemetry: { enabled: false } }
const on = { telemetry: { enabled: true } }
const labels = (value: string): JsonObject => ({ controlPlane: { statefulSet: { labels: { team: value } } } })
const name = 'controlPlane.statefulSet.labels.team'

/** A file, values that it sets, and what the notes name. */
test.each<[string, string, JsonObject, RegExp?]>([
  [
    'values of another namespace',
    flux('valuesFrom: [{kind: ConfigMap, name: shared}]') +
      configMap('a', 'telemetry: {enabled: true}') +
      configMap('b', 'telemetry: {enabled: false}'),
    off,
  ],
  [
    'a quoted value at a path',
    flux(`valuesFrom: [{kind: ConfigMap, name: shared, targetPath: ${name}}]`) + configMap('b', '"7"'),
    labels('7'),
  ],
  [
    'a literal value at a path',
    flux(`valuesFrom: [{kind: ConfigMap, name: shared, targetPath: ${name}, literal: true}]`) +
      configMap('b', '{a,b}'),
    labels('{a,b}'),
  ],
  [
    'a secret value at a path',
    flux(`valuesFrom: [{kind: Secret, name: db, valuesKey: dsn, targetPath: ${name}}]`),
    labels('${Secret db, key dsn}'),
    /Secret db, key dsn/,
  ],
  [
    'a missing file',
    flux('valuesFrom: [{kind: Secret, name: db}]'),
    {},
    /Secret db[^]*another backing store/,
  ],
  [
    'both fields of a HelmChart',
    helmChart(
      `valuesContent: "telemetry: {enabled: true, machineID: a}", values: {telemetry: {enabled: false}}`,
    ),
    { telemetry: { enabled: false, machineID: 'a' } },
  ],
  [
    'a HelmChartConfig',
    helmChart('values: {telemetry: {enabled: true}}') +
      helmChart(`valuesContent: "telemetry: {enabled: false}"`, 'HelmChartConfig'),
    off,
  ],
  ['secrets of a HelmChart', helmChart('valuesSecrets: [{name: db, keys: [v]}]'), {}, /Secret db, key v/],
  ['write-only values', terraform(`set_wo = [{ name = "telemetry.enabled", value = "false" }]`), off],
  ['computed settings', terraform('set = var.sets'), {}, /var\.sets/],
  [
    'repeated blocks with fixed values',
    terraform(
      'dynamic "set" {\n for_each = { "telemetry.enabled" = "false" }\n content {\n name = set.key\n value = set.value\n }\n }',
    ),
    off,
  ],
  [
    'charts of a module',
    'module "addons" {\n helm_releases = { vc = { chart = "vcluster", values = [yamlencode({ telemetry = { enabled = false } })] } }\n}',
    off,
  ],
  ['repeated blocks', terraform('dynamic "set" {\n for_each = var.sets\n content {}\n }'), {}, /var\.sets/],
  ['reused values', terraform('reuse_values = true'), {}, /previous revision/],
  ['a string', entry(`setString: [{name: ${name}, value: 7}]`), labels('7')],
  [
    'a list',
    entry('set: [{name: controlPlane.proxy.extraSANs, values: [a, b]}]'),
    { controlPlane: { proxy: { extraSANs: ['a', 'b'] } } },
  ],
  [
    'a file for one value',
    entry(`set: [{name: ${name}, file: team.txt}]`),
    labels('${team.txt}'),
    /team\.txt/,
  ],
  [
    'inherited values',
    `templates: {base: {chart: loft/vcluster, values: [{telemetry: {enabled: true, machineID: a}}]}}
releases: [{name: x, inherit: [{template: base}], values: [{telemetry: {enabled: false}}]}]`,
    { telemetry: { enabled: false, machineID: 'a' } },
  ],
  [
    'the newest version of a template',
    `apiVersion: storage.loft.sh/v1
kind: VirtualClusterTemplate
spec:
  versions:
    - {version: 1.9.0, template: {helmRelease: {values: "telemetry: {enabled: true}"}}}
    - {version: 1.10.0, template: {helmRelease: {values: "telemetry: {enabled: false}"}}}`,
    off,
  ],
  ['a placeholder for all values', helmChart(`valuesContent: '{{values}}'`), {}, /\{\{values\}\}/],
  ['only comments', '# The defaults are fine.\n', {}],
  ['encrypted files', entry('secrets: [secret.yaml]'), {}, /secret\.yaml/],
  ['unknown fields', entry('values: [{telemetry: {enabled: false}}], extraValues: {a: 1}'), off, /not read/],
  [
    'settings with types',
    entry(`set_values: [{value: '${name}=7', value_type: string}, {value: telemetry.enabled=False}]`),
    { ...labels('7'), ...off },
  ],
  [
    'files and options',
    script('helm install x loft/vcluster -f v.yaml --set telemetry.machineID=a'),
    { telemetry: { enabled: false, machineID: 'a' } },
  ],
  [
    'a later upgrade',
    script('helm install x vcluster -f v.yaml\nhelm upgrade x vcluster --set telemetry.enabled=True'),
    on,
  ],
  ['variables', script(`T=7\nvcluster create x -f v.yaml --set "${name}=a$T"`), { ...off, ...labels('a7') }],
  [
    'kept values',
    'helm upgrade x loft/vcluster --reuse-values --set telemetry.enabled=false',
    off,
    /previous revision/,
  ],
])('reads or names %s', async (_, text, values, notes) => {
  const result = await importText(text)
  if (!result.ok) throw new Error(result.message)
  expect(result.values).toEqual(values)
  expect(result.notes.map(({ message }) => message).join('\n')).toMatch(notes ?? /^/)
})

test.each([
  [
    'USER-SUPPLIED VALUES:\ntelemetry: {enabled: false}\nUSER-SUPPLIED VALUES:\nsync: {toHost: {pods: {enabled: true}}}\n',
  ],
  ['```yaml\ntelemetry: {enabled: false}\n```\nor\n```yaml\ntelemetry: {enabled: true}\n```\n'],
  ['helm install a loft/vcluster --set telemetry.enabled=true\nvcluster create b\n'],
])('asks which one is meant: %j', async (text) => {
  const result = await importText(text)
  expect(result).toMatchObject({ ok: false, reason: 'several' })
  const [, second = ''] = 'options' in result ? result.options : []
  expect(await importText(text, { release: second })).toMatchObject({ ok: true })
})

test.each([
  ['flux', flux('').replace('0.36.1', '0.19.5'), 'k3s'],
  ['terraform', terraform('').replace('"vcluster"', '"vcluster-k0s"').replace('0.36.1', '0.11.2'), 'k0s'],
  ['helmfile', entry('namespace: x').replace('loft/vcluster, version: 0.36.1', 'loft/vcluster-eks'), 'eks'],
  ['helm', 'helm install x loft/vcluster-k8s --version 0.19.x', 'k8s'],
  ['vcluster', 'vcluster create x --distro k8s --chart-version v0.15.0', 'k8s'],
])('converts a release without values of an old chart: %s', async (_, text, converted) => {
  expect(await importText(text)).toMatchObject({ ok: true, convertedFromDistro: converted })
})
