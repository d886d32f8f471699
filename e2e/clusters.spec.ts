import { faultsIn } from './looks.ts'
import { expectFit } from './overflow.ts'
import { expect, test } from './page.ts'

const helmRelease = (
  name: string,
  version: string,
  values: string,
): string => `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: ${name}, namespace: team}
spec:
  chart: {spec: {chart: vcluster, version: ${version}}}
  values: {${values}}
`

const files = [
  ['checkout-with-a-long-name', '0.35.3', 'deploy: {volumeSnapshotController: {enabled: true}}'],
  ['data-science', '0.32.3', 'controlPlane: {distro: {k3s: {enabled: true}}}'],
  ['broken', '0.36.0', '['],
].map(([name = '', version = '', values = '']) => ({
  name: `${name}.yaml`,
  mimeType: 'application/yaml',
  buffer: Buffer.from(helmRelease(name, version, values)),
}))

test('several clusters fit the window and are accessible, with one opened by keyboard', async ({
  wizard,
  page,
}) => {
  await wizard.open('open')
  await page.getByLabel('Choose files').setInputFiles(files)
  await expect(page.getByRole('heading', { name: 'Upgrade 2 of 2 clusters' })).toBeFocused()
  const cluster = page.getByRole('button', { name: 'data-science' })
  await cluster.focus()
  await page.keyboard.press('Enter')
  await expect(page.getByRole('region', { name: 'Changes in data-science.yaml' })).toBeVisible()
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme })
    expect(await faultsIn(page)).toEqual([])
  }
  for (const width of [1024, 390, 320]) {
    await page.setViewportSize({ width, height: 844 })
    await expectFit(page, `clusters, ${width}`)
  }
})
