import { afterEach, expect, test } from 'vitest'
import type { DownloadFile } from '../../core/exchange/installers/index.ts'
import { firstPaintBundle, loadRemainingBundle } from '../../i18n/de/index.ts'
import { setLanguage } from '../../i18n/index.ts'
import { appendReadmeSections, buildFleetReadme, withShareLink } from './file-notes.ts'

const link = 'https://wizard.example/#2.abc'
const file = (text: string, language: DownloadFile['language'] = 'yaml'): DownloadFile => ({
  name: 'values.yaml',
  text,
  language,
})
const linked = (text: string): string => withShareLink(file(text), link).text

const english = { id: 'en', translations: {} } as const
const german = { id: 'de', translations: { ...firstPaintBundle, ...(await loadRemainingBundle()) } } as const
afterEach(() => setLanguage(english))

test.each(['yaml', 'hcl', 'shell'] as const)(
  'adds the link as a comment at the top of a %s file',
  (language) => {
    const lines = withShareLink(file('a: 1\n', language), link).text.split('\n')
    expect(lines.slice(1)).toEqual([`# ${link}`, 'a: 1', ''])
    expect(lines[0]).toMatch(/^# /)
  },
)

test.each(['markdown', 'text'] as const)('leaves %s files unchanged', (language) =>
  expect(withShareLink(file('# Title\n', language), link).text).toBe('# Title\n'),
)

test('leaves the file unchanged without a link', () =>
  expect(withShareLink(file('a: 1\n'), null).text).toBe('a: 1\n'))

test('replaces the link of an earlier export, even if line endings changed', () => {
  expect(linked(linked('a: 1\n').replace('2.abc', '12.old'))).toBe(linked('a: 1\n'))
  const windows = linked('a: 1\n').replaceAll('\n', '\r\n').replace('abc', 'old')
  expect(linked(linked('a: 1\n').replace('https', 'http'))).toBe(linked('a: 1\n'))
  expect(linked(windows)).toBe(linked('a: 1\r\n'))
})

test.each([
  ['a German', german, english],
  ['an English', english, german],
])('replaces the link of %s export in the other language', (_, first, second) => {
  setLanguage(first)
  const before = linked('a: 1\n').replace('abc', 'old')
  setLanguage(second)
  const after = linked('a: 1\n')
  expect(after.split('\n')[0]).not.toBe(before.split('\n')[0])
  expect(linked(before)).toBe(after)
})

test.each([
  '# mine\na: 1\n',
  `a: |\n  ${linked('')}`,
  '# Made with vCluster Wizard.\n# https://wizard.example/#2.abc\na: 1\n',
  '# Made with vCluster Wizard. See also:\n# https://wizard.example/docs\na: 1\n',
])('keeps comments of the user: %j', (text) => expect(linked(text)).toContain(text))

test('keeps a leading byte order mark and the line endings', () =>
  expect(linked('\ufeffa: 1\r\n')).toMatch(/^\ufeff# .*\r\n# .*\r\na: 1\r\n$/))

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
] as const)(
  'the README says that secrets are %s, lists them as code, and ends with the link',
  (choice, words) =>
    expect(
      appendReadmeSections(readme, {
        shareLink: link,
        foundSecrets: found,
        secretHandling: choice,
      }).text.split('\n\n'),
    ).toEqual([
      '# Virtual cluster',
      '## Secrets',
      expect.stringContaining(words),
      expect.stringMatching(/^- `a[^`\n]+b\W* \W*n? ?c[^`\n]+password`\n- `token`$/),
      '## Edit this configuration',
      expect.stringContaining(`](${link})`),
    ]),
)

test('only a README gets notes, and only for secrets or a link', () => {
  expect(
    appendReadmeSections(file('a: 1\n'), {
      shareLink: link,
      foundSecrets: found,
      secretHandling: 'separateFiles',
    }),
  ).toEqual(file('a: 1\n'))
  expect(
    appendReadmeSections(readme, {
      shareLink: null,
      foundSecrets: { inValues: [] },
      secretHandling: 'included',
    }),
  ).toEqual(readme)
})

test('the README of a fleet names its tool, and has a paragraph for each note', () =>
  expect(buildFleetReadme('Flux', ['One.', 'Two.']).text).toMatch(
    /^# Virtual clusters\n\nFlux installs [^]*\.\n\nOne\.\n\nTwo\.\n$/,
  ))
