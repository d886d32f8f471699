import { expect, test } from 'vitest'
import { sampleOf } from '../../testing/test-depth.setup.ts'
import { cases } from '../../core/cluster/changes/cases.fixture.ts'
import { nestedValues } from '../../core/cluster/changes/rendered-release.fixture.ts'
import { scratchMachine } from '../../core/text/shell/scratch-machine.setup.ts'
import { runbookCase } from '../runbook/runbook-case.fixture.ts'
import { buildRunbook } from '../runbook/runbook.ts'
import { sampleValues } from '../runbook/sample-values.fixture.ts'
import { commandsIn } from '../runbook/stores/stand-ins.fixture.ts'
import type { RunbookSection } from '../runbook/write.ts'
import { planBetween } from './plan-between.fixture.ts'

/** Written without the guard's own list, so that a verb that it lacks fails here. */
const disrupts =
  /kubectl (?:delete|scale|drain|taint|rollout restart|patch (?!application))|helm (?:uninstall|rollback)|vcluster (?:restore|delete|certs rotate)/

/**
 * The blocks that do more than ask and say why they stop. In the wrong cluster, lists are empty, and every
 * other call would succeed.
 */
function unguarded(sections: readonly RunbookSection[]): readonly string[] {
  const machine = scratchMachine(
    {},
    { kubectl: '[ "$1" != config ] || echo CONTEXT', helm: ':', vcluster: 'echo Completed' },
  )
  const blocks = sections.flatMap((section) => commandsIn(section.blocks))
  return blocks
    .filter((text) => disrupts.test(text) && !text.includes('vcluster connect'))
    .filter((text) => {
      const { ok, err, calls } = machine.run(text)
      return (
        ok ||
        !err.includes('vcluster disconnect') ||
        !/^(?:kubectl config current-context\n)?kubectl get .*$/.test(calls.join('\n'))
      )
    })
}

test.each(Object.entries(sampleValues))(
  'the runbook changes nothing in the wrong cluster: %s',
  async (_, [overrides, , last]) => {
    expect(unguarded(buildRunbook(await runbookCase(last ?? '0.36', { overrides })).sections)).toEqual([])
  },
)

test.each(sampleOf(cases, 8))('a plan changes nothing in the wrong cluster: $name', async ({ from, to }) => {
  const { stepsForDisplay } = await planBetween(
    [from[0], nestedValues(from[1])],
    [to[0], nestedValues(to[1])],
  )
  expect(unguarded(stepsForDisplay)).toEqual([])
})
