import { expect, test } from 'vitest'
import { wordsIn } from '../runbook/stores/stand-ins.fixture.ts'
import { buildKnownDefectWarnings } from './known-defects.ts'
import { inputBetween } from './plan-between.fixture.ts'

const input = await inputBetween(['0.36', {}], ['0.36', {}])
const at = (chartVersion: string) => ({
  ...input.newRelease,
  catalog: { ...input.newRelease.catalog, chartVersion },
})

test.each([
  { from: '0.24.1', to: '0.24.2', defects: ['IP family'] },
  { from: '0.24.2', to: '0.25.0', defects: ['Service range'] },
  { from: '0.25.2', to: '0.26.0', defects: ['certificates'] },
  { from: '0.26.0', to: '0.27.0', defects: [] },
  { from: '0.34.0', to: '0.35.0', defects: ['ready'] },
  { from: '0.35.0', to: '0.35.0', defects: [] },
  { from: '0.35.0', to: '0.35.3', defects: [] },
])('an upgrade from $from to $to warns of $defects', ({ from, to, defects }) => {
  const words = wordsIn(buildKnownDefectWarnings({ ...input, runningRelease: at(from), newRelease: at(to) }))
  expect(words.match(/IP family|Service range|ready|certificates/g) ?? []).toEqual(defects)
})

test('k3s with SQLite is not warned of certificates that it does not use', async () => {
  const k3s = { controlPlane: { distro: { k3s: { enabled: true } } } }
  expect(buildKnownDefectWarnings(await inputBetween(['0.25', k3s], ['0.26', k3s]))).toEqual([])
})
