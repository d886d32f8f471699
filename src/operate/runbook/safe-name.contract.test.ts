import { createHash } from 'node:crypto'
import { expect, test } from 'vitest'
import { joinAndShortenName } from './runbook-context.ts'

test('short names are complete', () =>
  expect(joinAndShortenName('vcluster', 'my-vcluster', 'controller')).toBe('vcluster-my-vcluster-controller'))

test('names over 63 characters are shortened', () => {
  expect(joinAndShortenName('vcluster', 'a'.repeat(43), 'controller')).toBe(
    `vcluster-${'a'.repeat(43)}-controller`,
  )
  const full = `vcluster-${'a'.repeat(44)}-controller`
  const hash = createHash('sha256').update(full).digest('hex').slice(0, 10)
  expect(joinAndShortenName('vcluster', 'a'.repeat(44), 'controller')).toBe(`${full.slice(0, 52)}-${hash}`)
})
