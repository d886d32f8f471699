import { expect, test } from 'vitest'
import { createEffect, getEffectGroup, summariseEffect } from '../../../core/cluster/changes/effect.ts'
import { buildChangeRows } from '../../../core/cluster/changes/index.ts'
import { formatGroupNote, formatPlannedChangeTitle, type PlannedChange } from './describe-change.ts'
import { planChange, unknownFieldsReport } from './planned-change.fixture.ts'

const env = ['a', 'b'].map((name) => ({ name, valueFrom: { secretKeyRef: { name, key: 'a' } } }))
const change = await planChange(['0.36', {}], ['0.36', { controlPlane: { statefulSet: { env } } }])
const rows = buildChangeRows(change.from, change.to, change.effects)
const withConditions = (count: number): PlannedChange => ({
  ...change,
  plan: { ...change.plan, newHostChecks: change.plan.newHostChecks.slice(0, count) },
})

test.each([
  { count: 0, title: /^red, on 0\.36\.\d+: [^(]+$/ },
  { count: 1, title: /\(1 condition\)$/ },
  { count: 2, title: /\(2 conditions\)$/ },
])('the title and the note of a restart tell of $count conditions', ({ count, title }) => {
  expect(formatPlannedChangeTitle(withConditions(count), rows)).toMatch(title)
  expect(formatGroupNote('restarts', withConditions(count)).includes('conditions')).toBe(count > 0)
})

test.each([
  { group: 'restarts', isUnknown: true },
  { group: 'take-back', isUnknown: false },
  { group: 'refused', isUnknown: false },
] as const)('unreadable values hide no harm in the title: $group', ({ group, isUnknown }) => {
  const allRows = [...rows.map((row) => ({ ...row, group })), ...rows]
  const title = formatPlannedChangeTitle({ ...change, unreadableValuesNotes: ['a'] }, allRows)
  expect(title.includes('cannot be determined')).toBe(isUnknown)
})

test('a note promises no restart only if all values and fields are known', () => {
  const [known, ...uncertain] = [
    {},
    { unreadableValuesNotes: ['a'] },
    { installerReport: unknownFieldsReport },
  ].map((more) =>
    formatGroupNote(getEffectGroup('no-restart'), {
      ...change,
      effects: [createEffect('no-restart')],
      ...more,
    }),
  )
  expect(uncertain).not.toContain(known)
  expect(known).not.toContain('conditions')
})

const pin = (tag: string) => ({ controlPlane: { distro: { k8s: { image: { tag } } } } })

test.each([
  { from: ['0.35', pin('v1.33.4')], to: ['0.36', {}], count: '4 upgrades', first: 'Keep v1.33.4' },
  { from: ['0.34', pin('v1.32.1')], to: ['0.36', pin('v1.35.0')], count: '4 upgrades', first: 'Set v1.33.4' },
  // The upgrades of Kubernetes are optional here.
  {
    from: ['0.35', pin('v1.32.1')],
    to: ['0.36', pin('v1.32.1')],
    count: 'One restart',
    first: 'Check what runs',
  },
] as const)(
  'the title counts the required upgrades in the steps: $first',
  async ({ from, to, count, first }) => {
    const upgrade = await planChange(from, to)
    expect(formatPlannedChangeTitle(upgrade, [])).toContain(`: ${count}, the API`)
    expect(upgrade.plan.steps[0]?.title).toBe(first)
  },
)

test('the note names every restart', () => {
  const effects = [createEffect('etcd-rolling'), createEffect('rolling')]
  expect(formatGroupNote('restarts', { ...withConditions(0), effects })).toBe(
    `${summariseEffect('rolling')} ${summariseEffect('etcd-rolling')}`,
  )
})
