import { expect, test } from 'vitest'
import { loadChartOfMinor } from '../../core/chart/load-version.ts'
import { findValuesTextProblems } from '../../core/checks/language/index.ts'
import { languageOf } from '../../core/checks/language/language.fixture.ts'
import { derive, deriveIncrementally } from '../../core/derive.ts'
import { applyPatch, buildTypedTextPatch, defaultConfig, type Finding } from '../../core/index.ts'
import { tryRun } from '../try-run.fixture.ts'

const listFaults = (findings: readonly Finding[]): readonly string[] =>
  findings
    .filter(({ severity }) => severity !== 'info')
    .map(
      ({ rule, message, fix }) => `${rule} ${message.replace(/^Line .+?: /, '').toLowerCase()} ${fix?.kind}`,
    )

test.each([
  { name: 'a repeated key', text: 'telemetry:\n  enabled: false\ntelemetry: {}\n' },
  { name: 'a syntax error', text: 'telemetry:\n  enabled: false\n  lea\n' },
  { name: 'an unknown key', text: 'telemetry:\n  enabeld: false\n' },
  { name: 'a wrong type', text: 'telemetry:\n  enabled: 3\n' },
  { name: 'a removed key', text: 'sleepMode:\n  enabled: true\n' },
  {
    name: 'a typo in a list item',
    text: 'controlPlane:\n  statefulSet:\n    env:\n      - name: A\n        vaule: b\n',
  },
])('the editor marks $name, and the page reports it like lint', async ({ text }) => {
  const chart = await loadChartOfMinor(defaultConfig.chart)
  if (!chart) throw new Error('no chart')
  const options = { isInWebPage: true }
  const last = { config: defaultConfig, view: derive(defaultConfig, chart, options) }
  const config = applyPatch(defaultConfig, buildTypedTextPatch(defaultConfig, text, ''))
  const faults = listFaults(deriveIncrementally(last, config, chart, options).findings)
  const { out } = await tryRun(['lint', '-f', 'f', '--chart', config.chart, '-o', 'json'], { f: text })
  expect(findValuesTextProblems(text, await languageOf(config.chart))).toHaveLength(1)
  expect(faults).toHaveLength(1)
  expect(faults).toEqual(listFaults(JSON.parse(out) as Finding[]))
})

test('lint offers to merge a repeated key, but neither applies that nor prints an ignored secret', async () => {
  const f =
    'controlPlane:\n  statefulSet:\n    env: [{name: DB_PASSWORD, value: hunter2hunter2}]\ncontrolPlane: {}\n'
  expect((await tryRun(['lint', '--fix', '-f', 'f'], { f })).out).toBe(f)
  const { out } = await tryRun(['lint', '-f', 'f', '-o', 'json'], { f })
  expect(out).toContain('DB_PASSWORD')
  expect(out).not.toContain('hunter2')
})
