import { expect, test } from 'vitest'
import { wordsIn } from '../../runbook/stores/stand-ins.fixture.ts'
import { inputBetween } from '../plan-between.fixture.ts'
import { buildUncheckedUpgradeSteps, findMissingPackageStep } from './package-steps.ts'

const usual = await inputBetween(['0.36', {}], ['0.36', {}])
const at = (minor: string) => ({
  ...usual.newRelease,
  catalog: { ...usual.newRelease.catalog, minor, chartVersion: `${minor}.0` },
})
const upgradeTo = (minor: string) => ({ ...usual, runningRelease: at('0.90'), newRelease: at(minor) })

test('an upgrade stops at the first version on the way whose package is missing', () => {
  const step = findMissingPackageStep(upgradeTo('0.93'))
  expect(step?.id).toBe('package-missing')
  expect(wordsIn(step?.blocks ?? [])).toContain('0.91 first')
  expect(findMissingPackageStep(upgradeTo('0.91'))).toBeNull()
})

test('an upgrade without upgrade notes starts with a warning', () => {
  expect(buildUncheckedUpgradeSteps(upgradeTo('0.91'))).toMatchObject([
    { id: 'release-notes', blocks: [{ kind: 'warning' }] },
  ])
})
