import { expect, test } from 'vitest'
import { readTeamFile } from '../../core/checks/team/index.ts'
import { documentedRules } from '../explain/documented-rules.ts'
import { tryRun } from '../try-run.fixture.ts'

test('a team may name every rule that is listed', () => {
  const severities = Object.fromEntries(documentedRules.map(({ id }) => [id, 'warning']))
  expect(readTeamFile(JSON.stringify({ severities }))).toMatchObject({ ok: true })
})

const twice = 'telemetry: {}\ntelemetry: {}\n'

test.each([
  [twice, 'severities: {value-key-twice: error}', 'value-key-twice', ['error']],
  [twice, 'severities: {value-key-twice: ignore}', 'value-key-twice', []],
  [twice, 'accept: [{rule: value-key-twice, reason: generated}]', 'value-key-twice', []],
  ['sync: [\n', 'severities: {values-unreadable: warning}', 'values-unreadable', ['warning']],
])('%j is judged with %s', async (values, team, id, severities) => {
  const { out } = await tryRun(['lint', '-f', 'values', '--config', 'team', '-o', 'json'], { values, team })
  const findings = JSON.parse(out) as readonly { rule: string; severity: string }[]
  expect(findings.filter(({ rule }) => rule === id).map(({ severity }) => severity)).toEqual(severities)
})

test("the team's severity applies to a part of a folder that is not checked", async () => {
  const files = {
    'repo/vcluster.yaml': '{}\n',
    'repo/kustomization.yaml': 'resources: [vcluster-missing.yaml]\n',
  }
  const lint = (team: string) =>
    tryRun(['lint', 'repo'], { ...files, 'vcluster-wizard.yaml': team }, { folder: '/here' })
  expect(await lint('')).toMatchObject({ code: 1, out: expect.stringContaining('error file-not-checked') })
  expect(await lint('severities: {file-not-checked: warning}')).toMatchObject({
    code: 0,
    out: expect.stringContaining('warning file-not-checked'),
  })
})
