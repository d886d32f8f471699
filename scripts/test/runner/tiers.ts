import type { Sources } from './imports.ts'
import { compileGlob } from './paths.ts'

export const isTest = (path: string): boolean => /\.test\.tsx?$/.test(path)

/** `npm test` leaves these to CI. It has the tests of their modules, and journeys in a browser. */
const laterTests = [
  // The whole page, and the built command line.
  '**/*.{page,process}.test.*',
  // Every answer of the form, or long walks through it.
  'src/wizard/actions/{fleet,platforms,rebase,take-back}.contract.test.ts',
  'src/wizard/steps/{examples.contract,one-model.property}.test.ts',
  'scripts/generate/charts/{daily-job,hold-back}.test.ts',
  // Whole plans and edits for every installer.
  'src/wizard/delivery/second-change.contract.test.ts',
  'src/repositories/edit/deployment.contract.test.ts',
  'src/cli/lint/write.contract.test.ts',
  'src/core/operate/plan/{table,plan-states.contract,wrong-cluster.contract}.test.ts',
  // Scripts that are stopped at each command.
  'src/core/operate/runbook/stores/{backup-job,interruptions.contract}.test.ts',
  'src/diagnosis/commands/procedures.contract.test.ts',
  // Every recorded manifest against the schemas of Kubernetes.
  'src/core/chart/corpus/kubernetes-schemas.contract.test.ts',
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
