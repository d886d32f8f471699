import { fireEvent, render } from '@testing-library/react'
import { expect, test } from 'vitest'
import { goToStepRow } from './open-field.ts'

const nextFrame = () => new Promise(requestAnimationFrame)

test.each([
  ['gets the focus', false],
  ['leaves the focus alone if the user has gone on', true],
])('a field that takes 100 frames to load %s', async (_, hasGoneOn) => {
  goToStepRow('workloads', 'late')
  for (let frame = 0; frame < 100; frame++) await nextFrame()
  if (hasGoneOn) fireEvent.keyDown(document.body, { key: 'Tab' })
  const { getByLabelText, unmount } = render(
    <p data-path="late">
      <input aria-label="Late" />
    </p>,
  )
  await nextFrame()
  expect(document.activeElement === getByLabelText('Late')).toBe(!hasGoneOn)
  unmount()
})
