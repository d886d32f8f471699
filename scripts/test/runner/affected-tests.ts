import { execFileSync } from 'node:child_process'
import { posix } from 'node:path'
import { importsOf, type Sources } from './imports.ts'
import { filterByGlobs } from './paths.ts'
import { isTest } from './tiers.ts'

/**
 * Tests that reach code only from afar, such as through a list of tools, rules, steps or stages, by the files
 * that they guard.
 */
const contracts: Readonly<Record<string, readonly string[]>> = {
  '**': [
    'src/*.contract.test.ts',
    'src/cli/manual-examples.contract.test.ts',
    'scripts/check/{manual-links,path-patterns,setting-paths.contract}.test.ts',
    'scripts/generate/{manual,messages}/*.test.ts',
  ],
  'src/app/{base/components,form}/**': ['src/app/form/**'],
  'src/app/{import,open}/**': ['src/app/{clusters,import}/*'],
  'src/app/language/**': ['src/app/output/writing.page.test.tsx'],
  'src/{core,import,operate}/**': [
    'src/core/checks/rules/outcomes/*.test.ts',
    'src/core/exchange/installers/**/*.test.ts',
    'src/wizard/delivery/deliver.test.ts',
  ],
  'src/core/chart/render/**': ['src/core/chart/{corpus,origins}/*'],
  'src/{core/chart/releases,cli/options,cli/system}/**': [
    'src/cli/plan/packages.test.ts',
    'src/wizard/actions/listed-release.contract.test.ts',
  ],
  'src/{core/chart/generators,operate/runbook}/**': ['src/operate/runbook/**'],
  'src/core/{chart/generators,checks/rules/persistence}/**': ['src/cli/lint/old-backup-job.test.ts'],
  'src/core/{checks/kubernetes,text/formats}/**': ['src/core/checks/kubernetes/**'],
  'src/core/{checks/engine,checks/startup-validation,cluster/needs,cluster/topology}/**': [
    'src/core/checks/rules/*',
  ],
  'src/{core/cluster/changes,operate/plan}/**': ['src/{cli,operate}/plan/**'],
  'src/import/**': ['src/repositories/{import,trace}/**'],
  'src/core/exchange/installers/**': ['src/operate/**', 'src/wizard/delivery/deliver.contract.test.ts'],
  'src/core/text/{merge,paste}/**': ['src/core/exchange/paste/*', 'src/cli/lsp/check-text.test.ts'],
  'src/{import,core/exchange/installers,repositories}/**': [
    'src/cli/{lint,plan}/*',
    'src/cli/{headers,*.contract}.test.ts',
  ],
  'src/repositories/**': ['src/repositories/**'],
  'src/wizard/{form,questions,set-ups,steps}/**': [
    'src/wizard/actions/{change-answer,perform}.test.ts',
    'src/app/form/*',
  ],
  '{package.json,package-lock.json,vitest.config.ts}': ['**'],
}

const isTestCode = (path: string): boolean => /\.(?:test|fixture|arbitrary|setup)\.tsx?$/.test(path)

const exportedNamePattern = /(?<=^export (?:async )?(?:function\*?|const|class) )\w+/gm

/**
 * An index that only passes names on cannot change what they mean. The file behind a name selects its
 * importers, and the compiler reports a name that is gone.
 */
const isPlainIndex = (path: string, text = ''): boolean =>
  path.endsWith('/index.ts') &&
  !/\S/.test(text.replaceAll(/^\/\/.*|^export (?:type \*|(?:type )?\{(?![^}]* as )[^}]*\}) from .*/gm, ''))

/**
 * The files that import a changed file, and the tests that do so through fixtures. Longer ways through the
 * product do not count: by way of `derive`, a third of all tests import every rule.
 */
function findImporters(changed: readonly string[], sources: Sources): ReadonlySet<string> {
  const imports = [...sources].flatMap(([path, text]) =>
    importsOf(path, text).flatMap(({ file, names, typeOnly }) =>
      file && !typeOnly ? { path, file, names } : [],
    ),
  )
  // An exported name exists only once, so it identifies a file behind an index.
  const changedNames = new Set(changed.flatMap((path) => sources.get(path)?.match(exportedNamePattern) ?? []))
  const changedModules = changed.filter((path) => !isPlainIndex(path, sources.get(path)))
  const importers = new Set<string>()
  for (const { path, file, names } of imports) {
    const isThroughIndex = file.endsWith('/index.ts') && names.some((name) => changedNames.has(name))
    if (isThroughIndex || changedModules.includes(file)) importers.add(path)
  }
  for (const importer of importers)
    if (isTestCode(importer)) for (const { path, file } of imports) if (file === importer) importers.add(path)
  return importers
}

/**
 * The tests in and above each changed folder, those that import a changed file or are beside a module that
 * does, and the contracts.
 */
export function affectedTests(changed: readonly string[], sources: Sources): readonly string[] {
  const tests = [...sources.keys()].filter(isTest)
  const importers = findImporters(changed, sources)
  const importingFolders = new Set(
    [...importers].filter((path) => !isTestCode(path)).map((path) => posix.dirname(path)),
  )
  const guards = Object.entries(contracts).flatMap(([guarded, globs]) =>
    filterByGlobs(changed, [guarded]).length > 0 ? filterByGlobs(tests, globs) : [],
  )
  const isNear = (folder: string): boolean =>
    importingFolders.has(folder) || changed.some((path) => path.startsWith(`${folder}/`))
  return tests.filter((test) => isNear(posix.dirname(test)) || importers.has(test) || guards.includes(test))
}

/**
 * The changes that are not committed, or those of the last commit if there are none. Untracked files count in
 * both cases, so that a stray one does not hide the commit. A moved file counts in both folders.
 */
export function changedFiles(cwd = '.'): readonly string[] {
  const git = (...args: readonly string[]): readonly string[] =>
    execFileSync('git', [...args, '-z'], { cwd, encoding: 'utf8' })
      .split('\0')
      .filter(Boolean)
  const names = ['--name-only', '--no-renames']
  const uncommitted = git('diff', 'HEAD', ...names)
  const tracked = uncommitted.length > 0 ? uncommitted : git('show', '--first-parent', '--format=', ...names)
  return [...tracked, ...git('ls-files', '--others', '--exclude-standard')]
}
