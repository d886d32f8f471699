import { screen, waitFor } from '@testing-library/react'
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate'
import { expect, test } from 'vitest'
import { recordedOutput } from '../recorded-outputs.fixture.tsx'
import { useClusters } from '../base/state/clusters.ts'
import { openPage, type TestPage, savedBy } from '../page.fixture.tsx'
import { newestOf } from '../../testing/versions.fixture.ts'

const helmRelease = (name: string, version: string, values = ''): string => `# Owned by ${name}.
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: ${name}, namespace: team}
spec:
  chart:
    spec: {chart: vcluster, version: ${version}}
  values:
    telemetry: {enabled: false}
${values}`

const files = {
  'blue.yaml': helmRelease('blue', '0.34.1'),
  'snapshots.yaml': helmRelease(
    'snapshots',
    '0.35.3',
    '    deploy: {volumeSnapshotController: {enabled: true}}\n',
  ),
  'broken.yaml': helmRelease('broken', '0.35.3', '    sync: [\n'),
  'deployment.yaml': 'kind: Deployment\n',
}

/** Selects files like a user. */
async function choose(given: readonly File[]): Promise<TestPage> {
  const page = await openPage({ at: 'open' })
  const input = await screen.findByLabelText('Choose files', { selector: 'input' })
  await page.user.upload(input, [...given])
  return page
}

const zipped = (names: readonly (keyof typeof files)[]): File =>
  new File([zipSync(Object.fromEntries(names.map((name) => [name, strToU8(files[name])])))], 'fleet.zip')

const row = (name: string): HTMLElement => screen.getByRole('button', { name, expanded: false })

test('lists several clusters with their next step, and saves the changes', { timeout: 60_000 }, async () => {
  const { user } = await choose(Object.entries(files).map(([name, text]) => new File([text], name)))
  await screen.findByRole('heading', { name: 'Upgrade 2 of 2 clusters' })
  await screen.findByText('1 other file does not install vCluster.')
  expect(screen.getAllByRole('rowheader').map(({ textContent }) => textContent)).toEqual([
    'broken.yaml',
    'snapshots',
    'blue',
  ])
  screen.getByText(/^Line 10/)

  await user.click(row('blue'))
  const lines = await screen.findByRole('region', { name: 'Changes in blue.yaml' })
  expect(lines.textContent).toContain('-      spec: {chart: vcluster, version: 0.34.1}\n+      spec:')
  await user.click(screen.getByRole('button', { name: 'Copy for the pull request' }))
  await waitFor(async () =>
    expect(await navigator.clipboard.readText()).toContain(`### blue, 0.34.1 to ${newestOf('0.35')}`),
  )

  const zip = await savedBy(() => user.click(screen.getByRole('button', { name: 'Download 1 change' })))
  const saved = unzipSync(new Uint8Array(await zip.arrayBuffer()))
  expect(Object.entries(saved).map(([name, data]) => [name, strFromU8(data)])).toEqual([
    ['blue.yaml', files['blue.yaml'].replace('0.34.1', newestOf('0.35'))],
  ])
  await screen.findByText(/Not in the zip file.*: snapshots$/)

  await user.click(screen.getByRole('radio', { name: 'All' }))
  await user.keyboard('/snap')
  expect(screen.queryByRole('button', { name: 'blue' })).toBeNull()
  await user.click(row('snapshots'))
  await user.click(screen.getByRole('button', { name: 'Open snapshots' }))
  await screen.findByRole('heading', { name: 'Changes to "snapshots"' })
  await user.click(screen.getByRole('link', { name: 'Open existing' }))
  await user.click(await screen.findByRole('link', { name: '2 clusters' }))
  await screen.findByRole('heading', { name: 'Upgrade 2 of 2 clusters' })
})

test('opens a zip file, and one file in it as usual', { timeout: 60_000 }, async () => {
  await choose([zipped(['blue.yaml', 'snapshots.yaml'])])
  await screen.findByText('fleet.zip')
  await choose([zipped(['blue.yaml'])])
  await screen.findByRole('heading', { name: 'Changes to "blue"' })
  await choose([new File(['PK\u0003\u0004'], 'damaged.zip')])
  expect(await screen.findByText('The zip file is damaged.')).toBeTruthy()
})

test('one file with several clusters opens as the list', async () => {
  await choose([new File([`${files['blue.yaml']}---\n${files['snapshots.yaml']}`], 'all.yaml')])
  expect(await screen.findByRole('heading', { name: 'Upgrade 2 of 2 clusters' })).toBeTruthy()
})

test('opens a release although we did not find what installs it', { timeout: 60_000 }, async () => {
  const entryPoint = `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: all, namespace: flux-system}
spec: {path: ./west, sourceRef: {kind: GitRepository, name: flux-system}}
`
  const zip = zipSync({
    'west/self.yaml': strToU8(entryPoint),
    'east/blue.yaml': strToU8(files['blue.yaml']),
  })
  const { user } = await choose([new File([zip], 'fleet.zip')])
  await screen.findByText('We did not find what installs it.')
  await user.click(row('blue'))
  const lines = await screen.findByRole('region', { name: 'Changes in east/blue.yaml' })
  expect(lines.textContent).toContain(`version: ${newestOf('0.35')}`)
  await user.click(screen.getByRole('button', { name: 'Open blue' }))
  await screen.findByRole('heading', { name: 'Changes to "blue"' })
})

test('the output of kubectl lists what runs, the worst first', async () => {
  useClusters.setState(useClusters.getInitialState())
  const { user } = await openPage({ at: 'clusters' })
  await user.click(await screen.findByRole('button', { name: 'List all your virtual clusters' }))
  await user.click(await screen.findByRole('textbox', { name: 'Paste the output' }))
  await user.paste(`${recordedOutput('nodes-down/host')}\n${recordedOutput('nodes-down/running')}`)
  await screen.findByRole('heading', { name: 'crm is down' })
  expect(screen.getAllByRole('rowheader').map(({ textContent }) => textContent)).toEqual([
    'crmDown: no control-plane pod is left',
    'shopWorks with 2 of 3 etcd members',
    'testWorks',
  ])
  await user.click(screen.getByRole('button', { name: 'crm' }))
  screen.getByRole('link', { name: 'Steps to repair' })
})

test('the outputs of the two commands can be pasted one after the other', async () => {
  useClusters.setState(useClusters.getInitialState())
  const { user, config } = await openPage({ at: 'clusters' })
  await user.click(await screen.findByRole('button', { name: 'List all your virtual clusters' }))
  await user.click(await screen.findByRole('textbox', { name: 'Paste the output' }))
  await user.paste(recordedOutput('nodes-down/host'))
  await screen.findByText(/a part of it is missing/)
  await user.paste(recordedOutput('nodes-down/running'))
  await screen.findByRole('heading', { name: 'crm is down' })
  expect(config().host?.nodes?.length).toBeGreaterThan(0)
})

test('clusters that get only critical fixes are not called up to date', { timeout: 60_000 }, async () => {
  await choose(
    ['blue', 'green'].map((name) => new File([helmRelease(name, newestOf('0.37'))], `${name}.yaml`)),
  )
  await screen.findByRole('heading', { name: 'No upgrade is recommended yet' })
  screen.getByText('0.38 is only for new clusters.')
  expect(screen.queryByText(/vCluster recommends/)).toBeNull()
})
