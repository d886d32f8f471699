import { expect, test } from 'vitest'
import { defaultConfig } from '../../config.ts'
import { chaptersOf, commandsIn } from '../runbook/stores/stand-ins.fixture.ts'
import { planBetween } from './plan-between.fixture.ts'

const release = defaultConfig.release
const application = { tool: 'argo-cd', name: 'shop', namespace: 'argocd' } as const
const parent = { kind: 'Application', name: 'root', namespace: 'argocd' } as const

test.each([undefined, [parent]])(
  'nothing is stopped between an applied file and the next proof of the pause',
  async (owners) => {
    const { shownSteps } = await planBetween(['0.35', {}], ['0.36', {}], 'argo-cd', release, {
      ...application,
      owners,
    })
    const events = shownSteps
      .flatMap(({ blocks }) => commandsIn(blocks))
      .join('\n')
      .match(/paused|sync shop|--replicas=0/g)
    expect(events?.join(' ')).toMatch(/^paused --replicas=0 (sync shop )+paused --replicas=0$/)
  },
)

test('an app of apps is synced before the patch that would wake it', async () => {
  const { steps } = await planBetween(['0.35', {}], ['0.36', {}], 'argo-cd', release, {
    ...application,
    owners: [parent],
  })
  expect(commandsIn(steps.find(({ id }) => id === 'automation-off')?.blocks ?? []).join()).toMatch(
    /sync root[^]*kubectl patch/,
  )
})

test('a backup under Argo CD syncs no pending commit', async () => {
  const { script } = (await chaptersOf({}, '0.36', { cluster: { tool: 'argo-cd' } })).backUp
  expect(script).toContain('"automated":null')
  expect(script).not.toContain('app sync')
})
