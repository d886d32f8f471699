import { expect, test } from 'vitest'
import { applyPatch, defaultConfig } from '../../core/index.ts'
import { inputBetween } from '../../operate/plan/plan-between.fixture.ts'
import { checkRunningInstaller } from './check-running.ts'
import { filesOf, logs, release } from './files.fixture.ts'

const text = release('red', '  upgrade: {preserveValues: true}\n  values: {logging: {encoding: json}}\n')
const field = 'spec.upgrade.preserveValues'

test.each([
  { source: 'an opened file', opened: text, pasted: {}, changes: [{ field, file: 'a.yaml' }] },
  {
    source: 'a pasted file',
    opened: '',
    pasted: { file: text },
    changes: [{ field, file: 'helmrelease.yaml' }],
  },
  { source: 'no file', opened: '', pasted: {}, changes: undefined },
])('the installer in $source is checked against a removed setting', async ({ opened, pasted, changes }) => {
  const names = { name: 'red', namespace: 'red' }
  const config = applyPatch(defaultConfig, {
    release: names,
    cluster: {
      previous: { chart: '0.35', values: logs('json'), installer: { tool: 'flux', ...names }, ...pasted },
    },
  })
  const change = await inputBetween(['0.35', logs('json')], ['0.35', {}])
  const report = await checkRunningInstaller(filesOf({ 'a.yaml': opened }), config, change)
  expect({ changes: report?.changes }).toMatchObject({ changes })
})
