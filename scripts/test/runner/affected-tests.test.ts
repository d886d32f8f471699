import { describe, expect, test } from 'vitest'
import { affectedTests } from './affected-tests.ts'
import { readSources } from './imports.ts'
import { isAboutAlerts } from './promtool.ts'

describe('in a small repository', () => {
  const sources = new Map([
    ['src/rules/above.test.ts', ''],
    ['src/rules/dns/beside.test.ts', ''],
    ['src/rules/dns/zones/below.test.ts', ''],
    ['src/plan/plan.ts', "import '../rules/dns/rule.ts'"],
    ['src/plan/plan.fixture.ts', "import '../rules/dns/rule.ts'"],
    ['src/plan/direct.test.ts', "import '../rules/dns/rule.ts'"],
    ['src/plan/by-fixture.test.ts', "import './plan.fixture.ts'"],
    ['src/plan/by-product.test.ts', "import './plan.ts'"],
    ['src/always.contract.test.ts', ''],
  ])

  test.each([
    { changed: 'src/rules/dns/rule.ts', expected: 'above beside direct by-fixture always' },
    { changed: 'src/rules/dns-records/table.json', expected: 'above always' },
    { changed: 'src/rules/deleted.test.ts', expected: 'above always' },
    { changed: 'README.md', expected: 'always' },
    { changed: 'package-lock.json', expected: 'above beside below direct by-fixture by-product always' },
  ])('a change of $changed runs the tests $expected', ({ changed, expected }) => {
    const names = affectedTests([changed], sources).map((path) => path.replaceAll(/.*\/|\..*/g, ''))
    expect(names.join(' ')).toBe(expected)
  })
})

describe('in this repository', () => {
  const sources = readSources()

  test('a change of the file that writes the alerts asks for promtool', () => {
    const texts = [...sources].flatMap(([path, text]) =>
      path.startsWith('src/') && isAboutAlerts(path) ? text : [],
    )
    expect(texts.join()).toContain('kubelet_volume_stats')
  })
})
