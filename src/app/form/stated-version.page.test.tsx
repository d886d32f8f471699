import { screen, waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { loadExactCatalog } from '../../core/chart/catalog/load-catalog.ts'
import { applyPatch, defaultConfig, encodeLink } from '../../core/index.ts'
import { dumpYaml } from '../../core/text/values/write-yaml.ts'
import { newestOf } from '../../testing/versions.fixture.ts'
import { openPage, type TestPage, visitPage } from '../page.fixture.tsx'

const download = '# For vCluster 0.38.0\n# Name shop, namespace team.\ntelemetry:\n  enabled: false\n'
const newest = newestOf('0.38')

async function paste(text = download): Promise<TestPage> {
  const page = await openPage()
  await page.user.click(screen.getByRole('link', { name: 'Open existing' }))
  await page.user.click(await screen.findByRole('textbox', { name: 'Running configuration' }))
  await page.user.paste(text)
  return page
}

test('a new cluster keeps the release of its file, and Distro offers the newest and the way back', async () => {
  const { user, values, step } = await paste()
  await user.click(await screen.findByRole('button', { name: 'Start a new cluster from it' }))
  await waitFor(() => expect(values()).toContain('vCluster 0.38.0'))
  await step(/^Distro/)
  await user.click(await screen.findByRole('button', { name: `Use ${newest}` }))
  await waitFor(() => expect(values()).toContain(`vCluster ${newest}`))
  expect(screen.queryByRole('button', { name: `Use ${newest}` })).toBeNull()
  await user.selectOptions(screen.getByRole('combobox', { name: 'vCluster version' }), '0.38.0')
  await waitFor(() => expect(values()).toContain('vCluster 0.38.0'))
})

test('a file that was never deployed keeps its release', async () => {
  const { user, values, config } = await paste()
  await user.click(await screen.findByRole('button', { name: 'Open' }))
  const notInstalled = await screen.findByRole('button', { name: 'Treat as not installed' })
  expect(screen.queryByRole('combobox', { name: 'Running version' })).toBeNull()
  await user.click(notInstalled)
  await waitFor(() => expect(config().cluster.previous).toBeNull())
  expect(values()).toContain('vCluster 0.38.0')
})

test('complete values keep the images that the entered release does not have by default', async () => {
  // The user of 0.36.4 has kept both images of 0.36.3.
  const { defaults } = (await loadExactCatalog('0.36', '0.36.3')) ?? { defaults: {} }
  const { user, config } = await paste(`COMPUTED VALUES:\n${dumpYaml(defaults)}`)
  await user.type(await screen.findByRole('textbox', { name: 'Running version' }), '0.36.4')
  await screen.findByText(/2 settings/)
  await user.click(screen.getByRole('button', { name: 'Open' }))
  await waitFor(() =>
    expect(JSON.stringify(config().cluster.previous?.values)).toMatch(/3\.6\.8-0.*v1\.36\.0/),
  )
})

test('complete values of an earlier patch release are not opened as those of the newest', async () => {
  const { defaults } = (await loadExactCatalog('0.36', '0.36.3')) ?? { defaults: {} }
  const { user, config } = await paste(`COMPUTED VALUES:\n${dumpYaml(defaults)}`)
  const field = await screen.findByRole('textbox', { name: 'Running version' })
  await user.type(field, '0.36{Enter}')
  await screen.findByText(/^Add the patch number/)
  expect(config().cluster.previous).toBeNull()
  await user.type(field, '.3')
  await waitFor(() => expect(screen.getByRole('button', { name: 'Open' })).toHaveProperty('disabled', false))
  await user.click(screen.getByRole('button', { name: 'Open' }))
  await waitFor(() => expect(config().cluster.previous).toMatchObject({ version: '0.36.3' }))
  expect(config().overrides).toEqual({})
})

test('a link to a package that this site lacks keeps its patch release', async () => {
  const linked = { ...defaultConfig, chart: '0.38.0@0123456789abcdef' }
  const { config } = await visitPage(encodeLink(linked, defaultConfig).fragment)
  await waitFor(() => expect(config()).toMatchObject({ chart: '0.38', version: '0.38.0' }))
})

test('the plan checks a running version without a patch number, until Changes is told it', async () => {
  const { user, step } = await openPage({
    config: applyPatch(defaultConfig, {
      overrides: { telemetry: { enabled: false } },
      cluster: { previous: { chart: '0.38', values: {} }, confirmed: ['name', 'installer'] },
    }),
  })
  const readPlan = async (): Promise<string> => {
    await step(/^Apply/)
    await screen.findByRole('button', { name: 'Copy for the pull request' })
    await user.click(screen.getByRole('button', { name: 'Copy for the pull request' }))
    const text = await waitFor(() => navigator.clipboard.readText())
    await step(/^Changes/)
    return text
  }
  const guessed = await readPlan()
  expect(guessed).toContain(`this plan is for vCluster ${newest}`)

  const select = await within(screen.getByRole('main')).findByRole('combobox', { name: 'Running version' })
  await user.selectOptions(select, '0.38.0')
  await screen.findByText(/^It runs vCluster 0\.38\.0/)
  expect(select.isConnected).toBe(true)
  const stated = await readPlan()
  expect(stated).toContain('--version=0.38.0')
  expect(stated).not.toContain('this plan is for vCluster')
})
