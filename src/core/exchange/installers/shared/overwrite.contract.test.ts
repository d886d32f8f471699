import { expect, test } from 'vitest'
import { scratchMachine } from '../../../text/shell/scratch-machine.setup.ts'
import { saveStandaloneValuesCommand, buildStandaloneUpgradeCommand } from '../standalone/commands.ts'
import { terraformOverrideCommands } from '../terraform/install.ts'

test('Standalone keeps all earlier settings, and does not restart without new ones', () => {
  const machine = scratchMachine(
    { 'a.yaml': 'a', 'b.yaml': 'b' },
    { curl: ':', sh: ':', systemctl: 'echo "$1"' },
  )
  machine.run(`${saveStandaloneValuesCommand} <<END\nfirst\nEND`)
  const outputs = ['a.yaml', 'missing.yaml', 'b.yaml'].map(
    (file) => machine.run(buildStandaloneUpgradeCommand('shop', '0.36.1', file).text).out,
  )
  expect(outputs).toEqual(['restart\n', '', 'restart\n'])
  expect(machine.files('etc/vcluster')).toEqual({
    'vcluster.yaml': 'b',
    'vcluster.yaml.~1~': 'first\n',
    'vcluster.yaml.~2~': 'a',
  })
})

test('the first member for Terraform touches no file of the user, and leaves none behind', () => {
  const files = { 'main.tf': 'mine', 'override.tf': 'mine', 'values.yaml': 'mine' }
  const machine = scratchMachine(files)
  machine.run(terraformOverrideCommands.write(['values.yaml'], '0.36.1'))
  expect(machine.run('cat *_override.tf').out).toMatch(/\$\{path.module\}\/values.yaml[^]*"replicas" = 1/)
  machine.run(terraformOverrideCommands.remove())
  expect(machine.files()).toEqual(files)
})
