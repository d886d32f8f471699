import { expect, test } from 'vitest'
import { updateInstallerFile } from './rewrite.ts'
import { patchAndVerifyEmbeddedValues } from './write-values-back.ts'

const wanted = (values: string, version = '0.36.1') => ({ release: 'team', values, version })

const helmRelease = `# Ours.
apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: loft, namespace: tenants}
spec: {url: https://charts.loft.sh, interval: 1h}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  name: team
  namespace: tenants
spec:
  interval: 7m # not too often
  chart:
    spec:
      chart: vcluster
      version: "0.35.3" # renovate
      sourceRef: {kind: HelmRepository, name: loft}
  dependsOn:
    - name: cert-manager
  values:
    # Three pods.
    controlPlane:
      statefulSet:
        highAvailability:
          replicas: 3 # one per node

  install: {crds: Skip}
`
const values = (replicas: number, more = ''): string => `# Three pods.
controlPlane:
  statefulSet:
    highAvailability:
      replicas: ${replicas} # one per node
${more}`

test('a HelmRelease keeps everything except version and values', async () => {
  const text = helmRelease.replace('0.35.3', '0.36.1').replace('replicas: 3', 'replicas: 5')
  expect(await updateInstallerFile(helmRelease, wanted(values(5)))).toEqual({ text, unwrittenParts: [] })
  const isSame = await updateInstallerFile(helmRelease, wanted(values(3), '0.35.3'))
  expect(isSame).toEqual({ text: helmRelease, unwrittenParts: [] })
})

test('comments of the values editor are included', async () => {
  const result = await updateInstallerFile(
    helmRelease,
    wanted(values(3, '# More.\ntelemetry:\n  enabled: false\n')),
  )
  expect(result?.text).toContain(
    '# one per node\n    # More.\n    telemetry:\n      enabled: false\n\n  install:',
  )
})

const application = (helm: string): string => `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: team, namespace: argocd, annotations: {a: b}}
spec:
  project: tenants # not the default
  source:
    repoURL: https://charts.loft.sh
    chart: vcluster
    targetRevision: 0.35.3
${helm}
  destination: {name: host, namespace: tenants}
`

test.each([
  ['a text', '    helm:\n      values: |\n        # Ours.\n        telemetry:\n          enabled: REPLACE'],
  ['a map', '    helm:\n      releaseName: team\n      valuesObject: {telemetry: {enabled: REPLACE}}'],
])('an Application with %s', async (_, helm) => {
  const [before, after] = ['true', 'false'].map((flag) => application(helm.replace('REPLACE', flag)))
  const text = helm.includes('Ours') ? '# Ours.\n' : ''
  const result = await updateInstallerFile(before ?? '', wanted(`${text}telemetry:\n  enabled: false\n`))
  expect(result).toEqual({ text: after?.replace('0.35.3', '0.36.1'), unwrittenParts: [] })
})

test('values are added to a file that has none', async () => {
  const result = await updateInstallerFile(
    application(''),
    wanted('telemetry:\n  enabled: false\n', '0.35.3'),
  )
  expect(result?.unwrittenParts).toEqual([])
  expect(result?.text).toContain('valuesObject:')
  expect(result?.text).toContain('project: tenants # not the default')
})

test('settings that override the values are reported, and values are not written in vain', async () => {
  const set = '    helm:\n      parameters:\n        - {name: telemetry.enabled, value: "true"}'
  const result = await updateInstallerFile(application(set), wanted('telemetry:\n  enabled: false\n'))
  expect(result).toEqual({ text: application(set).replace('0.35.3', '0.36.1'), unwrittenParts: ['values'] })
  const other = await updateInstallerFile(
    application(set),
    wanted('telemetry:\n  enabled: true\nsync:\n  toHost:\n    ingresses:\n      enabled: true\n'),
  )
  expect(other?.unwrittenParts).toEqual([])
})

const terraform = (tail: string): string => `provider "helm" {
  kubernetes { config_path = "~/.kube/config" }
}

resource "helm_release" "team" {
  name       = "team"
  namespace  = "tenants"
  repository = "https://charts.loft.sh"
  chart      = "vcluster"
  version    = "0.35.3"
  timeout    = 900 # slow disks
  ${tail}
}
`

test('Terraform with inline values, and with a separate file', async () => {
  const inside = terraform('values = [<<-EOT\n    # Ours.\n    telemetry:\n      enabled: true\n  EOT\n  ]')
  expect(await updateInstallerFile(inside, wanted('# Ours.\ntelemetry:\n  enabled: false\n'))).toEqual({
    text: inside.replace('0.35.3', '0.36.1').replace('true', 'false'),
    unwrittenParts: [],
  })
  for (const template of ['${HOME}', '"%{ if a }"'])
    expect(
      await updateInstallerFile(inside, wanted(`telemetry:\n  machineID: ${template}\n`)),
    ).toHaveProperty('unwrittenParts', ['values'])
  const beside = terraform('values = [file("values.yaml")]')
  expect(await updateInstallerFile(beside, wanted('telemetry:\n  enabled: false\n'))).toEqual({
    text: beside.replace('0.35.3', '0.36.1'),
    unwrittenParts: ['values'],
  })
})

test('a version that is not in the file stays open', async () => {
  const range = helmRelease.replace('0.35.3', '0.35.x')
  expect((await updateInstallerFile(range, wanted(values(3), '0.35.3')))?.text).toBe(range)
  const elsewhere = helmRelease.replace(
    / {2}chart:\n(?: {4}.*\n)+/,
    '  chartRef: {kind: OCIRepository, name: v}\n',
  )
  expect(await updateInstallerFile(elsewhere, wanted(values(3)))).toEqual({
    text: elsewhere,
    unwrittenParts: ['version'],
  })
})

const script = (server: string): string =>
  `cat > v.yaml <<EOF\nexportKubeConfig:\n  server: ${server}\nEOF\nhelm install x loft/vcluster -f v.yaml\n`

test('values in a script get no signs that the shell replaces', async () => {
  const to = (server: string) =>
    patchAndVerifyEmbeddedValues(script('a'), { exportKubeConfig: { server } }, {})
  expect(await to('b')).toBe(script('b'))
  expect(await to('$b')).toBeNull()
})
