import { act, screen, waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { dispatchAnswer, dispatchEdit } from '../base/state/dispatch.ts'
import { openPage, savedBy } from '../page.fixture.tsx'

const readMain = (): string => screen.getByRole('main').textContent

const setEncoding = (value: string): void =>
  act(() => dispatchEdit({ edits: [{ op: 'set', path: ['logging', 'encoding'], value }] }))

test('the command reads the file, except for Throw-away', async () => {
  await openPage({ at: 'install' })
  await screen.findByRole('radio', { name: 'With the file', checked: true })
  expect(readMain()).toMatch(/Save your values.*helm install.*--values=values\.yaml/s)
  act(() => dispatchAnswer('preset', 'throw-away'))
  await screen.findByRole('radio', { name: 'As one command', checked: true })
  expect(readMain()).toContain("--values=- <<'VALUES'")
})

test('a change outdates a download, and the warning about its name outlasts the next one', async () => {
  const { user } = await openPage({ at: 'install' })
  const download = await screen.findByRole('button', { name: 'Download' })
  setEncoding('json')
  const output = within(screen.getByRole('region', { name: 'Output' }))
  await savedBy(() => user.click(output.getByRole('button', { name: 'Download values.yaml' })))
  await screen.findByText('Downloaded')

  setEncoding('console')
  await screen.findByText(/has changed since the download/)
  expect((await savedBy(() => user.click(download))).name).toBe('values.yaml')
  await waitFor(() => expect(readMain()).not.toContain('has changed'))
  expect(readMain()).toContain('such as values (1).yaml')
})
