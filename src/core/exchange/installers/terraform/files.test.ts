import { expect, test } from 'vitest'
import { madeFiles } from '../shared/made-files.fixture.ts'
import { offlineValues, targetInput } from '../shared/target-input.fixture.ts'
import { terraformInstaller } from './index.ts'
import { newestOf } from '../../../../testing/versions.fixture.ts'

test('an install reads the values file next to it', async () => {
  const files = madeFiles(terraformInstaller, await targetInput())
  expect(files['main.tf']).toContain(`resource "helm_release" "vcluster" {
  name             = "my-vcluster"
  repository       = "https://charts.loft.sh"
  chart            = "vcluster"
  version          = "${newestOf('0.38')}"
  namespace        = "vcluster-my-vcluster"
  create_namespace = true
  reset_values     = true
  timeout          = 600

  values = [
    file("\${path.module}/values.yaml"),
  ]
}
`)
  expect(Object.keys(files)).toEqual(['main.tf', 'values.yaml'])
})

test('plans do not show secret values', async () => {
  const input = await targetInput({
    overrides: { platform: { token: 'abc' } },
    split: true,
  })
  expect(madeFiles(terraformInstaller, input)['main.tf']).toContain(`
    file("\${path.module}/values.yaml"),
    sensitive(file("\${path.module}/do-not-commit/secrets.values.yaml")),
`)
  expect(terraformInstaller.buildFiles(input)).toMatchObject({
    notes: expect.arrayContaining([expect.stringContaining('state contains the secret values')]),
  })
})

test.each([
  [false, 'After a failed installation'],
  [true, 'If Terraform does not manage the release yet'],
])('explains when to import the release (upgrade: %s)', async (isUpgrade, occasion) => {
  const input = await targetInput({ release: { name: 'shop', namespace: 'team', isUpgrade } })
  expect(terraformInstaller.buildFiles(input)).toMatchObject({
    files: [{ language: 'hcl', text: expect.stringContaining(`create_namespace = ${!isUpgrade}`) }, {}],
    notes: [
      expect.stringContaining('Configure the provider'),
      expect.stringMatching(`^${occasion}.*terraform import helm_release.vcluster team/shop`),
    ],
  })
})

test("without internet access, the chart comes from the user's registry", async () =>
  expect(madeFiles(terraformInstaller, await targetInput({ overrides: offlineValues }))['main.tf']).toMatch(
    /source += "hashicorp\/helm"[^]*repository += "oci:\/\/registry.example\/charts"/,
  ))

test('a name is a literal, never a template', async () => {
  const name = '"${file("/etc/passwd")}"'
  const text = madeFiles(terraformInstaller, await targetInput({ release: { name } }))['main.tf']
  expect(text).toContain('name             = "\\"$${file(\\"/etc/passwd\\")}\\""')
})
