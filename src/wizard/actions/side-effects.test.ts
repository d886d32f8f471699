import { expect, test } from 'vitest'
import { getAtPath } from '../../core/index.ts'
import { describeSideEffects } from './side-effects.ts'
import { clicked, firstVisit, inputOf } from './wander.fixture.ts'

test('rules that the wizard wrote and updates are not called an entry of the user', () => {
  const before = clicked(firstVisit(), 'platform: eks', 'network-isolation: on', 'etcd-backups: s3')
  const after = clicked(before, 'platform: gke')
  const path = ['policies', 'networkPolicy', 'controlPlane', 'egress']
  expect(getAtPath(after.overrides, path)).not.toEqual(getAtPath(before.overrides, path))
  const states = { stateBefore: inputOf(before), stateAfter: inputOf(after), currentState: inputOf(after) }
  expect(describeSideEffects({ questionId: 'platform', stepId: 'start', ...states })).not.toContain('egress')
})
