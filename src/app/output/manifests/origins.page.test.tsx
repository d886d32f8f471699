import { screen, waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { firstVisit } from '../../../wizard/actions/wander.fixture.ts'
import { dispatchEdit } from '../../base/state/dispatch.ts'
import { openPage, savedBy } from '../../page.fixture.tsx'

const panel = () => screen.getByRole('region', { name: 'Where this line comes from' })
const says = (words: RegExp) => waitFor(() => expect(panel().textContent).toMatch(words), { timeout: 20_000 })
const lines = () => [...screen.getByTestId('plain-text').querySelectorAll<HTMLElement>('[data-line]')]
const lineWith = (text: string) => lines().findLast((line) => line.textContent.trim() === text)

test(
  'a line leads to its setting, a field to its lines, and the download stays exact',
  { timeout: 120_000 },
  async () => {
    const { user, step } = await openPage({ config: firstVisit() })
    await user.click(screen.getByRole('tab', { name: /^Manifests/ }))
    await says(/^Deploy etcd: On \(the chart’s default is Off\).*Not a StatefulSet/)
    await user.click(lineWith('memory: 4Gi') as HTMLElement)
    await says(/^Memory limit: 4Gi \(the chart’s default\).*statefulSet.resources.limits.memory/)
    await user.click(within(panel()).getByRole('button', { name: 'Change' }))
    await waitFor(() =>
      expect(document.activeElement?.closest('[data-path]')?.getAttribute('data-path')).toMatch(
        /limits.memory$/,
      ),
    )

    await user.click(screen.getByRole('spinbutton', { name: 'etcd members' }))
    await says(/^etcd members: 3 \(the chart’s default is 1\).*1 of 3 places/)
    await user.click(screen.getByRole('radio', { name: 'From your values' }))
    expect([lineWith('memory: 4Gi'), lineWith('storage: 10Gi')?.dataset['barred']]).toEqual([
      undefined,
      'true',
    ])
    const file = await savedBy(() => user.click(screen.getByRole('button', { name: 'Download manifests' })))
    expect(await file.text()).toMatch(/config.yaml: [\w+/=]+\n[^]*memory: 4Gi/)
    const shownNumber = Number(lineWith('storage: 10Gi')?.dataset['number'])
    expect((await file.text()).split('\n')[shownNumber - 1]?.trim()).toBe('storage: 10Gi')

    await step(/^Scheduling/)
    dispatchEdit({ edits: [{ op: 'unset', path: ['controlPlane', 'statefulSet', 'scheduling'] }] })
    await user.click(screen.getByRole('radio', { name: 'Objects' }))
    await user.click(
      await screen.findByRole(
        'button',
        { name: /^Deployment my-vcluster changed.*anti-affinity/i },
        { timeout: 20_000 },
      ),
    )
    expect(lineWith('kind: Deployment')?.querySelector('[data-severity=warning]')).not.toBeNull()
  },
)
