import { posix } from 'node:path'
import { defineConfig } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'
import { areas, stepRules } from './areas.ts'

const patterns = (areas[process.env['MUTATION_AREA'] ?? '']?.tests ?? []).map((name) =>
  posix.join('src', `${name}.test.ts`),
)

const rankOf = ({ moduleId }: TestSpecification): number =>
  patterns.findIndex((pattern) => moduleId.includes(pattern.replace(/[*{].*/, '')))

class InListedOrder extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return files.toSorted((one, other) => rankOf(one) - rankOf(other))
  }
}

export default defineConfig({
  test: {
    include: patterns,
    setupFiles: ['src/properties.setup.ts', 'scripts/mutation/sources.setup.ts'],
    // `SEED` chooses the mutants. The properties keep the cases of `npm test`.
    env: { RULE_MODULES: stepRules, SEED: '1' },
    sequence: { sequencer: InListedOrder },
    isolate: false,
    testTimeout: 60_000,
  },
})
