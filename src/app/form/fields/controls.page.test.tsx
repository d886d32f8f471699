import { act, screen, waitFor } from '@testing-library/react'
import { expect, test } from 'vitest'
import { getAtPath, type Json } from '../../../core/index.ts'
import { goToSettingField, setFormSectionOpen } from '../../base/routing/open-field.ts'
import { dispatchEdit } from '../../base/state/dispatch.ts'
import { openPage } from '../../page.fixture.tsx'

const set = (path: string, value: Json): void =>
  act(() => dispatchEdit({ edits: [{ op: 'set', path: path.split('.'), value }] }))

const controlOf = (path: string): HTMLElement | null =>
  document.querySelector(`[data-path="${path}"] :is(fieldset, input, select, textarea)`)

const replicas = 'controlPlane.statefulSet.highAvailability.replicas'
const lease = 'controlPlane.statefulSet.highAvailability.leaseDuration'

test.each<[string, string, readonly Json[]]>([
  ['A stepper', replicas, [null, 'x', true, 5]],
  ['A text input', lease, [null, true, 70]],
  ['A switch', 'controlPlane.coredns.enabled', [null, 'tru', 1, true]],
  ['A choice', 'controlPlane.statefulSet.imagePullPolicy', [null, 'Alw', 1, 'Always']],
  ['A map', 'controlPlane.statefulSet.labels', [null, { team: 'a' }]],
])('%s stays for simple values, and returns after a complex one', async (_, path, simple) => {
  await openPage({ at: 'high-availability' })
  act(() => goToSettingField(path.split('.')))
  await waitFor(() => expect(document.activeElement?.closest(`[data-path="${path}"]`)).toBeTruthy())
  act(() => screen.getByRole('heading', { level: 1 }).focus())
  const control = controlOf(path)
  for (const value of simple) {
    set(path, value)
    expect([value, control?.isConnected]).toEqual([value, true])
  }
  set(path, [{ deep: [1] }])
  await waitFor(() => expect(controlOf(path)?.localName).toBe('textarea'))
  set(path, simple.at(-1) ?? null)
  await waitFor(() => expect(controlOf(path)?.localName).toBe(control?.localName))
})

test('a YAML box stays until the user leaves it', async () => {
  const { user } = await openPage({ at: 'high-availability' })
  set(replicas, [1])
  const box = await screen.findByRole('textbox', { name: 'Control-plane replicas' })
  await user.clear(box)
  await user.keyboard('2')
  expect(document.activeElement).toBe(box)
  await user.click(screen.getByRole('spinbutton', { name: 'CoreDNS replicas' }))
  const stepper = await screen.findByRole<HTMLInputElement>('spinbutton', { name: 'Control-plane replicas' })
  expect(stepper.value).toBe('2')
})

test('a key without a value is an empty field, and emptying that removes the key', async () => {
  const { user, config } = await openPage({ at: 'high-availability' })
  act(() => setFormSectionOpen('Details/Leader election', true))
  set(lease, null)
  const field = screen.getByRole<HTMLInputElement>('textbox', { name: 'Lease duration' })
  expect([field.value, field.placeholder]).toEqual(['', ''])
  await user.type(field, '7{Backspace}')
  expect(getAtPath(config().overrides, lease.split('.'))).toBeUndefined()
})

test('F1 opens the long help, whose button is no stop for Tab', async () => {
  const { user } = await openPage({ at: 'high-availability' })
  act(() => setFormSectionOpen('Details/Leader election', true))
  await user.type(screen.getByRole('textbox', { name: 'Lease duration' }), '70{F1}')
  screen.getByRole('button', { name: 'More about Lease duration', expanded: true })
  await user.keyboard('{F1}{Tab}')
  expect(document.activeElement).toBe(screen.getByRole('textbox', { name: 'Renew deadline' }))
})
