import { act, screen, waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { defaultConfig, type JsonObject, type Config } from '../../core/index.ts'
import { dispatchAnswer, dispatchEdit } from '../base/state/dispatch.ts'
import { trySaveTabState } from '../base/state/tab-state.ts'
import { openPage, savedBy, type TestPage, visitPage } from '../page.fixture.tsx'

const main = (): ReturnType<typeof within> => within(screen.getByRole('main'))
const listed = (name: RegExp): Promise<HTMLElement> =>
  within(screen.getByRole('navigation', { name: 'Steps' })).findByRole('link', { name })
const isCounted = (): boolean => document.body.textContent.includes('to correct')
const withValues = (overrides: JsonObject): Config => ({ ...defaultConfig, overrides })

async function typeSize({ user }: TestPage, text: string): Promise<void> {
  const size = await main().findByRole('textbox', { name: /Size$/ })
  await user.clear(size)
  await user.type(size, text)
}

test('a field that is left with invalid text counts in the status, at its step and in Install', async () => {
  const page = await openPage({ at: 'persistence' })
  await typeSize(page, '50 GB')
  expect(isCounted()).toBe(false)
  await page.user.tab()
  await main().findByRole('link', { name: '1 value to correct' })
  await listed(/^Persistence 1 value to correct/)

  await page.step(/^Install/)
  await main().findByText(/not in the file\. Enter a size, such as 10Gi\. Did you mean 50Gi\?/)
  await page.user.click(main().getByRole('button', { name: 'Go to the field' }))
  await waitFor(() => expect(document.activeElement).toHaveProperty('value', '50 GB'))
  await typeSize(page, '50Gi')
  await waitFor(() => expect(isCounted()).toBe(false))
})

test.each(['at the field', 'in Install, after a reload'])('a suggested size is applied %s', async (place) => {
  let page = await visitPage('persistence')
  await typeSize(page, '50 GB')
  await page.user.tab()
  if (place !== 'at the field') {
    await main().findByRole('link', { name: '1 value to correct' })
    trySaveTabState()
    page = await visitPage('install')
  }
  // Further down, Install soon shows a finding about the "50" in the file, whose fix has the same name.
  const [suggestion] = await main().findAllByRole('button', { name: 'Use 50Gi' })
  await page.user.click(suggestion)
  await waitFor(() => expect(page.values()).toContain('size: 50Gi'))
  expect(isCounted()).toBe(false)
})

test.each([
  ['Copy values.yaml', /Your input for Size is not valid, so it is not in the file/],
  ['Download values.yaml', /Your input is not in the file/],
  ['Share', /Your input is not in the link/],
])('"%s" says that the text just typed is missing, and leads back to it', async (name, message) => {
  const page = await openPage({ at: 'persistence' })
  await typeSize(page, '50 GB')
  await page.user.click(screen.getByRole('button', { name }))
  await waitFor(() => expect(document.body.textContent).toMatch(message))
  await page.user.click(await screen.findByRole('button', { name: 'Go to the field' }))
  await waitFor(() => expect(document.activeElement).toHaveProperty('value', '50 GB'))
  expect(document.body.textContent).not.toMatch(message)
})

test('a download that was interrupted by invalid text can take the suggested value', async () => {
  const page = await openPage({ at: 'persistence' })
  await typeSize(page, '50 GB')
  await page.user.click(screen.getByRole('button', { name: 'Download values.yaml' }))
  const dialog = within(await screen.findByRole('dialog'))
  await page.user.click(dialog.getByRole('button', { name: 'Use 50Gi' }))
  const file = await savedBy(async () => page.user.click(await dialog.findByRole('button', { name: 'Save' })))
  expect(await file.text()).toContain('size: 50Gi')
})

test('invalid text still counts after a reload, until it is discarded', async () => {
  const page = await visitPage('persistence')
  await typeSize(page, 'big')
  await page.step(/^Install/)
  await main().findByRole('heading', { name: '1 value to correct' })
  trySaveTabState()
  const { user } = await visitPage('install')
  await user.click(await main().findByRole('button', { name: 'Discard the input' }))
  await waitFor(() => expect(isCounted()).toBe(false))
})

test.each([false, true])('invalid text leaves with its field; after a reload: %s', async (reloads) => {
  const page = await openPage({ at: 'persistence' })
  await typeSize(page, 'big')
  await page.step(/^Distro/)
  if (reloads && trySaveTabState()) await visitPage('distro')
  await listed(/^Persistence 1 value to correct/)
  const path = 'controlPlane.statefulSet.persistence.volumeClaim.enabled'.split('.')
  act(() => dispatchEdit({ edits: [{ op: 'set', path, value: false }] }))
  await waitFor(() => expect(isCounted()).toBe(false))
})

test.each([
  ['persistence', /Size$/],
  ['start', /^Namespace$/],
])('invalid text of %s leaves when there is no host cluster', async (at, name) => {
  const { user, step } = await openPage({ at })
  await user.type(main().getByRole('textbox', { name }), '_')
  await step(/^Distro/)
  await waitFor(() => expect(isCounted()).toBe(true))
  act(() => dispatchAnswer('mode', 'docker'))
  await waitFor(() => expect(isCounted()).toBe(false))
})

test('invalid names of several virtual clusters outlast the step, but not the answer', async () => {
  const { user, step } = await openPage({ at: 'install' })
  const names = (): Promise<HTMLElement> => main().findByRole('textbox', { name: 'Names' })
  await user.click(await screen.findByRole('button', { name: /^How many/ }))
  await user.click(await main().findByRole('radio', { name: 'Several' }))
  await user.type(await names(), 'a, B')
  await step(/^Distro/)
  await step(/^Install 1 value to correct/)
  expect(await names()).toHaveProperty('value', 'a, B')
  await user.click(main().getByRole('radio', { name: 'One' }))
  await waitFor(() => expect(isCounted()).toBe(false))
  await user.click(main().getByRole('radio', { name: 'Several' }))
  expect(await names()).toHaveProperty('value', 'a')
})

test('an invalid name marks Start, and "Start over" forgets the text of other steps', async () => {
  const page = await openPage()
  await page.user.type(main().getByRole('textbox', { name: 'Name' }), '_{Tab}')
  await listed(/^Start 1 value to correct/)
  await page.user.keyboard('{Shift>}{Tab}{/Shift}')
  await page.user.type(main().getByRole('textbox', { name: 'Name' }), '{Backspace}')
  await page.step(/^Persistence/)
  await typeSize(page, 'big')
  await page.user.click(within(screen.getByRole('banner')).getByRole('button', { name: 'More' }))
  await listed(/^Persistence 1 value to correct/)
  await page.user.click(screen.getByRole('menuitem', { name: 'Start over' }))
  await waitFor(() => expect(isCounted()).toBe(false))
})

test.each([
  [/^Access 1 value to fill in/, { ingress: { enabled: true } }],
  [/^Backing store Needs vCluster Platform/, { backingStore: { etcd: { embedded: { enabled: true } } } }],
  [/^Persistence 1 error/, { statefulSet: { persistence: { volumeClaim: { sise: '8Gi' } } } }],
  [/^High availability 1 error/, { statefulSet: { resources: { limits: { memroy: '8Gi' } } } }],
  [/^Install 1 error/, { noSuchSetting: true }],
])('marks the step that has a part in the status: %s', async (name, controlPlane) => {
  await openPage({ config: withValues({ controlPlane }) })
  expect(await listed(name)).toBeDefined()
})

test('names the program that Install shows', async () => {
  const { user } = await openPage({ at: 'install' })
  await listed(/^Install Helm/)
  await user.click(await main().findByRole('radio', { name: 'More' }))
  await listed(/^Install kubectl/)
  await user.selectOptions(main().getByRole('combobox', { name: 'More tools' }), 'Kustomize')
  expect(await listed(/^Install Kustomize/)).toBeDefined()
})

test('a warning is counted at one step, even if several have a part in it', async () => {
  const controlPlane = {
    statefulSet: { highAvailability: { replicas: 3 } },
    backingStore: { etcd: { deploy: { enabled: true, statefulSet: { highAvailability: { replicas: 3 } } } } },
  }
  await openPage({ config: withValues({ controlPlane }) })
  await listed(/^Scheduling \d warning/)
  const stepList = within(screen.getByRole('navigation', { name: 'Steps' }))
  const counts = stepList.getAllByTitle(/^\d+ warning/).map(({ title }) => Number.parseInt(title, 10))
  const countAtFindings = counts.pop()
  expect(counts.reduce((sum, count) => sum + count)).toBe(countAtFindings)
})
