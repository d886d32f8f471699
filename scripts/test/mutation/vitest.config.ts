import { posix } from 'node:path'
import { defineConfig } from 'vitest/config'
import { BaseSequencer, type Reporter, type TestSpecification, type Vitest } from 'vitest/node'
import { areas, stepRules } from './areas.ts'

const patterns = (areas[process.env['MUTATION_AREA'] ?? '']?.tests ?? []).map((name) =>
  posix.join('src', `${name}.test.ts`),
)

/** A file listed by name keeps its place, so that slow tests can follow a pattern that includes them. */
function rankOf({ moduleId }: TestSpecification): number {
  const rankByName = patterns.findIndex((pattern) => moduleId.endsWith(pattern))
  if (rankByName >= 0) return rankByName
  return patterns.findIndex((pattern) => moduleId.includes(pattern.replace(/[*{].*/, '')))
}

class InListedOrder extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return files.toSorted((first, other) => rankOf(first) - rankOf(other))
  }
}

/**
 * Stryker ignores a test file that fails while it loads. As an unhandled error, that failure catches the
 * fault, as it would in `npm test`.
 */
function failedFilesAsErrors(): Reporter {
  let vitest: Vitest | undefined
  return {
    onInit: (context) => void (vitest = context),
    onTestModuleEnd(file) {
      // Stryker crashes on Vitest's own errors, which have no prototype.
      for (const { message } of file.errors())
        vitest?.state.catchError(new Error(message), 'Test file failed to load')
    },
  }
}

export default defineConfig({
  test: {
    include: patterns,
    setupFiles: [
      'src/testing/chart.setup.ts',
      'src/testing/properties.setup.ts',
      'scripts/test/mutation/sources.setup.ts',
    ],
    // `SEED` chooses the mutants. The properties keep the cases of `npm test`.
    env: { RULE_MODULES: stepRules, SEED: '1' },
    sequence: { sequencer: InListedOrder },
    reporters: [failedFilesAsErrors()],
    isolate: false,
    testTimeout: 60_000,
  },
})
