import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import type facts from './support.json'
import { adviseVersion, isTestedKubernetesVersion, getSupportStatus } from './support.ts'

const readSource = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8')

const today = '2026-12-22'

test.each([
  ['0.38', today, false, 'supported', '2027-05-18'],
  ['0.38', '2027-05-17', false, 'ending', '2027-05-18'],
  ['0.38', '2027-05-18', false, 'security', '2027-08-18'],
  ['0.37', today, false, 'security', '2027-03-08'],
  ['0.37', today, true, 'supported', '2027-10-15'],
  ['0.35', today, false, 'ended', '2026-12-16'],
])('the support of %s on %s, with the platform: %s', (minor, date, hasPlatform, state, until) => {
  expect(getSupportStatus(minor, { today: date, hasPlatform })).toEqual({ state, until })
})

test.each([
  ['for everybody', '2026-12-01', false, true, '0.37', null],
  ['limited, but the only one in support', today, false, true, '0.38', 'new'],
  ['long-term support', today, true, true, '0.37', 'platform'],
  ['for a running cluster', today, false, false, '0.37', null],
  ['the longest fixes, when all support has ended', '2027-06-01', false, true, '0.38', 'new'],
])('advises a version: %s', (_, date, hasPlatform, isNew, minor, only) => {
  expect(adviseVersion({ today: date, hasPlatform }, { isNewCluster: isNew })).toMatchObject({
    minor,
    limitedTo: only,
  })
})

test('the command line starts with the version that was right when the facts were collected', () => {
  // Read as files, because `chart.setup.ts` fixes the default and the dates of the loaded modules.
  const { checked, releases } = JSON.parse(readSource('support.json')) as typeof facts
  const { minor } = adviseVersion({ today: checked }, { factsByMinor: releases })
  expect(readSource('../../config.ts')).toContain(`chart: '${minor}',`)
})

test('tested Kubernetes versions', () => {
  expect(
    ['1.33', '1.34', '1.36', '1.37'].map((version) => isTestedKubernetesVersion('0.37', version)),
  ).toEqual([false, true, true, false])
  expect(isTestedKubernetesVersion('0.24', '1.20')).toBe(true)
})
