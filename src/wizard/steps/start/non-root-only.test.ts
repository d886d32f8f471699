import { expect, test } from 'vitest'
import type { Config } from '../../../core/index.ts'
import { acted, clicked, controlsOf, firstVisit, resultOf, typed } from '../../actions/wander.fixture.ts'
import { withPresetOption } from './switch-preset.ts'

const ticked = clicked(firstVisit(), 'option.rootless: on')
const oldDraft = withPresetOption(firstVisit(), 'rootless', true)
const isTicked = (config: Config) =>
  controlsOf(config).find(({ name }) => name === 'option.rootless')?.chosen === 'on'

test('the box is the switch plus Restricted, and gives the values of earlier releases', () => {
  const byHand = clicked(firstVisit(), 'non-root: on', 'pod-security: restricted')
  expect([resultOf(byHand), resultOf(oldDraft)]).toEqual([resultOf(ticked), resultOf(ticked)])
  expect([byHand, oldDraft].map(isTicked)).toEqual([true, true])
})

test.each([
  { origin: 'a click', config: ticked },
  { origin: 'an old draft', config: oldDraft },
])('the box of $origin follows the file, and no flag outlasts it', ({ config }) => {
  const unticked = clicked(config, 'option.rootless: off')
  const relaxed = clicked(config, 'pod-security: baseline')
  const withRoot = typed(config, 'controlPlane.statefulSet.security', undefined)
  for (const result of [unticked, relaxed, withRoot]) {
    expect(isTicked(result)).toBe(false)
    expect(result.start.presetOptions).toEqual([])
  }
  expect(resultOf(unticked)).toEqual(resultOf(firstVisit()))
})

const strict = typed(
  clicked(ticked, 'read-only-root: on'),
  'controlPlane.backingStore.etcd.deploy.statefulSet.pods.labels',
  { team: 'shop' },
)

test('the policies of the host do not keep "This computer" from choosing Small', () => {
  const local = clicked(strict, 'platform: kind')
  expect([local.start.presetId, isTicked(local)]).toEqual(['try-out', true])
})

const chooseMode = (config: Config, answer: string) =>
  acted(config, { type: 'answer', question: 'mode', answer })

test('Docker sets the values for the policies of the host aside', () => {
  const local = clicked(strict, 'platform: kind')
  const docker = chooseMode(local, 'docker')
  expect(resultOf(docker)).toEqual(resultOf(chooseMode(clicked(firstVisit(), 'platform: kind'), 'docker')))
  expect(resultOf(chooseMode(docker, ''))).toEqual(resultOf(local))
})
