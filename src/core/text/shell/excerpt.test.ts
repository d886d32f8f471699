import { expect, test } from 'vitest'
import { command, innerCommand } from './command.ts'
import { loopOverWords, procedure, trapExit, wrapRawShellText } from './compose.ts'
import { listChangingLines } from './excerpt.ts'

test('the excerpt has each change in full, wherever it stands, and no check', () => {
  const name = `statefulset/${'a'.repeat(60)}`
  const script = procedure(
    command('kubectl get', 'pods'),
    trapExit(command('kubectl delete', 'pod/helper')),
    command('chmod', '600', 'snapshot'),
    loopOverWords('member', ['0'], command('kubectl exec', 'pod/a', innerCommand('mv', 'data', 'old'))),
    command('kubectl delete', name, ['--cascade', 'orphan']),
    wrapRawShellText('unknown --tool', { changes: 'cluster' }),
  )
  expect(listChangingLines(script)).toEqual([
    'kubectl delete pod/helper',
    'kubectl exec pod/a -- mv data old',
    `kubectl delete ${name} --cascade=orphan`,
    'unknown --tool',
  ])
})
