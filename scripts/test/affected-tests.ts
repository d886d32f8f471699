import { execFileSync } from 'node:child_process'
import { posix } from 'node:path'
import { importsOf, type Sources } from './imports.ts'
import { isTest } from './tiers.ts'

/** They read the whole repository: the import rules, the translations and the manual. */
const readsEverything = /^(?:src\/import-rules\.contract|scripts\/(?:scan-messages|manual-links))\.test\.ts$/
const affectsEverything = /^(?:package(?:-lock)?\.json|vitest\.config\.ts|src\/[^/]+\.setup\.ts)$/

/**
 * The tests that are nearest to changed files. Almost every test reaches the rules through `derive`, so following all imports would select
 * half of them; `npm test` runs the others. A test is near if it
 *
 * - is in the file's folder or in one above it, where the contracts of a family of modules are;
 * - imports the file, directly or through fixtures;
 * - is a page test that names the file's folder, as it does to open a step or to choose a language.
 *
 * Process tests need a build, so they run only if they have changed themselves.
 */
export function affectedTests(changed: readonly string[], sources: Sources): readonly string[] {
  const isAll = changed.some((path) => affectsEverything.test(path))
  const folders = changed
    .filter((path) => !path.endsWith('.md') && !isTest(path))
    .map((path) => posix.dirname(path))
  const reached = withImportingTests(changed, sources)
  const isNear = (test: string, text: string): boolean =>
    folders.some((folder) => `${folder}/`.startsWith(`${posix.dirname(test)}/`) || opens(test, text, folder))
  return [...sources].flatMap(([path, text]) => {
    if (!isTest(path) || (path.includes('.process.test.') && !changed.includes(path))) return []
    return isAll || reached.has(path) || readsEverything.test(path) || isNear(path, text) ? [path] : []
  })
}

const ofForm = /^src\/app\/(?:start|form|install)\//

function opens(test: string, text: string, folder: string): boolean {
  const name = posix.basename(folder)
  // The tests of other views open a step only to have one.
  if (!test.includes('.page.test.') || (folder.startsWith('src/wizard/') && !ofForm.test(test))) return false
  return text.includes(`'${name}'`) || test.endsWith(`/${name}.page.test.tsx`)
}

function withImportingTests(changed: readonly string[], sources: Sources): ReadonlySet<string> {
  const testCode = [...sources]
    .filter(([path]) => /\.(?:test|fixture|arbitrary|setup)\.tsx?$/.test(path))
    .map(([path, text]) => ({ path, files: importsOf(path, text).map(({ file }) => file) }))
  const reached = new Set(changed)
  for (const one of reached)
    for (const { path, files } of testCode) if (files.includes(one)) reached.add(path)
  return reached
}

const git = (...args: readonly string[]): readonly string[] =>
  execFileSync('git', [...args, '-z'], { encoding: 'utf8' })
    .split('\0')
    .filter(Boolean)

/** The changes that are not committed, or those of the last commit if there are none. */
export function changedFiles(): readonly string[] {
  const open = [...git('diff', 'HEAD', '--name-only'), ...git('ls-files', '--others', '--exclude-standard')]
  return open.length > 0 ? open : git('show', '--first-parent', '--name-only', '--format=')
}
