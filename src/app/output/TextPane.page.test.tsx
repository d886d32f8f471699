import { act, screen } from '@testing-library/react'
import { expect, test, vi } from 'vitest'
import * as editorLoader from '../../editor/load-editor.ts'
import { openPage } from '../page.fixture.tsx'

test('the plain text keeps its lines and the focus when the editor starts to load', async () => {
  const requestIdleCallback = vi.fn<(runIdleWork: () => void) => void>()
  vi.stubGlobal('requestIdleCallback', requestIdleCallback)
  const loadEditor = vi.spyOn(editorLoader, 'loadEditor')
  const { user } = await openPage()
  await user.click(screen.getByRole('tab', { name: /^Manifests/ }))
  await screen.findByRole('region', { name: 'Where this line comes from' })
  const text = screen.getByTestId('plain-text')
  await user.click(text)
  expect(loadEditor).not.toHaveBeenCalled()

  await vi.waitFor(async () => {
    await act(async () => requestIdleCallback.mock.calls.forEach(([runIdleWork]) => runIdleWork()))
    expect(loadEditor).toHaveBeenCalled()
  }, 30_000)
  expect(text.isConnected).toBe(true)
  expect(document.activeElement === text.parentElement).toBe(true)
})
