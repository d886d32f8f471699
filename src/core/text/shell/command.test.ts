import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { callFaults } from './call-faults.fixture.ts'
import {
  formatCommandText,
  wordWithShellVariables,
  formatInlineCommand,
  commandAfterDoubleDash,
  redirectToFile,
  shellQuote,
} from './command.ts'
import { execFileSync } from '../../../testing/child-process.setup.ts'

test.each([
  ['arguments', formatCommandText('kubectl get', 'pods'), 'kubectl get pods'],
  ['an option is one word', formatCommandText('a b', ['--c', 'd e'], ['--f']), `a b --c='d e' --f`],
  [
    'text for the shell',
    formatCommandText(
      'a',
      wordWithShellVariables('$B'),
      ['--c', wordWithShellVariables('$D')],
      redirectToFile('e f'),
    ),
    `a "$B" --c="$D" > 'e f'`,
  ],
  [
    'an inner command',
    formatCommandText('a', 'b', commandAfterDoubleDash('c', '-d', ['--e', 'f']), ['--g']),
    'a b --g -- c -d --e=f',
  ],
  ['names like options', formatCommandText('a', '-n', 'b', ['--c', 'd']), 'a --c=d -- -n b'],
  ['no arguments', formatCommandText('a b'), 'a b'],
])('%s', (_, text, expected) => expect(text).toBe(expected))

test('a long command continues on the next line, with its first argument on the first', () => {
  const parts = ['b'.repeat(80), ['--c', 'd'.repeat(40)], ['--e', 'f'.repeat(40)], ['--g']] as const
  expect(formatCommandText('a', ...parts)).toBe(
    `a ${'b'.repeat(80)} \\\n  --c=${'d'.repeat(40)} \\\n  --e=${'f'.repeat(40)} --g`,
  )
  expect(formatInlineCommand('a', ...parts)).not.toContain('\n')
})

test('a shell restores exactly the quoted string', async () => {
  const samples = await fc.sample(fc.string({ unit: 'grapheme', minLength: 0 }), { numRuns: 60, seed: 7 })
  const texts = samples.map((text) => text.replaceAll('\0', ''))
  const words = [...texts, "it's", '$(reboot)', '`id`', 'a b', '', '*', '!x', 'a\nb', '--flag']
  const output = execFileSync('sh', ['-c', `printf '%s\\0' ${words.map(shellQuote).join(' ')}`], {
    encoding: 'utf8',
  })
  expect(output.split('\0').slice(0, -1)).toEqual(words)
})

test.each([
  ['kubectl', 'delete pod/a --cascade orphan', false],
  ['kubectl', 'delete statefulset/a --cascade orphan', false],
  ['kubectl', 'delete statefulset/a --cascade=orphan', true],
  ['kubectl', 'delete service/a', false],
  ['kubectl', 'delete certificates.cert-manager.io/v1 --selector=a=b', false],
  ['kubectl', 'get pods --namespace a', false],
  ['kubectl', 'get pods --name=a', false],
  ['kubectl', 'remove pod/a', false],
  ['kubectl', 'exec pod/a -- etcdctl member list --write-out table', false],
  ['helm', 'rollback a 3 --namespace=b', true],
  ['helm', 'upgrade a b --install=yes', false],
  ['terraform', 'plan --out=a', false],
])('the table of tools accepts %s %s: %s', (program, args, isRight) =>
  expect(callFaults({ program, args: args.split(' ') }).length === 0).toBe(isRight),
)
