import { act, fireEvent, screen, waitFor } from '@testing-library/react'
import { expect, test } from 'vitest'
import { startingPointNameById } from '../cli/init/options.ts'
import { tryRun } from '../cli/try-run.fixture.ts'
import { platformIds } from '../core/index.ts'
import { allPresets, platformByDeploymentMode } from '../wizard/steps/start/presets.ts'
import { dispatchAnswer } from './base/state/dispatch.ts'
import { startOver } from './base/state/starting-point.ts'
import { savedBy, visitPage } from './page.fixture.tsx'

const printFile = async (line: string) => (await tryRun(['init', ...line.trim().split(' ')])).out

test.each(allPresets)(
  'init prints the file of the page on every platform: $title',
  async ({ id, deploymentMode }) => {
    const page = await visitPage()
    for (const platform of deploymentMode
      ? [platformByDeploymentMode[deploymentMode]]
      : ['', ...platformIds]) {
      await act(async () => {
        startOver()
        dispatchAnswer('platform', platform)
        if (deploymentMode) dispatchAnswer('mode', deploymentMode)
        dispatchAnswer('preset', id)
      })
      const line = `${startingPointNameById[id]} ${platform && `--platform ${platform}`}`
      expect(await printFile(line)).toBe(page.values())
    }
  },
)

test('init prints what a visitor downloads after answering the form', async () => {
  const { user, step, config } = await visitPage()
  await act(async () => startOver())
  await user.click(screen.getByRole('radio', { name: /EKS/ }))
  fireEvent.change(await screen.findByLabelText('Name'), { target: { value: 'shop' } })
  await waitFor(() => expect(config().release.name).toBe('shop'))
  dispatchAnswer('chart', '0.36')
  await step(/^Backing store/)
  await user.click(await screen.findByRole('radio', { name: /^Embedded etcd/ }))
  await step(/^High availability/)
  await user.click(await screen.findByRole('radio', { name: /^Two/ }))
  await user.click(screen.getByRole('radio', { name: '2,500' }))
  await step(/^Persistence/)
  await user.tripleClick(await screen.findByLabelText(/^Storage class/))
  await user.keyboard('quick')
  const file = await savedBy(() => user.click(screen.getByRole('button', { name: 'Download values.yaml' })))
  const line =
    '--platform eks --name shop --chart 0.36 --store embedded-etcd --failures two --pods 1500 --storage-class quick'
  expect(await printFile(line)).toBe(await file.text())
})
