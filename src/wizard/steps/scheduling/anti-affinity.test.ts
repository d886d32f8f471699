import { describe, expect, test } from 'vitest'
import { applyPatch, defaultConfig, type Json, type ConfigPatch } from '../../../core/index.ts'
import { inputOf } from '../../actions/wander.fixture.ts'
import { nodeSpreadQuestions } from '../../form/pod-components.ts'
import { buildSetOrUnsetEdit, getDottedValue } from '../../form/conditions.ts'
import type { QuestionEntry } from '../../form/step.ts'
import { withEtcdAntiAffinity } from './anti-affinity.ts'
import { defineSpreadQuestion } from './topology-spread.ts'

const [host, zone] = ['kubernetes.io/hostname', 'topology.kubernetes.io/zone']
const release = 'my-vcluster'

const inputWith = ({ paths: [path = ''] }: QuestionEntry, value: Json | undefined, patch: ConfigPatch = {}) =>
  inputOf(applyPatch(defaultConfig, { ...patch, edits: [buildSetOrUnsetEdit(path, value)] }))

/** The setting of a question after an answer, which must then be the one that is shown. */
function answered(entry: QuestionEntry, value: Json | undefined, answer: string, patch?: ConfigPatch) {
  const input = inputWith(entry, value, patch)
  const next = applyPatch(input.config, { edits: entry.applyAnswer(input, answer) })
  expect(entry.read(inputOf(next))).toBe(answer)
  return getDottedValue(next.overrides, entry.paths[0] ?? '')
}

const selector = (app: string) => ({
  matchLabels: { app },
  matchExpressions: [{ key: 'release', operator: 'Exists' }],
})
const term = (app: string, fields = {}) => ({
  labelSelector: selector(app),
  topologyKey: host,
  ...fields,
})
const weighted = (podAffinityTerm: Json, weight = 100) => ({ weight, podAffinityTerm })
const apart = (required: Json[], preferred: Json[] = []) => ({
  podAntiAffinity: {
    ...(required.length > 0 && { requiredDuringSchedulingIgnoredDuringExecution: required }),
    ...(preferred.length > 0 && { preferredDuringSchedulingIgnoredDuringExecution: preferred }),
  },
})
const [ours, member, foreign] = [term('vcluster'), term('vcluster-etcd'), term('database')]
const ofGuide = term('vcluster', { labelSelector: { matchLabels: { app: 'vcluster' } } })
const nodeAffinity = { preferredDuringSchedulingIgnoredDuringExecution: [] }

