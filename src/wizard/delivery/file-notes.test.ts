import { expect, test } from 'vitest'
import { appendSecretsSection, buildFleetReadme } from './file-notes.ts'

const readme = { name: 'README.md', text: '# Virtual cluster\n', language: 'markdown' } as const

const found = {
  inValues: [['a', 'b`\n`c', 'password'], ['token']].map(
    (path) => ({ path, reason: 'name says secret' }) as const,
  ),
}

test.each([
  ['placeholders', 'Replace every REPLACE-ME'],
  ['separateFiles', 'do-not-commit, which Git ignores'],
  ['included', 'secrets in plain text'],
] as const)('the README says that secrets are %s, and lists them as code', (secretHandling, words) =>
  expect(appendSecretsSection(readme, { foundSecrets: found, secretHandling }).text.split('\n\n')).toEqual([
    '# Virtual cluster',
    '## Secrets',
    expect.stringContaining(words),
    expect.stringMatching(/^- `a[^`\n]+b\W* \W*n? ?c[^`\n]+password`\n- `token`\n$/),
  ]),
)

test('only a README gets notes, and only for secrets', () => {
  const values = { name: 'values.yaml', text: 'a: 1\n', language: 'yaml' } as const
  expect(appendSecretsSection(values, { foundSecrets: found, secretHandling: 'separateFiles' })).toEqual(
    values,
  )
  expect(
    appendSecretsSection(readme, { foundSecrets: { inValues: [] }, secretHandling: 'included' }),
  ).toEqual(readme)
})

test('the README of a fleet names its tool, and has a paragraph for each note', () =>
  expect(buildFleetReadme('Flux', ['One.', 'Two.']).text).toMatch(
    /^# Virtual clusters\n\nFlux installs [^]*\.\n\nOne\.\n\nTwo\.\n$/,
  ))
