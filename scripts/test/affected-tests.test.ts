import { expect, test } from 'vitest'
import { affectedTests } from './affected-tests.ts'
import { readSources } from './imports.ts'

const sources = new Map([
  ['src/core/rules/a.ts', ''],
  ['src/core/rules/a.test.ts', ''],
  ['src/core/rules-too/b.test.ts', ''],
  ['src/core/c.contract.test.ts', ''],
  ['src/cli/d.fixture.ts', "export { a } from '../core/rules/a.ts'"],
  ['src/cli/d.test.ts', "await import('./d.fixture.ts')"],
  ['src/cli/e.process.test.ts', "import './d.fixture.ts'"],
  ['src/diagnosis/f.ts', "import '../core/rules/a.ts'"],
  ['src/diagnosis/f.test.ts', "import './f.ts'"],
  ['src/app/form/g.page.test.tsx', "openPage({ at: 'distro' })"],
])

test.each([
  ['src/core/rules/a.ts', 'a c d'],
  ['src/core/rules/a.fixes.txt', 'a c'],
  ['src/core/rules/a.test.ts', 'a'],
  ['src/diagnosis/README.md', ''],
  ['src/wizard/steps/distro/step.ts', 'g'],
  ['src/cli/e.process.test.ts', 'e'],
  ['package-lock.json', 'a b c d f g'],
])('a change of %s runs the tests "%s"', (changed, expected) => {
  const names = affectedTests([changed], sources).map((path) => /(\w+)\.[\w.]+$/.exec(path)?.[1])
  expect(names.join(' ')).toBe(expected)
})

test.each([
  ['src/core/checks/rules/coredns.ts', 'src/core/checks/rules/rules.contract.test.ts'],
  ['src/wizard/steps/distro/step.ts', 'src/wizard/steps/steps.contract.test.ts'],
  ['src/wizard/steps/distro/step.ts', 'src/app/form/distro.page.test.tsx'],
  ['src/wizard/steps/start/presets.ts', 'src/app/start/start.page.test.tsx'],
  ['src/i18n/de/page.json', 'src/app/german.page.test.tsx'],
  ['src/i18n/de/page.json', 'scripts/scan-messages.test.ts'],
])('a change of %s runs %s', (changed, expected) =>
  expect(affectedTests([changed], readSources())).toContain(expected),
)
