import { describe, expect, it, test } from 'vitest'
import { importText } from '../import-text.ts'

const ingress = { sync: { toHost: { ingresses: { enabled: true } } } }
const values = 'sync: {toHost: {ingresses: {enabled: true}}}'

describe('an object without its first lines', () => {
  test.each([
    [
      'flux',
      `metadata: {name: a}\nspec:\n  chart: {spec: {chart: vcluster, version: 0.30.1}}\n  values: {${values}}`,
    ],
    ['flux', `chart: {spec: {chart: vcluster, version: 0.30.1}}\nvalues: {${values}}`],
    [
      'argo-cd',
      `source:\n  chart: vcluster\n  repoURL: a\n  targetRevision: 0.30.1\n  helm: {valuesObject: {${values}}}`,
    ],
    [
      'argo-cd',
      `- repoURL: a\n  chart: vcluster\n  targetRevision: 0.30.1\n  helm:\n    values: |\n      ${values}`,
    ],
    ['helm-chart', `spec:\n  chart: vcluster\n  version: 0.30.1\n  valuesContent: |\n    ${values}`],
    ['cluster-api', `helmRelease:\n  chart: {version: 0.30.1}\n  values: |\n    ${values}`],
  ])('is read as %s: %s', async (kind, text) => {
    expect(await importText(text)).toMatchObject({ kind, exactChartVersion: '0.30.1', values: ingress })
  })

  it('is not assumed for other files with the same fields', async () => {
    expect(await importText('source: {repoURL: https://git.example.com/a.git}\napps: [a]')).toMatchObject({
      reason: 'unrecognised',
    })
  })

  it('explains lines that are indented less than the first one', async () => {
    const text = '    chart: vcluster\n    version: 0.30.1\nvalues:\n  telemetry: {}\n'
    expect(await importText(text)).toMatchObject({
      ok: false,
      message: expect.stringContaining('Line 3') as string,
    })
  })
})

test.each(['Helmrelease', 'HelmRelase', 'Ｈｅｌｍｒｅｌｅａｓｅ'])(
  'reads the kind %s with a note',
  async (kind) => {
    const text = `
apiVersion: helm.toolkit.fluxcd.io/v2
kind: ${kind}
metadata: {name: a}
spec:
  chart: {spec: {chart: vcluster, version: 0.30.1}}
  values: {${values}}`
    const read = await importText(text)
    expect(read).toMatchObject({ values: ingress, installer: { tool: 'flux', name: 'a' } })
    expect(read.ok && read.notes[0]?.message).toContain(`kind "${kind}" is not known`)
  },
)
