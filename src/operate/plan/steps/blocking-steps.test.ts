import { expect, test } from 'vitest'
import { nestedValues, renderedState } from '../../../core/cluster/changes/rendered-release.fixture.ts'
import { wordsIn } from '../../runbook/stores/stand-ins.fixture.ts'
import { inputBetween } from '../plan-between.fixture.ts'
import { buildPlan } from '../plan.ts'

const typo = { loging: {} }
const json = { logging: { encoding: 'json' } }
const smaller = nestedValues({ 'controlPlane.statefulSet.persistence.volumeClaim.size': '1Gi' })

test.each([
  { change: 'a restart', running: {}, wanted: json, ids: /^find-running-values check choose-the-time / },
  { change: 'a correction', running: {}, wanted: { ...json, ...smaller }, ids: /^find-running-values$/ },
  { change: 'unknown manifests', running: typo, wanted: json, ids: /^find-running-values$/ },
  { change: 'rejected new values', running: {}, wanted: typo, ids: /^fix-values$/ },
])('after rejected old values, the plan for $change has the steps $ids', async ({ running, wanted, ids }) => {
  const input = await inputBetween(['0.36', running], ['0.36', wanted])
  const rejectedOriginal = await renderedState('0.36', typo)
  const plan = buildPlan({ ...input, runningRelease: { ...input.runningRelease, rejectedOriginal } })
  expect(plan.steps.map(({ id }) => id).join(' ')).toMatch(ids)
  expect(plan.stepsForDisplay).toEqual(plan.steps)
  expect(plan.intermediateUpgrades).toEqual([])
  expect(wordsIn(plan.steps[0]?.blocks ?? [])).toMatch(/not what runs|loging/)
})
