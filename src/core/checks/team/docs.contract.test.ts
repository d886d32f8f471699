import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { applyPatch } from '../../apply.ts'
import { defaultConfig } from '../../config.ts'
import { derive } from '../../derive.ts'
import { loadChartOfMinor } from '../../chart/load-version.ts'
import { buildTypedTextPatch } from '../../revise-text.ts'
import { readTeamFile } from './read-team.ts'
import { buildTeamPolicy } from './team-policy.ts'

const page = readFileSync(new URL('../../../../docs/team-rules.md', import.meta.url), 'utf8')
const [file = '', , starts = '', values = ''] = [...page.matchAll(/```yaml\n([\s\S]*?)```/g)].map(
  ([, text = '']) => text,
)

test('the examples in the documentation work', async () => {
  const version = await loadChartOfMinor(defaultConfig.chart)
  const read = readTeamFile(`${file}\n${starts}`)
  if (!read.ok || !version) throw new Error(JSON.stringify(read))
  const { rules = [], severities = {}, accept = [], cluster } = read.team
  const found = (text: string) => {
    const config = applyPatch(defaultConfig, {
      ...buildTypedTextPatch(defaultConfig, text, ''),
      cluster: { intent: 'production', nodes: cluster?.nodes ?? null, zones: cluster?.zones ?? null },
      confirmedChecks: ['unsure/platform', 'unsure/licence', 'unsure/kubeVersion'],
    })
    return derive(config, version, { today: '2027-01-01', team: buildTeamPolicy(read.team) })
  }
  const { findings, acceptedFindings } = found(values)
  const ids = findings.map(({ rule }) => rule)
  expect(ids).toEqual(expect.arrayContaining([...rules.map(({ id }) => id), ...Object.keys(severities)]))
  expect(acceptedFindings.map(({ finding }) => finding.rule)).toEqual(
    expect.arrayContaining(['etcd-antiaffinity-soft', ...accept.map(({ rule }) => rule)]),
  )
  expect(ids).not.toContain('accept-unused')
})
