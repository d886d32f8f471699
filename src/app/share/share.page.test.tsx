import { screen, waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import {
  applyPatch,
  decodeLink,
  type DecodedLink,
  defaultConfig,
  encodeLink,
  type Json,
  type Edit,
  type Config,
} from '../../core/index.ts'
import { openPage, type TestPage, visitPage } from '../page.fixture.tsx'

const set = (path: string, value: Json): Edit => ({ op: 'set', path: path.split('.'), value })
const members = 'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas'
const tolerations = 'controlPlane.statefulSet.scheduling.tolerations'

const shop = applyPatch(defaultConfig, {
  release: { name: 'shop', namespace: 'team-shop' },
  cluster: { platform: 'eks', nodes: 3, zones: 3 },
  mutes: { 'etcd-replicas-even': 'A fifth member follows next week' },
  edits: [
    set('controlPlane.backingStore.etcd.deploy.enabled', true),
    set(members, 4),
    set('controlPlane.statefulSet.highAvailability.replicas', 3),
    set('telemetry.enabled', false),
  ],
})
const linkOf = (config: Config): string =>
  encodeLink(config, defaultConfig, {}, { withUnknownText: true }).fragment
const heading = (): string | null => screen.getByRole('heading', { level: 1 }).textContent

/** Clicks "Share" and returns the dialog that opens. */
async function share({ user }: TestPage): Promise<HTMLElement> {
  await user.click(screen.getByRole('button', { name: 'Share' }))
  return screen.findByRole('dialog', { name: /^(Link copied|Check before|Too large)/ })
}
/** The fragment of the copied link: the part after `#`. */
async function copied(): Promise<string> {
  const address = await navigator.clipboard.readText()
  expect(address.startsWith(`${location.origin}${location.pathname}#`)).toBe(true)
  return address.slice(address.indexOf('#') + 1)
}
const open = (fragment: string): DecodedLink => decodeLink(fragment, defaultConfig)

const plain: Config = { ...shop, mutes: {} }
const shownText = (): string => screen.getByRole('region', { name: 'Text that could be secret' }).textContent

test('one click copies a link without free text, and Escape closes the note', async () => {
  const page = await openPage({ at: 'high-availability', config: plain })
  const note = await share(page)
  expect(open(await copied())).toMatchObject({ ok: true, config: { overrides: shop.overrides }, place: {} })
  expect(within(note).getByRole('status').textContent.trim()).toBe('Link copied')
  expect(note.textContent).not.toMatch(/secret|password|address bar/i)
  expect(within(note).getByRole<HTMLInputElement>('textbox', { name: 'Link' }).value).toBe(
    await navigator.clipboard.readText(),
  )
  expect(document.activeElement?.textContent).toBe('Share')
  await page.user.keyboard('{Escape}')
  expect(screen.queryByRole('dialog')).toBeNull()
})

test.each([
  { name: 'Copy link', announcement: 'Link copied' },
  { name: 'Copy values.yaml', announcement: 'Copied' },
])('each press of "$name" changes the announced text', async ({ name, announcement }) => {
  const page = await openPage({ config: plain })
  if (name === 'Copy link') await share(page)
  const button = await screen.findByRole('button', { name })
  const readAnnouncement = () =>
    screen.getAllByRole('status').find(({ textContent }) => textContent.trim() === announcement)?.textContent
  for (let press = 0; press < 3; press++) {
    const lastText = readAnnouncement()
    await page.user.click(button)
    await waitFor(() => expect(readAnnouncement() ?? lastText).not.toBe(lastText))
  }
})

const words = 'Open Sesame 42'
const annotated = applyPatch(plain, { edits: [set('controlPlane.service.annotations.door', words)] })

test.each<[string, Config]>([
  ['an annotation', annotated],
  ['a comment', { ...plain, text: `# ${words}\n` }],
  ['the reason of a mute', { ...plain, mutes: { 'etcd-replicas-even': words } }],
  [
    'the running values',
    {
      ...plain,
      cluster: { ...plain.cluster, previous: { chart: plain.chart, values: annotated.overrides } },
    },
  ],
])('shows %s before anything is copied, and includes it only with the tick', async (_, config) => {
  const page = await openPage({ at: 'access', config })
  const note = await share(page)
  expect(shownText()).toContain(words)
  await expect(navigator.clipboard.readText()).rejects.toThrow('leaves out text')
  expect(document.activeElement).toBe(note)
  await page.user.click(within(note).getByRole('button', { name: 'Copy link' }))
  await screen.findByRole('dialog', { name: /^Link copied/ })
  expect(JSON.stringify(open(await copied()))).not.toContain(words)
  await page.user.click(within(note).getByRole('checkbox', { name: 'Include this text' }))
  expect(note.textContent).toMatch(/not the address bar, which leaves out: \w/)
  await page.user.click(within(note).getByRole('button', { name: 'Copy link' }))
  await screen.findByRole('dialog', { name: /^Link copied/ })
  expect(JSON.stringify(open(await copied()))).toContain(words)
  await page.user.keyboard('{Escape}')
  expect(document.activeElement?.textContent).toBe('Share')
})

test('leaves comments out, and shows what is replaced in a note', async () => {
  const page = await openPage({ at: 'access', config: { ...plain, text: '# Ask Ana first\n' } })
  const note = within(await share(page))
  await page.user.click(note.getByRole('textbox', { name: 'Add a note' }))
  await page.user.paste('Try mysql://u:hunter2@h/d')
  expect(note.getByText('In the link:').parentElement?.textContent).toContain('Try mysql://u:REPLACE-ME@h/d')
  await page.user.keyboard('{Enter}')
  await screen.findByRole('dialog', { name: /^Link copied/ })
  expect(open(await copied())).toMatchObject({
    senderNote: 'Try mysql://u:REPLACE-ME@h/d',
    config: { text: '' },
  })
  await page.user.keyboard(' now')
  expect(screen.queryByRole('dialog', { name: /^Link copied/ })).toBeNull()
})

test('shows a text as it is in the link, and why a part was replaced', async () => {
  const dataSource = 'controlPlane.backingStore.database.external.dataSource'
  const edits = [set(dataSource, 'postgres://vc:hunter2@db.example:5432/vc')]
  const page = await openPage({ at: 'access', config: applyPatch(plain, { edits }) })
  const note = within(await share(page))
  expect(shownText()).toBe(
    `${dataSource}postgres://vc:REPLACE-ME@db.example:5432/vcReplaced: password in an address••••••••ShowMark as not a secret`,
  )
  const dialog = screen.getByRole('dialog', { description: /^The secret in 1 setting was removed/ })
  expect(dialog.outerHTML).not.toContain('hunter2')
  await page.user.click(note.getByRole('button', { name: /^Show/ }))
  note.getByText('hunter2')
  await page.user.click(note.getByRole('button', { name: 'Copy link' }))
  const link = open(await copied())
  expect(JSON.stringify(link)).not.toContain('hunter2')
  expect(link).toMatchObject({ config: { host: null } })
})

/** Text that does not compress well. */
function noise(length: number): string {
  let seed = 1
  let text = ''
  while (text.length < length) {
    seed = (seed * 48_271) % 2_147_483_647
    text += seed.toString(36)
  }
  return text.slice(0, length)
}

test('copies nothing if the link could not be opened, and says why', async () => {
  const edits = [set(tolerations, [{ key: noise(100_001) }])]
  const note = await share(await openPage({ at: 'access', config: applyPatch(defaultConfig, { edits }) }))
  expect(note.textContent).toMatch(/characters.*Download the values file/)
  // The link is copied as a promise. If that rejects, a browser leaves the clipboard unchanged, but the
  // test's clipboard stub rejects on the next read.
  await expect(navigator.clipboard.readText()).rejects.toThrow('the limit is 100000')
})

test('the tick can be taken back if its text makes the link too long', async () => {
  const edits = [set(tolerations, [{ key: noise(100_000) }])]
  const page = await openPage({ at: 'access', config: applyPatch(defaultConfig, { edits }) })
  const note = within(await share(page))
  await page.user.click(note.getByRole('checkbox'))
  expect(note.getByText(/Download the values file/).textContent).toContain('the limit is 65536')
  await page.user.click(note.getByRole('checkbox'))
  note.getByRole('button', { name: 'Copy link' })
})

test('an address of the former read-only view opens the summary, with the accepted findings', async () => {
  await visitPage(`view=${linkOf(shop)}`)
  await screen.findByText('A fifth member follows next week')
  expect(heading()).toBe('Shared with you: shop')
})

test('"Mark as not a secret" puts a value into the link, and can be taken back', async () => {
  const edits = [set('controlPlane.statefulSet.env', [{ name: 'MAP_TOKEN', value: 'Public123' }])]
  const page = await openPage({ at: 'high-availability', config: applyPatch(plain, { edits }) })
  const note = within(await share(page))
  await page.user.click(note.getByRole('button', { name: /^Mark as not a secret/ }))
  await waitFor(() => expect(shownText()).not.toContain('REPLACE-ME'))
  await page.user.click(note.getByRole('button', { name: /^Treat as a secret/ }))
  await waitFor(() => expect(shownText()).toContain('REPLACE-ME'))
})
