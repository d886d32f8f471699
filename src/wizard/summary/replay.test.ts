import { expect, test } from 'vitest'
import { applyPatch, type Config } from '../../core/index.ts'
import {
  acted,
  environment,
  clicked,
  firstVisit,
  inputOf,
  shownEntries,
  typed,
  typedText,
} from '../actions/wander.fixture.ts'
import { buildLensEditsOnOverrides } from '../form/field-value.ts'
import { questions } from '../questions/index.ts'
import { replayAnswers } from './replay.ts'

const start = clicked(firstVisit(), 'platform: eks')

/**
 * Types into a field for part of a value. Like the page, it writes to all components that share the field.
 */
function filled(config: Config, title: string, text: string): Config {
  const entry = shownEntries(inputOf(config)).find((other) => other.title === title)
  if (!entry || !('path' in entry)) throw new Error(`No field ${title}`)
  return acted(config, { type: 'field', edits: (input) => buildLensEditsOnOverrides(entry, input, text) })
}

/** The rows that a summary would show. Fails unless the replay reproduces the values. */
function statedIn(config: Config): readonly string[] {
  const actual = inputOf(config)
  const { result, rows } = replayAnswers(actual, environment)
  expect(result.view.minimalOverrides).toEqual(actual.view.minimalOverrides)
  return rows
    .filter(({ isImplied }) => !isImplied)
    .map(({ title, valueText, isCode }) => `${title}: ${isCode ? `\`${valueText}\`` : valueText}`)
}

test('a starting point implies all its answers', () => expect(statedIn(start)).toEqual([]))

test('only the fields that differ from what an answer writes are stated', () => {
  const quota = filled(clicked(start, 'quota: on', 'zones-coredns: none'), 'Memory', '7Gi')
  expect(statedIn(quota)).toEqual(['CoreDNS: Topology spread: None', 'Quota: On', 'Memory: `7Gi`'])
})

test("a field has no row if its question's words show it", () => {
  const backups = filled(
    filled(clicked(start, 'etcd-backups: s3'), 'Backup schedule', '0 * * * *'),
    'Region',
    'eu-west-1',
  )
  expect(statedIn(backups)).toEqual(['Scheduled backups: Hourly to S3, 14 kept', 'Region: `eu-west-1`'])
})

test("the step's line states the node pool, but not its taint", () => {
  const pool = filled(
    filled(clicked(start, 'which-nodes: pool'), 'Node pool', 'infra'),
    'Taint of the pool',
    'ours=yes:NoSchedule',
  )
  expect(statedIn(pool)).toEqual([expect.stringMatching(/^Taint of the pool: `ours=yes/)])
})

test('the texts of an answer are replayed', () => {
  const [host] = questions.find(({ id }) => id === 'api-access')?.textInputs ?? []
  const ingress = host && typedText(clicked(start, 'api-access: ingress'), host, 'api.shop.example')
  expect(ingress && statedIn(ingress)).toEqual([expect.stringMatching(/^API access: .*api\.shop\.example/)])
})

test('the replay leaves out what no row describes, also from the text of the file', () => {
  const own = typed(start, 'policies.resourceQuota.quota', { 'requests.cpu': 3 })
  const config = applyPatch(own, { text: 'logging:\n  encoding: json\n' })
  const { result, rows } = replayAnswers(inputOf(config), environment)
  expect(result.view.minimalOverrides).toEqual(inputOf(start).view.minimalOverrides)
  expect(rows.filter(({ id }) => id === 'preset' || id.startsWith('policies.'))).toEqual([])
})
