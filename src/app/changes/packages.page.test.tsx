import { screen } from '@testing-library/react'
import { expect, onTestFinished, test } from 'vitest'
import { type ChartTexts, packed } from '../../core/chart/package/charts.fixture.ts'
import { openChartPackage } from '../../core/chart/package/open-package.ts'
import { getChartSource, provideChartSource } from '../../core/chart/releases/chart-source.ts'
import { execFileSync } from '../../testing/child-process.setup.ts'
import { openPage } from '../page.fixture.tsx'

// The fixture reads a file by its URL, which fails in the page's test environment.
const printChart = `import('./scripts/generate/charts/next-minor.fixture.ts')
  .then(({ buildNextChart }) => console.log(JSON.stringify(buildNextChart('0.99.0'))))`
const chartJson = execFileSync(process.execPath, ['--import', 'tsx', '-e', printChart], { encoding: 'utf8' })

const openVersion = (version: string) =>
  openChartPackage(packed(JSON.parse(chartJson.replaceAll('0.99.0', version)) as ChartTexts), 0)

async function listVersion(version: string) {
  const { catalog } = await openVersion(version)
  return { version, id: catalog.minor, file: `vcluster-${version}.tgz`, verified: '2026-12-01' }
}

test(
  'a running package is upgraded to its listed patch release, which is not called safe',
  { timeout: 120_000 },
  async () => {
    const patch = await listVersion('0.99.1')
    const listed = [patch, await listVersion('0.99.0')]
    const { user, step } = await openPage()
    await user.click(screen.getByRole('link', { name: 'Open existing' }))
    await user.click(await screen.findByRole('textbox', { name: 'Running configuration' }))
    const getPageSource = getChartSource
    onTestFinished(() => provideChartSource(getPageSource))
    provideChartSource(() => ({ listed, openPackage: ({ version }) => openVersion(version) }))
    await user.paste(`apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: team, namespace: tenants}
spec: {chart: {spec: {chart: vcluster, version: 0.99.0}}}
`)
    await user.selectOptions(await screen.findByRole('combobox', { name: 'Target version' }), patch.id)
    await screen.findByRole('link', { name: `Release notes: ${patch.version}` })
    expect(screen.getByRole('main').textContent).toContain('Not fully checked')
    await step(/^Apply/)
    await screen.findByRole('button', { name: 'Copy for the pull request' })
    expect(screen.getByRole('main').textContent).toMatch(
      /Read the release notes.*Replace the text that you pasted/s,
    )
    expect(document.body.textContent).not.toMatch(/@[\da-f]{16}/)
  },
)
