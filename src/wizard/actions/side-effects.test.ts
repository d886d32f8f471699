import { expect, test } from 'vitest'
import { getAtPath } from '../../core/index.ts'
import { switchDeploymentMode } from '../steps/start/start-questions.ts'
import { describeSideEffects } from './side-effects.ts'
import { clicked, environment, firstVisit, inputOf, typed } from './wander.fixture.ts'

test('rules that the wizard wrote and updates are not called an entry of the user', () => {
  const before = clicked(firstVisit(), 'platform: eks', 'network-isolation: on', 'etcd-backups: s3')
  const after = clicked(before, 'platform: gke')
  const path = ['policies', 'networkPolicy', 'controlPlane', 'egress']
  expect(getAtPath(after.overrides, path)).not.toEqual(getAtPath(before.overrides, path))
  const states = { stateBefore: inputOf(before), stateAfter: inputOf(after), currentState: inputOf(after) }
  expect(describeSideEffects({ questionId: 'platform', stepId: 'start', ...states })).not.toContain('egress')
})

test('spot labels that follow the platform are not announced', () => {
  const before = clicked(firstVisit(), 'platform: eks', 'which-nodes: no-spot')
  const after = inputOf(clicked(before, 'platform: gke'))
  const states = { stateBefore: inputOf(before), stateAfter: after, currentState: after }
  expect(describeSideEffects({ questionId: 'platform', stepId: 'start', ...states })).toBe('')
})

function describeThrowAway(before: ReturnType<typeof firstVisit>): string {
  const after = inputOf(clicked(before, 'preset: throw-away'))
  const states = { stateBefore: inputOf(before), stateAfter: after, currentState: after }
  return describeSideEffects({ questionId: 'preset', stepId: 'start', ...states })
}

test.each(['try-out', 'ha'])('a starting point says that it resets the 1Gi typed into %s', (preset) => {
  const config = clicked(firstVisit(), `preset: ${preset}`)
  expect(describeThrowAway(config)).toBe('')
  expect(
    describeThrowAway(typed(config, 'controlPlane.statefulSet.resources.requests.memory', '1Gi')),
  ).toContain('instead of 1Gi')
})

test('fields that have gone with their component or their step are not named', () => {
  const answered = clicked(firstVisit(), 'platform: eks', 'dead-etcd-member: on', 'option.rootless: on')
  const path = 'controlPlane.backingStore.etcd.deploy.statefulSet.scheduling.tolerations'
  const before = typed(answered, path, [{ key: 'etcd', operator: 'Exists' }])
  const describe = (questionId: string, stepId: string, config: typeof before) => {
    const states = {
      stateBefore: inputOf(before),
      stateAfter: inputOf(config),
      currentState: inputOf(config),
    }
    return describeSideEffects({ questionId, stepId, ...states })
  }
  const fieldWithStep = /” \(/
  expect(describe('store', 'backing-store', clicked(before, 'store: sqlite'))).not.toMatch(fieldWithStep)
  const inDocker = switchDeploymentMode(before, 'docker', environment)
  expect(describe('preset', 'start', inDocker)).not.toMatch(fieldWithStep)
})
