import { expect, test } from 'vitest'
import { madeFiles } from '../../targets/made-files.fixture.ts'
import { targetInput } from '../../targets/target-input.fixture.ts'
import { terraformTool } from './index.ts'

test('an install reads the values file next to it', async () => {
  const files = madeFiles(terraformTool, await targetInput())
  expect(files['main.tf']).toContain(`resource "helm_release" "vcluster" {
  name             = "my-vcluster"
  repository       = "https://charts.loft.sh"
  chart            = "vcluster"
  version          = "0.38.0"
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
  expect(madeFiles(terraformTool, input)['main.tf']).toContain(
    'sensitive(file("${path.module}/do-not-commit/secrets.values.yaml")),',
  )
})

test('an upgrade explains how to import the release', async () => {
  const result = terraformTool.files(await targetInput({ release: { isUpgrade: true } }))
  expect(result.ok && result.notes.join('\n')).toContain('terraform import')
})

test('a name is a literal, never a template', async () => {
  const name = '"${file("/etc/passwd")}"'
  const text = madeFiles(terraformTool, await targetInput({ release: { name } }))['main.tf']
  expect(text).toContain('name             = "\\"$${file(\\"/etc/passwd\\")}\\""')
})
