import { expect, test } from 'vitest'
import { tryRun } from './try-run.fixture.ts'
import { execFileSync } from '../testing/child-process.setup.ts'

const { out: script } = await tryRun(['completion', 'bash'])

/** What bash offers for the last word. */
const complete = (...words: readonly string[]): readonly string[] => {
  const typed = ['vcluster-wizard', ...words].map((word) => JSON.stringify(word)).join(' ')
  const ask = `COMP_WORDS=(${typed}); COMP_CWORD=${words.length}; _vcluster_wizard; echo "\${COMPREPLY[@]}"`
  return execFileSync('bash', ['-c', `${script}${ask}`], { encoding: 'utf8' })
    .trim()
    .split(' ')
}

test('bash completes commands and their options', () => {
  expect(complete('li')).toEqual(['lint', 'link'])
  expect(complete('lint', '--fa')).toEqual(['--fail-on'])
  expect(complete('render', '--set-')).toEqual(['--set-string', '--set-json', '--set-file', '--set-literal'])
  expect(complete('lint', '--fail-on', 'w')).toEqual(['warning'])
  expect(complete('plan', '-o', '')).toEqual(['text', 'markdown', 'json'])
  expect(complete('init', 'hi')).toEqual(['highly-available'])
  expect(complete('init', '--fa')).toEqual(['--failures'])
  expect(complete('lint', 'vcl')).toEqual([''])
})

test('the other shells have the same commands', async () => {
  expect((await tryRun(['completion', 'zsh'])).out.endsWith(script)).toBe(true)
  expect((await tryRun(['completion', 'fish'])).out).toContain(
    "from lint' -l fail-on -x -a 'error warning info never'\n",
  )
  expect((await tryRun(['completion', 'cmd'])).code).toBe(2)
})
