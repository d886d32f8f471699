import type { Sources } from './imports.ts'
import { compileGlob } from './paths.ts'

export const isTest = (path: string): boolean => /\.test\.tsx?$/.test(path)

/** `npm test` leaves these to CI. `npm run check` still runs those that a change affects. */
const laterTests = [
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

const isLater = (path: string): boolean => laterTests.some((pattern) => pattern.test(path))

/** The files of `npm test`. */
export const usualTests = (sources: Sources): readonly string[] =>
  [...sources.keys()].filter((path) => isTest(path) && !isLater(path))

/** The files that `npm test` leaves out, or of which it runs only a sample. */
export const laterTestsInCi = (sources: Sources): readonly string[] =>
  [...sources].flatMap(([path, text]) =>
    isTest(path) && (isLater(path) || text.includes('test-depth.setup.ts')) ? path : [],
  )
