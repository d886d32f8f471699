import { expect, test } from 'vitest'
import {
  acted,
  clicked,
  filled,
  firstVisit,
  inputOf,
  resultOf,
  typed,
  viewOf,
} from '../../actions/wander.fixture.ts'
import type { Config } from '../../../core/config.ts'
import { getAtPath } from '../../../core/index.ts'
import { describeSideEffects } from '../../actions/side-effects.ts'
import { describeSize } from './size-texts.ts'
import { getQuestionById } from '../../questions/index.ts'
import { listMemoryEstimates } from './memory-sizes.ts'
import { sizeQuestion } from './size-question.ts'

const ha = firstVisit()
// Without a history, a change of the store is not taken for a way back.
const small = { ...clicked(ha, 'preset: try-out'), aside: [] }
const large = { ...clicked(ha, 'preset: large'), aside: [] }
const requestPath = 'controlPlane.statefulSet.resources.requests.memory'
const answerOf = (config: Config) => sizeQuestion.read(inputOf(config))
const memoryOf = (config: Config) =>
  listMemoryEstimates(inputOf(config))
    .flatMap((estimate) => [estimate.requestPath, estimate.limitPath])
    .map((path) => getAtPath(inputOf(config).view.effectiveValues, path) as string)
    .join(' ')

function sentenceOf(config: Config, click: string) {
  const stateAfter = inputOf(clicked(config, click))
  const [questionId = ''] = click.split(':')
  const stepId = getQuestionById(questionId).step
  return describeSideEffects({
    questionId,
    stepId,
    stateBefore: inputOf(config),
    stateAfter,
    currentState: stateAfter,
  })
}

test.each([
  { pods: 250, deployed: '1Gi 4Gi 512Mi 2Gi', embedded: '1Gi 4Gi' },
  { pods: 1000, deployed: '2Gi 4Gi 512Mi 2Gi', embedded: '2Gi 4Gi' },
  { pods: 2500, deployed: '3.5Gi 7Gi 512Mi 2Gi', embedded: '4Gi 8Gi' },
  { pods: 5000, deployed: '6Gi 12Gi 1Gi 2Gi', embedded: '6.5Gi 13Gi' },
])('the memory for $pods pods follows the store, and can be taken back', ({ pods, deployed, embedded }) => {
  const sized = clicked(ha, `pods: ${pods}`)
  expect(memoryOf(sized)).toBe(deployed)
  expect(memoryOf(clicked(sized, 'store: embedded-etcd'))).toBe(embedded)
  expect(memoryOf(clicked(sized, 'store: sqlite'))).toBe(embedded)
  expect(viewOf(clicked(sized, 'pods: 250')).valuesYaml).toBe(viewOf(ha).valuesYaml)
})

test.each([
  'store: deployed-etcd',
  'store: external-etcd',
  'failures: two',
  'chart: 0.24',
  'quota: on',
  'platform: gke',
])('a size and "%s" give the same values in either order', (click) => {
  for (const start of [ha, small, large])
    for (const size of ['pods: 1000', 'pods: 5000'])
      expect(resultOf(clicked(start, size, click))).toEqual(resultOf(clicked(start, click, size)))
})

test('at 250, a single etcd member keeps the chart defaults', () => {
  const config = clicked(small, 'pods: 250', 'store: deployed-etcd')
  expect([answerOf(config), memoryOf(config)]).toEqual(['250', '1Gi 4Gi 150Mi '])
})

test.each(['try-out', 'ha-embedded', 'large', 'own-nodes'])('the starting point %s resets the size', (id) => {
  expect(resultOf(clicked(ha, 'pods: 5000', `preset: ${id}`))).toEqual(resultOf(clicked(ha, `preset: ${id}`)))
})

test.each([
  { config: typed(ha, requestPath, '1050Mi'), text: 'The request is used up at about 600 pods.' },
  { config: typed(ha, requestPath, '4Gi'), text: 'etcd’s request is used up at about 3,300 pods.' },
  { config: small, text: 'below idle use' },
  { config: large, text: 'at least 5,000 pods' },
])('own values say "$text", and return after other sizes and stores', ({ config, text }) => {
  expect(describeSize(inputOf(config))).toContain(text)
  expect(viewOf(clicked(config, 'pods: 2500', 'pods: own')).valuesYaml).toBe(viewOf(config).valuesYaml)
  for (const store of ['store: embedded-etcd', 'store: deployed-etcd'])
    expect(resultOf(clicked(config, 'pods: 1000', 'pods: 5000', store, 'pods: own'))).toEqual(
      resultOf(clicked(config, store)),
    )
})

test.each([
  { variable: { value: '4GiB' }, limit: '8Gi' },
  { variable: { value: '4095MiB' }, limit: '4Gi' },
  { variable: { valueFrom: { configMapKeyRef: { name: 'go', key: 'limit' } } }, limit: '8Gi' },
  { variable: { valueFrom: { resourceFieldRef: { resource: 'limits.memory' } } }, limit: '4Gi' },
])('with GOMEMLIMIT $variable, 250 pods leave a limit of $limit', ({ variable, limit }) => {
  const config = clicked(
    typed(large, 'controlPlane.statefulSet.env', [{ name: 'GOMEMLIMIT', ...variable }]),
    'pods: 250',
  )
  expect([answerOf(config), memoryOf(config)]).toEqual(['250', `1Gi ${limit}`])
  expect(describeSize(inputOf(config))?.includes('GOMEMLIMIT')).toBe(limit === '8Gi')
})

test('one sentence names lowered memory, and memory that follows the store', () => {
  const sized = clicked(ha, 'pods: 2500')
  expect(sentenceOf(sized, 'pods: 5000')).toBe('')
  expect(sentenceOf(sized, 'pods: 250')).toBe(
    'The memory is now lower (the request was 3.5Gi, the limit was 7Gi).',
  )
  expect(sentenceOf(sized, 'store: embedded-etcd')).toMatch(/request is now 4Gi instead of 3.5Gi\.$/)
})

test('a quota of 200 pods says how many fit, until its fix makes room', () => {
  const findNote = (config: Config) =>
    viewOf(config).findings.find(({ rule }) => rule === 'quota-default-size')
  const config = filled(clicked(ha, 'quota: on'), 'Pods', '200')
  expect(findNote(config)).toMatchObject({
    message: expect.stringContaining('about 78'),
    isShownAtField: true,
  })
  expect(findNote(acted(config, { type: 'fix', patch: findNote(config)?.fix?.patch ?? {} }))).toBeUndefined()
  expect(describeSize(inputOf(config))).toContain('only 200 of the 250')
  expect(describeSize(inputOf(filled(config, 'Pods', '250')))).not.toContain('quota')
})
