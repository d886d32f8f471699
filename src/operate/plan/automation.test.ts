import { expect, test } from 'vitest'
import { defaultConfig, type InstallerDetails } from '../../core/config.ts'
import { buildShellCommand } from '../../core/text/shell/command.ts'
import { chaptersOf, commandsIn, wordsIn } from '../runbook/stores/stand-ins.fixture.ts'
import { runbookBlock } from '../runbook/write.ts'
import { buildPauseAndResumeSteps, keepArgoCdPaused } from './automation.ts'
import { blocksOfStep, inputBetween, planBetween, upgradeIn } from './plan-between.fixture.ts'
import type { PlanInput } from './plan.ts'

const release = defaultConfig.release
const application = { tool: 'argo-cd', name: 'shop', namespace: 'argocd' } as const
const parent = { kind: 'Application', name: 'root', namespace: 'argocd' } as const

test.each([undefined, [parent]])(
  'nothing is stopped between an applied file and the next proof of the pause',
  async (owners) => {
    const { stepsForDisplay } = await planBetween(['0.35', {}], ['0.36', {}], 'argo-cd', release, {
      ...application,
      owners,
    })
    const events = stepsForDisplay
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
  expect(commandsIn(blocksOfStep({ steps }, 'automation-off')).join()).toMatch(/sync root[^]*kubectl patch/)
})

test('a backup under Argo CD syncs no pending commit', async () => {
  const { script } = (await chaptersOf({}, '0.36', { cluster: { tool: 'argo-cd' } })).backUp
  expect(script).toContain('"automated":null')
  expect(script).not.toContain('app sync')
})

const inputFor = (installer: Partial<InstallerDetails>, more: Partial<PlanInput> = {}) =>
  inputBetween(['0.36', {}], ['0.36', {}], 'helm', release, { ...application, ...installer }, more)
const final = { undoMethod: { kind: 'restore', effects: [] } } as const
const stepOf = (id: string, ...verbs: readonly string[]) => ({
  id,
  title: id,
  blocks: verbs.map((verb) => runbookBlock.command(buildShellCommand(verb))),
})
const [look, stop] = [stepOf('look', 'kubectl get'), stepOf('stop', 'kubectl scale')]
const offAndOn = ['automation-off', 'automation-on']

test.each([
  ['argo-cd', 'a manual step', true, offAndOn],
  ['argo-cd', 'a point of no return', true, offAndOn],
  ['argo-cd', 'neither', true, []],
  ['argo-cd', 'a manual step', undefined, ['automation-check']],
  ['flux', 'a manual step', true, []],
  ['flux', 'a point of no return', true, offAndOn],
  ['flux', 'a point of no return', undefined, []],
  ['helm', 'a point of no return', true, []],
] as const)('%s with %s, if its file is automatic: %s', async (tool, need, isAutomatic, ids) => {
  const input = await inputFor({ tool, isAutomatic }, { hasInstallerFile: true })
  const upgrades = [upgradeIn(input), upgradeIn(input, need === 'a point of no return' ? final : {})]
  const result = buildPauseAndResumeSteps(input, upgrades, need === 'a manual step' ? [look, stop] : [look])
  const steps = [result?.pauseStep, result?.resumeStep].flatMap((step) => step ?? [])
  expect(steps.map(({ id }) => id)).toEqual(ids)
  expect(wordsIn(steps.flatMap(({ blocks }) => blocks))).not.toContain('Skip this if your')
})

test.each([
  ['old.yaml', /virtual cluster works\. \w[^]*use old.yaml instead: new.yaml would upgrade again\.$/],
  ['new.yaml', /^Wait until the virtual cluster works\. [^\n]+$/],
])('after a rollback, syncs are turned on with the running file %s', async (running, words) => {
  const input = await inputFor(
    {},
    { files: { allFileNames: [], runningStateFile: running, newStateFile: 'new.yaml' } },
  )
  const steps = buildPauseAndResumeSteps(input, [], [stop])
  expect(wordsIn(steps?.pauseStep.blocks ?? [])).not.toContain('Skip this if your')
  expect(wordsIn(steps?.resumeStep?.blocks ?? [])).toMatch(words)
})

test.each([
  ['argo-cd', false, [0, 0, 1, 0, 0, 1], 'kubectl patch'],
  ['argo-cd', true, [0, 0, 1, 0, 0, 1], 'kubectl get'],
  ['flux', false, [0, 0, 0, 0, 0, 0], 'kubectl scale'],
] as const)(
  '%s is paused again after a sync or a skipped restore; manual syncs: %s',
  async (tool, hasOwnFile, pauses, start) => {
    const steps = [
      stop,
      stepOf('upgrade', 'argocd app sync', 'kubectl get'),
      stop,
      stop,
      stepOf('restore', 'kubectl scale'),
      stop,
    ]
    const held = keepArgoCdPaused(await inputFor({ tool }, { hasInstallerFile: hasOwnFile }), steps).map(
      ({ blocks }) => commandsIn(blocks),
    )
    expect(held.map((commands) => commands.filter((text) => text.includes('paused')).length)).toEqual(pauses)
    expect(held[2]?.[0]?.match(/kubectl \w+/)?.[0]).toBe(start)
  },
)
