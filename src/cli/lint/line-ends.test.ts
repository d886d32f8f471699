import { expect, test } from 'vitest'
import { tryRun } from '../try-run.fixture.ts'

const values = `# Small, vCluster 0.36.1
# Name shop, namespace team.
controlPlane:
  statefulSet:
    annotations:
      script: |
        one
        two
`
const release = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: shop, namespace: team}
spec:
  chart: {spec: {chart: vcluster, version: 0.36.1}}
`
const damage = (text: string) => text.replaceAll('\n', '\r\r\n')

test('a file with CR CR LF renders like the intact one, with its header', async () => {
  const render = (text: string) => tryRun(['render', '-f', 'v.yaml'], { 'v.yaml': text })
  expect(await render(damage(values))).toEqual(await render(values))
})

test.each([
  { path: 'r/v.yaml', text: values },
  { path: 'r', text: release },
])('lint $path warns about CR CR LF, and --fix saves CRLF', async ({ path, text }) => {
  const files: Record<string, string> = {
    'r/v.yaml': damage(text),
    'r/kustomization.yaml': 'resources: [v.yaml]',
  }
  expect((await tryRun(['lint', path], files)).out.match(/warning line-ends-damaged/g)).toHaveLength(1)
  const writeFile = async (name: string, newText: string) => void (files[name] = newText)
  const { out } = await tryRun(['lint', path, '--fix', '--write'], files, { writeFile })
  expect(files['r/v.yaml']).toBe(text.replaceAll('\n', '\r\n'))
  expect(out).not.toContain('line-ends-damaged')
})

test.each([
  { path: 'r/v.yaml', text: `${values}# vcluster-wizard: accept store-shared: unused\nunknown: 1\n` },
  { path: 'r/v.yaml', text: `${values}a: [\nb: 1\n` },
  { path: 'r', text: `kind: Namespace\n---\n${release}  values:\n    unknown: 1\n` },
])('lint $path reports the same lines with CR as with LF', async ({ path, text }) => {
  const lint = (lineEnd: string) =>
    tryRun(['lint', path], {
      'r/v.yaml': text.replaceAll('\n', lineEnd),
      'r/kustomization.yaml': 'resources: [v.yaml]',
    })
  expect(await lint('\r')).toEqual(await lint('\n'))
})
