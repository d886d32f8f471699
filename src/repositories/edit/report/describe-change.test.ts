import { expect, test } from 'vitest'
import { createEffect, getEffectGroup, summariseEffect } from '../../../core/cluster/changes/effect.ts'
import { buildChangeRows } from '../../../core/cluster/changes/index.ts'
import { renderedState } from '../../../core/cluster/changes/rendered-release.fixture.ts'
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
  { count: 0, title: /^red, on 0\.36\.1: [^(]+$/ },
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

const etcd = { affectedComponent: 'etcd' } as const

test.each([
  { minor: '0.35', worst: createEffect('api-away'), rest: /^$/ },
  { minor: '0.34', worst: createEffect('api-away'), rest: /^ This .* 2 upgrades\.$/ },
  { minor: '0.34', worst: createEffect('etcd-away', [], etcd), rest: /^ This .* changes etcd\.$/ },
])('from $minor, the note on $worst.name says how often it happens', async ({ minor, worst, rest }) => {
  const effects = [worst, createEffect('etcd-rolling', [], etcd)]
  const upgrade = {
    ...withConditions(0),
    from: await renderedState(minor, {}),
    effects,
    unreadableValuesNotes: ['a'],
  }
  expect(formatGroupNote('restarts', upgrade).replace(summariseEffect(worst.name), '')).toMatch(rest)
  expect(formatPlannedChangeTitle(upgrade, [])).toMatch(/^red, 0\.3[45]\.\d to 0\.36\.1: /)
})
