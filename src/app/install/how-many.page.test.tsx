import { screen, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { decodeLink, encodeLink } from '../../core/exchange/share/index.ts'
import { defaultConfig } from '../../core/index.ts'
import { getWizardState } from '../base/state/store.ts'
import { openPage } from '../page.fixture.tsx'

test('several names give a folder for Argo CD, and a link carries them', async () => {
  const { user } = await openPage({ config: defaultConfig, at: 'install' })
  await user.click(await screen.findByRole('button', { name: /^How many/ }))
  await user.click(await screen.findByRole('radio', { name: 'Several' }))
  await user.click(screen.getByRole('radio', { name: 'Argo CD' }))
  await screen.findByText('Enter at least one name.')

  await user.click(screen.getByRole('textbox', { name: 'Names' }))
  await user.paste('payments, search')
  await screen.findByText('vclusters/clusters/search.yaml')
  expect(screen.getByText(/^Together: 4 pods/)).toBeTruthy()
  expect(screen.getByRole('main').textContent).toContain('--namespace=vcluster-search')
  expect(screen.getByRole('main').textContent).not.toContain('probe')
  // Argo CD would take over a release of either name.
  for (const name of ['payments', 'search'])
    expect(screen.getByRole('main').textContent).toContain(
      `deployments,pvc \\\n  --namespace=vcluster-${name}`,
    )

  await user.paste(', Mobile')
  await user.tab()
  expect((await screen.findByText(/"Mobile" cannot be a name/)).role).toBe('alert')
  const opened = decodeLink(encodeLink(getWizardState().config, defaultConfig).fragment, defaultConfig)
  expect(opened.ok && opened.config.cluster.fleet?.names).toEqual(['payments', 'search'])

  await user.click(screen.getByRole('radio', { name: 'One' }))
  await screen.findByText('Save the file in your repository, and commit it')
  await user.click(screen.getByRole('radio', { name: 'Several' }))
  await screen.findByText('vclusters/clusters/payments.yaml')
})

test('the runbook and the values are those of the chosen virtual cluster', async () => {
  const fleet = { kind: 'several', names: ['payments', 'search'], repository: '' } as const
  const overrides = { controlPlane: { ingress: { enabled: true, host: 'each-vcluster.example.com' } } }
  const { user } = await openPage({
    config: { ...defaultConfig, overrides, cluster: { ...defaultConfig.cluster, fleet } },
    at: 'runbook',
  })
  await screen.findByRole('heading', { level: 1, name: /payments/ })
  await user.selectOptions(
    within(screen.getByRole('article')).getByLabelText('Virtual cluster shown'),
    'search',
  )
  await screen.findByRole('heading', { level: 1, name: /search/ })
  expect(screen.getByRole('article').textContent).not.toMatch(/(?:my|each)-vcluster|probe|vcluster-payments/)
  location.hash = 'install'
  await screen.findByText(/Read-only/)
  expect(screen.getByRole('tabpanel').textContent).toContain('host: search.example.com')
})
