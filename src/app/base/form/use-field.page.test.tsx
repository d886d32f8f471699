import { act, renderHook, waitFor } from '@testing-library/react'
import { expect, test } from 'vitest'
import { openPage } from '../../page.fixture.tsx'
import { enterTextTypedBeforeLoad } from './connect.ts'
import { getTextField } from './text-fields.ts'
import { useTextField } from './use-field.ts'

test('invalid text is kept if its field is left before it has been rendered', async () => {
  await openPage({ at: 'distro' })
  const { result } = renderHook(() => useTextField(getTextField('release-name')))
  const { onBlur } = result.current
  await act(async () => enterTextTypedBeforeLoad('release-name', 'team_a'))
  act(onBlur)
  expect(result.current.content).toBe('team_a')
  await waitFor(() => expect(result.current.error).toContain('lowercase letters'))
})
