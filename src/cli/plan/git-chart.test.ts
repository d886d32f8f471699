import { describe, expect, test } from 'vitest'
import { tryRun } from '../try-run.fixture.ts'
import { computeEditedFiles } from '../../repositories/index.ts'

const url = 'https://github.com/loft-sh/vcluster.git'
const values = (tag: string): string => `{ controlPlane: { statefulSet: { image: { tag: "${tag}" } } } }`
const argo = (revision: string, tag: string): string => `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: { name: shop }
spec:
  destination: { namespace: shop }
  source:
    repoURL: ${url}
    path: chart
    targetRevision: ${revision}
    helm:
      valuesObject: ${values(tag)}
`
const flux = (revision: string, tag: string): string => `apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: { name: loft, namespace: shop }
spec: { url: "${url}", ref: { tag: ${revision} } }
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: { name: shop, namespace: shop }
spec:
  chart: { spec: { chart: ./chart, sourceRef: { kind: GitRepository, name: loft } } }
  values: ${values(tag)}
`
const helmfile = (revision: string, tag: string): string => `releases:
  - name: shop
    chart: git::${url}@chart?ref=${revision}
    values:
      - ${values(tag)}
`

describe.each(Object.entries({ argo, flux, helmfile }))('%s', (name, build) => {
  test.each(['a', `a/${name}.yaml`])(
    'lint %s reads only a release tag, and keeps the image tag',
    async (path) => {
      const lint = async (revision: string, tag: string): Promise<string> => {
        const { out, err } = await tryRun(['lint', path, '-o', 'json'], {
          [`a/${name}.yaml`]: build(revision, tag),
        })
        expect(out).not.toContain('Use the default tag')
        return out + err
      }
      expect(await lint('v0.34.0', '0.33.0')).toContain('Use 0.34.0')
      expect(await lint('v0.34.0', '')).toContain('image-tag-git-chart')
      expect(await lint('v0.34', 'latest')).toContain('its version is unknown')
      expect(await lint('main', '0.33.0')).not.toContain('image-tag-chart-skew')
    },
  )
})

test.each(Object.entries({ argo, flux }))('an upgrade with %s moves both tags', async (_, build) => {
  const files = {
    'a/f.yaml': build('v0.35.1', '0.35.1'),
    'b/f.yaml': build('v0.36.1', '0.36.1'),
    'c/f.yaml': build('main', '0.36.1'),
  }
  const oldFiles = [{ name: 'f.yaml', text: files['a/f.yaml'] }]
  const newValues = { controlPlane: { statefulSet: { image: { tag: '0.36.1' } } } }
  const edited = await computeEditedFiles(oldFiles, [{ label: 'shop', version: '0.36.1', values: newValues }])
  expect(edited.files[0]?.text).toBe(files['b/f.yaml'])
  const plan = (...args: string[]) => tryRun(['plan', ...args], files)
  expect(await plan('--from', 'a', '--to', 'b')).toMatchObject({
    code: 0,
    out: expect.stringContaining('0.36.1'),
  })
  expect(await plan('--from', 'b', '--to', 'c')).toMatchObject({ code: 1 })
  expect((await plan('--from', 'a/f.yaml', '--to', 'b/f.yaml', '--values', '0.36')).out).toBe(
    files['b/f.yaml'],
  )
})
