import { screen, waitFor } from '@testing-library/react'
import { expect, test } from 'vitest'
import { openPage } from '../page.fixture.tsx'

const text = `# our virtual cluster
controlPlane:
  statefulSet:
    highAvailability:
      replicas: 2   # two for now
`

test('edits text on a phone and keeps the last valid values and all input if it is invalid', async () => {
  const { user, values, config } = await openPage({ at: 'high-availability', width: 390 })
  await user.click(await screen.findByRole('button', { name: 'Edit' }))
  const editor = screen.getByRole<HTMLTextAreaElement>('textbox', { name: 'values.yaml' })
  await user.click(editor)
  await user.paste(text)
  expect(values()).toBe(text)

  await user.paste('sync: [\n')
  const alert = await screen.findByRole('alert')
  expect(alert.textContent).toMatch(/^Line \d+: \w/)
  expect(values()).toBe(text)
  expect(config().invalidText).toBe(`${text}sync: [\n`)
  expect(editor.value).toBe(`${text}sync: [\n`)

  await user.paste('  ]\n')
  await waitFor(() => expect(alert.isConnected).toBe(false))
  expect(values()).toBe(`${text}sync: [\n  ]\n`)
})

test('cleans up a paste from a terminal, and offers that again after Paste as text', async () => {
  const { user, values } = await openPage({ at: 'high-availability', width: 390 })
  await user.click(await screen.findByRole('button', { name: 'Edit' }))
  await user.click(screen.getByRole('textbox', { name: 'values.yaml' }))
  await screen.findByTestId('paste-notice')
  await user.paste(`$ cat vcluster.yaml\n${text}`)
  expect(values()).toBe(text)
  await user.click(await screen.findByRole('button', { name: 'Paste as text' }))
  const cleanUp = await screen.findByRole('button', { name: 'Clean up the copied text' })
  expect(screen.getByRole('alert').textContent).toMatch(/command line/)
  await user.click(cleanUp)
  expect(values()).toBe(text)
})

test('says that a change in the form waits while the text is invalid', async () => {
  const { user } = await openPage({ at: 'high-availability', width: 390 })
  await user.click(await screen.findByRole('button', { name: 'Edit' }))
  await user.click(screen.getByRole('textbox', { name: 'values.yaml' }))
  await user.paste('sync: [\n')
  expect(screen.queryByText(/once its error is fixed/)).toBeNull()
  await user.click(screen.getByRole('spinbutton', { name: 'Control-plane replicas' }))
  await user.keyboard('{ArrowUp}')
  expect(await screen.findByText(/once its error is fixed/)).toBeTruthy()
})
