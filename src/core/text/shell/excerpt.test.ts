import { expect, test } from 'vitest'
import { buildShellCommand, commandAfterDoubleDash } from './command.ts'
import { buildLoopOverWords, buildFailFastSubshell, buildExitTrap, wrapRawShellText } from './compose.ts'
import { listMutatingCommands } from './excerpt.ts'

test('the excerpt has each change in full, wherever it stands, and no check', () => {
  const name = `statefulset/${'a'.repeat(60)}`
  const script = buildFailFastSubshell(
    buildShellCommand('kubectl get', 'pods'),
    buildShellCommand('kubectl patch', ['--local']),
    buildExitTrap(buildShellCommand('kubectl delete', 'pod/helper')),
    buildShellCommand('chmod', '600', 'snapshot'),
    buildLoopOverWords(
      'member',
      ['0'],
      buildShellCommand('kubectl exec', 'pod/a', commandAfterDoubleDash('mv', 'data', 'old')),
    ),
    buildShellCommand('kubectl delete', name, ['--cascade', 'orphan']),
    wrapRawShellText('unknown --tool', { changeScope: 'cluster' }),
  )
  expect(listMutatingCommands(script)).toEqual([
    'kubectl delete pod/helper',
    'kubectl exec pod/a -- mv data old',
    `kubectl delete ${name} --cascade=orphan`,
    'unknown --tool',
  ])
})
