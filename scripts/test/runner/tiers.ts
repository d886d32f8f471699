import type { Sources } from './imports.ts'
import { compileGlob } from './paths.ts'

export const isTest = (path: string): boolean => /\.test\.tsx?$/.test(path)

/** `npm test` leaves these to CI. It has the tests of their modules, and journeys in a browser. */
const laterTests = [
  // The whole page, and the built command line.
  '**/*.{page,process}.test.*',
  // Every answer of the form.
  'src/wizard/{actions/take-back,steps/examples}.contract.test.ts',
  'scripts/generate/charts/{daily-job,hold-back}.test.ts',
  // Whole plans for every installer.
  'src/wizard/delivery/second-change.contract.test.ts',
  'src/repositories/edit/deployment.contract.test.ts',
  'src/core/operate/plan/table.test.ts',
  // A shell for every line of a script.
  'src/core/operate/runbook/stores/interruptions.contract.test.ts',
  'src/diagnosis/commands/procedures.contract.test.ts',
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
