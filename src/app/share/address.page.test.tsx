import { screen, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { defaultConfig, encodeAddressBarFragment, type JsonObject } from '../../core/index.ts'
import { visitPage } from '../page.fixture.tsx'

const withEnv = { controlPlane: { statefulSet: { env: [{ name: 'A', value: 'b' }] } } }

function addressOf(values: JsonObject, overrides: JsonObject): string {
  const cluster = { ...defaultConfig.cluster, previous: { chart: defaultConfig.chart, values } }
  const release = { ...defaultConfig.release, isUpgrade: true }
  return encodeAddressBarFragment({ ...defaultConfig, release, cluster, overrides }, defaultConfig) ?? ''
}

test.each([
  ['running', addressOf(withEnv, {})],
  ['new', addressOf({}, withEnv)],
])('the effect is unknown if an address lacks %s values', async (_, address) => {
  const { user } = await visitPage(address)
  await screen.findByRole('heading', { name: /^Opened from a URL/ })
  await screen.findAllByText('Effect unknown')
  const main = screen.getByRole('main')
  expect(main.textContent).toContain('The effect on the running cluster is unknown.')
  expect(main.textContent).not.toContain('changes nothing')
  for (const step of [/^Changes/, /^Apply/]) {
    await user.click(
      within(screen.getByRole('navigation', { name: 'Steps' })).getByRole('link', { name: step }),
    )
    await screen.findByRole('heading', { level: 1, name: step })
    await within(screen.getByRole('main')).findByRole('button', { name: 'Paste the running values' })
    expect(screen.getByRole('main').textContent).not.toMatch(/No changes|Nothing to do/)
  }
})
