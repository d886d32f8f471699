import { execFileSync } from 'node:child_process'
import { posix } from 'node:path'
import { importsOf, type Sources } from './imports.ts'
import { filterByGlobs } from './paths.ts'
import { isTest } from './tiers.ts'

/** Tests that guard code from another folder without importing it, by the files that they guard. */
const contracts: Readonly<Record<string, readonly string[]>> = {
  '**': [
    'src/*.contract.test.ts',
    'scripts/check/{manual-links,path-patterns}.test.ts',
    'scripts/generate/{manual,messages}/*.test.ts',
  ],
  'src/core/**': [
    'src/core/checks/rules/outcomes/*.test.ts',
    'src/core/exchange/installers/**/*.test.ts',
    'src/wizard/delivery/deliver.test.ts',
  ],
  'src/core/chart/render/**': ['src/core/chart/corpus/*.test.ts'],
  'src/core/{chart/generators,operate/runbook}/**': ['src/core/operate/runbook/stores/*.test.ts'],
  'src/core/exchange/installers/**': ['src/wizard/delivery/deliver.contract.test.ts'],
  'src/wizard/{questions,steps}/**': ['src/wizard/actions/{change-answer,perform}.test.ts'],
  '{package.json,package-lock.json,vitest.config.ts}': ['**'],
}

const isTestCode = (path: string): boolean => /\.(?:test|fixture|arbitrary|setup)\.tsx?$/.test(path)

/**
 * The changed files, and the test code that imports them, also through fixtures. Imports through the product
 * do not count: by way of `derive`, a third of all tests import every rule.
 */
function addImporters(changed: readonly string[], sources: Sources): ReadonlySet<string> {
  const imports = [...sources]
    .filter(([path]) => isTestCode(path))
    .flatMap(([path, text]) =>
      importsOf(path, text).flatMap(({ file, typeOnly }) => (typeOnly ? [] : { path, file })),
    )
  const found = new Set(changed)
  for (const imported of found) for (const { path, file } of imports) if (file === imported) found.add(path)
  return found
}

/** The tests in and above each changed folder, those that import a changed file, and the contracts. */
export function affectedTests(changed: readonly string[], sources: Sources): readonly string[] {
  const tests = [...sources.keys()].filter(isTest)
  const importers = addImporters(changed, sources)
  const guards = Object.entries(contracts).flatMap(([guarded, globs]) =>
    filterByGlobs(changed, [guarded]).length > 0 ? filterByGlobs(tests, globs) : [],
  )
  const isAround = (test: string): boolean =>
    changed.some((path) => path.startsWith(`${posix.dirname(test)}/`))
  return tests.filter((test) => isAround(test) || importers.has(test) || guards.includes(test))
}

const git = (...args: readonly string[]): readonly string[] =>
  execFileSync('git', [...args, '-z'], { encoding: 'utf8' })
    .split('\0')
    .filter(Boolean)

/**
 * The changes that are not committed, or those of the last commit if there are none. A moved file counts in
 * both folders.
 */
export function changedFiles(): readonly string[] {
  const names = ['--name-only', '--no-renames']
  const open = [...git('diff', 'HEAD', ...names), ...git('ls-files', '--others', '--exclude-standard')]
  return open.length > 0 ? open : git('show', '--first-parent', '--format=', ...names)
}
