import { screen, waitFor, within } from '@testing-library/react'
import { afterEach, expect, test, vi } from 'vitest'
import { defaultConfig } from '../../core/index.ts'
import { getWizardState } from '../base/state/store.ts'
import { removeTeamFile } from '../base/state/apply-team-file.ts'
import { loadTeamRules } from '../base/loading/load-team-rules.ts'
import { openPage } from '../page.fixture.tsx'

const standard = `title: Platform team
docs: https://handbook.example.com
cluster: { purpose: production, nodes: 3, zones: 3 }
startingPoints:
  - title: Small cluster
    values: { controlPlane: { statefulSet: { resources: { limits: { memory: 1Gi } } } } }
rules:
  - id: own-registry
    title: Registry is not allowed
    reason: Images come from our mirror.
    link: https://handbook.example.com/images
    setting: controlPlane.statefulSet.image.registry
    values: { enum: [mirror.example.com] }
    fix:
      title: Use our mirror
      set: { controlPlane.statefulSet.image.registry: mirror.example.com }
`
const serve = (text: string, status = 200, type = 'text/yaml') =>
  vi
    .spyOn(globalThis, 'fetch')
    .mockImplementation(() =>
      Promise.resolve(new Response(text, { status, headers: { 'content-type': type } })),
    )
afterEach(() => {
  vi.restoreAllMocks()
  removeTeamFile()
})
const reportedRules = (): readonly string[] => getWizardState().view.findings.map(({ rule }) => rule)

test('a copy with its own rules shows whose they are, in the list and at the field', async () => {
  const fetched = serve(standard)
  const { user, config } = await openPage({ at: 'findings' })
  await loadTeamRules()
  expect(fetched).toHaveBeenCalledOnce()
  const title = await screen.findByText('Registry is not allowed')
  const row = within(title.closest<HTMLElement>('[data-finding]') as HTMLElement)
  row.getByText('Platform team')
  row.getByRole('link', { name: 'handbook.example.com/images' })
  expect(config().cluster).toMatchObject({ intent: 'production', nodes: 3, zones: 3 })
  screen.getByText(/ and 1 of your team were checked/)
  await user.click(row.getByRole('button', { name: 'Use our mirror' }))
  expect(reportedRules()).not.toContain('own-registry')
  expect(getWizardState().view.valuesYaml).toContain('mirror.example.com')
})

test('the starting points of a team replace what nobody has edited', async () => {
  serve(standard)
  const { user } = await openPage()
  await loadTeamRules()
  await screen.findByRole('button', { name: 'Platform team rules' })
  await user.click(await screen.findByRole('button', { name: 'Small cluster' }))
  await waitFor(() =>
    expect(getWizardState().view.valuesYaml).toMatch(/^# Small cluster\ncontrolPlane:[\s\S]*memory: 1Gi\n$/),
  )
})

test('a file whose lines are all indented is used', async () => {
  serve('  cluster: { nodes: 1 }\n')
  const { config } = await openPage()
  await loadTeamRules()
  expect(config().cluster.nodes).toBe(1)
})

test.each([
  ['is missing', '', 404, 'text/html'],
  ['has only a comment', '# nothing\n', 200, 'text/yaml'],
  ['is replaced by the start page', '<!doctype html>', 200, 'text/html'],
])('nothing changes if the file %s', async (_, text, status, type) => {
  serve(text, status, type)
  await openPage()
  const { config, view } = getWizardState()
  await loadTeamRules()
  expect(getWizardState()).toMatchObject({ config, view })
  expect(document.querySelector('[role="alert"]')).toBeNull()
})

test('any copy opens a file for this visit, and says what is wrong in it', async () => {
  const { user } = await openPage({ at: 'findings', config: defaultConfig })
  await user.click(screen.getByRole('button', { name: 'More' }))
  await user.click(await screen.findByRole('menuitem', { name: 'Team rules' }))
  const dialog = within(await screen.findByRole('dialog', { name: 'Team rules' }))
  const choose = async (text: string) =>
    user.upload(dialog.getByLabelText('Open a file', { selector: 'input' }), new File([text], 'rules.yaml'))
  await choose('title: A\nrulez: []\n')
  await screen.findByRole('dialog', { name: 'Rules not loaded, line 2' })
  dialog.getByText(/^Line 2: .*"rulez"/)
  await choose(standard)
  await screen.findByRole('dialog', { name: 'Platform team rules' })
  expect(reportedRules()).toContain('own-registry')
  await user.click(dialog.getByRole('button', { name: 'Remove for this visit' }))
  await waitFor(() => expect(reportedRules()).not.toContain('own-registry'))
})

test('a dropped file with rules is not read as values, and its purpose applies', async () => {
  const { user } = await openPage()
  const dropped = new Event('drop', { cancelable: true })
  const files = [new File([standard], 'vcluster-wizard.yaml')]
  Object.assign(dropped, { dataTransfer: { types: ['Files'], files, items: [], getData: () => '' } })
  await waitFor(() => {
    window.dispatchEvent(dropped)
    expect(dropped.defaultPrevented).toBe(true)
  })
  const dialog = within(await screen.findByRole('dialog', { name: 'Platform team rules' }))
  await user.click(dialog.getByRole('button', { name: 'Close' }))
  await user.click(screen.getByRole('button', { name: /^More starting points/ }))
  expect((await screen.findByRole<HTMLSelectElement>('combobox', { name: 'Purpose' })).value).toBe(
    'production',
  )
})

test('the example is a valid file', async () => {
  const { user } = await openPage()
  await user.click(within(screen.getByRole('banner')).getByRole('button', { name: 'More' }))
  await user.click(screen.getByRole('menuitem', { name: 'Team rules' }))
  const { textContent } = await screen.findByRole('region', { name: 'Example' })
  await user.upload(
    screen.getByLabelText('Open a file', { selector: 'input' }),
    new File([textContent], 'a.yaml'),
  )
  expect(await screen.findByText('1 rule from a.yaml is checked.')).toBeTruthy()
})
