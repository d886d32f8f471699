import { expect, test } from 'vitest'
import type { InstallerDetails } from '../../../core/config.ts'
import { wordsIn } from '../../runbook/stores/stand-ins.fixture.ts'
import { inputBetween, upgradeIn } from '../plan-between.fixture.ts'
import { buildMainStepIntroduction } from './main-step.ts'

const input = await inputBetween(['0.35', {}], ['0.36.1', {}])
const files = { allFileNames: [], newStateFile: 'new.yaml' }
const wrapped = { wrapper: 'inner', chartFolder: 'a' }

test.each<{ details: Partial<InstallerDetails>; words: RegExp }>([
  { details: {}, words: /^$/ },
  { details: { areInputsKnown: false }, words: /^Change your file .*0\.36\.1\.$/ },
  { details: { tool: 'flux' }, words: /^Change new\.yaml .*0\.36\.1\.$/ },
  { details: wrapped, words: /Chart\.yaml.*0\.36\.1\. / },
  { details: { ...wrapped, areInputsKnown: false }, words: /helm dependency update/ },
  { details: { wrapper: 'inner' }, words: /helm dependency update/ },
])('with $details, an upgrade says what its commands leave to the user', ({ details, words }) => {
  const installer = { ...input.installer, ...details }
  expect(
    wordsIn(
      buildMainStepIntroduction({ ...input, files, installer }, upgradeIn(input, { file: 'new.yaml' })),
    ),
  ).toMatch(words)
})
