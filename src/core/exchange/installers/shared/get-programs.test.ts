import { expect, test } from 'vitest'
import { callFaults } from '../../../text/shell/call-faults.fixture.ts'
import { runCommands } from '../../../text/shell/run-commands.setup.ts'
import { joinScriptParts } from '../../../text/shell/script.ts'
import { getDownloadFormat } from '../targets.ts'
import {
  buildKindClusterScript,
  formatProgramInstallScript,
  listRequiredPrograms,
  formatProgramTitles,
} from './get-programs.ts'

test('names the programs that the steps use', () => {
  expect(
    formatProgramTitles(listRequiredPrograms(getDownloadFormat('helm'), { needsKindCluster: false })),
  ).toBe('kubectl, Helm, vCluster CLI')
  expect(
    formatProgramTitles(listRequiredPrograms(getDownloadFormat('vcluster'), { needsKindCluster: true })),
  ).toBe('kind, kubectl, vCluster CLI')
})

test('one command for macOS, one for each program on Windows', () => {
  const programs = listRequiredPrograms(getDownloadFormat('vcluster'), { needsKindCluster: true })
  expect(formatProgramInstallScript('macos', programs, '0.38.0')).toBe(
    'brew install kind kubectl loft-sh/tap/vcluster',
  )
  expect(formatProgramInstallScript('windows', programs, '0.38.0').split('\n')).toHaveLength(3)
})

test.each(['macos', 'linux', 'windows'] as const)('every command is right: %s', (system) => {
  const commands = [
    formatProgramInstallScript(
      system,
      listRequiredPrograms(getDownloadFormat('helm'), { needsKindCluster: true }),
      '0.38.0',
    ),
    joinScriptParts(buildKindClusterScript(1, system)),
  ]
  expect(runCommands(commands).flatMap(callFaults)).toEqual([])
})

test('the local cluster has a worker for each replica', () => {
  const { textBeforeInput, input } = buildKindClusterScript(3, 'linux')
  expect(textBeforeInput).toMatch(/^kind create cluster --config=- <</)
  expect(input.match(/role: \S+/g)).toEqual([
    'role: control-plane',
    'role: worker',
    'role: worker',
    'role: worker',
  ])
})
