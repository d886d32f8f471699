import { screen } from '@testing-library/react'
import { expect, test } from 'vitest'
import { defaultConfig } from '../../../core/index.ts'
import { openPage } from '../../page.fixture.tsx'

test('text that becomes invalid restores the value from before the edit', async () => {
  const auto = {
    retention: { period: 7 },
    schedule: '@daily',
    storage: { type: 's3', s3: { url: 's3://backups/shop' } },
  }
  const { user, values } = await openPage({
    at: 'persistence',
    config: { ...defaultConfig, overrides: { snapshots: { auto } } },
  })
  await user.type(screen.getByLabelText('Days to keep'), '5')
  expect(values()).toMatch(/period: 75\b/)
  await user.keyboard('x')
  expect(values()).toMatch(/period: 7\b/)
})
