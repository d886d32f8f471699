import { expect, it, test } from 'vitest'
import { importText } from '../import-text.ts'
import { wrapFileAsPseudoObject } from '../objects/references.ts'

const main = `
resource "helm_release" "a" {
  name       = "\${var.team}-vcluster"
  repository = "https://charts.loft.sh"
  chart      = var.chart
  version    = local.version
}
locals { version = var.chart_version }
`
const variables = `
variable "team" { default = "blue" }
variable "chart" { default = "vcluster" }
variable "chart_version" {
  type    = string
  default = "0.30.1"
}
`
const around = [
  wrapFileAsPseudoObject('live/main.tf', main),
  wrapFileAsPseudoObject('live/variables.tf', variables),
  wrapFileAsPseudoObject('test/variables.tf', variables.replace('0.30.1', '0.31.0')),
]

it('uses the defaults in the same folder', async () => {
  const read = await importText(main, { path: './live/main.tf', objectsFromOtherFiles: around })
  expect(read).toMatchObject({ exactChartVersion: '0.30.1', release: { name: 'blue-vcluster' } })
  expect(read.ok && read.notes.map(({ message }) => message).join()).toContain('var.chart_version')
})

test.each(['terraform.tfvars', 'live.auto.tfvars'])('prefers the values in %s', async (name) => {
  const own = wrapFileAsPseudoObject(`live/${name}`, 'chart_version = "0.32.1"\n')
  expect(
    await importText(main, { path: 'live/main.tf', objectsFromOtherFiles: [...around, own] }),
  ).toMatchObject({
    exactChartVersion: '0.32.1',
  })
})

it('does not call an unknown chart from the repository of vCluster another one', async () => {
  expect(await importText(main)).toMatchObject({ ok: true, exactChartVersion: null })
})

it('does not take an unknown chart from elsewhere for vCluster', async () => {
  const read = await importText(main.replace('charts.loft.sh', 'charts.example.com'))
  expect(read).toMatchObject({
    reason: 'unrecognised',
    message: expect.stringContaining('var.chart') as string,
  })
})
