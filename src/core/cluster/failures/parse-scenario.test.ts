import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import type { JsonObject } from '../../text/json.ts'
import { parseFailureScenario } from './parse-scenario.ts'
import { predictFailureOutcome } from './failure.ts'
import { judgeApiSurvival } from './survival.ts'

interface Case extends JsonObject {
  readonly id: string
  readonly expect: JsonObject
}

const cases = readFileSync(`${import.meta.dirname}/cases.jsonl`, 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as Case)

test.each(cases)('$id', (line) => {
  const described = parseFailureScenario(line)
  if (!described.ok) throw new Error(described.message)
  const { installation, failure } = described
  const description = {
    ...predictFailureOutcome(installation, failure),
    outlives: { node: judgeApiSurvival('node', installation), zone: judgeApiSurvival('zone', installation) },
  }
  expect(description).toMatchObject(line.expect)
})

const valid = {
  cluster: { nodes: [['a1', 'a'], ['b1']] },
  vcluster: { store: 'sqlite' },
  event: { nodes: 'a1' },
}

test.each([{}, { event: { drain: ['b1'] } }, { event: { nodes: null, host: true } }])(
  'a line with %j is valid',
  (fields) => expect(parseFailureScenario({ ...valid, ...fields })).toMatchObject({ ok: true }),
)

test.each([
  [{ cluster: { nodes: [] } }, 'cluster.nodes must be a list of 1 to 5000 nodes'],
  [{ cluster: { nodes: [['a1', 1]] } }, 'cluster.nodes[0][1] must be the name of a zone, or null.'],
  [{ vcluster: { store: 'etcd' } }, 'vcluster.store must be one of sqlite, embedded-etcd'],
  [{ vcluster: { store: 'sqlite', dns: 'none' } }, 'vcluster.dns must be "embedded" or a whole number'],
  [{ vcluster: { store: 'sqlite', rules: { cp: [1] } } }, 'vcluster.rules.cp[0] must be a rule such as'],
  [{ event: {} }, 'event must be an object with one of the fields restart, disks, nodes'],
  [{ event: { drain: 'c1' } }, 'event.drain: there is no "c1".'],
  [{ event: { restart: ['cp-0', 'cp-1'] } }, 'event.restart: there is no "cp-1".'],
])('a line with %j is rejected', (fields, message) => {
  const error = { ok: false, message: expect.stringContaining(message) as string }
  expect(parseFailureScenario({ ...valid, ...fields })).toEqual(error)
})
