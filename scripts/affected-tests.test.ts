import { expect, test } from 'vitest'
import { affectedTests, readSources } from './affected-tests.ts'

const sources = new Map([
  ['src/core/a.ts', ''],
  ['src/core/a.test.ts', "import { a } from './a.ts'"],
  ['src/diagnosis/b.ts', "export { a } from '../core/a.ts'"],
  ['src/diagnosis/b.test.ts', "import { a } from './b.ts'"],
  ['src/cli/c.test.ts', "await import('../diagnosis/b.ts')"],
  ['src/cli/c.process.test.ts', "import '../diagnosis/b.ts'"],
  ['src/app/share/d.page.test.tsx', "import '../../diagnosis/b.ts'"],
  ['src/layers.test.ts', ''],
])

test.each([
  ['src/core/a.ts', 'a b c layers'],
  ['src/diagnosis/b.ts', 'b c layers'],
  ['src/diagnosis/cases.jsonl', 'b c layers'],
  ['src/diagnosis/README.md', 'layers'],
  ['src/cli/c.test.ts', 'c layers'],
  ['src/app/share/Share.tsx', 'd layers'],
  ['package-lock.json', 'a b c layers'],
])('a change of %s runs the tests %s', (changed, expected) => {
  const names = affectedTests([changed], sources).map((path) => /(\w+)\.[\w.]+$/.exec(path)?.[1])
  expect(names.join(' ')).toBe(expected)
})

test('a change of the form runs no test of diagnosis', () => {
  const tests = affectedTests(['src/wizard/steps/distro/step.ts'], readSources())
  expect(tests).toContain('src/wizard/actions/wander.contract.test.ts')
  expect(tests.filter((path) => path.startsWith('src/diagnosis/'))).toEqual([])
})
