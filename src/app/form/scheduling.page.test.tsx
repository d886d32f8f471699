import { act, screen } from '@testing-library/react'
import { expect, test } from 'vitest'
import { firstVisit } from '../../wizard/actions/wander.fixture.ts'
import { schedulingStep } from '../../wizard/steps/scheduling/step.ts'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { getWizardState } from '../base/state/store.ts'
import { openPage } from '../page.fixture.tsx'

test('the YAML of the scheduling rules stays folded, unless no answer shows one of them', async () => {
  const { user, step } = await openPage({ at: 'high-availability', config: firstVisit() })
  await user.click(screen.getByRole('switch', { name: /failure of a zone/ }))
  await step(/^Scheduling/)
  await screen.findByRole('button', { name: /^Affinity and spread as YAML/, expanded: false })

  const path = 'controlPlane.statefulSet.scheduling.topologySpreadConstraints'.split('.')
  act(() => dispatchEdit({ edits: [{ op: 'set', path, value: [{ topologyKey: 'rack' }] }] }))
  const [section] = schedulingStep.groups.flatMap((group) => group.collapsibleSections ?? [])
  expect(section?.isExplainedByAnswers?.(getWizardState())).toBe(false)
})
