import { expect, test } from 'vitest'
import { applyPatch } from '../../../apply.ts'
import { defaultConfig, type Release } from '../../../config.ts'
import { buildBundleFiles } from '../bundle.ts'
import { buildDownloadFiles, getDownloadFormat } from '../targets.ts'
import { targetInput, targets } from './target-input.fixture.ts'
import { findHostlessInstaller } from './target.ts'

const secret = { platform: { token: 's3cret' } }

test('the bundle contains each file once and starts with a README', async () => {
  const names = buildBundleFiles(await targetInput()).map(({ name }) => name)
  expect(names[0]).toBe('README.md')
  expect(names).toEqual(
    expect.arrayContaining([
      'helm-install.sh',
      'vcluster-create.sh',
      'values.yaml',
      'argocd/my-vcluster.yaml',
      'flux/my-vcluster.yaml',
      'terraform/main.tf',
      'terraform/values.yaml',
      'kustomize/kustomization.yaml',
      'kustomize/manifests/01-serviceaccount-vc-my-vcluster.yaml',
      'cluster-api/my-vcluster.yaml',
    ]),
  )
  expect(new Set(names).size).toBe(names.length)
})

test('file names are safe in any archive', async () => {
  for (const { name } of buildBundleFiles(await targetInput({ overrides: secret, split: true })))
    expect(name).toMatch(/^(?:[a-z-]+\/)*(?:\.gitignore|[A-Za-z0-9][\w.-]*\.(?:md|sh|yaml|tf))$/)
})

test('the README lists every folder and what is missing', async () => {
  const [readme] = buildBundleFiles(await targetInput({ overrides: { nonsense: true } }))
  expect(readme?.text).toContain('## Kustomize\n\nNot included.')
  expect(readme?.text).toContain('`flux/my-vcluster.yaml`')
})

test('a release name cannot inject Markdown into the README', async () => {
  const name = '<b>x</b>\n# Title [a](http://b) `c`'
  const [readme] = buildBundleFiles(await targetInput({ release: { name } }))
  expect(readme?.text).not.toMatch(/<b>|^# Title|(?<!\\)\[a/m)
})

test('every target has its own ID and files', async () => {
  const input = await targetInput()
  expect(new Set(targets.map(({ id }) => id)).size).toBe(targets.length)
  for (const target of targets) {
    const result = target.buildFiles(input)
    const names = result.ok ? result.files.map(({ name }) => name) : []
    expect(names.length).toBeGreaterThan(0)
    expect(new Set(names).size).toBe(names.length)
  }
})

test.each(targets.filter(({ id }) => !findHostlessInstaller(getDownloadFormat(id))))(
  '$title warns about names that will be rejected',
  async (target) => {
    const notes = async (release: Partial<Release>): Promise<number> => {
      const result = target.buildFiles(await targetInput({ release }))
      return result.ok ? result.notes.length : 0
    }
    expect(await notes({ name: 'No Name!', namespace: 'a.b' })).toBe((await notes({})) + 2)
  },
)

test('the Flux file for an upgrade keeps the Namespace and the storage of Helm', async () => {
  const installer = { tool: 'flux', name: 'a', namespace: 'flux-system', storageNamespace: 'team' } as const
  const input = await targetInput({ release: { isUpgrade: true } })
  const config = applyPatch(input.config, {
    cluster: { previous: { chart: defaultConfig.chart, values: {}, installer } },
  })
  expect(JSON.stringify(buildDownloadFiles('flux', { ...input, config }))).toMatch(
    /kind: Namespace.*prune: disabled.*storageNamespace: team/,
  )
})
