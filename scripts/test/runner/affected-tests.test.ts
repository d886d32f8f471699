import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { execFileSync } from '../../../src/testing/child-process.setup.ts'
import { affectedTests, changedFiles } from './affected-tests.ts'
import { readSources } from './imports.ts'
import { isAboutAlerts } from './promtool.ts'

describe('in a small repository', () => {
  const sources = new Map([
    ['src/rules/above.test.ts', ''],
    ['src/rules/dns/beside.test.ts', ''],
    ['src/rules/dns/zones/below.test.ts', ''],
    ['src/rules/dns/rule.ts', 'export const rule = 1'],
    ['src/rules/index.ts', "export { rule } from './dns/rule.ts'"],
    ['src/form/form.ts', "import { rule } from '../rules/index.ts'"],
    ['src/form/beside-importer.test.ts', ''],
    ['src/plan/plan.ts', "import '../form/form.ts'\nimport { other } from '../rules/index.ts'"],
    ['src/plan/plan.fixture.ts', "import '../rules/dns/rule.ts'"],
    ['src/plan/direct.test.ts', "import '../rules/dns/rule.ts'"],
    ['src/plan/by-fixture.test.ts', "import './plan.fixture.ts'"],
    ['src/plan/by-product.test.ts', "import './plan.ts'"],
    ['src/always.contract.test.ts', ''],
  ])

  test.each([
    { changed: 'src/rules/dns/rule.ts', expected: 'above beside beside-importer direct by-fixture always' },
    { changed: 'src/rules/dns-records/table.json', expected: 'above always' },
    { changed: 'src/rules/deleted.test.ts', expected: 'above always' },
    { changed: 'README.md', expected: 'always' },
    {
      changed: 'package-lock.json',
      expected: 'above beside below beside-importer direct by-fixture by-product always',
    },
  ])('a change of $changed runs the tests $expected', ({ changed, expected }) => {
    const names = affectedTests([changed], sources).map((path) => path.replaceAll(/.*\/|\..*/g, ''))
    expect(names.join(' ')).toBe(expected)
  })

  test.each([
    { line: "export { zone } from './dns/zone.ts'", runsImporters: false },
    { line: "export { zone as other } from './dns/zone.ts'", runsImporters: true },
    { line: 'export const other = 1', runsImporters: true },
  ])(
    'a changed index with $line runs the tests of its importers: $runsImporters',
    ({ line, runsImporters }) => {
      const tests = affectedTests(['src/rules/index.ts'], new Map(sources).set('src/rules/index.ts', line))
      expect(tests.includes('src/plan/by-product.test.ts')).toBe(runsImporters)
    },
  )
})

describe('in this repository', () => {
  const sources = readSources()

  test.each([
    { changed: 'src/core/exchange/installers/argo-cd/pause.ts', guard: 'operate/plan/automation' },
    { changed: 'src/core/exchange/installers/argo-cd/pause.ts', guard: 'cli/plan/owners' },
    { changed: 'src/repositories/fields/tables/flux.ts', guard: 'cli/plan/installer-fields' },
    { changed: 'docs/examples/new.yaml', guard: 'cli/manual-examples.contract' },
  ])('a change of $changed runs the distant test $guard', ({ changed, guard }) => {
    expect(affectedTests([changed], sources)).toContain(`src/${guard}.test.ts`)
  })

  test('a new export of the core runs fewer than 60 test files', () => {
    expect(affectedTests(['src/core/index.ts'], sources).length).toBeLessThan(60)
  })

  test('a change of the file that writes the alerts asks for promtool', () => {
    const texts = [...sources].flatMap(([path, text]) =>
      path.startsWith('src/') && isAboutAlerts(path) ? text : [],
    )
    expect(texts.join()).toContain('kubelet_volume_stats')
  })
})

test('an untracked file does not hide the last commit, but an edit does', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'changed-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  const git = (args: string) => execFileSync('git', args.split(' '), { cwd, stdio: 'pipe' })
  git('init')
  for (const name of ['earlier', 'last']) {
    writeFileSync(join(cwd, name), '')
    git(`add ${name}`)
    git('-c user.name=test -c user.email=test@example.com commit --no-gpg-sign --no-verify -m Add')
  }
  writeFileSync(join(cwd, 'stray'), '')
  expect(changedFiles(cwd)).toEqual(['last', 'stray'])
  writeFileSync(join(cwd, 'earlier'), 'edited')
  expect(changedFiles(cwd)).toEqual(['earlier', 'stray'])
})