describe('anti-affinity', () => {
  const { controlPlane, etcd } = nodeSpreadQuestions

  test('etcd cannot do without, and each answer has a title', () => {
    const answers = [controlPlane, etcd, nodeSpreadQuestions.coredns].map((entry) =>
      entry.answers(inputOf(defaultConfig)).map(({ value, title }) => `${value}: ${title}`),
    )
    const all = ['always: Required', 'if-possible: Preferred', 'none: None']
    expect(answers).toEqual([all, all.slice(0, 2), all])
  })

  test.each<[string, QuestionEntry, Json | undefined, string | null]>([
    ['no rules', controlPlane, undefined, 'none'],
    ['only rules about nodes', controlPlane, { nodeAffinity }, 'none'],
    ['the term of the guide', controlPlane, apart([ofGuide]), 'always'],
    ['a second term', controlPlane, apart([foreign], [weighted(foreign), weighted(ours)]), 'if-possible'],
    ['both strengths', controlPlane, apart([ours], [weighted(ours)]), 'always'],
    ['another app', controlPlane, apart([foreign]), null],
    ['zones instead of nodes', controlPlane, apart([term('vcluster', { topologyKey: zone })]), null],
    ['a term for other namespaces', controlPlane, apart([term('vcluster', { namespaces: ['a'] })]), null],
    ...[
      { matchLabels: { app: 'vcluster', tier: 'a' } },
      { matchLabels: { app: 'vcluster', release, tier: 'a' } },
      { matchLabels: { app: 'vcluster' }, matchExpressions: [] },
    ].map((labelSelector): [string, QuestionEntry, Json, null] => [
      'a narrower selector',
      controlPlane,
      apart([term('vcluster', { labelSelector })]),
      null,
    ]),
    ['the preference of the chart', etcd, undefined, 'if-possible'],
    ['rules that replace that preference', etcd, { nodeAffinity }, null],
  ])('is read from %s', (_, entry, affinity, answer) =>
    expect(entry.read(inputWith(entry, affinity))).toBe(answer),
  )

  test.each<[QuestionEntry, Json | undefined, string, Json | undefined]>([
    [controlPlane, undefined, 'always', apart([ours])],
    [controlPlane, undefined, 'none', undefined],
    [controlPlane, apart([ours]), 'if-possible', apart([], [weighted(ours)])],
    [controlPlane, apart([ours]), 'none', undefined],
    [controlPlane, { nodeAffinity, ...apart([ours]) }, 'none', { nodeAffinity }],
    [controlPlane, apart([foreign], [weighted(ours)]), 'always', apart([foreign, ours])],
    [controlPlane, apart([foreign, ours]), 'if-possible', apart([foreign], [weighted(ours)])],
    [controlPlane, apart([ofGuide, foreign]), 'always', apart([ours, foreign])],
    [controlPlane, apart([], [weighted(ofGuide, 7)]), 'if-possible', apart([], [weighted(ours, 7)])],
    [etcd, undefined, 'always', apart([member])],
    [etcd, apart([member]), 'if-possible', undefined],
    [etcd, { nodeAffinity }, 'if-possible', { nodeAffinity, ...apart([], [weighted(member)]) }],
  ])('an answer changes only our term (%#)', (entry, before, answer, after) =>
    expect(answered(entry, before, answer)).toEqual(after),
  )

  const preference = apart([], [weighted(member)])
  test.each<[Json | undefined, Json | undefined]>([
    [undefined, undefined],
    [preference, undefined],
    [{ nodeAffinity }, { nodeAffinity, ...preference }],
    [apart([member], [weighted(member)]), apart([member])],
    [apart([member], [weighted(foreign)]), apart([member], [weighted(foreign)])],
    [apart([foreign], [weighted(member)]), apart([foreign], [weighted(member)])],
  ])('the preference of etcd is written only where other rules would replace it (%#)', (before, after) =>
    expect(withEtcdAntiAffinity(before, defaultConfig)).toEqual(after),
  )
})

describe('topology spread', () => {
  const path = 'controlPlane.statefulSet.scheduling.topologySpreadConstraints'
  const zones = defineSpreadQuestion({
    questionId: 'zones',
    appLabel: 'vcluster',
    constraintsPath: path,
    spreadAcross: 'zones',
    help: '',
  })
  const strict = (app: string, fields = {}) =>
    term(app, { maxSkew: 1, topologyKey: zone, whenUnsatisfiable: 'DoNotSchedule', ...fields })
  const soft = (app: string, fields = {}) => strict(app, { whenUnsatisfiable: 'ScheduleAnyway', ...fields })
  const others = [strict('database'), strict('vcluster', { topologyKey: host })]

  test.each<[number | null, Json[], string, Json[]]>([
    [3, [], 'always', [strict('vcluster', { minDomains: 3 })]],
    [2, [], 'always', [strict('vcluster')]],
    [null, others, 'if-possible', [...others, soft('vcluster')]],
    [3, [strict('vcluster', { minDomains: 3 })], 'if-possible', [soft('vcluster')]],
    [3, [strict('vcluster', { minDomains: 2 })], 'always', [strict('vcluster', { minDomains: 2 })]],
    [
      2,
      [soft('vcluster', { maxSkew: 2 }), ...others],
      'always',
      [strict('vcluster', { maxSkew: 2 }), ...others],
    ],
    [2, [...others, soft('vcluster'), strict('vcluster')], 'if-possible', [...others, soft('vcluster')]],
    [2, [strict('vcluster'), ...others], 'none', others],
  ])('with %s zones, an answer changes only our constraint (%#)', (count, before, answer, after) =>
    expect(answered(zones, before, answer, { cluster: { zones: count } })).toEqual(after),
  )

  test.each([
    ['0.21', 'kube-dns'],
    ['0.22', 'vcluster-kube-dns'],
  ])('CoreDNS of %s is selected as %s, and its rule for nodes comes first', (chart, label) => {
    const labelSelector = { matchLabels: { 'k8s-app': label } }
    const rest = [strict('', { labelSelector }), strict('database', { topologyKey: host })]
    const overNodes = strict('', { labelSelector, topologyKey: host })
    const patch = { chart, cluster: { zones: 3 } }
    expect(answered(nodeSpreadQuestions.coredns, rest, 'always', patch)).toEqual([overNodes, ...rest])
    expect(answered(nodeSpreadQuestions.coredns, [overNodes], 'none', patch)).toEqual([])
  })
})
