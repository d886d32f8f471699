import { expect, test } from 'vitest'
import { nestedValues } from '../../../core/cluster/changes/rendered-release.fixture.ts'
import { wordsIn } from '../../runbook/stores/stand-ins.fixture.ts'
import { runbookBlock } from '../../runbook/write.ts'
import type { PlannedUpgrade } from '../input.ts'
import { inputBetween, upgradeIn } from '../plan-between.fixture.ts'
import { buildTableStep, type Table } from './table-step.ts'

// Both images change between these releases.
const etcd = nestedValues({ 'controlPlane.backingStore.etcd.deploy.enabled': true })
const helm = await inputBetween(['0.36.1', etcd], ['0.37.7', { ...etcd, logging: { encoding: 'json' } }])
const flux = { ...helm, installer: { ...helm.installer, tool: 'flux' } } as const
const version = helm.newRelease.catalog.chartVersion
const final = { undoMethod: { kind: 'restore', effects: [] } } as const

const row = (targetVersionLabel: string, more: Partial<PlannedUpgrade> = {}, backupTitle?: string) => ({
  upgrade: upgradeIn(helm, { targetVersionLabel, ...more }),
  repeatedBackup: backupTitle === undefined ? null : { title: backupTitle, differences: [] },
})
const table: Table = {
  firstStep: { id: 'first', title: '', blocks: [] },
  kind: 'chart',
  variables: {},
  rows: [row('A')],
  blocks: [runbookBlock.text('COMMANDS')],
}
const topicPattern = /\w+\. Keep the values|its change|variables|Commit|step "\w+"|COMMANDS/g

test('a table for Flux has the versions, backups and values of each row, and each note once', () => {
  const rows = [
    row('A', { ...final, addedFileName: 'a.yaml', notes: ['a'] }),
    row('B', { ...final, from: helm.newRelease, notes: ['a'], changes: ['b'] }, 'Back up'),
    row('C', {}, 'Back up'),
  ]
  const step = buildTableStep(flux, { ...table, rows })
  expect(step.title).toMatch(/ A, .* C$/)
  expect(step.blocks.slice(0, 2)).toMatchObject([
    {
      head: ['Version', 'Kubernetes', 'etcd', 'Before', 'Values'],
      rows: [
        [version, 'v1.36.6', '3.6.16-0', 'Point of no return.', 'a.yaml'],
        [version, '', '', 'Point of no return. Repeat "Back up".', ''],
        [version, 'v1.36.6', '3.6.16-0', 'Repeat "Back up".', 'new values'],
      ],
    },
    { items: ['A: a', 'B: b'] },
  ])
  expect(wordsIn(step.blocks).match(topicPattern)).toEqual(['VERSION. Keep the values', 'Commit', 'COMMANDS'])
})

test('a table for Helm sets variables, and refers to an earlier step with the same commands', () => {
  const { title, blocks } = buildTableStep(
    helm,
    { ...table, variables: { chartVersionVariable: 'a', valuesFile: 'b' } },
    'Earlier',
  )
  expect(title).toMatch(/^[^,]* A$/)
  expect(blocks[0]).toMatchObject({
    rows: [['A', 'v1.36.6', '3.6.16-0', `VERSION=${version} FILE=values.yaml`]],
  })
  expect(wordsIn(blocks).match(topicPattern)).toEqual(['variables', 'step "Earlier"'])
})

test('a table of optional Kubernetes upgrades has the edit of each row', () => {
  const rows = [row('A', { kubernetesOnlyEdit: { op: 'set', path: ['tag'], value: 'b' } })]
  const firstStep = { ...table.firstStep, isOptional: true } as const
  const { isOptional, blocks } = buildTableStep(flux, {
    ...table,
    firstStep,
    kind: 'kubernetes',
    rows,
    variables: { kubernetesTag: 'a' },
  })
  expect(isOptional).toBe(true)
  expect(blocks[0]).toMatchObject({ rows: [['A', '3.6.16-0', 'tag: b', 'KUBERNETES=v1.36.6']] })
  expect(wordsIn(blocks).match(topicPattern)).toEqual(['its change', 'variables', 'Commit', 'COMMANDS'])
})
