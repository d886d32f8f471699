import { expect, test } from 'vitest'
import { formatCommandText, wordWithShellVariables } from './command.ts'
import { isPasteable, convertToPowershell, buildScriptWithInput, joinScriptParts } from './script.ts'
import { execFileSync } from '../../../testing/child-process.setup.ts'

const run = (script: string): string => execFileSync('/bin/sh', { input: script, encoding: 'utf8' })

/** Texts that a shell, or a careless here-document, would change or end early. */
const texts = ['a: 1\n', 'VALUES\nVALUES_\nEOF\n', "a: it's\nb: $HOME `date` \\\n# (\n", 'a: "ä – 日本"\n']

test.each(texts)('a program reads exactly the text: %j', (text) => {
  const { textBeforeInput, input, textAfterInput } = buildScriptWithInput(
    { readingCommand: 'cat', input: text },
    'posix',
  )
  expect(input).toBe(text)
  expect(run(textBeforeInput + input + textAfterInput)).toBe(text)
})

test.each([
  [
    'lines that continue',
    formatCommandText('helm', 'b'.repeat(80), ['--c']),
    `helm ${'b'.repeat(80)} \`\n  --c`,
  ],
  ['quoted text', formatCommandText('helm', ['--b', "it's ’so’"]), "helm --b='it''s ’’so’’'"],
  ['a variable', formatCommandText('helm', ['--b', wordWithShellVariables('$values')]), 'helm --b="$values"'],
  ['a pipe', 'helm a | b', null],
  ['a program that Windows lacks', 'helm list\ngrep a b', null],
  ['an environment variable', 'helm list --kubeconfig=$KUBECONFIG', null],
  ['an assignment', 'a=b', null],
  ['double quotes, which Windows PowerShell loses', formatCommandText('helm', '{"b":1}'), null],
])('PowerShell: %s', (_, text, expected) => expect(convertToPowershell(text)).toBe(expected))

test('PowerShell passes a text to a program, as UTF-8 if it must be', () => {
  const reader = formatCommandText('helm install', 'a', ['--values', '-'])
  expect(
    joinScriptParts(buildScriptWithInput({ readingCommand: reader, input: 'a: 1\n' }, 'powershell')),
  ).toBe("@'\na: 1\n'@ | helm install a --values=-")
  expect(
    buildScriptWithInput({ readingCommand: reader, input: 'a: ä\n' }, 'powershell').textBeforeInput,
  ).toBe("$OutputEncoding = [Text.UTF8Encoding]::new()\n@'\n")
})

test.each([
  ['a: 1\n', true],
  ['a:\t1\n', false],
  ["a: '\n'@b'\n", false],
])('can be pasted: %j, %s', (text, expected) => expect(isPasteable(text)).toBe(expected))
