import type { Sources } from './imports.ts'
import { compileGlob } from './paths.ts'

export const isTest = (path: string): boolean => /\.test\.tsx?$/.test(path)

/**
 * `npm test` runs `main`, `test:rest` runs `rest`, and `test:ci` both `rest` and `slow`. `npm run check` runs
 * the files that a change affects, of any tier.
 */
export type Tier = 'main' | 'rest' | 'slow'

const slowTests = [
  // The whole page, and the built command line.
  '**/*.{page,process}.test.*',
  // Every answer of the form, or long walks through it.
  'src/wizard/actions/{fleet,platforms,rebase,take-back}.contract.test.ts',
  'src/wizard/steps/{examples.contract,one-model.property}.test.ts',
  'scripts/generate/charts/{daily-job,hold-back}.test.ts',
  // Whole plans, downloads and edits, mostly for every installer.
  'src/{operate/plan,diagnosis,repositories,wizard/delivery}/**/*.contract.test.ts',
  'src/operate/**/{table,*-runs}.test.ts',
  'src/cli/plan/{plan,packages,fleet}.test.ts',
  'src/cli/lint/{folder,write.contract}.test.ts',
  // Scripts that are stopped at each command.
  'src/operate/runbook/**/{backup-job,interruptions.contract,runbook.shell}.test.ts',
  // Every recorded manifest, every setting, and the largest files.
  'src/core/chart/corpus/kubernetes-schemas.contract.test.ts',
  'src/app/settings/search.test.ts',
  'src/core/text/values/limits.test.ts',
  // The packaging of releases, and the tools of other tests.
  'scripts/{build,test/drills,test/tools}/**',
].map(compileGlob)

/** The parts that are only maintained, and the command line. */
const restTests = compileGlob('src/{cli,diagnosis,import,operate,repositories}/**')

function findTier(path: string): Tier {
  if (slowTests.some((pattern) => pattern.test(path))) return 'slow'
  return restTests.test(path) ? 'rest' : 'main'
}

export const listTests = (sources: Sources, ...tiers: readonly Tier[]): readonly string[] =>
  [...sources.keys()].filter((path) => isTest(path) && tiers.includes(findTier(path)))
